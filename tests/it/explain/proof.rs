//! The proof's drawing reads the trace. These tests compare it with the servers themselves, watched step by step.

use crate::common::*;
use wavetank::raft::{Index, MessageBody, Node, Role, Rule, Rules, ServerId, ServerSet, Term};
use wavetank::sim::{EventId, EventKind, PacketContent, Seed, Setup, chaos};
use wavetank::timeline::Run;
use wavetank::why_questions::proof::LinkState::{Broken, Holds, Unknown, Untested};
use wavetank::why_questions::proof::Proof;
use wavetank::why_questions::{LogEntryRef, QuestionAtEvent, RunQuestion};

const RUN_US: u64 = 4_000_000;

/// S1 and S2 store an entry, and S2 restarts. Then S3, which lacks the entry, asks S2 for its vote.
fn attack(off: &[Rule]) -> Run {
    let mut run = manual_state(&without(&Setup::new(3, 1), off), "S1:L1 / S2:F1 / S3:F1");
    propose(&mut run, 1, "a");
    if !off.contains(&Rule::CommitAfterQuorum) {
        replicate(&mut run, 1, 2);
    }
    crash(&mut run, 2);
    restart(&mut run, 2);
    time_out(&mut run, 3);
    deliver_round_trip(&mut run, 3, 2);
    run
}

#[test]
fn each_missing_rule_breaks_its_own_link() {
    for (off, links) in [
        (None, [Holds; 4]),
        (Some(Rule::CommitAfterQuorum), [Broken, Untested, Untested, Untested]),
        (Some(Rule::LogSurvivesCrash), [Holds, Holds, Broken, Untested]),
        (Some(Rule::LogUpToDate), [Holds, Holds, Holds, Broken]),
    ] {
        let proof = Proof::of_entry(&attack(off.as_slice()), Index(1), Term(1)).unwrap();
        assert_eq!(proof.links(), links, "{off:?}");
        assert_eq!(proof.election.unwrap().is_won, off.is_some());
        assert!(proof.witness.is_none_or(|it| it.id == s(2) && it.crashed && it.grants == off.is_some()));
    }
}

#[test]
fn there_is_no_proof_of_a_commit_that_the_trace_does_not_show() {
    let mut run = attack(&[]);
    assert_eq!(Proof::of_entry(&run, Index(1), Term(2)), None);
    assert_eq!(Proof::of_entry(&run, Index(2), Term(1)), None);
    run.keep_events(5);
    assert_eq!(Proof::of_entry(&run, Index(1), Term(1)), None);
}

#[test]
fn answers_about_an_entry_or_a_win_have_a_proof_once_an_election_follows_the_commit() {
    let find_witness = |run: &Run, question: RunQuestion| {
        let asked = QuestionAtEvent::from(question);
        Proof::of_answer(run, asked, &asked.answer(run)).map(|proof| proof.witness.unwrap().id)
    };
    let entry = LogEntryRef { index: Index(1), log: None };
    let mut run = manual_state(&Setup::new(3, 1), "S1:L1 / S2:F1 / S3:F1");
    propose(&mut run, 1, "a");
    replicate(&mut run, 1, 2);
    assert_eq!(find_witness(&run, RunQuestion::Safe(entry)), None);

    elect_by(&mut run, 2, &[3]);
    for question in [RunQuestion::Safe(entry), RunQuestion::Committed(entry), RunQuestion::Term(Term(2))] {
        assert_eq!(find_witness(&run, question), Some(s(2)), "{question:?}");
    }
}

#[test]
fn a_voter_that_forgets_its_term_breaks_the_order() {
    let mut run =
        manual_state(&without(&Setup::new(3, 1), &[Rule::TermSurvivesCrash]), "S1:L1 / S2:F1 / S3:F1");
    elect_by(&mut run, 3, &[2]);
    crash(&mut run, 2);
    restart(&mut run, 2);
    propose(&mut run, 1, "a");
    replicate(&mut run, 1, 2);
    assert_eq!(
        Proof::of_entry(&run, Index(1), Term(1)).unwrap().links(),
        [Holds, Broken, Untested, Untested]
    );
}

/// A run, and after each event the server that took the step, with whether it was up.
struct Watched {
    run: Run,
    steps: Vec<(EventId, Node, bool)>,
}

impl Watched {
    fn play(seed: u64, off: &[Rule]) -> Watched {
        let plan = if seed.is_multiple_of(3) { chaos::plan_with_extensions } else { chaos::plan };
        let (mut setup, actions) = plan(Seed(seed), 0, RUN_US);
        setup.rules_off = Rules::without(off);
        let mut watched = Watched { run: Run::new(&setup).unwrap(), steps: Vec::new() };
        for (at_us, action) in actions {
            while watched.run.next_us().is_some_and(|next_us| next_us <= at_us) {
                watched.run.step();
                watched.look();
            }
            let first = watched.run.world().events();
            let _ = watched.run.act(action);
            (first..watched.run.world().events()).for_each(|event| watched.look_at(EventId(event)));
        }
        watched
    }

    fn look(&mut self) {
        self.look_at(EventId(self.run.world().events() - 1));
    }

    fn look_at(&mut self, event: EventId) {
        if let Some(server) = self.run.event(event).unwrap().server.and_then(|id| self.run.world().server(id))
        {
            self.steps.push((event, server.node.clone(), server.up));
        }
    }

    /// A server's states up to an event, newest first.
    fn history(&self, id: ServerId, at: EventId) -> impl Iterator<Item = (&Node, bool)> {
        self.steps.iter().rev().filter(move |it| it.0 <= at && it.1.id() == id).map(|it| (&it.1, it.2))
    }

    fn node(&self, id: ServerId, at: EventId) -> &Node {
        self.history(id, at).next().unwrap().0
    }

    fn check(&self, proof: &Proof, seed: u64) {
        let context = format!("seed {seed}: {proof:?}");
        // `None` if a snapshot hides the entry.
        let has = |node: &Node| {
            (node.log().base_index() <= proof.index)
                .then(|| node.log().term_at(proof.index) == Some(proof.term))
        };
        let agree = |drawn: Option<bool>, real: Option<bool>| {
            drawn.zip(real).is_none_or(|(drawn, real)| drawn == real)
        };

        let commit = proof.commit;
        let leader = self.node(commit.leader, commit.event);
        assert!(leader.commit() >= proof.index && has(leader) != Some(false), "{context}");
        for peer in commit.configuration.all_voters().and(leader.configuration().all_voters()).iter() {
            if let Some(progress) = leader.progress(peer).filter(|_| peer != commit.leader) {
                assert_eq!(commit.counted.contains(peer), progress.matched >= leader.commit(), "{context}");
            }
        }

        let Some(election) = &proof.election else { return };
        assert!(election.term > commit.term, "{context}");
        assert!(agree(election.has_entry, has(self.node(election.candidate, election.start))), "{context}");
        let own = self.steps.iter().filter(|it| it.0 >= election.start && it.1.id() == election.candidate);
        let mut tally = ServerSet::EMPTY;
        let mut has_won = false;
        for (_, node, _) in own.take_while(|it| it.1.term() == election.term) {
            has_won |= node.is_leader();
            if let Role::Candidate { granted, .. } = node.role() {
                tally = *granted;
            }
        }
        assert_eq!(election.is_won, has_won, "{context}");
        // The deciding vote ends the candidacy, so the tally lacks it.
        assert!(
            !has_won || tally.minus(election.granted).is_empty() && election.granted.minus(tally).len() <= 1,
            "{context}"
        );

        let shared = commit.counted.and(election.participants());
        let Some(witness) = proof.witness else { return assert!(shared.is_empty(), "{context}") };
        assert!(shared.contains(witness.id), "{context}");
        let at = election.answer_of(witness.id).expect(&context);
        let voter = self.node(witness.id, at);
        let is_asked = matches!(&self.run.event(at).unwrap().what,
            EventKind::Delivered { content: PacketContent::Raft(it), .. }
                if it.from == election.candidate && matches!(it.body, MessageBody::RequestVote { .. }));
        assert!(voter.term() == election.term && (is_asked || at == election.start), "{context}");
        assert_eq!(witness.grants, voter.voted_for() == Some(election.candidate), "{context}");
        assert!(agree(witness.kept, has(voter)), "{context}");

        let past: Vec<_> = self.history(witness.id, at).map(|(node, up)| (has(node), up)).collect();
        let was_seen = past.iter().any(|(has, _)| *has == Some(true));
        let stored = (was_seen || past.iter().all(|(has, _)| has.is_some())).then_some(was_seen);
        assert!(agree(witness.stored_first, stored), "{context}");
        let crashed = past.windows(2).any(|it| matches!(it, [(_, false), (None | Some(true), true)]));
        assert!(!witness.crashed || crashed, "{context}");
    }
}

#[test]
fn each_witness_agrees_with_the_servers_in_random_runs() {
    let rules = [
        Rule::CommitAfterQuorum,
        Rule::LogSurvivesCrash,
        Rule::LogUpToDate,
        Rule::CommitOnlyCurrentTerm,
        Rule::MatchFromRequest,
        Rule::QuorumOfAll,
        Rule::RefuseStaleAppend,
    ];
    let mut seen = Vec::new();
    for seed in 0..seeds(1000) {
        let off = (seed % 2 == 1).then(|| rules[seed as usize % rules.len()]);
        let mut watched = Watched::play(seed, off.as_slice());
        if seed.is_multiple_of(5) {
            watched.run.keep_events(watched.run.events().len() / 2);
        }

        let run = &watched.run;
        let last = run.checker().committed().0;
        let entries = [1, last / 2, last].map(Index).into_iter();
        let of_entries =
            entries.filter_map(|index| Proof::of_entry(run, index, run.checker().committed_at(index)?.0));
        let of_wins = run.events().iter().filter_map(|event| Proof::of_win(run, event.id));
        for proof in of_entries.chain(of_wins) {
            watched.check(&proof, seed);
            let is_broken = proof.links().contains(&Broken);
            assert!(off.is_some() || !is_broken, "seed {seed}: {proof:?}");
            if proof.election.as_ref().is_some_and(|it| it.is_won && it.has_entry == Some(false)) {
                assert!(is_broken || proof.links().contains(&Unknown), "seed {seed}: {proof:?}");
            }
            seen.push(proof.links());
        }
    }

    let whole = seen.iter().filter(|links| **links == [Holds; 4]).count();
    let [broken, unknown] =
        [Broken, Unknown].map(|state| seen.iter().filter(|it| it.contains(&state)).count());
    println!("{} proofs: {whole} whole, {broken} broken, {unknown} unknown", seen.len());
    assert!(whole >= least(500) && broken >= least(20) && unknown * 20 < whole);
}
