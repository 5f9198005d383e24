//! Checks what `Start` returns, against `GetState` and against the index at which the command is applied.

use crate::go_lab::protocol::kit_protocol::{ApplyMessage, StartCallResult};
use crate::judge::GuestTestFinding;
use crate::protocol::server_step_record::GuestStep;
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::say;
use std::collections::HashMap;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::ServerId;

/// The results for the commands that have not been applied yet.
#[derive(Default)]
pub struct StartResultChecker(HashMap<u64, (ServerId, StartCallResult)>);

fn to_finding(server: ServerId, sentence: LocalizedText) -> GuestTestFinding {
    GuestTestFinding::new(JudgeCheck::StartResult, server, sentence.into())
}

impl StartResultChecker {
    /// Records a result. `is_state_current` says that `GetState` has answered before and after the step.
    pub fn add(
        &mut self,
        result: StartCallResult,
        step: &GuestStep,
        is_state_current: bool,
    ) -> Option<GuestTestFinding> {
        let server = step.server;
        let command = result.command;
        let term = step.after.term;
        self.0.insert(command, (server, result));
        if !is_state_current || !step.after.leads() || step.wins() {
            return None;
        }

        if !result.is_leader {
            return Some(to_finding(server, say!("lab-start-denies", server, command, term)));
        }
        let returned = result.term.to_string();
        (result.term != term.0 as i64)
            .then(|| to_finding(server, say!("lab-start-wrong-term", server, command, returned, term)))
    }

    /// Checks the first application of a command.
    pub fn check_applied(&mut self, message: &ApplyMessage) -> Option<GuestTestFinding> {
        let command = message.command?;
        let (server, result) = self.0.remove(&command)?;
        if result.is_leader && result.index == message.index {
            return None;
        }

        let returned = result.index.to_string();
        let index = message.index.to_string();
        let is_leader = result.is_leader;
        Some(to_finding(server, say!("lab-start-wrong-index", server, command, is_leader, returned, index)))
    }
}
