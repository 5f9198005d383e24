//! Cluster configurations and the changes between them (§6, D4).
//!
//! A change is a pure function that returns the next configuration or an error. The majorities of consecutive
//! configurations always overlap, so two disjoint groups can't each elect a leader in the same term.

use super::types::{ServerId, ServerSet};
use serde::{Deserialize, Serialize};
use std::fmt;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};

/// The members of the cluster, and which of them vote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase", deny_unknown_fields)]
pub struct Configuration {
    /// The servers whose majority decides.
    #[serde(skip_serializing_if = "is_empty")]
    pub voters: ServerSet,
    /// During a change by joint consensus, the voters of the old configuration, whose majority is
    /// needed as well (§6). Empty otherwise.
    #[serde(skip_serializing_if = "is_empty")]
    pub outgoing: ServerSet,
    /// Non-voting members, which only receive the log (D4.2.1). A voter that a joint change demotes still
    /// counts in `outgoing` until that change ends.
    #[serde(skip_serializing_if = "is_empty")]
    pub learners: ServerSet,
    /// Whether the leader leaves joint consensus automatically.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub auto_leave: bool,
}

fn is_empty(servers: &ServerSet) -> bool {
    servers.is_empty()
}

/// A membership change that an administrator requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase", deny_unknown_fields)]
pub enum ConfigChange {
    /// Adds a voter, or promotes a learner (D4.1).
    Add(ServerId),
    /// Adds a learner, or demotes a voter (D4.2.1).
    Learner(ServerId),
    /// Removes one server (D4.1).
    Remove(ServerId),
    /// Changes to an arbitrary configuration through joint consensus (§6, D4.3).
    Joint {
        /// The new voters.
        voters: ServerSet,
        /// The new learners.
        #[serde(default)]
        learners: ServerSet,
        /// Whether the joint configuration stays until [`ConfigChange::Leave`] is requested.
        #[serde(default)]
        manual: bool,
    },
    /// Leaves the joint configuration for the new one (C_new, §6).
    Leave,
}

/// Why a membership change is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ConfigChangeError {
    /// The configuration would stay the same.
    NoChange,
    /// No voter would remain.
    NoVoters,
    /// A joint change is in progress, and must end first.
    Joint,
    /// There is no joint configuration to leave.
    NotJoint,
    /// The same server would be a voter and a learner.
    Both,
}

impl ConfigChangeError {
    /// Returns the reason as a translatable clause without a full stop.
    #[must_use]
    pub fn said(self) -> LocalizedText {
        match self {
            ConfigChangeError::NoChange => say!("cannot-change-nothing"),
            ConfigChangeError::NoVoters => say!("cannot-change-without-voters"),
            ConfigChangeError::Joint => say!("cannot-change-when-joint"),
            ConfigChangeError::NotJoint => say!("cannot-leave-joint"),
            ConfigChangeError::Both => say!("cannot-vote-and-learn"),
        }
    }
}

impl fmt::Display for ConfigChangeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.said().fmt(f)
    }
}

impl std::error::Error for ConfigChangeError {}

impl Configuration {
    /// The empty configuration, which a server has before it joins a cluster.
    pub const NOBODY: Configuration = Configuration {
        voters: ServerSet::EMPTY,
        outgoing: ServerSet::EMPTY,
        learners: ServerSet::EMPTY,
        auto_leave: false,
    };

    /// Returns the configuration with these voters and no learners.
    #[must_use]
    pub fn of(voters: ServerSet) -> Configuration {
        Configuration { voters, ..Configuration::NOBODY }
    }

    /// The configuration of S1 to S`n`.
    #[must_use]
    pub fn of_first(n: u8) -> Configuration {
        Configuration::of(ServerSet::first(n))
    }

    /// Whether two majorities are needed (§6).
    #[must_use]
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Returns the voters, including the outgoing ones during joint consensus.
    #[must_use]
    pub fn all_voters(&self) -> ServerSet {
        self.voters.or(self.outgoing)
    }

    /// Returns all voters and learners: the servers that a leader replicates to.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        self.all_voters().or(self.learners)
    }

    /// This configuration as it would be if only these servers existed.
    #[must_use]
    pub fn restricted_to(&self, servers: ServerSet) -> Configuration {
        Configuration {
            voters: self.voters.and(servers),
            outgoing: self.outgoing.and(servers),
            learners: self.learners.and(servers),
            auto_leave: self.auto_leave,
        }
    }

    /// Returns the configuration that results from `change`.
    ///
    /// # Errors
    /// If the change is invalid for this configuration.
    pub fn changed_by(&self, change: ConfigChange) -> Result<Configuration, ConfigChangeError> {
        match change {
            ConfigChange::Leave => self.exit_joint(),
            _ if self.is_joint() => Err(ConfigChangeError::Joint),
            ConfigChange::Add(id) => self.change_one_server(id, true, false),
            ConfigChange::Learner(id) => self.change_one_server(id, false, true),
            ConfigChange::Remove(id) => self.change_one_server(id, false, false),
            ConfigChange::Joint { voters, learners, manual } => self.enter_joint(voters, learners, !manual),
        }
    }

    /// Makes one server a voter, a learner or neither. At most one voter differs, so the old and the new
    /// majorities overlap (D4.1).
    fn change_one_server(
        &self,
        id: ServerId,
        is_voter: bool,
        is_learner: bool,
    ) -> Result<Configuration, ConfigChangeError> {
        let mut new = *self;
        new.voters.remove(id);
        new.learners.remove(id);

        if is_voter {
            new.voters.insert(id);
        }
        if is_learner {
            new.learners.insert(id);
        }
        new.validate_change_from(self)
    }

    /// Returns C_old,new, in which decisions need majorities of both the old and the new voters (§6).
    fn enter_joint(
        &self,
        voters: ServerSet,
        learners: ServerSet,
        auto_leave: bool,
    ) -> Result<Configuration, ConfigChangeError> {
        if !voters.and(learners).is_empty() {
            return Err(ConfigChangeError::Both);
        }

        Configuration { voters, learners, ..*self }.validate_change_from(self)?;
        Ok(Configuration { voters, outgoing: self.voters, learners, auto_leave })
    }

    /// Returns C_new, in which the old voters no longer count (§6).
    fn exit_joint(&self) -> Result<Configuration, ConfigChangeError> {
        if !self.is_joint() {
            return Err(ConfigChangeError::NotJoint);
        }
        Ok(Configuration { outgoing: ServerSet::EMPTY, auto_leave: false, ..*self })
    }

    fn validate_change_from(self, old: &Configuration) -> Result<Configuration, ConfigChangeError> {
        if self == *old {
            return Err(ConfigChangeError::NoChange);
        }
        if self.voters.is_empty() {
            return Err(ConfigChangeError::NoVoters);
        }
        Ok(self)
    }
}

impl Configuration {
    /// Returns a short translatable description, such as `{S1, S2, S3}`.
    #[must_use]
    pub fn said(&self) -> LocalizedText {
        let set = |servers: ServerSet| servers.to_string();
        let voters = match self.is_joint() {
            true => say!("property-joint-voters", new = set(self.voters), old = set(self.outgoing)).into(),
            false => LocalizedTextArgument::Name(set(self.voters)),
        };
        match self.learners.is_empty() {
            true => say!("property-voters", voters),
            false => say!("property-voters-and-others", voters, others = set(self.learners)),
        }
    }
}

impl fmt::Display for Configuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.said().fmt(f)
    }
}

impl From<Configuration> for LocalizedTextArgument {
    fn from(configuration: Configuration) -> LocalizedTextArgument {
        LocalizedTextArgument::Said(configuration.said())
    }
}

impl fmt::Display for ConfigChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConfigChange::Add(id) => write!(f, "add {id}"),
            ConfigChange::Learner(id) => write!(f, "learner {id}"),
            ConfigChange::Remove(id) => write!(f, "remove {id}"),
            ConfigChange::Joint { voters, learners, manual } => {
                write!(f, "joint {voters}")?;
                if !learners.is_empty() {
                    write!(f, " learners {learners}")?;
                }
                f.write_str(if *manual { " manual" } else { "" })
            }
            ConfigChange::Leave => f.write_str("leave"),
        }
    }
}
