//! Reads the log of a program that uses hashicorp/raft, such as Vault, Consul, Nomad or rqlite.
//!
//! Only changes of role name the server that logs them, and in JSON not even those. So all events of a file
//! are collected first, then attributed to a server where that is certain, and skipped otherwise. Only
//! candidates log terms and, at level DEBUG, votes.

use super::hashicorp_events::{HashicorpEvent, HashicorpEventKind, HashicorpLogLine, split_text};
use super::server_log_preprocessor::{FactSequencesByServer, JUMP_US, ServerLogLine, ServerLogParser};
use crate::import::cluster_log::{ImportedRole, LogFactKind, ServerIndex};
use crate::import::election_causes::{
    ENTERING_CANDIDATE, ENTERING_FOLLOWER, ENTERING_LEADER, ExpectedEventAfterCause, UPDATING_LEADER,
    find_higher_term,
};
use crate::import::parsed_file_contents::{ImportLimit, ImportedFileFacts, SkipReason};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use wavetank_base::i18n::say;

/// The most events that are kept of one file.
const EVENTS_MAX: usize = 1_000_000;

#[derive(Default)]
pub(super) struct HashicorpLogReader {
    /// The events, grouped by program (such as Vault) and by host or container.
    sources: BTreeMap<(Option<&'static str>, String), Vec<HashicorpEvent>>,
    events: usize,
    highest_term: Option<u64>,
}

impl ServerLogParser for HashicorpLogReader {
    fn is_own(line: &str) -> bool {
        line.contains("\"@module\"") && line.contains("raft") || split_text(line).is_some()
    }

    fn record(&mut self, record: ServerLogLine, draft: &mut ImportedFileFacts) {
        let Some(line) = HashicorpLogLine::of(record, self.highest_term) else {
            return draft.count_skipped(SkipReason::Lines);
        };
        self.highest_term = self.highest_term.max(line.term());
        line.addresses().into_iter().for_each(|(id, address)| draft.add_address(id, address));
        match line.event(record.line) {
            Some(_) if self.events == EVENTS_MAX => {
                draft.count_skipped(SkipReason::Beyond(ImportLimit::Events))
            }
            Some(mut event) => {
                self.events += 1;
                self.sources
                    .entry((event.product, std::mem::take(&mut event.origin)))
                    .or_default()
                    .push(event);
            }
            None => draft.count_skipped(SkipReason::Details),
        }
    }

    fn end(&mut self, draft: &mut ImportedFileFacts) {
        let mut strands = FactSequencesByServer::default();
        for ((product, origin), events) in std::mem::take(&mut self.sources) {
            let writers = match events.iter().any(|event| event.address.is_some()) {
                true => named_writers(&events, draft),
                false => unnamed_writers(&events, &origin, draft),
            };

            let mut states: HashMap<ServerIndex, HashicorpServerState> = HashMap::new();
            for (event, own) in events.iter().zip(writers) {
                let Some(own) = own else {
                    draft.count_skipped(if matches!(event.kind, HashicorpEventKind::Won(None)) {
                        SkipReason::Details
                    } else {
                        SkipReason::Unattributed
                    });
                    continue;
                };

                let strand = strands.sequence_for(own, product, event.at_us, draft);
                let writer = states.entry(own).or_default();
                if writer.sequence.replace(strand) != Some(strand) {
                    *writer =
                        HashicorpServerState { sequence: Some(strand), ..HashicorpServerState::default() };
                }
                for (server, what) in writer.implied_facts(own, event, draft) {
                    draft.add_fact(strand, server, event.line, event.at_us, what);
                }
            }
        }
    }
}

/// Whether two lines can have been written one right after the other.
fn are_close(one: &HashicorpEvent, other: &HashicorpEvent) -> bool {
    one.at_us.zip(other.at_us).is_none_or(|(one, other)| one.abs_diff(other) <= JUMP_US.unsigned_abs())
}

/// Attributes each event to a server, in a log whose changes of role include an address.
fn named_writers(events: &[HashicorpEvent], draft: &mut ImportedFileFacts) -> Vec<Option<ServerIndex>> {
    let named: Vec<Option<ServerIndex>> =
        events.iter().map(|event| event.address.as_deref().map(|address| draft.server_at(address))).collect();
    let all: BTreeSet<ServerIndex> =
        wavetank_base::collections::collect_by_insertion(named.iter().flatten().copied());
    let is_role = |event: &HashicorpEvent| {
        matches!(
            event.kind,
            HashicorpEventKind::Follower(_) | HashicorpEventKind::Candidate(_) | HashicorpEventKind::Leader
        )
    };
    let has_stranger = events.iter().any(|event| is_role(event) && event.address.is_none());
    let only = all.first().copied().filter(|_| all.len() == 1 && !has_stranger);

    let mut writers = named.clone();
    // The running candidacies: the index of each one's first event, and its term.
    let mut open: HashMap<ServerIndex, (usize, Option<u64>)> = HashMap::new();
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
                    HashicorpEventKind::Candidate(term) => drop(open.insert(own, (at, *term))),
                    HashicorpEventKind::Leader => leader = Some(own),
                    _ => {}
                }
            }
            (HashicorpEventKind::Won(_), _)
                if open.is_empty() && matches!(next, Some(HashicorpEventKind::Leader)) =>
            {
                writers[at] = named[at + 1];
            }
            (
                HashicorpEventKind::StartsElection(term, _)
                | HashicorpEventKind::Vote(term, _)
                | HashicorpEventKind::Won(Some(term)),
                _,
            ) => {
                let mut candidates = open.values().filter(|(_, own)| *own == Some(*term));
                if let (Some((begin, _)), None) = (candidates.next(), candidates.next()) {
                    claims.entry(*begin).or_default().push(at);
                }
            }
            (HashicorpEventKind::Start(_), _)
                if matches!(next, Some(HashicorpEventKind::Follower(_)))
                    && (only.is_some() || is_alone(events, at)) =>
            {
                writers[at] = named[at + 1];
            }
            (HashicorpEventKind::Cause(_, cause), _) => {
                let follows = matches!(
                    (cause.2, next),
                    (ExpectedEventAfterCause::Election, Some(HashicorpEventKind::Candidate(_)))
                        | (ExpectedEventAfterCause::SteppingDown, Some(HashicorpEventKind::Follower(_)))
                );
                writers[at] = if follows { named[at + 1] } else { only };
            }
            (HashicorpEventKind::Voters(_), _) => writers[at] = leader.or(only),
            _ => {}
        }
    }

    claims.into_values().flatten().for_each(|line| writers[line] = only);
    writers
}

/// Whether no other server starts or becomes a follower right around this start and the line after it.
fn is_alone(events: &[HashicorpEvent], at: usize) -> bool {
    let around = [at.checked_sub(1), Some(at + 2)].into_iter().filter_map(|other| events.get(other?));
    !around
        .filter(|other| are_close(other, &events[at]))
        .any(|other| matches!(other.kind, HashicorpEventKind::Start(_) | HashicorpEventKind::Follower(_)))
}

/// Attributes each event to a server, in a log that names none: a jump back in time begins another server's
/// part. Refuses the file if a part can't come from a single server.
fn unnamed_writers(
    events: &[HashicorpEvent],
    origin: &str,
    draft: &mut ImportedFileFacts,
) -> Vec<Option<ServerIndex>> {
    let goes_on = |one: &HashicorpEvent, next: &HashicorpEvent| {
        one.at_us.zip(next.at_us).is_none_or(|(one, next)| next >= one.saturating_sub(JUMP_US))
    };
    let is_joined = events.chunk_by(goes_on).nth(1).is_some();
    // In joined files, the log of a new server may also begin later than the one before it ends.
    let is_same = |one: &HashicorpEvent, next: &HashicorpEvent| {
        goes_on(one, next)
            && !(is_joined && matches!(&next.kind, HashicorpEventKind::Start(voters) if voters.is_empty()))
    };

    let mut writers = Vec::new();
    for (number, part) in events.chunk_by(is_same).enumerate() {
        if let Some(line) = second_writer(part) {
            draft.refusal = Some(say!("foreign-several-writers", line = line.to_string()));
        }
        let own = draft.unnamed_server(origin, is_joined.then_some(number + 1));
        writers.extend(part.iter().map(|_| Some(own)));
    }
    writers
}

/// Returns the first line that proves that more than one server wrote these events.
fn second_writer(events: &[HashicorpEvent]) -> Option<u64> {
    let mut leads = false;
    let mut own_id = None;
    let mut stood = 0;
    let found = events.iter().find(|event| match &event.kind {
        HashicorpEventKind::Start(_) => {
            (leads, stood) = (false, 0);
            false
        }
        HashicorpEventKind::Follower(_) => {
            leads = false;
            false
        }
        HashicorpEventKind::Candidate(term) => leads || term.is_some_and(|term| term <= stood),
        HashicorpEventKind::Leader => std::mem::replace(&mut leads, true),
        HashicorpEventKind::StartsElection(term, id) => {
            stood = *term;
            id.as_ref().is_some_and(|id| *own_id.get_or_insert(id) != id)
        }
        _ => false,
    });
    found.map(|event| event.line)
}

/// What is known of a server from its lines so far.
#[derive(Default)]
struct HashicorpServerState {
    sequence: Option<usize>,
    /// The server's last known term since it started.
    term: Option<u64>,
    /// The term that the server is trying to win.
    attempted_term: Option<u64>,
    /// The term of the last election that the server started.
    candidate_term: Option<u64>,
    won: Option<u64>,
    voters: Vec<String>,
    /// Whether the server has logged activity since it last became a follower. If so, its next return is
    /// reported even without a term.
    has_acted: bool,
}

fn remark(words: &str) -> LogFactKind {
    LogFactKind::Remark { text: words.into() }
}

/// The remark that a server tries to win a term.
fn election_attempt_remark(term: Option<u64>) -> String {
    term.map_or(ENTERING_CANDIDATE.into(), |term| format!("{ENTERING_CANDIDATE}: term={term}"))
}

impl HashicorpServerState {
    /// Returns the facts that an event implies, each with the server that it is about.
    fn implied_facts(
        &mut self,
        own: ServerIndex,
        event: &HashicorpEvent,
        draft: &mut ImportedFileFacts,
    ) -> Vec<(ServerIndex, LogFactKind)> {
        let mut facts = Vec::new();
        match &event.kind {
            HashicorpEventKind::Start(voters) => {
                *self = HashicorpServerState {
                    sequence: self.sequence,
                    voters: std::mem::take(&mut self.voters),
                    ..HashicorpServerState::default()
                };
                facts.push(LogFactKind::Started);
                // A log without a configuration is empty.
                facts.extend(if voters.is_empty() {
                    Some(LogFactKind::LogEnd { index: 0 })
                } else {
                    self.configuration_fact(voters, draft)
                });
            }
            HashicorpEventKind::Voters(voters) => facts.extend(self.configuration_fact(voters, draft)),
            HashicorpEventKind::Follower(leader) => {
                self.attempted_term = None;
                let has_acted = std::mem::take(&mut self.has_acted);
                let role = self.term.map(|term| LogFactKind::Role { role: ImportedRole::Follower, term });
                facts.extend(role.or(has_acted.then(|| remark(ENTERING_FOLLOWER))));
                facts.extend(leader.iter().map(|leader| remark(&format!("{UPDATING_LEADER}{leader}"))));
            }
            HashicorpEventKind::Candidate(term) => {
                let now = term.and_then(|term| term.checked_sub(1));
                // The server tries the next term without becoming a follower, so it must have entered the
                // previous one.
                if let Some(last) = self.attempted_term.filter(|last| Some(*last) == now) {
                    facts.extend(self.confirm_candidacy(own, last, draft));
                }
                (self.attempted_term, self.term, self.has_acted) = (*term, now, true);
                facts.extend(now.map(|term| LogFactKind::Term { term }));
                match *term {
                    // Without PreVote, the server enters the term at once.
                    Some(term) if event.has_old_wording => facts.extend(self.become_candidate(own, term)),
                    _ => facts.push(remark(&election_attempt_remark(*term))),
                }
            }
            HashicorpEventKind::Cause(words, _) => {
                self.has_acted = true;
                self.term = find_higher_term(words).and_then(|term| term.parse().ok()).or(self.term);
                facts.push(remark(words));
            }
            HashicorpEventKind::StartsElection(term, id) => {
                id.iter().for_each(|id| draft.set_server_id(own, id));
                facts.extend(self.become_candidate(own, *term));
            }
            HashicorpEventKind::Vote(term, voter) => {
                let vote = (
                    draft.get_or_add_server(voter),
                    LogFactKind::Vote { term: *term, candidate: own, logs: None },
                );
                return self
                    .confirm_candidacy(own, *term, draft)
                    .into_iter()
                    .map(|what| (own, what))
                    .chain([vote])
                    .collect();
            }
            HashicorpEventKind::Won(None) => {}
            HashicorpEventKind::Won(Some(term)) => facts.extend(self.win(own, *term, event, draft)),
            HashicorpEventKind::Leader => match self.attempted_term.take() {
                Some(term) => facts.extend(self.win(own, term, event, draft)),
                None => {
                    draft.count_skipped(SkipReason::Terms);
                    // The server leads a later term than its last known one, so forget that.
                    (self.term, self.has_acted) = (None, true);
                    facts.push(remark(ENTERING_LEADER));
                }
            },
        }
        facts.into_iter().map(|what| (own, what)).collect()
    }

    fn become_candidate(&mut self, own: ServerIndex, term: u64) -> Vec<LogFactKind> {
        (self.attempted_term, self.term) = (Some(term), Some(term));
        if self.candidate_term.replace(term) == Some(term) {
            return Vec::new();
        }
        vec![
            LogFactKind::Role { role: ImportedRole::Candidate, term },
            LogFactKind::Vote { term, candidate: own, logs: None },
        ]
    }

    /// Records a candidacy that a later line proves. It replaces the logged attempt if there is one;
    /// otherwise its facts are returned.
    fn confirm_candidacy(
        &mut self,
        own: ServerIndex,
        term: u64,
        draft: &mut ImportedFileFacts,
    ) -> Vec<LogFactKind> {
        let facts = self.become_candidate(own, term);
        let confirm = |strand| {
            !facts.is_empty() && draft.replace_remark(strand, &election_attempt_remark(Some(term)), &facts)
        };
        if self.sequence.is_some_and(confirm) { Vec::new() } else { facts }
    }

    fn win(
        &mut self,
        own: ServerIndex,
        term: u64,
        event: &HashicorpEvent,
        draft: &mut ImportedFileFacts,
    ) -> Vec<LogFactKind> {
        // Excerpts of one log that do not name their server are recognised by the lines that they share.
        if let Some(at_us) = event.at_us {
            draft.add_identifying_line(own, format!("won {term} at {at_us}"));
        }
        if self.won.replace(term) == Some(term) {
            return Vec::new();
        }
        let mut facts = self.confirm_candidacy(own, term, draft);
        facts.push(LogFactKind::Role { role: ImportedRole::Leader, term });
        facts
    }

    /// Returns a fact for the configuration, if it has changed.
    fn configuration_fact(
        &mut self,
        voters: &[String],
        draft: &mut ImportedFileFacts,
    ) -> Option<LogFactKind> {
        (self.voters != voters).then(|| {
            self.voters = voters.into();
            LogFactKind::Voters { voters: voters.iter().map(|id| draft.get_or_add_server(id)).collect() }
        })
    }
}
