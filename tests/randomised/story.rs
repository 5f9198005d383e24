//! Tests the story of runs with random faults and local clients, and of scripts of rounds. Each sentence is held against the servers' own
//! logs, so the check shares nothing with the narrator. A sentence or reason that it does not know fails.

mod endings;
mod guests;
mod hindrances;
mod judge;
mod rounds;

use crate::common::seeds;
use judge::{Judge, first_change};
use std::collections::{BTreeMap, BTreeSet};
use wavetank::explore::FuzzFeatureSet;
use wavetank::kv::Op;
use wavetank::learn::scenario;
use wavetank::raft::{Node, ReadMode, Rule, Rules, ServerId};
use wavetank::sim::{Action, ClientId, Event, EventId, RequestOutcome, Setup};
use wavetank::story::{CaptionScope, Narrator, caption, story};
use wavetank::timeline::{Run, SeekTarget, Timeline};

const UNTIL_US: u64 = 6_000_000;
/// The number of events between two captions that are judged.
const CAPTION_EVERY: u64 = 31;

/// Scenes for the messages that random faults seldom lead to. Each has three servers, and begins with a write under S1.
const RARE_SCENES: [&str; 20] = [
    "remove S3; y = 2; remove S1",
    "remove S1; wait 2s; y = 2",
    "transfer S2; y = 1; learner S4; add S4; joint S1 S2 S5",
    "option preVote on; cut S1 S3; y = 2; heal; kill S1",
    "disk S2 3s; disk S3 3s; client S1 x = 2; wait 4s",
    "partition S1; client S1 x = 2; client S2 x = 3; client S1 get x --mode local; snapshot S2 S3; heal",
    "partition S1; client S1 x = 2; heal; kill S1 S2 S3; restart S1; client S1 y = 1; client S1 get x; restart S2 S3",
    "propose S1 y=1; wait 18ms; kill S1; get z; get x --mode readIndex",
    "increment n; until last(S2) = 2; kill S1; wait 2s",
    "x = 2; wait 1ms; partition S1; heal; option sessions on; client S1 y = 1",
    "kill S3; y = 2; snapshot S1; restart S3; kill S2 S3; client S1 z = 1",
    "propose S1 y=1; wait 1ms; drop S1 S2; wait 0ms; drop S1 S3; sites 2+1 20; latency S1 S2 5ms",
    "add S4; wait 18ms; kill S1; y = 2",
    "partition S1; client S2 x = 3; client S1 x = 2; wait 100ms; heal",
    "cut S2 S1; cut S3 S1; heal; option checkQuorum on; timeout S2; partition S2",
    "disk S2 3s; disk S3 3s; kill S1; wait 3s",
    "kill S1 S2; wipe S1 S2",
    "wipe S3; add S4",
    "partition S1; client S1 x = 5; client S2 x = 5",
    "rule logUpToDate off; wait 30s",
];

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

/// Turns a script into a plan, which ends with an action that changes nothing.
fn script_plan(script: &str) -> (Setup, Vec<(u64, Action)>) {
    let setup = Setup::new(3, 1);
    let text = format!("timeout S1; x = 1; {script}").replace("; ", "\n");
    let run = scenario::play(&text, &setup).unwrap_or_else(|why| panic!("{script}: {}", why.what)).run;
    let actions = run.actions().iter().map(|done| (done.when.at_us, done.action.clone()));
    (setup, actions.chain([(run.world().now_us(), Action::Calm)]).collect())
}

/// Checks one plan's story, and returns the messages that were judged.
fn check(plan: (Setup, Vec<(u64, Action)>), faults: &mut Vec<String>) -> BTreeSet<&'static str> {
    let place = format!("seed {}, {:?}", plan.0.seed, plan.0.rules_off);
    check_run(&place, |look| play(plan, look), faults)
}

/// The same for a run that `play` shows step by step.
fn check_run(
    place: &str,
    play: impl FnOnce(&mut dyn FnMut(&Run, &[Node])) -> Run,
    faults: &mut Vec<String>,
) -> BTreeSet<&'static str> {
    let mut captioner = Narrator::default();
    let mut narrator = Narrator::default();
    let mut judged = BTreeSet::new();
    let mut due = Vec::new();
    let mut said: BTreeMap<EventId, String> = BTreeMap::new();
    let run = play(&mut |run, before| {
        let event = run.events().back().unwrap();
        if event.id.0.is_multiple_of(CAPTION_EVERY)
            && let Some(told) = caption(&mut captioner, run, CaptionScope::Run)
            && let Err(name) = judge::check_caption(&told, run, &mut judged)
        {
            faults.push(format!("{place}, {:?}: {name} is untrue: {told:?}", event.id));
        }
        if let Err(fault) = judge::check_event(event, run) {
            faults.push(format!("{place}, {:?}: {fault}", event.id));
        }
        due.extend(must_be_told(run, event, before).then_some(event.id));
        narrator.follow_from(run, 0);
        let Some(round) = narrator.rounds().last().filter(|it| !said.contains_key(&it.last().id)) else {
            return;
        };
        let line = narrator.tell(round, run);
        let text = line.headline(run).text;
        said.insert(round.last().id, text.clone());

        // `sentence_claims.rs` checks the sentences of single events.
        let scene = wavetank::explain::EventDescriptionContext::of(run);
        let own = Vec::from_iter(round.events().iter().map(|it| wavetank::explain::sentence(it, scene).text));
        if line.words.is_empty()
            && (own[0] != line.sentence.text
                || round
                    .events()
                    .iter()
                    .any(|it| it.server.is_some() && it.server != round.events()[0].server))
        {
            faults.push(format!("{place}: several servers have the sentence of one: {text}"));
        }
        let judge = Judge { run, round, before, in_move: None };
        if let Some(omission) = judge.find_omission(&line.sentence.text.to_string()) {
            faults.push(format!("{place}, {:?}: {omission} is left out: {}", event.id, line.sentence));
        }
        for message in line.words.iter().filter(|it| !own.contains(it)) {
            if let Err(name) = judge.check(message, &mut judged) {
                faults.push(format!(
                    "{place}, {:?}: {name} is untrue: {message} in {}",
                    event.id,
                    run.shorthand()
                ));
            }
        }
    });

    let mut told = BTreeSet::new();
    for line in story(&run) {
        assert!(line.events.iter().all(|event| told.insert(*event)), "{place}: told twice: {line:?}");
        // Knowing the rest of the run changes no headline, except that only the present shows the sites.
        let now = line.headline(&run).text;
        if let Some(then) =
            said.get(line.events.last().unwrap()).filter(|it| **it != now && !it.contains("sites"))
        {
            faults.push(format!("{place}: ‘{then}’ becomes ‘{now}’"));
        }
    }
    let untold = due.iter().filter(|event| !told.contains(event));
    faults.extend(untold.map(|it| format!("{place}: not told: {:?}", run.event(*it))));
    judged
}

#[test]
fn each_change_belongs_to_one_line_whose_sentences_are_true() {
    let stormy = (0..seeds(1000)).map(|seed| sample(seed, UNTIL_US, Rules::ALL_ON));
    let staged = (0..seeds(500)).flat_map(|seed| [endings::sample(seed), hindrances::sample(seed)]);
    let plans = stormy.chain(staged).chain(RARE_SCENES.map(script_plan));
    let mut faults = Vec::new();
    let mut judged: BTreeSet<_> = plans.flat_map(|plan| check(plan, &mut faults)).collect();
    for seed in 0..seeds(300) {
        judged.extend(check_run(
            &format!("guests, seed {seed}"),
            |look| guests::play(seed, look),
            &mut faults,
        ));
    }
    for script in (0..seeds(1500)).map(rounds::sample).chain(rounds::RARE_SCRIPTS.map(String::from)) {
        judged.extend(rounds::check(&script, &mut faults));
    }
    let names = wavetank::i18n::names().into_iter().filter(|name| name.starts_with("story-"));
    faults.extend(
        names.filter(|name| !judged.contains(name.as_str())).map(|name| format!("never said: {name}")),
    );
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn that_holds_with_a_rule_off_too() {
    let mut faults = Vec::new();
    for (seed, rule) in (0..seeds(500)).zip(Rule::ALL.iter().cycle()) {
        check(sample(seed, UNTIL_US, Rules::ALL_ON.set(*rule, false)), &mut faults);
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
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
