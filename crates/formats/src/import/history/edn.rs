//! EDN, the notation of Clojure's data (github.com/edn-format/edn), as far as histories need it. JSON is read as well: its
//! commas are white space, and its colons are skipped.

use crate::i18n::{Said, say};
use std::borrow::Cow;

/// No history is nested deeper.
const DEPTH_MAX: usize = 32;

/// A value.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Value<'a> {
    Nil,
    /// A number, a symbol, true or false, as it is written.
    Word(&'a str),
    /// A keyword, without its colon.
    Keyword(&'a str),
    Text(Cow<'a, str>),
    /// A list, a vector or a set.
    List(Vec<Value<'a>>),
    Map(Vec<(Value<'a>, Value<'a>)>),
}

impl<'a> Value<'a> {
    /// The word, keyword or text.
    pub(super) fn name(&self) -> Option<&str> {
        match self {
            Value::Word(name) | Value::Keyword(name) => Some(name),
            Value::Text(text) => Some(text),
            _ => None,
        }
    }

    pub(super) fn number(&self) -> Option<i64> {
        match self {
            Value::Word(word) => word.trim_end_matches('N').parse().ok(),
            _ => None,
        }
    }

    /// What a key holds: nothing for nil. A value that is no plain word is a text as well, by which it is compared.
    pub(super) fn held(&self) -> Option<String> {
        match self {
            Value::Nil => None,
            Value::List(values) => {
                let values: Vec<String> =
                    values.iter().map(|value| value.held().unwrap_or("nil".into())).collect();
                Some(format!("[{}]", values.join(" ")))
            }
            Value::Map(pairs) => {
                let shown = |value: &Value| value.held().unwrap_or("nil".into());
                let pairs: Vec<String> =
                    pairs.iter().map(|(key, value)| format!("{} {}", shown(key), shown(value))).collect();
                Some(format!("{{{}}}", pairs.join(", ")))
            }
            plain => plain.name().map(String::from),
        }
    }

    /// The value that a map has for a key, which may be a keyword or a text.
    pub(super) fn get(&self, key: &str) -> Option<&Value<'a>> {
        let Value::Map(pairs) = self else { return None };
        pairs.iter().find(|(name, _)| name.name() == Some(key)).map(|(_, value)| value)
    }
}

/// Reads one value after the other.
#[derive(Clone, Debug)]
pub(super) struct Reader<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> Reader<'a> {
    pub(super) fn new(text: &'a str) -> Reader<'a> {
        Reader { text, at: 0 }
    }

    /// In which line it is, from 1.
    pub(super) fn line(&self) -> usize {
        1 + self.text.as_bytes()[..self.at.min(self.text.len())].iter().filter(|byte| **byte == b'\n').count()
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// The next letter that means something.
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

    /// The next of the values that stand one after the other, in a list or not; nothing at the end.
    pub(super) fn next(&mut self) -> Result<Option<Value<'a>>, Said> {
        // A list around all of them is the same as none.
        while let Some('[' | '(' | ']' | ')') = self.peek() {
            self.at += 1;
        }
        match self.peek() {
            None => Ok(None),
            Some(_) => self.value(0).map(Some),
        }
    }

    /// The next value, if there is one: lists are not taken apart.
    pub(super) fn first(&mut self) -> Option<Value<'a>> {
        self.value(0).ok()
    }

    fn value(&mut self, depth: usize) -> Result<Value<'a>, Said> {
        if depth > DEPTH_MAX {
            return Err(say!("history-edn-deep", most = DEPTH_MAX));
        }
        let Some(next) = self.peek() else { return Err(say!("history-edn-end")) };
        self.at += next.len_utf8();
        match next {
            '[' => self.list(']', depth).map(Value::List),
            '(' => self.list(')', depth).map(Value::List),
            '{' => self.map(depth),
            '"' => self.text(),
            ':' => self.word().map(Value::Keyword),
            // One letter, or the name of one.
            '\\' => self.word().map(Value::Word),
            // Metadata stands before what it is about.
            '^' => self.value(depth + 1).and_then(|_| self.value(depth + 1)),
            '#' => self.tagged(depth),
            ']' | ')' | '}' => Err(say!("history-edn-bracket", bracket = next.to_string())),
            _ => {
                self.at -= next.len_utf8();
                let word = self.word()?;
                Ok(if matches!(word, "nil" | "null") { Value::Nil } else { Value::Word(word) })
            }
        }
    }

    fn word(&mut self) -> Result<&'a str, Said> {
        let rest = self.rest();
        let ends = |letter: char| letter.is_whitespace() || "()[]{}\",;".contains(letter);
        let end = rest.find(ends).unwrap_or(rest.len());
        if end == 0 {
            return Err(say!("history-edn-end"));
        }
        self.at += end;
        Ok(&rest[..end])
    }

    fn list(&mut self, end: char, depth: usize) -> Result<Vec<Value<'a>>, Said> {
        let mut values = Vec::new();
        loop {
            match self.peek() {
                None => return Err(say!("history-edn-end")),
                Some(next) if next == end => {
                    self.at += 1;
                    return Ok(values);
                }
                Some(_) => values.push(self.value(depth + 1)?),
            }
        }
    }

    fn map(&mut self, depth: usize) -> Result<Value<'a>, Said> {
        let mut pairs = Vec::new();
        loop {
            match self.peek() {
                None => return Err(say!("history-edn-end")),
                Some('}') => {
                    self.at += 1;
                    return Ok(Value::Map(pairs));
                }
                Some(_) => {
                    let key = self.value(depth + 1)?;
                    // As JSON has it: "key": value.
                    if matches!(key, Value::Text(_)) && self.peek() == Some(':') {
                        self.at += 1;
                    }
                    pairs.push((key, self.value(depth + 1)?));
                }
            }
        }
    }

    /// What follows a `#`: a set, something to skip, or a value with its type, which says nothing here.
    fn tagged(&mut self, depth: usize) -> Result<Value<'a>, Said> {
        match self.rest().chars().next() {
            Some('{') => {
                self.at += 1;
                self.list('}', depth).map(Value::List)
            }
            Some('_') => {
                self.at += 1;
                self.value(depth + 1)?;
                self.value(depth + 1)
            }
            _ => self.word().and_then(|_| self.value(depth + 1)),
        }
    }

    fn text(&mut self) -> Result<Value<'a>, Said> {
        let rest = self.rest();
        let plain = rest.find(['"', '\\']).ok_or_else(|| say!("history-edn-end"))?;
        if rest.as_bytes()[plain] == b'"' {
            self.at += plain + 1;
            return Ok(Value::Text(rest[..plain].into()));
        }
        let mut text = String::new();
        let mut letters = rest.char_indices();
        while let Some((at, letter)) = letters.next() {
            match letter {
                '"' => {
                    self.at += at + 1;
                    return Ok(Value::Text(text.into()));
                }
                '\\' => match letters.next().map(|(_, letter)| letter) {
                    Some('n') => text.push('\n'),
                    Some('t') => text.push('\t'),
                    Some('r') => text.push('\r'),
                    Some('u') => {
                        let digits: String = letters.by_ref().take(4).map(|(_, letter)| letter).collect();
                        let letter = u32::from_str_radix(&digits, 16).ok().and_then(char::from_u32);
                        text.push(letter.unwrap_or(char::REPLACEMENT_CHARACTER));
                    }
                    Some(other) => text.push(other),
                    None => break,
                },
                letter => text.push(letter),
            }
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
            ("nil", Value::Nil),
            (":type", Value::Keyword("type")),
            ("-3", Value::Word("-3")),
            (r#""a\n\"é\u00e9""#, Value::Text("a\n\"éé".into())),
            ("; a remark\n #_ 1 #jepsen.Op 2", Value::Word("2")),
            ("#{1 nil}", Value::List(vec![Value::Word("1"), Value::Nil])),
        ];
        for (text, expected) in table {
            assert_eq!(Reader::new(text).value(0), Ok(expected), "{text}");
        }
        let [edn, json] = ["{:f :read, :value [1 {:a 2}]}", r#"{"f":"read", "value":[1,{"a":2}]}"#]
            .map(|text| Reader::new(text).next().unwrap().unwrap());
        assert_eq!(edn.get("f").unwrap().name(), json.get("f").unwrap().name());
        assert_eq!(edn.get("value").unwrap().held().as_deref(), Some("[1 {a 2}]"));
        assert_eq!(json.get("value").unwrap().held().as_deref(), Some("[1 {a 2}]"));
    }

    #[test]
    fn what_is_cut_off_or_too_deep_is_an_error() {
        let whole = r##"[{:f "a\u00e9" :v #{1 (2)} "k":^{:a 1} [x]}]"##;
        for (end, _) in whole.char_indices().skip(2) {
            let mut reader = Reader::new(&whole[..end]);
            // It ends: with an error, or with nothing left.
            while let Ok(Some(_)) = reader.next() {}
        }
        assert!(Reader::new(&format!("{{:a {}", "[".repeat(100_000))).next().is_err());
    }
}
