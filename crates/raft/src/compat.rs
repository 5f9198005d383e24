//! Names from earlier releases, kept so that programs written against them still compile. Do not use them here.
//!
//! Each module below is re-exported, hidden from the docs, by the module that had those names.

pub mod config {
    pub use crate::config::{ConfigChange as Change, ConfigChangeError as ChangeError};
}

pub mod interface {
    pub use crate::interface::RefusalReason as Refused;
}

pub mod message {
    pub use crate::message::{MessageBody as Body, SnapshotChunk as Chunk};
}

pub mod persistence {
    pub use crate::persistence::{DiskWrite as Write, DurableState as Durable, LogSuffix as Suffix};
}

pub mod role {
    pub use crate::role::{
        CatchUpStatus as Pace, FollowerProgress as Progress, LeaderState as Leadership,
        LeadershipTransfer as Transfer, ReplicationMode as Mode,
    };
}

pub mod rules {
    pub use crate::rules::{GuardObserver as Observer, GuardValue as Value};
}

pub mod types {
    pub use crate::types::{HeartbeatRound as Round, WriteToken as Token};
}

pub mod root {
    pub use crate::{
        CatchUpStatus as Pace, ConfigChange as Change, ConfigChangeError as ChangeError, DiskWrite as Write,
        DurableState as Durable, FollowerProgress as Progress, GuardObserver as Observer,
        GuardValue as Value, HeartbeatRound as Round, LeaderState as Leadership,
        LeadershipTransfer as Transfer, LogSuffix as Suffix, MessageBody as Body, RefusalReason as Refused,
        ReplicationMode as Mode, SnapshotChunk as Chunk, WriteToken as Token,
    };
}
