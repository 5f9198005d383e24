//! Reads decisions from the events of the run.

use super::view_model::{
    AppendEntriesView, NextIndexChangeView, QuorumTally, RequestValueComparisonView, RuleComparisonOperand,
    ServerDecisionView,
};
use crate::explain::{EventDescriptionContext, SentenceClaim, is_routine, sentence};
use crate::i18n::{LocalizedText, say};
use crate::raft::{
    AppendOutcome, Configuration, Entry, Guard, GuardValue, Index, Message, MessageBody, Role, RoleName,
    Rule, ServerId, ServerSet, Term,
};
use crate::sim::{Event, EventId, EventKind, PacketContent, Server};
use crate::timeline::Run;
use crate::ui::labels::command_text;
use crate::ui::picture::lesson_display_settings::{HideablePictureLayer, LessonDisplaySettings};
use crate::ui::picture::logs::view_model::LogCellView;
use crate::ui::state::run_store::RunStore;

/// The number of latest events that are searched for decisions.
const EVENTS_MAX: usize = 2000;
/// The maximum number of entries that are read from a message.
const ENTRIES_MAX: usize = 24;

/// Returns each server's last decision since the user's last move, latest first. In a lesson with a running
/// clock, the whole step counts as that move.
pub fn list_decisions(
    run_store: &RunStore,
    layers: Option<&LessonDisplaySettings>,
) -> Vec<(ServerId, ServerDecisionView)> {
    if layers.is_none() && run_store.move_start().is_none() {
        Vec::new()
    } else {
        search_decisions(run_store, layers)
    }
}

fn search_decisions(
    run_store: &RunStore,
    layers: Option<&LessonDisplaySettings>,
) -> Vec<(ServerId, ServerDecisionView)> {
    let is_manual = run_store.is_manual();
    let is_whole_step = layers.is_some() && (!is_manual || run_store.walkthrough().is_some());
    let start = if is_whole_step { Some(0) } else { run_store.move_start() };
    let Some(start) = start.filter(|_| is_manual || !run_store.is_playing()) else { return Vec::new() };
    let start = start.max(layers.map_or(0, |layers| layers.since));

    let mut found = run_store.with_shown(|run| find_latest(run, start, is_whole_step && !is_manual));
    let Some(layers) = layers else { return found };
    found.retain_mut(|(_, decision)| match decision {
        ServerDecisionView::Count(tally) => {
            layers.shows(HideablePictureLayer::Roles)
                && (tally.index.is_none() || layers.shows(HideablePictureLayer::Logs))
        }
        ServerDecisionView::Compare(it) => {
            layers.shows(HideablePictureLayer::Terms)
                && (it.own.index.is_none() || layers.shows(HideablePictureLayer::Logs))
        }
        ServerDecisionView::Next(_) => layers.shows(HideablePictureLayer::Terms),
        ServerDecisionView::Append(piece) => {
            piece
                .entries
                .iter_mut()
                .for_each(|cell| layers.fill_command(cell.index, cell.term, &mut cell.text));
            layers.shows(HideablePictureLayer::Terms)
        }
    });
    found
}

fn find_latest(run: &Run, start: u64, skips_routine: bool) -> Vec<(ServerId, ServerDecisionView)> {
    let mut found: Vec<(ServerId, ServerDecisionView)> = Vec::new();
    // Ignore a server's decisions from before its last change of state, since they may contradict the
    // picture.
    let mut settled = ServerSet::EMPTY;
    let events = run.events().iter().rev().take(EVENTS_MAX).take_while(|event| event.id.0 >= start);
    for event in events.filter(|event| !(skips_routine && is_routine(event))) {
        let Some(server) = event.server.filter(|id| !settled.contains(*id)) else { continue };
        let has_changed = event.change.as_ref().is_some_and(|change| {
            let before = &change.before;
            let after = &change.after;
            change.log_from.is_some()
                || (before.up, before.term, before.role) != (after.up, after.term, after.role)
        });

        let known = found.iter().position(|(id, _)| *id == server);
        match (read_decision(run, event), known) {
            (Some(decision), None) => found.push((server, decision)),
            // Show a commit rather than the changes of nextIndex that followed it.
            (Some(commit @ ServerDecisionView::Count(QuorumTally { index: Some(_), .. })), Some(known))
                if matches!(found[known].1, ServerDecisionView::Next(_)) =>
            {
                found[known].1 = commit;
            }
            _ => {}
        }
        if has_changed {
            settled.insert(server);
        }
    }

    // A commit ticks each copy of the entry, which makes the accepted AppendEntries redundant.
    let has_commit =
        found.iter().any(|(_, it)| matches!(it, ServerDecisionView::Count(tally) if tally.index.is_some()));
    found.retain(|(_, it)| {
        !(has_commit && matches!(it, ServerDecisionView::Append(piece) if piece.is_accepted))
    });
    found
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

/// During joint consensus, returns a candidate's votes, or else the copies of a leader's last entry.
pub fn read_joint_tally(run_store: &RunStore) -> Option<QuorumTally> {
    let read_tally = |server: &Server| {
        let node = &server.node;
        let last = node.log().last_index();
        let has_copy =
            |id: &ServerId| *id == node.id() || node.progress(*id).is_some_and(|it| it.matched >= last);
        let (index, counted) = match node.role() {
            Role::Candidate { granted, .. } => (None, *granted),
            Role::Leader(_) => {
                (Some(last), node.configuration().all_voters().iter().filter(has_copy).collect())
            }
            _ => return None,
        };
        Some(count(node.id(), index, counted, node.configuration()))
    };

    run_store.with_shown(|run| {
        let joint =
            run.world().servers().iter().filter(|server| server.up && server.node.configuration().is_joint());
        joint.filter_map(read_tally).min_by_key(|tally| tally.index.is_some())
    })
}

fn count(server: ServerId, index: Option<Index>, counted: ServerSet, of: &Configuration) -> QuorumTally {
    QuorumTally { server, index, counted, voters: of.voters, outgoing: of.outgoing }
}

fn read_decision(run: &Run, event: &Event) -> Option<ServerDecisionView> {
    if let Some(tally) = read_tally(run, event) {
        return Some(ServerDecisionView::Count(tally));
    }

    let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &event.what else { return None };
    let find_guard = |rules: &[Rule]| event.guards.iter().find(|guard| rules.contains(&guard.rule));
    let stale =
        find_guard(&[Rule::RefuseStaleAppend, Rule::RefuseStaleVoteRequest]).filter(|it| it.refused());
    let given = find_guard(&[Rule::OneVotePerTerm]).filter(|guard| !guard.held);
    if let Some(guard) = stale.or(given).or(find_guard(&[Rule::LogUpToDate, Rule::PreVoteLogUpToDate])) {
        return read_comparison(message, guard).map(ServerDecisionView::Compare);
    }

    match message.body {
        MessageBody::AppendEntries { .. } => {
            read_append_entries(event, message).map(ServerDecisionView::Append)
        }
        MessageBody::AppendEntriesReply { prev_index, outcome, .. } if outcome != AppendOutcome::Stale => {
            let to = run.world().server(message.to)?.node.progress(message.from)?.next;
            let moved = NextIndexChangeView { follower: message.from, from: prev_index.next(), to };
            (moved.from != moved.to).then_some(ServerDecisionView::Next(moved))
        }
        _ => None,
    }
}

/// Returns the votes or copies with which a server won an election or committed an entry in this event.
fn read_tally(run: &Run, event: &Event) -> Option<QuorumTally> {
    let change = event.change.as_ref().filter(|change| change.after.role == RoleName::Leader)?;
    if change.before.role == RoleName::Leader && change.before.commit == change.after.commit {
        return None;
    }

    let configuration = &change.before.configuration;
    sentence(event, EventDescriptionContext::of(run)).claims.iter().find_map(|claim| match *claim {
        SentenceClaim::Copies { leader, index, on, .. } => {
            Some(count(leader, Some(index), on, configuration))
        }
        SentenceClaim::Votes { candidate, voters, .. } => Some(count(candidate, None, voters, configuration)),
        _ => None,
    })
}

fn read_comparison(message: &Message, guard: &Guard) -> Option<RequestValueComparisonView> {
    let value = |server, kind: &str, text: LocalizedText, term, index| {
        let title = say!("decision-value", server, kind).into();
        RuleComparisonOperand { server, title, text: text.to_string(), short: text.into(), term, index }
    };
    let term = |server, term: Term| value(server, "term", say!("stage-term", term), Some(term), None);
    let end = |server, term: Term, index: Index| match index.0 {
        0 => value(server, "last", say!("decision-empty"), None, Some(index)),
        _ => RuleComparisonOperand {
            short: say!("decision-entry-short", term, index).into(),
            ..value(server, "last", say!("decision-entry", term, index), Some(term), Some(index))
        },
    };
    let sign = |order: std::cmp::Ordering| ["<", "=", ">"][(order as i8 + 1) as usize];

    let (theirs, sign, own) = match (guard.left, guard.right) {
        (GuardValue::Term(asked), GuardValue::Term(own)) => {
            (term(message.from, asked), sign(asked.cmp(&own)), term(message.to, own))
        }
        // Skip the comparison of two empty logs.
        (GuardValue::End(their_term, their_index), GuardValue::End(own_term, own_index))
            if their_index.max(own_index).0 > 0 =>
        {
            (
                end(message.from, their_term, their_index),
                sign((their_term, their_index).cmp(&(own_term, own_index))),
                end(message.to, own_term, own_index),
            )
        }
        (GuardValue::Server(Some(vote)), _) => (
            RuleComparisonOperand {
                short: say!("stage-message-word", kind = "vote").into(),
                ..value(message.from, "asks", say!("decision-wants", vote = message.from), None, None)
            },
            "≠",
            value(message.to, "vote", say!("stage-voted", vote), None, None),
        ),
        _ => return None,
    };

    let is_vote =
        !matches!(message.body, MessageBody::AppendEntries { .. } | MessageBody::InstallSnapshot { .. });
    Some(RequestValueComparisonView { theirs, sign, own, is_vote, is_accepted: !guard.refused() })
}

fn read_append_entries(event: &Event, message: &Message) -> Option<AppendEntriesView> {
    let MessageBody::AppendEntries { prev_index, prev_term, ref entries, .. } = message.body else {
        return None;
    };
    let find_guard = |rule| event.guards.iter().find(|guard| guard.rule == rule);
    let checks = [Some(find_guard(Rule::PrevLogIndex)?), find_guard(Rule::PrevLogTerm)];
    let is_unchecked = find_guard(Rule::HeartbeatChecked).is_some_and(Guard::broken);

    let cell = |(index, entry): (u64, &Entry)| {
        LogCellView::new(Index(index), entry.term, command_text(&entry.payload))
    };
    (prev_index.0 > 0 || !entries.is_empty()).then(|| AppendEntriesView {
        from: Some(message.from),
        prev_index,
        prev_term,
        own_term: checks[1]
            .and_then(|guard| if let GuardValue::EntryTerm(term) = guard.left { term } else { None }),
        entries: (prev_index.0 + 1..).zip(entries.iter()).take(ENTRIES_MAX).map(cell).collect(),
        is_accepted: is_unchecked || !checks.into_iter().flatten().any(Guard::refused),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::lesson::parse;

    /// Runs console commands, and returns a short description of each resulting decision.
    fn decide(start: &str, commands: &str) -> Vec<String> {
        let play = |text: String| {
            parse(&format!("# A\nminutes: 1\n\nA.\n\n```start\n{text}\n```\n")).unwrap().opening(0).unwrap()
        };
        let since = play(format!("{start}\nmanual")).world().events();
        let describe = |(server, decision)| match decision {
            ServerDecisionView::Append(AppendEntriesView {
                prev_index,
                prev_term,
                own_term,
                is_accepted,
                ..
            }) => {
                format!(
                    "{server}: at {prev_index}, {prev_term} for {:?}, {is_accepted}",
                    own_term.map(|term| term.0)
                )
            }
            ServerDecisionView::Next(NextIndexChangeView { follower, from, to }) => {
                format!("{server}: {follower} from {from} to {to}")
            }
            ServerDecisionView::Compare(it) => {
                format!("{server}: {} {} {}, {}", it.theirs.text, it.sign, it.own.text, it.is_accepted)
            }
            ServerDecisionView::Count(it) => {
                format!("{server}: {} for {:?}", it.counted.len(), it.index.map(|index| index.0))
            }
        };
        find_latest(&play(format!("{start}\nmanual\n{commands}")), since, false)
            .into_iter()
            .map(describe)
            .collect()
    }

    #[test]
    fn a_repair_shows_the_condition_and_the_move_of_next_index() {
        let start = "S1:L3 13 c1 / S2:F3 13 c1 / S3:F3 12 c1";
        assert_eq!(decide(start, "exchange S1 S3"), ["S1: S3 from 3 to 2", "S3: at 2, 3 for Some(2), false"]);
        assert_eq!(decide(start, "exchange S1 S3\ndeliver S1 S3")[0], "S3: at 1, 1 for Some(1), true");
        assert_eq!(decide(start, "exchange S1 S2"), ["S1: 2 for Some(2)"]);
        assert_eq!(decide(start, "deliver S1 S3\nkill S3"), [""; 0]);
    }

    #[test]
    fn a_vote_shows_the_last_entries_or_the_vote_that_was_given() {
        let start = "S1:F2 111 / S2:F2 12 / S3:F2 1";
        assert_eq!(
            decide(start, "timeout S1\ndeliver S1 S2"),
            ["S2: term 1, entry 3 < term 2, entry 2, false"]
        );
        let both_ask = "timeout S1\ntimeout S2\ndeliver S1 S3\ndeliver S2 S3";
        assert_eq!(decide(start, both_ask), ["S3: vote for S2? ≠ voted for S1, false"]);
        assert_eq!(decide(start, "timeout S1\nexchange S1 S3")[0], "S1: 2 for None");
    }
}
