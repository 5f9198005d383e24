//! The text of a handout: the facts that students need besides the logs and the diagram.

use crate::labels::{clause_to_sentence, content_lines, content_name, kind_label};
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_console::changed_options;
use wavetank_explain::sentences::{phrase, rules_off};
use wavetank_raft::{Role, Rules};
use wavetank_sim::{Action, Event, EventKind, PacketContent, Server};
use wavetank_timeline::Run;

pub fn is_action(event: &Event) -> bool {
    matches!(event.what, EventKind::Acted { .. })
}

/// Describes the state that the table of logs omits: votes, leaders' nextIndex and matchIndex, options and
/// disabled rules.
pub fn describe_given_state(run: &Run) -> Vec<String> {
    let world = run.world();
    let vote = |server: &Server| {
        format!("{} → {}", server.node.id(), server.node.voted_for().map_or("–".into(), |id| id.to_string()))
    };
    let votes: Vec<String> = world.servers().iter().map(vote).collect();
    let mut parts = vec![say!("handout-votes", votes = votes.join(", "))];

    for node in world.servers().iter().filter(|server| server.up).map(|server| &server.node) {
        let peers = world.ids().filter(|peer| *peer != node.id());
        let known = peers
            .filter_map(|peer| node.progress(peer).map(|it| format!("{peer} {}/{}", it.next, it.matched)));
        parts.extend(match node.role() {
            Role::Leader(_) => Some(say!(
                "handout-progress",
                server = node.id(),
                known = known.collect::<Vec<_>>().join(", ")
            )),
            Role::Candidate { granted, .. } => {
                Some(say!("handout-granted", server = node.id(), votes = *granted))
            }
            _ => None,
        });
    }

    let options = changed_options(world.options()).join(", ").replace("option ", "");
    parts.extend((!options.is_empty()).then(|| say!("handout-options", options)));
    parts.extend(
        (world.rules() != Rules::ALL_ON).then(|| say!("handout-rules", rules = rules_off(world.rules()))),
    );
    parts.into_iter().map(String::from).collect()
}

/// Describes each action. In a timed run, it adds the times and the clients' requests, which the diagram
/// omits.
pub fn describe_actions(events: &[Arc<Event>], is_manual: bool) -> Vec<String> {
    let step = |(at, event): (usize, &Arc<Event>)| {
        let words = match &event.what {
            EventKind::Acted { action: Action::Deliver { .. }, refused: None } => {
                describe_arrival(events, at + 1)?
            }
            EventKind::Acted { action, refused: None } => clause_to_sentence(phrase(action)),
            EventKind::Acted { action, .. } => say!("handout-refused", action = phrase(action)).into(),
            EventKind::Delivered { content: PacketContent::Request { .. }, .. } if !is_manual => {
                describe_arrival(events, at)?
            }
            _ => return None,
        };
        Some(if is_manual {
            words
        } else {
            format!("{}: {words}", LocalizedTextArgument::Moment(event.at_us))
        })
    };
    events.iter().enumerate().filter_map(step).collect()
}

/// Describes a message's arrival. A reply's contents are left for the student to work out, unless it was sent
/// before the excerpt.
fn describe_arrival(events: &[Arc<Event>], at: usize) -> Option<String> {
    let (EventKind::Delivered { message, content }
    | EventKind::Queued { message, content }
    | EventKind::Dropped { message, content, .. }) = &events.get(at)?.what
    else {
        return Some(say!("handout-no-arrival").into());
    };

    let from = message.from.to_string();
    let to = message.to.to_string();
    if matches!(events[at].what, EventKind::Dropped { .. }) {
        return Some(say!("handout-lost", from, to).into());
    }
    let is_reply = matches!(content, PacketContent::Raft(raft) if !raft.is_request());
    if is_reply && events[..at].iter().any(|event| event.sent.contains(message)) {
        return Some(say!("handout-reply", from, to).into());
    }

    let fields: Vec<String> =
        content_lines(content).iter().map(|(name, value)| format!("{name} {value}")).collect();
    Some(
        say!(
            "handout-arrives",
            from,
            to,
            kind = kind_label(content_name(content)),
            fields = fields.join(", ")
        )
        .into(),
    )
}
