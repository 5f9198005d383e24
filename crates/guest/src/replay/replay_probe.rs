//! Gives a guest the inputs of its failed run again, changed in ways that must not change its answers. This
//! shows two slips that look like mistakes in Raft: servers that share data, and a field that is read but
//! not sent.

use super::step_replay::digest_answer;
use crate::program::connection::GuestConnection;
use crate::verdict_text::say;
use serde_json::Value;
use wavetank_base::i18n::LocalizedText;
use wavetank_sim::Digest;

/// How many of a run's first inputs are kept.
const INPUTS_MAX: usize = 5000;
/// The field in which a built-in server names itself, for each type of request.
const SENDER_FIELDS: [(&str, &str); 3] =
    [("RequestVote", "candidateId"), ("PreVote", "candidateId"), ("AppendEntries", "leaderId")];

/// An input, with its position in the run.
type NumberedInput = (usize, Value);

/// The lines that a guest got in one run.
#[derive(Default)]
pub struct ReplayProbe(Vec<String>);

impl ReplayProbe {
    pub fn add_input(&mut self, line: String) {
        if self.0.len() < INPUTS_MAX {
            self.0.push(line);
        }
    }

    /// Describes the first change of the inputs that changes an answer. This restarts the guest's servers.
    pub fn find_slip(&self, guest: &mut GuestConnection) -> Option<LocalizedText> {
        let inputs: Vec<NumberedInput> =
            self.0.iter().filter_map(|line| serde_json::from_str(line).ok()).enumerate().collect();
        let mut variants = list_variants(&inputs);
        variants.retain(|(changed, _)| *changed != inputs);
        if variants.is_empty() {
            return None;
        }

        let answers: Vec<_> = inputs.iter().map(|(_, input)| ask(guest, input)).collect::<Option<_>>()?;
        let mut differs = |inputs: &[NumberedInput]| {
            inputs.iter().any(|(nth, input)| ask(guest, input).as_ref() != Some(&answers[*nth]))
        };
        let (_, slip) = variants.into_iter().find(|(changed, _)| differs(changed))?;
        // A difference proves nothing if the same inputs give one too, or if the program has died.
        (!differs(&inputs)).then_some(slip)
    }
}

/// Returns changed copies of the inputs, each with what a different answer would show.
fn list_variants(inputs: &[NumberedInput]) -> Vec<(Vec<NumberedInput>, LocalizedText)> {
    let mut by_server = inputs.to_vec();
    by_server.sort_by(|(_, one), (_, other)| one["to"].as_str().cmp(&other["to"].as_str()));
    let mut variants = vec![(by_server, say!("verdict-servers-share"))];

    for (kind, field) in SENDER_FIELDS {
        let mut with_sender = inputs.to_vec();
        for (_, input) in with_sender.iter_mut().filter(|(_, input)| input["message"]["type"] == kind) {
            input["message"][field] = input["from"].clone();
        }
        variants.push((with_sender, say!("verdict-sender-missing", kind, field)));
    }
    variants
}

/// Returns a digest of an answer. `None` if the program gives none.
fn ask(guest: &mut GuestConnection, input: &Value) -> Option<Digest> {
    if guest.is_broken {
        return None;
    }
    Some(digest_answer(&guest.ask(&input.to_string()).ok()?))
}
