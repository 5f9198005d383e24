//! Detects a text file's type from its contents, to choose a reader or to tell the user what they opened by
//! mistake.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};

/// The number of leading bytes that detection examines.
const HEAD: usize = 8192;
/// The number of leading lines that detection examines.
const LINES: usize = 200;

/// The type of a file, as detected from its beginning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DetectedFileType {
    /// An empty file, or only white space.
    Empty,
    /// A run: a document or a recording, of any version.
    Run,
    /// Wavetank's exported trace, with a line of JSON for each event.
    Trace,
    /// Wavetank's export of a run as plain text.
    Words,
    /// The output of `wavetank fuzz --json`.
    Hunt,
    /// The output of `wavetank reach --json`.
    Way,
    /// A client history in Wavetank's own JSON format.
    History,
    /// A client history in Jepsen's format.
    Jepsen,
    /// A client history from Porcupine: its HTML page, or its operations as JSON.
    Porcupine,
    /// A log with vector clocks, as ShiViz reads it.
    Shiviz,
    /// A trace of etcd's raft, for its TLA+ specification.
    EtcdTrace,
    /// A server's file of a clustered OVSDB database.
    Ovsdb,
    /// The log of an etcd server, in JSON.
    EtcdLog,
    /// The log of a NATS server.
    Nats,
    /// The status of a NATS server's Raft groups, from `/raftz`.
    NatsStatus,
    /// A log as hashicorp's programs write it.
    Hashicorp,
    /// The output of TLC, the model checker for TLA+.
    Tlc,
    /// A counterexample of TLC's as JSON.
    TlcJson,
    /// A run of a specification in ITF, the format of Apalache and Quint.
    Itf,
    /// JSON of another kind.
    Json,
    /// Binary data.
    Binary,
    /// Text of another kind.
    Text,
}

impl fmt::Display for DetectedFileType {
    /// Writes the type's name as used in error messages.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        say!("error-kind", kind = format!("{self:?}")).fmt(f)
    }
}

impl DetectedFileType {
    /// Returns advice for a user who opened a file of this type as a run.
    #[must_use]
    pub fn instead_of_a_run(self) -> LocalizedText {
        say!("error-instead-of-run", kind = format!("{self:?}"))
    }

    /// Returns advice for a user who opened a file of this type as a client history.
    #[must_use]
    pub fn instead_of_a_history(self) -> LocalizedText {
        say!("error-instead-of-history", kind = format!("{self:?}"))
    }
}

/// Detects the type of a file from the beginning of its text.
#[must_use]
pub fn recognise(text: &str) -> DetectedFileType {
    let text = text.trim_start_matches('\u{feff}').trim_start();
    let head = &text[..text.floor_char_boundary(HEAD)];
    let lines = || head.lines().take(LINES);

    if text.is_empty() {
        return DetectedFileType::Empty;
    }
    // Browsers decode binary data to NULs and replacement characters.
    if head.contains(['\0', char::REPLACEMENT_CHARACTER]) {
        return DetectedFileType::Binary;
    }

    if [":invoke", ":process"].iter().any(|word| head.contains(word)) {
        return DetectedFileType::Jepsen;
    }
    if head.starts_with("OVSDB CLUSTER ") {
        return DetectedFileType::Ovsdb;
    }
    if head.contains("TLC2 Version")
        || lines().any(|line| line.trim_start_matches("State ").starts_with("1: <"))
    {
        return DetectedFileType::Tlc;
    }
    if lines().any(|line| bracketed_log_level(line).is_some_and(|level| NATS.contains(&level))) {
        return DetectedFileType::Nats;
    }

    // A leading bracket alone does not mean JSON, since many logs begin with one.
    let is_array = |rest: &str| rest.trim_start().chars().next().is_none_or(|next| "{[]\"".contains(next));
    if head.starts_with('{') || head.strip_prefix('[').is_some_and(is_array) {
        return detect_json_type(head);
    }
    if head.starts_with('<') && head.contains("<title>Porcupine") {
        return DetectedFileType::Porcupine;
    }

    let words = lines().next().is_some_and(|line| line.starts_with("Wavetank: ") && line.contains(" seed "));
    match words {
        true => DetectedFileType::Words,
        false
            if lines()
                .any(|line| bracketed_log_level(line).is_some_and(|level| HASHICORP.contains(&level))) =>
        {
            DetectedFileType::Hashicorp
        }
        false if head.starts_with("(?<") || lines().any(has_a_clock) => DetectedFileType::Shiviz,
        false => DetectedFileType::Text,
    }
}

/// Classifies a text that begins like JSON. It may be truncated, or have one value per line.
fn detect_json_type(head: &str) -> DetectedFileType {
    let has = |names: &[&str]| names.iter().all(|name| head.contains(&format!("\"{name}\"")));
    match leading_format_field(head) {
        Some("wavetank-trace") => DetectedFileType::Trace,
        Some("wavetank-fuzz" | "wavetank-shard" | "wavetank-merge") => DetectedFileType::Hunt,
        Some("wavetank-reach") => DetectedFileType::Way,
        _ if has(&["event", "nid"]) => DetectedFileType::EtcdTrace,
        _ if has(&["level", "caller", "msg"]) && (head.contains("etcd") || head.contains("raft")) => {
            DetectedFileType::EtcdLog
        }
        _ if has(&["@level", "@message"]) => DetectedFileType::Hashicorp,
        _ if has(&["quorum_needed", "pindex"]) => DetectedFileType::NatsStatus,
        _ if has(&["action", "state"]) && TLC.iter().any(|begin| head.starts_with(begin)) => {
            DetectedFileType::TlcJson
        }
        _ if has(&["vars", "states"]) => DetectedFileType::Itf,
        _ if has(&["process", "type", "f"]) => DetectedFileType::Jepsen,
        _ if has(&["ClientId", "Input", "Call"]) => DetectedFileType::Porcupine,
        _ if has(&["client", "op", "call"]) => DetectedFileType::History,
        _ if head.starts_with('{') && (has(&["wavetank"]) || has(&["format", "semantics"])) => {
            DetectedFileType::Run
        }
        _ => DetectedFileType::Json,
    }
}

/// The first bytes of TLC's JSON traces, in older and newer versions.
const TLC: [&str; 2] = ["{\"action\":", "{\"counterexample\":"];

/// The levels in the lines of a NATS server, and of a program that uses hashicorp/go-hclog.
const NATS: [&str; 5] = ["INF", "DBG", "TRC", "WRN", "FTL"];
const HASHICORP: [&str; 5] = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR"];

/// Returns the log level in brackets after a line's time, as in `[1234] 2026/12/18 18:48:03.496114 [INF]
/// Starting nats-server`.
fn bracketed_log_level(line: &str) -> Option<&str> {
    let (time, level) = line.split_once(" [")?;
    let time = time.split_once("] ").map_or(time, |(_, time)| time);
    let begins = time.get(..11)?.bytes().enumerate();
    let is_time = begins.fold(true, |so_far, (place, byte)| {
        so_far && if matches!(place, 4 | 7 | 10) { !byte.is_ascii_digit() } else { byte.is_ascii_digit() }
    });
    level.split_once(']').filter(|_| is_time).map(|(level, _)| level)
}

/// Returns the value of the leading field `format`, which identifies Wavetank's own JSON files.
fn leading_format_field(head: &str) -> Option<&str> {
    let field = head.strip_prefix('{')?.trim_start().strip_prefix("\"format\"")?;
    let value = field.trim_start().strip_prefix(':')?.trim_start().strip_prefix('"')?;
    value.split('"').next()
}

/// Whether a line begins with a host and a vector clock that includes that host: `S1 {"S1":1}`.
fn has_a_clock(line: &str) -> bool {
    let host_and_clock = line.split_once(" {").and_then(|(host, rest)| Some((host, rest.split_once('}')?.0)));
    host_and_clock.is_some_and(|(host, clock)| {
        !host.contains(char::is_whitespace) && clock.contains(&format!("\"{host}\":"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLE: &[(&str, DetectedFileType)] = &[
        ("", DetectedFileType::Empty),
        (" \n\t", DetectedFileType::Empty),
        ("{\"wavetank\":1,\"branches\":[", DetectedFileType::Run),
        ("\u{feff}{\n  \"format\": 9,\n  \"semantics\": 7, \"setup\":", DetectedFileType::Run),
        ("{\"format\":\"wavetank-trace\",\"version\":1,\"sem", DetectedFileType::Trace),
        ("{ \"format\" : \"wavetank-fuzz\"}", DetectedFileType::Hunt),
        ("{\"format\":\"wavetank-reach\"}", DetectedFileType::Way),
        ("Wavetank: 3 servers, seed 4, from the start to 600 ms.\n\n", DetectedFileType::Words),
        ("[{\"client\":1,\"key\":\"x\",\"op\":\"get\",\"call\":0,\"ret\":null}]", DetectedFileType::History),
        ("{\"client\":1,\"key\":\"x\",\"op\":\"get\",\"call\":0,\"ret\":null}\n", DetectedFileType::History),
        ("{:process 0, :type :invoke, :f :write, :value 1}", DetectedFileType::Jepsen),
        ("[{:type :invoke :f :read :value nil :process 2}\n", DetectedFileType::Jepsen),
        ("INFO  jepsen.util - 0\t:invoke\t:write\t3\n", DetectedFileType::Jepsen),
        ("[{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}]", DetectedFileType::Jepsen),
        ("[{\"ClientId\":0,\"Input\":{\"Op\":0},\"Call\":1,\"Output\":", DetectedFileType::Porcupine),
        (
            "<!doctype html>\n<html lang=\"en\">\n<head><title>Porcupine</title>\n",
            DetectedFileType::Porcupine,
        ),
        ("(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\nS2 {\"S2\":1}\n", DetectedFileType::Shiviz),
        ("chord-1 {\"chord-1\":1}\nInitialization Complete\n", DetectedFileType::Shiviz),
        ("Initialization Complete\nchord-1 {\"chord-1\":1}\n", DetectedFileType::Shiviz),
        ("chord-1 {\"chord-1\":1} Initialization Complete\n", DetectedFileType::Shiviz),
        (
            "{\"tag\":\"trace\",\"event\":{\"name\":\"InitState\",\"nid\":\"1\",\"state\":{}}}",
            DetectedFileType::EtcdTrace,
        ),
        ("OVSDB CLUSTER 455 11c1f0", DetectedFileType::Ovsdb),
        ("[7] 2026/12/18 18:48:03.496114 [INF] Starting nats-server\n", DetectedFileType::Nats),
        (
            "2026-12-18T18:48:03.496Z [INFO]  agent: raft: initial configuration: index=0\n",
            DetectedFileType::Hashicorp,
        ),
        ("{\"@level\":\"info\",\"@message\":\"entering follower state\"}", DetectedFileType::Hashicorp),
        (
            "{\"level\":\"info\",\"ts\":\"2026-12-18T18:45:24.736Z\",\"caller\":\"embed/etcd.go:117\",\"msg\":\"configuring\"}",
            DetectedFileType::EtcdLog,
        ),
        ("TLC2 Version 2.15 of Day Month 20??\nStarting...", DetectedFileType::Tlc),
        ("State 1: <Initial predicate>\n/\\ log = <<>>", DetectedFileType::Tlc),
        (
            "{\"$SYS\":{\"_meta_\":{\"id\":\"x\",\"quorum_needed\":2,\"pindex\":4",
            DetectedFileType::NatsStatus,
        ),
        ("{\"counterexample\":{\"action\":[[[1,{\"state\":{\"s1\":\"Follower\"}", DetectedFileType::TlcJson),
        ("{\"#meta\":{\"format\":\"ITF\"},\"vars\":[\"log\"],\"states\":[]}", DetectedFileType::Itf),
        ("{\"name\":\"x\",\"version\":\"1.0.0\"}", DetectedFileType::Json),
        ("[]", DetectedFileType::Json),
        ("[2026-03-09 09:00:01,004] INFO started", DetectedFileType::Text),
        ("[main] starts\nmain {\"main\":1}\n", DetectedFileType::Shiviz),
        ("PNG\u{fffd}\0\u{1}", DetectedFileType::Binary),
        ("Dear reader,\n", DetectedFileType::Text),
        ("<html>", DetectedFileType::Text),
    ];

    #[test]
    fn a_text_is_recognised_by_its_beginning_wherever_it_ends() {
        for (text, kind) in TABLE {
            assert_eq!(recognise(text), *kind, "{text}");
            // A long tail must not matter, even if the head ends within a multi-byte character.
            assert_eq!(
                recognise(&format!(
                    "{text}{}",
                    "é".repeat(2 * HEAD * usize::from(*kind != DetectedFileType::Empty))
                )),
                *kind
            );
        }
    }

    #[test]
    fn what_was_cut_off_at_any_place_is_recognised_without_fail() {
        for (text, kind) in TABLE {
            for (place, _) in text.char_indices() {
                // A truncated file may fall back to a generic type, but is never taken for another system's.
                let cut = recognise(&text[..place]);
                assert!(
                    cut == *kind
                        || matches!(
                            cut,
                            DetectedFileType::Empty
                                | DetectedFileType::Json
                                | DetectedFileType::Text
                                | DetectedFileType::Run
                        ),
                    "{cut:?}"
                );
            }
        }
    }
}
