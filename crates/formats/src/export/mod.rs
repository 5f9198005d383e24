//! Exports a run for other programs: as a [`trace`], for checkers of specifications ([`etcd`], [`itf`],
//! [`tla`]), as a client history ([`history`], [`jepsen`], [`porcupine`]), or as a diagram ([`shiviz`],
//! [`perfetto`], [`sequence`]). `docs/formats.md` describes the output. **A new format needs a file of its
//! own, and a variant of [`Form`].**
//!
//! **An export is a replay of the recording**, written event by event, so a long run needs no more memory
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

/// A format in which a run can be exported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Form {
    /// Plain text, with a sentence for each event that passes the filter.
    Words(Filter),
    /// A line of JSON for each event.
    Trace,
    /// The clients' operations and their results, as JSON.
    History,
    /// The client history for Jepsen's tools.
    Jepsen,
    /// The client history for the linearizability checker Porcupine.
    Porcupine,
    /// A log with vector clocks, for ShiViz.
    Shiviz,
    /// The trace of etcd's raft.
    Etcd,
    /// A sequence of states in the Informal Trace Format of Apalache and Quint.
    Itf,
    /// A sequence of states in the JSON format of the model checker TLC.
    Tlc,
    /// A module that TLC checks against Ongaro's specification.
    Tla,
    /// A trace for the Perfetto viewer.
    Perfetto,
    /// A sequence diagram.
    Sequence {
        /// The syntax of the diagram.
        dialect: Dialect,
        /// The simulated time at which the diagram starts, in microseconds.
        from_us: u64,
    },
}

impl Form {
    /// Every format with its defaults: unfiltered text, and sequence diagrams from the start of the run.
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

    /// Returns the format's name (on the command line and in the catalogue), file name suffix and media type.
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

    /// Describes the format in a sentence.
    #[must_use]
    pub fn about(self) -> Said {
        say!("export-about", what = self.file().0, lines = LINES_MAX)
    }

    /// Why a run can't be written in this format, if it can't.
    #[must_use]
    pub fn objection(self, recording: &Recording) -> Option<Said> {
        if self == Form::Tla { tla::objection(recording) } else { None }
    }

    /// Returns a replay listener that writes this format to `out`. `remark` receives warnings that the file
    /// itself can't hold.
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
