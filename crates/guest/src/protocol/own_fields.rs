//! The fields that a server under test has besides those of Figure 2. They are shown, and never judged.

use super::codec::excerpt;
use crate::verdict_text::say;
use serde_json::Value;
use std::collections::BTreeMap;
use wavetank_base::i18n::LocalizedText;

/// How many fields are described at once.
const FIELDS_SHOWN: usize = 20;

/// The values of a server's own fields, by name, as its language writes them.
#[derive(Clone, Debug, Default)]
pub struct OwnFields(BTreeMap<String, String>);

impl OwnFields {
    /// Reads the `fields` of an answer. Anything but an object counts as none.
    pub fn read(fields: &Value) -> OwnFields {
        let read = |(name, value): (&String, &Value)| {
            let text = value.as_str().map_or_else(|| value.to_string(), String::from);
            (name.clone(), text)
        };
        // The starter's optional field would be listed under nearly every step.
        let is_news =
            |(name, text): &(String, String)| name != "leader" || !["None", "null"].contains(&&**text);
        OwnFields(fields.as_object().into_iter().flatten().map(read).filter(is_news).collect())
    }

    /// Lists the fields that differ from `before`, or all without it.
    pub fn list(&self, before: Option<&OwnFields>) -> String {
        let changed =
            self.0.iter().filter(|(name, value)| before.and_then(|it| it.0.get(*name)) != Some(value));
        let mut fields: Vec<String> =
            changed.map(|(name, value)| excerpt(&format!("{name} = {value}")).replace('\n', " ")).collect();
        if fields.len() > FIELDS_SHOWN {
            fields.splice(FIELDS_SHOWN.., ["…".into()]);
        }
        fields.join(", ")
    }

    /// Says the same as a clause. `None` if there are no such fields.
    pub fn describe(&self, before: Option<&OwnFields>) -> Option<LocalizedText> {
        let fields = self.list(before);
        (!fields.is_empty()).then(|| say!("verdict-step-fields", fields))
    }
}
