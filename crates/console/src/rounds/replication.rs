//! `replicate`: a leader sends AppendEntries to the named followers until their logs match its own (§5.3).

use super::super::output::describe_refusal;
use super::stage::{MessageKind, Stage};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::story::Aim;
use wavetank_raft::{
    AppendOutcome, Index, MessageBody, Options, ReplicationMode, ServerId, ServerSet, SnapshotOutcome, Timer,
};
use wavetank_sim::{Action, ActionRefusal, Endpoint, PacketName, SimOptions};

/// The most requests to one follower.
const REQUESTS_MAX: usize = 2000;

pub(super) struct Replication {
    pub(super) leader: ServerId,
    /// `None` names all members.
    pub(super) followers: Option<ServerSet>,
    /// `None` is the leader's last entry.
    pub(super) up_to: Option<Index>,
    /// Whether each follower's last reply is left waiting. A repair needs the earlier ones.
    pub(super) is_unanswered: bool,
    /// Whether the answers to clients are lost.
    pub(super) is_unconfirmed: bool,
}

/// What a follower's reply says.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Progress {
    Matches,
    Behind,
    /// It lacks entries that it has acknowledged. matchIndex never decreases, so no further request can help.
    HasForgotten,
    HasLaterTerm,
}

impl Replication {
    pub(super) fn play(&self, stage: &mut Stage) -> Result<Aim, LocalizedText> {
        self.check(stage)?;
        let leader = self.leader;
        stage.stop_time();
        stage.serve_clients([leader].into_iter().collect());

        let up_to = self.up_to.unwrap_or(stage.node(leader).log().last_index());
        let followers = self.list_followers(stage);
        let mut behind = followers;
        for _ in 0..REQUESTS_MAX {
            if behind.is_empty() || !stage.node(leader).is_leader() {
                break;
            }
            stage.drop_requests();
            behind = self.send_to_each(stage, behind, up_to);
        }
        stage.drop_requests();

        if self.is_unconfirmed {
            stage.drop_where(|it| it.name.from == Endpoint::Server(leader) && it.name.to.server().is_none());
        }
        stage.serve_clients(ServerSet::EMPTY);
        Ok(Aim::Replicate { leader, followers, up_to: self.up_to })
    }

    fn list_followers(&self, stage: &Stage) -> ServerSet {
        let mut followers = self.followers.unwrap_or(stage.node(self.leader).configuration().members());
        followers.remove(self.leader);
        followers
    }

    fn check(&self, stage: &Stage) -> Result<(), LocalizedText> {
        let server = self.leader;
        stage.check_servers(server, self.followers)?;
        let node = stage.node(server);
        if !node.is_leader() {
            return Err(say!("round-no-leader", server));
        }

        let Some(index) = self.up_to else { return Ok(()) };
        if index > node.log().last_index() || index < node.log().base_index() {
            return Err(say!("round-no-entry", server, index, compacted = index < node.log().base_index()));
        }
        // A follower whose nextIndex lies beyond the limit needs an empty request, which Figure 2 lacks.
        let mut progress = self.list_followers(stage).iter().filter_map(|id| node.progress(id));
        if stage.world().options().paper
            && index < node.log().last_index()
            && progress.any(|it| it.next > index)
        {
            return Err(describe_refusal(&ActionRefusal::BeyondPaper));
        }
        Ok(())
    }

    /// Sends each follower one request, and then delivers the replies. Returns those that need another.
    fn send_to_each(&self, stage: &mut Stage, followers: ServerSet, up_to: Index) -> ServerSet {
        let mut behind = ServerSet::EMPTY;
        let mut replies = Vec::new();
        for follower in followers.iter() {
            let Some((reply, progress)) = self.ask(stage, follower, up_to) else { continue };
            if stage.is_cut(follower, self.leader) {
                continue;
            }
            if progress == Progress::Behind {
                behind.insert(follower);
            }
            if progress == Progress::Behind || !self.is_unanswered {
                replies.push((progress == Progress::HasLaterTerm, reply));
            }
        }

        // A later term deposes the leader, so it comes last, whatever the order of the names.
        replies.sort_unstable();
        for (_, reply) in replies {
            stage.deliver(reply);
        }
        behind
    }

    fn ask(&self, stage: &mut Stage, follower: ServerId, up_to: Index) -> Option<(PacketName, Progress)> {
        if !stage.can_reach(self.leader, follower) {
            return None;
        }
        let matched = stage.node(self.leader).progress(follower)?.matched;

        let request = send(stage, (self.leader, follower), up_to)?;
        let (reply, body) = stage.ask(request)?.reply?;
        let progress = match body {
            MessageBody::AppendEntriesReply { outcome: AppendOutcome::Stale, .. }
            | MessageBody::InstallSnapshotReply { outcome: SnapshotOutcome::Stale, .. } => {
                Progress::HasLaterTerm
            }
            MessageBody::AppendEntriesReply {
                outcome: AppendOutcome::Success, prev_index, count, ..
            } if prev_index.0 + count >= up_to.0 => Progress::Matches,
            MessageBody::InstallSnapshotReply { outcome: SnapshotOutcome::Installed, last_index, .. }
                if last_index >= up_to =>
            {
                Progress::Matches
            }
            MessageBody::AppendEntriesReply {
                outcome: AppendOutcome::Mismatch { .. }, prev_index, ..
            } if prev_index <= matched => Progress::HasForgotten,
            _ => Progress::Behind,
        };
        Some((reply, progress))
    }
}

/// Makes the leader send a fresh request with no entry after `up_to`, and returns it.
fn send(stage: &mut Stage, link: (ServerId, ServerId), up_to: Index) -> Option<PacketName> {
    let (from, to) = link;
    let next = rewind_pipeline(stage, from, to)?;
    let node = stage.node(from);
    let options = stage.world().options().clone();
    let room = up_to.next().0.saturating_sub(next.0);
    let is_limited = up_to < node.log().last_index() && room < u64::from(options.raft.max_entries);

    let needs_snapshot = next < node.log().first_index();
    let action = match node.progress(to)?.mode {
        ReplicationMode::Snapshot { .. } => Action::Send { from, to, empty: false },
        // Only a heartbeat starts a transfer in chunks. `Send` would repeat the first chunk for ever.
        _ if needs_snapshot => Action::Fire { server: from, timer: Timer::Heartbeat },
        _ => Action::Send { from, to, empty: is_limited && room == 0 },
    };

    // No action sends a part of the log, so the option for a request's size is lowered around this one.
    let narrows = is_limited && room > 0 && !needs_snapshot;
    if narrows {
        stage.act(Action::SetOptions {
            options: SimOptions {
                raft: Options { max_entries: room as u32, ..options.raft },
                ..options.clone()
            }
            .into(),
        });
    }
    let request = stage.act_and_catch(action, link, MessageKind::Append).and_then(|(_, it)| Some(it?.name));
    if narrows {
        stage.act(Action::SetOptions { options: options.into() });
    }
    request
}

/// Returns the follower's nextIndex. A leader that pipelines takes lost entries to be under way, and is told otherwise.
fn rewind_pipeline(stage: &mut Stage, leader: ServerId, follower: ServerId) -> Option<Index> {
    let progress = stage.node(leader).progress(follower)?;
    if stage.world().options().raft.window > 0 && progress.mode == ReplicationMode::Replicate {
        let next = progress.matched.next();
        if next < progress.next {
            stage.act(Action::Mislead { leader, follower, next });
        }
    }
    Some(stage.node(leader).progress(follower)?.next)
}
