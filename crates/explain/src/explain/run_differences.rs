//! Sentences for the differences between the final states of two runs.

use super::formatting::{abbreviate, request, result};
use crate::i18n::{LocalizedText, TextArgument, say};
use crate::raft::{ReadMode, RoleName, ServerId, Term};
use crate::sim::{RequestOutcome, notation};
use crate::timeline::compare::{FinalDifference, PerRun, RequestProgress, RoleAndTerm};

/// Describes a difference between the two runs called `names`.
#[must_use]
pub fn difference(difference: &FinalDifference, names: PerRun<&str>) -> String {
    describe_difference(difference, names).into()
}

fn describe_difference(difference: &FinalDifference, [a, b]: PerRun<&str>) -> LocalizedText {
    match difference {
        FinalDifference::Length([(end_a, events_a), (end_b, events_b)]) => {
            let [end_a, end_b] = [end_a, end_b].map(|us| TextArgument::Time(*us));
            say!("why-differs-length", a, end_a, events_a = *events_a, b, end_b, events_b = *events_b)
        }
        FinalDifference::Leader(term, two) => {
            let [one, other] = two.map(leader_name);
            say!("why-differs-leader", term = *term, one, a, other, b)
        }
        FinalDifference::Server(server, two) => {
            let [one, other] = two.map(describe_server);
            say!("why-differs-server", server = *server, one, a, other, b)
        }
        FinalDifference::Log(server, index, [one, other]) => {
            let [one, other] = [one, other].map(|(terms, count)| describe_log(terms, *count));
            say!("why-differs-log", index = *index, server = *server, one, a, other, b)
        }
        FinalDifference::Commit(server, [one, other]) => {
            say!("why-differs-commit", server = *server, one = *one, a, other = *other, b)
        }
        FinalDifference::Value(key, two) => {
            let [one, other] = two.each_ref().map(|value| match value {
                Some(value) => say!("why-value", value = abbreviate(value)),
                None => say!("why-no-value"),
            });
            say!("why-differs-value", single = key.is_empty(), key = abbreviate(key), one, a, other, b)
        }
        FinalDifference::Request(client, serial, op, two) => {
            let [one, other] = two.each_ref().map(describe_request_state);
            let request = request(op, ReadMode::Log);
            say!("why-differs-request", client = *client, request, serial = *serial, one, a, other, b)
        }
        FinalDifference::Broken(property, two) => {
            let [one, other] = two.map(|at| {
                say!(
                    "why-property-state",
                    violated = at.is_some(),
                    at = TextArgument::Moment(at.unwrap_or_default())
                )
            });
            say!("why-differs-property", property = property.to_string(), one, a, other, b)
        }
        FinalDifference::More(count) => say!("why-differs-more", count = *count),
    }
}

fn leader_name(server: Option<ServerId>) -> TextArgument {
    server.map_or_else(|| say!("why-nobody").into(), TextArgument::from)
}

fn describe_server(server: Option<RoleAndTerm>) -> LocalizedText {
    let role = match server.map(|server| server.role) {
        None => "missing",
        Some(None) => "down",
        Some(Some(RoleName::Leader)) => "leader",
        Some(Some(RoleName::Follower)) => "follower",
        Some(Some(RoleName::Candidate)) => "candidate",
        Some(Some(RoleName::PreCandidate)) => "preCandidate",
    };
    say!("why-state", role, term = server.map(|server| server.term).unwrap_or_default())
}

/// Describes `count` entries, of which the first have these terms.
fn describe_log(terms: &[Term], count: u64) -> LocalizedText {
    if count == 0 {
        return say!("why-no-entries");
    }
    let more = count.saturating_sub(terms.len() as u64);
    say!("why-log-terms", one = count == 1, more, terms = notation::write_terms(terms))
}

fn describe_request_state(knows: &RequestProgress) -> LocalizedText {
    let (state, output) = match knows {
        RequestProgress::NotAsked => ("notSent", String::new()),
        RequestProgress::Waits => ("waiting", String::new()),
        RequestProgress::Over(RequestOutcome::Done(output)) => ("done", result(output)),
        RequestProgress::Over(RequestOutcome::Failed) => ("failed", String::new()),
        RequestProgress::Over(RequestOutcome::Unknown) => ("unknown", String::new()),
    };
    say!("why-request-state", state, output)
}
