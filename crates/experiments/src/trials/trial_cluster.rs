//! The cluster in which a trial begins: its links, its disks and its servers' states.

use crate::metric::TrialMetric;
use crate::settings::parameter::TrialParameter;
use crate::settings::trial_parameters::{DownServers, FirstLeader, TrialSetting};
use wavetank_raft::{Index, RoleName, ServerId, ServerSet, Term, TimerRange};
use wavetank_sim::notation::ServerShorthand;
use wavetank_sim::{Action, NetworkLinkOptions};

impl TrialSetting {
    pub(crate) fn ids(&self) -> impl Iterator<Item = ServerId> + use<> {
        ServerId::first(self.servers)
    }

    /// Returns the sender and the receiver of every link between servers.
    pub(crate) fn list_links(&self) -> impl Iterator<Item = (ServerId, ServerId)> {
        self.ids().flat_map(|from| self.ids().map(move |to| (from, to))).filter(|(from, to)| from != to)
    }

    /// Returns a link's settings. Its own values come before those of its sites.
    pub(crate) fn link(&self, from: ServerId, to: ServerId) -> NetworkLinkOptions {
        let mut options = self.options.clone();
        if let Some(latency) = self.sites.as_ref().and_then(|sites| sites.latency(from, to)) {
            options.link.latency = latency;
        }
        self.apply_overrides(
            options,
            |it| matches!(it, TrialParameter::Link(_, link) if link.covers(from, to)),
        )
        .link
    }

    pub(crate) fn client_link(&self) -> NetworkLinkOptions {
        let of_clients = [TrialParameter::ClientLatency, TrialParameter::ClientLoss];
        self.apply_overrides(self.options.clone(), |it| of_clients.contains(&it)).link
    }

    pub(crate) fn disk(&self, server: ServerId) -> TimerRange {
        self.apply_overrides(self.options.clone(), |it| it == TrialParameter::Disk(server)).fsync
    }

    /// Returns the actions that set up links and disks. Clients always use the default link, so it gets their
    /// settings, and every link between servers that differs from it gets its own.
    pub(crate) fn list_preparation(&self) -> Vec<Action> {
        let mut actions = Vec::new();
        let default = self.client_link();
        if default != self.options.link {
            actions.push(Action::SetLink { from: None, to: None, link: default });
        }
        for (from, to) in self.list_links().filter(|(from, to)| self.link(*from, *to) != default) {
            actions.push(Action::SetLink { from: Some(from), to: Some(to), link: self.link(from, to) });
        }
        for server in self.ids().filter(|server| self.disk(*server) != self.options.fsync) {
            actions.push(Action::SetDisk { server, lies: false, fsync: Some(self.disk(server)) });
        }
        actions
    }

    /// Returns the servers of a site. The set is empty if there is no such site.
    pub(crate) fn site(&self, index: usize) -> ServerSet {
        self.sites.as_ref().and_then(|sites| sites.groups().get(index).copied()).unwrap_or(ServerSet::EMPTY)
    }

    /// Returns the server that leads at first. A site that is down takes the leader with it only in a failover.
    pub(crate) fn first_leader(&self) -> Option<ServerId> {
        self.ids().find(|id| match (self.leader, self.down) {
            (Some(FirstLeader::Server(server)), _) => *id == server,
            (Some(FirstLeader::InSite(site)), _) => self.site(site).contains(*id),
            (None, DownServers::Site(site)) => {
                self.site(site).contains(*id) == (self.metric == TrialMetric::Failover)
            }
            (None, DownServers::Count(_)) => true,
        })
    }

    /// Returns the first leader, and then the other servers by their ids.
    fn list_from_leader(&self) -> impl Iterator<Item = ServerId> {
        let leader = self.first_leader();
        leader.into_iter().chain(self.ids().filter(move |id| Some(*id) != leader))
    }

    /// Returns the servers that are down, including the leader that crashes in a failover.
    pub(crate) fn down_servers(&self) -> ServerSet {
        match self.down {
            DownServers::Site(site) => self.site(site),
            DownServers::Count(count) => {
                let spared = usize::from(self.metric != TrialMetric::Failover);
                self.list_from_leader().skip(spared).take(count.into()).collect()
            }
        }
    }

    /// Returns the servers' start states. With fresh timers, nobody leads.
    pub(crate) fn list_states(&self) -> Vec<ServerShorthand> {
        let has_leader = !self.has_fresh_timers;
        let down = self.down_servers();
        let state = |server: ServerId| {
            let place = 1 + self.list_from_leader().take_while(|id| *id != server).count();
            // A leader would repair logs that are shorter than its own. So the majority that elected it has
            // the same log, and the other servers have longer ones.
            let entries = match (self.has_uneven_logs, has_leader) {
                (false, _) => 0,
                (true, false) => place,
                (true, true) => place.saturating_sub(usize::from(self.servers / 2)).max(1),
            };
            let role = match place {
                1 if has_leader => Some(RoleName::Leader),
                _ => (!down.contains(server)).then_some(RoleName::Follower),
            };
            let term = Term(1 + u64::from(self.has_uneven_logs));
            ServerShorthand {
                server,
                role,
                term,
                covered: 0,
                entries: vec![Term(1); entries],
                commit: Index(0),
            }
        };

        self.ids().map(state).collect()
    }

    /// Returns whether a measured write can get lost, so that its time depends on when the client retries.
    pub(crate) fn can_lose_writes(&self) -> bool {
        let has_loss = self.client_link().loss_ppm > 0;
        match self.metric {
            TrialMetric::Failover => false,
            TrialMetric::Commit => has_loss,
            TrialMetric::Availability => has_loss || self.fault.is_some(),
        }
    }
}
