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

use super::Listener;
use super::durable::{Deed, Durable, Received, Scribe};
use crate::collections::{Map, Set};
use crate::i18n::say;
use crate::raft::{
    AppendOutcome, Body, Configuration, Index, Message, Payload, RoleName, ServerId, ServerSet,
    SnapshotOutcome, Term,
};
use crate::sim::{Brief, EventId, World};
use crate::timeline::Recording;
use serde::Serialize;
use std::io::{self, Write};

/// The Unix time at which the trace begins, in seconds. It gives all timestamps the same length, since etcd's
/// script sorts them as text.
const BEGIN_S: u64 = 1_000_000_000;

/// Writes a trace as etcd's raft does.
pub fn etcd<W: Write>(out: W) -> impl Listener {
    Durable::new(Lines { out, last: (0, 0), servers: Vec::new(), said: Map::new(), silent: Set::new() })
}

#[derive(Debug)]
struct Lines<W> {
    out: W,
    /// The timestamp of the last line, and a counter for lines with that timestamp.
    last: (u64, u32),
    /// Indexed by server.
    servers: Vec<View>,
    /// The values that etcd would have sent instead of ours: the commitIndex of an AppendEntries, or the
    /// index in its reply. Keyed by the creating event, the receiver and prevLogIndex.
    said: Map<(EventId, ServerId, Index), Index>,
    /// The events in which our server refused a vote request that etcd would have ignored.
    silent: Set<EventId>,
}

/// A server as the specification sees it.
#[derive(Clone, Copy, Debug)]
struct View {
    role: RoleName,
    term: Term,
    vote: Option<ServerId>,
    last: Index,
    configuration: Configuration,
    commit: Index,
    /// The commitIndex that survives a restart.
    kept: Index,
}

#[derive(Serialize)]
struct Event<'a> {
    name: &'static str,
    nid: String,
    state: State,
    role: &'static str,
    log: Index,
    conf: [Vec<String>; 2],
    #[serde(skip_serializing_if = "Option::is_none")]
    msg: Option<&'a Says>,
    #[serde(skip_serializing_if = "Option::is_none")]
    prop: Option<Properties>,
}

#[derive(Serialize)]
struct State {
    term: Term,
    vote: String,
    commit: Index,
}

/// A Raft message as etcd's trace writes it.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct Says {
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
struct Properties {
    cc: Change,
}

#[derive(Serialize)]
struct Change {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    changes: Vec<OneChange>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    newconf: Vec<String>,
}

#[derive(Serialize)]
struct OneChange {
    nid: String,
    action: &'static str,
}

impl View {
    fn of(brief: &Brief, commit: Index, kept: Index) -> View {
        View {
            role: brief.role,
            term: brief.term,
            vote: brief.voted_for,
            last: brief.last_index,
            configuration: brief.configuration,
            commit,
            kept,
        }
    }
}

fn name(id: ServerId) -> String {
    id.number().to_string()
}

fn names(set: ServerSet) -> Vec<String> {
    set.iter().map(name).collect()
}

impl<W: Write> Lines<W> {
    fn line(
        &mut self,
        what: &'static str,
        at_us: u64,
        id: ServerId,
        view: &View,
        msg: Option<&Says>,
        prop: Option<Properties>,
    ) -> io::Result<()> {
        let event = Event {
            name: what,
            nid: name(id),
            state: State { term: view.term, vote: view.vote.map_or("0".into(), name), commit: view.commit },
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

        let time = self.time(at_us);
        write!(
            self.out,
            r#"{{"level":"debug","ts":{time},"caller":"wavetank","msg":"trace","tag":"trace","event":"#
        )?;
        self.out.write_all(&serde_json::to_vec(&event)?)?;
        self.out.write_all(b"}\n")
    }

    /// Returns a strictly increasing timestamp, because etcd's script sorts the lines by it. A transition
    /// that waited for the disk may thus get a later time than its event.
    fn time(&mut self, at_us: u64) -> String {
        self.last = if at_us > self.last.0 { (at_us, 0) } else { (self.last.0, self.last.1 + 1) };
        let (at_us, k) = self.last;
        format!("{}.{:06}{k:04}", BEGIN_S + at_us / 1_000_000, at_us % 1_000_000)
    }

    /// Converts a message to etcd's form. Returns `None` if etcd does not trace that kind.
    fn says(&self, message: &Message, cause: Option<EventId>) -> Option<Says> {
        let said = |index: Index| cause.and_then(|cause| self.said.get(&(cause, message.to, index))).copied();
        let says = Says {
            term: message.term.0,
            from: name(message.from),
            to: name(message.to),
            vote: "0".into(),
            ..Says::default()
        };
        Some(match &message.body {
            Body::RequestVote { last_index, last_term, .. } => {
                Says { r#type: "MsgVote", index: last_index.0, log_term: last_term.0, ..says }
            }
            Body::RequestVoteReply { granted, .. } => {
                Says { r#type: "MsgVoteResp", reject: !granted, ..says }
            }
            Body::AppendEntries { prev_index, prev_term, entries, leader_commit, .. } => Says {
                r#type: "MsgApp",
                entries: entries.len() as u64,
                index: prev_index.0,
                log_term: prev_term.0,
                commit: said(*prev_index).unwrap_or(*leader_commit).0,
                ..says
            },
            Body::AppendEntriesReply { prev_index, count, outcome, .. } => Says {
                r#type: "MsgAppResp",
                index: match outcome {
                    AppendOutcome::Success => said(*prev_index).map_or(prev_index.0 + count, |index| index.0),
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
            Body::InstallSnapshot { last_index, done: true, .. } => {
                Says { r#type: "MsgSnap", entries: last_index.0, ..says }
            }
            Body::InstallSnapshotReply { last_index, outcome, .. }
                if *outcome != (SnapshotOutcome::Stale) =>
            {
                Says { r#type: "MsgAppResp", index: last_index.0, ..says }
            }
            _ => return None,
        })
    }

    /// Builds a message from a server to itself: its own vote, or the acknowledgement of its own entry.
    fn to_itself(id: ServerId, kind: &'static str, view: &View, index: Index) -> Says {
        let from = name(id);
        let to = name(id);
        Says {
            r#type: kind,
            term: view.term.0,
            from,
            to,
            index: index.0,
            vote: "0".into(),
            ..Says::default()
        }
    }

    fn receive(&mut self, deed: &Deed, view: &mut View) -> io::Result<()> {
        let at_us = deed.at_us;
        let id = deed.server;
        let Some(Received { message, cause, .. }) = &deed.received else {
            if view.role != RoleName::Follower && deed.after.role == RoleName::Follower {
                *view = View::of(&deed.after, view.commit, view.kept);
                self.line("BecomeFollower", at_us, id, view, None, None)?;
            }
            return Ok(());
        };

        let silent = cause.is_some_and(|cause| self.silent.contains(&cause));
        let Some(says) = self.says(message, *cause).filter(|_| !silent) else { return Ok(()) };
        let what = match says.r#type {
            "MsgVote" => "ReceiveRequestVoteRequest",
            "MsgVoteResp" => "ReceiveRequestVoteResponse",
            "MsgAppResp" => "ReceiveAppendEntriesResponse",
            _ => "ReceiveAppendEntriesRequest",
        };
        self.line(what, at_us, id, view, Some(&says), None)?;

        let returns =
            matches!(view.role, RoleName::Candidate | RoleName::PreCandidate) && says.r#type == "MsgApp";
        if message.term > view.term || returns && message.term == view.term {
            let vote = view.vote.filter(|_| message.term == view.term);
            (view.term, view.vote, view.role) = (message.term, vote, RoleName::Follower);
            self.line("BecomeFollower", at_us, id, view, None, None)?;
        }

        let replies = deed.created.iter().find_map(|reply| match &reply.body {
            Body::AppendEntriesReply { prev_index, count, outcome: AppendOutcome::Success, .. } => {
                Some((reply.to, *prev_index, prev_index.0 + count))
            }
            _ => None,
        });
        if let Some((to, prev, last)) = replies {
            let known = prev < view.commit;
            let index = if known { view.commit } else { Index(last) };
            self.said.insert((deed.event, to, prev), index);
            if !known {
                view.commit = view.commit.max(Index(says.commit.min(last)));
            }
        }
        Ok(())
    }

    fn change(&mut self, deed: &Deed, view: &mut View) -> io::Result<()> {
        let at_us = deed.at_us;
        let id = deed.server;
        for entry in &deed.appended {
            view.last = view.last.next();
            let Payload::Configuration(new) = &entry.payload else {
                self.line("Replicate", at_us, id, view, None, None)?;
                continue;
            };
            let old = view.configuration;
            let of = |set: ServerSet, action| set.iter().map(move |id| OneChange { nid: name(id), action });
            let changes = of(new.voters.minus(old.voters), "AddNewServer")
                .chain(of(new.learners.minus(old.learners), "AddLearner"))
                .chain(of(old.members().minus(new.members()), "RemoveServer"));
            let cc = Change { changes: changes.collect(), newconf: Vec::new() };
            self.line("ChangeConf", at_us, id, view, None, Some(Properties { cc }))?;
        }

        if view.configuration != deed.after.configuration {
            view.configuration = deed.after.configuration;
            let cc = Change { changes: Vec::new(), newconf: names(view.configuration.voters) };
            self.line("ApplyConfChange", at_us, id, view, None, Some(Properties { cc }))?;
        }
        Ok(())
    }

    /// Writes a line for each message sent, and remembers the commitIndex that etcd would put into each
    /// AppendEntries.
    fn send(&mut self, deed: &Deed, view: &View, says: impl Fn(&Body) -> bool) -> io::Result<()> {
        for message in deed.created.iter().filter(|message| says(&message.body)) {
            if let Body::AppendEntries { prev_index, entries, .. } = &message.body {
                let commit = view.commit.min(Index(prev_index.0 + entries.len() as u64));
                self.said.insert((deed.event, message.to, *prev_index), commit);
            }
            let Some(says) = self.says(message, Some(deed.event)) else { continue };
            let what = match says.r#type {
                "MsgVote" => "SendRequestVoteRequest",
                "MsgVoteResp" => "SendRequestVoteResponse",
                "MsgAppResp" => "SendAppendEntriesResponse",
                _ => "SendAppendEntriesRequest",
            };
            self.line(what, deed.at_us, deed.server, view, Some(&says), None)?;
        }
        Ok(())
    }

    /// Bounds memory by dropping the overrides of messages that are too old to arrive.
    fn forget(&mut self, event: EventId) {
        const KEPT: u64 = 50_000;
        if self.said.len() > 20_000 {
            self.said.retain(|(cause, ..), _| cause.0 + KEPT > event.0);
        }
    }
}

impl<W: Write> Scribe for Lines<W> {
    fn begin(&mut self, _: &Recording, world: &World) -> io::Result<()> {
        let note = serde_json::to_string(&String::from(say!("format-etcd-note")))?;
        let time = self.time(0);
        writeln!(
            self.out,
            r#"{{"level":"info","ts":{time},"caller":"wavetank","msg":{note},"tag":"note"}}"#
        )?;

        for server in world.servers() {
            let brief = server.brief();
            let view = View::of(&brief, brief.commit, brief.commit);
            self.servers.push(view);
            self.line("InitState", 0, server.node.id(), &view, None, None)?;
        }
        Ok(())
    }

    fn did(&mut self, deed: &Deed) -> io::Result<()> {
        let Deed { at_us, server: id, after, .. } = deed;
        let at_us = *at_us;
        let id = *id;
        let fresh = View::of(after, Index(0), Index(0));
        while self.servers.len() <= id.slot() {
            self.servers.push(fresh);
        }

        let mut view = self.servers[id.slot()];
        if deed.restarted {
            view = View::of(after, view.kept, view.kept);
            self.servers[id.slot()] = view;
            return self.line("InitState", at_us, id, &view, None, None);
        }

        // The server ignored the higher term, because it still hears from its leader (D4.2.3).
        if deed.received.as_ref().is_some_and(|received| received.message.term > after.term) {
            self.silent.insert(deed.event);
            return Ok(());
        }

        self.receive(deed, &mut view)?;
        let stands = after.role == RoleName::Candidate
            && (view.role != RoleName::Candidate || view.term != after.term);
        if stands {
            (view.term, view.vote, view.role) = (after.term, after.voted_for, after.role);
            self.line("BecomeCandidate", at_us, id, &view, None, None)?;
            let vote = Self::to_itself(id, "MsgVoteResp", &view, Index(0));
            self.line("SendRequestVoteResponse", at_us, id, &view, Some(&vote), None)?;
        }

        if after.role == RoleName::Leader && view.role != RoleName::Leader {
            view.role = RoleName::Leader;
            self.line("BecomeLeader", at_us, id, &view, None, None)?;
        }

        let leads = after.role == RoleName::Leader;
        if !leads {
            // Take the follower's log and vote from its state after the message.
            view = View { configuration: view.configuration, ..View::of(after, view.commit, view.kept) };
        }

        self.change(deed, &mut view)?;
        if !deed.appended.is_empty() {
            let own = Self::to_itself(id, "MsgAppResp", &view, view.last);
            self.line("SendAppendEntriesResponse", at_us, id, &view, Some(&own), None)?;
        }
        if leads && after.commit > view.commit {
            view.commit = after.commit;
            self.line("Commit", at_us, id, &view, None, None)?;
        }

        self.send(deed, &view, |_| true)?;
        self.line("Ready", at_us, id, &view, None, None)?;
        view.kept = view.commit;
        if stands {
            let vote = Self::to_itself(id, "MsgVoteResp", &view, Index(0));
            self.line("ReceiveRequestVoteResponse", at_us, id, &view, Some(&vote), None)?;
        }

        self.servers[id.slot()] = view;
        self.forget(deed.event);
        Ok(())
    }

    fn wrote(&mut self, id: ServerId, (index, term): (Index, Term), at_us: u64) -> io::Result<()> {
        let view = self.servers[id.slot()];
        let own = Says { term: term.0, ..Self::to_itself(id, "MsgAppResp", &view, index) };
        self.line("ReceiveAppendEntriesResponse", at_us, id, &view, Some(&own), None)
    }
}
