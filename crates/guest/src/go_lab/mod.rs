//! Tests a solution of MIT's Go lab (`docs/go-lab.md`), which the kit in `kits/go` runs in virtual time.
//!
//! All servers are the student's, and their messages stay in the Go process. So a solution can be tested as a
//! *black box*, which shows only its term, whether it leads, and what it applies. If its state fields can be
//! identified, each step is also checked against Figure 2.

mod applied_commands;
mod failure_report;
mod fault_runs;
mod findings;
mod host;
mod kit_protocol;
mod liveness_checks;
mod part;
mod pending_rpcs;
mod rpc_and_command_conversion;
mod server_state;
mod severity;
mod state_inference;
mod suite;
mod test_cluster_control;
mod timing_and_capability_probes;
mod zero_based_server_names;

pub use kit_protocol::STATE_FIELDS;
pub use part::GoLabPart;
pub use suite::{GoLabTestOutcome, GoLabTestSuite};
