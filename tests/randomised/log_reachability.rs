//! Tests the decision whether logs are reachable against an independent enumeration, and the parsing of
//! states as courses write them.

use crate::common::is_full;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::collections::{BTreeSet, HashSet};
use std::time::Instant;
use wavetank::explore::exam_questions::AnswerSheet;
use wavetank::explore::{SearchStepGranularity, check_reachability, new_manual_run, replay_to_state};
use wavetank::raft::{RoleName, Rules};
use wavetank::sim::notation::{self, ClusterStatePattern, ServerPattern};

type EntryTerms = Vec<u8>;

fn typed(logs: &[EntryTerms]) -> String {
    let row = |(at, log): (usize, &EntryTerms)| {
        let terms: Vec<String> = log.iter().map(u8::to_string).collect();
        format!("S{} {}{}", at + 1, terms.join("."), if log.len() == 1 { "." } else { "" })
    };
    logs.iter().enumerate().map(row).collect::<Vec<_>>().join(" / ")
}

/// Returns whether these logs are reachable, if that is decided. A "yes" must replay in the simulator and end
/// with them.
fn decide(logs: &[EntryTerms]) -> Option<bool> {
    let pattern = ClusterStatePattern::parse_lenient(&typed(logs)).unwrap();
    let found = check_reachability(&pattern);
    if !found.objections.is_empty() {
        return Some(false);
    }
    let start = new_manual_run(logs.len() as u8, Rules::ALL_ON).unwrap();
    let run = replay_to_state(start, &found.state, SearchStepGranularity::Gesture, &found.steps?, |_, _| ())
        .unwrap();
    assert!(pattern.fits(&notation::of_world(run.world())), "{}", typed(logs));
    assert!(run.violations().is_empty(), "{}", typed(logs));
    Some(true)
}

fn wins(logs: &[EntryTerms], leader: usize) -> bool {
    let end = |log: &EntryTerms| (log.last().copied(), log.len());
    2 * logs.iter().filter(|voter| end(voter) <= end(&logs[leader])).count() > logs.len()
}

/// A follower's log after it gets the leader's first entries.
fn receive(own: &EntryTerms, leaders: &[u8]) -> EntryTerms {
    if own.starts_with(leaders) { own.clone() } else { leaders.to_vec() }
}

/// All logs of three servers with up to three entries, after `terms` terms. Every leader may append.
fn enumerate(terms: u8) -> HashSet<Vec<EntryTerms>> {
    let mut all = HashSet::from([vec![EntryTerms::new(); 3]]);
    for term in 1..=terms {
        for logs in all.clone() {
            for leader in (0..3).filter(|leader| wins(&logs, *leader)) {
                let mut own = logs[leader].clone();
                while own.len() <= 3 {
                    let (one, other) = (&logs[(leader + 1) % 3], &logs[(leader + 2) % 3]);
                    for first in 0..=own.len() {
                        for second in 0..=own.len() {
                            let mut next = vec![
                                own.clone(),
                                receive(one, &own[..first]),
                                receive(other, &own[..second]),
                            ];
                            next.sort();
                            all.insert(next);
                        }
                    }
                    own.push(term);
                }
            }
        }
    }
    all
}

#[test]
fn all_1330_small_states_are_decided_as_an_enumeration_decides_them() {
    let mut logs: Vec<EntryTerms> = Vec::new();
    for digits in 1..=333_u32 {
        let log: EntryTerms = digits.to_string().bytes().map(|digit| digit - b'0').collect();
        if log.is_sorted() && log.iter().all(|term| (1..=3).contains(term)) {
            logs.push(log);
        }
    }
    logs.sort();
    let small = |all: HashSet<Vec<EntryTerms>>| -> BTreeSet<Vec<EntryTerms>> {
        all.into_iter().filter(|state| state.iter().all(|log| logs.contains(log))).collect()
    };
    let possible = small(enumerate(7));
    assert_eq!(possible, small(enumerate(6)), "later terms still add states");
    let (mut count, mut wrong) = (0, Vec::new());
    for a in 0..logs.len() {
        for b in a..logs.len() {
            for c in b..logs.len() {
                let state = [a, b, c].map(|at| logs[at].clone()).to_vec();
                count += 1;
                let verdict = decide(&state);
                if verdict != Some(possible.contains(&state)) {
                    wrong.push(format!("{}: {verdict:?}", typed(&state)));
                }
            }
        }
    }
    assert_eq!((count, possible.len()), (1330, 443));
    assert!(wrong.is_empty(), "{}: {wrong:#?}", wrong.len());
}

/// The logs of five servers at the end of a run of the simulator, if none has more than eight entries.
fn real_logs(seed: u64) -> Option<Vec<EntryTerms>> {
    let run = crate::answer_sheet::random_run(seed, 5, 8, 100..600);
    let log = |state: &notation::ServerShorthand| state.entries.iter().map(|term| term.0 as u8).collect();
    let logs: Vec<EntryTerms> = notation::of_world(run.world()).iter().map(log).collect();
    (logs.iter().collect::<BTreeSet<_>>().len() > 2 && logs.iter().all(|log| log.len() <= 8)).then_some(logs)
}

/// One or two logs are cut, or copied from another, and get entries of a term that no log has. So Log Matching mostly still holds.
fn alter(mut logs: Vec<EntryTerms>, dice: &mut Xoshiro256PlusPlus) -> Vec<EntryTerms> {
    for _ in 0..dice.random_range(1..=3) {
        let mut log = logs[dice.random_range(0..5)].clone();
        log.truncate(dice.random_range(0..=log.len().min(7)));
        let highest = logs.iter().flatten().max().copied().unwrap_or(0);
        let is_free = |term: &u8| !logs.iter().flatten().any(|used| used == term);
        let free: Vec<u8> = (log.last().map_or(1, |last| last + 1)..=highest + 1).filter(is_free).collect();
        if dice.random_range(0..4) > 0 {
            log.push(free[dice.random_range(0..free.len())]);
        }
        logs[dice.random_range(0..5)] = log;
    }
    logs
}

#[test]
fn of_1000_states_of_five_servers_990_are_decided_and_no_real_one_is_impossible() {
    let mut dice = Xoshiro256PlusPlus::seed_from_u64(1);
    let (mut verdicts, mut times) = (Vec::new(), Vec::new());
    for real in (0..).filter_map(real_logs).take(if is_full() { 5000 } else { 500 }) {
        for (logs, is_real) in [(alter(real.clone(), &mut dice), false), (real, true)] {
            let began = Instant::now();
            let verdict = decide(&logs);
            times.push(began.elapsed());
            assert!(!is_real || verdict != Some(false), "{}", typed(&logs));
            if verdict.is_none() {
                println!("not decided: {} ({:?})", typed(&logs), began.elapsed());
            }
            verdicts.push(verdict);
        }
    }
    times.sort();
    let [yes, no, open] =
        [Some(true), Some(false), None].map(|it| verdicts.iter().filter(|v| **v == it).count());
    let (usual, worst) = (times[times.len() * 95 / 100], times[times.len() - 1]);
    println!("{yes} possible, {no} impossible, {open} open; 95th percentile {usual:?}, slowest {worst:?}");
    assert!(no > 0 && open * 100 <= verdicts.len(), "{yes} {no} {open}");
}

fn sheet(text: &str) -> AnswerSheet {
    AnswerSheet::within(&ClusterStatePattern::parse_lenient(text).unwrap(), 0)
}

#[test]
fn homework_gets_the_election_restriction_as_its_reason() {
    let sheet = sheet("Server 1: 1 1 1\nServer 2: 1 1 2 2 2\nServer 3: 1 1 3");
    let [occurs, elections, ..] = sheet.sections();
    assert_eq!(occurs.answers[0], "No.");
    assert!(occurs.answers[1].contains("2 servers must have kept [1 1 1] and [1 1 2 2 2]"), "{occurs:?}");
    assert!(
        occurs.answers.last().unwrap().contains("logs can occur in a cluster of 5 servers"),
        "{occurs:?}"
    );
    assert_eq!(elections.answers[0], "Server 1 cannot win: it gets only Server 1, 1 of 3.");
    let json = serde_json::to_value(&sheet).unwrap();
    assert_eq!((&json["elections"][0]["server"], &json["names"][0]), (&"S1".into(), &"Server 1".into()));
}

#[test]
fn the_cases_that_were_not_known_are_decided() {
    for (text, can_occur) in [
        ("S1 11 / S2 122 / S3 133", false),
        ("S1 11 / S2 12 / S3 13 / S4 14 / S5 15", false),
        ("S1 1 / S2 11 / S3 2", true),
        ("leader:L6 1 2 2 4 / (a) 1 1 1", true),
        ("leader:L7 113335 / (e) 111111", true),
        ("S1:L301 301. / S2 / S3", true),
        // S1 gets its entry only after term 2, which it has not reached.
        ("S1:F2 1 / S2:F3 11 / S3:F3 2", false),
        ("S1: 1 4 2", false),
    ] {
        assert_eq!(sheet(text).can_occur, Some(can_occur), "{text}");
    }
    let [occurs, elections, ..] = sheet("(a) 1 4 2").sections();
    assert!(occurs.answers[1].starts_with("(a)'s log is out of order"), "{occurs:?}");
    assert!(elections.answers[0].starts_with("There is no answer"), "{elections:?}");
}

fn as_read(server: &ServerPattern) -> String {
    let role = match server.role {
        Some(RoleName::Leader) => "L",
        Some(RoleName::Candidate) => "C",
        Some(_) => "F",
        None => "x",
    };
    let term = server.term.map(|term| term.to_string()).unwrap_or_default();
    let log =
        server.entries.as_ref().map(|log| log.iter().map(ToString::to_string).collect::<Vec<_>>().join("."));
    let commit = server.commit.map(|commit| format!(" c{commit}")).unwrap_or_default();
    let unknown = server.last_entry.map_or("*".into(), |(term, index)| format!("*{term}@{index}"));
    format!("{} {role}{term} {}{commit}", server.label(), log.unwrap_or(unknown)).trim().into()
}

#[test]
fn states_are_read_as_courses_write_them() {
    let (table, mut failed) = (include_str!("../data/tables/pasted.txt").replace("\\t", "\t"), Vec::new());
    for case in table.split("\n\n").skip(1) {
        let is_expectation = |line: &&str| ["=> ", "note ", "error "].iter().any(|it| line.starts_with(it));
        let (expected, text): (Vec<&str>, Vec<&str>) = case.lines().partition(is_expectation);
        // Also try Windows line endings and non-breaking spaces.
        for text in [text.join("\n"), text.join("\r\n").replace(' ', "\u{a0}")] {
            // Errors and notes quote a line with the spaces that were typed.
            let found: Vec<String> = match ClusterStatePattern::parse_lenient(&text) {
                Err(why) => vec![format!("error {why}").replace('\u{a0}', " ")],
                Ok(pattern) => {
                    let read = pattern.servers.iter().map(as_read).collect::<Vec<_>>().join(" / ");
                    let notes =
                        pattern.notes().iter().map(|note| format!("note {note}").replace('\u{a0}', " "));
                    [format!("=> {read}")].into_iter().chain(notes).collect()
                }
            };
            let agrees = |(expected, found): (&&str, &String)| match expected.split_once(' ').unwrap() {
                ("=>", _) => expected == found,
                (kind, part) => found.starts_with(kind) && found.contains(part),
            };
            if found.len() < expected.len() || !expected.iter().zip(&found).all(agrees) {
                failed.push(format!("{text}\n  {found:?}"));
                break;
            }
        }
    }
    assert!(failed.is_empty(), "{}", failed.join("\n\n"));
}

#[test]
fn a_stored_start_keeps_its_reading_and_a_typed_one_gets_the_right_one() {
    let text = "index: 1 2\nA: 1 1\nB: 1";
    assert_eq!(notation::parse(text).unwrap().len(), 3);
    assert_eq!(notation::parse(&notation::start_text(text)).unwrap().len(), 2);
    // The user omitted the servers' terms, so no answer may depend on those chosen for the run.
    let start = notation::start_text_with_terms("leader 1 1 / (a) 1 2 / (b) 1");
    assert_eq!(notation::parse(&start).unwrap()[0].term.0, 3);
    let pattern = ClusterStatePattern::parse(&start).unwrap();
    assert_eq!(
        pattern.servers.iter().map(as_read).collect::<Vec<_>>(),
        ["leader L 1.1", "(a) F 1.2", "(b) F 1"]
    );
    assert_eq!([notation::start_text_with_terms(&start), notation::start_text(&start)], [start.as_str(); 2]);
    assert_eq!(notation::without_typed(&start), "S1:L3 11 / S2:F2 12 / S3:F3 1 v1");
}

#[test]
fn no_text_makes_the_reader_panic() {
    let table = include_str!("../data/tables/pasted.txt").replace("\\t", "\t");
    let cases: Vec<Vec<char>> =
        table.split("\n\n").map(|case| case.split("\n=>").next().unwrap().chars().collect()).collect();
    let signs: Vec<char> = "()[]{}<>|,:;=.-_#/ \t\n019tTcé←（".chars().collect();
    let (mut dice, mut read) = (Xoshiro256PlusPlus::seed_from_u64(2), 0);
    for _ in 0..20_000 {
        let mut text = cases[dice.random_range(1..cases.len())].clone();
        for _ in 0..dice.random_range(1..4) {
            let at = dice.random_range(0..text.len());
            let end = (at + dice.random_range(0..3)).min(text.len());
            text.splice(at..end, [signs[dice.random_range(0..signs.len())]]);
        }
        read +=
            usize::from(ClusterStatePattern::parse_lenient(&text.into_iter().collect::<String>()).is_ok());
    }
    assert!(read > 1000, "{read}");
}
