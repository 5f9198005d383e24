//! Exports a run in Apalache's Informal Trace Format (ITF; ADR 15 of github.com/apalache-mc/apalache). Each
//! state has the variables of Ongaro's `raft.tla`, and is written whenever one of them changes.
//!
//! `messages` and the proof's history variables are left out. nextIndex and matchIndex have their initial
//! values on all servers but leaders.
//!
//! The same states in TLC's own JSON, as `-dumpTrace json` writes them (`_JsonTrace.tla` in tlaplus/tlaplus), are for modules that
//! read them with `JsonDeserialize`.

use super::{ReplayListener, ReplayedEvent};
use serde_json::{Value, json};
use std::io::{self, Write};
use wavetank_base::i18n::say;
use wavetank_raft::{Entry, Payload, Role, RoleName, ServerId, ServerSet};
use wavetank_sim::kv::KvCommand;
use wavetank_sim::{EventId, Server, ServerSummary, World};
use wavetank_timeline::Recording;

/// The variables of `raft.tla`, in the order of their declaration.
const VARIABLES: [&str; 9] = [
    "currentTerm",
    "state",
    "votedFor",
    "log",
    "commitIndex",
    "votesResponded",
    "votesGranted",
    "nextIndex",
    "matchIndex",
];

/// How many of [`VARIABLES`] every server has. The rest belong to candidates and leaders.
const COMMON_VARIABLES: usize = 5;

/// The JSON notation for TLA+ values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TlaJsonNotation {
    /// Apalache's Informal Trace Format.
    Itf,
    /// TLC's notation, in which sets and functions look like sequences and records.
    Tlc,
}

/// Streams the states of a replayed run as TLA+ variables.
#[derive(Debug)]
pub struct ItfExporter<W> {
    out: W,
    notation: TlaJsonNotation,
    states: u64,
    /// Each server's last summary, and its values in the order of [`VARIABLES`].
    servers: Vec<(ServerSummary, [Value; 9])>,
}

impl<W: Write> ItfExporter<W> {
    /// Creates an exporter that writes to `out`.
    pub fn new(out: W, notation: TlaJsonNotation) -> ItfExporter<W> {
        ItfExporter { out, notation, states: 0, servers: Vec::new() }
    }

    fn write_state(&mut self, after: Option<EventId>, at_us: u64) -> io::Result<()> {
        if self.states > 0 {
            self.out.write_all(b",\n")?;
        }
        if self.notation == TlaJsonNotation::Tlc {
            return self.write_tlc_state();
        }

        let meta = json!({ "index": self.states, "event": after, "atUs": at_us });
        write!(self.out, "{{\"#meta\":{meta}")?;
        for (place, name) in VARIABLES.iter().enumerate() {
            let pairs: Vec<String> = ServerId::first(self.servers.len() as u8)
                .zip(&self.servers)
                .map(|(id, (_, values))| format!("[\"{id}\",{}]", values[place]))
                .collect();
            write!(self.out, ",\"{name}\":{{\"#map\":[{}]}}", pairs.join(","))?;
        }
        self.states += 1;
        self.out.write_all(b"}")
    }

    /// Writes the current state in TLC's notation, which numbers states from 1.
    fn write_tlc_state(&mut self) -> io::Result<()> {
        self.states += 1;
        let of_all = |place: usize| -> Value {
            let servers = ServerId::first(self.servers.len() as u8).zip(&self.servers);
            servers.map(|(id, (_, values))| (id.to_string(), to_tlc_notation(&values[place]))).collect()
        };
        let variables: Value =
            VARIABLES.iter().enumerate().map(|(place, name)| (name.to_string(), of_all(place))).collect();
        write!(self.out, "[{},{variables}]", self.states)
    }

    /// Updates the variables from `world`. Returns whether any changed.
    fn update_variables(&mut self, world: &World) -> bool {
        let mut changed = false;
        for server in world.servers() {
            let summary = server.summary();
            match self.servers.get_mut(server.node.id().slot()) {
                None => self.servers.push((summary, values(server, world))),
                Some(known) if known.0 != summary => {
                    let now = values(server, world);
                    if now == known.1 {
                        known.0 = summary;
                        continue;
                    }
                    *known = (summary, now);
                }
                // Votes and progress change without the summary. The log doesn't, and may be long.
                Some((_, known)) if summary.role != RoleName::Follower => {
                    let now = role_values(server, world);
                    if known[COMMON_VARIABLES..] == now {
                        continue;
                    }
                    known[COMMON_VARIABLES..].clone_from_slice(&now);
                }
                Some(_) => continue,
            }
            changed = true;
        }
        changed
    }
}

fn number(number: u64) -> Value {
    json!({ "#bigint": number.to_string() })
}

fn set(servers: ServerSet) -> Value {
    json!({ "#set": servers.iter().map(|id| id.to_string()).collect::<Vec<_>>() })
}

/// Converts an ITF value to TLC's notation.
fn to_tlc_notation(value: &Value) -> Value {
    let Value::Object(fields) = value else {
        return value
            .as_array()
            .map_or_else(|| value.clone(), |items| items.iter().map(to_tlc_notation).collect());
    };
    match fields.iter().next().map(|(name, value)| (name.as_str(), value)) {
        Some(("#bigint", Value::String(digits))) => digits.parse::<u64>().map_or(Value::Null, Value::from),
        Some(("#set", items)) => to_tlc_notation(items),
        Some(("#map", Value::Array(pairs))) => {
            let pair =
                |pair: &Value| Some((pair.get(0)?.as_str()?.to_string(), to_tlc_notation(pair.get(1)?)));
            pairs.iter().filter_map(pair).collect()
        }
        _ => fields.iter().map(|(name, value)| (name.clone(), to_tlc_notation(value))).collect(),
    }
}

fn entry(entry: &Entry) -> Value {
    let value = match &entry.payload {
        Payload::Noop => say!("format-noop").to_string(),
        Payload::Configuration(configuration) => configuration.said().to_string(),
        Payload::Command(bytes) => {
            KvCommand::decode(bytes).map_or_else(String::new, |command| command.op.to_string())
        }
    };
    json!({ "term": number(entry.term.0), "value": value })
}

fn values(server: &Server, world: &World) -> [Value; 9] {
    let node = &server.node;
    let role = match node.role().name() {
        RoleName::Leader => "Leader",
        RoleName::Candidate => "Candidate",
        // The specification has no PreVote, so a pre-candidate counts as a follower.
        RoleName::Follower | RoleName::PreCandidate => "Follower",
    };
    let [responded, granted, next, matched] = role_values(server, world);

    [
        number(node.term().0),
        role.into(),
        node.voted_for().map_or("Nil".into(), |id| id.to_string()).into(),
        node.log().iter().map(entry).collect::<Vec<_>>().into(),
        number(node.commit().0),
        responded,
        granted,
        next,
        matched,
    ]
}

/// Returns the variables of a candidate and of a leader.
fn role_values(server: &Server, world: &World) -> [Value; 4] {
    let node = &server.node;
    let (responded, granted) = match node.role() {
        Role::Candidate { granted, refused, .. } => (granted.or(*refused), *granted),
        _ => (ServerSet::default(), ServerSet::default()),
    };
    let of_all = |value: &dyn Fn(ServerId) -> u64| {
        let pairs: Vec<Value> = world.ids().map(|id| json!([id.to_string(), number(value(id))])).collect();
        json!({ "#map": pairs })
    };
    let progress = |id| node.progress(id).filter(|_| node.is_leader());

    [
        set(responded),
        set(granted),
        of_all(&|id| progress(id).map_or(1, |far| far.next.0)),
        of_all(&|id| progress(id).map_or(0, |far| far.matched.0)),
    ]
}

impl<W: Write> ReplayListener for ItfExporter<W> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, _: &Recording, world: &World) -> io::Result<()> {
        if self.notation == TlaJsonNotation::Tlc {
            // The list of actions stays empty, since Wavetank's events have no TLA+ names.
            self.out.write_all(b"{\"counterexample\":{\"action\":[],\"state\":[\n")?;
            self.update_variables(world);
            return self.write_state(None, 0);
        }

        let meta = json!({
            "format": "ITF",
            "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
            "source": "Wavetank",
            "description": say!("format-itf-note").to_string(),
        });
        write!(
            self.out,
            "{{\"#meta\":{meta},\n\"params\":[],\"vars\":{},\n\"states\":[\n",
            json!(VARIABLES)
        )?;
        self.update_variables(world);
        self.write_state(None, 0)
    }

    fn hear(&mut self, ReplayedEvent { world, event, .. }: ReplayedEvent) -> io::Result<()> {
        if self.update_variables(world) { self.write_state(Some(event.id), event.at_us) } else { Ok(()) }
    }

    fn end(&mut self, _: &World) -> io::Result<()> {
        match self.notation {
            TlaJsonNotation::Itf => self.out.write_all(b"\n]}\n"),
            TlaJsonNotation::Tlc => writeln!(self.out, "\n]}},\"vars\":{}}}", json!(VARIABLES)),
        }
    }
}
