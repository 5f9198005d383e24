//! What several files say, as accounts: one for each cluster.

use super::account::{Account, File, LeftOut, Named, Server, System, What};
use super::draft::{Names, Strand};
use super::intake::Reading;
use super::order;
use crate::i18n::say;
use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap};

/// Makes an account of each cluster that the files tell of. A file can tell of several, and files of different systems, clusters
/// or servers may come together in any order.
#[must_use]
pub fn together(readings: Vec<Reading>) -> Vec<Account> {
    let mut groups: Vec<Group> = Vec::new();
    let mut seen: HashMap<(u32, u64), String> = HashMap::new();
    for (number, mut reading) in readings.into_iter().enumerate() {
        let mut strands = std::mem::take(&mut reading.strands);
        if let Some(other) = seen.get(&reading.check) {
            reading.left_out = vec![copy_of(other)];
            strands.iter_mut().for_each(|strand| strand.facts.clear());
        }
        seen.entry(reading.check).or_insert_with(|| reading.name.clone());
        // A file without a strand is told of, too: with what is wrong with it.
        if strands.is_empty() {
            group(&mut groups, reading.system, None).file(number, &reading);
        }
        for strand in strands {
            group(&mut groups, reading.system, strand.cluster.as_deref()).add(number, &reading, strand);
            // If a file tells of several clusters, the first one has what there is to say about the file itself.
            (reading.left_out, reading.damage) = (Vec::new(), Vec::new());
        }
    }
    groups.into_iter().map(Group::into_account).collect()
}

/// Why a file adds nothing to another one.
fn copy_of(other: &str) -> LeftOut {
    LeftOut { what: say!("foreign-copy", file = other), count: 1 }
}

/// The files and strands of one cluster.
struct Group {
    family: System,
    cluster: Option<String>,
    /// Each with its number among all files.
    files: Vec<(usize, File)>,
    strands: Vec<Strand>,
    /// The names of all servers; the same one may be there several times.
    servers: Vec<Names>,
}

/// The group of a cluster. What does not name its cluster belongs to the first of its system.
fn group<'a>(groups: &'a mut Vec<Group>, system: System, cluster: Option<&str>) -> &'a mut Group {
    let family = system.family();
    let fits = |group: &Group| {
        group.family == family
            && (cluster.is_none() || group.cluster.is_none() || group.cluster.as_deref() == cluster)
    };
    let place = groups.iter().position(fits).unwrap_or(groups.len());
    if place == groups.len() {
        let (files, strands, servers) = (Vec::new(), Vec::new(), Vec::new());
        groups.push(Group { family, cluster: None, files, strands, servers });
    }
    let group = &mut groups[place];
    group.cluster = group.cluster.take().or_else(|| cluster.map(String::from));
    group
}

impl Group {
    /// The place of a file among those of the cluster.
    fn file(&mut self, number: usize, reading: &Reading) -> usize {
        self.files.iter().position(|(other, _)| *other == number).unwrap_or_else(|| {
            let Reading { name, system, left_out, damage, .. } = reading;
            let (left_out, damage) = (left_out.clone(), damage.clone());
            self.files
                .push((number, File { name: name.clone(), system: *system, facts: 0, left_out, damage }));
            self.files.len() - 1
        })
    }

    fn add(&mut self, number: usize, reading: &Reading, mut strand: Strand) {
        let file = self.file(number, reading) as u32;
        let offset = self.servers.len() as Server;
        self.servers.extend(reading.servers.iter().cloned());
        let moved = &mut |server: &mut Server| *server += offset;
        strand.owner.iter_mut().for_each(&mut *moved);
        for fact in &mut strand.facts {
            fact.file = file;
            moved(&mut fact.server);
            fact.what.each_server(moved);
        }
        self.strands.push(strand);
    }

    fn into_account(mut self) -> Account {
        let (servers, numbers) = one_of_each(&self.servers);
        let unite = &mut |server: &mut Server| *server = numbers[*server as usize];
        for strand in &mut self.strands {
            strand.owner.iter_mut().for_each(&mut *unite);
            for fact in &mut strand.facts {
                unite(&mut fact.server);
                fact.what.each_server(unite);
                if let What::Voters { voters } = &mut fact.what {
                    voters.sort_unstable();
                }
            }
        }
        self.one_strand_each();
        for fact in self.strands.iter().flat_map(|strand| &strand.facts) {
            self.files[fact.file as usize].1.facts += 1;
        }
        let files: Vec<File> = self.files.into_iter().map(|(_, file)| file).collect();
        let system = files.iter().map(|file| file.system).min().unwrap_or(self.family);
        let (facts, clocks) = order::ordered(self.strands);
        Account { system, cluster: self.cluster, files, servers, clocks, facts }
    }

    /// Joins strands of one server and kind that go on in one another, as a log does in several files, and keeps only the longest
    /// of those that begin alike.
    fn one_strand_each(&mut self) {
        let mut kept: Vec<Joined> = Vec::new();
        let mut strands = std::mem::take(&mut self.strands);
        strands.sort_by_key(|strand| (strand.begins, Reverse(strand.facts.len())));
        for strand in strands {
            let Some(first) = strand.facts.first() else { continue };
            let (file, begins) = (first.file as usize, (strand.begins, first.at));
            let system = self.files[file].1.system;
            let same = |one: &&mut Joined| {
                one.system == system && one.strand.owner.is_some() && one.strand.owner == strand.owner
            };
            match kept.iter_mut().find(same) {
                Some(one) if one.begins == begins => {
                    let copy = copy_of(&self.files[one.file].1.name);
                    self.files[file].1.left_out.push(copy);
                }
                Some(one) => {
                    (one.begins, one.file) = (begins, file);
                    one.strand.facts.extend(strand.facts);
                }
                None => kept.push(Joined { system, file, begins, strand }),
            }
        }
        // In the order of the servers' names, whatever the order of their files.
        kept.sort_by_key(|one| (one.strand.owner, one.system));
        self.strands = kept.into_iter().map(|one| one.strand).collect();
    }
}

/// A strand that was put together of several.
struct Joined {
    system: System,
    /// Where the last of them is from, and where it began.
    file: usize,
    begins: (i64, u64),
    strand: Strand,
}

/// Servers that share a name are one. Returns them in the order of their names, and the new number of each old one.
fn one_of_each(all: &[Names]) -> (Vec<Named>, Vec<Server>) {
    // Each points to one with a smaller number that is the same server, or to itself.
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
            let (one, other) = (root(&mut same, place), root(&mut same, other));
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
    let mut found: Vec<(Named, usize)> = Vec::new();
    for (place, names) in all.iter().enumerate().filter(|(place, _)| roots[*place] == *place) {
        // Two servers can have one name, as etcd's do if nobody gives them any.
        let label = labels.get(&place).filter(|label| shared[*label].len() == 1);
        let id = &names.ids[0];
        found.push((Named { name: label.map_or(id.as_str(), |label| label).into(), id: id.clone() }, place));
    }
    // Names that are numbers are in the order of these.
    found.sort_by_cached_key(|(named, _)| {
        (named.name.parse::<u64>().ok(), named.name.clone(), named.id.clone())
    });
    let number_of: HashMap<usize, Server> =
        found.iter().enumerate().map(|(number, (_, root))| (*root, number as Server)).collect();
    let numbers = roots.iter().map(|root| number_of[root]).collect();
    (found.into_iter().map(|(named, _)| named).collect(), numbers)
}
