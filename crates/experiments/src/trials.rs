//! Simulates single trials.

pub mod availability_trial;
pub mod running_trial;
pub mod trial;
pub mod trial_batch;
pub mod trial_cluster;
pub mod trial_outcome;
