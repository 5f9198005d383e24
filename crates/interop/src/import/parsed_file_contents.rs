//! Collects the facts, server names and damage that a reader finds in one file, within limits on memory.

use super::cluster_log::{
    FileDamage, ImportedLogFormat, LogFact, LogFactKind, ServerIndex, SkippedInputCount,
};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use wavetank_base::collections;
use wavetank_base::i18n::{LocalizedText, say};

/// The most bytes that the facts of one file take: 4,000,000 facts, if none has a text or a list.
const FACT_BYTES_MAX: usize = 256_000_000;
/// The most names of servers in one file, and the longest name in bytes.
const NAMES_MAX: usize = 1024;
const NAME_MAX: usize = 1024;
/// The maximum number of fact sequences in one file. Merging scans all sequences for each fact.
const SEQUENCES_MAX: usize = 256;
/// The maximum number of damaged places recorded for one file.
const DAMAGE_MAX: usize = 100;

/// The number of recent facts that [`ImportedFileFacts::replace_remark`] searches for a remark.
const REMARK_LOOKBACK: usize = 1000;

/// A placeholder for the file's name, within the name of an anonymous server. Decoded text never contains
/// NUL.
const FILE_NAME_PLACEHOLDER: char = '\0';
/// Configuration changes within this many microseconds are reported as one.
const CHANGE_US: i64 = 1_000_000;

/// An index into [`ImportedFileFacts::sequences`].
pub(super) type FactSequenceId = usize;

/// Facts of one cluster whose order is certain, such as one server's lines in a log.
#[derive(Clone, Debug)]
pub(super) struct LogFactSequence {
    /// The cluster's name, where the file has one.
    pub(super) cluster: Option<String>,
    /// The server that wrote these facts, if it was a single one.
    pub(super) owner: Option<ServerIndex>,
    /// The start, in a unit that depends on the format. Two sequences of one server with the same start are
    /// copies of one file, taken at different times. Otherwise one continues the other.
    pub(super) start_position: i64,
    pub(super) facts: Vec<LogFact>,
    /// The last reported voters. A change waits in `new_voters`, because a restarting server logs its
    /// configuration one member at a time.
    voters: Vec<ServerIndex>,
    new_voters: Option<(u64, Option<i64>, Vec<ServerIndex>)>,
    /// Whether the server has restarted and not yet logged its whole configuration.
    rebuilding: bool,
}

/// A server's names in a file.
#[derive(Clone, Debug, Default)]
pub(super) struct ServerAliases {
    /// All names by which systems know it; two servers that share one are the same.
    pub(super) ids: Vec<String>,
    /// The name given by the operator.
    pub(super) label: Option<String>,
    /// Whether the server never identifies itself in the file.
    is_unnamed: bool,
}

/// Why a line or record was skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SkipReason {
    /// Lines that are not about Raft.
    Lines,
    /// Lines or records about Raft that yield no fact.
    Details,
    /// Answers to vote requests whose term can't be known.
    Answers,
    /// Lines that can't be attributed to a single server.
    Unattributed,
    /// Lines in which a server becomes the leader of a term that is not known.
    Terms,
    /// Variables of a TLA+ specification that the importer does not use.
    Variables,
    /// Client operations, which are imported separately as a history.
    Operations,
    /// Input beyond a size limit. It may hide a violation.
    Beyond(ImportLimit),
}

/// A size limit on one imported file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ImportLimit {
    Facts,
    Names,
    Strands,
    LineLength,
    Reversed,
    Events,
    Records,
}

/// The facts and diagnostics that a reader has extracted from one file so far.
#[derive(Debug)]
pub(super) struct ImportedFileFacts {
    pub(super) system: ImportedLogFormat,
    pub(super) servers: Vec<ServerAliases>,
    known: HashMap<String, ServerIndex>,
    pub(super) sequences: Vec<LogFactSequence>,
    skipped: BTreeMap<SkipReason, u64>,
    pub(super) damage: Vec<FileDamage>,
    /// The IDs that the file has seen at each address.
    pub(super) addresses: BTreeMap<String, BTreeSet<String>>,
    /// Why the whole file can't be read.
    pub(super) refusal: Option<LocalizedText>,
    fact_bytes: usize,
    names: usize,
    /// The limit that was reached. The rest of the file is only counted.
    limit_reached: Option<ImportLimit>,
}

impl ImportedFileFacts {
    pub(super) fn new(system: ImportedLogFormat) -> ImportedFileFacts {
        ImportedFileFacts {
            system,
            servers: Vec::new(),
            known: HashMap::new(),
            sequences: Vec::new(),
            skipped: BTreeMap::new(),
            damage: Vec::new(),
            addresses: BTreeMap::new(),
            refusal: None,
            fact_bytes: 0,
            names: 0,
            limit_reached: None,
        }
    }

    /// Returns the server with this ID, and adds it if it is new.
    pub(super) fn get_or_add_server(&mut self, id: &str) -> ServerIndex {
        if let Some(known) = self.known.get(id) {
            return *known;
        }
        if !self.admit_server_name(id) && !self.servers.is_empty() {
            // Any server will do, since nothing more is kept.
            return 0;
        }

        let server = self.servers.len() as ServerIndex;
        self.servers.push(ServerAliases { ids: vec![id.into()], ..ServerAliases::default() });
        self.known.insert(id.into(), server);
        server
    }

    /// Counts a new server name. Returns whether it is within the limits.
    fn admit_server_name(&mut self, name: &str) -> bool {
        self.names = self.names.saturating_add(1);
        self.limit_reached = self
            .limit_reached
            .or((self.names > NAMES_MAX || name.len() > NAME_MAX).then_some(ImportLimit::Names));
        self.limit_reached.is_none()
    }

    /// Records that the server `id` was seen at `address`.
    pub(super) fn add_address(&mut self, id: &str, address: &str) {
        if self.addresses.len() < NAMES_MAX && id.len().max(address.len()) <= NAME_MAX {
            let ids = self.addresses.entry(address.into()).or_default();
            // A second ID is enough to show that the address names no single server.
            if ids.len() < 2 {
                ids.insert(id.into());
            }
        }
    }

    /// Returns the server at an address. Unless exactly one ID was seen there, the address itself serves as
    /// the ID.
    pub(super) fn server_at(&mut self, address: &str) -> ServerIndex {
        let id = self.addresses.get(address).filter(|ids| ids.len() == 1).and_then(BTreeSet::first).cloned();
        self.get_or_add_server(id.as_deref().unwrap_or(address))
    }

    /// Records the ID of a server that was anonymous, or known only by its address.
    pub(super) fn set_server_id(&mut self, server: ServerIndex, id: &str) {
        let name = self.servers[server as usize].ids[0].clone();
        if name.contains(FILE_NAME_PLACEHOLDER) {
            self.servers[server as usize].ids[0] = id.into();
        } else if name != id {
            self.add_address(id, &name);
        }
    }

    /// Identifies an anonymous server by a line that only it can have written, so that overlapping excerpts
    /// of its log are merged.
    pub(super) fn add_identifying_line(&mut self, server: ServerIndex, line: String) {
        let names = &mut self.servers[server as usize];
        names.ids.extend(names.is_unnamed.then_some(line));
    }

    /// Sets a server's display name.
    pub(super) fn set_label(&mut self, server: ServerIndex, label: &str) {
        if (1..=NAME_MAX).contains(&label.len()) && self.limit_reached.is_none() {
            self.servers[server as usize].label = Some(label.into());
        }
    }

    /// Starts a sequence of facts. Beyond the limit, returns an overflow sequence whose facts are skipped.
    pub(super) fn add_sequence(
        &mut self,
        cluster: Option<String>,
        owner: Option<ServerIndex>,
        begins: i64,
    ) -> FactSequenceId {
        if self.sequences.len() <= SEQUENCES_MAX {
            self.sequences.push(LogFactSequence {
                cluster,
                owner,
                start_position: begins,
                facts: Vec::new(),
                voters: Vec::new(),
                new_voters: None,
                rebuilding: false,
            });
        }
        self.sequences.len() - 1
    }

    /// Whether there is room to give a server more than one sequence.
    pub(super) fn has_spare_sequences(&self) -> bool {
        self.sequences.len() < SEQUENCES_MAX / 2
    }

    /// Notes that the server has restarted, and will log its configuration one member at a time.
    pub(super) fn rebuilds_configuration(&mut self, strand: FactSequenceId) {
        self.sequences[strand].rebuilding = true;
    }

    /// Appends a fact about `server`, found at position `at` of the file.
    pub(super) fn add_fact(
        &mut self,
        strand: FactSequenceId,
        server: ServerIndex,
        at: u64,
        at_us: Option<i64>,
        what: LogFactKind,
    ) {
        self.flush_voters(strand);
        self.push(strand, LogFact { server, at_us, file: 0, at, what });
    }

    /// Replaces the last remark with the text `words` by `facts`, keeping its line and time. Returns whether
    /// the remark was found.
    pub(super) fn replace_remark(
        &mut self,
        strand: FactSequenceId,
        words: &str,
        facts: &[LogFactKind],
    ) -> bool {
        let known = &mut self.sequences[strand].facts;
        let is_it = |fact: &LogFact| matches!(&fact.what, LogFactKind::Remark { text } if **text == *words);
        let Some(back) = known.iter().rev().take(REMARK_LOOKBACK).position(is_it) else { return false };
        let at = known.len() - 1 - back;
        let remark = known[at].clone();
        known.splice(at..=at, facts.iter().map(|what| LogFact { what: what.clone(), ..remark.clone() }));
        true
    }

    /// Notes a new configuration. It becomes a fact just before the sequence's next one, if it then differs
    /// from the last reported.
    pub(super) fn set_voters(
        &mut self,
        strand: FactSequenceId,
        at: u64,
        at_us: Option<i64>,
        mut voters: Vec<ServerIndex>,
    ) {
        collections::sort(&mut voters);
        voters.dedup();

        let before_us = self.sequences[strand].new_voters.as_ref().and_then(|(_, at_us, _)| *at_us);
        if at_us.zip(before_us).is_some_and(|(now, before)| now.saturating_sub(before) > CHANGE_US) {
            self.flush_voters(strand);
        }
        self.sequences[strand].new_voters = (!voters.is_empty()).then_some((at, at_us, voters));
    }

    /// Returns the anonymous server that wrote the whole file. It is named after the file.
    pub(super) fn file_owner(&mut self) -> ServerIndex {
        self.unnamed_server("", None)
    }

    /// Returns an anonymous server, identified by a log collector's name for it and by the part of the file.
    pub(super) fn unnamed_server(&mut self, origin: &str, part: Option<usize>) -> ServerIndex {
        let origin = Some(origin.to_owned()).filter(|origin| !origin.is_empty());
        let which: Vec<String> = origin.into_iter().chain(part.map(|part| format!("#{part}"))).collect();
        let server = self.get_or_add_server(&if which.is_empty() {
            FILE_NAME_PLACEHOLDER.into()
        } else {
            format!("{} ({FILE_NAME_PLACEHOLDER})", which.join(" "))
        });
        self.servers[server as usize].is_unnamed = true;
        server
    }

    /// Names anonymous servers after `file`, and flushes pending configurations.
    pub(super) fn finish(&mut self, file: &str) {
        for names in &mut self.servers {
            names.ids[0] = names.ids[0].replace(FILE_NAME_PLACEHOLDER, file.trim_end_matches(".meta"));
        }
        self.sequences.truncate(SEQUENCES_MAX);
        (0..self.sequences.len()).for_each(|strand| self.flush_voters(strand));
    }

    fn flush_voters(&mut self, strand: FactSequenceId) {
        let known = &mut self.sequences[strand];
        let (Some((at, at_us, voters)), Some(server)) = (known.new_voters.take(), known.owner) else {
            return;
        };

        known.rebuilding &=
            voters.len() < known.voters.len() && voters.iter().all(|voter| known.voters.contains(voter));
        if known.voters != voters && !known.rebuilding {
            known.voters.clone_from(&voters);
            let what = LogFactKind::Voters { voters: voters.into() };
            self.push(strand, LogFact { server, at_us, file: 0, at, what });
        }
    }

    fn push(&mut self, strand: FactSequenceId, fact: LogFact) {
        if let Some(limit) = self.limit_reached.or((strand == SEQUENCES_MAX).then_some(ImportLimit::Strands))
        {
            return self.count_skipped(SkipReason::Beyond(limit));
        }

        self.fact_bytes += size_of::<LogFact>() + fact.what.boxed_bytes();
        self.limit_reached = (self.fact_bytes >= FACT_BYTES_MAX).then_some(ImportLimit::Facts);
        self.sequences[strand].facts.push(fact);
    }

    /// Counts a skipped line or record.
    pub(super) fn count_skipped(&mut self, what: SkipReason) {
        *self.skipped.entry(what).or_default() += 1;
    }

    /// Returns the counts of skipped input, each with a description.
    pub(super) fn all_left_out(&self) -> Vec<SkippedInputCount> {
        let left_out = |(what, count): (&SkipReason, &u64)| SkippedInputCount {
            what: match what {
                SkipReason::Beyond(limit) => {
                    say!("foreign-beyond", limit = format!("{limit:?}"), count = *count)
                }
                _ => say!("foreign-left-out", what = format!("{what:?}"), count = *count),
            },
            count: *count,
        };
        self.skipped.iter().map(left_out).collect()
    }

    /// Records damage at position `at`.
    pub(super) fn report_damage(&mut self, at: u64, what: LocalizedText) {
        // Cap the list, since a file may be damaged everywhere.
        if self.damage.len() < DAMAGE_MAX {
            self.damage.push(FileDamage { at, what, usual: false });
        }
    }

    /// Records that the file ends in the middle of a record, as it may after a crash.
    pub(super) fn report_truncation(&mut self, at: u64) {
        self.damage.push(FileDamage { at, what: say!("foreign-cut-off"), usual: true });
    }

    /// Records that the file's last line has no line break, as in a copied excerpt.
    pub(super) fn report_open_line(&mut self, line: u64) {
        self.damage.push(FileDamage { at: line, what: say!("foreign-open-line"), usual: true });
    }
}
