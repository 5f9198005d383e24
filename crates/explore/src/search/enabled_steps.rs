//! Lists the steps that are possible in a state, within the bounds of the search.

use super::bound::BoundKind;
use super::compact_step::{CompactStep, RequestPayload};
use super::state_space::{StateSpace, StateSpaceConfig};
use super::state_summaries::SafetyHistorySummary;
use super::step::{Granularity, RpcKind, SearchStep};
use crate::raft::Index;

impl StateSpace<'_> {
    /// Fills `out` with the steps that are possible in the state `row`, and records the bounds that exclude a
    /// step.
    pub(super) fn list_enabled_steps(&mut self, row: &[u32], out: &mut Vec<CompactStep>) {
        out.clear();
        let StateSpaceConfig { servers, bounds, granularity, .. } = self.config;
        let SafetyHistorySummary { restarts, misled, .. } = self.history_summary(row);
        if restarts >= bounds.restarts_max {
            self.bounds_reached.add(BoundKind::Restarts);
        }

        let on_their_way = row.len() - servers - 1;
        let room = on_their_way < usize::from(bounds.messages_max);
        for at in 0..servers as u8 {
            let traits = self.server_summaries[row[usize::from(at)] as usize];
            if restarts < bounds.restarts_max {
                out.push(CompactStep::Restart(at));
            }
            if !traits.up {
                continue;
            }

            match traits.leads {
                true if traits.last_index < bounds.log_max => out.push(CompactStep::Request(at)),
                true => self.bounds_reached.add(BoundKind::Logs),
                false if traits.term < bounds.term_max => out.push(CompactStep::Timeout(at)),
                false => self.bounds_reached.add(BoundKind::Terms),
            }
            if traits.sends_requests && !room {
                self.bounds_reached.add(BoundKind::Messages);
            }
            if traits.leads && granularity == Granularity::Message {
                out.push(CompactStep::HeartbeatTimeout(at));
            }

            for to in (0..servers as u8).filter(|&to| traits.sends_requests && to != at) {
                let beats = bounds.heartbeats && traits.lagging_peers >> to & 1 == 1;
                let loads = if beats {
                    [RequestPayload::All, RequestPayload::Nothing].as_slice()
                } else {
                    &[RequestPayload::All]
                };
                match granularity {
                    Granularity::Gesture => {
                        for &load in loads {
                            out.push(CompactStep::Rpc(at, to, load));
                            if room {
                                out.push(CompactStep::HoldRequest(at, to, load));
                                out.push(CompactStep::HoldReply(at, to, load));
                            }
                        }
                    }
                    Granularity::Message if beats && room => out.push(CompactStep::Send(at, to)),
                    Granularity::Message => {}
                }
                if traits.leads && misled < bounds.misled_max {
                    out.extend(
                        (1..=traits.last_index as u32 + 1)
                            .map(|next| CompactStep::SetNextIndex(at, to, next)),
                    );
                }
            }
        }

        for message in 0..on_their_way as u8 {
            out.push(match granularity {
                Granularity::Gesture => CompactStep::Release(message),
                Granularity::Message => CompactStep::Deliver(message),
            });
            if bounds.drops && granularity == Granularity::Message {
                out.push(CompactStep::Drop(message));
            }
        }
    }

    /// Converts a step from positions in `row` to its public form, with server ids and messages.
    pub(super) fn decode_step(&self, row: &[u32], step: CompactStep) -> SearchStep {
        let id = |at: u8| self.server_states.get(row[usize::from(at)]).node.id();
        let ask = |from, to, load| RpcKind {
            from: id(from),
            to: id(to),
            heartbeat: load == RequestPayload::Nothing,
        };
        let message = |at: u8| (**self.messages.get(row[self.config.servers + 1 + usize::from(at)])).clone();

        match step {
            CompactStep::Timeout(at) => SearchStep::Timeout(id(at)),
            CompactStep::Request(at) => SearchStep::Request(id(at), self.which_leader(row, at)),
            CompactStep::Restart(at) => SearchStep::Restart(id(at)),
            CompactStep::Rpc(from, to, load) => SearchStep::Rpc(ask(from, to, load)),
            CompactStep::HoldRequest(from, to, load) => SearchStep::HoldRequest(ask(from, to, load)),
            CompactStep::HoldReply(from, to, load) => SearchStep::HoldReply(ask(from, to, load)),
            CompactStep::Send(from, to) => SearchStep::Send(ask(from, to, RequestPayload::Nothing)),
            CompactStep::Release(at) => SearchStep::Release(message(at)),
            CompactStep::SetNextIndex(at, to, next) => {
                SearchStep::Mislead(id(at), id(to), Index(u64::from(next)))
            }
            CompactStep::HeartbeatTimeout(at) => SearchStep::Beat(id(at)),
            CompactStep::Deliver(at) => SearchStep::Deliver(message(at)),
            CompactStep::Drop(at) => SearchStep::Drop(message(at)),
        }
    }
}
