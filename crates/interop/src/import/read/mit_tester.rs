//! Reads partitions, crashes and checks from the HTML report of MIT's 6.5840 tester.
//!
//! The annotations come from `tester1/annotation.go` in the labs of 2025. Each fault describes the whole
//! cluster during an interval, such as `partition = [0] [1 2] / crash = [3]`. `history/porcupine.rs` reads
//! the clients' operations from the same page.

use super::FormatReader;
use crate::import::cluster_log::{LogFactKind, ServerIndex};
use crate::import::history::porcupine::{PorcupineAnnotation, parse_page};
use crate::import::parsed_file_contents::{ImportedFileFacts, SkipReason};
use std::collections::BTreeSet;
use wavetank_base::collections;
use wavetank_base::i18n::say;

/// The tag of partitions and crashes.
const FAULT: &str = "$ Failure";
/// Times from this value on are Unix nanoseconds. Smaller ones are ranks, which newer versions of Porcupine
/// write instead.
const EPOCH_NS_MIN: i64 = 1_000_000_000_000_000;
/// The gap that the tester leaves between a fault and its replacement, in nanoseconds and in ranks.
const FAULT_GAP_NS: i64 = 1000;
const FAULT_GAP_RANKS: i64 = 100;

pub(super) struct MitTesterReportReader;

impl FormatReader for MitTesterReportReader {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        if !last {
            return 0;
        }
        match parse_page(&String::from_utf8_lossy(bytes)) {
            Ok((operations, notes)) => {
                operations.iter().for_each(|_| draft.count_skipped(SkipReason::Operations));
                read_annotations(&notes, draft);
            }
            Err(_) => draft.report_damage(1, say!("foreign-no-json")),
        }
        bytes.len()
    }
}

/// The current partition and the crashed servers.
#[derive(Default)]
struct PartitionAndCrashState {
    groups: Box<[Box<[ServerIndex]>]>,
    crashed: BTreeSet<ServerIndex>,
}

impl PartitionAndCrashState {
    fn of(words: &str, draft: &mut ImportedFileFacts) -> Option<PartitionAndCrashState> {
        let (groups, crashed) = words.split_once("/ crash = ").unwrap_or((words, ""));
        let groups = parse_server_lists(groups.strip_prefix("partition = ")?, draft);
        let crashed = parse_server_lists(crashed, draft).into_iter().flatten().collect();
        Some(PartitionAndCrashState {
            groups: if groups.len() > 1 { groups.into() } else { Box::default() },
            crashed,
        })
    }

    /// Switches to `next`, and returns the crashes, restarts and change of partition that this implies.
    fn transition_to(
        &mut self,
        next: PartitionAndCrashState,
        anyone: ServerIndex,
    ) -> Vec<(ServerIndex, LogFactKind)> {
        let crashes = next.crashed.difference(&self.crashed).map(|server| (*server, LogFactKind::Crashed));
        let starts = self.crashed.difference(&next.crashed).map(|server| (*server, LogFactKind::Started));
        let split =
            (self.groups != next.groups).then(|| LogFactKind::Partition { groups: next.groups.clone() });
        let changes = crashes.chain(starts).chain(split.map(|what| (anyone, what))).collect();
        *self = next;
        changes
    }
}

/// Parses the non-empty lists of servers in a text such as `[0] [1 2]`.
fn parse_server_lists(text: &str, draft: &mut ImportedFileFacts) -> Vec<Box<[ServerIndex]>> {
    let lists = text.split(['[', ']']).filter(|list| !list.trim().is_empty());
    lists.map(|list| list.split_whitespace().map(|id| draft.get_or_add_server(id)).collect()).collect()
}

/// Returns the annotations in order of time, each with its time and number. `None` marks the end of a fault
/// that no other replaces.
fn sorted_annotations(notes: &[PorcupineAnnotation]) -> Vec<(i64, u64, Option<&PorcupineAnnotation>)> {
    // Skip the empty annotations that the tester writes when it ends an interval that never began.
    let notes = || (1..).zip(notes).filter(|(_, note)| !note.description.is_empty());
    let faults = || notes().filter(|(_, note)| note.tag == FAULT);
    // The result of a check is known at its end.
    let when = |note: &PorcupineAnnotation| {
        if note.tag == "$ Checker" { note.end.max(note.start) } else { note.start }
    };
    let mut moments: Vec<_> = notes().map(|(number, note)| (when(note), number, Some(note))).collect();

    // A fault that lasts to the end of the test is closed just before the last annotation. That is not a
    // recovery.
    let over = notes().last().filter(|(_, note)| note.tag != FAULT).map_or(0, |(number, _)| number - 1);
    let mut starts = faults().skip(1).map(|(_, note)| note.start);
    for (number, note) in faults() {
        let seam = if note.end >= EPOCH_NS_MIN { FAULT_GAP_NS } else { FAULT_GAP_RANKS };
        if starts.next().map_or(number != over, |start| start.saturating_sub(note.end) > seam) {
            moments.push((note.end.max(note.start), number, None));
        }
    }

    collections::sort_by_key(&mut moments, |(time, number, _)| (*time, *number));
    moments
}

fn read_annotations(notes: &[PorcupineAnnotation], draft: &mut ImportedFileFacts) {
    let strand = draft.add_sequence(None, None, 0);
    let anyone = draft.get_or_add_server("0");
    let size = notes.first().and_then(|note| note.description.strip_suffix(" servers)")?.rsplit_once('('));
    for id in 0..size.and_then(|(_, size)| size.parse::<u8>().ok()).unwrap_or(0) {
        draft.get_or_add_server(&id.to_string());
    }

    let mut fault = PartitionAndCrashState::default();
    for (time, number, note) in sorted_annotations(notes) {
        let facts = match note {
            None => fault.transition_to(PartitionAndCrashState::default(), anyone),
            Some(note)
                if note.tag == FAULT
                    && let Some(next) = PartitionAndCrashState::of(&note.description, draft) =>
            {
                fault.transition_to(next, anyone)
            }
            Some(PorcupineAnnotation { tag, description, .. }) => {
                let text = format!("{}: {description}", tag.trim_start_matches("$ "));
                vec![(anyone, LogFactKind::Remark { text: text.into() })]
            }
        };
        let at_us = (time >= EPOCH_NS_MIN).then_some(time / 1000);
        facts.into_iter().for_each(|(server, what)| draft.add_fact(strand, server, number, at_us, what));
    }

    // Label the servers, since a bare number would read as a count in a sentence.
    for names in &mut draft.servers {
        names.label = Some(say!("foreign-numbered", number = names.ids[0].as_str()).into());
    }
}
