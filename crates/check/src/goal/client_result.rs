//! What goals can ask about a client's latest request.

use wavetank_sim::kv::KvOutput;
use wavetank_sim::{Client, RequestOutcome};

/// What a request has come to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RequestStatus {
    Waiting,
    Done,
    Failed,
    /// The client gave up without learning whether the request took effect.
    Unknown,
}

impl RequestStatus {
    pub(super) const ALL: [RequestStatus; 4] = [Self::Waiting, Self::Done, Self::Failed, Self::Unknown];

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Waiting => "waiting",
            Self::Done => "done",
            Self::Failed => "failed",
            Self::Unknown => "unknown",
        }
    }

    /// Returns the status of a client's latest request, if it has made one.
    pub(super) fn of(client: &Client) -> Option<RequestStatus> {
        if is_waiting(client) {
            return Some(Self::Waiting);
        }
        Some(match client.finished.back()?.outcome {
            RequestOutcome::Done(_) => Self::Done,
            RequestOutcome::Failed => Self::Failed,
            RequestOutcome::Unknown => Self::Unknown,
        })
    }
}

/// Returns the value that a client's latest request returned, if any. `Some(None)` means that the key had none.
pub(super) fn value_read(client: &Client) -> Option<Option<&str>> {
    match &client.finished.back()?.outcome {
        _ if is_waiting(client) => None,
        RequestOutcome::Done(KvOutput::Value(value) | KvOutput::Cas { was: value, .. }) => {
            Some(value.as_deref())
        }
        _ => None,
    }
}

fn is_waiting(client: &Client) -> bool {
    client.call.is_some() || !client.queue.is_empty()
}
