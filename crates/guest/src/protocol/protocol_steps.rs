//! The steps of one run that are kept for its report, for a program that speaks the guest protocol.

use super::own_fields::OwnFields;
use super::printed_output::with_mark;
use super::server_step_record::{GuestInput, GuestStep};
use crate::verdict_text::say;
use wavetank_raft::ServerId;
use wavetank_sim::EventId;

/// How many idle ticks that print are kept in a run.
const PRINTING_TICKS_MAX: usize = 20_000;

/// One input to a server under test, and the server's answer.
#[derive(Clone, Debug)]
pub struct GuestInputAndAnswer {
    pub event: EventId,
    pub at_us: u64,
    pub server: ServerId,
    pub input: GuestInput,
    /// The decoded step. `None` if the server failed or its answer was invalid.
    pub step: Option<GuestStep>,
    pub printed: String,
    /// The server's own fields after the step, if they were asked for.
    pub fields: OwnFields,
    /// Its position in the log of inputs, if the run keeps one and the server answered.
    pub logged: Option<usize>,
    /// The source line at which the server's handler failed.
    pub line: Option<u64>,
    /// The calls that led to that line.
    pub trace: String,
}

/// The steps of a run. Tests look only at the active ones, so that adding a print changes no test.
#[derive(Default)]
pub struct ProtocolSteps {
    /// All steps except idle ticks.
    pub active: Vec<GuestInputAndAnswer>,
    /// The idle ticks that printed, each with its position among all kept steps.
    ticks: Vec<(usize, GuestInputAndAnswer)>,
}

impl ProtocolSteps {
    /// Keeps an idle tick if it printed. The first one beyond the limit is kept to say so.
    pub fn add_idle_tick(&mut self, mut tick: GuestInputAndAnswer) {
        if tick.printed.is_empty() || self.ticks.len() > PRINTING_TICKS_MAX {
            return;
        }
        if self.ticks.len() == PRINTING_TICKS_MAX {
            tick.printed = with_mark(&tick.printed, &say!("verdict-ticks-cut"));
        }
        self.ticks.push((self.count(), tick));
    }

    /// Returns the active steps whose answers were valid.
    pub fn decoded(&self) -> Vec<&GuestStep> {
        self.active.iter().filter_map(|turn| turn.step.as_ref()).collect()
    }

    fn count(&self) -> usize {
        self.active.len() + self.ticks.len()
    }

    /// Returns the index of the tick at this position, or else the number of ticks before it.
    fn find_tick(&self, position: usize) -> Result<usize, usize> {
        self.ticks.binary_search_by_key(&position, |(at, _)| *at)
    }

    pub fn is_idle(&self, position: usize) -> bool {
        self.find_tick(position).is_ok()
    }

    /// Returns the positions of the active steps among all kept steps.
    pub fn active_positions(&self) -> impl DoubleEndedIterator<Item = usize> {
        (0..self.count()).filter(|position| !self.is_idle(*position))
    }

    /// Returns the step at this position among all kept steps.
    pub fn get(&self, position: usize) -> &GuestInputAndAnswer {
        match self.find_tick(position) {
            Ok(tick) => &self.ticks[tick].1,
            Err(ticks_before) => &self.active[position - ticks_before],
        }
    }

    /// Returns all kept steps, in the order of time.
    pub fn iter(&self) -> impl Iterator<Item = &GuestInputAndAnswer> {
        (0..self.count()).map(|position| self.get(position))
    }

    /// Returns the own fields that the server of this step had after its previous kept step. `None` at a start.
    pub fn fields_before(&self, position: usize) -> Option<&OwnFields> {
        let turn = self.get(position);
        if matches!(turn.input, GuestInput::Start) {
            return None;
        }
        let earlier = (0..position).rev().map(|at| self.get(at)).find(|it| it.server == turn.server)?;
        Some(&earlier.fields)
    }
}
