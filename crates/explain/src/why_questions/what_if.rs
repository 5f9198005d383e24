//! Answers what would happen if a message were dropped, delayed or delivered first, by simulating copies of
//! the run.

use super::answer::{AnswerDemonstrationRun, QuestionAnswer};
use super::context::QuestionContext;
use super::{RunQuestion, WhatIfDelivery};
use crate::sentences::{EventDescriptionContext, difference, sentence};
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_sim::{Action, Event, EventId, EventKind, Packet, PacketContent, PacketName};
use wavetank_timeline::compare::{FinalStateDifference, RunComparer};
use wavetank_timeline::{RUN_US_MAX, Run};

/// How many election timeouts to simulate: enough for an election, but few enough that a delay still shows.
const TIMEOUTS: u64 = 2;
/// The most events that are searched for a message's delivery.
const LOOK_BACK: usize = 4000;
/// The most differences that an answer lists.
const LISTED_MAX: usize = 12;

/// Simulates the run with and without the change to a message in flight, and lists the differences.
pub(super) fn what_if(view: QuestionContext, message: PacketName, fate: WhatIfDelivery) -> QuestionAnswer {
    let run = view.run;
    let world = run.world();
    if world.network().packet(message).is_none() {
        return QuestionAnswer::new(say!("answer-not-on-its-way"));
    }

    let timeout_us = world.options().raft.election.max_us;
    let until_us = (world.now_us() + TIMEOUTS * timeout_us).min(RUN_US_MAX);
    let mut other = run.clone();
    let action = match fate {
        WhatIfDelivery::Dropped => Action::Drop { message },
        WhatIfDelivery::Late => Action::Hold { message },
        WhatIfDelivery::First => Action::Deliver { message },
    };
    if let Err(refusal) = other.act(action) {
        return QuestionAnswer::new(say!("answer-cannot-try", why = refusal.said()));
    }
    if fate == WhatIfDelivery::Late {
        other.run_until(world.now_us() + world.options().raft.election.min_us);
        // In manual mode no time passes, so the message never arrives.
        let _ = other.act(Action::Release { message });
    }
    other.run_until(until_us);

    let mut usual = run.clone();
    usual.run_until(until_us);

    let differences = compare_final_states(run, &usual, &other);
    let (count, after) = (differences.len(), LocalizedTextArgument::Time(until_us - world.now_us()));
    let names = [say!("answer-run-usual"), say!("answer-run-other", fate = fate.name())].map(String::from);
    let names = names.each_ref().map(String::as_str);
    let answer = QuestionAnswer::new(say!("answer-what-if", count, after));
    let listed = differences.iter().take(LISTED_MAX);
    let mut answer = listed.fold(answer, |answer, it| answer.with_detail(difference(it, names)));
    answer.run = Some(Box::new(AnswerDemonstrationRun::record_since(&other, world.events())));

    WhatIfDelivery::ALL
        .into_iter()
        .filter(|other| *other != fate)
        .fold(answer, |answer, fate| answer.follow_up(RunQuestion::WhatIf(message, fate)))
}

/// Compares the final states of two continuations of `from`, ignoring their lengths.
fn compare_final_states(from: &Run, usual: &Run, other: &Run) -> Vec<FinalStateDifference> {
    let mut comparing = RunComparer::onwards(from, [usual.recording(), other.recording()]);
    let result = comparing.advance(u64::MAX);
    let mut differences = result.map(|result| result.differences).unwrap_or_default();
    differences.retain(|difference| !matches!(difference, FinalStateDifference::Length(_)));
    differences
}

/// Returns the event that delivered a message, and its reply if that is in flight. `None` if the message was
/// not delivered recently.
#[must_use]
pub fn reply_to(run: &Run, message: PacketName) -> Option<(EventId, Option<PacketName>)> {
    let arrived = |event: &Arc<Event>| match &event.what {
        EventKind::Delivered { message: name, content } if *name == message => {
            Some((event.id, content.clone()))
        }
        _ => None,
    };
    let (event, request) = run.events().iter().rev().take(LOOK_BACK).find_map(arrived)?;

    let answers = |packet: &&Packet| {
        let back = packet.name.from == message.to && packet.name.to == message.from;
        back && match (&request, &packet.content) {
            (PacketContent::Request { serial: asked, .. }, PacketContent::Response { serial, .. }) => {
                asked == serial
            }
            // A reply may have waited for the disk: then another event sent it.
            (PacketContent::Raft(request), PacketContent::Raft(reply)) => {
                let caused = packet.cause == event || packet.also == Some(event);
                caused && request.is_request() && !reply.is_request()
            }
            _ => false,
        }
    };
    Some((event, run.world().network().packets().find(answers).map(|packet| packet.name)))
}

/// What would happen if a message arrived now: the event, and its sentence. Nothing happens to the run.
///
/// # Errors
/// Why the message cannot be delivered, as a clause without a full stop.
pub fn arrival(run: &Run, message: PacketName) -> Result<(Arc<Event>, String), String> {
    let mut copy = run.clone();
    copy.act(Action::Deliver { message }).map_err(|refusal| refusal.to_string())?;
    let arrives = |event: &&Arc<Event>| matches!(&event.what, EventKind::Delivered { message: name, .. } if *name == message);
    let event = copy.events().iter().rev().find(arrives).cloned();
    // A run may keep no events.
    let event = event.ok_or_else(|| String::from(say!("event-bare")))?;
    let text = sentence(&event, EventDescriptionContext::of(&copy)).to_string();
    Ok((event, text))
}
