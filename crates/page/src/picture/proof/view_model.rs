//! What the proof's drawing shows, and its sentences.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::why_questions::proof::{Election, LinkState, Proof};
use wavetank_raft::{ServerId, ServerSet};

/// The links' names in the catalogue and the style sheet, in the order of [`Proof::links`].
pub const LINKS: [&str; 4] = ["overlap", "order", "persistence", "comparison"];

#[derive(Clone, Debug, PartialEq)]
pub struct ProofView {
    pub proof: Proof,
    /// The entry's command, or else its index.
    pub entry: String,
    /// The link that a lesson's step is about.
    pub discussed: Option<&'static str>,
}

/// Returns the link whose name is part of a phrase.
pub fn find_named_link(phrase: &str) -> Option<&'static str> {
    let phrase = phrase.to_lowercase();
    LINKS.into_iter().find(|&link| phrase.contains(&say!("proof-link", link).to_string().to_lowercase()))
}

impl ProofView {
    pub fn participants(&self) -> ServerSet {
        self.proof.election.as_ref().map_or(ServerSet::EMPTY, Election::participants)
    }

    /// Orders the servers so that each of the two groups is in one piece.
    pub fn rows(&self) -> Vec<ServerId> {
        let counted = self.proof.commit.counted;
        let asked = self.participants();
        let others = self.proof.commit.configuration.all_voters().minus(counted.or(asked));
        let groups = [counted.minus(asked), counted.and(asked), asked.minus(counted), others];
        groups.into_iter().flat_map(ServerSet::iter).collect()
    }

    /// Says what became of a link in this run. An untested link is put as a question.
    pub fn describe_link(&self, link: &'static str, state: LinkState) -> LocalizedText {
        let Some(election) = self.proof.election.as_ref().filter(|_| state != LinkState::Untested) else {
            return say!("proof-question", link);
        };
        let Some(witness) = self.proof.witness else {
            return say!("proof-no-witness", is_broken = state == LinkState::Broken);
        };

        let server = witness.id;
        let candidate = election.candidate;
        let entry = self.entry.clone();
        match state {
            LinkState::Unknown | LinkState::Untested => say!("proof-unknown"),
            LinkState::Broken => say!("proof-broken", link, server, candidate, entry),
            LinkState::Holds if link != "comparison" => say!("proof-holds", link, server, entry),
            LinkState::Holds if server == candidate => say!("proof-own-log", server),
            LinkState::Holds if witness.grants => say!("proof-granted", server, candidate),
            LinkState::Holds => {
                say!("proof-refused", server, candidate, lacks = election.has_entry == Some(false))
            }
        }
    }

    pub fn describe_outcome(&self) -> LocalizedText {
        let entry = self.entry.clone();
        let Some(election) = &self.proof.election else { return say!("proof-no-election", entry) };
        let outcome = match (election.is_won, election.has_entry) {
            (true, Some(true)) => "with",
            (true, Some(false)) => "without",
            (true, None) => "won",
            (false, Some(false)) => "lacking",
            (false, _) => "open",
        };
        say!("proof-outcome", outcome, candidate = election.candidate, entry)
    }

    /// Names both groups for a screen reader.
    pub fn describe_groups(&self) -> String {
        let commit = self.proof.commit;
        let entry = self.entry.clone();
        let first = say!(
            "proof-spoken-commit",
            leader = commit.leader,
            term = commit.term,
            servers = commit.counted,
            entry
        );
        let Some(&Election { candidate, term, .. }) = self.proof.election.as_ref() else {
            return first.into();
        };
        let next = say!("proof-spoken-election", servers = self.participants(), candidate, term);
        say!("why-more", first, next).into()
    }
}
