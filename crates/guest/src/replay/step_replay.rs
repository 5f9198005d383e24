//! Finds the lines that ran in the steps that are shown, by giving a server its inputs again. Tracing every step
//! of a test would be too slow.

use super::line_trace::{LineFact, LineTrace, MarkedLine};
use crate::program::connection::GuestConnection;
use crate::protocol::own_fields::OwnFields;
use crate::stages_and_checks::LineFocus;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::Digest;

/// A step of a learner's server, as it is shown beside the code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShownStep {
    /// The number of its event.
    pub event: u64,
    /// The server that took it.
    pub server: ServerId,
    /// Its input, such as "S1 gets a command".
    pub input: String,
    /// What the server printed in it.
    pub printed: String,
    /// A leader's nextIndex and matchIndex afterwards.
    pub indexes: String,
    /// The server's own fields afterwards.
    pub fields: String,
    /// The lines that ran.
    pub lines: StepLines,
    /// Its position in the run's [`InputLog`].
    #[serde(skip)]
    pub(crate) logged: Option<usize>,
}

/// What is known about the lines that ran in a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StepLines {
    /// The guest or the step can't be traced.
    Unknown,
    /// The server answered differently in the replay, so its lines would be those of another step.
    Differs,
    /// These lines ran. The fact is about the subject of the broken check.
    Ran(Vec<MarkedLine>, Option<LineFact>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct LoggedInput {
    server: ServerId,
    is_start: bool,
    /// The members of its JSON object, without any wishes.
    members: String,
    answer: Digest,
}

/// The inputs of a run, each with a digest of its answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InputLog(Vec<LoggedInput>);

/// Returns a digest of an answer's state, effects and error.
pub fn digest_answer(answer: &Value) -> Digest {
    // A guest may go through its peers in another order each time.
    let mut parts: Vec<String> =
        answer["do"].as_array().into_iter().flatten().map(Value::to_string).collect();
    parts.sort();
    parts.extend([&answer["state"], &answer["error"]["text"]].map(Value::to_string));

    let mut digest = Digest::default();
    digest.bytes(parts.concat().as_bytes());
    digest
}

impl InputLog {
    /// Adds an input that was answered, and returns its position.
    pub fn add(&mut self, server: ServerId, is_start: bool, members: &str, answer: &Value) -> usize {
        self.0.push(LoggedInput { server, is_start, members: members.into(), answer: digest_answer(answer) });
        self.0.len() - 1
    }

    /// Returns the positions of a server's inputs from its start before `first`, up to `last`.
    fn list_inputs(&self, server: ServerId, first: usize, last: usize) -> impl Iterator<Item = usize> {
        let own = move |nth: &usize| self.0[*nth].server == server;
        let start = (0..=first).filter(own).rfind(|nth| self.0[*nth].is_start).unwrap_or(0);
        (start..=last).filter(own)
    }

    /// Fills in the lines and fields of these steps. This restarts their servers. `focus` takes a position in this log.
    pub fn trace(
        &self,
        guest: &mut GuestConnection,
        steps: &mut [ShownStep],
        focus: &dyn Fn(usize) -> LineFocus,
    ) {
        for server in steps.iter().map(|step| step.server).collect::<ServerSet>().iter() {
            let mut own: Vec<&mut ShownStep> = steps.iter_mut().filter(|it| it.server == server).collect();
            let logged = || own.iter().filter_map(|step| step.logged);
            if let Some((first, last)) = logged().min().zip(logged().max()) {
                self.replay(guest, self.list_inputs(server, first, last), &mut own, focus);
            }
        }
    }

    /// Traces one step of a run that goes on. Returns whether its server is back in its latest state.
    pub fn trace_live(&self, guest: &mut GuestConnection, step: &mut ShownStep) -> bool {
        let Some(first) = step.logged else { return true };
        let inputs = self.list_inputs(step.server, first, self.0.len() - 1);
        self.replay(guest, inputs, &mut [step], &|_| LineFocus::default())
    }

    /// Gives one server these inputs, and returns whether it answered all as before.
    fn replay(
        &self,
        guest: &mut GuestConnection,
        inputs: impl Iterator<Item = usize>,
        steps: &mut [&mut ShownStep],
        focus: &dyn Fn(usize) -> LineFocus,
    ) -> bool {
        for nth in inputs {
            let logged = &self.0[nth];
            let step = steps.iter_mut().find(|step| step.logged == Some(nth));
            // A guest may have to prepare for tracing when the server starts.
            let wish = if step.is_some() || logged.is_start {
                r#","wantsFields":true,"wantsLines":true"#
            } else {
                ""
            };
            let line = format!("{{{}{wish}}}", logged.members);
            let answer = (!guest.is_broken).then(|| guest.ask(&line).ok()).flatten();
            let Some(answer) = answer else { return false };

            if digest_answer(&answer) != logged.answer {
                steps
                    .iter_mut()
                    .filter(|step| step.logged >= Some(nth))
                    .for_each(|it| it.lines = StepLines::Differs);
                return false;
            }
            let Some(step) = step else { continue };
            let input = serde_json::from_str(&line).unwrap_or_default();
            step.fields = OwnFields::read(&answer["fields"]).list(None);
            if let Some(trace) = LineTrace::read(&input, &answer, guest.hello.naming) {
                step.lines = StepLines::Ran(trace.mark_lines(), trace.state_fact(focus(nth)));
            }
        }
        true
    }
}
