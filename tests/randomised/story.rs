//! Tests the story of runs with random faults and local clients. The English text is read back, and held against the
//! servers' own logs, so the check shares nothing with the narrator.

use crate::common::seeds;
use std::collections::{BTreeMap, BTreeSet};
use wavetank::explore::FuzzFeatureSet;
use wavetank::kv::{KvCommand, KvOutput, Op};
use wavetank::raft::{Index, Node, Payload, ReadMode, Rule, Rules, ServerId};
use wavetank::sim::{Action, ClientId, Endpoint, Event, EventId, EventKind, RequestOutcome, Setup};
use wavetank::story::{CaptionScope, Narrator, caption, story};
use wavetank::timeline::{Run, SeekTarget, Timeline};

const UNTIL_US: u64 = 6_000_000;

/// Words of a headline, and whether they are true, given the text after them.
type Phrase<'a> = (&'static str, &'a dyn Fn(&str) -> bool);

/// Samples a plan of faults, in which most requests come from local clients.
pub fn sample(seed: u64, until_us: u64, off: Rules) -> (Setup, Vec<(u64, Action)>) {
    let plan = if seed.is_multiple_of(2) { FuzzFeatureSet::All } else { FuzzFeatureSet::Figure2 };
    let (setup, mut actions) = plan.sample(seed, 0, until_us, off, |_| {});
    for (at_us, action) in &mut actions {
        if let Action::Submit { op, to, mode, client } = action
            && *at_us % 4 > 0
        {
            let host = ServerId::new((*at_us / 4 % u64::from(setup.servers)) as u8 + 1).unwrap();
            (*to, *client) = (None, Some(ClientId::local_to(host)));
            if *at_us % 11 < 4 {
                *op = Op::get(op.key().unwrap_or("x"));
                *mode = Some(ReadMode::Local);
            }
        }
    }
    (setup, actions)
}

/// Plays a plan, and calls `look` after each step with the nodes as they were before it.
pub fn play((setup, actions): (Setup, Vec<(u64, Action)>), mut look: impl FnMut(&Run, &[Node])) -> Run {
    let mut run = Run::new(&setup).unwrap();
    run.keep_events(usize::MAX);
    let nodes = |run: &Run| Vec::from_iter(run.world().servers().iter().map(|it| it.node.clone()));
    for (at_us, action) in actions {
        while run.next_us().is_some_and(|next_us| next_us <= at_us) {
            let before = nodes(&run);
            run.step();
            look(&run, &before);
        }
        run.run_until(at_us);
        let before = nodes(&run);
        let _ = run.act(action);
        look(&run, &before);
    }
    run
}

fn servers_in(text: &str) -> Vec<ServerId> {
    text.split(|it: char| !it.is_ascii_alphanumeric())
        .filter(|it| it.starts_with('S'))
        .filter_map(|it| it.parse().ok())
        .collect()
}

/// Returns the first index at which a step has replaced or added an entry.
fn first_change(before: &Node, after: &Node) -> u64 {
    let from = before.log().first_index().max(after.log().first_index()).0;
    (from..)
        .find(|it| before.log().get(Index(*it)).is_none_or(|old| Some(old) != after.log().get(Index(*it))))
        .unwrap()
}

/// Whether `text` names these entries of a log, by their indexes or by what they hold.
fn names(text: &str, node: &Node, from: u64, to: u64) -> bool {
    let holds = |index| match node.log().get(Index(index)).map(|entry| &entry.payload) {
        Some(Payload::Noop) => text.contains("no-op"),
        Some(Payload::Configuration(_)) => text.contains("configuration"),
        Some(Payload::Command(bytes)) => match KvCommand::decode(bytes).unwrap().op {
            Op::Register { .. } => text.contains("session"),
            op => text.contains(&String::from_iter(op.as_typed().chars().take(40))),
        },
        None => false,
    };
    let range = if from == to { format!("entry {from}") } else { format!("entries {from}–{to}") };
    from <= to && (text.replace(',', "").contains(&range) || (from..=to).all(holds))
}

/// Whether `holds` stays true of a server for a second, or until a schedule acts.
fn stays(run: &Run, id: ServerId, holds: impl Fn(&Node) -> bool) -> bool {
    let mut copy = run.clone();
    while copy.world().now_us() < run.world().now_us() + 1_000_000 && copy.step().is_some() {
        if matches!(copy.events().back().unwrap().what, EventKind::Acted { .. }) {
            break;
        }
        if !holds(&copy.world().server(id).unwrap().node) {
            return false;
        }
    }
    true
}

/// Judges each phrase of a headline that speaks of a server's step.
fn judge_server(text: &str, run: &Run, before: &Node, now: &Node) -> Vec<(&'static str, bool)> {
    let id = now.id();
    let from = first_change(before, now);
    let last = now.log().last_index().0;
    let leaders = || BTreeSet::from_iter(run.world().leaders().iter().map(|it| it.node.id()));
    let phrases: [Phrase; 15] = [
        (" vote for", &|rest| text.contains("would") || now.voted_for() == Some(servers_in(rest)[0])),
        (" deny their", &|_| now.voted_for().is_none() || now.voted_for() == before.voted_for()),
        (" store", &|rest| from > before.log().last_index().0 && names(rest, now, from, last)),
        (" catch", &|rest| run.checker().committed().0 >= from && names(rest, now, from, last)),
        (" overwrite", &|rest| {
            let (old, new) = rest.split_once(" with ").unwrap();
            names(old, before, from, before.log().last_index().0) && names(new, now, from, last)
        }),
        (" learn", &|rest| names(rest, now, before.commit().0 + 1, now.commit().0)),
        (" and follow", &|rest| now.leader() == Some(servers_in(rest)[0])),
        (" becomes a candidate", &|rest| {
            now.voted_for() == Some(id) && rest.ends_with(&format!("term {}", now.term()))
        }),
        (" has no vote", &|_| !now.is_leader() && !now.configuration().all_voters().contains(id)),
        (" down and", &|_| before.is_leader() && !now.is_leader()),
        ("'s message: term ", &|rest| rest.split(' ').next().unwrap().parse::<u64>().unwrap() < now.term().0),
        (" cannot commit ", &|rest| {
            let stuck = (now.commit().0 + 1..=last).rev().find(|index| names(rest, now, *index, *index));
            let is_named = stuck.is_some() || rest.starts_with("new writes");
            is_named
                && now.is_leader()
                && stays(run, id, |later| {
                    later.term() != now.term() || later.commit().0 < stuck.unwrap_or(last + 1)
                })
        }),
        (" cannot win", &|_| stays(run, id, |later| later.term() != now.term() || !later.is_leader())),
        (" two leaders", &|rest| BTreeSet::from_iter(servers_in(rest)) == leaders()),
        (" is split", &|_| {
            run.world()
                .ids()
                .all(|id| stays(run, id, |later| later.term() != now.term() || !later.is_leader()))
        }),
    ];
    phrases
        .into_iter()
        .filter_map(|(phrase, holds)| Some((phrase, holds(text.split_once(phrase)?.1))))
        .collect()
}

/// Judges each phrase of a headline that speaks of a client.
fn judge_client(text: &str, run: &Run, event: &Event) -> Vec<(&'static str, bool)> {
    let outcome = || &event.finished.as_ref().unwrap().outcome;
    let phrases: [Phrase; 6] = [
        (" reads ", &|rest| match outcome() {
            RequestOutcome::Done(KvOutput::Value(Some(value))) => {
                rest.contains(&String::from_iter(value.chars().take(20)))
            }
            other => *other == RequestOutcome::Done(KvOutput::Value(None)) && rest.starts_with("no value"),
        }),
        (" is stale", &|_| {
            // The cause of the answer's arrival is the step in which the server gave it.
            let answered = run.event(event.causes[0].unwrap()).unwrap();
            answered.change.as_ref().unwrap().after.applied < run.checker().committed()
                || !run.violations().is_empty()
        }),
        (" gives up", &|_| !matches!(outcome(), RequestOutcome::Done(_))),
        (" is unknown", &|_| *outcome() == RequestOutcome::Unknown),
        (" failed", &|_| *outcome() == RequestOutcome::Failed),
        (" crosses", &|rest| {
            let mut sent = run
                .events()
                .iter()
                .rev()
                .flat_map(|it| it.sent.iter())
                .filter(|it| it.from == event.sent[0].from);
            let [to, from] = [(); 2].map(|()| sent.next().unwrap().to);
            to == Endpoint::Server(servers_in(rest)[0]) && run.world().network().is_cut(from, to)
        }),
    ];
    phrases
        .into_iter()
        .filter_map(|(phrase, holds)| Some((phrase, holds(text.split_once(phrase)?.1))))
        .collect()
}

/// Whether the last step has changed a role, committed or overwritten an entry, or ended a request.
fn must_be_told(run: &Run, event: &Event, before: &[Node]) -> bool {
    let changes = |(before, now): (&Node, &Node)| {
        std::mem::discriminant(before.role()) != std::mem::discriminant(now.role())
            || before.is_leader() && now.commit() > before.commit()
            || first_change(before, now) <= before.log().last_index().0
    };
    event.finished.is_some()
        || before.iter().zip(run.world().servers().iter().map(|it| &it.node)).any(changes)
}

/// Checks one run's story, and returns the phrases that were judged.
fn check(seed: u64, off: Rules) -> BTreeSet<&'static str> {
    let mut narrator = Narrator::default();
    let mut judged = BTreeSet::new();
    let mut due = Vec::new();
    let mut said: BTreeMap<EventId, String> = BTreeMap::new();
    let run = play(sample(seed, UNTIL_US, off), |run, before| {
        let event = run.events().back().unwrap();
        due.extend(must_be_told(run, event, before).then_some(event.id));
        narrator.follow_from(run, 0);
        let Some(round) = narrator.current_round() else { return };
        let line = narrator.tell(round, run);
        let text = line.headline(run).text;
        said.insert(event.id, text.clone());

        // `sentence_claims.rs` checks the sentences of single events.
        let own = wavetank::explain::sentence(event, wavetank::explain::EventDescriptionContext::of(run));
        if line.sentence.text == own.text || own.acted {
            return;
        }
        let verdicts = match event.server {
            Some(id) => judge_server(&text, run, &before[id.slot()], &run.world().server(id).unwrap().node),
            None => judge_client(&text, run, event),
        };
        assert!(
            verdicts.iter().all(|(_, holds)| *holds),
            "seed {seed}, {off:?}, {:?}: {text} {verdicts:?}",
            event.id
        );
        judged.extend(verdicts.into_iter().map(|(phrase, _)| phrase));

        let actors = Vec::from_iter(BTreeSet::from_iter(round.events().iter().filter_map(|it| it.server)));
        assert!(!text.starts_with('S') || servers_in(&text).starts_with(&actors), "seed {seed}: {text}");
    });

    let mut told = BTreeSet::new();
    for line in story(&run) {
        assert!(line.events.iter().all(|event| told.insert(*event)), "seed {seed}: told twice: {line:?}");
        // Knowing the rest of the run changes no headline.
        if let Some(then) = said.get(line.events.last().unwrap()) {
            assert_eq!(*then, line.headline(&run).text, "seed {seed}");
        }
    }
    assert_eq!(
        due.iter().find(|event| !told.contains(event)).map(|it| run.event(*it)),
        None,
        "seed {seed}, {off:?}"
    );
    judged
}

#[test]
fn each_change_belongs_to_one_line_whose_claims_are_true() {
    let judged: BTreeSet<_> = (0..seeds(1000)).flat_map(|seed| check(seed, Rules::ALL_ON)).collect();
    assert_eq!(judged.len(), 21, "{judged:?}");
}

#[test]
fn that_holds_with_a_rule_off_too() {
    for (seed, rule) in (0..seeds(500)).zip(Rule::ALL.iter().cycle()) {
        check(seed, Rules::ALL_ON.set(*rule, false));
    }
}

#[test]
fn seeking_gives_the_same_caption_as_playing() {
    let mut longest = 0;
    for seed in 0..seeds(1000) {
        let mut narrator = Narrator::default();
        let mut captions = Vec::new();
        // Only a long run outgrows its trace.
        let until_us = if seed % 20 == 0 { 10 * UNTIL_US } else { UNTIL_US };
        let run = play(sample(seed, until_us, Rules::ALL_ON), |run, _| {
            narrator.follow(run);
            if run.world().events() % 487 == seed % 487 {
                captions.push((run.world().events(), caption(&mut narrator, run, CaptionScope::Run)));
            }
        });
        longest = longest.max(run.world().events());

        let mut timeline = Timeline::of(&run.recording()).unwrap();
        for (events, played) in captions.iter().rev().chain(captions.iter().step_by(11)) {
            assert!(timeline.seek(SeekTarget::Events(*events), u64::MAX));
            assert_eq!(
                caption(&mut narrator, timeline.run(), CaptionScope::Run),
                *played,
                "seed {seed}, event {events}"
            );
        }
    }
    assert!(longest > wavetank::timeline::TRACE_MAX as u64, "{longest}");
}

#[test]
fn local_clients_cause_no_false_violation() {
    let mut answered = 0;
    for seed in 0..seeds(1000) {
        let mut run = play(sample(seed, 2 * UNTIL_US, Rules::ALL_ON), |_, _| {});
        // The faults that are left now last long enough for liveness to be judged.
        run.run_until(5 * UNTIL_US);
        assert_eq!(run.violations(), [], "seed {seed}");
        let results = run.events().iter().filter_map(|event| event.finished.as_ref());
        answered += results
            .filter(|it| it.client.is_local() && matches!(it.outcome, RequestOutcome::Done(_)))
            .count() as u64;
    }
    assert!(answered > seeds(1000), "{answered}");
}
