//! Short phrases for actions and messages, and sentences for dropped and queued messages.

use super::event_category::EventCategory;
use super::formatting::{format_command, format_entry_range, format_request, members, rules_off, span};
use super::sentence_builder::{EventSentenceBuilder, begin_sentence};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_raft::{
    ConfigChange, Configuration, Entries, Index, Message, MessageBody, ReadMode, Rules, ServerId, Timer,
};
use wavetank_sim::options::{OptionFieldAccessor, OptionSpec};
use wavetank_sim::{Action, CutLinks, DropReason, PacketContent, PacketName, ScheduledFaultKind, SimOptions};

/// The links that work in a cluster of that size: "S1–S2", "S1→S3"; an arrow where the other direction is cut.
pub(super) fn working_links(cuts: &CutLinks, servers: u8) -> Vec<String> {
    let hears = |to: ServerId, from: ServerId| !cuts[from.slot()].contains(to);
    let pairs = ServerId::first(servers).flat_map(|a| ServerId::first(servers).map(move |b| (a, b)));
    let links = pairs.filter(|(a, b)| a < b).filter_map(|(a, b)| match (hears(b, a), hears(a, b)) {
        (true, true) => Some(format!("{a}–{b}")),
        (true, false) => Some(format!("{a}→{b}")),
        (false, true) => Some(format!("{b}→{a}")),
        (false, false) => None,
    });
    links.collect()
}

/// The catalogue selector for an action's wording: "done", "schedule", or "ask" for the imperative.
pub(super) type ActionPhraseForm = &'static str;

/// Returns an action in the imperative: "crash S1".
#[must_use]
pub fn phrase(action: &Action) -> String {
    action_message(action).into()
}

/// Like [`phrase`], but not formatted yet, so that the caller can choose how servers are named.
#[must_use]
pub fn action_message(action: &Action) -> LocalizedText {
    action_phrase(action, "ask")
}

/// Returns an action's phrase: "S1 crashes". It names no actor, since users, lessons and recordings all act.
pub(super) fn action_phrase(action: &Action, by: ActionPhraseForm) -> LocalizedText {
    match action {
        Action::Crash { server } => say!("deed-crash", by, server = *server),
        Action::Restart { server } => say!("deed-restart", by, server = *server),
        Action::Pause { server } => say!("deed-pause", by, server = *server),
        Action::Resume { server } => say!("deed-resume", by, server = *server),
        Action::StepDown { server } => say!("deed-step-down", by, server = *server),
        Action::Boot { server } => say!("deed-boot", by, server = *server),
        Action::Snapshot { server } => say!("deed-snapshot", by, server = *server),
        Action::Tear { server } => say!("deed-tear", by, server = *server),
        Action::Wipe { server } => say!("deed-wipe", by, server = *server),
        Action::SetClock { server, ppm } => {
            say!("deed-clock", by, server = *server, speed = format_clock_speed(*ppm))
        }
        Action::SetDisk { server, lies, fsync } => {
            let how = match fsync {
                _ if *lies => "lies",
                Some(_) => "slow",
                None => "usual",
            };
            say!(
                "deed-disk",
                by,
                server = *server,
                how,
                time = fsync.map_or(LocalizedTextArgument::Time(0), |range| span(range).into())
            )
        }
        Action::StallDisk { server, for_us } => {
            say!("deed-stall-disk", by, server = *server, time = LocalizedTextArgument::Time(*for_us))
        }
        Action::Fire { server, timer } => {
            let timer = say!("deed-timer", timer = timer_name(*timer));
            say!("deed-fire", by, server = *server, timer)
        }
        Action::Propose { server, op } => {
            let command = if op.is_placeholder() {
                say!("deed-some-command")
            } else {
                format_command(op, ReadMode::Log)
            };
            say!("deed-propose", by, server = *server, command)
        }
        Action::Submit { op, mode, .. } => {
            say!("deed-submit", request = format_request(op, mode.unwrap_or_default()))
        }
        Action::Mislead { leader, follower, next } => {
            say!("deed-mislead", by, leader = *leader, follower = *follower, next = *next)
        }
        Action::Transfer { to, .. } => say!("deed-transfer", by, to = *to),
        Action::Change { change, .. } => say!("deed-change", by, change = change_phrase(change)),
        _ => network_action_phrase(action, by).unwrap_or_else(|| global_action_phrase(action, by)),
    }
}

/// Returns the phrase for an action on messages or links, or `None` for any other action.
fn network_action_phrase(action: &Action, by: ActionPhraseForm) -> Option<LocalizedText> {
    Some(match action {
        Action::Send { from, to, empty: true } => say!("deed-send-heartbeat", by, from = *from, to = *to),
        Action::Send { from, to, .. } => say!("deed-send", by, from = *from, to = *to),
        Action::Drop { message } => say!("deed-drop", by, from = message.from, to = message.to),
        Action::Deliver { message } => say!("deed-deliver", by, from = message.from, to = message.to),
        Action::Hold { message } => say!("deed-hold", by, from = message.from, to = message.to),
        Action::Release { message } => say!("deed-release", by, from = message.from, to = message.to),
        Action::Duplicate { message } if by == "done" && message.from.server().is_none() => {
            say!("deed-client-retries", client = message.from)
        }
        Action::Duplicate { message } => say!("deed-duplicate", by, from = message.from, to = message.to),
        Action::Cut { from, to } => say!("deed-cut", by, from = *from, to = *to),
        Action::Mend { from, to } => say!("deed-restore", by, from = *from, to = *to),
        Action::Partition { groups } => {
            say!("deed-partition", by, groups = all(groups.iter().map(ToString::to_string)))
        }
        Action::Heal => say!("deed-heal", by),
        Action::LinkPreset { preset } => say!("deed-link-preset", by, preset = preset.title()),
        Action::SetLink { from, to, link } => {
            let (latency, loss) = (
                span(link.latency),
                wavetank_sim::options::number_parsing_and_formatting::percent_text(link.loss_ppm),
            );
            let loses = link.loss_ppm > 0;
            match from.zip(*to) {
                Some((from, to)) => say!("deed-set-link", by, from, to, latency, loss, loses),
                None => say!("deed-set-links", by, latency, loss, loses),
            }
        }
        _ => return None,
    })
}

/// Returns the phrase for an action that affects the whole run.
fn global_action_phrase(action: &Action, by: ActionPhraseForm) -> LocalizedText {
    match action {
        Action::Schedule { fault, every_us: 0, .. } => {
            say!("deed-schedule-end", by, fault = fault.to_string())
        }
        Action::Schedule { fault, every_us, for_us } => {
            let (fault, every) = (fault_phrase(*fault), LocalizedTextArgument::Time(*every_us));
            match for_us {
                Some(us) => {
                    say!("deed-schedule-for", by, fault, every, time = LocalizedTextArgument::Time(*us))
                }
                None => say!("deed-schedule", by, fault, every),
            }
        }
        Action::Calm => say!("deed-calm", by),
        Action::Workload(workload) => say!("deed-workload", clients = u32::from(workload.clients)),
        Action::SetRules { off } if *off == Rules::ALL_ON => say!("deed-rules-on", by),
        Action::SetRules { off } => say!("deed-rules", by, rules = rules_off(*off)),
        Action::Manual { on: true } => say!("deed-manual", by),
        Action::Manual { on: false } => say!("deed-automatic", by),
        // Only `SetOptions` is left.
        _ => say!("deed-options", by),
    }
}

/// The value of an option, with its unit.
#[must_use]
pub fn option_value(row: &OptionSpec, options: &mut SimOptions) -> LocalizedTextArgument {
    match row.field {
        OptionFieldAccessor::Flag(of) => if *of(options) { "on" } else { "off" }.into(),
        OptionFieldAccessor::Count(of) => LocalizedTextArgument::from(*of(options)),
        OptionFieldAccessor::Share(of) => format!("{}%", format_ppm_as_percent(*of(options))).into(),
        OptionFieldAccessor::Time(of) => LocalizedTextArgument::Time(*of(options)),
        OptionFieldAccessor::Range(of) => span(*of(options)).into(),
        OptionFieldAccessor::Choice(of) => of(options).name().into(),
    }
}

/// Returns the phrase for a scheduled fault.
fn fault_phrase(fault: ScheduledFaultKind) -> LocalizedText {
    let preset = match fault {
        ScheduledFaultKind::Links(preset) => preset.title().into(),
        _ => LocalizedTextArgument::from(""),
    };
    say!("deed-fault", fault = fault.name(), preset)
}

/// Returns a configuration change in the imperative.
fn change_phrase(change: &ConfigChange) -> LocalizedText {
    match change {
        ConfigChange::Add(server) => say!("deed-change-add", server = *server),
        ConfigChange::Learner(server) => say!("deed-change-learner", server = *server),
        ConfigChange::Remove(server) => say!("deed-change-remove", server = *server),
        ConfigChange::Joint { voters, learners, .. } => {
            let next = Configuration { learners: *learners, ..Configuration::of(*voters) };
            say!("deed-change-joint", members = members(&next))
        }
        ConfigChange::Leave => say!("deed-change-leave"),
    }
}

fn timer_name(timer: Timer) -> &'static str {
    match timer {
        Timer::Election => "election",
        Timer::Heartbeat => "heartbeat",
        Timer::Quorum => "quorum",
        Timer::Stickiness => "stickiness",
        Timer::LeaseA | Timer::LeaseB => "lease",
        Timer::Transfer => "transfer",
        Timer::CatchUp => "catchUp",
        Timer::Custom => "custom",
    }
}

/// How fast a clock is: "10% fast", "0.5% slow".
fn format_clock_speed(ppm: i32) -> LocalizedText {
    let speed = match ppm {
        0 => "right",
        1.. => "fast",
        _ => "slow",
    };
    say!("deed-speed", speed, percent = format_ppm_as_percent(ppm.unsigned_abs()))
}

/// Formats parts per million as a percentage without the percent sign: "10.5".
pub(super) fn format_ppm_as_percent(ppm: u32) -> String {
    let rest = format!("{:04}", ppm % 10_000);
    let rest = rest.trim_end_matches('0');
    let point = if rest.is_empty() { "" } else { "." };
    format!("{}{point}{rest}", ppm / 10_000)
}

/// Describes a dropped message.
pub(super) fn describe_drop(
    name: PacketName,
    content: &PacketContent,
    reason: DropReason,
) -> EventSentenceBuilder {
    let why = match reason {
        DropReason::Lost => "lost",
        DropReason::Cut => "cut",
        DropReason::Down => "down",
        DropReason::ByHand => "byHand",
    };
    let text =
        say!("deed-dropped", reason = why, from = name.from, what = packet_phrase(content), to = name.to);
    // Cite the section on retries: after a crash (§5.5), or after a missing reply (§5.1).
    let section = if reason == DropReason::Down { "§5.5" } else { "§5.1" };
    let lost = begin_sentence(EventCategory::Network, &[section], text);
    match content {
        PacketContent::Request { .. } => lost.and(say!("deed-awaits-timeout", client = name.from)).cite("§8"),
        _ => lost,
    }
}

/// Describes a message that is queued at a paused server.
pub(super) fn describe_queued(name: PacketName, content: &PacketContent) -> EventSentenceBuilder {
    let text = say!("deed-queued", from = name.from, what = packet_phrase(content), to = name.to);
    begin_sentence(EventCategory::Network, &["§5.1"], text)
}

/// Returns a noun phrase for a message.
pub(super) fn packet_phrase(content: &PacketContent) -> LocalizedText {
    match content {
        PacketContent::Request { op, mode, .. } => format_request(op, *mode),
        PacketContent::Response { .. } => say!("deed-message", kind = "response", term = 0_u64),
        PacketContent::Raft(message) => message_phrase(message),
    }
}

fn message_phrase(message: &Message) -> LocalizedText {
    let (kind, term) = match &message.body {
        MessageBody::AppendEntries { prev_index, entries: some, .. } if !some.is_empty() => {
            return append_entries_phrase(*prev_index, some);
        }
        MessageBody::InstallSnapshot { last_index, .. } => {
            return say!("deed-message-snapshot", index = *last_index);
        }
        MessageBody::RequestVote { .. } => ("requestVote", message.term),
        MessageBody::RequestVoteReply { granted: true, .. } => ("vote", message.term),
        MessageBody::RequestVoteReply { .. } => ("refusal", message.term),
        MessageBody::AppendEntries { .. } => ("heartbeat", message.term),
        MessageBody::AppendEntriesReply { .. } => ("appendEntriesReply", message.term),
        MessageBody::PreVote { asked, .. } => ("preVote", *asked),
        MessageBody::PreVoteReply { asked, granted: true } => ("preVoteGranted", *asked),
        MessageBody::PreVoteReply { asked, .. } => ("preVoteRefused", *asked),
        MessageBody::InstallSnapshotReply { .. } => ("installSnapshotReply", message.term),
        MessageBody::TimeoutNow => ("timeoutNow", message.term),
        MessageBody::ReadIndex { .. } => ("readIndex", message.term),
        MessageBody::Other => ("unknown", message.term),
        MessageBody::ReadIndexReply { .. } => ("readIndexReply", message.term),
    };
    say!("deed-message", kind, term)
}

/// Returns the phrase for an AppendEntries, with the range of its entries.
fn append_entries_phrase(prev: Index, some: &Entries) -> LocalizedText {
    let entries = format_entry_range(prev.next(), Index(prev.0 + some.len() as u64));
    say!("deed-message-append", entries)
}

/// The message that an action names.
pub(super) fn message_of(action: &Action) -> Option<PacketName> {
    match action {
        Action::Drop { message }
        | Action::Deliver { message }
        | Action::Hold { message }
        | Action::Release { message }
        | Action::Duplicate { message } => Some(*message),
        _ => None,
    }
}
