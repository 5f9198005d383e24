//! The protobuf messages in etcd's write-ahead log, with the fields that are read. Their numbers are from `walpb/record.proto`,
//! `etcdserverpb/etcdserver.proto` and `raftpb/raft.proto`.

use prost::Message;

/// One frame of the log. Its kind says which message `data` holds.
#[derive(Message)]
pub(super) struct Record {
    #[prost(uint64, tag = "1")]
    pub(super) kind: u64,
    #[prost(uint32, tag = "2")]
    pub(super) crc: u32,
    #[prost(bytes, tag = "3")]
    pub(super) data: Vec<u8>,
}

/// Whose log this is.
#[derive(Message)]
pub(super) struct Metadata {
    #[prost(uint64, tag = "1")]
    pub(super) node_id: u64,
    #[prost(uint64, tag = "2")]
    pub(super) cluster_id: u64,
}

/// An entry of the Raft log.
#[derive(Message)]
pub(super) struct Entry {
    #[prost(uint64, tag = "1")]
    pub(super) kind: u64,
    #[prost(uint64, tag = "2")]
    pub(super) term: u64,
    #[prost(uint64, tag = "3")]
    pub(super) index: u64,
    #[prost(bytes, tag = "4")]
    pub(super) data: Vec<u8>,
}

/// The state that Raft persists besides its log.
#[derive(Message)]
pub(super) struct HardState {
    #[prost(uint64, tag = "1")]
    pub(super) term: u64,
    #[prost(uint64, tag = "2")]
    pub(super) vote: u64,
    #[prost(uint64, tag = "3")]
    pub(super) commit: u64,
}

/// The place of a snapshot. It has a configuration since etcd 3.5.
#[derive(Message)]
pub(super) struct Snapshot {
    #[prost(uint64, tag = "1")]
    pub(super) index: u64,
    #[prost(uint64, tag = "2")]
    pub(super) term: u64,
    #[prost(message, tag = "3")]
    pub(super) conf_state: Option<ConfState>,
}

/// A configuration.
#[derive(Message)]
pub(super) struct ConfState {
    #[prost(uint64, repeated, tag = "1")]
    pub(super) voters: Vec<u64>,
}

/// The data of an entry of kind 1. `context` describes the member in JSON.
#[derive(Message)]
pub(super) struct ConfChange {
    #[prost(uint64, tag = "2")]
    pub(super) kind: u64,
    #[prost(uint64, tag = "3")]
    pub(super) node_id: u64,
    #[prost(bytes, tag = "4")]
    pub(super) context: Vec<u8>,
}

/// The data of an entry of kind 2.
#[derive(Message)]
pub(super) struct ConfChangeV2 {
    #[prost(message, repeated, tag = "2")]
    pub(super) changes: Vec<ConfChangeSingle>,
}

/// One change of a [`ConfChangeV2`].
#[derive(Message)]
pub(super) struct ConfChangeSingle {
    #[prost(uint64, tag = "1")]
    pub(super) kind: u64,
    #[prost(uint64, tag = "2")]
    pub(super) node_id: u64,
}
