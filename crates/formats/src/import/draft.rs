//! Collects the facts, server names and damage that a reader finds in one file, within limits on memory.

use super::account::{Damage, Fact, LeftOut, Server, System, What};
use crate::collections;
use crate::i18n::{Said, say};
use std::collections::{BTreeMap, BTreeSet, HashMap};

/// The most bytes that the facts of one file take: 4,000,000 facts, if none has a text or a list.
const FACT_BYTES_MAX: usize = 256_000_000;
/// The most names of servers in one file, and the longest name in bytes.
const NAMES_MAX: usize = 1024;
const NAME_MAX: usize = 1024;
/// The maximum number of fact sequences in one file. Merging scans all sequences for each fact.
const STRANDS_MAX: usize = 256;
/// The maximum number of damaged places recorded for one file.
const DAMAGE_MAX: usize = 100;

/// The number of recent facts that [`Draft::confirm`] searches for a remark.
const CONFIRMED_WITHIN: usize = 1000;

/// A placeholder for the file's name, within the name of an anonymous server. Decoded text never contains
/// NUL.
const FILE: char = '\0';
/// Configuration changes within this many microseconds are reported as one.
const CHANGE_US: i64 = 1_000_000;

/// An index into [`Draft::strands`].
pub(super) type StrandId = usize;

/// Facts of one cluster whose order is certain, such as one server's lines in a log.
#[derive(Clone, Debug)]
pub(super) struct Strand {
    /// The cluster's name, where the file has one.
    pub(super) cluster: Option<String>,
    /// The server that wrote these facts, if it was a single one.
    pub(super) owner: Option<Server>,
    /// The start, in a unit that depends on the format. Two sequences of one server with the same start are
    /// copies of one file, taken at different times. Otherwise one continues the other.
    pub(super) begins: i64,
    pub(super) facts: Vec<Fact>,
    /// The last reported voters. A change waits in `new_voters`, because a restarting server logs its
    /// configuration one member at a time.
    voters: Vec<Server>,
    new_voters: Option<(u64, Option<i64>, Vec<Server>)>,
    /// Whether the server has restarted and not yet logged its whole configuration.
    rebuilding: bool,
}

/// A server's names in a file.
#[derive(Clone, Debug, Default)]
pub(super) struct Names {
    /// All names by which systems know it; two servers that share one are the same.
    pub(super) ids: Vec<String>,
    /// The name given by the operator.
    pub(super) label: Option<String>,
    /// Whether the server never identifies itself in the file.
    is_unnamed: bool,
}

/// Why a line or record was skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Left {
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
    Beyond(Limit),
}

/// A size limit on one imported file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Limit {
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
pub(super) struct Draft {
    pub(super) system: System,
    pub(super) servers: Vec<Names>,
    known: HashMap<String, Server>,
    pub(super) strands: Vec<Strand>,
    left: BTreeMap<Left, u64>,
    pub(super) damage: Vec<Damage>,
    /// The IDs that the file has seen at each address.
    pub(super) addresses: BTreeMap<String, BTreeSet<String>>,
    /// Why the whole file can't be read.
    pub(super) refusal: Option<Said>,
    fact_bytes: usize,
    names: usize,
    /// The limit that was reached. The rest of the file is only counted.
    full: Option<Limit>,
}

impl Draft {
    pub(super) fn new(system: System) -> Draft {
        Draft {
            system,
            servers: Vec::new(),
            known: HashMap::new(),
            strands: Vec::new(),
            left: BTreeMap::new(),
            damage: Vec::new(),
            addresses: BTreeMap::new(),
            refusal: None,
            fact_bytes: 0,
            names: 0,
            full: None,
        }
    }

    /// Returns the server with this ID, and adds it if it is new.
    pub(super) fn server(&mut self, id: &str) -> Server {
        if let Some(known) = self.known.get(id) {
            return *known;
        }
        if !self.admits(id) && !self.servers.is_empty() {
            // Any server will do, since nothing more is kept.
            return 0;
        }

        let server = self.servers.len() as Server;
        self.servers.push(Names { ids: vec![id.into()], ..Names::default() });
        self.known.insert(id.into(), server);
        server
    }

    /// Counts a new server name. Returns whether it is within the limits.
    fn admits(&mut self, name: &str) -> bool {
        self.names = self.names.saturating_add(1);
        self.full = self.full.or((self.names > NAMES_MAX || name.len() > NAME_MAX).then_some(Limit::Names));
        self.full.is_none()
    }

    /// Records that the server `id` was seen at `address`.
    pub(super) fn address(&mut self, id: &str, address: &str) {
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
    pub(super) fn server_at(&mut self, address: &str) -> Server {
        let id = self.addresses.get(address).filter(|ids| ids.len() == 1).and_then(BTreeSet::first).cloned();
        self.server(id.as_deref().unwrap_or(address))
    }

    /// Records the ID of a server that was anonymous, or known only by its address.
    pub(super) fn identify(&mut self, server: Server, id: &str) {
        let name = self.servers[server as usize].ids[0].clone();
        if name.contains(FILE) {
            self.servers[server as usize].ids[0] = id.into();
        } else if name != id {
            self.address(id, &name);
        }
    }

    /// Identifies an anonymous server by a line that only it can have written, so that overlapping excerpts
    /// of its log are merged.
    pub(super) fn wrote(&mut self, server: Server, line: String) {
        let names = &mut self.servers[server as usize];
        names.ids.extend(names.is_unnamed.then_some(line));
    }

    /// Sets a server's display name.
    pub(super) fn label(&mut self, server: Server, label: &str) {
        if (1..=NAME_MAX).contains(&label.len()) && self.full.is_none() {
            self.servers[server as usize].label = Some(label.into());
        }
    }

    /// Starts a sequence of facts. Beyond the limit, returns an overflow sequence whose facts are skipped.
    pub(super) fn strand(&mut self, cluster: Option<String>, owner: Option<Server>, begins: i64) -> StrandId {
        if self.strands.len() <= STRANDS_MAX {
            self.strands.push(Strand {
                cluster,
                owner,
                begins,
                facts: Vec::new(),
                voters: Vec::new(),
                new_voters: None,
                rebuilding: false,
            });
        }
        self.strands.len() - 1
    }

    /// Whether there is room to give a server more than one sequence.
    pub(super) fn has_spare_strands(&self) -> bool {
        self.strands.len() < STRANDS_MAX / 2
    }

    /// Notes that the server has restarted, and will log its configuration one member at a time.
    pub(super) fn rebuilds_configuration(&mut self, strand: StrandId) {
        self.strands[strand].rebuilding = true;
    }

    /// Appends a fact about `server`, found at position `at` of the file.
    pub(super) fn tell(&mut self, strand: StrandId, server: Server, at: u64, at_us: Option<i64>, what: What) {
        self.tell_voters(strand);
        self.push(strand, Fact { server, at_us, file: 0, at, what });
    }

    /// Replaces the last remark with the text `words` by `facts`, keeping its line and time. Returns whether
    /// the remark was found.
    pub(super) fn confirm(&mut self, strand: StrandId, words: &str, facts: &[What]) -> bool {
        let known = &mut self.strands[strand].facts;
        let is_it = |fact: &Fact| matches!(&fact.what, What::Remark { text } if **text == *words);
        let Some(back) = known.iter().rev().take(CONFIRMED_WITHIN).position(is_it) else { return false };
        let at = known.len() - 1 - back;
        let remark = known[at].clone();
        known.splice(at..=at, facts.iter().map(|what| Fact { what: what.clone(), ..remark.clone() }));
        true
    }

    /// Notes a new configuration. It becomes a fact just before the sequence's next one, if it then differs
    /// from the last reported.
    pub(super) fn voters(&mut self, strand: StrandId, at: u64, at_us: Option<i64>, mut voters: Vec<Server>) {
        collections::sort(&mut voters);
        voters.dedup();

        let before_us = self.strands[strand].new_voters.as_ref().and_then(|(_, at_us, _)| *at_us);
        if at_us.zip(before_us).is_some_and(|(now, before)| now.saturating_sub(before) > CHANGE_US) {
            self.tell_voters(strand);
        }
        self.strands[strand].new_voters = (!voters.is_empty()).then_some((at, at_us, voters));
    }

    /// Returns the anonymous server that wrote the whole file. It is named after the file.
    pub(super) fn nameless(&mut self) -> Server {
        self.unnamed("", None)
    }

    /// Returns an anonymous server, identified by a log collector's name for it and by the part of the file.
    pub(super) fn unnamed(&mut self, origin: &str, part: Option<usize>) -> Server {
        let origin = Some(origin.to_owned()).filter(|origin| !origin.is_empty());
        let which: Vec<String> = origin.into_iter().chain(part.map(|part| format!("#{part}"))).collect();
        let server = self.server(&if which.is_empty() {
            FILE.into()
        } else {
            format!("{} ({FILE})", which.join(" "))
        });
        self.servers[server as usize].is_unnamed = true;
        server
    }

    /// Names anonymous servers after `file`, and flushes pending configurations.
    pub(super) fn finish(&mut self, file: &str) {
        for names in &mut self.servers {
            names.ids[0] = names.ids[0].replace(FILE, file.trim_end_matches(".meta"));
        }
        self.strands.truncate(STRANDS_MAX);
        (0..self.strands.len()).for_each(|strand| self.tell_voters(strand));
    }

    fn tell_voters(&mut self, strand: StrandId) {
        let known = &mut self.strands[strand];
        let (Some((at, at_us, voters)), Some(server)) = (known.new_voters.take(), known.owner) else {
            return;
        };

        known.rebuilding &=
            voters.len() < known.voters.len() && voters.iter().all(|voter| known.voters.contains(voter));
        if known.voters != voters && !known.rebuilding {
            known.voters.clone_from(&voters);
            let what = What::Voters { voters: voters.into() };
            self.push(strand, Fact { server, at_us, file: 0, at, what });
        }
    }

    fn push(&mut self, strand: StrandId, fact: Fact) {
        if let Some(limit) = self.full.or((strand == STRANDS_MAX).then_some(Limit::Strands)) {
            return self.left_out(Left::Beyond(limit));
        }

        self.fact_bytes += size_of::<Fact>() + fact.what.boxed_bytes();
        self.full = (self.fact_bytes >= FACT_BYTES_MAX).then_some(Limit::Facts);
        self.strands[strand].facts.push(fact);
    }

    /// Counts a skipped line or record.
    pub(super) fn left_out(&mut self, what: Left) {
        *self.left.entry(what).or_default() += 1;
    }

    /// Returns the counts of skipped input, each with a description.
    pub(super) fn all_left_out(&self) -> Vec<LeftOut> {
        let left_out = |(what, count): (&Left, &u64)| LeftOut {
            what: match what {
                Left::Beyond(limit) => say!("foreign-beyond", limit = format!("{limit:?}"), count = *count),
                _ => say!("foreign-left-out", what = format!("{what:?}"), count = *count),
            },
            count: *count,
        };
        self.left.iter().map(left_out).collect()
    }

    /// Records damage at position `at`.
    pub(super) fn damaged(&mut self, at: u64, what: Said) {
        // Cap the list, since a file may be damaged everywhere.
        if self.damage.len() < DAMAGE_MAX {
            self.damage.push(Damage { at, what, usual: false });
        }
    }

    /// Records that the file ends in the middle of a record, as it may after a crash.
    pub(super) fn cut_off(&mut self, at: u64) {
        self.damage.push(Damage { at, what: say!("foreign-cut-off"), usual: true });
    }
}
