//! Exports a run for other programs: as a [`trace`], for checkers of specifications ([`etcd`], [`itf`],
//! [`tla`]), as a client history ([`history`], [`jepsen`], [`porcupine`]), or as a diagram ([`shiviz`],
//! [`perfetto`], [`sequence`]). `docs/formats.md` describes the output. **A new format needs a file of its
//! own, and a variant of [`ExportFormat`].**
//!
//! **An export is a replay of the recording**, written event by event, so a long run needs no more memory
//! than a short one.

mod calls_and_returns;
mod diagram_labels;
mod durable_transition_order;
pub mod etcd;
pub mod history;
pub mod itf;
pub mod jepsen;
pub mod perfetto;
mod plain_text;
pub mod porcupine;
pub mod sequence;
pub mod shiviz;
pub mod tla;
pub mod trace;
mod trace_schema;

pub use plain_text::{TextExporter, describe_event};
pub use wavetank_timeline::event_replay::{
    EventReplayError, ReplayFinalState, ReplayListener, ReplayedEvent, replay_into,
};

use history::BufferedHistoryExporter;
use itf::{ItfExporter, TlaJsonNotation};
use sequence::{LINES_MAX, SequenceDiagramDialect, SequenceDiagramExporter};
use serde::{Deserialize, Serialize};
use std::io::Write;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::history as clients;
use wavetank_explain::sentences::EventFilter;
use wavetank_timeline::Recording;

/// A format in which a run can be exported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ExportFormat {
    /// Plain text, with a sentence for each event that passes the filter. Its key events are the narrator's lines.
    Words(EventFilter),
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
        dialect: SequenceDiagramDialect,
        /// The simulated time at which the diagram starts, in microseconds.
        from_us: u64,
    },
}

impl ExportFormat {
    /// Every format with its defaults: unfiltered text, and sequence diagrams from the start of the run.
    pub const ALL: [ExportFormat; 13] = [
        ExportFormat::Words(EventFilter::ALL),
        ExportFormat::Trace,
        ExportFormat::History,
        ExportFormat::Shiviz,
        ExportFormat::Perfetto,
        ExportFormat::Sequence { dialect: SequenceDiagramDialect::Mermaid, from_us: 0 },
        ExportFormat::Sequence { dialect: SequenceDiagramDialect::Plantuml, from_us: 0 },
        ExportFormat::Jepsen,
        ExportFormat::Porcupine,
        ExportFormat::Etcd,
        ExportFormat::Itf,
        ExportFormat::Tlc,
        ExportFormat::Tla,
    ];

    /// Returns the format's name (on the command line and in the catalogue), file name suffix and media type.
    #[must_use]
    pub fn file(self) -> (&'static str, &'static str, &'static str) {
        const TEXT: &str = "text/plain";
        const JSON: &str = "application/json";
        const LINES: &str = "application/x-ndjson";
        match self {
            ExportFormat::Words(_) => ("words", "words.txt", TEXT),
            ExportFormat::Trace => ("trace", "trace.ndjson", LINES),
            ExportFormat::History => ("history", "history.json", JSON),
            ExportFormat::Jepsen => ("jepsen", "jepsen.edn", TEXT),
            ExportFormat::Porcupine => ("porcupine", "porcupine.json", JSON),
            ExportFormat::Shiviz => ("shiviz", "shiviz.log", TEXT),
            ExportFormat::Etcd => ("etcd", "etcd.ndjson", LINES),
            ExportFormat::Itf => ("itf", "trace.itf.json", JSON),
            ExportFormat::Tlc => ("tlc", "trace.tlc.json", JSON),
            ExportFormat::Tla => ("tla", tla::FILE, TEXT),
            ExportFormat::Perfetto => ("perfetto", "perfetto.json", JSON),
            ExportFormat::Sequence { dialect: SequenceDiagramDialect::Mermaid, .. } => {
                ("mermaid", "sequence.mmd", TEXT)
            }
            ExportFormat::Sequence { dialect: SequenceDiagramDialect::Plantuml, .. } => {
                ("plantuml", "sequence.puml", TEXT)
            }
        }
    }

    /// Describes the format in a sentence.
    #[must_use]
    pub fn description(self) -> LocalizedText {
        say!("export-about", what = self.file().0, lines = LINES_MAX)
    }

    /// Why a run can't be written in this format, if it can't.
    #[must_use]
    pub fn unsupported_reason(self, recording: &Recording) -> Option<LocalizedText> {
        if self == ExportFormat::Tla { tla::objection(recording) } else { None }
    }

    /// Returns a replay listener that writes this format to `out`. `remark` receives warnings that the file
    /// itself can't hold.
    pub fn writer<'a>(
        self,
        out: &'a mut dyn Write,
        remark: &'a dyn Fn(LocalizedText),
    ) -> Box<dyn ReplayListener + 'a> {
        match self {
            ExportFormat::Words(filter) if filter.story => {
                Box::new(plain_text::StoryExporter::new(out, filter))
            }
            ExportFormat::Words(filter) => {
                Box::new(TextExporter::new(out, move |sentence| filter.matches(sentence)))
            }
            ExportFormat::Trace => Box::new(trace::TraceExporter::new(out)),
            ExportFormat::History => Box::new(history::ClientHistoryExporter::new(out)),
            ExportFormat::Jepsen => {
                Box::new(BufferedHistoryExporter::new(move |history: &clients::ClientHistory| {
                    jepsen::write(history, out)
                }))
            }
            ExportFormat::Porcupine => {
                Box::new(BufferedHistoryExporter::new(move |history: &clients::ClientHistory| {
                    porcupine::write(history, out).map(|left_out| left_out.into_iter().for_each(remark))
                }))
            }
            ExportFormat::Shiviz => {
                Box::new(shiviz::ShivizExporter::new(out, |moment| describe_event(moment).to_string()))
            }
            ExportFormat::Etcd => Box::new(etcd::etcd(out)),
            ExportFormat::Itf => Box::new(ItfExporter::new(out, TlaJsonNotation::Itf)),
            ExportFormat::Tlc => Box::new(ItfExporter::new(out, TlaJsonNotation::Tlc)),
            ExportFormat::Tla => Box::new(tla::tla(out)),
            ExportFormat::Perfetto => Box::new(perfetto::PerfettoExporter::new(out)),
            ExportFormat::Sequence { dialect, from_us } => {
                Box::new(SequenceDiagramExporter::new(out, dialect, from_us, |moment| {
                    describe_event(moment).to_string()
                }))
            }
        }
    }
}
