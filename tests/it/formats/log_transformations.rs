//! Transforms real logs as collectors, terminals and editors do, and checks that no violation appears or
//! disappears.

use super::log_regressions::status;
use super::real_systems::{NamedFiles, SeededRng, files, opened, unpacked, violated};
use crate::common::seeds;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use wavetank::import::cluster_log::{ImportedClusterLog, ImportedLogFormat};

/// A log whose lines do not name their server.
const VAULT_JSON: &str = "vault-2.0.1/json";
const WITH_STATUS: [&str; 6] = [
    "vault-2.0.1/default",
    "vault-2.0.1/debug",
    VAULT_JSON,
    "nomad-1.11.3/default",
    "consul-1.7.3/default",
    "etcd-3.4.16/default",
];
const OTHERS: [&str; 5] = [
    "etcd-3.5.1/rejoined",
    "etcd-3.4.23/replaced",
    "nats-2.15.1/rejoined",
    "nats-2.9.10/healthy",
    "hashicorp-1.1.2",
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum LogTransformation {
    Journal,
    Compose,
    Timestamps,
    PodFile,
    PodPrefix,
    DockerJson,
    JournalJson,
    Pretty,
    Array,
    Colours,
    Indented,
    Banner,
    Reversed,
    Joined,
    CrLf,
    Cr,
    Bom,
    Utf16Le,
    Utf16Be,
    Windows1252,
    Nuls,
    Gzip,
    NoDebug,
    CutHead,
    CutTail,
}

/// Groups of alternative transformations. Each group applies with a chance of one in its number.
const LOSSLESS: [(usize, &[LogTransformation]); 9] = {
    use LogTransformation::*;
    [
        (1, &[Journal, Compose, Timestamps, PodFile, PodPrefix, DockerJson, JournalJson, Pretty, Array]),
        (4, &[Colours]),
        (4, &[Indented]),
        (4, &[Banner]),
        (4, &[Reversed]),
        (3, &[Joined]),
        (3, &[CrLf, Cr]),
        (2, &[Bom, Utf16Le, Utf16Be, Windows1252, Nuls]),
        (4, &[Gzip]),
    ]
};
const LOSSY: [LogTransformation; 3] =
    [LogTransformation::NoDebug, LogTransformation::CutHead, LogTransformation::CutTail];

/// Neighbouring seeds give unrelated streams.
fn chance_of(seed: u64) -> SeededRng {
    let mixed = (seed + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    SeededRng(mixed ^ (mixed >> 29))
}

fn lossless_forms(chance: &mut SeededRng) -> Vec<LogTransformation> {
    // A quarter of the cases has bare lines.
    let groups = &LOSSLESS[usize::from(chance.below(4) == 0)..];
    let pick = |(odds, group): &(usize, &[LogTransformation])| {
        (chance.below(*odds) == 0).then(|| group[chance.below(group.len())])
    };
    groups.iter().filter_map(pick).collect()
}

fn logs(name: &str) -> NamedFiles {
    unpacked(files(name, &[".log", ".log.gz"]))
}

/// Adds a log collector's prefix or wrapper to a line.
fn collected(line: &str, number: usize, host: &str, forms: &[LogTransformation]) -> String {
    let clock = format!("22:{:02}:{:02}", number / 600 % 60, number / 10 % 60);
    let time = format!("2026-12-26T{clock}.{}00000000Z", number % 10);
    let step = |line: String, form: &LogTransformation| match form {
        LogTransformation::Colours => {
            format!("\x1b[1;32m{}\x1b[0m", line.replace("[INFO]", "\x1b[34m[INFO]\x1b[0m"))
        }
        LogTransformation::Indented => format!("    {line}"),
        LogTransformation::Journal => format!("Dec 26 {clock} {host} server[71]: {line}"),
        LogTransformation::Compose => format!("{host}-1  | {line}"),
        LogTransformation::Timestamps => format!("{time} {line}"),
        LogTransformation::PodFile => format!("{time} stderr F {line}"),
        LogTransformation::PodPrefix => format!("[pod/{host}/server] {line}"),
        LogTransformation::DockerJson => {
            format!(r#"{{"log":{},"stream":"stderr","time":"{time}"}}"#, json!(line + "\n"))
        }
        LogTransformation::JournalJson => {
            let message = if line.contains('\x1b') { json!(line.as_bytes()) } else { json!(line) };
            json!({"_HOSTNAME": host, "_SYSTEMD_UNIT": "server.service", "MESSAGE": message}).to_string()
        }
        _ => line,
    };
    // Colours and indentation are the server's, so they come first.
    forms.iter().rev().fold(line.to_owned(), step)
}

/// Applies the line-level transformations to one server's log.
fn text(host: &str, log: &[u8], forms: &[LogTransformation]) -> String {
    let has = |form: LogTransformation| forms.contains(&form);
    let log = String::from_utf8_lossy(log);
    let is_debug =
        |line: &str| ["[DEBUG]", "[DBG]", "level\":\"debug\""].iter().any(|mark| line.contains(mark));
    let mut lines: Vec<(usize, &str)> = log.lines().enumerate().collect();
    lines.retain(|(_, line)| !(has(LogTransformation::NoDebug) && is_debug(line)));
    if has(LogTransformation::Reversed) {
        lines.reverse();
    }
    let object = |line: &str| serde_json::from_str::<Value>(line).ok().filter(Value::is_object);
    if has(LogTransformation::Pretty) || has(LogTransformation::Array) {
        // As `jq` would, which drops the start-up banner.
        let objects: Vec<Value> = lines.iter().filter_map(|(_, line)| object(line)).collect();
        if objects.len() * 2 > lines.len() {
            let text = match (has(LogTransformation::Pretty), has(LogTransformation::Indented)) {
                (true, _) => {
                    objects.iter().map(|object| format!("{object:#}")).collect::<Vec<_>>().join("\n")
                }
                (false, true) => format!("{:#}", Value::Array(objects)),
                (false, false) => Value::Array(objects).to_string(),
            };
            return text + "\n";
        }
    }
    lines.iter().map(|(number, line)| collected(line, *number, host, forms) + "\n").collect()
}

/// Applies the file-level transformations, such as encodings and gzip.
fn encoded(mut text: String, forms: &[LogTransformation], chance: &mut SeededRng) -> Vec<u8> {
    let has = |form: LogTransformation| forms.contains(&form);
    if has(LogTransformation::Banner) {
        text.insert_str(0, "$ ssh admin@host ./show-logs\nLast login: yesterday\n-- Logs begin here. --\n\n");
    }
    let end = match (has(LogTransformation::CrLf), has(LogTransformation::Cr)) {
        (true, _) => "\r\n",
        (_, true) => "\r",
        _ => "\n",
    };
    let text = text.replace('\n', end);
    let units = || std::iter::once(0xfeff_u16).chain(text.encode_utf16());
    let encode = |form: &LogTransformation| -> Option<Vec<u8>> {
        Some(match form {
            LogTransformation::Bom => format!("\u{feff}{text}").into_bytes(),
            LogTransformation::Utf16Le => units().flat_map(u16::to_le_bytes).collect(),
            LogTransformation::Utf16Be => units().flat_map(u16::to_be_bytes).collect(),
            LogTransformation::Windows1252 => {
                [&b"Gr\xfc\xdfe vom Server"[..], end.as_bytes(), text.as_bytes()].concat()
            }
            LogTransformation::Nuls => [&vec![0; 1 + chance.below(5000)][..], text.as_bytes()].concat(),
            _ => return None,
        })
    };
    let mut bytes = forms.iter().find_map(encode).unwrap_or_else(|| text.clone().into_bytes());
    if has(LogTransformation::CutHead) {
        bytes = bytes.split_off(chance.below(bytes.len()));
    }
    if has(LogTransformation::CutTail) {
        bytes.truncate(1 + chance.below(bytes.len()));
    }
    if has(LogTransformation::Gzip) { gzipped(&bytes, chance) } else { bytes }
}

/// Compresses bytes into several gzip members, split at random positions.
fn gzipped(bytes: &[u8], chance: &mut SeededRng) -> Vec<u8> {
    let bit = |crc: u32, _| if crc & 1 == 1 { (crc >> 1) ^ 0xedb8_8320 } else { crc >> 1 };
    let table: Vec<u32> = (0..256).map(|byte| (0..8).fold(byte, bit)).collect();
    let mut out = Vec::new();
    for member in bytes.chunks(1 + bytes.len() / 5 + chance.below(bytes.len() / 2)) {
        let crc = !member.iter().fold(!0_u32, |crc, byte| table[usize::from(crc as u8 ^ byte)] ^ (crc >> 8));
        out.extend([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3]);
        out.extend(miniz_oxide::deflate::compress_to_vec(member, chance.below(2) as u8));
        out.extend(crc.to_le_bytes());
        out.extend((member.len() as u32).to_le_bytes());
    }
    out
}

/// Transforms logs, and imports them.
fn read(
    logs: &NamedFiles,
    forms: &[LogTransformation],
    chance: &mut SeededRng,
) -> Result<Vec<ImportedClusterLog>, String> {
    let mut texts: Vec<(String, String)> = logs
        .iter()
        .map(|(name, log)| (name.clone(), text(name.split('.').next().unwrap(), log, forms)))
        .collect();
    if forms.contains(&LogTransformation::Joined) {
        texts = vec![("all.log".into(), texts.into_iter().map(|(_, text)| text).collect())];
    }
    let files: NamedFiles =
        texts.into_iter().map(|(name, text)| (name, encoded(text, forms, chance))).collect();
    opened(&files, [1021, 1 << 16][chance.below(2)])
}

/// A healthy cluster's logs.
struct HealthyClusterLogs {
    name: &'static str,
    logs: NamedFiles,
    /// The servers' IDs by their addresses.
    ids: BTreeMap<String, String>,
}

impl HealthyClusterLogs {
    fn new(name: &'static str) -> HealthyClusterLogs {
        let (logs, mut ids) = (logs(name), BTreeMap::new());
        for (_, log) in &logs {
            // A configuration of hashicorp/raft: `{Suffrage:Voter ID:n1 Address:127.0.0.1:8201}`.
            for rest in String::from_utf8_lossy(log).split("Voter ID:").skip(1) {
                let member = rest.split_once('}').and_then(|(member, _)| member.split_once(" Address:"));
                ids.extend(member.map(|(id, address)| (address.to_owned(), id.to_owned())));
            }
        }
        if WITH_STATUS.contains(&name) {
            ids.extend(status(name).into_iter().map(|(_, [_, id, address])| (address, id)));
        }
        HealthyClusterLogs { name, logs, ids }
    }

    /// The Raft group, the term and the leader's ID, in order.
    fn leaders(&self, cluster_logs: &[ImportedClusterLog]) -> Vec<(Option<String>, u64, String)> {
        let mut all = Vec::new();
        for cluster_log in cluster_logs {
            // Only NATS has several Raft groups. Elsewhere, truncation may remove the cluster's name.
            let group = cluster_log.cluster.clone().filter(|_| cluster_log.system == ImportedLogFormat::Nats);
            for (term, leader) in cluster_log.leaders() {
                let id = &cluster_log.servers[leader.server as usize].id;
                let id = if self.name == VAULT_JSON { "" } else { self.ids.get(id).unwrap_or(id).as_str() };
                all.push((group.clone(), term, id.to_owned()));
            }
        }
        all.sort();
        all
    }
}

#[test]
fn no_form_of_a_healthy_log_raises_an_alarm_or_changes_a_leader() {
    let with_leaders = |name: &'static str| {
        let cluster = HealthyClusterLogs::new(name);
        let clean = cluster.leaders(&opened(&cluster.logs, 1 << 16).unwrap());
        assert!(!clean.is_empty(), "{name}");
        (cluster, clean)
    };
    let clusters: Vec<_> = WITH_STATUS.into_iter().chain(OTHERS).map(with_leaders).collect();
    let mut failures = Vec::new();
    for seed in 0..seeds(600) {
        let (cluster, clean) = &clusters[seed as usize % clusters.len()];
        let mut chance = chance_of(seed);
        let mut forms = lossless_forms(&mut chance);
        forms.extend(LOSSY.into_iter().filter(|_| chance.below(5) == 0));
        let is_lossy = LOSSY.iter().any(|form| forms.contains(form));
        let mut fail =
            |why: String| failures.push(format!("seed {seed}, {}, {forms:?}: {why}", cluster.name));
        match read(&cluster.logs, &forms, &mut chance) {
            Err(_)
                if is_lossy || (cluster.name == VAULT_JSON && forms.contains(&LogTransformation::Joined)) => {
            }
            Err(why) => fail(format!("refused: {why}")),
            Ok(cluster_logs) => {
                cluster_logs
                    .iter()
                    .flat_map(|cluster_log| violated(cluster_log).into_values())
                    .for_each(&mut fail);
                let leaders = cluster.leaders(&cluster_logs);
                let is_right = if is_lossy {
                    leaders.iter().all(|leader| clean.contains(leader))
                } else {
                    leaders == *clean
                };
                if !is_right {
                    fail(format!("the leaders are {leaders:?}, not {clean:?}"));
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn two_leaders_of_a_term_are_found_in_every_lossless_form() {
    let faults = [
        ("etcd-3.5.1/rejoined", "n2.log.gz", "became leader at term 3", "became leader at term 2"),
        ("nomad-1.11.3/default", "n1.log.gz", "term=3", "term=2"),
    ];
    let is_found = |cluster_logs: &[ImportedClusterLog]| {
        cluster_logs.iter().any(|one| violated(one).contains_key("Election Safety"))
    };
    let mut failures = Vec::new();
    for (name, file, right, wrong) in faults {
        let mut logs = logs(name);
        let (_, log) = logs.iter_mut().find(|(name, _)| name == file).unwrap();
        *log = String::from_utf8_lossy(log).replace(right, wrong).into_bytes();
        assert!(is_found(&opened(&logs, 1 << 16).unwrap()), "{name}");
        // Try each transformation alone, then random combinations.
        let alone: Vec<LogTransformation> =
            LOSSLESS.iter().flat_map(|(_, group)| group.iter().copied()).collect();
        for seed in 0..alone.len() as u64 + seeds(100) {
            let mut chance = chance_of(seed);
            let forms =
                alone.get(seed as usize).map_or_else(|| lossless_forms(&mut chance), |form| vec![*form]);
            let outcome = read(&logs, &forms, &mut chance).map(|cluster_logs| is_found(&cluster_logs));
            if outcome != Ok(true) {
                failures.push(format!("seed {seed}, {name}, {forms:?}: {outcome:?}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
