//! Parses EDN (github.com/edn-format/edn), the notation of Jepsen's histories, with Clojure's extensions. It
//! also accepts JSON, by treating commas as white space and skipping colons.
//!
//! `clojure-reader` 0.7 misreads what Clojure prints: it refuses `##NaN`, `##Inf`, `#'var` and the escapes `\u` and `\f`, and it
//! takes the `^` before metadata for a value. `edn-rs` is deprecated.

use crate::import::timestamps::parse_timestamp;
use std::borrow::Cow;
use wavetank_base::collections;
use wavetank_base::i18n::{LocalizedText, say};

/// The maximum nesting depth, which bounds the parser's recursion.
const DEPTH_MAX: usize = 32;

/// A parsed EDN value.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum EdnValue<'a> {
    Nil,
    /// A number, a symbol, true or false, as it is written.
    Word(&'a str),
    /// A keyword, without its colon.
    Keyword(&'a str),
    Text(Cow<'a, str>),
    /// A character, or its name.
    Character(&'a str),
    /// A list or a vector, which are equal if their elements are.
    List(Vec<EdnValue<'a>>),
    Set(Vec<EdnValue<'a>>),
    Map(Vec<(EdnValue<'a>, EdnValue<'a>)>),
    Tagged(&'a str, Box<EdnValue<'a>>),
}

impl<'a> EdnValue<'a> {
    /// Returns the text of a symbol, number, keyword or string.
    pub(super) fn as_text(&self) -> Option<&str> {
        match self {
            EdnValue::Word(name) | EdnValue::Keyword(name) => Some(name),
            EdnValue::Text(text) => Some(text),
            _ => None,
        }
    }

    pub(super) fn number(&self) -> Option<i64> {
        match self {
            EdnValue::Word(word) => word.trim_end_matches('N').parse().ok(),
            _ => None,
        }
    }

    /// Returns both elements of a list of length two.
    pub(super) fn as_pair(&self) -> Option<(&EdnValue<'a>, &EdnValue<'a>)> {
        if let EdnValue::List(values) = self
            && let [first, second] = &values[..]
        {
            Some((first, second))
        } else {
            None
        }
    }

    /// Returns a canonical form, which two values share exactly if they are equal in EDN. Strings are quoted,
    /// and nil is `None`.
    pub(super) fn canonical(&self) -> Option<String> {
        match self {
            EdnValue::Nil => None,
            EdnValue::Text(text) => Some(format!("\"{text}\"")),
            other => Some(other.canonical_in_collection()),
        }
    }

    /// Returns the canonical form within a collection, where strings need escapes.
    fn canonical_in_collection(&self) -> String {
        let sorted = |mut all: Vec<String>| {
            collections::sort(&mut all);
            all
        };
        match self {
            EdnValue::Nil => "nil".into(),
            EdnValue::Word(word) => canonical_number(word).unwrap_or_else(|| (*word).into()),
            EdnValue::Keyword(name) => format!(":{name}"),
            EdnValue::Text(text) => format!("{text:?}"),
            EdnValue::Character(name) => format!(
                "\\{}",
                character(name).map_or((*name).into(), |letter| letter.escape_debug().to_string())
            ),
            EdnValue::List(values) => {
                format!(
                    "[{}]",
                    values.iter().map(EdnValue::canonical_in_collection).collect::<Vec<_>>().join(" ")
                )
            }
            EdnValue::Set(values) => {
                format!(
                    "#{{{}}}",
                    sorted(values.iter().map(EdnValue::canonical_in_collection).collect()).join(" ")
                )
            }
            EdnValue::Map(pairs) => {
                let pairs = pairs.iter().map(|(key, value)| {
                    format!("{} {}", key.canonical_in_collection(), value.canonical_in_collection())
                });
                format!("{{{}}}", sorted(pairs.collect()).join(", "))
            }
            EdnValue::Tagged("uuid", id) => format!("#uuid {}", id.canonical_in_collection().to_lowercase()),
            EdnValue::Tagged("inst", time) if let Some(us) = time.as_text().and_then(parse_timestamp) => {
                format!("#inst {us}")
            }
            EdnValue::Tagged(tag, value) => format!("#{tag} {}", value.canonical_in_collection()),
        }
    }

    /// The keys and values of a map or a record.
    pub(super) fn fields(&self) -> &[(EdnValue<'a>, EdnValue<'a>)] {
        match self {
            EdnValue::Map(pairs) => pairs,
            EdnValue::Tagged(_, record) => record.fields(),
            _ => &[],
        }
    }

    /// Looks up a map's key, which may be a keyword or a string.
    pub(super) fn get(&self, key: &str) -> Option<&EdnValue<'a>> {
        self.fields().iter().find(|(name, _)| name.as_text() == Some(key)).map(|(_, value)| value)
    }
}

/// Strips a string's quotes or a keyword's colon from a canonical form.
pub(super) fn unquoted(canonical: &str) -> &str {
    let text = canonical.strip_prefix('"').and_then(|text| text.strip_suffix('"'));
    text.or(canonical.strip_prefix(':')).unwrap_or(canonical)
}

/// Normalises a number. Integers, floats and decimals stay distinct, as EDN's equality requires.
fn canonical_number(word: &str) -> Option<String> {
    let digits = word.strip_prefix(['+', '-']).unwrap_or(word);
    digits.starts_with(|first: char| first.is_ascii_digit()).then_some(())?;
    let sign =
        if word.starts_with('-') && digits.contains(|digit| matches!(digit, '1'..='9')) { "-" } else { "" };

    if let Some(decimal) = digits.strip_suffix('M') {
        let has_zeros = decimal.contains('.') && !decimal.contains(['e', 'E']);
        let decimal = if has_zeros { decimal.trim_end_matches('0').trim_end_matches('.') } else { decimal };
        return Some(format!("{sign}{decimal}M"));
    }

    let whole = digits.strip_suffix('N').unwrap_or(digits);
    match whole.bytes().all(|byte| byte.is_ascii_digit()) {
        true => Some(format!("{sign}{whole}")),
        false => digits.parse::<f64>().ok().map(|float| format!("{sign}{float:?}")),
    }
}

fn character(name: &str) -> Option<char> {
    let named = [("newline", '\n'), ("return", '\r'), ("space", ' '), ("tab", '\t')];
    let coded = || char::from_u32(u32::from_str_radix(name.strip_prefix('u')?, 16).ok()?);
    name.parse()
        .ok()
        .or(named.iter().find(|(other, _)| *other == name).map(|(_, letter)| *letter))
        .or_else(coded)
}

/// Parses a text into a stream of EDN values.
#[derive(Clone, Debug)]
pub(super) struct EdnParser<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> EdnParser<'a> {
    pub(super) fn new(text: &'a str) -> EdnParser<'a> {
        EdnParser { text, at: 0 }
    }

    /// Returns the current line number, counted from 1.
    pub(super) fn line_number(&self) -> usize {
        1 + self.text.as_bytes()[..self.at.min(self.text.len())].iter().filter(|byte| **byte == b'\n').count()
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// Skips white space and comments, and returns the next character.
    fn peek(&mut self) -> Option<char> {
        loop {
            let rest = self.rest();
            let next = rest.chars().next()?;
            if next == ';' {
                self.at += rest.find('\n').unwrap_or(rest.len());
            } else if next.is_whitespace() || next == ',' {
                self.at += next.len_utf8();
            } else {
                return Some(next);
            }
        }
    }

    /// Like [`Self::peek`], but also skips the values that `#_` discards.
    fn peek_past_discards(&mut self, depth: usize) -> Result<Option<char>, LocalizedText> {
        while self.peek() == Some('#') && self.rest().starts_with("#_") {
            self.at += 2;
            self.value(depth + 1)?;
        }
        Ok(self.peek())
    }

    /// Parses the next top-level value, or returns `None` at the end.
    pub(super) fn next(&mut self) -> Result<Option<EdnValue<'a>>, LocalizedText> {
        // Ignore brackets around the whole history.
        while let Some('[' | '(' | ']' | ')') = self.peek_past_discards(0)? {
            self.at += 1;
        }
        self.peek().map(|_| self.value(0)).transpose()
    }

    /// Parses the next value, treating a list as one value. Returns `None` on an error.
    pub(super) fn parse_whole_value(&mut self) -> Option<EdnValue<'a>> {
        self.value(0).ok()
    }

    fn value(&mut self, depth: usize) -> Result<EdnValue<'a>, LocalizedText> {
        if depth > DEPTH_MAX {
            return Err(say!("history-edn-deep", most = DEPTH_MAX));
        }

        let Some(next) = self.peek_past_discards(depth)? else { return Err(say!("history-edn-end")) };
        self.at += next.len_utf8();
        match next {
            '[' => self.list(']', depth).map(EdnValue::List),
            '(' => self.list(')', depth).map(EdnValue::List),
            '{' => self.map(depth),
            '"' => self.text(),
            ':' => self.word().map(EdnValue::Keyword),
            '\\' => self.parse_character(),
            // Skip the metadata, and parse the value that follows it.
            '^' => self.value(depth + 1).and_then(|_| self.value(depth + 1)),
            '#' => self.parse_tagged(depth),
            ']' | ')' | '}' => Err(say!("history-edn-bracket", bracket = next.to_string())),
            _ => {
                self.at -= next.len_utf8();
                let word = self.word()?;
                Ok(if matches!(word, "nil" | "null") { EdnValue::Nil } else { EdnValue::Word(word) })
            }
        }
    }

    fn word(&mut self) -> Result<&'a str, LocalizedText> {
        let rest = self.rest();
        let ends = |letter: char| letter.is_whitespace() || "()[]{}\",;".contains(letter);
        let end = rest.find(ends).unwrap_or(rest.len());
        if end == 0 {
            return Err(say!("history-edn-end"));
        }
        self.at += end;
        Ok(&rest[..end])
    }

    /// Parses a character literal after its backslash: a single character, or a name such as `newline`.
    fn parse_character(&mut self) -> Result<EdnValue<'a>, LocalizedText> {
        let rest = self.rest();
        match rest.chars().next() {
            Some(sign) if !sign.is_alphanumeric() => {
                self.at += sign.len_utf8();
                Ok(EdnValue::Character(&rest[..sign.len_utf8()]))
            }
            _ => self.word().map(EdnValue::Character),
        }
    }

    fn list(&mut self, end: char, depth: usize) -> Result<Vec<EdnValue<'a>>, LocalizedText> {
        let mut values = Vec::new();
        loop {
            match self.peek_past_discards(depth)? {
                None => return Err(say!("history-edn-end")),
                Some(next) if next == end => {
                    self.at += 1;
                    return Ok(values);
                }
                Some(_) => values.push(self.value(depth + 1)?),
            }
        }
    }

    fn map(&mut self, depth: usize) -> Result<EdnValue<'a>, LocalizedText> {
        let mut pairs = Vec::new();
        loop {
            match self.peek_past_discards(depth)? {
                None => return Err(say!("history-edn-end")),
                Some('}') => {
                    self.at += 1;
                    return Ok(EdnValue::Map(pairs));
                }
                Some(_) => {
                    let key = self.value(depth + 1)?;
                    if matches!(key, EdnValue::Text(_)) {
                        self.skip_json_colon();
                    }
                    pairs.push((key, self.value(depth + 1)?));
                }
            }
        }
    }

    /// Skips the colon of `"key": value` and `"key" : value`, but not that of `"key" :keyword`.
    fn skip_json_colon(&mut self) {
        let is_next = self.rest().starts_with(':');
        if self.peek() == Some(':') && (is_next || !self.rest()[1..].starts_with(char::is_alphabetic)) {
            self.at += 1;
        }
    }

    /// Parses the form after a `#`: a set, `##NaN` or `##Inf`, a var, a regular expression, or a tagged
    /// value.
    fn parse_tagged(&mut self, depth: usize) -> Result<EdnValue<'a>, LocalizedText> {
        let begin = self.at - 1;
        match self.rest().chars().next() {
            Some('{') => {
                self.at += 1;
                self.list('}', depth).map(EdnValue::Set)
            }
            Some('#' | '\'') => self.word().map(|_| EdnValue::Word(&self.text[begin..self.at])),
            Some('"') => Ok(EdnValue::Tagged("", Box::new(self.value(depth + 1)?))),
            _ => Ok(EdnValue::Tagged(self.word()?, Box::new(self.value(depth + 1)?))),
        }
    }

    fn text(&mut self) -> Result<EdnValue<'a>, LocalizedText> {
        let rest = self.rest();
        let plain = rest.find(['"', '\\']).ok_or_else(|| say!("history-edn-end"))?;
        if rest.as_bytes()[plain] == b'"' {
            self.at += plain + 1;
            return Ok(EdnValue::Text(rest[..plain].into()));
        }

        // Collect UTF-16 units, since `\u` escapes may form surrogate pairs.
        let mut units: Vec<u16> = Vec::new();
        let mut letters = rest.char_indices();
        while let Some((at, mut letter)) = letters.next() {
            if letter == '"' {
                self.at += at + 1;
                let decoded = char::decode_utf16(units).map(|letter| match letter {
                    Ok(letter) => letter.to_string(),
                    Err(alone) => format!("\\u{:04x}", alone.unpaired_surrogate()),
                });
                return Ok(EdnValue::Text(decoded.collect::<String>().into()));
            }
            if letter == '\\' {
                letter = match letters.next().map_or('\\', |(_, letter)| letter) {
                    'u' => {
                        let digits: String = letters.by_ref().take(4).map(|(_, letter)| letter).collect();
                        units.push(
                            u16::from_str_radix(&digits, 16)
                                .map_err(|_| say!("history-edn-escape", digits))?,
                        );
                        continue;
                    }
                    'n' => '\n',
                    't' => '\t',
                    'r' => '\r',
                    'b' => '\u{8}',
                    'f' => '\u{c}',
                    other => other,
                };
            }
            units.extend_from_slice(letter.encode_utf16(&mut [0; 2]));
        }
        Err(say!("history-edn-end"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_read_as_clojure_and_json_write_them() {
        let table = [
            ("nil", EdnValue::Nil),
            (":type", EdnValue::Keyword("type")),
            ("-3", EdnValue::Word("-3")),
            (r#""a\n\"é\u00e9""#, EdnValue::Text("a\n\"éé".into())),
            ("; a remark\n #_ 1 #jepsen.Op 2", EdnValue::Tagged("jepsen.Op", Box::new(EdnValue::Word("2")))),
            ("#{1 nil}", EdnValue::Set(vec![EdnValue::Word("1"), EdnValue::Nil])),
        ];
        for (text, expected) in table {
            assert_eq!(EdnParser::new(text).value(0), Ok(expected), "{text}");
        }
        let [edn, json] = ["{:f :read, :value [1 {:a 2}]}", r#"{"f":"read", "value":[1,{"a":2}]}"#]
            .map(|text| EdnParser::new(text).next().unwrap().unwrap());
        assert_eq!(edn.get("f").unwrap().as_text(), json.get("f").unwrap().as_text());
        assert_eq!(edn.get("value").unwrap().canonical().as_deref(), Some("[1 {:a 2}]"));
        assert_eq!(json.get("value").unwrap().canonical().as_deref(), Some("[1 {\"a\" 2}]"));
    }

    #[test]
    fn values_are_spelled_alike_exactly_if_they_are_equal() {
        let classes: &[&[&str]] = &[
            &["7", "7N", "+7", "#_ #_ 1 2 7"],
            &["\"7\""],
            &["7.0", "7.00", "0.7e1"],
            &["7M", "7.0M"],
            &["0", "-0"],
            &[":a"],
            &["a"],
            &["\"a\"", r#""\u0061""#],
            &[r"\a", r"\u0061"],
            &[r"\("],
            &[r"\,"],
            &["#{1 2 3}", "#{3 1 2}"],
            &["[1 2 3]", "(1 2 3)", "[1 2 3 #_ 4]"],
            &["{:a 1 :b 2}", "{:b 2, :a 1 #_ :c}"],
            &[r#"{"a" :b}"#],
            &[r#"{"a": b}"#],
            &[r#"["a b" "c"]"#],
            &[r#"["a" "b c"]"#],
            &[r#""\ud83d\ude00""#, "\"😀\""],
            &[r#""\ud83d\ude01""#],
            &["##Inf"],
            &["##-Inf"],
            &[r#"#inst "2026-01-01T01:00:00+01:00""#, r#"#inst "2026-01-01T00:00:00.000Z""#],
        ];
        let spelled = |text: &str| {
            EdnParser::new(text).value(0).unwrap_or_else(|why| panic!("{text}: {why}")).canonical()
        };
        let all = || {
            classes.iter().enumerate().flat_map(|(class, texts)| texts.iter().map(move |text| (class, text)))
        };
        for ((one, first), (other, second)) in all().flat_map(|one| all().map(move |other| (one, other))) {
            assert_eq!(spelled(first) == spelled(second), one == other, "{first} and {second}");
        }
    }

    #[test]
    fn what_is_cut_off_or_too_deep_is_an_error() {
        let whole = r##"[{:f "a\u00e9" :v #{1 (2)} "k":^{:a 1} [x]}]"##;
        for (end, _) in whole.char_indices().skip(2) {
            let mut reader = EdnParser::new(&whole[..end]);
            // Parsing must terminate, with or without an error.
            while let Ok(Some(_)) = reader.next() {}
        }
        assert!(EdnParser::new(&format!("{{:a {}", "[".repeat(100_000))).next().is_err());
    }
}
