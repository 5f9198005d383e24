//! Words for reads, and for what a client learns in the end (§8).

use super::chart::arrow::read_arrival;
use crate::explain::{EventSentence, SentenceClaim, format_command, format_kv_output};
use crate::i18n::{LocalizedText, say};
use crate::kv::{KvOutput, Op};
use crate::raft::ReadMode;
use crate::sim::{Action, ClientReply, Event, EventKind, PacketContent, RequestOutcome};
use crate::timeline::Run;

/// Describes a request for which the client has to open a session first (D6.3). Only its message shows that.
pub(super) fn describe_opening(event: &Event, run: &Run) -> Option<LocalizedText> {
    let EventKind::Acted { action: Action::Submit { op, .. }, refused: None } = &event.what else {
        return None;
    };
    let name = *event.sent.first()?;
    let waiting = run.world().network().packets().map(|packet| (packet.name, &packet.content));
    let later = run.events().range(run.events().partition_point(|it| it.id <= event.id)..);
    let (_, content) = waiting.chain(later.filter_map(|it| read_arrival(it))).find(|it| it.0 == name)?;
    let opens =
        matches!(content, PacketContent::Request { op: sent @ Op::Register { .. }, .. } if sent != op);
    opens.then(|| {
        say!(
            "story-opens-session",
            client = name.from,
            server = name.to,
            command = format_command(op, ReadMode::Log)
        )
    })
}

/// Describes a server's answer to a read that bypasses the log.
pub(super) fn describe_read(event: &Event, own: &EventSentence) -> Option<LocalizedText> {
    if let EventKind::Delivered { content: PacketContent::Request { op, .. }, .. } = &event.what {
        return Some(say!(
            "story-reads-memory",
            server = event.server?,
            command = format_command(op, ReadMode::Log)
        ));
    }
    own.claims.iter().find_map(|claim| match *claim {
        SentenceClaim::Read { server, confirmed: true, .. } => Some(say!("story-read-confirmed", server)),
        _ => None,
    })
}

pub(super) fn describe_result(event: &Event, run: &Run) -> Option<LocalizedText> {
    let done = event.finished.as_deref()?;
    let client = done.client;
    let command = format_command(&done.op, ReadMode::Log);
    Some(match (&done.op, &done.outcome) {
        (Op::Get { key }, RequestOutcome::Done(KvOutput::Value(value))) => {
            let read = name_value(key, value.as_deref());
            match run.checker().stale_read(done) {
                Some(stale) => {
                    let newer = stale
                        .committed
                        .as_ref()
                        .map_or(Op::Delete { key: key.clone() }, |value| Op::put(key, value));
                    say!("story-reads-stale", client, read, newer = format_command(&newer, ReadMode::Log))
                }
                None => say!("story-reads", client, read),
            }
        }
        (_, RequestOutcome::Done(KvOutput::Done)) => return None,
        (_, RequestOutcome::Done(output)) => {
            say!("story-gets", client, command, output = format_kv_output(output))
        }
        (_, RequestOutcome::Failed) if is_erased(event) => say!("story-erased", client, command),
        (Op::Get { .. }, _) => say!("story-no-value", client, command),
        (_, RequestOutcome::Failed) => say!("story-failed", client, command),
        (_, RequestOutcome::Unknown) => say!("story-unknown", client, command),
    })
}

fn name_value(key: &str, value: Option<&str>) -> LocalizedText {
    match value {
        Some(value) => format_command(&Op::put(key, value), ReadMode::Log),
        None => say!("story-absent", key = format_kv_output(&KvOutput::Value(Some(key.into())))),
    }
}

fn is_erased(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::Delivered { content: PacketContent::Response { answer: ClientReply::Erased, .. }, .. }
    )
}
