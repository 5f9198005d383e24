//! What stands in a lesson as text: words, some of them marked. There is no markup beyond that, so nothing in a lesson can
//! become a part of the page.

use crate::i18n::{Said, say};
use crate::learn::figure2::PARTS;
use crate::raft::{Index, Rule, ServerId};

/// A paragraph.
pub type Text = Vec<Span>;

/// A piece of a paragraph.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Span {
    /// Words.
    Plain(String),
    /// `*words*`: what matters.
    Strong(String),
    /// `` `words` ``: a name or a state.
    Code(String),
    /// `[S1]`, or `[the leader](S1)`: something on the stage.
    Thing(String, Thing),
}

/// What a word in a lesson can point at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Thing {
    /// `S1`.
    Server(ServerId),
    /// `S1>S2`: the link between them.
    Link(ServerId, ServerId),
    /// `S1:3`: an entry of a log.
    Entry(ServerId, Index),
    /// `oneVotePerTerm`: a line of Figure 2.
    Rule(Rule),
}

impl Thing {
    fn read(text: &str) -> Option<Thing> {
        if let Some(rule) = PARTS.iter().flat_map(|(_, rules)| *rules).find(|rule| rule.name() == text) {
            return Some(Thing::Rule(*rule));
        }
        let server = |text: &str| text.parse::<ServerId>().ok();
        if let Some((from, to)) = text.split_once('>') {
            return Some(Thing::Link(server(from)?, server(to)?));
        }
        match text.split_once(':') {
            Some((id, index)) => Some(Thing::Entry(server(id)?, Index(index.parse().ok()?))),
            None => server(text).map(Thing::Server),
        }
    }
}

/// Reads a paragraph.
///
/// # Errors
/// A mark that is not closed, or points at nothing.
pub(super) fn read(text: &str) -> Result<Text, Said> {
    let mut spans = Vec::new();
    let mut rest = text.trim();
    while !rest.is_empty() {
        let Some((plain, mark, inside)) = next_mark(rest) else {
            spans.push(Span::Plain(rest.into()));
            break;
        };
        if !plain.is_empty() {
            spans.push(Span::Plain(plain.into()));
        }
        let close = if mark == '[' { ']' } else { mark };
        let (words, after) =
            inside.split_once(close).ok_or_else(|| say!("lesson-open-mark", mark = mark.to_string()))?;
        rest = after;
        spans.push(match mark {
            '*' => Span::Strong(words.into()),
            '`' => Span::Code(words.into()),
            _ => {
                let named = after.strip_prefix('(').and_then(|after| after.split_once(')'));
                let (target, after) = named.unwrap_or((words, after));
                rest = after;
                let thing = Thing::read(target).ok_or_else(|| say!("lesson-no-thing", found = target))?;
                Span::Thing(words.into(), thing)
            }
        });
    }
    Ok(spans)
}

/// The words before the next mark, the mark, and what comes after it.
fn next_mark(text: &str) -> Option<(&str, char, &str)> {
    let at = text.find(['*', '`', '['])?;
    let mark = text[at..].chars().next()?;
    Some((&text[..at], mark, &text[at + 1..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_become_spans_and_markup_stays_text() {
        let s1 = ServerId::new(1).unwrap();
        assert_eq!(
            read("<b>Now</b> *only* [S1] leads `L4`, see [its log](S1:3)").unwrap(),
            [
                Span::Plain("<b>Now</b> ".into()),
                Span::Strong("only".into()),
                Span::Plain(" ".into()),
                Span::Thing("S1".into(), Thing::Server(s1)),
                Span::Plain(" leads ".into()),
                Span::Code("L4".into()),
                Span::Plain(", see ".into()),
                Span::Thing("its log".into(), Thing::Entry(s1, Index(3))),
            ]
        );
    }

    #[test]
    fn what_is_not_closed_or_points_at_nothing_is_named() {
        assert!(read("a *b").unwrap_err().to_string().contains('*'));
        assert!(read("see [S77]").unwrap_err().to_string().contains("S77"));
    }
}
