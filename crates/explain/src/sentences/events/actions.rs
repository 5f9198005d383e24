//! Sentences for the actions of users and fault schedules, and for their consequences.

use super::client::{append_claim, describe_sending, sent_to};
use super::disk::disk_settings;
use crate::sentences::action_and_message_phrases::{
    ActionPhraseForm, action_phrase, format_ppm_as_percent, option_value, working_links,
};
use crate::sentences::event_category::EventCategory;
use crate::sentences::formatting::{format_command, members, span};
use crate::sentences::guards::{deciding_guard, find_guard, find_passed, find_refused};
use crate::sentences::role_changes::role_change;
use crate::sentences::sentence_builder::{EventSentenceBuilder, begin_sentence};
use crate::sentences::sentence_claims::{LogEntriesChange, SentenceClaim};
use crate::sentences::trace_context::EventDescriptionContext;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_raft::{ConfigChange, ReadMode, RoleName, Rule, ServerId, ServerSet, TimerRange};
use wavetank_sim::kv::Op;
use wavetank_sim::options::{EnumOption, rows};
use wavetank_sim::{Action, ActionRefusal, ClientId, Endpoint, Event, ServerSummary, SimOptions, Workload};

/// Describes an action of a user or a schedule, or why it was refused.
pub(crate) fn describe_action(
    event: &Event,
    action: &Action,
    refused: Option<&ActionRefusal>,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let by = if event.is_scheduled() { "schedule" } else { "done" };
    if let Some(why) = refused {
        let why_not = why.to_string();
        let text = match action {
            Action::Schedule { fault, .. } if event.is_scheduled() => {
                say!("deed-schedule-idle", fault = fault.to_string(), why = why_not)
            }
            _ => say!("deed-refused", by, deed = action_phrase(action, "ask"), why = why_not),
        };
        let declined = deciding_guard(event).filter(|_| matches!(why, ActionRefusal::Declined { .. }));
        let draft = begin_sentence(EventCategory::Action, &[], text);
        return declined.into_iter().fold(draft, |draft, guard| draft.cite(guard.rule.section()));
    }

    let (kind, sections) = (find_category(action), action.sections());
    let done = begin_sentence(kind, sections, action_phrase(action, by));
    match action {
        Action::Crash { .. } | Action::Restart { .. } | Action::Tear { .. } => {
            describe_crash_or_restart(done, event, action)
        }
        Action::Pause { .. } => done.and(say!("deed-paused")),
        Action::Resume { .. } => done.and(say!("deed-resumed")),
        Action::Boot { .. } => done.and(say!("deed-booted")),
        Action::Wipe { server } => describe_wipe(done, event, *server),
        Action::StepDown { .. } => done.and(say!("deed-stepped-down")).with_claims(role_change(event)),
        Action::Snapshot { server } => {
            let upto = event.change.as_ref().map(|change| change.after.applied).unwrap_or_default();
            let claim = SentenceClaim::Snapshot { server: *server, upto, installed: false };
            done.and(say!("deed-snapshot-taken", index = upto)).at_index(upto).with_claims([claim])
        }
        Action::SetClock { ppm, .. } if *ppm != 0 => done.and(say!("deed-leases-depend")),
        Action::SetDisk { server, lies, fsync } => {
            describe_disk_change(done, event, *server, *lies, *fsync, scene)
        }
        Action::StallDisk { .. } => done.and(say!("deed-stalled")),
        Action::Cut { from, to } if is_cut(event, *to, *from) == Some(true) => {
            begin_sentence(kind, sections, say!("deed-cut-both", a = *to, b = *from))
                .and(say!("deed-unheard-both"))
        }
        Action::Mend { from, to } if is_cut(event, *to, *from) == Some(false) => {
            begin_sentence(kind, sections, say!("deed-restore-both", a = *to, b = *from))
                .and(say!("deed-heard-both"))
        }
        Action::Cut { from, to } => done.and(say!("deed-unheard", from = *from, to = *to)),
        Action::Mend { from, to } => done.and(say!("deed-heard", from = *from, to = *to)),
        Action::Partition { groups } => describe_partition(event, groups, by, scene),
        Action::LinkPreset { .. } => {
            let left = event.cuts.as_ref().map(|cuts| working_links(cuts, scene.servers)).unwrap_or_default();
            done.and(say!("deed-links-left", some = !left.is_empty(), links = all(left)))
        }
        Action::SetOptions { options } => match &event.old_options {
            Some(old) if **old != **options => {
                begin_sentence(kind, sections, describe_changed_options(old, options))
            }
            _ => done,
        },
        Action::Workload(workload) => begin_sentence(kind, sections, describe_workload(workload)),
        Action::Submit { op, to, mode, client } => {
            describe_submission(event, client.unwrap_or(ClientId::PERSON), op, *to, *mode)
        }
        Action::Propose { server, .. } => describe_proposal(done, event, *server),
        Action::Change { change, .. } => describe_membership_change(done, event, change),
        Action::Transfer { to, .. } => describe_transfer(done, event, *to),
        _ => done,
    }
}

/// Whether this direction of a link is cut after the event, if the event says so.
fn is_cut(event: &Event, from: ServerId, to: ServerId) -> Option<bool> {
    Some(event.cuts.as_ref()?.get(from.slot())?.contains(to))
}

fn find_category(action: &Action) -> EventCategory {
    match action {
        _ if action.is_fault_or_repair() => EventCategory::Fault,
        Action::StepDown { .. } => EventCategory::Election,
        Action::Workload(_) | Action::Propose { .. } => EventCategory::Client,
        _ => EventCategory::Action,
    }
}

/// The options that have changed, each with its new value.
fn describe_changed_options(old: &SimOptions, new: &SimOptions) -> LocalizedText {
    let (mut old, mut new) = (old.clone(), new.clone());
    let changed = rows().filter_map(|row| {
        let value = option_value(row, &mut new);
        let differs = value != option_value(row, &mut old);
        differs.then(|| say!("deed-option-value", option = row.name, value))
    });
    say!("deed-options-set", options = all(changed))
}

/// Describes the start of a background workload, or its end if it has no clients.
#[must_use]
pub fn describe_workload(workload: &Workload) -> LocalizedText {
    let Workload { clients, every_us, reads_ppm, increments_ppm, keys, hot_ppm, mode } = *workload;
    if clients == 0 {
        return say!("deed-load-ends");
    }

    let writes_ppm = 1_000_000_u32.saturating_sub(reads_ppm + increments_ppm);
    let shares = [("reads", reads_ppm), ("increments", increments_ppm), ("writes", writes_ppm)];
    let shares = shares.into_iter().filter(|(_, ppm)| *ppm > 0);
    let mix = all(shares.map(|(op, ppm)| say!("deed-share", op, percent = format_ppm_as_percent(ppm))));

    let mut keys = say!("deed-keys", keys);
    if let Some(ppm) = hot_ppm {
        keys = say!("deed-keys-hot", keys, percent = format_ppm_as_percent(ppm));
    }

    let (last, every) = (ClientId(clients + 1), LocalizedTextArgument::Time(every_us));
    let load = say!("deed-load", clients = u32::from(clients), last, every, mix, keys);
    let Some(mode) = mode else { return load };
    let reads = say!("deed-load-reads", mode = say!("deed-read-mode", mode = mode.name()));
    say!("event-more", first = load, next = reads)
}

/// Describes a partition. An isolated server that no group names is shown as a group of its own.
fn describe_partition(
    event: &Event,
    groups: &[ServerSet],
    by: ActionPhraseForm,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let hears_all = |id: &ServerId| event.cuts.as_ref().is_none_or(|cuts| cuts[id.slot()].is_empty());
    if ServerId::first(scene.servers).all(|id| hears_all(&id)) {
        return begin_sentence(EventCategory::Fault, &[], action_phrase(&Action::Heal, by));
    }

    let named = groups.iter().fold(ServerSet::EMPTY, |all, group| all.or(*group));
    let alone = ServerId::first(scene.servers).filter(|id| !named.contains(*id) && !hears_all(id));
    let alone = alone.map(|id| [id].into_iter().collect());
    let groups = groups.iter().copied().filter(|group| !group.is_empty()).chain(alone).collect();
    begin_sentence(EventCategory::Fault, &[], action_phrase(&Action::Partition { groups }, by))
}

/// Describes how a disk's settings differ from those of the previous `SetDisk` action.
fn describe_disk_change(
    done: EventSentenceBuilder,
    event: &Event,
    server: ServerId,
    lies: bool,
    fsync: Option<TimerRange>,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let Some((lied, took)) =
        disk_settings(scene, event.id, server).or((lies || fsync.is_some()).then_some((false, None)))
    else {
        // The trace no longer has the previous settings.
        return done.cite("D3.8").and(say!("deed-disk-unknown"));
    };

    let speed = (took != fsync).then(|| match fsync {
        Some(range) => say!("deed-disk-slow", time = span(range)),
        None => say!("deed-disk-usual"),
    });
    let honesty =
        (lied != lies).then(|| if lies { say!("deed-disk-lies") } else { say!("deed-disk-honest") });
    let section = if lied == lies { "D10.2.1" } else { "D3.8" };
    speed.into_iter().chain(honesty).fold(done.cite(section), EventSentenceBuilder::and)
}

fn describe_submission(
    event: &Event,
    client: ClientId,
    op: &Op,
    to: Option<ServerId>,
    mode: Option<ReadMode>,
) -> EventSentenceBuilder {
    let mode = mode.filter(|_| matches!(op, Op::Get { .. })).unwrap_or_default();
    let command = format_command(op, mode);
    let text = match (event.sent.first(), to) {
        (Some(name), _) => describe_sending(Endpoint::Client(client), name.to, command),
        // A local client may also be waiting for a connection.
        (None, _) if client.is_local() => say!("deed-submitted-when-able", client, command),
        (None, Some(server)) => say!("deed-submitted-later-to", client, server, command),
        (None, None) => say!("deed-submitted-later", client, command),
    };
    begin_sentence(EventCategory::Client, if mode == ReadMode::Log { &["§8"] } else { &["D6.4"] }, text)
}

// Membership and leadership.

/// Describes a configuration change that the leader has accepted.
fn describe_membership_change(
    done: EventSentenceBuilder,
    event: &Event,
    change: &ConfigChange,
) -> EventSentenceBuilder {
    let (Some(summary), Some(leader)) = (&event.change, event.server) else { return done.cite("§6") };
    let (before, after) = (*summary.before, *summary.after);
    let index = after.last_index;
    if before.last_index == index {
        let text = match change {
            ConfigChange::Learner(server) => say!("deed-stays-learner", server = *server),
            ConfigChange::Add(server) => say!("deed-catches-up", server = *server),
            _ => say!("deed-catch-up"),
        };
        return done.cite("D4.2.1").and(text);
    }

    let (how, server) = when_effective(event, change, leader, after);
    let section = match change {
        ConfigChange::Learner(_) => "D4.2.1",
        ConfigChange::Add(_) if how == "catchUp" => "D4.2.1",
        ConfigChange::Add(_) | ConfigChange::Remove(_) => "D4.1",
        ConfigChange::Joint { .. } | ConfigChange::Leave => "§6",
    };

    let new =
        SentenceClaim::Configuration { server: leader, configuration: after.configuration, committed: false };
    let in_force = after.configuration != before.configuration;
    let appends = match change {
        _ if how == "committed" => say!("deed-configuration-later", leader, index),
        _ => {
            let (members, to) = (members(&after.configuration), sent_to(event));
            say!("deed-configuration", sent = !to.is_empty(), leader, members, index, to)
        }
    };

    done.cite(section)
        .and(appends)
        .and(say!("deed-in-force", how, server))
        .at_index(index)
        .with_claims(append_claim(event, index))
        .with_claims(in_force.then_some(new))
        .with_claims(role_change(event))
}

/// Returns the catalogue selector for when an appended configuration takes effect, and the server to mention.
fn when_effective(
    event: &Event,
    change: &ConfigChange,
    leader: ServerId,
    after: ServerSummary,
) -> (ActionPhraseForm, ServerId) {
    let is_off = |rule| find_guard(event, rule).is_some_and(|guard| !guard.on);
    match change {
        _ if is_off(Rule::ConfigurationOnAppend) => ("committed", leader),
        ConfigChange::Add(server) if after.configuration.learners.contains(*server) => ("catchUp", *server),
        ConfigChange::Joint { manual, .. } if after.configuration.is_joint() => {
            (if *manual { "manual" } else { "joint" }, leader)
        }
        _ if after.role != RoleName::Leader => ("stepsDown", leader),
        ConfigChange::Remove(server) if *server == leader => {
            (if is_off(Rule::LeaderOutsideNotCounted) { "counted" } else { "notCounted" }, leader)
        }
        _ => ("now", leader),
    }
}

fn describe_transfer(done: EventSentenceBuilder, event: &Event, to: ServerId) -> EventSentenceBuilder {
    let Some(leader) = event.server else { return done };
    let sends = find_passed(event, Rule::TransferWaitsForCatchUp);
    let claim = SentenceClaim::Transfer { leader, to, caught_up: sends.is_some_and(|guard| guard.held) };
    done.and(say!("deed-takes-over", caught_up = sends.is_some(), leader, to)).with_claims([claim])
}

fn describe_proposal(done: EventSentenceBuilder, event: &Event, server: ServerId) -> EventSentenceBuilder {
    let Some(change) = &event.change else { return done };
    let (index, term, to) = (change.after.last_index, change.after.term, sent_to(event));
    done.and(say!("deed-proposed", sent = !to.is_empty(), server, index, term, to))
        .at_index(index)
        .with_claims(append_claim(event, index))
}

// Crashes and restarts.

fn describe_crash_or_restart(
    done: EventSentenceBuilder,
    event: &Event,
    action: &Action,
) -> EventSentenceBuilder {
    let Some(change) = &event.change else { return done };
    let (before, after) = (*change.before, *change.after);
    match action {
        Action::Tear { server } => done
            .and(say!("deed-torn", index = after.last_index))
            .at_index(after.last_index)
            .with_claims([SentenceClaim::Up { server: *server, up: false }]),
        Action::Crash { server } => describe_crash(done, *server, before, after),
        Action::Restart { server } => {
            let mut done = done
                .and(say!("deed-restarted", state = describe_recovered_state(*server, after)))
                .with_claims([SentenceClaim::Up { server: *server, up: true }]);
            if find_refused(event, Rule::ChecksumEndsLog).is_some() {
                done = done.and(say!("deed-torn-removed"));
            }
            if find_refused(event, Rule::RestartedVoterWaits).is_some() {
                done = done.and(say!("deed-vote-waits")).cite("D6.4.1");
            }
            done
        }
        _ => done,
    }
}

fn describe_crash(
    done: EventSentenceBuilder,
    server: ServerId,
    before: ServerSummary,
    after: ServerSummary,
) -> EventSentenceBuilder {
    let done = done.with_claims([SentenceClaim::Up { server, up: false }]);
    if before.last_index > after.last_index {
        let (from, to) = (after.last_index.next(), before.last_index);
        return done
            .and(say!("deed-lost", one = from == to, from, to))
            .with_claims([SentenceClaim::Entries { server, from, to, fate: LogEntriesChange::Lost }]);
    }

    let vote_is_lost = (before.term, before.voted_for) != (after.term, after.voted_for);
    if vote_is_lost {
        done.and(say!("deed-lost-vote"))
    } else if before.role == RoleName::Leader {
        done.and(say!("deed-led", term = before.term))
    } else {
        done
    }
}

/// Describes the loss of a server's disk.
fn describe_wipe(done: EventSentenceBuilder, event: &Event, server: ServerId) -> EventSentenceBuilder {
    if find_refused(event, Rule::FreshIdentity).is_none() {
        return done.cite("D3.8").and(say!("deed-wiped-same"));
    }
    done.cite("D3.8").cite("D4.1").and(say!("deed-wiped-other", server))
}

/// Lists the term, vote, snapshot and entries that a server has after a restart.
fn describe_recovered_state(server: ServerId, now: ServerSummary) -> LocalizedTextArgument {
    let covered = now.first_index.prev();
    let vote =
        now.voted_for.map(|candidate| say!("deed-state-vote", candidate, itself = candidate == server));
    let snapshot = (covered.0 > 0).then(|| say!("deed-state-snapshot", index = covered));
    let entries = say!("deed-state-entries", count = now.last_index.0 - covered.0);
    all([say!("deed-state-term", term = now.term)].into_iter().chain(vote).chain(snapshot).chain([entries]))
}
