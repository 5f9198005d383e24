//! Detects a text file's type from its contents, to choose a reader or to tell the user what they opened by
//! mistake.

use crate::i18n::{LocalizedText, say};
use std::fmt;

#[doc(hidden)]
pub use crate::compat::file_type::*;

/// The number of leading bytes that detection examines.
const HEAD: usize = 8192;
/// The number of leading lines that detection examines.
const LINES: usize = 200;

/// The type of a file, as detected from its beginning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileType {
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

impl fmt::Display for FileType {
    /// Writes the type's name as used in error messages.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        say!("error-kind", kind = format!("{self:?}")).fmt(f)
    }
}

impl FileType {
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
pub fn recognise(text: &str) -> FileType {
    let text = text.trim_start_matches('\u{feff}').trim_start();
    let head = &text[..text.floor_char_boundary(HEAD)];
    let lines = || head.lines().take(LINES);

    if text.is_empty() {
        return FileType::Empty;
    }
    // Browsers decode binary data to NULs and replacement characters.
    if head.contains(['\0', char::REPLACEMENT_CHARACTER]) {
        return FileType::Binary;
    }

    if [":invoke", ":process"].iter().any(|word| head.contains(word)) {
        return FileType::Jepsen;
    }
    if head.starts_with("OVSDB CLUSTER ") {
        return FileType::Ovsdb;
    }
    if head.contains("TLC2 Version")
        || lines().any(|line| line.trim_start_matches("State ").starts_with("1: <"))
    {
        return FileType::Tlc;
    }
    if lines().any(|line| bracketed_log_level(line).is_some_and(|level| NATS.contains(&level))) {
        return FileType::Nats;
    }

    // A leading bracket alone does not mean JSON, since many logs begin with one.
    let is_array = |rest: &str| rest.trim_start().chars().next().is_none_or(|next| "{[]\"".contains(next));
    if head.starts_with('{') || head.strip_prefix('[').is_some_and(is_array) {
        return detect_json_type(head);
    }
    if head.starts_with('<') && head.contains("<title>Porcupine") {
        return FileType::Porcupine;
    }

    let words = lines().next().is_some_and(|line| line.starts_with("Wavetank: ") && line.contains(" seed "));
    match words {
        true => FileType::Words,
        false
            if lines()
                .any(|line| bracketed_log_level(line).is_some_and(|level| HASHICORP.contains(&level))) =>
        {
            FileType::Hashicorp
        }
        false if head.starts_with("(?<") || lines().any(has_a_clock) => FileType::Shiviz,
        false => FileType::Text,
    }
}

/// Classifies a text that begins like JSON. It may be truncated, or have one value per line.
fn detect_json_type(head: &str) -> FileType {
    let has = |names: &[&str]| names.iter().all(|name| head.contains(&format!("\"{name}\"")));
    match leading_format_field(head) {
        Some("wavetank-trace") => FileType::Trace,
        Some("wavetank-fuzz" | "wavetank-shard" | "wavetank-merge") => FileType::Hunt,
        Some("wavetank-reach") => FileType::Way,
        _ if has(&["event", "nid"]) => FileType::EtcdTrace,
        _ if has(&["level", "caller", "msg"]) && (head.contains("etcd") || head.contains("raft")) => {
            FileType::EtcdLog
        }
        _ if has(&["@level", "@message"]) => FileType::Hashicorp,
        _ if has(&["quorum_needed", "pindex"]) => FileType::NatsStatus,
        _ if has(&["action", "state"]) && TLC.iter().any(|begin| head.starts_with(begin)) => {
            FileType::TlcJson
        }
        _ if has(&["vars", "states"]) => FileType::Itf,
        _ if has(&["process", "type", "f"]) => FileType::Jepsen,
        _ if has(&["ClientId", "Input", "Call"]) => FileType::Porcupine,
        _ if has(&["client", "op", "call"]) => FileType::History,
        _ if head.starts_with('{') && (has(&["wavetank"]) || has(&["format", "semantics"])) => FileType::Run,
        _ => FileType::Json,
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

    const TABLE: &[(&str, FileType)] = &[
        ("", FileType::Empty),
        (" \n\t", FileType::Empty),
        ("{\"wavetank\":1,\"branches\":[", FileType::Run),
        ("\u{feff}{\n  \"format\": 9,\n  \"semantics\": 7, \"setup\":", FileType::Run),
        ("{\"format\":\"wavetank-trace\",\"version\":1,\"sem", FileType::Trace),
        ("{ \"format\" : \"wavetank-fuzz\"}", FileType::Hunt),
        ("{\"format\":\"wavetank-reach\"}", FileType::Way),
        ("Wavetank: 3 servers, seed 4, from the start to 600 ms.\n\n", FileType::Words),
        ("[{\"client\":1,\"key\":\"x\",\"op\":\"get\",\"call\":0,\"ret\":null}]", FileType::History),
        ("{\"client\":1,\"key\":\"x\",\"op\":\"get\",\"call\":0,\"ret\":null}\n", FileType::History),
        ("{:process 0, :type :invoke, :f :write, :value 1}", FileType::Jepsen),
        ("[{:type :invoke :f :read :value nil :process 2}\n", FileType::Jepsen),
        ("INFO  jepsen.util - 0\t:invoke\t:write\t3\n", FileType::Jepsen),
        ("[{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}]", FileType::Jepsen),
        ("[{\"ClientId\":0,\"Input\":{\"Op\":0},\"Call\":1,\"Output\":", FileType::Porcupine),
        ("<!doctype html>\n<html lang=\"en\">\n<head><title>Porcupine</title>\n", FileType::Porcupine),
        ("(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\nS2 {\"S2\":1}\n", FileType::Shiviz),
        ("chord-1 {\"chord-1\":1}\nInitialization Complete\n", FileType::Shiviz),
        ("Initialization Complete\nchord-1 {\"chord-1\":1}\n", FileType::Shiviz),
        ("chord-1 {\"chord-1\":1} Initialization Complete\n", FileType::Shiviz),
        (
            "{\"tag\":\"trace\",\"event\":{\"name\":\"InitState\",\"nid\":\"1\",\"state\":{}}}",
            FileType::EtcdTrace,
        ),
        ("OVSDB CLUSTER 455 11c1f0", FileType::Ovsdb),
        ("[7] 2026/12/18 18:48:03.496114 [INF] Starting nats-server\n", FileType::Nats),
        (
            "2026-12-18T18:48:03.496Z [INFO]  agent: raft: initial configuration: index=0\n",
            FileType::Hashicorp,
        ),
        ("{\"@level\":\"info\",\"@message\":\"entering follower state\"}", FileType::Hashicorp),
        (
            "{\"level\":\"info\",\"ts\":\"2026-12-18T18:45:24.736Z\",\"caller\":\"embed/etcd.go:117\",\"msg\":\"configuring\"}",
            FileType::EtcdLog,
        ),
        ("TLC2 Version 2.15 of Day Month 20??\nStarting...", FileType::Tlc),
        ("State 1: <Initial predicate>\n/\\ log = <<>>", FileType::Tlc),
        ("{\"$SYS\":{\"_meta_\":{\"id\":\"x\",\"quorum_needed\":2,\"pindex\":4", FileType::NatsStatus),
        ("{\"counterexample\":{\"action\":[[[1,{\"state\":{\"s1\":\"Follower\"}", FileType::TlcJson),
        ("{\"#meta\":{\"format\":\"ITF\"},\"vars\":[\"log\"],\"states\":[]}", FileType::Itf),
        ("{\"name\":\"x\",\"version\":\"1.0.0\"}", FileType::Json),
        ("[]", FileType::Json),
        ("[2026-03-09 09:00:01,004] INFO started", FileType::Text),
        ("[main] starts\nmain {\"main\":1}\n", FileType::Shiviz),
        ("PNG\u{fffd}\0\u{1}", FileType::Binary),
        ("Dear reader,\n", FileType::Text),
        ("<html>", FileType::Text),
    ];

    #[test]
    fn a_text_is_recognised_by_its_beginning_wherever_it_ends() {
        for (text, kind) in TABLE {
            assert_eq!(recognise(text), *kind, "{text}");
            // A long tail must not matter, even if the head ends within a multi-byte character.
            assert_eq!(
                recognise(&format!("{text}{}", "é".repeat(2 * HEAD * usize::from(*kind != FileType::Empty)))),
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
                        || matches!(cut, FileType::Empty | FileType::Json | FileType::Text | FileType::Run),
                    "{cut:?}"
                );
            }
        }
    }
}
