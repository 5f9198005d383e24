//! Merges parsed files into one log per cluster.

use super::causal_order;
use super::cluster_log::{
    ImportedClusterLog, ImportedFile, ImportedLogFormat, LogFact, LogFactKind, ServerIdentity, ServerIndex,
    SkippedInputCount,
};
use super::parsed_file_contents::{ImportedFileFacts, LogFactSequence, ServerAliases};
use super::read::join_segments;
use super::stream_reader::ParsedLogFile;
use super::timestamps;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use wavetank_base::collections;
use wavetank_base::i18n::say;
use wavetank_base::spelling::printable;

/// Merges files into one log per cluster. A file may cover several clusters, and files of different systems,
/// clusters or servers may come in any order.
#[must_use]
pub fn merge_files(mut readings: Vec<ParsedLogFile>) -> Vec<ImportedClusterLog> {
    let originals = join_segments(
        readings.iter_mut().map(|reading| (reading.segment.take(), &mut reading.file_facts)).collect(),
    );
    let names: Vec<String> = readings.iter().map(|reading| reading.name.clone()).collect();
    let mut groups: Vec<ClusterFiles> = Vec::new();
    let mut seen: HashMap<(u32, u64), String> = HashMap::new();
    let mut cut_short: Vec<ImportedFile> = Vec::new();

    for (number, ParsedLogFile { name, file_facts: mut draft, fingerprint: check, .. }) in
        readings.into_iter().enumerate()
    {
        draft.finish(&name);
        let mut strands = std::mem::take(&mut draft.sequences);
        let left_out = draft.all_left_out();
        let damage = std::mem::take(&mut draft.damage);
        let mut file = ImportedFile { name: name.clone(), system: draft.system, facts: 0, left_out, damage };

        if let Some(other) = seen.get(&check).or(originals.get(&number).map(|original| &names[*original])) {
            file.left_out = vec![copy_of(other)];
            strands.clear();
        }
        seen.entry(check).or_insert(name);

        let beyond: Vec<SkippedInputCount> =
            file.left_out.iter().filter(|left| left.is_beyond_limit()).cloned().collect();
        if !beyond.is_empty() {
            cut_short.push(ImportedFile { left_out: beyond, damage: Vec::new(), ..file.clone() });
        }

        // List a file without facts too, so that its damage is reported.
        if strands.is_empty() {
            find_or_add_cluster(&mut groups, draft.system, None).add_file(number, &file, &draft, false);
        }
        for strand in strands {
            find_or_add_cluster(&mut groups, draft.system, strand.cluster.as_deref())
                .add(number, &file, &draft, strand);
            // If a file covers several clusters, only the first reports its skipped input and damage.
            (file.left_out, file.damage) = (Vec::new(), Vec::new());
        }
    }

    // Input beyond a size limit may concern any cluster of that system.
    for file in &cut_short {
        groups
            .iter_mut()
            .filter(|group| group.family == file.system.family())
            .for_each(|group| group.note_exceeded_limit(file));
    }
    groups.into_iter().map(ClusterFiles::into_cluster_log).collect()
}

/// Returns the note that a file was skipped as a duplicate of `other`.
fn copy_of(other: &str) -> SkippedInputCount {
    SkippedInputCount { what: say!("foreign-copy", file = other), count: 1 }
}

/// The files and fact sequences of one cluster, before they are merged.
struct ClusterFiles {
    family: ImportedLogFormat,
    cluster: Option<String>,
    files: Vec<ImportedFile>,
    /// The index of the last file added, among all files, and the offset of its servers in `servers`.
    last_file: Option<(usize, ServerIndex)>,
    sequences: Vec<LogFactSequence>,
    /// The names of all servers; the same one may be there several times.
    servers: Vec<ServerAliases>,
    /// The IDs that were seen at each address.
    addresses: BTreeMap<String, BTreeSet<String>>,
}

/// Finds or adds the group of a cluster. Input that names no cluster joins the first group of its system.
fn find_or_add_cluster<'a>(
    groups: &'a mut Vec<ClusterFiles>,
    system: ImportedLogFormat,
    cluster: Option<&str>,
) -> &'a mut ClusterFiles {
    let family = system.family();
    let fits = |group: &ClusterFiles| {
        group.family == family
            && (cluster.is_none() || group.cluster.is_none() || group.cluster.as_deref() == cluster)
    };
    let place = groups.iter().position(fits).unwrap_or(groups.len());
    if place == groups.len() {
        groups.push(ClusterFiles {
            family,
            cluster: None,
            files: Vec::new(),
            last_file: None,
            sequences: Vec::new(),
            servers: Vec::new(),
            addresses: BTreeMap::new(),
        });
    }

    let group = &mut groups[place];
    group.cluster = group.cluster.take().or_else(|| cluster.map(String::from));
    group
}

impl ClusterFiles {
    /// Adds a file, unless it was just added. Returns the offset of its servers in `servers`.
    fn add_file(
        &mut self,
        number: usize,
        file: &ImportedFile,
        draft: &ImportedFileFacts,
        has_servers: bool,
    ) -> ServerIndex {
        if let Some((_, offset)) = self.last_file.filter(|(last, _)| *last == number) {
            return offset;
        }
        let offset = self.servers.len() as ServerIndex;
        self.files.push(file.clone());
        self.servers.extend(draft.servers.iter().filter(|_| has_servers).cloned());
        for (address, ids) in &draft.addresses {
            self.addresses.entry(address.clone()).or_default().extend(ids.iter().cloned());
        }
        self.last_file = Some((number, offset));
        offset
    }

    /// Records that a file exceeded a size limit.
    fn note_exceeded_limit(&mut self, file: &ImportedFile) {
        match self.files.iter_mut().find(|own| own.name == file.name) {
            Some(own) if own.left_out.iter().any(SkippedInputCount::is_beyond_limit) => {}
            Some(own) => own.left_out.extend(file.left_out.iter().cloned()),
            None => self.files.push(file.clone()),
        }
    }

    /// Drops timestamps without a year if others have one, since they can't be compared.
    fn forget_yearless_times(&mut self) {
        let has_year = |fact: &LogFact| fact.at_us.is_some_and(|at_us| !timestamps::lacks_year(at_us));
        if self.sequences.iter().any(|strand| strand.facts.iter().any(has_year)) {
            let facts = self.sequences.iter_mut().flat_map(|strand| &mut strand.facts);
            facts.for_each(|fact| _ = fact.at_us.take_if(|at_us| timestamps::lacks_year(*at_us)));
        }
    }

    fn add(
        &mut self,
        number: usize,
        file: &ImportedFile,
        draft: &ImportedFileFacts,
        mut strand: LogFactSequence,
    ) {
        let offset = self.add_file(number, file, draft, true);
        let file = self.files.len() as u32 - 1;
        let moved = &mut |server: &mut ServerIndex| *server += offset;
        strand.owner.iter_mut().for_each(&mut *moved);
        for fact in &mut strand.facts {
            fact.file = file;
            moved(&mut fact.server);
            fact.what.each_server(moved);
        }
        self.sequences.push(strand);
    }

    fn into_cluster_log(mut self) -> ImportedClusterLog {
        self.name_by_id();
        self.forget_yearless_times();

        let (mut servers, numbers) = unify_servers(&self.servers);
        for (address, ids) in self.addresses.iter().filter(|(_, ids)| ids.len() == 1) {
            if let Some(server) = servers.iter_mut().find(|server| ids.contains(&server.id)) {
                server.addresses.push(address.clone());
            }
        }

        let unite = &mut |server: &mut ServerIndex| *server = numbers[*server as usize];
        for strand in &mut self.sequences {
            strand.owner.iter_mut().for_each(&mut *unite);
            for fact in &mut strand.facts {
                unite(&mut fact.server);
                fact.what.each_server(unite);
                if let LogFactKind::Voters { voters } = &mut fact.what {
                    collections::sort(voters);
                }
            }
        }

        self.join_sequences();
        for fact in self.sequences.iter().flat_map(|strand| &strand.facts) {
            self.files[fact.file as usize].facts += 1;
        }

        let files = self.files;
        let system = files.iter().map(|file| file.system).min().unwrap_or(self.family);
        let (facts, clocks) = causal_order::order_causally(self.sequences, &files);
        ImportedClusterLog { system, cluster: self.cluster, files, servers, clocks, facts }
    }

    /// Gives each server that is known by its address the ID that goes with it. An address that was reused names no single server.
    fn name_by_id(&mut self) {
        let sole = self.addresses.iter().filter(|(_, ids)| ids.len() == 1);
        let ids: BTreeMap<&String, &String> = collections::collect_by_insertion(
            sole.filter_map(|(address, ids)| Some((address, ids.first()?))),
        );
        let addresses: BTreeMap<&String, &String> =
            collections::collect_by_insertion(ids.iter().map(|(address, id)| (*id, *address)));

        for names in &mut self.servers {
            if let Some(id) = ids.get(&names.ids[0]) {
                names.ids[0].clone_from(id);
            }
            // An address is easier to read than a UUID.
            if names.ids[0].len() == 36 && names.label.is_none() {
                names.label = addresses.get(&names.ids[0]).map(|address| (*address).clone());
            }
        }
    }

    /// Concatenates the sequences of one server and format, such as rotated log files. Of those with the same
    /// start, only the longest is kept.
    fn join_sequences(&mut self) {
        let mut kept: Vec<JoinedLogFactSequence> = Vec::new();
        let mut strands = std::mem::take(&mut self.sequences);
        collections::sort_by_key(&mut strands, |strand| (strand.start_position, Reverse(strand.facts.len())));
        for strand in strands {
            let Some(first) = strand.facts.first() else { continue };
            let file = first.file as usize;
            let begins = (strand.start_position, first.at);
            let system = self.files[file].system;
            let same = |one: &&mut JoinedLogFactSequence| {
                one.system == system && one.sequence.owner.is_some() && one.sequence.owner == strand.owner
            };
            match kept.iter_mut().find(same) {
                Some(one) if one.begins == begins => {
                    let copy = copy_of(&self.files[one.file].name);
                    self.files[file].left_out.push(copy);
                }
                Some(one) => {
                    (one.begins, one.file) = (begins, file);
                    let repeated = overlapping_fact_count(&one.sequence.facts, &strand.facts);
                    one.sequence.facts.extend(strand.facts.into_iter().skip(repeated));
                }
                None => kept.push(JoinedLogFactSequence { system, file, begins, sequence: strand }),
            }
        }

        // Sort by server name, so that the order of the files does not matter.
        collections::sort_by_key(&mut kept, |one| (one.sequence.owner, one.system));
        self.sequences = kept.into_iter().map(|one| one.sequence).collect();
    }
}

/// The number of facts at the beginning of an excerpt that an earlier excerpt of the same log has too.
fn overlapping_fact_count(earlier: &[LogFact], later: &[LogFact]) -> usize {
    let same = |one: &LogFact, other: &LogFact| {
        one.at_us.is_some() && (one.at_us, &one.what) == (other.at_us, &other.what)
    };
    let (Some(last), Some(first)) = (earlier.last(), later.first()) else { return 0 };
    let before_the_end = later.iter().take_while(|fact| fact.at_us <= last.at_us);
    let mut since = earlier.iter().rev().take_while(|fact| fact.at_us >= first.at_us);
    // A log whose clock was set back overlaps in time, but shares no line.
    let shares_a_line = since.any(|fact| before_the_end.clone().take(8).any(|other| same(fact, other)));
    let end = before_the_end.clone().position(|fact| same(fact, last)).map(|at| at + 1);
    if shares_a_line { end.unwrap_or_else(|| before_the_end.count()) } else { 0 }
}

/// A sequence of facts concatenated from several files.
struct JoinedLogFactSequence {
    system: ImportedLogFormat,
    /// The file of the last part. `begins` is that part's start.
    file: usize,
    begins: (i64, u64),
    sequence: LogFactSequence,
}

/// Merges servers that share an ID. Returns them sorted by name, and the new index for each old one.
fn unify_servers(all: &[ServerAliases]) -> (Vec<ServerIdentity>, Vec<ServerIndex>) {
    // Union-find: each entry points to a lower index of the same server, or to itself.
    let mut same: Vec<usize> = (0..all.len()).collect();

    fn root(same: &mut [usize], mut at: usize) -> usize {
        while same[at] != at {
            same[at] = same[same[at]];
            at = same[at];
        }
        at
    }

    let mut first: HashMap<&str, usize> = HashMap::new();
    let mut shared: HashMap<&str, BTreeSet<usize>> = HashMap::new();
    for (place, names) in all.iter().enumerate() {
        for id in &names.ids {
            let other = *first.entry(id).or_insert(place);
            let one = root(&mut same, place);
            let other = root(&mut same, other);
            same[one.max(other)] = one.min(other);
        }
    }
    let roots: Vec<usize> = (0..all.len()).map(|place| root(&mut same, place)).collect();

    let mut labels: HashMap<usize, &str> = HashMap::new();
    for (names, root) in all.iter().zip(&roots) {
        if let Some(label) = &names.label {
            labels.entry(*root).or_insert(label);
            shared.entry(label).or_default().insert(*root);
        }
    }

    let mut found: Vec<(ServerIdentity, usize)> = Vec::new();
    for (place, names) in all.iter().enumerate().filter(|(place, _)| roots[*place] == *place) {
        // Use a name only if it is unique. etcd's servers all have the same default name.
        let label = labels.get(&place).filter(|label| shared[*label].len() == 1);
        let id = &names.ids[0];
        found.push((
            ServerIdentity {
                name: printable(label.map_or(id.as_str(), |label| label)).into(),
                id: id.clone(),
                addresses: Vec::new(),
            },
            place,
        ));
    }

    // Sort numeric names by their value.
    collections::sort_by_key(&mut found, |(named, _)| {
        (named.name.parse::<u64>().ok(), named.name.clone(), named.id.clone())
    });
    let number_of: HashMap<usize, ServerIndex> =
        found.iter().enumerate().map(|(number, (_, root))| (*root, number as ServerIndex)).collect();
    let numbers = roots.iter().map(|root| number_of[root]).collect();
    (found.into_iter().map(|(named, _)| named).collect(), numbers)
}
