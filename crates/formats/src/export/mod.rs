//! A run told to other programs: its trace ([`trace`]), also for checkers of specifications ([`etcd`], [`itf`], [`tla`]); what
//! its clients saw ([`history`], [`jepsen`], [`porcupine`]); and diagrams ([`shiviz`], [`perfetto`], [`sequence`]).
//! `docs/formats.md` describes what they write. **A new format is a file of its own, and a row of [`Form`].**
//!
//! **An export is a replay of the recording**, told event by event, so a long run needs no more memory
//! than a short one.

mod calls;
mod durable;
pub mod etcd;
pub mod history;
pub mod itf;
pub mod jepsen;
mod labels;
pub mod perfetto;
pub mod porcupine;
pub mod sequence;
pub mod shiviz;
pub mod tla;
pub mod trace;
mod wire;
mod words;

pub use crate::timeline::tell::{Listener, Moment, TellError, Told, tell};
pub use words::{Telling, in_words};

use crate::check::history as clients;
use crate::explain::Filter;
use crate::i18n::{Said, say};
use crate::timeline::Recording;
use history::Whole;
use itf::{Itf, Notation};
use sequence::{Dialect, LINES_MAX, Sequence};
use serde::{Deserialize, Serialize};
use std::io::Write;

/// In which format a run is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Form {
    /// A sentence for each event that passes.
    Words(Filter),
    /// A line of JSON for each event.
    Trace,
    /// What clients asked and were told.
    History,
    /// The same for Jepsen's tools.
    Jepsen,
    /// The same for Porcupine.
    Porcupine,
    /// With vector clocks.
    Shiviz,
    /// The trace of etcd's raft.
    Etcd,
    /// States, for Apalache and Quint.
    Itf,
    /// The same states as TLC writes them.
    Tlc,
    /// A module that TLC checks against Ongaro's specification.
    Tla,
    /// For Perfetto.
    Perfetto,
    /// A sequence diagram.
    Sequence {
        /// For which program.
        dialect: Dialect,
        /// From this time on, in microseconds.
        from_us: u64,
    },
}

impl Form {
    /// Every format, as it is offered: events in words for everyone, sequence diagrams from the start of the run.
    pub const ALL: [Form; 13] = [
        Form::Words(Filter::ALL),
        Form::Trace,
        Form::History,
        Form::Shiviz,
        Form::Perfetto,
        Form::Sequence { dialect: Dialect::Mermaid, from_us: 0 },
        Form::Sequence { dialect: Dialect::Plantuml, from_us: 0 },
        Form::Jepsen,
        Form::Porcupine,
        Form::Etcd,
        Form::Itf,
        Form::Tlc,
        Form::Tla,
    ];

    /// Its name on the command line and in the catalogue, the end of its file's name, and the file's media type.
    #[must_use]
    pub fn file(self) -> (&'static str, &'static str, &'static str) {
        const TEXT: &str = "text/plain";
        const JSON: &str = "application/json";
        const LINES: &str = "application/x-ndjson";
        match self {
            Form::Words(_) => ("words", "words.txt", TEXT),
            Form::Trace => ("trace", "trace.ndjson", LINES),
            Form::History => ("history", "history.json", JSON),
            Form::Jepsen => ("jepsen", "jepsen.edn", TEXT),
            Form::Porcupine => ("porcupine", "porcupine.json", JSON),
            Form::Shiviz => ("shiviz", "shiviz.log", TEXT),
            Form::Etcd => ("etcd", "etcd.ndjson", LINES),
            Form::Itf => ("itf", "trace.itf.json", JSON),
            Form::Tlc => ("tlc", "trace.tlc.json", JSON),
            Form::Tla => ("tla", tla::FILE, TEXT),
            Form::Perfetto => ("perfetto", "perfetto.json", JSON),
            Form::Sequence { dialect: Dialect::Mermaid, .. } => ("mermaid", "sequence.mmd", TEXT),
            Form::Sequence { dialect: Dialect::Plantuml, .. } => ("plantuml", "sequence.puml", TEXT),
        }
    }

    /// What it is, in a sentence.
    #[must_use]
    pub fn about(self) -> Said {
        say!("export-about", what = self.file().0, lines = LINES_MAX)
    }

    /// Why a run can't be written in this format, if it can't.
    #[must_use]
    pub fn objection(self, recording: &Recording) -> Option<Said> {
        if self == Form::Tla { tla::objection(recording) } else { None }
    }

    /// The listener that writes it there. `remark` hears what the format has no room to say.
    pub fn writer<'a>(self, out: &'a mut dyn Write, remark: &'a dyn Fn(Said)) -> Box<dyn Listener + 'a> {
        match self {
            Form::Words(filter) => Box::new(Telling::new(out, move |sentence| filter.passes(sentence))),
            Form::Trace => Box::new(trace::Trace::new(out)),
            Form::History => Box::new(history::History::new(out)),
            Form::Jepsen => {
                Box::new(Whole::new(move |history: &clients::History| jepsen::write(history, out)))
            }
            Form::Porcupine => Box::new(Whole::new(move |history: &clients::History| {
                porcupine::write(history, out).map(|left_out| left_out.into_iter().for_each(remark))
            })),
            Form::Shiviz => Box::new(shiviz::Shiviz::new(out, |moment| in_words(moment).to_string())),
            Form::Etcd => Box::new(etcd::etcd(out)),
            Form::Itf => Box::new(Itf::new(out, Notation::Itf)),
            Form::Tlc => Box::new(Itf::new(out, Notation::Tlc)),
            Form::Tla => Box::new(tla::tla(out)),
            Form::Perfetto => Box::new(perfetto::Perfetto::new(out)),
            Form::Sequence { dialect, from_us } => {
                Box::new(Sequence::new(out, dialect, from_us, |moment| in_words(moment).to_string()))
            }
        }
    }
}
