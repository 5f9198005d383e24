//! Tests a solution of MIT's Go lab (`docs/go-lab.md`), which the kit in `kits/go` runs in virtual time.
//!
//! All servers are the student's, and their messages stay in the Go process. So a solution can be tested as a
//! *black box*, which shows only its term, whether it leads, and what it applies. If its state fields can be
//! identified, each step is also checked against Figure 2.

mod applied;
mod calibration;
mod calls;
mod findings;
mod host;
mod kit;
mod memory;
mod messages;
mod part;
mod recovery;
mod report;
mod seat;
mod server_names;
mod severity;
mod storm;
mod suite;
mod trial;

pub use kit::STATE_FIELDS;
pub use part::LabPart;
pub use suite::{LabOutcome, LabSuite};
