//! Names from earlier releases, kept so that programs written against them still compile. Do not use them here.
//!
//! Each module below is re-exported, hidden from the docs, by the module that had those names.

use crate::export::ExportFormat;
use crate::import::cluster_log::ImportedLogFormat;
use wavetank_base::i18n::LocalizedText;
use wavetank_sim::timeline::Recording;

pub mod export_history {
    pub use crate::export::history::{BufferedHistoryExporter as Whole, ClientHistoryExporter as History};
}

pub mod export_itf {
    pub use crate::export::itf::{ItfExporter as Itf, TlaJsonNotation as Notation};
}

pub mod export_perfetto {
    pub use crate::export::perfetto::PerfettoExporter as Perfetto;
}

pub mod export_sequence {
    pub use crate::export::sequence::{
        SequenceDiagramDialect as Dialect, SequenceDiagramExporter as Sequence,
    };
}

pub mod export_shiviz {
    pub use crate::export::shiviz::{EndpointVectorClock as Clock, ShivizExporter as Shiviz};
}

pub mod export_trace {
    pub use crate::export::trace::TraceExporter as Trace;
}

pub mod export {
    pub use crate::export::{
        EventReplayError as TellError, ExportFormat as Form, ReplayFinalState as Told,
        ReplayListener as Listener, ReplayedEvent as Moment, TextExporter as Telling,
        describe_event as in_words, replay_into as tell,
    };
}

pub mod import {
    pub use crate::import::{
        ClusterLogView as View, ImportedClusterLog as Account, ImportedKeyEvent as Line,
        ImportedLogCheckKind as Question, ImportedLogCheckResult as Judgement, ImportedLogFormat as System,
        ImportedServerState as Standing, LogFact as Fact, LogFactKind as What, LogGoalSearchResult as Sought,
        LogPropertyVerdict as Verdict, ParsedLogFile as Reading, ServerIndex as Server,
        ServerStateField as Field, StreamingLogImporter as Intake, cluster_log as account,
        final_states as standings, find_goal as seek, first_and_last_key_events as story_ends,
        is_supported as is_read, key_events as story, merge_files as together,
        unsupported_log_hint as other_log,
    };
}

pub mod import_cluster_log {
    pub use crate::import::cluster_log::{
        ClockCorrection as Shift, FileDamage as Damage, ImportedClusterLog as Account,
        ImportedEntryKind as Kind, ImportedFile as File, ImportedLeader as Leader,
        ImportedLogFormat as System, ImportedMessage as Message, ImportedRole as Role, IndexAndTerm as Last,
        LogFact as Fact, LogFactKind as What, ServerIdentity as Named, ServerIndex as Server,
        SkippedInputCount as LeftOut,
    };
}

pub mod import_diagram {
    pub use crate::import::diagram::{ImportedDiagramEvent as Point, ImportedMessageArrow as Arrow};
}

pub mod import_history {
    pub use crate::import::history::{ImportedHistory as Account, TimeIntervalNote as Annotation};
}

pub mod import_view {
    pub use crate::import::view::{
        ClusterLogView as View, GoalSearchResultView as Found, ImportedKeyEventView as Step,
        ImportedServerView as Row, PropertyVerdictView as Judged, describe_file as told,
    };
}

#[doc(hidden)]
impl ExportFormat {
    pub fn about(self) -> LocalizedText {
        self.description()
    }

    pub fn objection(self, recording: &Recording) -> Option<LocalizedText> {
        self.unsupported_reason(recording)
    }
}

#[doc(hidden)]
impl ImportedLogFormat {
    pub fn is_a_log(self) -> bool {
        self.records_disk_state()
    }

    pub fn tells_logs(self) -> bool {
        self.reports_log_positions()
    }

    pub fn tells_terms(self) -> bool {
        self.reports_terms()
    }
}
