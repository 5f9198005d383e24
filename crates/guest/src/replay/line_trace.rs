//! The lines that a guest ran in one step, read from the `ran` of its answer, and what can be said about them.

use crate::protocol::codec::excerpt;
use crate::protocol::field_naming::FieldNaming;
use crate::protocol::server_step_record::ELECTION;
use crate::stages_and_checks::{CheckSubject, LineFocus};
use crate::verdict_text::say;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use wavetank_base::i18n::{LocalizedText, all};

/// How many notes a line gets. One in a loop may have many.
const NOTES_MAX: usize = 4;
/// How many lines a sentence names.
const NAMED_MAX: usize = 3;
/// A note leaves out an old value of more characters than this.
const OLD_VALUE_MAX: usize = 16;

/// A line of the learner's code that ran in a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MarkedLine {
    /// The name of its file.
    pub file: String,
    /// Counts from 1.
    pub line: u32,
    /// What it changed or did, such as `log: [1 1] → [1]`.
    pub note: String,
}

/// A sentence that says which lines touched the subject of a check, or that none did. It never names a cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineFact {
    /// The sentence, with its full stop.
    pub text: String,
    /// The file of the lines.
    pub file: String,
    /// The lines that it names.
    pub lines: Vec<u32>,
    /// If those are in a helper, the lines that called it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub callers: Vec<u32>,
}

impl LineFact {
    /// Says in a sentence where the helper was called, if the lines are in one.
    #[must_use]
    pub fn describe_callers(&self) -> Option<LocalizedText> {
        let lines = all(self.callers.iter().map(u32::to_string));
        (!self.callers.is_empty())
            .then(|| say!("verdict-line-callers", lines, is_one = self.callers.len() == 1))
    }
}

/// One item of `ran`. It has no place if the guest can't tell which line made a change.
#[derive(Deserialize)]
struct TraceEntry {
    #[serde(default)]
    file: String,
    line: Option<u32>,
    /// The line of the same file that called this line's function.
    caller: Option<u32>,
    /// Each field's text before and after.
    #[serde(default)]
    changed: BTreeMap<String, (Option<String>, String)>,
    /// Positions in the answer's `do`.
    #[serde(default)]
    did: Vec<usize>,
}

/// What each line of a step changed or did, in the order of time.
pub struct LineTrace<'a> {
    entries: Vec<TraceEntry>,
    input: &'a Value,
    answer: &'a Value,
    naming: FieldNaming,
}

impl CheckSubject {
    fn field(self) -> Option<&'static str> {
        Some(match self {
            CheckSubject::Role => "role",
            CheckSubject::Term => "currentTerm",
            CheckSubject::Vote => "votedFor",
            CheckSubject::Log => "log",
            CheckSubject::Commit => "commitIndex",
            CheckSubject::Next => "nextIndex",
            CheckSubject::Match => "matchIndex",
            _ => return None,
        })
    }

    fn covers(self, effect: &Value) -> bool {
        let keys: &[&str] = match self {
            CheckSubject::Message => &["send", "reply"],
            CheckSubject::Timer => &["timer", "cancel"],
            CheckSubject::ElectionTimer => {
                return effect["timer"] == ELECTION || effect["cancel"] == ELECTION;
            }
            CheckSubject::Save => &["save"],
            CheckSubject::Apply => &["apply"],
            _ => &[],
        };
        keys.iter().any(|key| effect.get(key).is_some())
    }
}

fn quote(value: &Value) -> String {
    excerpt(&value.as_str().map_or_else(|| value.to_string(), String::from))
}

fn describe_change(name: &str, (before, after): &(Option<String>, String)) -> String {
    let note = match before.as_ref().filter(|it| *it != after && it.chars().count() <= OLD_VALUE_MAX) {
        Some(before) => format!("{name}: {before} → {after}"),
        None => format!("{name} = {after}"),
    };
    excerpt(&note).replace('\n', " ")
}

impl<'a> LineTrace<'a> {
    /// `None` if the answer has no valid `ran`.
    pub fn read(input: &'a Value, answer: &'a Value, naming: FieldNaming) -> Option<LineTrace<'a>> {
        Some(LineTrace { entries: Vec::deserialize(&answer["ran"]).ok()?, input, answer, naming })
    }

    fn effects(&self, entry: &TraceEntry) -> impl Iterator<Item = &Value> {
        entry.did.iter().filter_map(|nth| self.answer["do"].get(nth))
    }

    /// Describes an effect in the present tense for a note, or else in the past.
    fn describe_effect(&self, effect: &Value, is_note: bool) -> Option<LocalizedText> {
        let kinds = ["send", "reply", "timer", "cancel", "save", "apply"];
        let kind = kinds.into_iter().find(|kind| effect.get(kind).is_some())?;
        let what = quote(effect[kind].get("type").unwrap_or(&effect[kind]));
        let is_late = effect.get("id").is_some_and(|id| *id != self.input["id"]);
        let to = quote(effect.get("to").unwrap_or(&self.input["from"]));
        let kind = if is_late { "late" } else { kind };
        Some(if is_note {
            say!("verdict-line-does", kind, what, to)
        } else {
            say!("verdict-line-did", kind, what, to)
        })
    }

    /// Writes the note of a line from its entries. Its requests share one clause.
    fn write_note(&self, entries: &[&TraceEntry]) -> String {
        // In a loop, only a field's first and last values are of interest.
        let mut changes: BTreeMap<&str, (Option<String>, String)> = BTreeMap::new();
        for (name, change) in entries.iter().flat_map(|entry| &entry.changed) {
            changes.entry(name).or_insert_with(|| change.clone()).1.clone_from(&change.1);
        }
        let mut notes: Vec<String> =
            changes.iter().map(|(name, change)| describe_change(name, change)).collect();
        let mut receivers = BTreeSet::new();
        for entry in entries {
            for effect in self.effects(entry) {
                match effect.get("send").and(effect.get("to")) {
                    Some(to) => drop(receivers.insert(quote(to))),
                    None => notes.extend(self.describe_effect(effect, true).map(String::from)),
                }
            }
        }
        if !receivers.is_empty() {
            notes.push(say!("verdict-line-does", kind = "send", what = "", to = all(receivers)).into());
        }

        notes.dedup();
        if notes.len() > NOTES_MAX {
            notes.splice(NOTES_MAX / 2..notes.len() - 1, ["…".into()]);
        }
        notes.join("; ")
    }

    /// Lists the lines that ran, in the order of their files.
    pub fn mark_lines(&self) -> Vec<MarkedLine> {
        let mut lines: BTreeMap<(&str, u32), Vec<&TraceEntry>> = BTreeMap::new();
        for entry in &self.entries {
            if let Some(line) = entry.line {
                lines.entry((&entry.file, line)).or_default().push(entry);
            }
        }
        let mark = |((file, line), entries): (_, Vec<_>)| MarkedLine {
            file: excerpt(file),
            line,
            note: self.write_note(&entries),
        };
        lines.into_iter().map(mark).collect()
    }

    /// Lists the entries that had an effect which fits, each with what it did last. `fits` also gets the position.
    fn find_effects(&self, fits: &dyn Fn(usize, &Value) -> bool) -> Vec<(&TraceEntry, LocalizedText)> {
        let touches = self.entries.iter().filter_map(|entry| {
            let nth = entry.did.iter().rfind(|nth| fits(**nth, &self.answer["do"][**nth]))?;
            Some((entry, self.describe_effect(&self.answer["do"][*nth], false)?))
        });
        touches.collect()
    }

    /// Lists the entries that touched a subject, each with what it did.
    fn find_touches(&self, subject: CheckSubject) -> Vec<(&TraceEntry, LocalizedText)> {
        let Some(field) = subject.field().map(|field| self.naming.spell(field)) else {
            return self.find_effects(&|_, effect| subject.covers(effect));
        };
        let touches = self.entries.iter().filter_map(|entry| {
            Some((entry, say!("verdict-line-set", field, value = excerpt(&entry.changed.get(field)?.1))))
        });
        touches.collect()
    }

    /// Names the lines in focus, or says that no line did what the focus is about.
    pub fn state_fact(&self, focus: LineFocus) -> Option<LineFact> {
        let (mut touches, subject, field) = match focus {
            LineFocus::Subjects(subjects) => {
                let touched = subjects.iter().find(|it| !self.find_touches(**it).is_empty());
                let subject = *touched.or(subjects.last())?;
                let field = self.naming.spell(subject.field().unwrap_or_default());
                (self.find_touches(subject), format!("{subject:?}"), field.to_owned())
            }
            LineFocus::Request(to) => {
                let to = to.to_string();
                (self.find_effects(&|_, it| it.get("send").is_some() && it["to"] == to), "Request".into(), to)
            }
            LineFocus::Effect(at) => (self.find_effects(&|nth, _| nth == at), String::new(), String::new()),
        };

        let Some((last, did)) = touches.pop() else {
            // A start may have set fields before the guest could watch them.
            let is_known = !subject.is_empty() && (field.is_empty() || self.input["in"] != "start");
            let text = say!("verdict-no-line", subject, field).into();
            return is_known.then(|| LineFact {
                text,
                file: String::new(),
                lines: Vec::new(),
                callers: Vec::new(),
            });
        };

        let mut lines = vec![last.line?];
        let earlier =
            touches.iter().rev().filter(|(it, _)| it.file == last.file).filter_map(|(it, _)| it.line);
        for line in earlier {
            if lines.len() < NAMED_MAX && !lines.contains(&line) {
                lines.push(line);
            }
        }
        lines.sort_unstable();
        let text = match lines[..] {
            [line] => say!("verdict-line", line, did),
            _ => {
                let numbers = all(lines.iter().map(u32::to_string));
                say!("verdict-lines", lines = numbers, subject, field)
            }
        };

        let named = touches.iter().map(|(it, _)| *it).chain([last]);
        let named =
            named.filter(|it| it.file == last.file && it.line.is_some_and(|line| lines.contains(&line)));
        let callers: BTreeSet<u32> =
            named.filter_map(|it| it.caller).filter(|it| !lines.contains(it)).collect();
        let callers = callers.into_iter().take(NAMED_MAX).collect();
        Some(LineFact { text: text.into(), file: excerpt(&last.file), lines, callers })
    }
}

/// Writes marked lines for a terminal: their numbers for each file, and what each did.
pub fn write_marks(marks: &[MarkedLine]) -> Vec<String> {
    let mut text = Vec::new();
    for in_file in marks.chunk_by(|one, next| one.file == next.file) {
        let spans = in_file.chunk_by(|one, next| next.line - one.line == 1).map(|span| match span {
            [first, .., last] => format!("{}–{}", first.line, last.line),
            _ => span[0].line.to_string(),
        });
        let lines = Vec::from_iter(spans).join(", ");
        text.push(say!("verdict-step-runs", file = in_file[0].file.as_str(), lines).into());
        let noted = in_file.iter().filter(|it| !it.note.is_empty());
        text.extend(noted.map(|it| format!("  {}:{}  {}", it.file, it.line, it.note)));
    }
    text
}
