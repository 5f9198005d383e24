//! Words for reads, and for what a client learns in the end (§8).

use super::chart::arrow::read_arrival;
use super::entry_names::EntryNames;
use crate::account::{Round, find_hindrance};
use crate::sentences::{EventSentence, SentenceClaim, format_command, format_kv_output};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::ReadMode;
use wavetank_sim::kv::{KvOutput, Op};
use wavetank_sim::{Action, ClientReply, Event, EventKind, FinishedRequest, PacketContent, RequestOutcome};
use wavetank_timeline::Run;

/// Describes a request for which the client has to open a session first (D6.3). Only its message shows that.
pub(super) fn describe_opening(event: &Event, run: &Run) -> Option<Vec<LocalizedText>> {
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
        vec![
            say!("story-opens-session", client = name.from, server = name.to),
            say!("story-sends-next", command = format_command(op, ReadMode::Log)),
        ]
    })
}

/// Describes a server's answer to a read that bypasses the log.
pub(super) fn describe_read(event: &Event, own: &EventSentence) -> Option<Vec<LocalizedText>> {
    if let EventKind::Delivered { content: PacketContent::Request { op, .. }, .. } = &event.what {
        let command = format_command(op, ReadMode::Log);
        return Some(vec![
            say!("story-reads-memory", server = event.server?, command),
            say!("story-may-be-stale"),
        ]);
    }
    own.claims.iter().find_map(|claim| match *claim {
        SentenceClaim::Read { server, confirmed: true, .. } => {
            Some(vec![say!("story-read-confirmed", server)])
        }
        _ => None,
    })
}

pub(super) fn describe_result(round: &Round, names: EntryNames) -> Option<Vec<LocalizedText>> {
    let EntryNames { run, scene, event, .. } = names;
    let done = event.finished.as_deref()?;
    let client = done.client;
    let command = format_command(&done.op, ReadMode::Log);
    let give_up = |headline, remark: Option<LocalizedText>| {
        let reason = round.cluster.as_ref().and_then(|cluster| {
            Some(find_hindrance(done, cluster, scene.before(event.id))?.describe(cluster))
        });
        [headline].into_iter().chain(reason).chain(remark).collect()
    };
    Some(match (&done.op, &done.outcome) {
        (Op::Get { .. }, RequestOutcome::Done(KvOutput::Value(_))) => {
            vec![describe_answer(done, false, run)?]
        }
        (_, RequestOutcome::Done(KvOutput::Done)) => return None,
        (_, RequestOutcome::Done(output)) => {
            vec![say!("story-gets", client, command, output = format_kv_output(output))]
        }
        (_, RequestOutcome::Failed) if is_erased(event) => {
            vec![say!("story-erased", client, command), say!("story-erased-why")]
        }
        (Op::Get { .. }, _) => {
            give_up(say!("story-no-value", client, command), Some(say!("story-no-value-why")))
        }
        (_, RequestOutcome::Failed) => give_up(say!("story-failed", client, command), None),
        (_, RequestOutcome::Unknown) => {
            give_up(say!("story-unknown", client, command), Some(say!("story-unknown-why")))
        }
    })
}

/// Says what a client reads, or has read in the `past`.
pub(super) fn describe_answer(done: &FinishedRequest, past: bool, run: &Run) -> Option<LocalizedText> {
    let (Op::Get { key }, RequestOutcome::Done(KvOutput::Value(value))) = (&done.op, &done.outcome) else {
        return None;
    };
    let reads = say!("story-reads", past, client = done.client, read = name_value(key, value.as_deref()));
    let Some(stale) = run.checker().stale_read(done) else { return Some(reads) };
    let newer = stale.committed.as_ref().map_or(Op::Delete { key: key.clone() }, |value| Op::put(key, value));
    Some(say!("story-reads-stale", reads, newer = format_command(&newer, ReadMode::Log)))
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
