//! Names from earlier releases, kept so that programs written against them still compile. Do not use them here.
//!
//! Each module below is re-exported, hidden from the docs, by the module that had those names.

pub mod key_events;

use crate::explain::EventFilter;
use crate::layout::diagram::DiagramViewport;

pub mod explain {
    pub use crate::explain::{
        ClusterProgressObstacle as Situation, DiskWriteKind as Written, ElectionForecast as Ballot,
        EventCategory as Kind, EventDescriptionContext as Scene, EventFilter as Filter,
        EventSentence as Sentence, HeadlineLookupResult as Headline, KeyEventGroup as StoryItem,
        LogEntriesChange as Fate, RoleChangeCause as Because, SentenceClaim as Claim,
        SentenceReferences as About, VoteExplanation as Vote, VoteForecast as Verdict,
        describe_guard as because, describe_replay_status as standing, describe_workload as load,
        forecast_election as ballot, is_key_event as matters,
    };
}

pub mod layout_diagram {
    pub use crate::layout::diagram::{
        CausalCone as Cone, CausalRelation as Relation, DashPattern as Dash, DeliveryOutcome as End,
        DiagramColour as Colour, DiagramDrawList as Picture, DiagramEventPoint as Point,
        DiagramHighlight as Light, DiagramHit as Hit, DiagramLabel as Words, DiagramMarkerShape as Shape,
        DiagramMarkerStyle as MarkLook, DiagramMessageLine as Line, DiagramRow as Row,
        DiagramViewport as Sheet, EntryLifecycle as Follow, EntryLifecycleEvent as Step,
        EntryLifecycleEventKind as StepKind, EventPointKind as PointKind, FoldedTimeAxis as Axis,
        IdlePeriod as Band, IdlePeriodPlaceholder as Fold, MessageLineKind as MessageKind, RoleSpan as Span,
        SpaceTimeDiagram as Diagram, StrokeStyle as StrokeLook,
    };
}

pub mod layout_history {
    pub use crate::layout::history::{
        AnnotatedHistoryInterval as Band, ClientHistoryDiagram as Picture, LinearizationPoint as Point,
        OperationBar as Bar, OperationBarStatus as Look,
    };
}

pub mod layout {
    pub use crate::layout::term_history as tape;
}

pub mod layout_term_history {
    pub use crate::layout::term_history::{
        AxisTick as Tick, PositionedEventMarker as Spot, TermHistoryAxisUnit as Measure,
        TermHistoryLayout as Picture, TermHistorySegment as Stretch, VisibleAxisRange as Window,
    };
}

pub mod questions {
    pub use crate::why_questions::{
        AnswerDemonstrationRun as Shown, AskableEventKind as Occasion, EntryOriginAndReplicas as Story,
        Figure2Line as Line, LogEntryRef as Slot, QuestionAnswer as Answer, QuestionAtEvent as Asked,
        QuestionSearchMatch as Meant, RunHeadline as Status, RunQuestion as Question,
        ServerWhyQuestion as AboutServer, WhatIfDelivery as Fate, entry_before as had,
        entry_history as story, request_events as life,
    };
}

#[doc(hidden)]
impl EventFilter {
    pub fn retold(self) -> EventFilter {
        self.toggled_key_events()
    }
}

#[doc(hidden)]
impl DiagramViewport {
    pub fn look_as(&mut self, other: &DiagramViewport) {
        self.align_with(other)
    }
}
