//! The shorthand notation, which writes a cluster's state on one line.
//!
//! In `S1:L4 1122224 c2 / S2 1113 / S3 11222 / S4:x 1`, S1 leads term 4, its entries have the terms 1 1 2 2 2
//! 2 4, and its commitIndex is 2. S2 and S3 are followers, and S4 has crashed.
//!
//! - `F` is a follower, `C` a candidate and `P` a pre-candidate.
//! - A server's term defaults to that of its last entry.
//! - `v1` after a log is a vote for S1 in the server's term.
//! - Logs with terms above 9 use dots: `9.10.12`, or `10.` for a single entry.
//! - `/` or a new line separates servers.
//! - In `[5]224`, a snapshot covers the first five entries.
//!
//! [`ClusterStatePattern`] reads the same text, and the spellings of lecture notes, without filling in what was left out.

mod example_logs;
mod pasted;
mod server_pattern;
mod shorthand_parser;
mod start_state_completion;
mod state_pattern;
mod unreachability_proofs;
mod votes;

pub use pasted::{LineSkipReason, PastedLine};
pub use server_pattern::ServerPattern;
pub use start_state_completion::{
    describe_assumed, parse, start_text, start_text_with_terms, with_terms, with_votes,
};
pub use state_pattern::ClusterStatePattern;
pub use unreachability_proofs::{UnreachableReason, objections, unreachable};
pub use {pasted::StateRefusal, pasted::without_typed, votes::VotedState};

use super::setup::Setup;
use super::world::{DynEventSink, World, WorldObserver};
use crate::kv::{KvCommand, Op};
use std::fmt;
use wavetank_base::i18n::say;
use wavetank_raft::{
    Configuration, DurableState, Entry, HardState, Index, MAX_SERVERS, Payload, Role, RoleName, ServerId,
    ServerSet, Term, Unobserved,
};

/// One server's state, as far as the shorthand notation shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerShorthand {
    /// The server's id.
    pub server: ServerId,
    /// The role, or `None` if the server has crashed.
    pub role: Option<RoleName>,
    /// currentTerm.
    pub term: Term,
    /// How many entries a snapshot covers. Only for output: the parser refuses snapshots.
    pub covered: u64,
    /// The terms of the entries after the snapshot.
    pub entries: Vec<Term>,
    /// commitIndex.
    pub commit: Index,
}

impl fmt::Display for ServerShorthand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let role = match self.role {
            Some(RoleName::Follower) => 'F',
            Some(RoleName::PreCandidate) => 'P',
            Some(RoleName::Candidate) => 'C',
            Some(RoleName::Leader) => 'L',
            None => 'x',
        };
        write!(f, "{}:{role}{}", self.server, self.term)?;
        match self.covered {
            0 if self.entries.is_empty() => {}
            0 => write!(f, " {}", write_terms(&self.entries))?,
            covered => write!(f, " [{covered}]{}", write_terms(&self.entries))?,
        }
        if self.commit > Index(0) {
            write!(f, " c{}", self.commit)?;
        }
        Ok(())
    }
}

/// Formats the terms of a log: `1122` or `9.10.12`.
pub fn write_terms(terms: &[Term]) -> String {
    let texts: Vec<String> = terms.iter().map(Term::to_string).collect();
    match texts.as_slice() {
        [one] if one.len() > 1 => format!("{one}."),
        _ if texts.iter().any(|text| text.len() > 1) => texts.join("."),
        _ => texts.concat(),
    }
}

/// Parses the output of [`write_terms`].
pub fn read_terms(text: &str) -> Option<Vec<Term>> {
    let texts: Vec<&str> = match text.strip_suffix('.') {
        Some(one) => vec![one],
        None if text.contains('.') => text.split('.').collect(),
        None => text.split("").filter(|digit| !digit.is_empty()).collect(),
    };
    texts.into_iter().map(read_number).map(|n| n.filter(|&n| n > 0).map(Term)).collect()
}

/// Parses up to 15 digits. Such numbers are exact in JavaScript, and their sums do not overflow.
fn read_number(text: &str) -> Option<u64> {
    let digits = !text.is_empty() && text.len() <= 15 && text.bytes().all(|b| b.is_ascii_digit());
    digits.then(|| text.parse().ok()).flatten()
}

/// The state of a world in shorthand, one server after the other.
#[must_use]
pub fn write(world: &World) -> String {
    let states: Vec<String> = of_world(world).iter().map(ServerShorthand::to_string).collect();
    states.join(" / ")
}

/// Like [`write()`], but spells out the entries that snapshots cover, so that the result can be parsed.
/// `committed` supplies their terms. If one is unknown, that snapshot is written as a count.
#[must_use]
pub fn write_whole(world: &World, committed: impl Fn(Index) -> Option<Term>) -> String {
    let whole = |mut state: ServerShorthand| {
        let covered: Option<Vec<Term>> = (1..=state.covered).map(|index| committed(Index(index))).collect();
        if let Some(covered) = covered {
            state.entries.splice(..0, covered);
            state.covered = 0;
        }
        state.to_string()
    };
    of_world(world).into_iter().map(whole).collect::<Vec<_>>().join(" / ")
}

/// The state of a world in shorthand.
#[must_use]
pub fn of_world(world: &World) -> Vec<ServerShorthand> {
    let of = |server: &super::Server| ServerShorthand {
        server: server.node.id(),
        role: server.up.then(|| server.node.role().name()),
        term: server.node.term(),
        covered: server.node.log().base_index().0,
        entries: server.node.log().iter().map(|entry| entry.term).collect(),
        commit: server.node.commit(),
    };
    world.servers().iter().map(of).collect()
}

/// Returns the log entry for a term at an index. Its command depends only on these two, so that logs match
/// across servers.
#[must_use]
pub fn entry(term: Term, index: Index) -> Entry {
    let op = Op::Submit { text: format!("{term}.{index}") };
    Entry { term, payload: Payload::Command(KvCommand { client: 0, serial: 0, session: false, op }.encode()) }
}

impl World {
    /// Creates a world at time 0 in the given state. All of it is durable, only leaders and candidates have
    /// voted (for themselves), and leaders are newly elected.
    ///
    /// # Errors
    /// If `states` does not hold 1 to 9 servers.
    pub fn in_state(setup: &Setup, states: &[ServerShorthand]) -> Result<World, String> {
        World::in_state_with(setup, states, &mut DynEventSink::of(&mut Unobserved, &mut Vec::new()))
    }

    /// Like [`World::in_state`], for a caller that runs the world with this type of observer. Raft is compiled
    /// once for each type, and a browser would have to optimise both copies.
    pub fn in_state_with(
        setup: &Setup,
        states: &[ServerShorthand],
        observer: &mut impl WorldObserver,
    ) -> Result<World, String> {
        World::in_voted_state(setup, &VotedState { servers: states.into(), votes: Vec::new() }, observer)
    }

    /// Creates a world at time 0 from the shorthand of a run's start, with its votes.
    pub fn from_shorthand(setup: &Setup, text: &str) -> Result<World, String> {
        World::in_voted_state(
            setup,
            &VotedState::parse(text)?,
            &mut DynEventSink::of(&mut Unobserved, &mut Vec::new()),
        )
    }

    fn in_voted_state(
        setup: &Setup,
        voted: &VotedState,
        observer: &mut impl WorldObserver,
    ) -> Result<World, String> {
        let states = &voted.servers;
        if states.is_empty() || states.len() > usize::from(MAX_SERVERS) {
            return Err(say!("error-cluster-size", most = u64::from(MAX_SERVERS)).into());
        }

        let setup = Setup { servers: states.len() as u8, ..setup.clone() };
        let configuration = Configuration::of_first(setup.servers);
        let disks = states.iter().map(|state| {
            let mut disk = DurableState::new(configuration);
            disk.hard = HardState { term: state.term, voted_for: voted.vote_of(state) };
            for (index, &term) in (1..).zip(&state.entries) {
                disk.log.push(entry(term, Index(index)));
            }
            disk
        });

        let adjust = |id: ServerId, node: wavetank_raft::Node| {
            let state = &states[id.slot()];
            let myself: ServerSet = [id].into_iter().collect();
            let role = match state.role {
                None => return (node, false),
                Some(RoleName::Follower) => Role::Follower { leader: None },
                Some(RoleName::PreCandidate) => {
                    Role::PreCandidate { granted: myself, refused: ServerSet::EMPTY }
                }
                Some(RoleName::Candidate) => {
                    Role::Candidate { granted: myself, refused: ServerSet::EMPTY, again: 0, transfer: false }
                }
                Some(RoleName::Leader) => Role::Leader(Box::default()),
            };
            (node.in_role(role, state.commit), true)
        };

        Ok(World::with_disks(&setup, disks.collect(), adjust, observer))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shorthand_reads_back_as_it_was_written() {
        for text in [
            "S1:L4 1122224 c2 / S2:F3 1113 / S3:F2 11222 / S4:x1 1",
            "S1:F0 / S2:C1 / S3:F0",
            "S1:L12 9.10.12 c3 / S2:F10 10. / S3:x0",
        ] {
            let written: Vec<String> = parse(text).unwrap().iter().map(ServerShorthand::to_string).collect();
            assert_eq!(written.join(" / "), text);
        }
    }

    #[test]
    fn the_logs_of_figure_7_are_enough_to_be_reached() {
        let printed = "S1:L 1114455666 / S2 111445566 / S3 1114 / S4 11144556666 / S5 111445566677 / S6 1114444 / S7 11122233333";
        assert!(!objections(&parse(printed).unwrap()).is_empty());
        let whole = with_terms(printed);
        assert_eq!(objections(&parse(&whole).unwrap()), [], "{whole}");
        assert!(whole.starts_with("S1:L8 1114455666 / S2:F8 111445566 / "), "{whole}");
        // What was typed stays as it is, whether it can be reached or not.
        for text in ["S1:L4 11 / S2:F3 1 / S3:F4 1", "S1:L1 1 / S2:L1 1 / S3:F1", "nonsense"] {
            assert_eq!(with_terms(text), text);
        }
    }

    #[test]
    fn what_is_left_out_is_filled_in() {
        let states = parse("S1:L4 1122224 c2 / S2 1113\n S3").unwrap();
        assert_eq!(states[1].to_string(), "S2:F3 1113");
        assert_eq!(states[2].to_string(), "S3:F0");
    }

    #[test]
    fn the_spellings_of_lecture_notes_are_read() {
        for text in [
            "S1: 5 6 12\r\nS2: 5 8\r\nS3: 12\r\nS4: -",
            "S1 5,6,12; S2 5,8; S3 12; S4",
            "S0 [5, 6, 12], S1 [5, 8], S2 [12], S3 []",
            "\u{feff}(a) 5 6 12 | (b) 58 | (c) 12. | (d) empty",
            "P1 = 5 6 12 / P2 = 5 8 / Server3: 12 / last:",
        ] {
            let written: Vec<String> =
                parse(text).expect(text).iter().map(ServerShorthand::to_string).collect();
            assert_eq!(written.join(" / "), "S1:F12 5.6.12 / S2:F8 58 / S3:F12 12. / S4:F0", "{text}");
        }
        assert_eq!(parse("S1: L4 1 2 c1").unwrap(), parse("S1:L4 12 c1").unwrap());
        assert_eq!(parse("Leader 1 2 / (a) 1").unwrap(), parse("S1:L2 12 / S2:F1 1").unwrap());
    }

    #[test]
    fn nonsense_is_refused_with_a_sentence_that_names_the_place() {
        let table = [
            ("", "doesn't mention a server"),
            ("S2 1", "S1 comes next"),
            ("S1 / S1", "S2 comes next"),
            ("S1:Q4 11", "F, P, C, L or x"),
            ("S1:L4x 11", "not a term"),
            ("S1 1a1", "not a log"),
            ("S1 101", "not a log"),
            ("S1 11 c1 1", "not expected here"),
            ("S1 11 c", "not a commitIndex"),
            ("S1 11 c3", "ends at index 2"),
            ("S1 21", "cannot decrease"),
            ("S1:F1 12", "higher term"),
            ("S1:L0", "term 0"),
            ("S10 1", "not a server"),
            ("S1:F4 [5]224", "cannot be entered"),
            ("S1:F99999999999999999999", "not a term"),
            ("<script>", "not a server"),
        ];
        for (text, expected) in table {
            let why = parse(text).unwrap_err();
            assert!(why.contains(expected), "{text}: {why}");
        }
    }

    #[test]
    fn a_compacted_log_is_written_with_the_number_of_entries_that_its_snapshot_covers() {
        let text = "S1:L2 1222 c3";
        let mut world = World::in_state(&Setup::new(1, 1), &parse(text).unwrap()).unwrap();
        world.run_until(100_000, &mut wavetank_raft::Unobserved);
        let snapshot = crate::Action::Snapshot { server: ServerId::first(1).next().unwrap() };
        world.act(&snapshot, &mut wavetank_raft::Unobserved).unwrap();
        world.run_until(200_000, &mut wavetank_raft::Unobserved);
        assert_eq!(write(&world), "S1:L2 [3]2 c4");
        assert_eq!(write_whole(&world, |index| Some(Term(index.0.min(2)))), "S1:L2 1222 c4");
        assert_eq!(write_whole(&world, |index| (index.0 > 1).then_some(Term(2))), "S1:L2 [3]2 c4");
    }

    #[test]
    fn a_world_begins_in_the_state_that_was_asked_for() {
        let text = "S1:L4 1122224 c2 / S2:F3 1113 / S3:F2 11222 / S4:x1 1 / S5:C3 112";
        let world = World::in_state(&Setup::new(5, 1), &parse(text).unwrap()).unwrap();
        assert_eq!(write(&world), text);
    }
}
