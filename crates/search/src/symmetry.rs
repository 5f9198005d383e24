//! Symmetry reduction: states that differ only by a permutation of server ids count as one.

use super::permutations::SYMMETRY_SERVERS_MAX;
use super::state_space::{NO_ID, StateSpace};
use wavetank_raft::ServerId;

/// Indexes into the caches of permuted ids, one for each kind of interned value.
const SERVERS: usize = 0;
const MESSAGES: usize = 1;
const HISTORIES: usize = 2;

impl StateSpace<'_> {
    /// Replaces `row` by the canonical representative of all states that differ from it only in server ids.
    pub(super) fn canonicalize(&mut self, row: &mut Vec<u32>) {
        if !self.config.symmetric {
            return;
        }

        let servers = self.config.servers;
        let mut nameless = [0; SYMMETRY_SERVERS_MAX];
        for (hash, &local) in nameless.iter_mut().zip(&row[..servers]) {
            *hash = self.server_summaries[local as usize].hash_without_ids;
        }

        // Servers are sorted by a hash that ignores ids. Only servers with equal hashes leave a choice of
        // order.
        if nameless[..servers].is_sorted_by(|one, next| one < next) {
            return;
        }

        let mut best: Option<Vec<u32>> = None;
        for permutation in 0..self.permutations.len() {
            let mut order = [0; SYMMETRY_SERVERS_MAX];
            for (&hash, &name) in nameless.iter().zip(&self.permutations[permutation]) {
                order[usize::from(name)] = hash;
            }
            if !order[..servers].is_sorted() {
                continue;
            }

            let mut other = std::mem::take(&mut self.scratch);
            self.permute_row(row, permutation, &mut other);
            match &mut best {
                Some(best) if !self.comes_before(&other, best) => self.scratch = other,
                Some(best) => self.scratch = std::mem::replace(best, other),
                None => best = Some(other),
            }
        }

        if let Some(best) = best {
            self.scratch = std::mem::replace(row, best);
        }
    }

    fn comes_before(&self, a: &[u32], b: &[u32]) -> bool {
        self.part_hashes(a).lt(self.part_hashes(b))
    }

    /// Returns the hashes of the servers, the history and the messages of a state.
    fn part_hashes<'r>(&'r self, row: &'r [u32]) -> impl Iterator<Item = u64> + 'r {
        let servers = self.config.servers;
        let locals = row[..servers].iter().map(|&local| self.server_states.hash_of(local));
        let messages = row[servers + 1..].iter().map(|&message| self.messages.hash_of(message));
        locals.chain([self.histories.hash_of(row[servers])]).chain(messages)
    }

    /// Writes `row` to `out`, with server ids mapped by the permutation of the given index.
    fn permute_row(&mut self, row: &[u32], permutation: usize, out: &mut Vec<u32>) {
        let servers = self.config.servers;
        out.clear();
        out.resize(servers + 1, 0);
        for at in 0..servers {
            let renamed = self.permute_part(SERVERS, row[at], permutation);
            out[usize::from(self.permutations[permutation][at])] = renamed;
        }
        out[servers] = self.permute_part(HISTORIES, row[servers], permutation);
        for &message in &row[servers + 1..] {
            let renamed = self.permute_part(MESSAGES, message, permutation);
            self.add_message(out, renamed);
        }
    }

    /// Returns the id of an interned value after a permutation of server ids. The result is cached.
    fn permute_part(&mut self, kind: usize, number: u32, permutation: usize) -> u32 {
        let slot = number as usize * self.permutations.len() + permutation;
        if let Some(&known) = self.renamed[kind].get(slot).filter(|&&known| known != NO_ID) {
            return known;
        }

        let names = self.permutations[permutation].clone();
        let name =
            |id: ServerId| names.get(id.slot()).and_then(|&name| ServerId::new(name + 1)).unwrap_or(id);
        let renamed = match kind {
            SERVERS => {
                let local = self.server_states.get(number).renamed(&name);
                self.intern_server(local)
            }
            MESSAGES => {
                let message = self.messages.get(number).renamed(&name);
                self.intern_message(message)
            }
            _ => {
                let number = self.pools.histories.intern(self.histories.get(number).with_permuted_ids(&name));
                self.cache_history(number);
                number
            }
        };

        let memo = &mut self.renamed[kind];
        memo.resize(memo.len().max(slot + 1), NO_ID);
        memo[slot] = renamed;
        renamed
    }
}
