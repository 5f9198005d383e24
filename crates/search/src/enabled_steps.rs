//! Lists the steps that are possible in a state, within the bounds of the search.

use super::bound_kinds::SearchBoundKind;
use super::compact_step::{CompactSearchStep, RequestEntriesMode};
use super::interned_value_summaries::SafetyHistorySummary;
use super::state_space::{StateSpace, StateSpaceConfig};
use super::step::{RpcToSend, SearchStep, SearchStepGranularity};
use wavetank_raft::Index;

impl StateSpace<'_> {
    /// Fills `out` with the steps that are possible in the state `row`, and records the bounds that exclude a
    /// step.
    pub(super) fn list_enabled_steps(&mut self, row: &[u32], out: &mut Vec<CompactSearchStep>) {
        out.clear();
        let StateSpaceConfig { servers, bounds, granularity, .. } = self.config;
        let SafetyHistorySummary { restarts, misled, .. } = self.history_summary(row);
        if restarts >= bounds.restarts_max {
            self.bounds_reached.add(SearchBoundKind::Restarts);
        }

        let on_their_way = row.len() - servers - 1;
        let room = on_their_way < usize::from(bounds.messages_max);
        for at in 0..servers as u8 {
            let traits = self.server_summaries[row[usize::from(at)] as usize];
            if restarts < bounds.restarts_max {
                out.push(CompactSearchStep::Restart(at));
            }
            if !traits.up {
                continue;
            }

            match traits.leads {
                true if traits.last_index < bounds.log_max => out.push(CompactSearchStep::Request(at)),
                true => self.bounds_reached.add(SearchBoundKind::Logs),
                false if traits.term < bounds.term_max => out.push(CompactSearchStep::Timeout(at)),
                false => self.bounds_reached.add(SearchBoundKind::Terms),
            }
            if traits.sends_requests && !room {
                self.bounds_reached.add(SearchBoundKind::Messages);
            }
            if traits.leads && granularity == SearchStepGranularity::Message {
                out.push(CompactSearchStep::HeartbeatTimeout(at));
            }

            for to in (0..servers as u8).filter(|&to| traits.sends_requests && to != at) {
                let beats = bounds.heartbeats && traits.lagging_peers >> to & 1 == 1;
                let loads = if beats {
                    [RequestEntriesMode::All, RequestEntriesMode::Nothing].as_slice()
                } else {
                    &[RequestEntriesMode::All]
                };
                match granularity {
                    SearchStepGranularity::Gesture => {
                        for &load in loads {
                            out.push(CompactSearchStep::Rpc(at, to, load));
                            if room {
                                out.push(CompactSearchStep::HoldRequest(at, to, load));
                                out.push(CompactSearchStep::HoldReply(at, to, load));
                            }
                        }
                    }
                    SearchStepGranularity::Message if beats && room => {
                        out.push(CompactSearchStep::Send(at, to))
                    }
                    SearchStepGranularity::Message => {}
                }
                if traits.leads && misled < bounds.misled_max {
                    out.extend(
                        (1..=traits.last_index as u32 + 1)
                            .map(|next| CompactSearchStep::SetNextIndex(at, to, next)),
                    );
                }
            }
        }

        for message in 0..on_their_way as u8 {
            out.push(match granularity {
                SearchStepGranularity::Gesture => CompactSearchStep::Release(message),
                SearchStepGranularity::Message => CompactSearchStep::Deliver(message),
            });
            if bounds.drops && granularity == SearchStepGranularity::Message {
                out.push(CompactSearchStep::Drop(message));
            }
        }
    }

    /// Converts a step from positions in `row` to its public form, with server ids and messages.
    pub(super) fn decode_step(&self, row: &[u32], step: CompactSearchStep) -> SearchStep {
        let id = |at: u8| self.server_states.get(row[usize::from(at)]).node.id();
        let ask = |from, to, load| RpcToSend {
            from: id(from),
            to: id(to),
            heartbeat: load == RequestEntriesMode::Nothing,
        };
        let message = |at: u8| (**self.messages.get(row[self.config.servers + 1 + usize::from(at)])).clone();

        match step {
            CompactSearchStep::Timeout(at) => SearchStep::Timeout(id(at)),
            CompactSearchStep::Request(at) => SearchStep::Request(id(at), self.which_leader(row, at)),
            CompactSearchStep::Restart(at) => SearchStep::Restart(id(at)),
            CompactSearchStep::Rpc(from, to, load) => SearchStep::Rpc(ask(from, to, load)),
            CompactSearchStep::HoldRequest(from, to, load) => SearchStep::HoldRequest(ask(from, to, load)),
            CompactSearchStep::HoldReply(from, to, load) => SearchStep::HoldReply(ask(from, to, load)),
            CompactSearchStep::Send(from, to) => SearchStep::Send(ask(from, to, RequestEntriesMode::Nothing)),
            CompactSearchStep::Release(at) => SearchStep::Release(message(at)),
            CompactSearchStep::SetNextIndex(at, to, next) => {
                SearchStep::Mislead(id(at), id(to), Index(u64::from(next)))
            }
            CompactSearchStep::HeartbeatTimeout(at) => SearchStep::Beat(id(at)),
            CompactSearchStep::Deliver(at) => SearchStep::Deliver(message(at)),
            CompactSearchStep::Drop(at) => SearchStep::Drop(message(at)),
        }
    }
}
