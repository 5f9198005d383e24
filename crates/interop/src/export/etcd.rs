//! Exports a run in the trace format of etcd's raft (`state_trace.go` in github.com/etcd-io/raft, build tag
//! `with_tla`), so that etcd's specification `tla/Traceetcdraft.tla` can check it.
//!
//! Where Wavetank and etcd differ, the trace follows etcd:
//!
//! - A vote for oneself, and a leader's entry on its own disk, are messages to oneself.
//! - commitIndex is on the disk, so a restart keeps it.
//! - A follower answers entries that it has committed with its commitIndex.
//!
//! Like etcd, the trace omits PreVote, TimeoutNow and ReadIndex. Some runs can be exported but not checked,
//! for these reasons:
//!
//! - Our servers use a configuration as soon as it is in their log (§6); etcd's wait until it is applied.
//! - If AppendEntries begins before the follower's commitIndex, our follower takes the new entries, and
//!   etcd's takes none. With one entry per request, as in a run of Figure 2, there are no new entries.
//! - The specification has no duplicate messages.

use super::ReplayListener;
use super::durable_transition_order::{
    DurableTransitionExporter, ExportedMessageReceipt, ExportedTransition, SpecTransitionWriter,
};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use wavetank_base::i18n::say;
use wavetank_raft::{
    AppendOutcome, Configuration, Index, Message, MessageBody, Payload, RoleName, ServerId, ServerSet,
    SnapshotOutcome, Term,
};
use wavetank_sim::{EventId, ServerSummary, World};
use wavetank_timeline::Recording;

/// The Unix time at which the trace begins, in seconds. It gives all timestamps the same length, since etcd's
/// script sorts them as text.
const BEGIN_S: u64 = 1_000_000_000;

/// Writes a trace as etcd's raft does.
pub fn etcd<W: Write>(out: W) -> impl ReplayListener {
    DurableTransitionExporter::new(EtcdTraceWriter {
        out,
        last: (0, 0),
        servers: Vec::new(),
        index_overrides: BTreeMap::new(),
        last_pruned: EventId(0),
        ignored_requests: BTreeSet::new(),
    })
}

#[derive(Debug)]
struct EtcdTraceWriter<W> {
    out: W,
    /// The timestamp of the last line, and a counter for lines with that timestamp.
    last: (u64, u32),
    /// Indexed by server.
    servers: Vec<EtcdSpecServerState>,
    /// The values that etcd would have sent instead of ours: the commitIndex of an AppendEntries, or the
    /// index in its reply. Keyed by the creating event, the receiver and prevLogIndex.
    index_overrides: BTreeMap<(EventId, ServerId, Index), Index>,
    /// The event at which old overrides were last dropped.
    last_pruned: EventId,
    /// The events in which our server refused a vote request that etcd would have ignored.
    ignored_requests: BTreeSet<EventId>,
}

/// A server as the specification sees it.
#[derive(Clone, Copy, Debug)]
struct EtcdSpecServerState {
    role: RoleName,
    term: Term,
    vote: Option<ServerId>,
    last: Index,
    configuration: Configuration,
    commit: Index,
    /// The commitIndex that survives a restart.
    durable_commit: Index,
}

#[derive(Serialize)]
struct EtcdEventJson<'a> {
    name: &'static str,
    nid: String,
    state: EtcdHardStateJson,
    role: &'static str,
    log: Index,
    conf: [Vec<String>; 2],
    #[serde(skip_serializing_if = "Option::is_none")]
    msg: Option<&'a EtcdMessageJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    prop: Option<EtcdPropertiesJson>,
}

#[derive(Serialize)]
struct EtcdHardStateJson {
    term: Term,
    vote: String,
    commit: Index,
}

/// A Raft message as etcd's trace writes it.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct EtcdMessageJson {
    r#type: &'static str,
    term: u64,
    from: String,
    to: String,
    entries: u64,
    log_term: u64,
    index: u64,
    commit: u64,
    vote: String,
    reject: bool,
    reject_hint: u64,
}

#[derive(Serialize)]
struct EtcdPropertiesJson {
    cc: EtcdConfChangeJson,
}

#[derive(Serialize)]
struct EtcdConfChangeJson {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    changes: Vec<EtcdMemberChangeJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    newconf: Vec<String>,
}

#[derive(Serialize)]
struct EtcdMemberChangeJson {
    nid: String,
    action: &'static str,
}

impl EtcdSpecServerState {
    fn of(summary: &ServerSummary, commit: Index, kept: Index) -> EtcdSpecServerState {
        EtcdSpecServerState {
            role: summary.role,
            term: summary.term,
            vote: summary.voted_for,
            last: summary.last_index,
            configuration: summary.configuration,
            commit,
            durable_commit: kept,
        }
    }
}

fn name(id: ServerId) -> String {
    id.number().to_string()
}

fn names(set: ServerSet) -> Vec<String> {
    set.iter().map(name).collect()
}

impl<W: Write> EtcdTraceWriter<W> {
    fn write_event(
        &mut self,
        what: &'static str,
        at_us: u64,
        id: ServerId,
        view: &EtcdSpecServerState,
        msg: Option<&EtcdMessageJson>,
        prop: Option<EtcdPropertiesJson>,
    ) -> io::Result<()> {
        let event = EtcdEventJson {
            name: what,
            nid: name(id),
            state: EtcdHardStateJson {
                term: view.term,
                vote: view.vote.map_or("0".into(), name),
                commit: view.commit,
            },
            role: match view.role {
                RoleName::Follower => "StateFollower",
                RoleName::PreCandidate => "StatePreCandidate",
                RoleName::Candidate => "StateCandidate",
                RoleName::Leader => "StateLeader",
            },
            log: view.last,
            conf: [names(view.configuration.voters), names(view.configuration.outgoing)],
            msg,
            prop,
        };

        let time = self.unique_timestamp(at_us);
        write!(
            self.out,
            r#"{{"level":"debug","ts":{time},"caller":"wavetank","msg":"trace","tag":"trace","event":"#
        )?;
        self.out.write_all(&serde_json::to_vec(&event)?)?;
        self.out.write_all(b"}\n")
    }

    /// Returns a strictly increasing timestamp, because etcd's script sorts the lines by it. A transition
    /// that waited for the disk may thus get a later time than its event.
    fn unique_timestamp(&mut self, at_us: u64) -> String {
        self.last = if at_us > self.last.0 { (at_us, 0) } else { (self.last.0, self.last.1 + 1) };
        let (at_us, k) = self.last;
        format!("{}.{:06}{k:04}", BEGIN_S + at_us / 1_000_000, at_us % 1_000_000)
    }

    /// Converts a message to etcd's form. Returns `None` if etcd does not trace that kind.
    fn convert_message(&self, message: &Message, cause: Option<EventId>) -> Option<EtcdMessageJson> {
        let index_override = |index: Index| {
            cause.and_then(|cause| self.index_overrides.get(&(cause, message.to, index))).copied()
        };
        let says = EtcdMessageJson {
            term: message.term.0,
            from: name(message.from),
            to: name(message.to),
            vote: "0".into(),
            ..EtcdMessageJson::default()
        };
        Some(match &message.body {
            MessageBody::RequestVote { last_index, last_term, .. } => {
                EtcdMessageJson { r#type: "MsgVote", index: last_index.0, log_term: last_term.0, ..says }
            }
            MessageBody::RequestVoteReply { granted, .. } => {
                EtcdMessageJson { r#type: "MsgVoteResp", reject: !granted, ..says }
            }
            MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit, .. } => {
                EtcdMessageJson {
                    r#type: "MsgApp",
                    entries: entries.len() as u64,
                    index: prev_index.0,
                    log_term: prev_term.0,
                    commit: index_override(*prev_index).unwrap_or(*leader_commit).0,
                    ..says
                }
            }
            MessageBody::AppendEntriesReply { prev_index, count, outcome, .. } => EtcdMessageJson {
                r#type: "MsgAppResp",
                index: match outcome {
                    AppendOutcome::Success => {
                        index_override(*prev_index).map_or(prev_index.0 + count, |index| index.0)
                    }
                    _ => prev_index.0,
                },
                reject: *outcome != AppendOutcome::Success,
                reject_hint: match outcome {
                    AppendOutcome::Mismatch { hint: Some(hint) } => hint.index.0,
                    _ => 0,
                },
                ..says
            },
            // etcd sends a snapshot in one message, so only the last chunk is traced.
            MessageBody::InstallSnapshot { last_index, done: true, .. } => {
                EtcdMessageJson { r#type: "MsgSnap", entries: last_index.0, ..says }
            }
            MessageBody::InstallSnapshotReply { last_index, outcome, .. }
                if *outcome != (SnapshotOutcome::Stale) =>
            {
                EtcdMessageJson { r#type: "MsgAppResp", index: last_index.0, ..says }
            }
            _ => return None,
        })
    }

    /// Builds a message from a server to itself: its own vote, or the acknowledgement of its own entry.
    fn self_message(
        id: ServerId,
        kind: &'static str,
        view: &EtcdSpecServerState,
        index: Index,
    ) -> EtcdMessageJson {
        let from = name(id);
        let to = name(id);
        EtcdMessageJson {
            r#type: kind,
            term: view.term.0,
            from,
            to,
            index: index.0,
            vote: "0".into(),
            ..EtcdMessageJson::default()
        }
    }

    fn receive(&mut self, deed: &ExportedTransition, view: &mut EtcdSpecServerState) -> io::Result<()> {
        let at_us = deed.at_us;
        let id = deed.server;
        let Some(ExportedMessageReceipt { message, cause, .. }) = &deed.received else {
            if view.role != RoleName::Follower && deed.after.role == RoleName::Follower {
                *view = EtcdSpecServerState::of(&deed.after, view.commit, view.durable_commit);
                self.write_event("BecomeFollower", at_us, id, view, None, None)?;
            }
            return Ok(());
        };

        let silent = cause.is_some_and(|cause| self.ignored_requests.contains(&cause));
        let Some(says) = self.convert_message(message, *cause).filter(|_| !silent) else { return Ok(()) };
        let what = match says.r#type {
            "MsgVote" => "ReceiveRequestVoteRequest",
            "MsgVoteResp" => "ReceiveRequestVoteResponse",
            "MsgAppResp" => "ReceiveAppendEntriesResponse",
            _ => "ReceiveAppendEntriesRequest",
        };
        self.write_event(what, at_us, id, view, Some(&says), None)?;

        let returns =
            matches!(view.role, RoleName::Candidate | RoleName::PreCandidate) && says.r#type == "MsgApp";
        if message.term > view.term || returns && message.term == view.term {
            let vote = view.vote.filter(|_| message.term == view.term);
            (view.term, view.vote, view.role) = (message.term, vote, RoleName::Follower);
            self.write_event("BecomeFollower", at_us, id, view, None, None)?;
        }

        let replies = deed.created.iter().find_map(|reply| match &reply.body {
            MessageBody::AppendEntriesReply {
                prev_index, count, outcome: AppendOutcome::Success, ..
            } => Some((reply.to, *prev_index, prev_index.0 + count)),
            _ => None,
        });
        if let Some((to, prev, last)) = replies {
            let known = prev < view.commit;
            let index = if known { view.commit } else { Index(last) };
            self.index_overrides.insert((deed.event, to, prev), index);
            if !known {
                view.commit = view.commit.max(Index(says.commit.min(last)));
            }
        }
        Ok(())
    }

    fn write_log_changes(
        &mut self,
        deed: &ExportedTransition,
        view: &mut EtcdSpecServerState,
    ) -> io::Result<()> {
        let at_us = deed.at_us;
        let id = deed.server;
        for entry in &deed.appended {
            view.last = view.last.next();
            let Payload::Configuration(new) = &entry.payload else {
                self.write_event("Replicate", at_us, id, view, None, None)?;
                continue;
            };
            let old = view.configuration;
            let of = |set: ServerSet, action| {
                set.iter().map(move |id| EtcdMemberChangeJson { nid: name(id), action })
            };
            let changes = of(new.voters.minus(old.voters), "AddNewServer")
                .chain(of(new.learners.minus(old.learners), "AddLearner"))
                .chain(of(old.members().minus(new.members()), "RemoveServer"));
            let cc = EtcdConfChangeJson { changes: changes.collect(), newconf: Vec::new() };
            self.write_event("ChangeConf", at_us, id, view, None, Some(EtcdPropertiesJson { cc }))?;
        }

        if view.configuration != deed.after.configuration {
            view.configuration = deed.after.configuration;
            let cc = EtcdConfChangeJson { changes: Vec::new(), newconf: names(view.configuration.voters) };
            self.write_event("ApplyConfChange", at_us, id, view, None, Some(EtcdPropertiesJson { cc }))?;
        }
        Ok(())
    }

    /// Writes a line for each message sent, and remembers the commitIndex that etcd would put into each
    /// AppendEntries.
    fn write_sent_messages(
        &mut self,
        deed: &ExportedTransition,
        view: &EtcdSpecServerState,
        says: impl Fn(&MessageBody) -> bool,
    ) -> io::Result<()> {
        for message in deed.created.iter().filter(|message| says(&message.body)) {
            if let MessageBody::AppendEntries { prev_index, entries, .. } = &message.body {
                let commit = view.commit.min(Index(prev_index.0 + entries.len() as u64));
                self.index_overrides.insert((deed.event, message.to, *prev_index), commit);
            }
            let Some(says) = self.convert_message(message, Some(deed.event)) else { continue };
            let what = match says.r#type {
                "MsgVote" => "SendRequestVoteRequest",
                "MsgVoteResp" => "SendRequestVoteResponse",
                "MsgAppResp" => "SendAppendEntriesResponse",
                _ => "SendAppendEntriesRequest",
            };
            self.write_event(what, deed.at_us, deed.server, view, Some(&says), None)?;
        }
        Ok(())
    }

    /// Bounds memory by dropping the overrides of messages that are too old to arrive.
    fn prune_overrides(&mut self, event: EventId) {
        const KEPT: u64 = 50_000;
        // Pruning visits every override, so it has to be rare.
        if event.0 >= self.last_pruned.0 + KEPT && self.index_overrides.len() > 20_000 {
            self.last_pruned = event;
            self.index_overrides.retain(|(cause, ..), _| cause.0 + KEPT > event.0);
        }
    }
}

impl<W: Write> SpecTransitionWriter for EtcdTraceWriter<W> {
    fn begin(&mut self, _: &Recording, world: &World) -> io::Result<()> {
        let note = serde_json::to_string(&String::from(say!("format-etcd-note")))?;
        let time = self.unique_timestamp(0);
        writeln!(
            self.out,
            r#"{{"level":"info","ts":{time},"caller":"wavetank","msg":{note},"tag":"note"}}"#
        )?;

        for server in world.servers() {
            let summary = server.summary();
            let view = EtcdSpecServerState::of(&summary, summary.commit, summary.commit);
            self.servers.push(view);
            self.write_event("InitState", 0, server.node.id(), &view, None, None)?;
        }
        Ok(())
    }

    fn write_transition(&mut self, deed: &ExportedTransition) -> io::Result<()> {
        let ExportedTransition { at_us, server: id, after, .. } = deed;
        let at_us = *at_us;
        let id = *id;
        let fresh = EtcdSpecServerState::of(after, Index(0), Index(0));
        while self.servers.len() <= id.slot() {
            self.servers.push(fresh);
        }

        let mut view = self.servers[id.slot()];
        if deed.restarted {
            view = EtcdSpecServerState::of(after, view.durable_commit, view.durable_commit);
            self.servers[id.slot()] = view;
            return self.write_event("InitState", at_us, id, &view, None, None);
        }

        // The server ignored the higher term, because it still hears from its leader (D4.2.3).
        if deed.received.as_ref().is_some_and(|received| received.message.term > after.term) {
            self.ignored_requests.insert(deed.event);
            return Ok(());
        }

        self.receive(deed, &mut view)?;
        let stands = after.role == RoleName::Candidate
            && (view.role != RoleName::Candidate || view.term != after.term);
        if stands {
            (view.term, view.vote, view.role) = (after.term, after.voted_for, after.role);
            self.write_event("BecomeCandidate", at_us, id, &view, None, None)?;
            let vote = Self::self_message(id, "MsgVoteResp", &view, Index(0));
            self.write_event("SendRequestVoteResponse", at_us, id, &view, Some(&vote), None)?;
        }

        if after.role == RoleName::Leader && view.role != RoleName::Leader {
            view.role = RoleName::Leader;
            self.write_event("BecomeLeader", at_us, id, &view, None, None)?;
        }

        let leads = after.role == RoleName::Leader;
        if !leads {
            // Take the follower's log and vote from its state after the message.
            view = EtcdSpecServerState {
                configuration: view.configuration,
                ..EtcdSpecServerState::of(after, view.commit, view.durable_commit)
            };
        }

        self.write_log_changes(deed, &mut view)?;
        if !deed.appended.is_empty() {
            let own = Self::self_message(id, "MsgAppResp", &view, view.last);
            self.write_event("SendAppendEntriesResponse", at_us, id, &view, Some(&own), None)?;
        }
        if leads && after.commit > view.commit {
            view.commit = after.commit;
            self.write_event("Commit", at_us, id, &view, None, None)?;
        }

        self.write_sent_messages(deed, &view, |_| true)?;
        self.write_event("Ready", at_us, id, &view, None, None)?;
        view.durable_commit = view.commit;
        if stands {
            let vote = Self::self_message(id, "MsgVoteResp", &view, Index(0));
            self.write_event("ReceiveRequestVoteResponse", at_us, id, &view, Some(&vote), None)?;
        }

        self.servers[id.slot()] = view;
        self.prune_overrides(deed.event);
        Ok(())
    }

    fn entries_persisted(
        &mut self,
        id: ServerId,
        (index, term): (Index, Term),
        at_us: u64,
    ) -> io::Result<()> {
        let view = self.servers[id.slot()];
        let own = EtcdMessageJson { term: term.0, ..Self::self_message(id, "MsgAppResp", &view, index) };
        self.write_event("ReceiveAppendEntriesResponse", at_us, id, &view, Some(&own), None)
    }
}
