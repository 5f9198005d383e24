//! Checks which events a trace gives as the creator of a message, and as the causes of its delivery or loss.

use super::{no_listener, recordings, trace_of};
use crate::common::least;
use serde_json::Value;
use std::collections::BTreeMap;

fn number(value: &Value) -> u64 {
    value.as_u64().expect("a number")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

#[test]
fn a_message_that_waited_for_the_disk_names_the_event_that_wrote_it() {
    let (mut waited, mut older, mut moved_on) = (0, 0, 0);
    for recording in recordings() {
        let (lines, ..) = trace_of(recording, no_listener());
        let lines = &lines[1..];
        let mut written_by: BTreeMap<u64, u64> = BTreeMap::new();
        for line in lines {
            let id = number(&line["id"]);
            // A duplicate was created earlier, but never waited for the disk.
            let sent = if line["kind"] == "acted" { &[] } else { list(&line["sent"]) };
            for message in sent {
                let Some(written) = message.get("written").map(number) else { continue };
                let writer = &lines[written as usize];
                assert!(written < id && line["kind"] == "synced", "{line}");
                assert_eq!((&writer["server"], &message["from"]), (&line["server"], &line["server"]));
                *written_by.entry(written).or_default() += 1;
                waited += 1;
                // The message reflects its sender's state at creation. The state after that event may be
                // slightly newer.
                let (then, now) = (&writer["state"], &line["state"]);
                let commit = message.get("leaderCommit").map(number);
                assert!(number(&message["term"]) <= number(&then["term"]), "{message}: {then}");
                assert!(
                    commit.is_none_or(|commit| commit <= number(&then["commitIndex"])),
                    "{message}: {then}"
                );
                older += usize::from(writer["atUs"] != line["atUs"]);
                moved_on += usize::from(commit.is_some_and(|commit| commit < number(&now["commitIndex"])));
            }
        }
        // Some waiting messages never leave: their writes were lost in a crash, or are still pending.
        for (written, count) in written_by {
            assert!(count <= number(&lines[written as usize]["waiting"]), "event {written}");
        }
    }
    assert!(
        waited > least(1000) && older > least(1000) && moved_on >= least(1),
        "{waited} {older} {moved_on}"
    );
}

#[test]
fn what_causes_that_a_message_is_received_or_lost_is_what_wrote_it_and_what_let_it_leave() {
    let (mut by_itself, mut by_hand) = (0, 0);
    for recording in recordings() {
        let (lines, ..) = trace_of(recording, no_listener());
        let lines = &lines[1..];
        // For each message, the event that created it and the event that sent it.
        let mut sent: BTreeMap<String, (u64, u64)> = BTreeMap::new();
        for line in lines {
            let id = number(&line["id"]);
            let copied = line["kind"] == "acted";
            for message in list(&line["sent"]).iter().filter(|_| !copied) {
                let written = message.get("written").map_or(id, number);
                sent.insert(message["name"].as_str().expect("a name").into(), (written, id));
            }
            let Some(name) = line["message"]["name"].as_str() else { continue };
            // Messages in flight at the start, and duplicates, have no such record.
            let Some(&(written, left)) = sent.get(name) else { continue };
            let causes: Vec<u64> = list(&line["causes"]).iter().map(number).collect();
            let acted =
                causes.last().filter(|cause| lines[**cause as usize]["kind"] == "acted" && **cause > left);
            let expected = match (acted, written == left) {
                (Some(&acted), _) => vec![written, acted],
                (None, true) => vec![written],
                (None, false) => vec![written, left],
            };
            assert_eq!(causes, expected, "{line}");
            by_itself += usize::from(acted.is_none() && written != left);
            by_hand += usize::from(acted.is_some());
        }
    }
    assert!(by_itself > least(1000) && by_hand > least(10), "{by_itself} {by_hand}");
}
