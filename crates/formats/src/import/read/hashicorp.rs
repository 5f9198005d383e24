//! The log of a program that uses hashicorp/raft, such as Consul, Nomad or Vault, as text or as JSON.
//!
//! The sentences are those of `raft.go` in hashicorp/raft, written by hashicorp/go-hclog; seen with 1.1.2. Votes are told by
//! candidates, at level DEBUG; a voter says nothing unless it refuses.

use super::lines::LineReader;
use crate::import::account::{Role, Server, What};
use crate::import::clock::moment;
use crate::import::draft::{Draft, Left, StrandId};
use serde_json::Value;

#[derive(Default)]
pub(super) struct Hashicorp {
    own: Option<(StrandId, Server)>,
    /// The last term in which the server stood for election.
    term: u64,
}

/// A line taken apart: its sentence and its fields.
struct Said {
    at_us: Option<i64>,
    sentence: String,
    fields: Vec<(String, String)>,
}

impl LineReader for Hashicorp {
    fn line(&mut self, line: &str, number: u64, draft: &mut Draft) {
        let said = if line.trim_start().starts_with('{') { of_json(line) } else { of_text(line) };
        let Some(said) = said else { return draft.left_out(Left::Lines) };
        if self.tell(&said, number, draft).is_none() {
            draft.left_out(Left::Details);
        }
    }
}

/// `2026-12-18T18:45:24.741Z [INFO]  raft: entering candidate state: node="Node at 127.0.0.1:1 [Candidate]" term=2`
fn of_text(line: &str) -> Option<Said> {
    let (time, rest) = line.split_once(" [")?;
    let (module, rest) = rest.split_once("] ")?.1.trim_start().split_once(": ")?;
    if module != "raft" && !module.ends_with(".raft") {
        return None;
    }
    // The fields begin with the first name before an equals sign.
    let names_at =
        rest.find('=').map_or(rest.len(), |equals| rest[..equals].rfind(' ').map_or(0, |space| space + 1));
    let (sentence, mut fields_left) = rest.split_at(names_at);
    let mut fields = Vec::new();
    while let Some((name, value)) = fields_left.split_once('=') {
        let (value, after) = match value.strip_prefix('"') {
            Some(quoted) => quoted.split_once('"').unwrap_or((quoted, "")),
            None => value.split_once(' ').unwrap_or((value, "")),
        };
        fields.push((name.trim().into(), value.into()));
        fields_left = after;
    }
    Some(Said { at_us: moment(time.trim()), sentence: sentence.trim().trim_end_matches(':').into(), fields })
}

fn of_json(line: &str) -> Option<Said> {
    let Value::Object(line) = serde_json::from_str(line).ok()? else { return None };
    let text = |name: &str| line.get(name).and_then(Value::as_str);
    text("@module").filter(|module| *module == "raft" || module.ends_with(".raft"))?;
    let field = |(name, value): (&String, &Value)| {
        (name.clone(), value.as_str().map_or_else(|| value.to_string(), String::from))
    };
    let fields = line.iter().map(field).collect();
    Some(Said { at_us: text("@timestamp").and_then(moment), sentence: text("@message")?.into(), fields })
}

impl Said {
    fn field(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|(other, _)| other == name).map(|(_, value)| value.as_str())
    }

    fn term(&self) -> Option<u64> {
        self.field("term")?.parse().ok()
    }
}

impl Hashicorp {
    /// Tells what a sentence says; nothing if that is nothing that an account holds.
    fn tell(&mut self, said: &Said, at: u64, draft: &mut Draft) -> Option<()> {
        // "Node at 127.0.0.1:8300 [Candidate]"; in JSON there is nothing but the server's own vote.
        let node = ["node", "follower", "leader"]
            .into_iter()
            .find_map(|name| said.field(name)?.strip_prefix("Node at "));
        let stands = match said.sentence.as_str() {
            "voting for self" => said.field("id"),
            // A candidate counts its own vote first.
            "vote granted" if said.field("tally") == Some("1") => said.field("from"),
            _ => None,
        };
        if let (Some(id), None) = (node.and_then(|node| node.split(' ').next()).or(stands), self.own) {
            let own = draft.server(id);
            self.own = Some((draft.strand(None, Some(own), said.at_us.unwrap_or_default()), own));
        }
        let (strand, own) = self.own?;
        if let Some(id) = stands {
            draft.also(own, id);
            let term = said.term()?;
            if term > self.term {
                self.term = term;
                draft.tell(strand, own, at, said.at_us, What::Role { role: Role::Candidate, term });
                draft.tell(strand, own, at, said.at_us, What::Vote { term, candidate: own, logs: None });
            }
            return Some(());
        }
        let (server, what) = match said.sentence.as_str() {
            "entering follower state" => (own, What::Role { role: Role::Follower, term: self.term }),
            "entering leader state" => (own, What::Role { role: Role::Leader, term: self.term }),
            "vote granted" => (
                draft.server(said.field("from")?),
                What::Vote { term: said.term()?, candidate: own, logs: None },
            ),
            sentence if sentence.starts_with("rejecting vote request") && self.term > 0 => {
                let candidate = draft.server(said.field("candidate").or(said.field("from"))?);
                (own, What::Refused { term: self.term, candidate })
            }
            "asking for vote" => {
                let peer = draft.server(said.field("from")?);
                draft.also(peer, said.field("address")?);
                return Some(());
            }
            // What else it says has no term of its own, or one that may never come: "entering candidate state" stands before a PreVote.
            _ => return None,
        };
        draft.tell(strand, server, at, said.at_us, what);
        Some(())
    }
}
