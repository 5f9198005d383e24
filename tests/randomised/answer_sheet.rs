//! The answer sheet gives the paper's answers, and those of an enumeration that shares no code with it.

use crate::common::{is_full, set};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::collections::{BTreeSet, HashSet};
use wavetank::check::entry_fate::{ElectableLogs, EntryFate};
use wavetank::check::goal::{Goal, GoalMonitor, can_win};
use wavetank::explore::exam_questions::AnswerSheet;
use wavetank::kv::Op;
use wavetank::raft::{Index, RoleName, ServerId, ServerSet, Term, Timer};
use wavetank::sim::notation::{self, ClusterStatePattern, ServerShorthand};
use wavetank::sim::{Action, Setup};
use wavetank::timeline::{Run, StartState};

const FIGURE_7: &str = "leader 1 1 1 4 4 5 5 6 6 6\n(a) 1 1 1 4 4 5 5 6 6\n(b) 1 1 1 4\n(c) 1 1 1 4 4 5 5 6 6 6 6\n\
                        (d) 1 1 1 4 4 5 5 6 6 6 7 7\n(e) 1 1 1 4 4 4 4\n(f) 1 1 1 2 2 2 3 3 3 3 3";

fn sheet(state: &str) -> AnswerSheet {
    AnswerSheet::of(&ClusterStatePattern::parse(state).unwrap())
}

fn winners(sheet: &AnswerSheet) -> ServerSet {
    sheet.elections.iter().filter(|one| one.can_win == Some(true)).map(|one| one.server).collect()
}

/// The entries with that fate, as `index/term`.
fn with_fate(sheet: &AnswerSheet, fate: EntryFate) -> String {
    let entries = sheet.entries.iter().filter(|entry| entry.fate == fate);
    entries.map(|entry| format!("{}/{}", entry.index, entry.term)).collect::<Vec<_>>().join(" ")
}

#[test]
fn figure_7_has_the_papers_answers() {
    let sheet = sheet(FIGURE_7);
    assert_eq!((sheet.can_occur, winners(&sheet)), (Some(true), set("1245")));
    assert_eq!(sheet.elections[1].votes, set("2367"));
    assert_eq!(with_fate(&sheet, EntryFate::Safe), "1/1 2/1 3/1 4/4 5/4 6/5 7/5 8/6 9/6");
    assert_eq!(with_fate(&sheet, EntryFate::Open), "10/6 11/6 11/7 12/7");
    assert_eq!(with_fate(&sheet, EntryFate::Doomed), "4/2 5/2 6/2 7/3 8/3 9/3 10/3 11/3 6/4 7/4");
    let repairs =
        sheet.repairs.iter().map(|it| (it.requests.last().unwrap().prev_log_index.0, it.deleted, it.surplus));
    assert_eq!(
        repairs.collect::<Vec<_>>(),
        [(9, 0, 0), (4, 0, 0), (10, 0, 1), (10, 0, 2), (5, 2, 0), (3, 8, 0)]
    );
    let [_, _, _, repairs] = sheet.sections();
    assert_eq!(
        repairs.answers[5],
        "(e) rejects 10/6, 9/6, 8/6, 7/5, 6/5, then accepts 5/4 with entries 6–10. It deletes 2 entries."
    );
}

#[test]
fn in_figure_8_an_entry_on_a_majority_is_safe_only_once_a_new_one_is_there_too() {
    let c = sheet("S1:L4 124 / S2:F4 12 / S3:F4 12 / S4:F3 1 / S5:x3 13");
    assert_eq!((c.can_occur, with_fate(&c, EntryFate::Open).as_str()), (Some(true), "2/2 2/3 3/4"));
    assert_eq!((c.elections[4].votes, c.elections[4].restarts), (set("2345"), set("5")));
    let d = sheet("S1:x4 124 / S2:F5 13 / S3:F5 13 / S4:F5 13 / S5:L5 13");
    // S5 has committed nothing of term 5 yet, and S1's entry of term 4 is more up-to-date than theirs.
    assert_eq!(with_fate(&d, EntryFate::Open), "2/2 2/3 3/4");
    let e = sheet("S1:L4 124 / S2:F4 124 / S3:F4 124 / S4:F3 1 / S5:x3 13");
    assert_eq!((with_fate(&e, EntryFate::Safe).as_str(), winners(&e)), ("1/1 2/2 3/4", set("123")));
    assert_eq!(with_fate(&e, EntryFate::Doomed), "2/3");
}

#[test]
fn a_repair_that_stops_early_can_let_a_server_win_that_cannot_now() {
    let sheet = sheet("S1 12 / S2 13 / S3 114 / S4 114 / S5 11");
    assert_eq!((sheet.can_occur, sheet.elections[0].can_win), (Some(true), Some(false)));
    assert!(with_fate(&sheet, EntryFate::Open).contains("2/2"));
}

#[test]
fn what_rests_on_a_missing_log_or_ends_at_a_bound_is_not_known() {
    let partial = sheet("S1 12 / S2 1 / S3 *");
    assert_eq!(partial.elections.iter().map(|one| one.can_win).collect::<Vec<_>>(), [Some(true), None, None]);
    assert_eq!(with_fate(&partial, EntryFate::Unknown), "1/1 2/2");
    assert!(partial.sections()[2].answers[0].contains("not known"));
    assert_eq!(with_fate(&sheet("S1:L 12 / S2 1 / S3 1 / S4:L 1 / S5 1"), EntryFate::Safe), "1/1");
    // The searched model has no pre-candidates.
    let unsearchable = sheet("S1:P1 1 / S2:F1 / S3:F1");
    assert_eq!(unsearchable.can_occur, None);
    assert!(unsearchable.sections()[0].answers[0].starts_with("Not known"));
    assert_eq!(sheet("S1:L1 1 / S2:L1 1 / S3:F1").can_occur, Some(false));
}

#[test]
fn a_follower_deposes_the_leader_only_if_its_typed_term_is_later() {
    assert!(sheet("S1:L 11 / S2:F3 11 / S3 1").repairs.iter().all(|one| !one.deposes_leader));
    let sheet = sheet("S1:L1 1 / S2:F1 / S3:F2");
    assert_eq!(sheet.repairs.iter().map(|one| one.deposes_leader).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn goals_ask_what_the_sheet_answers_and_their_words_remain_names_for_variables() {
    let start = StartState::State("S1:L4 124 / S2:F4 124 / S3:F4 124 / S4:F4 1244 / S5:x3 13".into());
    let run = Run::from_start(&Setup::new(5, 1), start).unwrap();
    for (goal, holds) in [
        ("safe(S1, 3) and open(S4, 4) and doomed(S5, 2)", true),
        ("safe(S4, 4) or open(S1, 3) or doomed(S1, 1) or safe(S1, 9)", false),
        ("wouldVote(S5, S1) and not wouldVote(S1, S5)", true),
        ("any safe, open: last(safe) > last(open)", true),
    ] {
        assert_eq!(
            GoalMonitor::new(goal.parse::<Goal>().unwrap()).observe(&(run.world(), run.checker())),
            holds,
            "{goal}"
        );
    }
}

/// A server as the enumeration knows it: its log, its term, and whether it leads.
type EnumeratedServer = (Vec<u8>, u8, bool);

/// The logs of all leaders that can commit, by every election, write and AppendEntries of Figure 2 without messages in flight. New
/// leaders write at most `writes` entries in all.
fn committing_leaders(start: Vec<EnumeratedServer>, writes: u8) -> BTreeSet<Vec<u8>> {
    let count = start.len();
    let top = start.iter().map(|server| server.1).max().unwrap();
    let last = |log: &[u8]| (log.last().copied().unwrap_or(0), log.len());
    let (mut leaders, mut seen, mut waiting) = (BTreeSet::new(), HashSet::new(), vec![(start, 0)]);
    while let Some((mut servers, written)) = waiting.pop() {
        servers.sort();
        if !seen.insert((servers.clone(), written)) {
            continue;
        }
        for (at, (log, term, leads)) in servers.iter().enumerate() {
            if 2 * servers.iter().filter(|voter| last(&voter.0) <= last(log)).count() > count {
                leaders.insert(log.clone());
                // Terms without entries can't be told apart, so the number of a new term is that of the next new entry.
                let elected =
                    servers.iter().enumerate().map(|(id, it)| (it.0.clone(), top + 1 + written, id == at));
                waiting.push((elected.collect(), written));
            }
            let mut change = |at: usize, server: EnumeratedServer, written| {
                waiting.push(([&servers[..at], &[server], &servers[at + 1..]].concat(), written));
            };
            if *leads && last(log).0 < *term && (*term <= top || written < writes) {
                change(at, ([&log[..], &[*term]].concat(), *term, true), written + u8::from(*term > top));
            }
            for (follower, own) in servers.iter().enumerate().filter(|(_, own)| *leads && own.1 <= *term) {
                let sent = (1..=log.len()).map(|end| &log[..end]).filter(|sent| !own.0.starts_with(sent));
                sent.for_each(|sent| change(follower, (sent.to_vec(), *term, false), written));
            }
        }
    }
    leaders
}

/// Compares the fate of every entry, and returns them all.
fn compare_fates(states: &[ServerShorthand], fate: impl Fn(Index, Term) -> EntryFate) -> Vec<EntryFate> {
    let server = |it: &ServerShorthand| {
        (
            it.entries.iter().map(|term| term.0 as u8).collect(),
            it.term.0 as u8,
            it.role == Some(RoleName::Leader),
        )
    };
    let leaders =
        committing_leaders(states.iter().map(server).collect(), u8::from(states.len() < 5 || is_full()));
    let entries: BTreeSet<(usize, Term)> =
        states.iter().flat_map(|it| it.entries.iter().copied().enumerate()).collect();
    let compare = |(at, term): (usize, Term)| {
        let expected = match leaders.iter().filter(|log| log.get(at) == Some(&(term.0 as u8))).count() {
            0 => EntryFate::Doomed,
            all if all == leaders.len() => EntryFate::Safe,
            _ => EntryFate::Open,
        };
        assert_eq!(
            fate(Index(at as u64 + 1), term),
            expected,
            "entry {} of term {term} in {states:?}",
            at + 1
        );
        expected
    };
    entries.into_iter().map(compare).collect()
}

/// A run with random timeouts, writes, deliveries and losses, in which every server is up.
pub fn random_run(seed: u64, count: u8, entries: u64, steps: std::ops::Range<i32>) -> Run {
    let mut dice = Xoshiro256PlusPlus::seed_from_u64(seed);
    let mut setup = Setup::new(count, seed);
    setup.options.raft.max_entries = 1;
    let mut run = Run::new(&setup).unwrap();
    run.act(Action::Manual { on: true }).unwrap();
    for _ in 0..dice.random_range(steps) {
        let server = ServerId::new(dice.random_range(1..=count)).unwrap();
        let packets: Vec<_> = run.world().network().packets().map(|packet| packet.name).collect();
        let is_short = run.world().servers().iter().all(|it| it.node.log().last_index().0 < entries);
        let message = packets.get(dice.random_range(0..packets.len().max(1))).copied();
        let action = match (dice.random_range(0..20), message) {
            (0, _) => Action::Fire { server, timer: Timer::Election },
            (1..=5, _) if is_short => Action::Propose { server, op: Op::put("x", "1") },
            (6..=9, Some(message)) => Action::Drop { message },
            (_, Some(message)) => Action::Deliver { message },
            _ => Action::Fire { server, timer: Timer::Election },
        };
        // Followers refuse writes, and leaders have no election timer.
        let _ = run.act(action);
        run.run_until(0);
    }
    run
}

#[test]
fn the_sheet_agrees_with_an_enumeration_on_1000_states_of_real_runs() {
    let (mut texts, mut fates, mut unknown) = (BTreeSet::new(), Vec::new(), 0);
    for run in (0..).map(|seed| random_run(seed, [3, 5, 4, 5][seed as usize % 4], 5, 30..250)) {
        let (text, states) = (run.shorthand(), notation::of_world(run.world()));
        if states.iter().all(|state| state.entries.is_empty()) || !texts.insert(text.clone()) {
            continue;
        }
        // Without the search for a run, which would take minutes.
        let sheet = AnswerSheet::within(&ClusterStatePattern::parse(&text).unwrap(), 0);
        assert_ne!(sheet.can_occur, Some(false), "{text}");
        unknown += usize::from(sheet.can_occur.is_none());
        for one in &sheet.elections {
            assert_eq!(one.can_win, Some(can_win(&(run.world(), run.checker()), one.server)), "{text}");
        }
        let fate =
            |index, term| sheet.entries.iter().find(|it| (it.index, it.term) == (index, term)).unwrap().fate;
        fates.extend(compare_fates(&states, fate));
        for repair in sheet.repairs.iter().filter(|repair| !repair.deposes_leader) {
            let (leader, follower) =
                (&states[repair.leader.slot()].entries, &states[repair.follower.slot()].entries);
            let common = leader.iter().zip(follower).take_while(|(one, other)| one == other).count();
            let asked: Vec<usize> = repair.requests.iter().map(|it| it.prev_log_index.0 as usize).collect();
            assert_eq!(asked, (common..=leader.len()).rev().collect::<Vec<_>>(), "{text}");
            assert_eq!(repair.requests.last().unwrap().entries, leader[common..], "{text}");
        }
        if texts.len() == 1000 {
            break;
        }
    }
    let counts = [EntryFate::Safe, EntryFate::Open, EntryFate::Doomed]
        .map(|it| fates.iter().filter(|one| **one == it).count());
    println!("safe, open, doomed: {counts:?}; no run constructed for {unknown} states");
    assert!(counts.iter().all(|count| *count > 0), "{counts:?}");
}

#[test]
fn fates_agree_with_the_enumeration_on_logs_that_diverge_far_more_than_in_runs() {
    for seed in 0..300 {
        let mut dice = Xoshiro256PlusPlus::seed_from_u64(seed);
        // Each term continues a part of an earlier log, so that the logs match as Raft's do.
        let mut logs: Vec<Vec<Term>> = vec![vec![Term(1); 2]];
        let mut part = |logs: &[Vec<Term>]| {
            let log = &logs[dice.random_range(0..logs.len())];
            log[..dice.random_range(1..=log.len()).max(dice.random_range(0..=log.len()))].to_vec()
        };
        for term in 2..=5 {
            logs.push([part(&logs), vec![Term(term)]].concat());
        }
        let state = |server: ServerId| {
            let leads = seed % 3 == 0 && server.slot() == 0;
            let role = Some(if leads { RoleName::Leader } else { RoleName::Follower });
            ServerShorthand {
                server,
                role,
                term: Term(6 + u64::from(server.slot() == 2)),
                covered: 0,
                entries: part(&logs),
                commit: Index(0),
            }
        };
        let states: Vec<ServerShorthand> = ServerId::first(3 + seed as u8 % 2 * 2).map(state).collect();
        let outlook = ElectableLogs::of(&states);
        compare_fates(&states, |index, term| outlook.fate(index, term));
    }
}
