//! Sentences for the differences between the final states of two runs.

use super::formatting::{abbreviate, format_kv_output, format_request};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{ReadMode, RoleName, ServerId, Term};
use wavetank_sim::{RequestOutcome, notation};
use wavetank_timeline::compare::{ComparedRequestStatus, FinalStateDifference, PerComparedRun, RoleAndTerm};

/// Describes a difference between the two runs called `names`.
#[must_use]
pub fn difference(difference: &FinalStateDifference, names: PerComparedRun<&str>) -> String {
    describe_difference(difference, names).into()
}

fn describe_difference(difference: &FinalStateDifference, [a, b]: PerComparedRun<&str>) -> LocalizedText {
    match difference {
        FinalStateDifference::Length([(end_a, events_a), (end_b, events_b)]) => {
            let [end_a, end_b] = [end_a, end_b].map(|us| LocalizedTextArgument::Time(*us));
            say!("why-differs-length", a, end_a, events_a = *events_a, b, end_b, events_b = *events_b)
        }
        FinalStateDifference::Leader(term, two) => {
            let [one, other] = two.map(leader_name);
            say!("why-differs-leader", term = *term, one, a, other, b)
        }
        FinalStateDifference::Server(server, two) => {
            let [one, other] = two.map(describe_server);
            say!("why-differs-server", server = *server, one, a, other, b)
        }
        FinalStateDifference::Log(server, index, [one, other]) => {
            let [one, other] = [one, other].map(|(terms, count)| describe_log(terms, *count));
            say!("why-differs-log", index = *index, server = *server, one, a, other, b)
        }
        FinalStateDifference::Commit(server, [one, other]) => {
            say!("why-differs-commit", server = *server, one = *one, a, other = *other, b)
        }
        FinalStateDifference::Value(key, two) => {
            let [one, other] = two.each_ref().map(|value| match value {
                Some(value) => say!("why-value", value = abbreviate(value)),
                None => say!("why-no-value"),
            });
            say!("why-differs-value", single = key.is_empty(), key = abbreviate(key), one, a, other, b)
        }
        FinalStateDifference::Request(client, serial, op, two) => {
            let [one, other] = two.each_ref().map(describe_request_state);
            let request = format_request(op, ReadMode::Log);
            say!("why-differs-request", client = *client, request, serial = *serial, one, a, other, b)
        }
        FinalStateDifference::Broken(property, two) => {
            let [one, other] = two.map(|at| {
                say!(
                    "why-property-state",
                    violated = at.is_some(),
                    at = LocalizedTextArgument::Moment(at.unwrap_or_default())
                )
            });
            say!("why-differs-property", property = property.to_string(), one, a, other, b)
        }
        FinalStateDifference::More(count) => say!("why-differs-more", count = *count),
    }
}

fn leader_name(server: Option<ServerId>) -> LocalizedTextArgument {
    server.map_or_else(|| say!("why-nobody").into(), LocalizedTextArgument::from)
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

fn describe_request_state(knows: &ComparedRequestStatus) -> LocalizedText {
    let (state, output) = match knows {
        ComparedRequestStatus::NotAsked => ("notSent", String::new()),
        ComparedRequestStatus::Waits => ("waiting", String::new()),
        ComparedRequestStatus::Over(RequestOutcome::Done(output)) => ("done", format_kv_output(output)),
        ComparedRequestStatus::Over(RequestOutcome::Failed) => ("failed", String::new()),
        ComparedRequestStatus::Over(RequestOutcome::Unknown) => ("unknown", String::new()),
    };
    say!("why-request-state", state, output)
}
