//! Two groups of servers, and what they share: the argument behind Raft's safety (§5.4.3, §6).
//!
//! One group is given by the cluster's state. The reader picks the other, and tries to avoid the first.

use super::election_forecast::would_vote;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Configuration, GuardValue, Index, Rule, ServerId, ServerSet, Term};
use wavetank_sim::{Server, World};

/// How many of each log's last entries are listed.
const ENTRIES_MAX: u64 = 3;
/// How many majorities the reader tries before being told that none works.
const TRIES_MAX: usize = 3;

/// What the servers of the given group have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupCriterion {
    /// They store this entry.
    Stores {
        /// The entry's index.
        index: Index,
        /// The entry's term.
        term: Term,
    },
    /// They have told a leader that they store this entry.
    Acknowledged {
        /// The entry's index.
        index: Index,
        /// The entry's term.
        term: Term,
    },
    /// They have voted for this candidate in this term.
    VotedFor {
        /// The server that got their votes.
        candidate: ServerId,
        /// The election's term.
        term: Term,
    },
}

/// A group of servers, with the configuration in which it is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CountedGroup {
    /// What the servers have in common.
    pub criterion: GroupCriterion,
    /// The group's servers.
    pub servers: ServerSet,
    /// The configuration of the server that counts them.
    pub configuration: Configuration,
}

/// What the reader's group stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PickedGroupRole {
    /// The servers that this candidate asks for their votes.
    Voters(ServerId),
    /// The servers that are left when all others crash.
    Survivors,
    /// Any other majority.
    Majority,
}

/// A server's part in the comparison.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OverlapServer {
    /// The server.
    pub id: ServerId,
    /// Whether it is running.
    pub up: bool,
    /// The last entries of its log.
    pub entries: Vec<(Index, Term)>,
    /// Its commitIndex.
    pub commit: Index,
    /// Its own configuration, unless all servers have the same.
    pub configuration: Option<Configuration>,
    /// If there is a candidate: whether this server would vote for it, and a sentence that says why.
    pub vote: Option<(bool, String)>,
}

/// The given group, and all that is needed to judge the reader's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MajorityOverlap {
    /// The group to avoid.
    pub given: CountedGroup,
    /// What the reader's group stands for.
    pub role: PickedGroupRole,
    /// The configuration in which the reader's group is counted.
    pub configuration: Configuration,
    /// The servers to pick from.
    pub servers: Vec<OverlapServer>,
}

impl CountedGroup {
    /// Finds the servers that meet a criterion now; for an entry, all that store it. Votes are counted in the
    /// candidate's configuration, and copies in that of the first such server.
    #[must_use]
    pub fn find(world: &World, criterion: GroupCriterion) -> Option<CountedGroup> {
        let is_member = |server: &&Server| match criterion {
            GroupCriterion::Stores { index, term } | GroupCriterion::Acknowledged { index, term } => {
                server.node.log().term_at(index) == Some(term)
            }
            GroupCriterion::VotedFor { candidate, term } => {
                server.node.term() == term && server.node.voted_for() == Some(candidate)
            }
        };
        let members = world.servers().iter().filter(|server| !server.retired).filter(is_member);
        let servers: ServerSet = members.map(|server| server.node.id()).collect();

        let counter = match criterion {
            GroupCriterion::VotedFor { candidate, .. } if !servers.is_empty() => candidate,
            _ => servers.iter().next()?,
        };
        Some(CountedGroup { criterion, servers, configuration: *world.server(counter)?.node.configuration() })
    }

    /// Returns the words that follow the group's count, as in “3 of 5 voted for S1 in term 2”.
    #[must_use]
    pub fn name(&self) -> LocalizedText {
        let count = self.servers.len();
        match self.criterion {
            GroupCriterion::Stores { index, term } => say!("overlap-stores", count, index, term),
            GroupCriterion::Acknowledged { index, term } => say!("overlap-acknowledged", count, index, term),
            GroupCriterion::VotedFor { candidate, term } => say!("overlap-voted", candidate, term),
        }
    }
}

impl MajorityOverlap {
    /// Reads the servers from a world, and asks each for its vote if there is a candidate.
    ///
    /// # Errors
    /// A sentence, if the candidate can't start an election.
    pub fn of_world(
        world: &World,
        given: CountedGroup,
        role: PickedGroupRole,
    ) -> Result<MajorityOverlap, String> {
        let mut configuration = given.configuration;
        if let PickedGroupRole::Voters(candidate) = role {
            would_vote(world, candidate, candidate)?;
            let own = world.server(candidate).map(|server| *server.node.configuration()).unwrap_or_default();
            if !own.all_voters().contains(candidate) {
                return Err(say!("why-no-vote", server = candidate).into());
            }
            configuration = own;
        }

        let servers = world.servers().iter().filter(|server| !server.retired);
        let is_changing = configuration.is_joint()
            || servers.clone().any(|server| *server.node.configuration() != configuration);
        let read = |server: &Server| OverlapServer {
            id: server.node.id(),
            up: server.up,
            entries: list_last_entries(server),
            commit: server.node.commit(),
            configuration: is_changing.then(|| *server.node.configuration()),
            vote: ask_for_vote(world, server.node.id(), role),
        };
        Ok(MajorityOverlap { given, role, configuration, servers: servers.map(read).collect() })
    }

    /// Compares a group from the past with any other majority. Nothing else is known of the servers.
    #[must_use]
    pub fn of_group(given: CountedGroup) -> MajorityOverlap {
        let unknown = |id| OverlapServer {
            id,
            up: true,
            entries: Vec::new(),
            commit: Index(0),
            configuration: None,
            vote: None,
        };
        let servers = given.configuration.all_voters().iter().map(unknown).collect();
        MajorityOverlap {
            given,
            role: PickedGroupRole::Majority,
            configuration: given.configuration,
            servers,
        }
    }

    /// Returns the group that is picked at first: the candidate, or else, for a group from the past, a majority
    /// that avoids it as far as possible.
    #[must_use]
    pub fn initial_pick(&self) -> ServerSet {
        match self.role {
            PickedGroupRole::Voters(candidate) => [candidate].into_iter().collect(),
            PickedGroupRole::Survivors => ServerSet::EMPTY,
            PickedGroupRole::Majority => {
                let mut picked = self.configuration.all_voters().minus(self.given.servers);
                for server in self.servers.iter().rev() {
                    if !is_quorum(&self.configuration, picked) {
                        picked.insert(server.id);
                    }
                }
                picked
            }
        }
    }

    /// Returns the servers that are in both groups.
    #[must_use]
    pub fn shared(&self, picked: ServerSet) -> ServerSet {
        picked.iter().filter(|id| self.given.servers.contains(*id)).collect()
    }

    /// Names the reader's group.
    #[must_use]
    pub fn name_pick(&self) -> LocalizedText {
        match self.role {
            PickedGroupRole::Voters(candidate) => say!("overlap-voters", candidate),
            PickedGroupRole::Survivors => say!("overlap-survivors"),
            PickedGroupRole::Majority => say!("overlap-other"),
        }
    }

    /// Says what follows from picking these servers: a sentence, and a second one with the reason.
    #[must_use]
    pub fn judge(&self, picked: ServerSet) -> (LocalizedText, String) {
        if !is_quorum(&self.configuration, picked) {
            return (say!("overlap-pick", is_joint = self.configuration.is_joint()), String::new());
        }
        if let PickedGroupRole::Voters(candidate) = self.role {
            return self.judge_election(candidate, picked);
        }

        let shared = self.shared(picked);
        if shared.is_empty() {
            return (say!("overlap-disjoint"), String::new());
        }
        let is_given_quorum = is_quorum(&self.configuration, self.given.servers);
        let reason = if is_given_quorum { say!("overlap-always").into() } else { String::new() };
        let count = shared.len();
        match (self.role, self.given.criterion) {
            (PickedGroupRole::Survivors, GroupCriterion::Stores { .. }) => {
                (say!("overlap-survives", servers = shared, count), reason)
            }
            _ => (say!("overlap-shared", servers = shared, count), reason),
        }
    }

    /// Says what the reader has shown by trying these different groups: that a majority can elect the candidate or
    /// avoid the given group, or that none can. `None` while there is more to try.
    #[must_use]
    pub fn conclude(&self, tried: &[ServerSet]) -> Option<LocalizedText> {
        let is_obstacle = |server: &&OverlapServer| match &server.vote {
            Some((grants, _)) => !grants,
            None => self.given.servers.contains(server.id),
        };
        let obstacles: ServerSet = self.servers.iter().filter(is_obstacle).map(|server| server.id).collect();
        let helpers = self.configuration.all_voters().minus(obstacles);

        let mut tried = tried.iter().filter(|picked| self.is_complete(**picked));
        if is_quorum(&self.configuration, helpers) {
            return tried.find_map(|picked| match self.role {
                PickedGroupRole::Voters(candidate) => {
                    let servers = picked.minus(obstacles);
                    self.is_complete(servers).then(|| say!("overlap-can-elect", servers, candidate))
                }
                _ => self.shared(*picked).is_empty().then(|| say!("overlap-can-avoid", servers = *picked)),
            });
        }

        (tried.count() >= self.count_smallest_picks().clamp(1, TRIES_MAX)).then(|| match self.role {
            PickedGroupRole::Voters(candidate) => {
                say!("overlap-cannot-elect", servers = obstacles, candidate)
            }
            _ => say!("overlap-cannot-avoid", servers = obstacles),
        })
    }

    /// Whether these servers are a majority, with the candidate if there is one.
    #[must_use]
    pub fn is_complete(&self, picked: ServerSet) -> bool {
        is_quorum(&self.configuration, picked)
            && !matches!(self.role, PickedGroupRole::Voters(candidate) if !picked.contains(candidate))
    }

    /// Counts the complete picks that have no server to spare.
    fn count_smallest_picks(&self) -> usize {
        let picks = (0..1_u32 << self.servers.len()).map(|bits| {
            let picked = self.servers.iter().enumerate().filter(|(at, _)| bits >> at & 1 == 1);
            picked.map(|(_, server)| server.id).collect::<ServerSet>()
        });
        let has_spare = |picked: ServerSet| {
            picked.iter().any(|id| self.is_complete(picked.minus(ServerSet::from_iter([id]))))
        };
        picks.filter(|picked| self.is_complete(*picked) && !has_spare(*picked)).count()
    }

    fn judge_election(&self, candidate: ServerId, picked: ServerSet) -> (LocalizedText, String) {
        // Without its own vote, the count could make a winner seem to lose (§5.2).
        if !picked.contains(candidate) {
            return (say!("overlap-own-vote", candidate), String::new());
        }

        let shared = self.shared(picked);
        let asked = self.servers.iter().filter(|server| picked.contains(server.id));
        let votes =
            asked.filter_map(|server| server.vote.as_ref().map(|(grants, why)| (server, *grants, why)));
        let granted = votes.clone().filter(|(_, grants, _)| *grants).map(|(server, ..)| server.id).collect();
        let wins = is_quorum(&self.configuration, granted);

        // Explain the vote that decides, preferably that of a server in both groups.
        let deciding = votes.filter(|(_, grants, _)| *grants == wins);
        let deciding = deciding.min_by_key(|(server, ..)| (!server.up, !shared.contains(server.id)));
        match deciding {
            Some((server, _, why)) if shared.contains(server.id) && server.up => {
                (say!("overlap-shared-votes", server = server.id, candidate, wins), why.clone())
            }
            Some((_, _, why)) if !wins => (say!("overlap-loses", candidate), why.clone()),
            _ => (say!("overlap-avoids", candidate), String::new()),
        }
    }
}

fn list_last_entries(server: &Server) -> Vec<(Index, Term)> {
    let log = server.node.log();
    let last = log.last_index().0;
    let indexes = (last.saturating_sub(ENTRIES_MAX) + 1..=last).map(Index);
    indexes.filter_map(|index| Some((index, log.get(index)?.term))).collect()
}

/// A server that is down, or that the candidate would not ask, gives no vote.
fn ask_for_vote(world: &World, voter: ServerId, role: PickedGroupRole) -> Option<(bool, String)> {
    let PickedGroupRole::Voters(candidate) = role else { return None };
    let forecast = match would_vote(world, voter, candidate) {
        Ok(forecast) => forecast,
        Err(why) => return Some((false, why)),
    };

    // The two usual reasons get a sentence that names the servers.
    let rule = forecast.refused_by.unwrap_or(Rule::LogUpToDate);
    let guard = forecast.guards.iter().find(|guard| guard.rule == rule && !guard.broken());
    let why = match guard.map(|guard| (guard.left, guard.right)) {
        Some((GuardValue::End(term, index), GuardValue::End(own_term, own_index)))
            if index.min(own_index).0 > 0 =>
        {
            let grants = forecast.granted;
            say!("overlap-compares", grants, candidate, term, index, voter, own_term, own_index).into()
        }
        Some((GuardValue::Server(Some(vote)), _)) if rule == Rule::OneVotePerTerm => {
            say!("overlap-has-voted", voter, vote).into()
        }
        _ => forecast.sentence,
    };
    Some((forecast.granted, why))
}
