//! Turns Rust source into a flat list of tokens, for the checks of imports and messages.

use proc_macro2::{Delimiter, Spacing, Span, TokenStream, TokenTree};

/// A token with its line number, counted from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RustToken {
    pub line: u32,
    pub kind: RustTokenKind,
}

/// The kinds of tokens that the checks need to distinguish.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RustTokenKind {
    /// A name or keyword; `r#name` is `name`.
    Name(String),
    /// The path separator `::`.
    Separator,
    /// The content of a plain string literal, with its escapes unprocessed.
    Text(String),
    /// A punctuation character or bracket. Any other literal is represented by `"`.
    Mark(char),
}

/// Tokenises `source`. Invalid Rust gives no tokens, and is left for the compiler to report.
pub fn tokens(source: &str) -> Vec<RustToken> {
    let mut tokens = Vec::new();
    flatten(source.parse().unwrap_or_default(), &mut tokens);
    tokens
}

fn flatten(stream: TokenStream, tokens: &mut Vec<RustToken>) {
    let token = |span: Span, kind| RustToken { line: span.start().line as u32, kind };
    let mut trees = stream.into_iter().peekable();
    while let Some(tree) = trees.next() {
        let is_colon = |tree: &TokenTree| matches!(tree, TokenTree::Punct(mark) if mark.as_char() == ':');
        let kind = match &tree {
            TokenTree::Ident(name) => RustTokenKind::Name(name.to_string().trim_start_matches("r#").into()),
            TokenTree::Punct(mark)
                if is_colon(&tree)
                    && mark.spacing() == Spacing::Joint
                    && trees.next_if(is_colon).is_some() =>
            {
                RustTokenKind::Separator
            }
            TokenTree::Punct(mark) => RustTokenKind::Mark(mark.as_char()),
            TokenTree::Literal(literal) => match literal.to_string().strip_prefix('"') {
                Some(text) => RustTokenKind::Text(text.trim_end_matches('"').into()),
                None => RustTokenKind::Mark('"'),
            },
            TokenTree::Group(group) => {
                let (open, close) = match group.delimiter() {
                    Delimiter::Brace => ('{', '}'),
                    Delimiter::Bracket => ('[', ']'),
                    Delimiter::Parenthesis | Delimiter::None => ('(', ')'),
                };
                tokens.push(token(group.span_open(), RustTokenKind::Mark(open)));
                flatten(group.stream(), tokens);
                tokens.push(token(group.span_close(), RustTokenKind::Mark(close)));
                continue;
            }
        };
        tokens.push(token(tree.span(), kind));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the tokens as one string, for comparison.
    fn words(source: &str) -> String {
        let word = |token: RustToken| match token.kind {
            RustTokenKind::Name(name) => name,
            RustTokenKind::Separator => "::".to_string(),
            RustTokenKind::Text(_) => "\"".to_string(),
            RustTokenKind::Mark(mark) => mark.to_string(),
        };
        tokens(source).into_iter().map(word).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn sources_are_cut_into_names_separators_and_marks() {
        let cases = [
            ("use crate::raft;", "use crate :: raft ;"),
            ("a // crate::ui\nb", "a b"),
            ("a /* x /* crate::ui */ y */ b", "a b"),
            (r#"f("crate::ui \" more", 1)"#, "f ( \" , \" )"),
            (r##"f(r#"crate::ui "quoted" "#)"##, "f ( \" )"),
            (r#"f(b"x", b'"', '\'', '"', '\u{1F600}', 'é')"#, "f ( \" , \" , \" , \" , \" , \" )"),
            ("fn f<'a>(x: &'a str)", "fn f < ' a > ( x : & ' a str )"),
            ("r#type::r#mod", "type :: mod"),
        ];
        for (source, expected) in cases {
            assert_eq!(words(source), expected, "of {source}");
        }
    }

    #[test]
    fn lines_are_counted_through_comments_and_strings() {
        let found = tokens("/* one\ntwo */ a \"three\nfour\" b");
        let lines: Vec<u32> = found.iter().map(|token| token.line).collect();
        assert_eq!(lines, [2, 2, 3]);
    }

    #[test]
    fn what_is_cut_off_does_not_panic() {
        for source in ["\"open", "/* open", "r#\"open", "'", "'\\", "b'", "crate::", "é'"] {
            tokens(source);
        }
    }
}
