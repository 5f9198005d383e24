//! Exports a run as plain text, with one sentence for each event.

use super::{ReplayListener, ReplayedEvent};
use crate::explain::{EventDescriptionContext, EventSentence, sentence};
use crate::i18n::{LocalizedTextArgument, all, say};
use crate::sim::World;
use crate::timeline::Recording;
use std::io::{self, Write};

/// The number of earlier events kept as context for describing an event.
const CONTEXT_EVENTS: usize = 2000;

/// Describes the current event of a replay in a sentence.
#[must_use]
pub fn describe_event(moment: ReplayedEvent) -> EventSentence {
    let scene = EventDescriptionContext { servers: moment.world.servers().len() as u8, trace: moment.trace };
    sentence(moment.event, scene)
}

/// Streams a replayed run as text: a heading, then the time and sentence of each event that the filter `F`
/// accepts.
#[derive(Debug)]
pub struct TextExporter<W, F> {
    out: W,
    passes: F,
}

impl<W: Write, F: Fn(&EventSentence) -> bool> TextExporter<W, F> {
    /// Creates an exporter that writes the events accepted by `passes` to `out`.
    pub fn new(out: W, passes: F) -> TextExporter<W, F> {
        TextExporter { out, passes }
    }
}

impl<W: Write, F: Fn(&EventSentence) -> bool> ReplayListener for TextExporter<W, F> {
    fn remembers(&self) -> usize {
        CONTEXT_EVENTS
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        let servers = world.servers().len();
        let seed = recording.setup.seed;
        let end = LocalizedTextArgument::Time(recording.end.at_us);
        writeln!(self.out, "{}", say!("deed-told", servers, seed = seed.to_string(), end))?;
        let off: Vec<_> = recording.setup.rules_off.off().map(|rule| rule.name()).collect();
        if !off.is_empty() {
            writeln!(self.out, "{}", say!("deed-told-off", rules = all(off)))?;
        }
        writeln!(self.out)
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        let sentence = describe_event(moment);
        if !(self.passes)(&sentence) {
            return Ok(());
        }
        let at_us = moment.event.at_us;
        // A sentence may quote user input with line breaks, but an event must be one line.
        let words = sentence.to_string().replace(['\n', '\r'], " ");
        let words = crate::spelling::printable(&words);
        writeln!(self.out, "{:>9}.{:03} ms  {words}", at_us / 1000, at_us % 1000)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explain::EventCategory;
    use crate::export::replay_into;
    use crate::sim::Setup;
    use crate::timeline::{Run, StartState};

    fn export_text(passes: impl Fn(&EventSentence) -> bool) -> (Run, String) {
        let mut run = Run::from_start(&Setup::new(3, 7), StartState::Empty).unwrap();
        run.run_until(700_000);
        let mut text = Vec::new();
        replay_into(&run.recording(), &mut TextExporter::new(&mut text, passes)).unwrap();
        (run, String::from_utf8(text).unwrap())
    }

    #[test]
    fn every_event_is_a_line_with_its_time_and_the_sentence_of_the_feed() {
        let (run, text) = export_text(|_| true);
        let lines: Vec<&str> = text.lines().skip(2).collect();
        assert_eq!(lines.len() as u64, run.world().events());
        assert!(text.starts_with("Wavetank: 3 servers, seed 7, from the start to 700 ms.\n\n"), "{text}");
        for (line, event) in lines.iter().zip(run.events()) {
            let words = sentence(event, EventDescriptionContext::of(&run)).to_string();
            assert_eq!(line.split_once(" ms  ").unwrap().1, words);
        }
    }

    #[test]
    fn what_does_not_pass_is_left_out() {
        let (run, text) = export_text(|sentence| sentence.kind == EventCategory::Election);
        let lines = text.lines().skip(2).count() as u64;
        assert!(0 < lines && lines < run.world().events());
        assert!(text.contains("becomes a candidate"));
        assert!(!text.contains("heartbeat"));
    }
}
