//! Reads the log of a program that uses hashicorp/raft, such as Vault, Consul, Nomad or rqlite.
//!
//! Only changes of role name the server that logs them, and in JSON not even those. So all events of a file
//! are collected first, then attributed to a server where that is certain, and skipped otherwise. Only
//! candidates log terms and, at level DEBUG, votes.

use super::hashicorp_events::{Event, EventKind, Line, split_text};
use super::server_log::{JUMP_US, LogReader, Record, Strands};
use crate::i18n::say;
use crate::import::account::{Role, Server, What};
use crate::import::causes::{ATTEMPT, Consequence, FOLLOWS, LEADS};
use crate::import::draft::{Draft, Left, Limit};
use std::collections::{BTreeMap, BTreeSet, HashMap};

/// The most events that are kept of one file.
const EVENTS_MAX: usize = 1_000_000;

#[derive(Default)]
pub(super) struct Hashicorp {
    /// The events, grouped by program (such as Vault) and by host or container.
    sources: BTreeMap<(Option<&'static str>, String), Vec<Event>>,
    events: usize,
}

impl LogReader for Hashicorp {
    fn is_own(line: &str) -> bool {
        line.contains("\"@module\"") && line.contains("raft") || split_text(line).is_some()
    }

    fn record(&mut self, record: Record, draft: &mut Draft) {
        let Some(line) = Line::of(record) else { return draft.left_out(Left::Lines) };
        line.addresses().into_iter().for_each(|(id, address)| draft.address(id, address));
        match line.event(record.line) {
            Some(_) if self.events == EVENTS_MAX => draft.left_out(Left::Beyond(Limit::Events)),
            Some(mut event) => {
                self.events += 1;
                self.sources
                    .entry((event.product, std::mem::take(&mut event.origin)))
                    .or_default()
                    .push(event);
            }
            None => draft.left_out(Left::Details),
        }
    }

    fn end(&mut self, draft: &mut Draft) {
        let mut strands = Strands::default();
        for ((product, origin), events) in std::mem::take(&mut self.sources) {
            let writers = match events.iter().any(|event| event.address.is_some()) {
                true => named_writers(&events, draft),
                false => unnamed_writers(&events, &origin, draft),
            };

            let mut states: HashMap<Server, Writer> = HashMap::new();
            for (event, own) in events.iter().zip(writers) {
                let Some(own) = own else {
                    draft.left_out(if matches!(event.kind, EventKind::Won(None)) {
                        Left::Details
                    } else {
                        Left::Unattributed
                    });
                    continue;
                };

                let strand = strands.of(own, product, event.at_us, draft);
                let writer = states.entry(own).or_default();
                if writer.strand.replace(strand) != Some(strand) {
                    *writer = Writer { strand: Some(strand), ..Writer::default() };
                }
                for (server, what) in writer.facts(own, event, draft) {
                    draft.tell(strand, server, event.line, event.at_us, what);
                }
            }
        }
    }
}

/// Whether two lines can have been written one right after the other.
fn are_close(one: &Event, other: &Event) -> bool {
    one.at_us.zip(other.at_us).is_none_or(|(one, other)| one.abs_diff(other) <= JUMP_US.unsigned_abs())
}

/// Attributes each event to a server, in a log whose changes of role include an address.
fn named_writers(events: &[Event], draft: &mut Draft) -> Vec<Option<Server>> {
    let named: Vec<Option<Server>> =
        events.iter().map(|event| event.address.as_deref().map(|address| draft.server_at(address))).collect();
    let all: BTreeSet<Server> = crate::collections::gathered(named.iter().flatten().copied());
    let is_role = |event: &Event| {
        matches!(event.kind, EventKind::Follower | EventKind::Candidate(_) | EventKind::Leader)
    };
    let has_stranger = events.iter().any(|event| is_role(event) && event.address.is_none());
    let only = all.first().copied().filter(|_| all.len() == 1 && !has_stranger);

    let mut writers = named.clone();
    // The running candidacies: the index of each one's first event, and its term.
    let mut open: HashMap<Server, (usize, Option<u64>)> = HashMap::new();
    // For each candidacy, the election lines that can belong to no other.
    let mut claims: HashMap<usize, Vec<usize>> = HashMap::new();
    let mut leader = None;

    for (at, event) in events.iter().enumerate() {
        let next = events.get(at + 1).filter(|next| are_close(event, next)).map(|next| &next.kind);
        match (&event.kind, named[at]) {
            (kind, Some(own)) => {
                // Only the candidate's next named line confirms these lines. Without it, another server's
                // file might have begun in mid-election.
                let lines = open.remove(&own).and_then(|(begin, _)| claims.remove(&begin));
                lines.into_iter().flatten().for_each(|line| writers[line] = Some(own));
                leader.take_if(|leader| *leader == own);
                match kind {
                    EventKind::Candidate(term) => drop(open.insert(own, (at, *term))),
                    EventKind::Leader => leader = Some(own),
                    _ => {}
                }
            }
            (EventKind::Won(_), _) if open.is_empty() && matches!(next, Some(EventKind::Leader)) => {
                writers[at] = named[at + 1];
            }
            (EventKind::Stands(term, _) | EventKind::Vote(term, _) | EventKind::Won(Some(term)), _) => {
                let mut candidates = open.values().filter(|(_, own)| *own == Some(*term));
                if let (Some((begin, _)), None) = (candidates.next(), candidates.next()) {
                    claims.entry(*begin).or_default().push(at);
                }
            }
            (EventKind::Start(_), _)
                if matches!(next, Some(EventKind::Follower)) && (only.is_some() || is_alone(events, at)) =>
            {
                writers[at] = named[at + 1];
            }
            (EventKind::Cause(_, cause), _) => {
                let follows = matches!(
                    (cause.2, next),
                    (Consequence::Election, Some(EventKind::Candidate(_)))
                        | (Consequence::SteppingDown, Some(EventKind::Follower))
                );
                writers[at] = if follows { named[at + 1] } else { only };
            }
            (EventKind::Voters(_), _) => writers[at] = leader.or(only),
            _ => {}
        }
    }

    claims.into_values().flatten().for_each(|line| writers[line] = only);
    writers
}

/// Whether no other server starts or becomes a follower right around this start and the line after it.
fn is_alone(events: &[Event], at: usize) -> bool {
    let around = [at.checked_sub(1), Some(at + 2)].into_iter().filter_map(|other| events.get(other?));
    !around
        .filter(|other| are_close(other, &events[at]))
        .any(|other| matches!(other.kind, EventKind::Start(_) | EventKind::Follower))
}

/// Attributes each event to a server, in a log that names none: a jump back in time begins another server's
/// part. Refuses the file if a part can't come from a single server.
fn unnamed_writers(events: &[Event], origin: &str, draft: &mut Draft) -> Vec<Option<Server>> {
    let goes_on = |one: &Event, next: &Event| {
        one.at_us.zip(next.at_us).is_none_or(|(one, next)| next >= one.saturating_sub(JUMP_US))
    };
    let is_joined = events.chunk_by(goes_on).nth(1).is_some();
    // In joined files, the log of a new server may also begin later than the one before it ends.
    let is_same = |one: &Event, next: &Event| {
        goes_on(one, next)
            && !(is_joined && matches!(&next.kind, EventKind::Start(voters) if voters.is_empty()))
    };

    let mut writers = Vec::new();
    for (number, part) in events.chunk_by(is_same).enumerate() {
        if let Some(line) = second_writer(part) {
            draft.refusal = Some(say!("foreign-several-writers", line = line.to_string()));
        }
        let own = draft.unnamed(origin, is_joined.then_some(number + 1));
        writers.extend(part.iter().map(|_| Some(own)));
    }
    writers
}

/// Returns the first line that proves that more than one server wrote these events.
fn second_writer(events: &[Event]) -> Option<u64> {
    let mut leads = false;
    let mut own_id = None;
    let mut stood = 0;
    let found = events.iter().find(|event| match &event.kind {
        EventKind::Start(_) => {
            (leads, stood) = (false, 0);
            false
        }
        EventKind::Follower => {
            leads = false;
            false
        }
        EventKind::Candidate(term) => leads || term.is_some_and(|term| term <= stood),
        EventKind::Leader => std::mem::replace(&mut leads, true),
        EventKind::Stands(term, id) => {
            stood = *term;
            id.as_ref().is_some_and(|id| *own_id.get_or_insert(id) != id)
        }
        _ => false,
    });
    found.map(|event| event.line)
}

/// What is known of a server from its lines so far.
#[derive(Default)]
struct Writer {
    strand: Option<usize>,
    /// The server's last known term since it started.
    term: Option<u64>,
    /// The term that the server is trying to win.
    tries: Option<u64>,
    /// The term of the last election that the server started.
    stood: Option<u64>,
    won: Option<u64>,
    voters: Vec<String>,
    /// Whether the server has logged activity since it last became a follower. If so, its next return is
    /// reported even without a term.
    has_acted: bool,
}

fn remark(words: &str) -> What {
    What::Remark { text: words.into() }
}

/// The remark that a server tries to win a term.
fn attempt(term: Option<u64>) -> String {
    term.map_or(ATTEMPT.into(), |term| format!("{ATTEMPT}: term={term}"))
}

impl Writer {
    /// Returns the facts that an event implies, each with the server that it is about.
    fn facts(&mut self, own: Server, event: &Event, draft: &mut Draft) -> Vec<(Server, What)> {
        let mut facts = Vec::new();
        match &event.kind {
            EventKind::Start(voters) => {
                *self = Writer {
                    strand: self.strand,
                    voters: std::mem::take(&mut self.voters),
                    ..Writer::default()
                };
                facts.push(What::Started);
                // A log without a configuration is empty.
                facts.extend(if voters.is_empty() {
                    Some(What::LogEnd { index: 0 })
                } else {
                    self.voters(voters, draft)
                });
            }
            EventKind::Voters(voters) => facts.extend(self.voters(voters, draft)),
            EventKind::Follower => {
                self.tries = None;
                let has_acted = std::mem::take(&mut self.has_acted);
                let role = self.term.map(|term| What::Role { role: Role::Follower, term });
                facts.extend(role.or(has_acted.then(|| remark(FOLLOWS))));
            }
            EventKind::Candidate(term) => {
                let now = term.and_then(|term| term.checked_sub(1));
                // The server tries the next term without becoming a follower, so it must have entered the
                // previous one.
                if let Some(last) = self.tries.filter(|last| Some(*last) == now) {
                    facts.extend(self.has_stood(own, last, draft));
                }
                (self.tries, self.term, self.has_acted) = (*term, now, true);
                facts.extend(now.map(|term| What::Term { term }));
                facts.push(remark(&attempt(*term)));
            }
            EventKind::Cause(words, _) => {
                self.has_acted = true;
                facts.push(remark(words));
            }
            EventKind::Stands(term, id) => {
                id.iter().for_each(|id| draft.identify(own, id));
                facts.extend(self.stand(own, *term));
            }
            EventKind::Vote(term, voter) => {
                let vote = (draft.server(voter), What::Vote { term: *term, candidate: own, logs: None });
                return self
                    .has_stood(own, *term, draft)
                    .into_iter()
                    .map(|what| (own, what))
                    .chain([vote])
                    .collect();
            }
            EventKind::Won(None) => {}
            EventKind::Won(Some(term)) => facts.extend(self.win(own, *term, event, draft)),
            EventKind::Leader => match self.tries.take() {
                Some(term) => facts.extend(self.win(own, term, event, draft)),
                None => {
                    draft.left_out(Left::Terms);
                    // The server leads a later term than its last known one, so forget that.
                    (self.term, self.has_acted) = (None, true);
                    facts.push(remark(LEADS));
                }
            },
        }
        facts.into_iter().map(|what| (own, what)).collect()
    }

    fn stand(&mut self, own: Server, term: u64) -> Vec<What> {
        (self.tries, self.term) = (Some(term), Some(term));
        if self.stood.replace(term) == Some(term) {
            return Vec::new();
        }
        vec![What::Role { role: Role::Candidate, term }, What::Vote { term, candidate: own, logs: None }]
    }

    /// Records a candidacy that a later line proves. It replaces the logged attempt if there is one;
    /// otherwise its facts are returned.
    fn has_stood(&mut self, own: Server, term: u64, draft: &mut Draft) -> Vec<What> {
        let facts = self.stand(own, term);
        let confirm = |strand| !facts.is_empty() && draft.confirm(strand, &attempt(Some(term)), &facts);
        if self.strand.is_some_and(confirm) { Vec::new() } else { facts }
    }

    fn win(&mut self, own: Server, term: u64, event: &Event, draft: &mut Draft) -> Vec<What> {
        // Excerpts of one log that do not name their server are recognised by the lines that they share.
        if let Some(at_us) = event.at_us {
            draft.wrote(own, format!("won {term} at {at_us}"));
        }
        if self.won.replace(term) == Some(term) {
            return Vec::new();
        }
        let mut facts = self.has_stood(own, term, draft);
        facts.push(What::Role { role: Role::Leader, term });
        facts
    }

    /// Returns a fact for the configuration, if it has changed.
    fn voters(&mut self, voters: &[String], draft: &mut Draft) -> Option<What> {
        (self.voters != voters).then(|| {
            self.voters = voters.into();
            What::Voters { voters: voters.iter().map(|id| draft.server(id)).collect() }
        })
    }
}
