//! Symmetry reduction: states that differ only by a permutation of server ids count as one.

use super::permutations::RENAMED_MAX;
use super::state_space::{NONE, Space};
use crate::raft::ServerId;

/// Indexes into the caches of permuted ids, one for each kind of interned value.
const LOCALS: usize = 0;
const MESSAGES: usize = 1;
const PASTS: usize = 2;

impl Space<'_> {
    /// Replaces `row` by the canonical representative of all states that differ from it only in server ids.
    pub(super) fn canonical(&mut self, row: &mut Vec<u32>) {
        if !self.frame.symmetric {
            return;
        }

        let servers = self.frame.servers;
        let mut nameless = [0; RENAMED_MAX];
        for (hash, &local) in nameless.iter_mut().zip(&row[..servers]) {
            *hash = self.traits[local as usize].nameless;
        }

        // Servers are sorted by a hash that ignores ids. Only servers with equal hashes leave a choice of
        // order.
        if nameless[..servers].is_sorted_by(|one, next| one < next) {
            return;
        }

        let mut best: Option<Vec<u32>> = None;
        for permutation in 0..self.names.len() {
            let mut order = [0; RENAMED_MAX];
            for (&hash, &name) in nameless.iter().zip(&self.names[permutation]) {
                order[usize::from(name)] = hash;
            }
            if !order[..servers].is_sorted() {
                continue;
            }

            let mut other = std::mem::take(&mut self.scratch);
            self.rename(row, permutation, &mut other);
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
        self.prints(a).lt(self.prints(b))
    }

    /// Returns the hashes of the servers, the history and the messages of a state.
    fn prints<'r>(&'r self, row: &'r [u32]) -> impl Iterator<Item = u64> + 'r {
        let servers = self.frame.servers;
        let locals = row[..servers].iter().map(|&local| self.locals.print(local));
        let messages = row[servers + 1..].iter().map(|&message| self.messages.print(message));
        locals.chain([self.pasts.print(row[servers])]).chain(messages)
    }

    /// Writes `row` to `out`, with server ids mapped by the permutation of the given index.
    fn rename(&mut self, row: &[u32], permutation: usize, out: &mut Vec<u32>) {
        let servers = self.frame.servers;
        out.clear();
        out.resize(servers + 1, 0);
        for at in 0..servers {
            let renamed = self.renamed(LOCALS, row[at], permutation);
            out[usize::from(self.names[permutation][at])] = renamed;
        }
        out[servers] = self.renamed(PASTS, row[servers], permutation);
        for &message in &row[servers + 1..] {
            let renamed = self.renamed(MESSAGES, message, permutation);
            self.add(out, renamed);
        }
    }

    /// Returns the id of an interned value after a permutation of server ids. The result is cached.
    fn renamed(&mut self, kind: usize, number: u32, permutation: usize) -> u32 {
        let slot = number as usize * self.names.len() + permutation;
        if let Some(&known) = self.renamed[kind].get(slot).filter(|&&known| known != NONE) {
            return known;
        }

        let names = self.names[permutation].clone();
        let name =
            |id: ServerId| names.get(id.slot()).and_then(|&name| ServerId::new(name + 1)).unwrap_or(id);
        let renamed = match kind {
            LOCALS => {
                let local = self.locals.get(number).renamed(&name);
                self.local(local)
            }
            MESSAGES => {
                let message = self.messages.get(number).renamed(&name);
                self.message(message)
            }
            _ => {
                let number = self.parts.pasts.number(self.pasts.get(number).renamed(&name));
                self.know_past(number);
                number
            }
        };

        let memo = &mut self.renamed[kind];
        memo.resize(memo.len().max(slot + 1), NONE);
        memo[slot] = renamed;
        renamed
    }
}
