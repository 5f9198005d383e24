//! Our own format as people write it by hand and from their own programs: an array or one operation a line, numbers where
//! we have texts, clients by their names, and fields besides that nobody asked for.

use super::{Account, Clients, REGISTER};
use crate::check::history::{History, Operation};
use crate::i18n::say;
use crate::spelling::shortened;
use serde::Deserialize;
use serde_json::{Map, Value};

/// The fields that count.
const FIELDS: [&str; 9] = ["client", "key", "op", "value", "expect", "out", "ok", "call", "ret"];

/// What others call the operations.
const NAMES: [(&str, &str); 3] = [("read", "get"), ("write", "put"), ("incr", "increment")];

pub(super) fn read(text: &str) -> Result<Account, String> {
    let strict = match History::parse(text) {
        Ok(history) => return Ok(Account::of(history)),
        Err(why) => why,
    };
    let mut told = Told::default();
    if text.trim_start().starts_with('[') {
        // Of an array the strict reader knows the column of what is wrong.
        let operations: Vec<Map<String, Value>> = serde_json::from_str(text).map_err(|_| strict.clone())?;
        for (place, fields) in operations.into_iter().enumerate() {
            told.hear(place, fields).map_err(|_| strict.clone())?;
        }
    } else {
        let lines = (1_usize..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
        for (place, (line, text)) in lines.enumerate() {
            let operation = serde_json::from_str(text).and_then(|fields| told.hear(place, fields));
            operation.map_err(|why| {
                // Its only line is this one.
                let why = why.to_string().replace(" at line 1 column ", " at column ");
                let why = say!("history-in-line", line, why);
                shortened(say!("error-history-unreadable", why).into())
            })?;
        }
    }
    let Told { clients, mut account, failed } = told;
    account.clients = clients.names;
    account.history.check_clients()?;
    if failed > 0 {
        account.remarks.push(say!("history-failed", count = failed));
    }
    Ok(account)
}

#[derive(Default)]
struct Told {
    clients: Clients,
    account: Account,
    failed: usize,
}

impl Told {
    fn hear(&mut self, place: usize, mut fields: Map<String, Value>) -> serde_json::Result<()> {
        fields.retain(|name, _| FIELDS.contains(&name.as_str()));
        for name in ["key", "value", "expect", "out"] {
            if let Some(value) = fields.get_mut(name) {
                *value = as_text(value.take());
            }
        }
        let client = match fields.get("client") {
            // Nobody in particular.
            None => 0,
            Some(Value::Number(number)) if number.as_u64() == Some(0) => 0,
            Some(Value::Number(number)) => self.clients.number(format!("C{number}")),
            Some(name) => self.clients.number(as_text(name.clone()).as_str().unwrap_or_default().into()),
        };
        fields.insert("client".into(), client.into());
        fields.entry("key").or_insert_with(|| REGISTER.into());
        if let Some(Value::String(name)) = fields.get_mut("op") {
            *name = name.to_lowercase();
            if let Some((_, ours)) = NAMES.iter().find(|(theirs, _)| theirs == name) {
                *name = (*ours).into();
            }
        }
        let is_cas = fields.get("op").is_some_and(|op| op == "cas");
        if !is_cas && fields.get("ok") == Some(&Value::Bool(false)) {
            self.failed += 1;
            return Ok(());
        }
        let answered = fields.get("ret").is_some_and(|ret| !ret.is_null());
        if answered && !is_cas {
            fields.entry("ok").or_insert(true.into());
        }
        self.account.history.0.push(Operation::deserialize(Value::Object(fields))?);
        self.account.places.push(place);
        Ok(())
    }
}

/// What is no text, as one; null stays.
fn as_text(value: Value) -> Value {
    match value {
        Value::Null | Value::String(_) => value,
        other => Value::String(other.to_string()),
    }
}
