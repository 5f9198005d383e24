//! Tracks the membership of an etcd cluster through the configuration changes in its write-ahead log.
//!
//! etcd commits every change, and decides only when it applies one whether it is valid: `ValidateConfigurationChange` in
//! `server/etcdserver/api/membership/cluster.go`.

use super::etcd_protobuf::{ConfChange, ConfChangeV2, ConfState};
use crate::import::parsed_file_contents::ImportedFileFacts;
use prost::Message;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

/// `ConfChangeType` in `raftpb/raft.proto`.
const ADD: u64 = 0;
const REMOVE: u64 = 1;
const UPDATE: u64 = 2;
const ADD_LEARNER: u64 = 3;

/// A change of one member.
#[derive(Clone, Debug)]
pub(super) struct EtcdMemberChange {
    kind: u64,
    id: u64,
    member: EtcdMemberInfo,
}

/// The member's details, which etcd stores as JSON in a configuration change.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct EtcdMemberInfo {
    name: String,
    #[serde(rename = "peerURLs")]
    urls: Option<Vec<String>>,
    #[serde(rename = "isPromote")]
    is_promotion: bool,
}

impl EtcdMemberChange {
    /// Returns the ID of the voter that this change adds, if any.
    pub(super) fn added_voter(&self) -> Option<u64> {
        (self.kind == ADD).then_some(self.id)
    }

    pub(super) fn removes(&self, id: u64) -> bool {
        self.kind == REMOVE && self.id == id
    }
}

/// Decodes the membership changes in an entry of type 1 (`ConfChange`, which also has the member's name) or 2
/// (`ConfChangeV2`).
pub(super) fn decode_member_changes(
    kind: u64,
    body: &[u8],
    draft: &mut ImportedFileFacts,
) -> Box<[EtcdMemberChange]> {
    match kind {
        1 if let Ok(ConfChange { kind, node_id: id, context }) = ConfChange::decode(body) => {
            let member = str::from_utf8(&context).ok().and_then(|json| serde_json::from_str(json).ok());
            let member: EtcdMemberInfo = member.unwrap_or_default();
            if !member.name.is_empty() {
                let server = draft.get_or_add_server(&format!("{id:x}"));
                draft.set_label(server, &member.name);
            }
            [EtcdMemberChange { kind, id, member }].into()
        }
        2 if let Ok(ConfChangeV2 { changes }) = ConfChangeV2::decode(body) => changes
            .into_iter()
            .map(|it| EtcdMemberChange { kind: it.kind, id: it.node_id, member: EtcdMemberInfo::default() })
            .collect(),
        _ => Box::default(),
    }
}

/// Returns the voters of a snapshot's configuration, if it has valid ones.
pub(super) fn voters_of(ConfState { voters }: ConfState) -> Option<Box<[u64]>> {
    (!voters.is_empty() && !voters.contains(&0)).then(|| voters.into())
}

#[derive(Default)]
pub(super) struct EtcdMembership {
    /// `None` if the start of the log is missing, until a snapshot lists the voters.
    pub(super) voters: Option<BTreeSet<u64>>,
    /// The peer URLs of the members whose addition was seen.
    urls: BTreeMap<u64, Vec<String>>,
    removed: BTreeSet<u64>,
}

impl EtcdMembership {
    /// Returns the empty membership before a cluster's first entry.
    pub(super) fn empty() -> EtcdMembership {
        EtcdMembership { voters: Some(BTreeSet::new()), ..EtcdMembership::default() }
    }

    pub(super) fn apply(&mut self, change: &EtcdMemberChange) {
        if self.refuses(change) {
            return;
        }
        let EtcdMemberChange { kind, id, member } = change;
        if *kind == REMOVE {
            self.urls.remove(id);
            self.removed.insert(*id);
        } else if let Some(urls) = &member.urls {
            self.urls.insert(*id, urls.clone());
        }
        match (&mut self.voters, *kind) {
            (Some(voters), ADD) => drop(voters.insert(*id)),
            (Some(voters), REMOVE | ADD_LEARNER) => drop(voters.remove(id)),
            _ => {}
        }
    }

    fn refuses(&self, EtcdMemberChange { kind, id, member }: &EtcdMemberChange) -> bool {
        let others = self.urls.iter().filter(|(other, _)| *other != id).flat_map(|(_, urls)| urls);
        let url_is_taken = others.into_iter().any(|url| member.urls.iter().flatten().any(|own| own == url));
        let is_new = matches!(*kind, ADD | ADD_LEARNER) && !member.is_promotion;
        self.removed.contains(id)
            || is_new && self.urls.contains_key(id)
            || (is_new || *kind == UPDATE) && url_is_taken
    }
}
