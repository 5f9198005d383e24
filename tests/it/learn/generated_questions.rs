//! Checks the answers to generated questions by brute force, independently of the generator: it tries every
//! order of messages and events.
//!
//! With `WAVETANK_LONG`, ten thousand questions are checked.

use crate::common::seeds;
use std::collections::HashSet;
use wavetank::console::{Command, EndpointRef, InFlightMessageAction, ServerRef};
use wavetank::explain::{EventDescriptionContext, sentence};
use wavetank::explore::ModelServer;
use wavetank::kv::Op;
use wavetank::learn::lesson::{
    EVENTS, GeneratedQuizQuestion, InlineReferenceTarget, InlineSpan, LEVEL_MAX, Lesson, OrderingPuzzle,
    OrderingPuzzleVerdict, PredictionQuestion, question, sorting,
};
use wavetank::learn::progress::CourseProgress;
use wavetank::raft::{AppendOutcome, Index, Input, Message, MessageBody, Rules, ServerId, Term, Timer};
use wavetank::sim::notation::{self, ServerShorthand};
use wavetank::sim::{Action, Event, EventKind, PacketContent};
use wavetank::timeline::Run;

fn long() -> bool {
    std::env::var_os("WAVETANK_LONG").is_some()
}

fn servers(run: &Run) -> Vec<ModelServer> {
    run.world()
        .servers()
        .iter()
        .map(|server| ModelServer { up: server.up, ..ModelServer::new(server.node.clone()) })
        .collect()
}

fn step(servers: &mut [ModelServer], id: ServerId, input: Input) -> Vec<Message> {
    let (after, sent) = servers[id.slot()].step(input, Rules::ALL_ON);
    servers[id.slot()] = after;
    sent
}

/// Whether a server can win: it asks for votes, again and again if it has to, and messages arrive in every order, or never.
fn wins(start: &[ModelServer], candidate: ServerId) -> bool {
    let latest = start.iter().map(|server| server.node.term()).max().unwrap();
    let mut start = start.to_vec();
    // A leader must win a new election too.
    step(&mut start, candidate, Input::SteppedDown);
    let mut seen = HashSet::new();
    let mut open = vec![(start, Vec::<Message>::new())];
    while let Some((servers, messages)) = open.pop() {
        if servers[candidate.slot()].node.is_leader() {
            return true;
        }
        if !seen.insert((servers.clone(), messages.clone())) {
            continue;
        }
        if servers[candidate.slot()].node.term() <= latest {
            let mut servers = servers.clone();
            // The candidate's earlier requests no longer count.
            let sent = step(&mut servers, candidate, Input::Fired(Timer::Election));
            open.push((servers, sent));
        }
        for at in 0..messages.len() {
            let (mut servers, mut messages) = (servers.clone(), messages.clone());
            let message = messages.remove(at);
            if servers[message.to.slot()].up {
                let to = message.to;
                messages.extend(step(&mut servers, to, Input::Received(message)));
            }
            open.push((servers, messages));
        }
    }
    false
}

fn text(words: &[InlineSpan]) -> String {
    let [InlineSpan::Plain(text)] = words else { panic!("an answer with marks: {words:?}") };
    text.clone()
}

/// The servers that an answer names.
fn named(question: &PredictionQuestion, choice: usize) -> Vec<String> {
    let text = text(&question.choices[choice].text);
    text.split([',', ' ']).filter(|word| word.starts_with('S')).map(str::to_owned).collect()
}

/// The end of the run that settles an answer.
fn evidence(quiz: &GeneratedQuizQuestion, choice: usize) -> Option<Run> {
    Some(Run::replay(&quiz.evidence.get(choice)?.as_ref()?.run).unwrap())
}

/// Whether an entry can be lost: a server without it leads the latest term or can be elected. The evidence has to agree.
fn can_be_lost(quiz: &GeneratedQuizQuestion, run: &Run, holder: ServerId, index: Index) -> bool {
    let all: Vec<ModelServer> =
        servers(run).into_iter().map(|server| ModelServer { up: true, ..server }).collect();
    let has = |server: &ModelServer| {
        server.node.log().term_at(index) == all[holder.slot()].node.log().term_at(index)
    };
    let lost =
        all.iter().any(|server| !has(server) && (server.node.is_leader() || wins(&all, server.node.id())));
    let end = servers(&evidence(quiz, 0).unwrap());
    assert_eq!(end.iter().any(has), !lost);
    assert_eq!(end.iter().any(|server| server.node.is_leader()), lost);
    lost
}

/// Whether a state can be reached. Either the evidence reaches it, or its logs contradict the paper.
fn can_exist(quiz: &GeneratedQuizQuestion, states: &[ServerShorthand]) -> bool {
    if let Some(end) = evidence(quiz, 0) {
        let seen = |states: &[ServerShorthand]| {
            states.iter().map(|it| (it.role, it.term, it.entries.clone())).collect::<Vec<_>>()
        };
        assert_eq!(seen(&notation::of_world(end.world())), seen(states));
        return true;
    }
    // One leader wrote all entries of a term, so logs that end in the same term are prefixes of each other, and of its log.
    let prefixes =
        || states.iter().flat_map(|state| (1..=state.entries.len()).map(|end| &state.entries[..end]));
    let forks =
        |a: &[Term]| prefixes().any(|b| a.last() == b.last() && !a.starts_with(b) && !b.starts_with(a));
    let leaders = || states.iter().filter(|state| state.role == Some(wavetank::raft::RoleName::Leader));
    let unwritten = |a: &[Term]| leaders().any(|it| a.last() == Some(&it.term) && !it.entries.starts_with(a));
    !prefixes().any(|log| !log.is_sorted() || forks(log) || unwritten(log))
}

/// Which answers are right, found by trying it out.
fn right(quiz: &GeneratedQuizQuestion, run: &Run) -> Vec<usize> {
    let lesson: &Lesson = &quiz.lesson;
    let question = lesson.steps[0].question.as_ref().unwrap();
    let mut servers = servers(run);
    match question.text.as_slice() {
        [_, InlineSpan::Thing(_, InlineReferenceTarget::Entry(holder, index)), _] => {
            return vec![usize::from(!can_be_lost(quiz, run, *holder, *index))];
        }
        [InlineSpan::Plain(before), InlineSpan::Code(log), _] => {
            let follower: ServerId = before.split([' ', '\'']).find_map(|word| word.parse().ok()).unwrap();
            let mut states = notation::of_world(run.world());
            states[follower.slot()].entries =
                log.split(' ').map(|term| Term(term.parse().unwrap())).collect();
            return vec![usize::from(!can_exist(quiz, &states))];
        }
        _ => {}
    }
    let moves = question.then.iter().flat_map(|then| &then.moves).map(|one| &one.command);
    let server = |end: &EndpointRef| match end {
        EndpointRef::Server(ServerRef::Id(id)) => *id,
        other => panic!("{other:?}"),
    };
    match moves.collect::<Vec<_>>().as_slice() {
        [] => {
            let up: Vec<ServerId> = run.world().ids().filter(|id| servers[id.slot()].up).collect();
            let winners = up.into_iter().filter(|id| wins(&servers, *id));
            let winners: Vec<String> = winners.map(|id| id.to_string()).collect();
            for choice in (0..question.choices.len()).filter(|choice| named(question, *choice) != winners) {
                let end = evidence(quiz, choice).expect("a refutation");
                let stood = |it: &&wavetank::sim::Server| it.up && it.node.voted_for() == Some(it.node.id());
                let candidate = &end.world().servers().iter().find(stood).unwrap().node;
                assert_ne!(
                    candidate.is_leader(),
                    named(question, choice).contains(&candidate.id().to_string())
                );
            }
            (0..question.choices.len()).filter(|choice| named(question, *choice) == winners).collect()
        }
        [Command::Timeout(_), Command::Message(InFlightMessageAction::Deliver, from, to)] => {
            let (candidate, voter) = (server(from), server(to));
            let asked = step(&mut servers, candidate, Input::Fired(Timer::Election));
            let request = asked.into_iter().find(|message| message.to == voter).unwrap();
            let reply = step(&mut servers, voter, Input::Received(request));
            let granted = matches!(reply[0].body, MessageBody::RequestVoteReply { granted: true, .. });
            let [candidate, voter] = [candidate, voter].map(|id| &servers[id.slot()].node);
            let reasons = [granted, voter.term() > candidate.term(), voter.voted_for().is_some(), true];
            reasons.iter().position(|applies| *applies).into_iter().collect()
        }
        trips @ [Command::Exchange(from, to), ..] if text(&question.text).contains("round trip") => {
            let [leader, follower] = [from, to].map(|end| servers[server(end).slot()].node.log());
            let last = leader.last_index().0;
            let matches = |prev: u64| leader.term_at(Index(prev)) == follower.term_at(Index(prev));
            let trips = trips.iter().filter(|one| matches!(one, Command::Exchange(..)));
            let expected = match trips.count() as u64 {
                count if (0..count).any(|back| matches(last - back)) => "Only heartbeats".into(),
                1 => format!("Entry {last}"),
                count => format!("Entries {}–{last}", last + 1 - count),
            };
            (0..question.choices.len())
                .filter(|choice| text(&question.choices[*choice].text) == expected)
                .collect()
        }
        [Command::Exchange(from, to)] => {
            let (leader, follower) = (server(from), server(to));
            let request = servers[leader.slot()].node.rpc_for(follower).unwrap();
            let reply = step(&mut servers, follower, Input::Received(request));
            let MessageBody::AppendEntriesReply { outcome, .. } = reply[0].body else { panic!("{reply:?}") };
            vec![match outcome {
                AppendOutcome::Success => 0,
                AppendOutcome::Mismatch { .. } => 1,
                AppendOutcome::Stale => 2,
            }]
        }
        other => panic!("an unknown kind of question: {other:?}"),
    }
}

#[test]
fn the_right_answer_is_the_one_that_trying_everything_finds() {
    let wanted = if long() { 10_000 } else { seeds(150) };
    let (mut asked, mut seed) = (0, 0);
    while asked < wanted {
        seed += 1;
        let Some(quiz) = question(seed, if seed % 7 < 3 { 0 } else { LEVEL_MAX }) else { continue };
        let lesson = &quiz.lesson;
        let begin = lesson.opening(0).unwrap();
        let mut run = begin.clone();
        lesson.steps[0].play_predicted_event(&mut run).unwrap();
        let right_answer = lesson.steps[0].question.as_ref().unwrap().right(&run);
        assert_eq!(right(&quiz, &begin), Vec::from_iter(right_answer), "{seed}: {}", begin.shorthand());
        asked += 1;
    }
    assert!(seed <= wanted + wanted / 100, "{asked} questions from {seed} seeds");
}

#[test]
fn a_leader_in_a_question_has_the_votes_and_the_progress_that_its_log_implies() {
    let mut leaders = 0;
    for seed in 0..seeds(600) {
        let run = question(seed, seed as u32 / 3 % (LEVEL_MAX + 1)).unwrap().lesson.opening(0).unwrap();
        for leader in run.world().leaders().into_iter().map(|server| &server.node) {
            // Only a reply moves nextIndex past an entry of the leader's own term, or commits one.
            let has_reply = run.world().ids().filter_map(|id| leader.progress(id)).any(|it| it.matched.0 > 0);
            assert!(has_reply || leader.log().last_term() < leader.term(), "{seed}: {}", run.shorthand());

            let nodes = run.world().servers().iter().map(|server| &server.node);
            let voters = nodes.filter(|it| it.term() > leader.term() || it.voted_for() == Some(leader.id()));
            assert!(voters.count() >= 3, "{seed}: {}", run.shorthand());
            leaders += 1;
        }
    }
    assert!(leaders > 30, "{leaders}");
}

#[test]
fn the_request_in_question_is_explained_and_arrives_last() {
    let mut sizes = HashSet::new();
    for seed in (0..seeds(400)).map(|n| 3 * n + 2) {
        let lesson = question(seed, 0).unwrap().lesson;
        let asked = lesson.steps[0].question.as_ref().unwrap();
        let mut run = lesson.opening(0).unwrap();
        lesson.steps[0].play_predicted_event(&mut run).unwrap();
        let answer = text(&asked.choices[asked.right(&run).unwrap()].text).to_lowercase();
        assert!(
            text(&asked.because[..1]).ends_with(&format!("sends {answer}. ")),
            "{seed}: {:?}",
            asked.because
        );

        let mut before = run.recording();
        let last = before.actions.pop().unwrap();
        before.end = last.when;
        let Action::Deliver { message } = last.action else { panic!("{last:?}") };
        let content =
            Run::replay(&before).unwrap().world().network().packet(message).unwrap().content.clone();
        let PacketContent::Raft(Message {
            body: MessageBody::AppendEntries { prev_index, entries, .. }, ..
        }) = content
        else {
            panic!("{content:?}")
        };
        let sent = match entries.len() as u64 {
            0 => "only heartbeats".into(),
            1 => format!("entry {}", prev_index.next()),
            count => format!("entries {}–{}", prev_index.next(), prev_index.0 + count),
        };
        assert_eq!(sent, answer, "{seed}");
        sizes.insert(entries.len());
    }
    assert!(sizes.contains(&0) && sizes.len() > 2, "{sizes:?}");
}

#[test]
fn questions_follow_the_learner_from_single_decisions_to_safety_and_back() {
    let predictions = |record: &CourseProgress| {
        let quizzes = (0..6).map(|seed| question(seed, record.level).unwrap());
        quizzes.filter(|quiz| quiz.lesson.steps[0].question.as_ref().unwrap().then.is_some()).count()
    };
    let mut record = CourseProgress::default();
    assert_eq!(predictions(&record), 6);
    (0..10).for_each(|_| record.count(true));
    assert_eq!(predictions(&record), 0);
    record.count(false);
    assert_eq!(predictions(&record), 2);
}

/// Describes an event as the ordering puzzle lists it.
fn line(event: &Event, run: &Run) -> String {
    if let (EventKind::Acted { action: Action::Propose { server, .. }, .. }, Some(change)) =
        (&event.what, &event.change)
    {
        let (index, term) = (change.after.last_index, change.after.term);
        return format!(
            "A client's command reaches {server}, which appends it as entry {index} (term {term})"
        );
    }
    let plain = Event { causes: [event.causes[0], None], waiting: 0, ..event.clone() };
    sentence(&plain, EventDescriptionContext::of(run)).text.to_string()
}

/// Returns every manual action on a run's servers and messages.
fn manual_actions(run: &Run) -> Vec<Action> {
    // The puzzle's own command, since the sentence for a commit names it.
    let op = Op::put("x", "1");
    let fire = run.world().ids().map(|server| Action::Fire { server, timer: Timer::Election });
    let ask = run.world().ids().map(|server| Action::Propose { server, op: op.clone() });
    let deliver = run.world().network().packets().map(|packet| Action::Deliver { message: packet.name });
    fire.chain(ask).chain(deliver).collect()
}

/// Every order in which all of these lines can come true.
fn orders(run: &Run, lines: &[String], done: &mut Vec<usize>, found: &mut HashSet<Vec<usize>>) {
    if done.len() == EVENTS {
        found.insert(done.clone());
        return;
    }
    for action in manual_actions(run) {
        let mut next = run.clone();
        let before = next.world().events();
        if next.act(action).is_err() {
            continue;
        }
        let new = next.events().iter().filter(|event| event.id.0 >= before);
        let new_lines: Vec<String> = new.map(|event| line(event, &next)).collect();
        next.run_until(next.world().now_us());
        for at in (0..lines.len()).filter(|at| new_lines.contains(&lines[*at])) {
            if !done.contains(&at) {
                done.push(at);
                orders(&next, lines, done, found);
                done.pop();
            }
        }
    }
}

fn lines(sorting: &OrderingPuzzle) -> Vec<String> {
    sorting.events.iter().map(|event| event.text.to_string()).collect()
}

#[test]
fn the_right_orders_are_those_that_trying_everything_finds() {
    for seed in 0..if long() { 500 } else { 12 } {
        let sorting = sorting(seed).unwrap_or_else(|| panic!("{seed}: no events"));
        let start = sorting.lesson.opening(0).unwrap();
        let mut found = HashSet::new();
        orders(&start, &lines(&sorting), &mut Vec::new(), &mut found);
        assert_eq!(found, sorting.orders.iter().cloned().collect(), "{seed}: {:#?}", lines(&sorting));
        assert!(found.iter().all(|order| !order.contains(&sorting.odd)), "{seed}");
    }
}

fn permutations(of: &[usize]) -> Vec<Vec<usize>> {
    if of.len() < 2 {
        return vec![of.to_vec()];
    }
    let begun = |first: usize| {
        let rest: Vec<usize> = of.iter().copied().filter(|other| *other != first).collect();
        permutations(&rest).into_iter().map(move |rest| [vec![first], rest].concat())
    };
    of.iter().flat_map(|first| begun(*first)).collect()
}

#[test]
fn every_order_is_judged_and_a_wrong_one_is_refuted_by_a_run() {
    for seed in 0..3 {
        let sorting = sorting(seed).unwrap();
        let six: Vec<usize> = (0..sorting.events.len()).filter(|event| *event != sorting.odd).collect();
        for order in permutations(&six) {
            let (verdict, run) = sorting.judge(&order);
            assert_eq!(
                verdict == OrderingPuzzleVerdict::Right,
                sorting.orders.contains(&order),
                "{seed}: {order:?}"
            );
            let again = Run::replay(&run.recording()).unwrap();
            assert_eq!(again.digest(), run.digest(), "{seed}: the run can be done again");
            if let OrderingPuzzleVerdict::Wrong { place, pair, instead } = &verdict {
                let at = |wanted| order.iter().position(|event| *event == wanted);
                assert!(pair.is_none_or(|(first, then)| at(first) > at(then)));
                assert_ne!(instead.as_ref(), Some(&sorting.events[order[*place]].text));
            }
            // The verdict's text must name an existing line.
            assert!(!sorting.said(&verdict, &order).to_string().to_lowercase().contains("line 0"));
        }
        // The impossible event is rejected in every position, and omitting a possible one is reported.
        for place in 0..=EVENTS {
            let mut order = sorting.orders[0].clone();
            order.insert(place, sorting.odd);
            assert!(
                matches!(sorting.judge(&order).0, OrderingPuzzleVerdict::Wrong { place: at, .. } if at == place)
            );
        }
        let (last, short) = sorting.orders[0].split_last().unwrap();
        assert_eq!(sorting.judge(short).0, OrderingPuzzleVerdict::Missing(*last));
    }
}
