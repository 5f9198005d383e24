//! Refuses settings in which no trial could measure anything.

use super::parameter::TrialParameter;
use super::trial_parameters::{DownServers, FirstLeader, TrialFault, TrialSetting};
use crate::metric::TrialMetric;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::ScheduledFaultKind;
use wavetank_sim::sites::site_letter;

impl TrialSetting {
    pub(crate) fn check(&self) -> Result<(), LocalizedText> {
        self.setup(0).check_new().map_err(|why| say!("measure-sentence", why))?;
        self.check_names()?;
        self.check_down()?;

        match self.metric {
            TrialMetric::Failover => self.check_crash(),
            TrialMetric::Commit => Ok(()),
            TrialMetric::Availability => self.check_fault(),
        }
    }

    /// Checks that the servers and sites that the setting names exist.
    fn check_names(&self) -> Result<(), LocalizedText> {
        let mut servers = Vec::new();
        let mut sites = Vec::from_iter(self.has_site_fault().then_some(self.fault_site));
        match self.leader {
            Some(FirstLeader::Server(server)) => servers.push(server),
            Some(FirstLeader::InSite(site)) => sites.push(site),
            None => {}
        }
        if let DownServers::Site(site) = self.down {
            sites.push(site);
        }
        for (parameter, _) in &self.overrides {
            match parameter {
                TrialParameter::Link(_, link) => servers.extend([link.from, link.to]),
                TrialParameter::Disk(server) => servers.push(*server),
                _ => {}
            }
        }

        if let Some(server) = servers.into_iter().find(|server| server.number() > self.servers) {
            return Err(say!("measure-no-server", server, servers = u32::from(self.servers)));
        }
        match sites.into_iter().find(|site| self.site(*site).is_empty()) {
            Some(site) => Err(say!("measure-no-site", site = site_letter(site).to_string())),
            None => Ok(()),
        }
    }

    fn check_down(&self) -> Result<(), LocalizedText> {
        let servers = usize::from(self.servers);
        let down = match self.down {
            DownServers::Count(count) => count.into(),
            DownServers::Site(site) => self.site(site).iter().count(),
        };
        if 2 * down >= servers {
            return Err(say!(
                "measure-no-majority",
                servers,
                down,
                is_site = matches!(self.down, DownServers::Site(_))
            ));
        }

        let is_failover = self.metric == TrialMetric::Failover;
        let is_leader_down = self.first_leader().is_some_and(|leader| self.down_servers().contains(leader));
        if down > 0 && is_leader_down != is_failover {
            return Err(say!("measure-leader-and-down", is_failover));
        }
        Ok(())
    }

    fn check_crash(&self) -> Result<(), LocalizedText> {
        if self.has_fresh_timers {
            return Ok(());
        }
        if self.down == DownServers::Count(0) {
            return Err(say!("measure-no-crash"));
        }
        if self.options.raft.heartbeat_us >= self.options.raft.election.min_us {
            return Err(say!("measure-no-stable-leader"));
        }
        Ok(())
    }

    /// Rejects a fault that would never occur, which would look like perfect availability.
    fn check_fault(&self) -> Result<(), LocalizedText> {
        let first_fault_us = self.fault.map_or(0, |_| self.every_us);
        if self.duration_us <= first_fault_us.max(self.within_us) {
            return Err(say!("measure-too-short"));
        }
        if self.fault == Some(TrialFault::CutSite) && self.site(1).is_empty() {
            return Err(say!("measure-needs-sites", what = "fault=cutSite"));
        }
        if self.has_site_fault() && self.site(self.fault_site).minus(self.down_servers()).is_empty() {
            return Err(say!("measure-site-already-down"));
        }

        let Some(TrialFault::Scheduled(fault)) = self.fault else { return Ok(()) };
        let least = match fault {
            ScheduledFaultKind::Links(preset) => preset.servers_min(),
            ScheduledFaultKind::Cut | ScheduledFaultKind::Partition | ScheduledFaultKind::Transfer => 2,
            _ => 1,
        };
        if usize::from(self.servers) < least { Err(say!("measure-fault-needs", least)) } else { Ok(()) }
    }
}
