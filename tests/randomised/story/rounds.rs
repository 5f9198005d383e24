//! Judges the story of random scripts of rounds, in which time is stopped.

use super::judge::{Judge, servers_in};
use super::{must_be_told, play};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::collections::BTreeSet;
use wavetank::explain::{EventDescriptionContext, sentence};
use wavetank::learn::scenario::{self, Scenario, ToldRound};
use wavetank::raft::{Node, RoleName, Timer};
use wavetank::sim::{Action, EventId, EventKind, Setup};
use wavetank::timeline::Run;

const OPTIONS: [&str; 8] = [
    "preVote on",
    "stickiness on",
    "noop on",
    "sessions on",
    "maxEntries 1",
    "snapshotChunk 8",
    "lease on",
    "silentRefusal on",
];

/// Scripts for what random ones seldom reach.
pub const RARE_SCRIPTS: [&str; 8] = [
    "servers 4; elect S1; propose S1 x=1; replicate S1; joint S3; propose S1 x=2; replicate S1 up to 2",
    "servers 2; elect S1; propose S1 x=1; replicate S1; remove S1; replicate S1; elect S1",
    "servers 3; option maxEntries 1; elect S1; propose S1 a=1; propose S1 b=1; propose S1 c=1; propose S1 d=1; propose S1 e=1; \
     propose S1 f=1; propose S1 g=1; propose S1 h=1; propose S1 i=1; replicate S1; drop all; drop all",
    "servers 3; elect S1; increment n; replicate S1 unconfirmed; crash S1; elect S2; retry C1; replicate S2 unanswered; replicate S2",
    "servers 3; elect S1; propose S1 x=1; replicate S1; joint S3 S4 S5; replicate S1 to S2 S3; elect S2; replicate S1",
    "servers 3; elect S1; propose S1 x=1; elect S1; replicate S1; elect S2 by S3; propose S2 x=2; replicate S2 to S1",
    "servers 3; rule freshIdentity off; elect S1; x = 1; replicate S1; wipe S3; replicate S1",
    "servers 3; elect S1; propose S1 x=1; propose S1 x=2; propose S1 x=3; partition S1; elect S2; propose S2 y=1; propose S2 y=2; \
     replicate S2; snapshot S2; heal; replicate S2",
];

/// Samples a script. Some of its lines are impossible.
pub fn sample(seed: u64) -> String {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    let size = rng.random_range(1..=5);
    let mut lines = vec![format!("servers {size}")];
    lines.extend(OPTIONS.iter().filter(|_| rng.random_ratio(1, 7)).map(|option| format!("option {option}")));
    lines.push("elect S1".into());
    for step in 0..30 {
        let [a, b, c] = [size, size + 1, size].map(|last| format!("S{}", rng.random_range(1..=last)));
        // Equal commands have to be told apart.
        let value = step % 7;
        lines.push(match rng.random_range(0..40) {
            0..3 => format!("elect {a}"),
            3..6 => format!("elect {a} by {b} {c}"),
            6..10 => format!("propose leader x = {value}"),
            10..12 => format!("y = {value}"),
            12 => format!("client {a} increment n"),
            13 => format!("get x --mode {}", ["log", "readIndex", "lease"][step % 3]),
            14..18 => "replicate leader".into(),
            18..20 => format!("replicate leader to {b} {c}"),
            20 => format!("replicate {a}"),
            21 => format!("replicate leader to {a} {c} unanswered"),
            22 => format!("replicate leader up to {}", 1 + step / 8),
            23 => "replicate leader unconfirmed".into(),
            24 | 25 => "retry C1".into(),
            26 => format!("crash {a}"),
            27 | 28 => format!("restart {a}"),
            29 => format!("{} {a}", ["pause", "resume", "wipe"][step % 3]),
            30 => format!("cut {a} {c}"),
            31 => format!("partition {a}"),
            32 => "heal".into(),
            33 | 34 => "snapshot leader".into(),
            35 => format!("remove {a}"),
            36 => format!("{} S{}", ["add", "learner"][step % 2], size + 1),
            37 => format!("joint {a} {b}"),
            38 => format!("timeout {a}"),
            _ => format!("deliver {a} {c} {}", ["vote", "append", "reply"][step % 3]),
        });
    }
    lines.join("; ")
}

/// Plays a script without its impossible lines, and returns the others.
fn play_possible(script: &str) -> (Scenario, Vec<&str>) {
    let mut lines = Vec::from_iter(script.split("; "));
    loop {
        match scenario::play(&lines.join("\n"), &Setup::new(5, 1)) {
            Ok(played) => return (played, lines),
            Err(error) => _ = lines.remove(error.line - 1),
        }
    }
}

/// Checks each round of a script, and returns the messages that were judged.
pub fn check(script: &str, faults: &mut Vec<String>) -> BTreeSet<&'static str> {
    let (played, lines) = play_possible(script);
    let actions = played.run.actions().iter().map(|done| (0, done.action.clone()));
    let plan = (played.run.world().setup().clone(), actions.chain([(0, Action::Calm)]).collect());

    let mut judged = BTreeSet::new();
    let mut found = Vec::new();
    // The first only says that time is stopped.
    let rounds = &played.rounds[1..];
    play(plan, |run, before| {
        let event = run.events().back().unwrap();
        for round in rounds {
            found.extend(judge_lines(round, run, before, &mut judged));
            let is_told = round.story.lines.iter().any(|(_, line)| line.events.contains(&event.id));
            if round.events.contains(&event.id.0)
                && must_be_told(run, event, before)
                && !is_told
                && !is_cut_short(round)
            {
                found.push(format!("not told: {event:?}"));
            }
            if round.events.end == event.id.0 + 1 {
                found.extend(find_unanswered_question(round, run, script.contains(" up to ")));
            }
        }
    });
    found.extend(rounds.iter().filter_map(|round| find_fault_of_form(round, &played.run, &mut judged)));
    faults.extend(found.into_iter().take(1).map(|fault| format!("{fault}\n  in {}", lines.join("; "))));
    judged
}

fn is_cut_short(round: &ToldRound) -> bool {
    round.story.sentences.iter().any(|it| it.contains("left out here"))
}

/// Judges the lines that end with the run's last event.
fn judge_lines(
    told: &ToldRound,
    run: &Run,
    before: &[Node],
    judged: &mut BTreeSet<&'static str>,
) -> Vec<String> {
    let mut faults = Vec::new();
    let now = run.events().back().unwrap().id;
    for (round, line) in told.story.lines.iter().filter(|(round, _)| round.last().id == now) {
        // `sentence_claims.rs` checks the sentences of single events.
        let own = Vec::from_iter(
            round.events().iter().map(|it| sentence(it, EventDescriptionContext::of(run)).text),
        );
        let mover = servers_in(&line.headline(run).text).first().copied();
        let judge = Judge { run, round, before, in_move: Some((told.events.start, mover)) };
        for message in line.words.iter().filter(|it| !own.contains(it)) {
            if let Err(name) = judge.check(message, judged) {
                faults.push(format!("{now:?}: {name} is untrue: {message} in {}", run.shorthand()));
            }
        }
    }
    faults
}

/// A reader wants to know why a candidate has lost, and why a leader that has sent its whole log has not committed it.
/// If the script `has_limit` on an index, a leader may append an entry that it was told not to replicate.
fn find_unanswered_question(round: &ToldRound, run: &Run, has_limit: bool) -> Option<String> {
    let text = round.story.sentences.join(". ");
    let events = Vec::from_iter(round.events.clone().filter_map(|id| run.event(EventId(id))));
    let mut actions = events.iter().filter_map(|event| match &event.what {
        EventKind::Acted { action, .. } => Some(action),
        _ => None,
    });
    let node = |id| &run.world().server(id).unwrap().node;
    let is_answered = actions.all(|action| match *action {
        Action::Fire { server, timer: Timer::Election } => {
            text.contains(&format!("{server} is not elected")) != node(server).is_leader()
        }
        Action::Send { from, empty: false, .. } => {
            let last = node(from).log().last_index();
            let is_sent = events
                .iter()
                .flat_map(|it| &it.change)
                .filter(|it| !has_limit || it.after.role != RoleName::Leader)
                .any(|it| it.log_from.is_some() && it.after.last_index == last);
            !(node(from).is_leader() && is_sent && node(from).commit() < last)
                || ["cannot commit", "does not know"].iter().any(|it| text.contains(it))
        }
        _ => true,
    });
    (!is_answered).then(|| format!("no reason: {text}"))
}

/// A round has only its lines' sentences, in the order of their events, and never speaks of time.
fn find_fault_of_form(round: &ToldRound, run: &Run, judged: &mut BTreeSet<&'static str>) -> Option<String> {
    let story = &round.story;
    let mut sentences = story.sentences.clone();
    if story.lines.is_empty() {
        judged.insert("story-no-message");
        let mut moves = round.events.clone().filter_map(|id| run.event(EventId(id)));
        let is_still = moves.all(|it| it.change.as_ref().is_none_or(|it| it.before == it.after));
        return (!is_still || sentences != ["No message is on its way"])
            .then(|| format!("untold: {sentences:?}"));
    }
    if is_cut_short(round) {
        judged.insert("story-skipped");
        sentences.retain(|it| !it.contains("left out here"));
    }

    let holds = sentences
        == Vec::from_iter(story.lines.iter().flat_map(|(_, line)| line.list_sentences(run)))
        && story.lines.is_sorted_by_key(|(round, _)| round.last().id)
        && (is_cut_short(round) || sentences.contains(&story.caption.text))
        && !sentences
            .iter()
            .any(|it| [" ms", "no heartbeat", "in time", "slow"].iter().any(|word| it.contains(word)));
    (!holds).then(|| format!("ill-formed: {sentences:?}"))
}
