//! The pieces of a paragraph.

use crate::figure2::PARTS;
use wavetank_raft::{Index, Rule, ServerId};

/// A paragraph.
pub type Paragraph = Vec<InlineSpan>;

/// A piece of a paragraph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InlineSpan {
    /// Plain text.
    Plain(String),
    /// Emphasis: `*words*`.
    Strong(String),
    /// Inline code: `` `words` ``.
    Code(String),
    /// A reference to a server, link, entry or rule: `[S1]`, or `[the leader](S1)`.
    Thing(String, InlineReferenceTarget),
    /// A hyperlink: `[the paper](https://raft.github.io)`.
    Link {
        /// The words that are shown.
        words: String,
        /// The address as it was written. It may lead nowhere, which the lesson's checker reports.
        address: String,
    },
}

/// The target of a reference in a lesson's text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InlineReferenceTarget {
    /// `S1`: a server.
    Server(ServerId),
    /// `S1>S2`: the link between two servers.
    Link(ServerId, ServerId),
    /// `S1:3`: an entry of a log.
    Entry(ServerId, Index),
    /// `oneVotePerTerm`: a line of Figure 2.
    Rule(Rule),
}

impl InlineReferenceTarget {
    pub(crate) fn read(text: &str) -> Option<InlineReferenceTarget> {
        if let Some(rule) = PARTS.iter().flat_map(|(_, rules)| *rules).find(|rule| rule.name() == text) {
            return Some(InlineReferenceTarget::Rule(*rule));
        }
        let server = |text: &str| text.parse::<ServerId>().ok();
        if let Some((from, to)) = text.split_once('>') {
            return Some(InlineReferenceTarget::Link(server(from)?, server(to)?));
        }
        match text.split_once(':') {
            Some((id, index)) => Some(InlineReferenceTarget::Entry(server(id)?, Index(index.parse().ok()?))),
            None => server(text).map(InlineReferenceTarget::Server),
        }
    }
}

/// Returns a paragraph's words without markup. A link's address follows it in parentheses.
#[must_use]
pub fn to_plain_text(text: &Paragraph) -> String {
    let words = text.iter().map(|span| match span {
        InlineSpan::Plain(words)
        | InlineSpan::Strong(words)
        | InlineSpan::Code(words)
        | InlineSpan::Thing(words, _) => words.clone(),
        InlineSpan::Link { words, address } => format!("{words} ({address})"),
    });
    words.collect()
}
