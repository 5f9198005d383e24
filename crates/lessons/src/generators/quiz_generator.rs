//! Generates practice questions from the states of random runs. The simulator decides the answers.

use crate::script::act;
use crate::{InlineSpan, Lesson, LessonScript, parse};
use wavetank_base::collections;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_check::goal::can_win;
use wavetank_explain::sentences::{EventDescriptionContext, sentence};
use wavetank_explain::why_questions::{self, LogEntryRef, QuestionAtEvent};
use wavetank_fuzz::FuzzFeatureSet;
use wavetank_raft::{Index, Options, RoleName, Rules, ServerId, Term, Timer};
use wavetank_search::SearchStepGranularity;
use wavetank_sim::{Action, Server, Setup, SimOptions, notation};
use wavetank_timeline::{Recording, Run, StartState};

/// How long the run is that leads to a question, in microseconds.
const RUN_US: u64 = 1_500_000;
/// The most runs searched for a state that is worth a question.
const TRIES: u64 = 500;
/// The longest log that can be read at a glance.
const ENTRIES_MAX: u64 = 8;
const SERVERS: u8 = 5;

/// A generated question.
#[derive(Clone, Debug)]
pub struct GeneratedQuizQuestion {
    /// A one-step lesson that asks the question.
    pub lesson: Lesson,
    /// For each answer, a run that confirms or refutes it. No run can show that a state is impossible.
    pub evidence: Vec<Option<QuizEvidenceRun>>,
}

/// A run that settles a question.
#[derive(Clone, Debug)]
pub struct QuizEvidenceRun {
    /// The title shown while the run plays.
    pub title: LocalizedText,
    /// The run.
    pub run: Recording,
    /// The number of events before the part that is shown.
    pub from: u64,
}

/// A question, before it is written as a lesson.
struct QuizQuestionDraft {
    ask: LocalizedText,
    /// Each answer as a line of a lesson.
    choices: Vec<String>,
    /// The commands whose effect is to be predicted. Empty if the question is about the state itself.
    then: String,
    /// The engine's explanation of this case, from the run after the predicted event.
    case: Box<dyn Fn(&Run) -> String>,
    /// The general rule.
    because: LocalizedText,
    evidence: Vec<Option<QuizEvidenceRun>>,
}

/// The engine's answer to a question.
fn answer_to(question: why_questions::RunQuestion) -> Box<dyn Fn(&Run) -> String> {
    Box::new(move |run| QuestionAtEvent::from(question).answer(run).text)
}

/// The engine's sentence for what a server has last done with a message.
fn last_receipt(server: ServerId) -> Box<dyn Fn(&Run) -> String> {
    Box::new(move |run| {
        let decided = run.events().iter().rev().find(|it| it.server == Some(server) && !it.guards.is_empty());
        let explanation = decided.map(|event| sentence(event, EventDescriptionContext::of(run)).text);
        explanation.map(|text| format!("{text}{}", say!("full-stop"))).unwrap_or_default()
    })
}

/// An answer that is right if a goal holds afterwards.
fn right_if(text: LocalizedText, goal: String) -> String {
    format!("- {text} :: {goal}\n")
}

/// The answers yes and no.
fn yes_or_no(yes: bool) -> Vec<String> {
    let line = |text: LocalizedText, right: bool| format!("- [{}] {text}\n", if right { 'x' } else { ' ' });
    vec![line(say!("quiz-yes"), yes), line(say!("quiz-no"), !yes)]
}

/// Makes a question about a run, if it has one. The seed stays even or odd while states are tried, so that yes and no are
/// equally frequent.
type QuestionGenerator = fn(&Run, u64) -> Option<QuizQuestionDraft>;
/// The question generators, from easiest (one server's decision) to hardest (the cluster's future).
const KINDS: [QuestionGenerator; 6] = [
    vote_question,
    append_question,
    next_request_question,
    possible_log_question,
    winners_question,
    entry_safety_question,
];
/// Each level mixes this number of neighbouring kinds.
const MIXED: usize = 3;
/// The most difficult level.
pub const LEVEL_MAX: u32 = (KINDS.len() - MIXED) as u32;

/// Generates a question at a level from 0 to [`LEVEL_MAX`]. Consecutive seeds give different kinds. `None` if
/// no suitable state was found.
#[must_use]
pub fn question(seed: u64, level: u32) -> Option<GeneratedQuizQuestion> {
    let kind = KINDS[level.min(LEVEL_MAX) as usize + (seed % MIXED as u64) as usize];
    (0..TRIES).find_map(|n| {
        let state = random_state(seed.wrapping_mul(TRIES).wrapping_add(n))?;
        let mut run = Run::from_start(&Setup::new(SERVERS, 1), StartState::State(state.clone())).ok()?;
        act(&mut run, Action::Manual { on: true }).ok()?;

        let question = kind(&run, seed / MIXED as u64 + 2 * n)?;
        let mut lesson = parse(&question.to_markdown(&state)).ok()?;
        let from = run.world().events();
        lesson.steps[0].play_predicted_event(&mut run).ok()?;
        let case = Some((question.case)(&run)).filter(|case| !case.is_empty());
        lesson.steps[0]
            .question
            .as_mut()?
            .because
            .splice(..0, case.map(|case| InlineSpan::Plain(case + " ")));

        if question.then.is_empty() {
            return Some(GeneratedQuizQuestion { lesson, evidence: question.evidence });
        }
        // The predicted event settles every answer.
        let event = QuizEvidenceRun { title: say!("quiz-event"), run: run.recording(), from };
        Some(GeneratedQuizQuestion { lesson, evidence: vec![Some(event); question.choices.len()] })
    })
}

/// Plays a run with random faults. Returns it if its logs end up short, and differ in length.
pub(crate) fn random_run(seed: u64, servers: u8) -> Option<Run> {
    let (setup, actions) = FuzzFeatureSet::Figure2.sample(seed, servers, RUN_US, Rules::ALL_ON, |_| {});
    let mut run = Run::new(&setup).ok()?;
    run.keep_events(0);
    for (at_us, action) in actions {
        run.run_until(at_us);
        // Skip actions that are impossible by then.
        let _ = run.act(action);
    }
    run.run_until(RUN_US);

    let logs = || run.world().servers().iter().map(|server| server.node.log());
    let readable = logs().all(|log| log.last_index().0 <= ENTRIES_MAX);
    let first = logs().next()?.last_index();
    let differ = logs().any(|log| log.last_index() != first);
    (readable && differ).then_some(run)
}

/// Returns a state of a random run, with its votes.
///
/// Shorthand has no nextIndex or matchIndex, so it describes a leader truly only at the moment of its election.
/// Any leader therefore steps down, and the run goes on until the next one is elected.
fn random_state(seed: u64) -> Option<String> {
    let mut run = random_run(seed, SERVERS)?;
    if run.world().options().raft.noop {
        // nextIndex would point at the no-op, and not past the end of the log.
        let options = SimOptions {
            raft: Options { noop: false, ..run.world().options().raft },
            ..run.world().options().clone()
        };
        run.act(Action::SetOptions { options: options.into() }).ok()?;
    }

    let leaders: Vec<ServerId> = run.world().leaders().into_iter().map(id).collect();
    for &server in &leaders {
        run.act(Action::StepDown { server }).ok()?;
    }
    while !leaders.is_empty() && run.world().leader().is_none() && run.world().now_us() < 2 * RUN_US {
        run.step()?;
    }

    let states = notation::of_world(run.world()).into_iter().zip(run.world().servers());
    let written = states.map(|(state, server)| match server.node.voted_for() {
        Some(vote) => format!("{state} v{}", vote.number()),
        None => state.to_string(),
    });
    Some(written.collect::<Vec<_>>().join(" / "))
}

impl QuizQuestionDraft {
    fn to_markdown(&self, state: &str) -> String {
        let choices = self.choices.concat();
        let then =
            if self.then.is_empty() { String::new() } else { format!("```then\n{}\n```\n", self.then) };
        let (title, about) = (say!("quiz-title"), say!("quiz-about"));
        let (ask, because) = (&self.ask, &self.because);
        format!(
            "# {title}\nminutes: 1\n\n{about}\n\n```start\n{state}\nmanual\n```\nask: {ask}\n{choices}{then}because: {because}\n"
        )
    }
}

fn running_servers(run: &Run) -> Vec<&Server> {
    run.world().servers().iter().filter(|server| server.up).collect()
}

fn id(server: &Server) -> ServerId {
    server.node.id()
}

/// Questions use followers, since a candidate's pending vote requests would arrive before the message in
/// question.
fn is_follower(server: &Server) -> bool {
    server.summary().role == RoleName::Follower
}

/// The item that a seed chooses.
fn pick<T>(items: impl Iterator<Item = T>, seed: u64) -> Option<T> {
    let items: Vec<T> = items.collect();
    let at = seed.checked_rem(items.len() as u64)?;
    items.into_iter().nth(at as usize)
}

/// Plays a server's best possible election: in a new term, with a reply from every running server.
fn play_best_election(mut run: Run, from: u64, server: ServerId) -> Option<QuizEvidenceRun> {
    let newest = running_servers(&run).iter().map(|other| other.node.term()).max()?;
    if run.world().server(server)?.node.is_leader() {
        act(&mut run, Action::StepDown { server }).ok()?;
    }
    while run.world().server(server)?.node.term() <= newest {
        let old: Vec<_> = run.world().network().packets().map(|packet| packet.name).collect();
        old.into_iter().try_for_each(|message| act(&mut run, Action::Drop { message })).ok()?;
        act(&mut run, Action::Fire { server, timer: Timer::Election }).ok()?;
    }

    let voters: Vec<ServerId> =
        running_servers(&run).into_iter().map(id).filter(|voter| *voter != server).collect();
    for voter in voters {
        LessonScript::read(&[format!("exchange {server} {voter}")]).ok()?.perform(&mut run).ok()?;
    }
    let wins = run.world().server(server)?.node.is_leader();
    Some(QuizEvidenceRun { title: say!("quiz-election", server, wins), run: run.recording(), from })
}

/// Which servers could win an election?
fn winners_question(run: &Run, _: u64) -> Option<QuizQuestionDraft> {
    let up = running_servers(run);
    let of = |is: &dyn Fn(&Server) -> bool| -> Vec<ServerId> {
        up.iter().filter(|server| is(server)).map(|server| id(server)).collect()
    };
    let last = |server: &Server| (server.node.log().last_term(), server.node.log().last_index());
    let longest = up.iter().map(|server| last(server).1).max()?;
    let latest = up.iter().map(|server| last(server).0).max()?;
    let best = up.iter().map(|server| last(server)).max()?;

    let scene = (run.world(), run.checker());
    let right = of(&|server| can_win(&scene, id(server)));
    let mut sets = vec![
        right.clone(),
        of(&|server| last(server).1 == longest),
        of(&|server| last(server).0 == latest),
        of(&|server| last(server) == best),
        of(&|_| true),
    ];
    collections::sort(&mut sets);
    sets.dedup();

    let named = |set: &Vec<ServerId>| {
        if set.is_empty() {
            say!("quiz-nobody")
        } else {
            say!("quiz-servers", servers = all(set.iter().copied()))
        }
    };
    let condition = |set: &Vec<ServerId>| {
        let part = |id| if set.contains(&id) { format!("canWin({id})") } else { format!("not canWin({id})") };
        ServerId::first(SERVERS).map(part).collect::<Vec<_>>().join(" and ")
    };
    let refutation = |set: &Vec<ServerId>| {
        let misjudged = run.world().ids().find(|id| set.contains(id) != right.contains(id))?;
        play_best_election(run.clone(), run.world().events(), misjudged)
    };

    (sets.len() >= 3).then(|| QuizQuestionDraft {
        ask: say!("quiz-winners"),
        choices: sets.iter().map(|set| right_if(named(set), condition(set))).collect(),
        then: String::new(),
        case: answer_to(why_questions::RunQuestion::Elections),
        because: say!("quiz-winners-why"),
        evidence: sets.iter().map(refutation).collect(),
    })
}

/// Would this server vote for that one, and if not, why not?
fn vote_question(run: &Run, seed: u64) -> Option<QuizQuestionDraft> {
    let candidate = id(pick(running_servers(run).into_iter().filter(|server| is_follower(server)), seed)?);
    let voter = pick(running_servers(run).into_iter().map(id).filter(|voter| *voter != candidate), seed / 5)?;
    let (same, vote) = (format!("term({voter}) = term({candidate})"), format!("vote({voter})"));
    Some(QuizQuestionDraft {
        ask: say!("quiz-vote", voter, candidate),
        choices: vec![
            right_if(say!("quiz-yes"), format!("{same} and {vote} = {candidate}")),
            right_if(say!("quiz-vote-term"), format!("not {same}")),
            right_if(say!("quiz-vote-taken"), format!("{same} and {vote} != {candidate} and {vote} != none")),
            right_if(say!("quiz-vote-log"), format!("{same} and {vote} = none")),
        ],
        then: format!("timeout {candidate}\ndeliver {candidate} {voter}"),
        case: answer_to(why_questions::RunQuestion::Vote { voter, candidate }),
        because: say!("quiz-vote-why"),
        evidence: Vec::new(),
    })
}

/// A leader with at least two entries, and a follower.
fn pick_leader_and_follower(run: &Run, seed: u64) -> Option<(&Server, &Server)> {
    let leads = |server: &&Server| server.node.is_leader() && server.node.log().last_index().0 > 1;
    running_servers(run)
        .into_iter()
        .find(leads)
        .zip(pick(running_servers(run).into_iter().filter(|server| is_follower(server)), seed))
}

/// Does this follower accept what the leader sends first?
fn append_question(run: &Run, seed: u64) -> Option<QuizQuestionDraft> {
    let (leader, follower) = pick_leader_and_follower(run, seed)?;
    let next = LocalizedTextArgument::from(leader.node.log().last_index().next().0);
    let (leader, follower) = (id(leader), id(follower));
    Some(QuizQuestionDraft {
        ask: say!("quiz-append", leader, follower, next),
        choices: vec![
            right_if(say!("quiz-append-yes"), format!("match({leader}, {follower}) > 0")),
            right_if(
                say!("quiz-append-no"),
                format!("role({leader}) = leader and match({leader}, {follower}) = 0"),
            ),
            right_if(say!("quiz-append-term"), format!("not role({leader}) = leader")),
        ],
        then: format!("exchange {leader} {follower}"),
        case: last_receipt(follower),
        because: say!("quiz-append-why"),
        evidence: Vec::new(),
    })
}

/// What does the leader send after some round trips with a follower whose log differs?
fn next_request_question(run: &Run, seed: u64) -> Option<QuizQuestionDraft> {
    let (leader, follower) =
        pick_leader_and_follower(run, seed).filter(|(one, other)| one.node.term() >= other.node.term())?;
    let (own, other) = (leader.node.log(), follower.node.log());
    let last = own.last_index().0;
    let differs = (1..=last).find(|at| own.term_at(Index(*at)) != other.term_at(Index(*at)))?;
    // At most up to the request that succeeds.
    let trips_max = last - differs + 2;
    let trips = pick(1..=trips_max, seed / 5)?;

    let (leader, follower) = (id(leader), id(follower));
    let next = last + 1;
    let first = next - trips;
    let mut then = vec![format!("exchange {leader} {follower}"); trips as usize];
    let case = if trips == trips_max {
        then.push(format!("send {leader} {follower}"));
        say!("quiz-next-done", leader, follower, trips, next)
    } else {
        say!("quiz-next-rejected", leader, follower, next, first, last, count = trips)
    };
    // The picture frames the request that arrived last, which has to be the one in question.
    then.push(format!("deliver {leader} {follower}"));

    let plausible = [1, differs, first, last, next];
    let choice = |first: u64| {
        let text = say!("quiz-next-entries", count = last + 1 - first, first, last);
        right_if(text, format!("next({leader}, {follower}) = {first}"))
    };
    Some(QuizQuestionDraft {
        ask: say!("quiz-next", leader, follower, trips, next),
        choices: (1..=last + 1).filter(|first| plausible.contains(first)).map(choice).collect(),
        then: then.join("\n"),
        case: Box::new(move |_| case.to_string()),
        because: say!("quiz-next-why"),
        evidence: Vec::new(),
    })
}

/// Returns why a state is possible, with a run that reaches it, or why it is impossible. `None` if no proof
/// is found.
fn reachability_proof(
    states: &[notation::ServerShorthand],
    possible: bool,
) -> Option<(LocalizedText, Option<QuizEvidenceRun>)> {
    if !possible {
        // Only reasons that a look at the logs can find.
        let objection = notation::objections(states).into_iter().find(|it| it.section == "§5.3")?;
        return Some((say!("error-objection", why = objection.why, section = objection.section), None));
    }
    let (way, start) = (
        wavetank_search::construct_run(states)?,
        wavetank_search::new_manual_run(SERVERS, Rules::ALL_ON).ok()?,
    );
    let from = start.world().events();
    let run =
        wavetank_search::replay_to_state(start, states, SearchStepGranularity::Gesture, &way, |_, _| {})
            .ok()?
            .recording();
    Some((say!("quiz-exists-why"), Some(QuizEvidenceRun { title: say!("quiz-exists-run"), run, from })))
}

/// Could this follower have another log beside the leader's?
fn possible_log_question(run: &Run, seed: u64) -> Option<QuizQuestionDraft> {
    let (possible, seed) = (seed.is_multiple_of(2), seed / 2);
    let (leader, follower) =
        pick_leader_and_follower(run, seed).filter(|(leader, _)| leader.node.term().0 > 1)?;
    let given = notation::of_world(run.world());
    let (whole, own) = (&given[id(leader).slot()].entries, &given[id(follower).slot()]);
    let kept = pick((own.commit.0 as usize).max(1)..=whole.len(), seed / 5)?;

    // The beginning of the leader's log, if possible with an entry after it that the leader does not have there.
    let terms = (1..=own.term.0).rev().map(Term).filter(|term| whole.get(kept) != Some(term));
    let logs = terms.map(Some).chain([None]).map(|last| [&whole[..kept], last.as_slice()].concat());
    let (entries, (because, evidence)) = logs.filter(|log| *log != own.entries).find_map(|log| {
        let mut states = given.clone();
        states[id(follower).slot()].entries.clone_from(&log);
        Some((log, reachability_proof(&states, possible)?))
    })?;

    let log = entries.iter().map(Term::to_string).collect::<Vec<_>>().join(" ");
    let ask = say!("quiz-exists", follower = id(follower), log);
    Some(QuizQuestionDraft {
        ask,
        choices: yes_or_no(possible),
        then: String::new(),
        // The objection or the run is about this case already.
        case: Box::new(|_| String::new()),
        because,
        evidence: vec![evidence; 2],
    })
}

/// Can this entry still be lost?
fn entry_safety_question(run: &Run, seed: u64) -> Option<QuizQuestionDraft> {
    let (lost, seed) = (seed.is_multiple_of(2), seed / 2);
    let holder = pick(running_servers(run).into_iter(), seed)?;
    let (server, log, from) = (id(holder), holder.node.log(), run.world().events());
    let first = if lost { run.checker().committed().0 + 1 } else { 1 };
    let index = Index(pick(first..=log.last_index().0, seed / 5)?);
    let lacks = |other: &&Server| other.node.log().term_at(index) != log.term_at(index);
    let lacking = || run.world().servers().iter().filter(lacks);

    let evidence = if lost {
        let asked =
            QuestionAtEvent::from(why_questions::RunQuestion::Safe(LogEntryRef { index, log: Some(server) }));
        QuizEvidenceRun { title: say!("quiz-safe-run", index), run: asked.answer(run).run?.recording, from }
    } else {
        let mut all_up = run.clone();
        let mut down = run.world().servers().iter().filter(|other| !other.up).map(id);
        down.try_for_each(|server| act(&mut all_up, Action::Restart { server })).ok()?;
        // A server that leads already needs no election to overwrite the entry.
        let threatens = |other: &Server| {
            other.node.is_leader() || can_win(&(all_up.world(), all_up.checker()), id(other))
        };
        if lacking().any(threatens) {
            return None;
        }
        let rival =
            lacking().max_by_key(|other| (other.node.log().last_term(), other.node.log().last_index()))?;
        play_best_election(all_up, from, id(rival))?
    };

    Some(QuizQuestionDraft {
        ask: say!("quiz-safe", server, index),
        choices: yes_or_no(lost),
        then: String::new(),
        case: answer_to(why_questions::RunQuestion::Safe(LogEntryRef { index, log: Some(server) })),
        because: say!("quiz-safe-why", lost),
        evidence: vec![Some(evidence); 2],
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn without_a_majority_one_answer_is_that_no_server_can_win() {
        let state = StartState::State("S1:F1 11 / S2:F1 1 / S3:x1 1 / S4:x1 1 / S5:x1 1".into());
        let run = Run::from_start(&Setup::new(SERVERS, 1), state).unwrap();
        let choices = winners_question(&run, 0).unwrap().choices;
        assert!(choices[0].starts_with("- None :: not canWin(S1) and not canWin(S2)"), "{choices:?}");
    }
}
