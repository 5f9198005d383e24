//! A last line without a line end is read, or reported as possibly cut off, in every format of logs and
//! histories.

use super::real_systems::{import_cluster, opened};
use crate::common::folders::read_visible;
use crate::common::seeds;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use wavetank::file_type::recognise;
use wavetank::import::cluster_log::ImportedClusterLog;
use wavetank::import::{self, final_states, history};

/// Of a longer sample, only this many bytes are used.
const SAMPLE_MAX: usize = 24_000;

/// Histories in the forms of which `tests/data/foreign` has no file.
const HISTORIES: [&str; 3] = [
    "INFO jepsen.util - 0\t:invoke\t:write\t12\nINFO jepsen.util - 0\t:ok\t:write\t12\n\
     INFO jepsen.util - 1\t:invoke\t:read\tnil\nINFO jepsen.util - 1\t:ok\t:read\t12\n",
    "# Pasted\n0 :invoke :write 12\n0 :ok :write 12\n1 :invoke :read nil\n1 :ok :read 12\n",
    "[{\"ClientId\":0,\"Input\":{\"Op\":1,\"Key\":\"x\",\"Value\":\"a\"},\"Call\":1,\"Output\":{},\"Return\":2}]\n",
];

/// What a reader made of a text.
struct ReaderOutcome {
    /// All that verdicts rest on.
    content: String,
    warns_of_cut: bool,
}

fn paths_in(folder: &Path) -> Vec<PathBuf> {
    let paths = read_visible(folder).map(|entry| entry.path());
    paths.flat_map(|path| if path.is_dir() { paths_in(&path) } else { vec![path] }).collect()
}

/// Returns the text files of `tests/data/foreign` and [`HISTORIES`], each with a name.
fn text_samples() -> Vec<(String, String)> {
    let mut paths = paths_in(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/foreign"));
    paths.sort();

    let mut samples = Vec::from(HISTORIES.map(|text| (text.to_owned(), text.to_owned())));
    for path in paths {
        if let Ok(mut text) = import::text(&fs::read(&path).unwrap(), usize::MAX / 2) {
            if text.len() > SAMPLE_MAX {
                text.truncate(text[..text.floor_char_boundary(SAMPLE_MAX)].rfind('\n').unwrap_or(0));
            }
            samples.push((path.display().to_string(), format!("{}\n", text.trim_end())));
        }
    }
    samples
}

fn read_log(text: &str) -> Option<ReaderOutcome> {
    let cluster_logs = opened(&vec![("a".into(), text.into())], 1 << 16).ok()?;
    let files = cluster_logs.iter().flat_map(|cluster_log| &cluster_log.files);
    let facts: Vec<_> = cluster_logs.iter().map(|cluster_log| &cluster_log.facts).collect();
    Some(ReaderOutcome {
        content: format!("{facts:?}"),
        warns_of_cut: files.flat_map(|file| &file.damage).next().is_some(),
    })
}

fn read_history(text: &str) -> Option<ReaderOutcome> {
    let read = history::read(text).ok()?;
    Some(ReaderOutcome {
        content: format!("{:?}", read.history),
        warns_of_cut: read.remarks.iter().any(|remark| remark.to_string().contains("may be cut off")),
    })
}

/// Ends each sample that `read` accepts at the end of a line and within it. Returns the types of these samples.
fn check_cuts(read: fn(&str) -> Option<ReaderOutcome>) -> BTreeSet<String> {
    let mut types = BTreeSet::new();
    for (seed, (name, text)) in (0..).zip(text_samples()) {
        let Some(whole) = read(&text) else { continue };
        assert!(!whole.warns_of_cut || name.contains("seeded"), "{name}");
        types.insert(format!("{:?}", recognise(&text)));

        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
        let last = text.len() - 1;
        let anywhere = (0..seeds(20)).map(|_| random.random_range(0..last));
        for cut in anywhere.chain([last - 1, last]).map(|at| text.floor_char_boundary(at)) {
            let start = text[..cut].rfind('\n').map_or(0, |at| at + 1);
            let end = cut + text[cut..].find('\n').unwrap();
            if text[start..cut].trim().is_empty() {
                continue;
            }

            // A refusal is no silent loss.
            let Some(found) = read(&text[..cut]) else { continue };
            let expected = read(&text[..=end]).map(|outcome| outcome.content);
            assert!(found.warns_of_cut || Some(found.content) == expected, "{name}: {}", &text[start..cut]);
        }
    }
    types
}

#[test]
fn the_last_line_of_a_log_is_read_or_reported() {
    let types = check_cuts(read_log);
    let formats = "EtcdLog EtcdTrace Hashicorp Itf Nats NatsStatus Ovsdb Porcupine Shiviz Text Tlc TlcJson";
    assert!(formats.split(' ').all(|format| types.contains(format)), "{types:?}");
}

#[test]
fn the_last_line_of_a_history_is_read_or_reported() {
    let types = check_cuts(read_history);
    assert!(["History", "Jepsen", "Porcupine"].iter().all(|format| types.contains(*format)), "{types:?}");
}

fn import_text(text: &str) -> ImportedClusterLog {
    import_cluster(&vec![("a.log".into(), text.into())])
}

#[test]
fn an_old_log_of_hashicorp_ends_in_the_term_of_its_last_line_unless_that_has_lost_a_digit() {
    let line = "2024/05/01 10:00:00 [INFO] raft: Node at a:1 [Candidate] entering Candidate state in term";
    for (end, term) in [("72\n", 72), ("72", 72), ("7", 71)] {
        let cluster_log = import_text(&format!("{line} 71\n{line} {end}"));
        assert_eq!(final_states(&cluster_log)[0].term, term, "{end}");
    }
}

#[test]
fn an_overlong_last_line_is_counted() {
    let text = format!("a {{\"a\":1}} starts\n{}", "x".repeat(1 << 20));
    // Both the rest of such a line and nothing at all may arrive after the part that is discarded.
    for more in [1, 1 << 17] {
        assert!(import_text(&(text.clone() + &"x".repeat(more))).limit().is_some(), "{more}");
    }
}

#[test]
fn a_last_event_without_its_clock_is_counted() {
    let cluster_log = import_text("starts\na {\"a\":1}\nends\n");
    assert_eq!(cluster_log.files[0].left_out.len(), 1);
}

#[test]
fn blank_lines_after_a_database_are_no_damage() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/foreign/ovsdb/healthy/a.db");
    assert_eq!(import_text(&(fs::read_to_string(path).unwrap() + "\n  \n")).files[0].damage, []);
}
