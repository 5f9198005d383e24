//! Exports a run as plain text, with one sentence for each event or for each line of its story.

use super::{ReplayListener, ReplayedEvent};
use std::io::{self, Write};
use wavetank_base::i18n::{LocalizedTextArgument, all, say};
use wavetank_explain::sentences::{EventDescriptionContext, EventFilter, EventSentence, sentence};
use wavetank_explain::story::{StoryLine, StoryStream};
use wavetank_sim::World;
use wavetank_timeline::Recording;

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
        write_heading(&mut self.out, recording, world)
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        let sentence = describe_event(moment);
        if !(self.passes)(&sentence) {
            return Ok(());
        }
        write_line(&mut self.out, moment.event.at_us, &sentence)
    }
}

/// Streams the key events, which are the lines of the run's story.
pub(super) struct StoryExporter<W> {
    out: W,
    filter: EventFilter,
    story: Option<StoryStream>,
}

impl<W: Write> StoryExporter<W> {
    pub(super) fn new(out: W, filter: EventFilter) -> StoryExporter<W> {
        StoryExporter { out, filter, story: None }
    }

    fn write(&mut self, tell: impl FnOnce(&mut StoryStream) -> Vec<StoryLine>) -> io::Result<()> {
        let lines = self.story.as_mut().map(tell).unwrap_or_default();
        let mut shown = lines.iter().filter(|line| self.filter.matches(&line.sentence));
        shown.try_for_each(|line| write_line(&mut self.out, line.at_us, &line.sentence))
    }
}

impl<W: Write> ReplayListener for StoryExporter<W> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        self.story = Some(StoryStream::new(recording).map_err(io::Error::other)?);
        write_heading(&mut self.out, recording, world)
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        self.write(|story| story.advance(moment.event.id.0 + 1))
    }

    fn end(&mut self, world: &World) -> io::Result<()> {
        self.write(|story| story.finish(world.events()))
    }
}

fn write_heading(out: &mut dyn Write, recording: &Recording, world: &World) -> io::Result<()> {
    let servers = world.servers().len();
    let seed = recording.setup.seed;
    let end = LocalizedTextArgument::Time(recording.end.at_us);
    writeln!(out, "{}", say!("deed-told", servers, seed = seed.to_string(), end))?;
    let off: Vec<_> = recording.setup.rules_off.off().map(|rule| rule.name()).collect();
    if !off.is_empty() {
        writeln!(out, "{}", say!("deed-told-off", rules = all(off)))?;
    }
    writeln!(out)
}

fn write_line(out: &mut dyn Write, at_us: u64, sentence: &EventSentence) -> io::Result<()> {
    // A sentence may quote user input with line breaks, but an event must be one line.
    let words = sentence.to_string().replace(['\n', '\r'], " ");
    let words = wavetank_base::spelling::printable(&words);
    writeln!(out, "{:>9}.{:03} ms  {words}", at_us / 1000, at_us % 1000)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::export::{ExportFormat, replay_into};
    use wavetank_explain::sentences::EventCategory;
    use wavetank_explain::story::story;
    use wavetank_raft::ServerId;
    use wavetank_sim::kv::Op;
    use wavetank_sim::{Action, Setup};
    use wavetank_timeline::{Run, StartState, TRACE_MAX};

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

    #[test]
    fn the_key_events_are_the_lines_of_the_story_however_long_the_run_is() {
        let mut run = Run::new(&Setup::new(5, 7)).unwrap();
        run.keep_events(usize::MAX);
        // The steps are uneven, so that some rounds span two stretches of the stream.
        for step in 1..=150 {
            run.run_until(step * 1_037_000);
            let server = ServerId::new(step as u8 % 5 + 1).unwrap();
            let write = Action::submit(Op::put("x", step.to_string()));
            for action in [write, if step % 7 == 0 { Action::crash(server) } else { Action::restart(server) }]
            {
                let _ = run.act(action);
            }
        }
        assert!(run.world().events() > TRACE_MAX as u64);

        for filter in [EventFilter::STORY, EventFilter::STORY.of(ServerId::new(2))] {
            let mut text = Vec::new();
            replay_into(&run.recording(), &mut ExportFormat::Words(filter).writer(&mut text, &|_| ()))
                .unwrap();
            let text = String::from_utf8(text).unwrap();
            let written =
                Vec::from_iter(text.lines().skip(2).map(|line| line.split_once(" ms  ").unwrap().1));
            let told = story(&run).into_iter().map(|line| line.sentence).filter(|it| filter.matches(it));
            assert_eq!(written, Vec::from_iter(told.map(|sentence| sentence.to_string())));
        }
    }
}
