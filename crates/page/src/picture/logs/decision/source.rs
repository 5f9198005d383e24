//! Chooses the one decision to draw, and reads it from the run.

use super::view_model::{
    AppendEntriesView, ComparedValues, ConsistencyCheckView, RequestComparisonView, ServerDecisionView,
};
use crate::labels::{command_text, content_name};
use crate::picture::cluster_view::inbox::source::find_new_commit;
use crate::picture::lesson_display_settings::{HideablePictureLayer, LessonDisplaySettings};
use crate::picture::logs::view_model::LogCellView;
use crate::state::run_store::{RunStore, WalkthroughKind};
use wavetank_explain::sentences::majority_overlap::{CountedGroup, GroupCriterion};
use wavetank_explain::sentences::{EventDescriptionContext, SentenceClaim, sentence};
use wavetank_explain::story::{find_turning_point, has_deed};
use wavetank_explain::why_questions::entry_before;
use wavetank_raft::{
    Entry, Guard, GuardValue, Index, Message, MessageBody, Node, Role, RoleName, Rule, ServerId, ServerSet,
};
use wavetank_sim::{Event, EventId, EventKind, PacketContent, World};
use wavetank_timeline::Run;

/// The number of latest events that are searched for a decision.
const EVENTS_MAX: usize = 200;
/// The maximum number of entries that are read from a message.
const ENTRIES_MAX: usize = 24;

/// Returns the decision of the user's last move. In a lesson with a running clock, the whole step counts as
/// that move.
pub fn read_current(
    run_store: &RunStore,
    layers: Option<&LessonDisplaySettings>,
) -> Option<ServerDecisionView> {
    // A part of a figure has many decisions, and its last one may be about another entry than the caption.
    if run_store.walkthroughs().authored_subject().is_some() && !run_store.is_animating() {
        return None;
    }
    let is_manual = run_store.is_manual();
    let is_whole_step = layers.is_some() && (!is_manual || run_store.walkthroughs().walkthrough().is_some());
    let plays_solution = layers.is_some_and(|it| it.plays_solution);
    let start = match run_store
        .walkthroughs()
        .walkthrough()
        .filter(|view| plays_solution || view.kind == WalkthroughKind::Script)
    {
        // The caption tells the last move, which begins where the one before ends.
        Some(view) => Some(view.steps.iter().take(view.done).nth_back(1).map_or(0, |step| step.until)),
        None if is_whole_step => Some(0),
        None => run_store.move_start(),
    };
    let start = start.filter(|_| is_manual || !run_store.is_playing());
    let start = start.map(|start| start.max(layers.map_or(0, |layers| layers.since)));
    let is_at_rest = !run_store.is_playing() && !run_store.is_animating();
    let has_caption =
        layers.map_or_else(|| run_store.walkthroughs().is_narrated(), |layers| layers.has_caption);
    let caption =
        if has_caption && start.is_some() { run_store.caption(layers.map(|it| it.since)) } else { None };
    // A solution's step may have several decisions, of which the narrator tells one.
    let is_told = layers.is_some_and(|it| it.plays_solution) && !run_store.is_animating();
    let caption = caption.or_else(|| (is_told && start.is_some()).then(|| run_store.caption(None))?);
    let told = caption.and_then(|caption| caption.event());
    run_store.with_shown(|run| choose_decision(run, start, told, is_at_rest, layers))
}

/// Chooses among the decisions from event `start` on that are still true of the run's state. If the caption has `told`
/// an event, only that one counts. Otherwise the most important comes first at rest, and then the latest.
pub fn choose_decision(
    run: &Run,
    start: Option<u64>,
    told: Option<EventId>,
    is_at_rest: bool,
    layers: Option<&LessonDisplaySettings>,
) -> Option<ServerDecisionView> {
    let world = run.world();
    let start = start.unwrap_or(u64::MAX);
    let told = told.and_then(|id| run.event(id)).map(AsRef::as_ref);
    let events: Vec<&Event> = match told {
        Some(event) => vec![event],
        None => {
            let latest = run
                .events()
                .iter()
                .rev()
                .take(EVENTS_MAX)
                .take_while(|event| event.id.0 >= start)
                .map(AsRef::as_ref);
            let important = is_at_rest.then(|| find_turning_point(run, start)).flatten();
            important.into_iter().chain(latest.filter(|event| world.is_manual() || has_deed(event))).collect()
        }
    };
    let events = events.into_iter().take_while(|event| event.id.0 >= start);
    let made = events
        .filter_map(|event| read_decision(run, event).filter(|decision| is_current(world, event, decision)));

    let waiting = layers.and_then(|layers| read_waiting_request(world, layers.focus?));
    let mut all = count_joint_votes(world, told).into_iter().chain(made).chain(waiting);
    let mut decision = all.find(|decision| layers.is_none_or(|layers| is_shown(decision, layers)))?;

    if let (ServerDecisionView::Append(request), Some(layers)) = (&mut decision, layers) {
        request
            .entries
            .iter_mut()
            .for_each(|cell| layers.fill_command(cell.index, cell.term, &mut cell.text));
    }
    Some(decision)
}

/// Whether the lesson shows the servers and the logs that a decision is about.
fn is_shown(decision: &ServerDecisionView, layers: &LessonDisplaySettings) -> bool {
    let has_logs = layers.shows(HideablePictureLayer::Logs);
    let shows = |from, to| layers.focus.is_none_or(|focus| focus.contains(from) && focus.contains(to));
    match decision {
        ServerDecisionView::Append(request) => {
            has_logs && request.link.is_some_and(|(from, to)| shows(from, to))
        }
        ServerDecisionView::Compare(it) => {
            shows(it.from, it.to) && (has_logs || !matches!(it.values, ComparedValues::LogEnds { .. }))
        }
        ServerDecisionView::Count(group) => {
            layers.focus.is_none() && (has_logs || matches!(group.criterion, GroupCriterion::VotedFor { .. }))
        }
    }
}

/// Whether the values that a decision used are still those of the servers.
fn is_current(world: &World, event: &Event, decision: &ServerDecisionView) -> bool {
    let running = |id: ServerId| world.server(id).filter(|server| server.up).map(|server| &server.node);
    let Some(node) = event.server.and_then(running) else { return false };
    if event.change.as_ref().is_some_and(|change| change.after.term != node.term()) {
        return false;
    }

    let log_end = |node: &Node| (node.log().last_term(), node.log().last_index());
    match decision {
        ServerDecisionView::Append(request) => request.check.is_some_and(|check| {
            let has_entry = |cell: &LogCellView| node.log().term_at(cell.index) == Some(cell.term);
            node.log().term_at(request.prev_index) == check.own_term
                && (!check.is_accepted || request.entries.iter().all(has_entry))
        }),
        ServerDecisionView::Compare(comparison) => match comparison.values {
            ComparedValues::Terms { own, .. } => node.term() == own,
            ComparedValues::LogEnds { theirs, own } => {
                log_end(node) == own && running(comparison.from).map(log_end) == Some(theirs)
            }
            ComparedValues::Vote { voted_for } => node.voted_for() == Some(voted_for),
        },
        ServerDecisionView::Count(group) => {
            let now = CountedGroup::find(world, group.criterion).map(|it| it.servers);
            // More servers may have joined since. The frame names those that were counted.
            node.is_leader()
                && now.is_some_and(|now| group.servers.minus(now).is_empty())
                && *node.configuration() == group.configuration
        }
    }
}

/// During joint consensus, counts the votes of the latest candidate, since it may win one majority and lose the
/// other (§6). The count gives way to a caption about a leader or another term.
fn count_joint_votes(world: &World, told: Option<&Event>) -> Option<ServerDecisionView> {
    let running = world.servers().iter().filter(|server| server.up).map(|server| &server.node);
    let joint = running.filter(|node| node.configuration().is_joint());
    let node = joint.filter(|node| node.role().name() != RoleName::Follower).max_by_key(|it| it.term())?;
    let Role::Candidate { granted, .. } = node.role() else { return None };
    let subject = told.and_then(|event| event.change.as_ref()).map(|change| &change.after);
    if subject.is_some_and(|it| it.role == RoleName::Leader || it.term != node.term()) {
        return None;
    }

    let criterion = GroupCriterion::VotedFor { candidate: node.id(), term: node.term() };
    Some(ServerDecisionView::Count(CountedGroup {
        criterion,
        servers: *granted,
        configuration: *node.configuration(),
    }))
}

/// Returns the oldest AppendEntries that waits between two of these servers.
fn read_waiting_request(world: &World, focus: ServerSet) -> Option<ServerDecisionView> {
    let waiting = world.network().packets().filter(|_| world.is_manual()).filter_map(|packet| {
        let PacketContent::Raft(message) = &packet.content else { return None };
        let is_between = focus.contains(message.from) && focus.contains(message.to);
        let request = read_request(message).filter(|_| is_between)?;
        let leader_commit = find_new_commit(world, message);
        Some(((packet.cause, packet.name), AppendEntriesView { leader_commit, ..request }))
    });
    waiting.min_by_key(|(order, _)| *order).map(|(_, request)| ServerDecisionView::Append(request))
}

/// Returns the server that decided in an event and its decision, for a standalone figure.
pub fn find_decision(run_store: &RunStore, event: EventId) -> Option<(ServerId, ServerDecisionView)> {
    run_store.with_run(|run| {
        let event = run.event(event)?;
        Some((event.server?, read_decision(run, event)?))
    })
}

/// The first index from which an event has replaced entries, if it has.
pub fn find_deletion(run_store: &RunStore, event: EventId) -> Option<Index> {
    let change = run_store.event(event)?.change.clone()?;
    change.log_from.filter(|from| *from <= change.before.last_index)
}

fn read_decision(run: &Run, event: &Event) -> Option<ServerDecisionView> {
    if let Some(group) = read_count(run, event) {
        return Some(ServerDecisionView::Count(group));
    }

    let EventKind::Delivered { content: content @ PacketContent::Raft(message), .. } = &event.what else {
        return None;
    };
    let find_guard = |rules: &[Rule]| event.guards.iter().find(|guard| rules.contains(&guard.rule));
    let stale =
        find_guard(&[Rule::RefuseStaleAppend, Rule::RefuseStaleVoteRequest]).filter(|it| it.refused());
    let given = find_guard(&[Rule::OneVotePerTerm]).filter(|guard| guard.refused());
    if let Some(guard) = stale.or(given).or(find_guard(&[Rule::LogUpToDate, Rule::PreVoteLogUpToDate])) {
        return Some(ServerDecisionView::Compare(RequestComparisonView {
            kind: content_name(content),
            from: message.from,
            to: message.to,
            values: read_values(guard)?,
            is_vote: matches!(message.body, MessageBody::RequestVote { .. } | MessageBody::PreVote { .. }),
            is_accepted: !guard.refused(),
        }));
    }

    let has_learned = event.change.as_ref().is_some_and(|it| it.after.commit > it.before.commit);
    let leader_commit = match message.body {
        MessageBody::AppendEntries { leader_commit, .. } if has_learned => Some(leader_commit),
        _ => None,
    };
    let request =
        AppendEntriesView { check: Some(read_check(event)?), leader_commit, ..read_request(message)? };
    Some(ServerDecisionView::Append(request))
}

/// Returns the votes or acknowledgements with which a server won an election or committed an entry in this event.
fn read_count(run: &Run, event: &Event) -> Option<CountedGroup> {
    let change = event.change.as_ref().filter(|change| change.after.role == RoleName::Leader)?;
    if change.before.role == RoleName::Leader && change.before.commit == change.after.commit {
        return None;
    }

    let configuration = change.before.configuration;
    let claims = sentence(event, EventDescriptionContext::of(run)).claims;
    let (criterion, servers) = claims.iter().find_map(|claim| match *claim {
        SentenceClaim::Copies { leader, index, on, .. } => {
            // Only with a rule off does a leader count an entry of an earlier term (§5.4.2).
            let term = match event.guards.iter().any(Guard::broken) {
                true => entry_before(run, leader, index, EventId(event.id.0 + 1))?.0,
                false => change.after.term,
            };
            Some((GroupCriterion::Acknowledged { index, term }, on))
        }
        SentenceClaim::Votes { candidate, voters, .. } => {
            Some((GroupCriterion::VotedFor { candidate, term: change.after.term }, voters))
        }
        _ => None,
    })?;
    Some(CountedGroup { criterion, servers, configuration })
}

fn read_values(guard: &Guard) -> Option<ComparedValues> {
    match (guard.left, guard.right) {
        (GuardValue::Term(theirs), GuardValue::Term(own)) => Some(ComparedValues::Terms { theirs, own }),
        // Skip the comparison of two empty logs.
        (GuardValue::End(their_term, their_index), GuardValue::End(own_term, own_index))
            if their_index.max(own_index).0 > 0 =>
        {
            Some(ComparedValues::LogEnds { theirs: (their_term, their_index), own: (own_term, own_index) })
        }
        (GuardValue::Server(Some(voted_for)), _) => Some(ComparedValues::Vote { voted_for }),
        _ => None,
    }
}

/// Returns an AppendEntries, unless it has neither entries nor an entry to check.
fn read_request(message: &Message) -> Option<AppendEntriesView> {
    let MessageBody::AppendEntries { prev_index, prev_term, ref entries, .. } = message.body else {
        return None;
    };
    let cell = |(index, entry): (u64, &Entry)| {
        LogCellView::new(Index(index), entry.term, command_text(&entry.payload))
    };
    (prev_index.0 > 0 || !entries.is_empty()).then(|| AppendEntriesView {
        link: Some((message.from, message.to)),
        prev_index,
        prev_term,
        entries: (prev_index.0 + 1..).zip(entries.iter()).take(ENTRIES_MAX).map(cell).collect(),
        leader_commit: None,
        check: None,
    })
}

fn read_check(event: &Event) -> Option<ConsistencyCheckView> {
    let find_guard = |rule| event.guards.iter().find(|guard| guard.rule == rule);
    let checks = [Some(find_guard(Rule::PrevLogIndex)?), find_guard(Rule::PrevLogTerm)];
    let is_unchecked = find_guard(Rule::HeartbeatChecked).is_some_and(Guard::broken);
    let own_term = match checks[1].map(|guard| guard.left) {
        Some(GuardValue::EntryTerm(term)) => term,
        _ => None,
    };
    let is_accepted = is_unchecked || !checks.into_iter().flatten().any(Guard::refused);
    Some(ConsistencyCheckView { own_term, is_accepted })
}
