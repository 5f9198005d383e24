//! Parses TLA+ values, either as TLC prints them, such as `(s1 :> 2 @@ s2 :> 1)`, or from the Informal Trace
//! Format (ITF) of Apalache and Quint (ADR 015 in apalache-mc/apalache).

use serde_json::Value as Json;

/// The maximum nesting depth, so that hostile input can't overflow the stack.
const DEPTH_MAX: usize = 64;

/// A TLA+ value. Records are stored as functions of their field names, and sets as sequences.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum TlaValue {
    Number(u64),
    /// A string, a model value, or TRUE and FALSE.
    Word(String),
    Sequence(Vec<TlaValue>),
    Function(Vec<(TlaValue, TlaValue)>),
}

impl TlaValue {
    /// Returns a scalar value as text.
    pub(super) fn scalar_text(&self) -> Option<String> {
        match self {
            TlaValue::Number(number) => Some(number.to_string()),
            TlaValue::Word(word) => Some(word.clone()),
            _ => None,
        }
    }

    pub(super) fn number(&self) -> Option<u64> {
        if let TlaValue::Number(number) = self { Some(*number) } else { None }
    }

    /// Returns a function's pairs of key and value. TLC prints a function on 1 to n as a sequence.
    pub(super) fn by_name(&self) -> Vec<(String, &TlaValue)> {
        match self {
            TlaValue::Sequence(all) => {
                (1..).zip(all).map(|(n, value): (u64, _)| (n.to_string(), value)).collect()
            }
            TlaValue::Function(all) => {
                all.iter().filter_map(|(name, value)| Some((name.scalar_text()?, value))).collect()
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn field(&self, name: &str) -> Option<&TlaValue> {
        let TlaValue::Function(all) = self else { return None };
        all.iter()
            .find(|(field, _)| matches!(field, TlaValue::Word(word) if word == name))
            .map(|(_, value)| value)
    }

    /// Parses a value as TLC prints it. Returns `None` on a syntax error.
    pub(super) fn of_text(text: &str) -> Option<TlaValue> {
        let mut rest = text;
        let value = value(&mut rest, 0)?;
        rest.trim().is_empty().then_some(value)
    }

    /// Converts a value from ITF's JSON.
    pub(super) fn of_itf(json: &Json) -> TlaValue {
        let all = |items: &[Json]| TlaValue::Sequence(items.iter().map(TlaValue::of_itf).collect());
        match json {
            Json::Array(items) => all(items),
            Json::Object(fields) => {
                let only = |name: &str| fields.get(name).filter(|_| fields.len() == 1);
                if let Some(Json::String(digits)) = only("#bigint") {
                    return digits.parse().map_or_else(|_| TlaValue::Word(digits.clone()), TlaValue::Number);
                }
                if let Some(Json::Array(items)) = only("#set").or(only("#tup")) {
                    return all(items);
                }
                if let Some(Json::Array(pairs)) = only("#map") {
                    let pair =
                        |pair: &Json| Some((TlaValue::of_itf(pair.get(0)?), TlaValue::of_itf(pair.get(1)?)));
                    return TlaValue::Function(pairs.iter().filter_map(pair).collect());
                }
                let field =
                    |(name, value): (&String, &Json)| (TlaValue::Word(name.clone()), TlaValue::of_itf(value));
                TlaValue::Function(fields.iter().map(field).collect())
            }
            Json::String(text) => TlaValue::Word(text.clone()),
            plain => plain.as_u64().map_or_else(|| TlaValue::Word(plain.to_string()), TlaValue::Number),
        }
    }
}

/// Consumes the token `sign` if it comes next. Returns whether it did.
fn consume_token(rest: &mut &str, sign: &str) -> bool {
    let after = rest.trim_start().strip_prefix(sign);
    after.inspect(|after| *rest = after).is_some()
}

fn value(rest: &mut &str, depth: usize) -> Option<TlaValue> {
    if depth > DEPTH_MAX {
        return None;
    }

    if consume_token(rest, "<<") {
        return Some(TlaValue::Sequence(list(rest, depth, ">>")?));
    }
    if consume_token(rest, "{") {
        return Some(TlaValue::Sequence(list(rest, depth, "}")?));
    }
    if consume_token(rest, "[") {
        return Some(TlaValue::Function(pairs(rest, depth, ["|->", ",", "]"])?));
    }
    if consume_token(rest, "(") {
        return Some(TlaValue::Function(pairs(rest, depth, [":>", "@@", ")"])?));
    }

    if consume_token(rest, "\"") {
        let mut escaped = false;
        let (text, after) = rest.split_once(|letter| {
            let ends = letter == '"' && !escaped;
            escaped = letter == '\\' && !escaped;
            ends
        })?;
        *rest = after;
        return Some(TlaValue::Word(text.into()));
    }

    let text = rest.trim_start();
    let end = text
        .find(|letter: char| !(letter.is_alphanumeric() || letter == '_' || letter == '-'))
        .unwrap_or(text.len());
    let (word, after) = text.split_at(end);
    *rest = after;
    match word.parse() {
        // An interval is never one of Raft's values, so its text will do.
        _ if consume_token(rest, "..") => {
            Some(TlaValue::Word(format!("{word}..{}", value(rest, depth + 1)?.scalar_text()?)))
        }
        Ok(number) => Some(TlaValue::Number(number)),
        Err(_) => (!word.is_empty()).then(|| TlaValue::Word(word.into())),
    }
}

fn list(rest: &mut &str, depth: usize, end: &str) -> Option<Vec<TlaValue>> {
    let mut all = Vec::new();
    while !consume_token(rest, end) {
        if !all.is_empty() && !consume_token(rest, ",") {
            return None;
        }
        all.push(value(rest, depth + 1)?);
    }
    Some(all)
}

fn pairs(rest: &mut &str, depth: usize, [maps, next, end]: [&str; 3]) -> Option<Vec<(TlaValue, TlaValue)>> {
    let mut all = Vec::new();
    while !consume_token(rest, end) {
        if !all.is_empty() && !consume_token(rest, next) {
            return None;
        }
        let name = value(rest, depth + 1)?;
        consume_token(rest, maps).then_some(())?;
        all.push((name, value(rest, depth + 1)?));
    }
    Some(all)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_ways_of_writing_give_the_same_value() {
        let table = [
            ("(s1 :> 2 @@ s2 :> 1)", r##"{"#map":[["s1",{"#bigint":"2"}],["s2",1]]}"##),
            ("<<[term |-> 2, value |-> \"x\"]>>", r##"[{"term":{"#bigint":"2"},"value":"x"}]"##),
            ("{s1, s2}", r##"{"#set":["s1","s2"]}"##),
            ("( s1 :> << >> @@\n  s2 :> <<3>> )", r##"{"#map":[["s1",[]],["s2",{"#tup":[3]}]]}"##),
            ("-1", r##"{"#bigint":"-1"}"##),
        ];
        for (text, itf) in table {
            let value = TlaValue::of_text(text);
            assert!(value.is_some(), "{text}");
            assert_eq!(value, Some(TlaValue::of_itf(&serde_json::from_str(itf).unwrap())), "{text}");
        }
        assert!(TlaValue::of_text(r#"[a |-> 1..3, b |-> "x\"y"]"#).is_some());
        let deep = "{".repeat(10_000);
        for nonsense in ["", "<<1", "(s1 :> 2", "[a -> 1]", "1 2", "{1 2}", &deep] {
            assert_eq!(TlaValue::of_text(nonsense), None, "{nonsense:.20}");
        }
    }
}
