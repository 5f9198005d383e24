//! Sentences for the differences between the final states of two runs.

use super::words::{request, result, short};
use crate::i18n::{Arg, Said, say};
use crate::raft::{ReadMode, RoleName, ServerId, Term};
use crate::sim::{Outcome, notation};
use crate::timeline::compare::{Difference, Is, Knows, Pair};

/// Describes a difference between the two runs called `names`.
#[must_use]
pub fn difference(difference: &Difference, names: Pair<&str>) -> String {
    told(difference, names).into()
}

fn told(difference: &Difference, [a, b]: Pair<&str>) -> Said {
    match difference {
        Difference::Length([(end_a, events_a), (end_b, events_b)]) => {
            let [end_a, end_b] = [end_a, end_b].map(|us| Arg::Time(*us));
            say!("why-differs-length", a, end_a, events_a = *events_a, b, end_b, events_b = *events_b)
        }
        Difference::Leader(term, two) => {
            let [one, other] = two.map(leader);
            say!("why-differs-leader", term = *term, one, a, other, b)
        }
        Difference::Server(server, two) => {
            let [one, other] = two.map(is);
            say!("why-differs-server", server = *server, one, a, other, b)
        }
        Difference::Log(server, index, [one, other]) => {
            let [one, other] = [one, other].map(|(terms, count)| log(terms, *count));
            say!("why-differs-log", index = *index, server = *server, one, a, other, b)
        }
        Difference::Commit(server, [one, other]) => {
            say!("why-differs-commit", server = *server, one = *one, a, other = *other, b)
        }
        Difference::Value(key, two) => {
            let [one, other] = two.each_ref().map(|value| match value {
                Some(value) => say!("why-value", value = short(value)),
                None => say!("why-no-value"),
            });
            say!("why-differs-value", single = key.is_empty(), key = short(key), one, a, other, b)
        }
        Difference::Request(client, serial, op, two) => {
            let [one, other] = two.each_ref().map(knows);
            let request = request(op, ReadMode::Log);
            say!("why-differs-request", client = *client, request, serial = *serial, one, a, other, b)
        }
        Difference::Broken(property, two) => {
            let [one, other] = two.map(|at| {
                say!("why-property-state", violated = at.is_some(), at = Arg::Moment(at.unwrap_or_default()))
            });
            say!("why-differs-property", property = property.to_string(), one, a, other, b)
        }
        Difference::More(count) => say!("why-differs-more", count = *count),
    }
}

fn leader(server: Option<ServerId>) -> Arg {
    server.map_or_else(|| say!("why-nobody").into(), Arg::from)
}

fn is(server: Option<Is>) -> Said {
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
fn log(terms: &[Term], count: u64) -> Said {
    if count == 0 {
        return say!("why-no-entries");
    }
    let more = count.saturating_sub(terms.len() as u64);
    say!("why-log-terms", one = count == 1, more, terms = notation::write_terms(terms))
}

fn knows(knows: &Knows) -> Said {
    let (state, output) = match knows {
        Knows::NotAsked => ("notSent", String::new()),
        Knows::Waits => ("waiting", String::new()),
        Knows::Over(Outcome::Done(output)) => ("done", result(output)),
        Knows::Over(Outcome::Failed) => ("failed", String::new()),
        Knows::Over(Outcome::Unknown) => ("unknown", String::new()),
    };
    say!("why-request-state", state, output)
}
