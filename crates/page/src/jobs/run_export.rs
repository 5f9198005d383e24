//! The job that exports a run. The file is sent to the page in chunks, to limit memory use.

use super::job_update::JobUpdate;
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::io::{self, Write};
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_interop::export::{self, EventReplayError, ExportFormat, ReplayListener, ReplayedEvent};
use wavetank_sim::World;
use wavetank_timeline::Recording;

/// The longest file that the page writes, in bytes. The command line has no such bound.
pub const BYTES_MAX: u64 = 256 << 20;
/// The size of the chunks sent to the page.
const CHUNK_BYTES: usize = 256 << 10;
/// How many events pass between two progress reports.
const REPORT_EVERY_EVENTS: u64 = 1024;

/// A run to export, and the format.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ExportRequest {
    pub recording: Recording,
    pub form: ExportFormat,
}

/// Exports a run, sending chunks and progress to `report`. Fails if the recording is invalid or the file gets
/// too long.
pub fn write(order: &ExportRequest, report: &dyn Fn(JobUpdate)) -> Result<JobUpdate, String> {
    write_at_most(order, BYTES_MAX, report)
}

fn write_at_most(
    order: &ExportRequest,
    bytes_max: u64,
    report: &dyn Fn(JobUpdate),
) -> Result<JobUpdate, String> {
    let at_us = Cell::new(0);
    let mut out = ExportChunkWriter { report, waiting: Vec::new(), written: 0, bytes_max };
    if let Some(why) = order.form.unsupported_reason(&order.recording) {
        return Err(why.into());
    }

    let done = {
        let clock = ExportProgressReporter { at_us: &at_us, report, events: 0 };
        // Ignore warnings about what the format omits: the export dialog describes that.
        let writer = order.form.writer(&mut out, &|_| ());
        export::replay_into(&order.recording, &mut (writer, clock)).map(drop)
    };

    match done.and_then(|()| out.send_chunk().map_err(EventReplayError::Listener)) {
        Ok(()) => Ok(JobUpdate::Written),
        Err(EventReplayError::Recording(why)) => Err(why.to_string()),
        Err(EventReplayError::Listener(_)) => {
            let reached = LocalizedTextArgument::Moment(at_us.get());
            let end = LocalizedTextArgument::Moment(order.recording.end.at_us);
            Err(say!("export-too-long", megabytes = bytes_max >> 20, reached, end).into())
        }
    }
}

/// Reports the virtual time that an export has reached.
struct ExportProgressReporter<'a> {
    at_us: &'a Cell<u64>,
    report: &'a dyn Fn(JobUpdate),
    events: u64,
}

impl ReplayListener for ExportProgressReporter<'_> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        self.at_us.set(moment.event.at_us);
        self.events += 1;
        if self.events.is_multiple_of(REPORT_EVERY_EVENTS) {
            (self.report)(JobUpdate::Writing { at_us: moment.event.at_us });
        }
        Ok(())
    }
}

/// Buffers exported bytes, and sends them to the page in chunks.
struct ExportChunkWriter<'a> {
    report: &'a dyn Fn(JobUpdate),
    waiting: Vec<u8>,
    written: u64,
    bytes_max: u64,
}

impl ExportChunkWriter<'_> {
    /// Sends the buffered text, keeping back an incomplete UTF-8 character at its end.
    fn send_chunk(&mut self) -> io::Result<()> {
        let rest = match std::str::from_utf8(&self.waiting) {
            Ok(_) => Vec::new(),
            Err(why) if why.error_len().is_none() => self.waiting.split_off(why.valid_up_to()),
            Err(why) => return Err(io::Error::other(why)),
        };
        let piece =
            String::from_utf8(std::mem::replace(&mut self.waiting, rest)).map_err(io::Error::other)?;
        (self.report)(JobUpdate::Piece(piece));
        Ok(())
    }
}

impl Write for ExportChunkWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.written += bytes.len() as u64;
        if self.written > self.bytes_max {
            return Err(io::Error::from(io::ErrorKind::FileTooLarge));
        }
        self.waiting.extend_from_slice(bytes);
        if self.waiting.len() >= CHUNK_BYTES {
            self.send_chunk()?;
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::RefCell;
    use wavetank_explain::sentences::EventFilter;
    use wavetank_interop::export::trace::TraceExporter;
    use wavetank_sim::Setup;
    use wavetank_timeline::{Run, StartState};

    fn order(form: ExportFormat, until_us: u64) -> ExportRequest {
        let mut run = Run::from_start(&Setup::new(5, 7), StartState::Empty).unwrap();
        run.run_until(until_us);
        ExportRequest { recording: run.recording(), form }
    }

    /// Exports a run, and returns the chunks and the result.
    fn written(order: &ExportRequest, bytes_max: u64) -> (Vec<String>, Result<JobUpdate, String>) {
        let pieces = RefCell::new(Vec::new());
        let result = write_at_most(order, bytes_max, &|update| {
            if let JobUpdate::Piece(piece) = update {
                pieces.borrow_mut().push(piece);
            }
        });
        (pieces.into_inner(), result)
    }

    #[test]
    fn the_pieces_are_together_what_a_listener_writes_at_once() {
        let order = order(ExportFormat::Trace, 3_000_000);
        let mut whole = Vec::new();
        export::replay_into(&order.recording, &mut TraceExporter::new(&mut whole)).unwrap();
        let (pieces, result) = written(&order, BYTES_MAX);
        assert_eq!(result, Ok(JobUpdate::Written));
        assert!(pieces.len() > 2, "it comes in pieces");
        assert!(pieces.concat().into_bytes() == whole);
    }

    #[test]
    fn a_letter_that_is_written_in_two_parts_stays_whole() {
        let pieces = RefCell::new(Vec::new());
        let report = |update| pieces.borrow_mut().push(update);
        let mut out =
            ExportChunkWriter { report: &report, waiting: Vec::new(), written: 0, bytes_max: 1 << 30 };
        let filler = "x".repeat(CHUNK_BYTES - 1);
        for part in [filler.as_bytes(), &"é".as_bytes()[..1], &"é".as_bytes()[1..]] {
            out.write_all(part).unwrap();
        }
        out.send_chunk().unwrap();
        assert_eq!(pieces.into_inner(), [JobUpdate::Piece(filler), JobUpdate::Piece("é".into())]);
    }

    #[test]
    fn a_file_that_gets_too_long_is_given_up_with_a_sentence() {
        let (pieces, result) = written(&order(ExportFormat::Trace, 20_000_000), 1 << 20);
        let why = result.unwrap_err();
        assert!(why.starts_with("The file would exceed 1 MB"), "{why}");
        assert!(why.contains("the run ends at 20.000 s"), "{why}");
        assert!(pieces.concat().len() <= 1 << 20);
    }

    #[test]
    fn a_recording_that_makes_no_run_is_refused_in_its_own_words() {
        let mut order = order(ExportFormat::History, 1000);
        order.recording.setup.servers = 0;
        let (pieces, result) = written(&order, BYTES_MAX);
        assert!(pieces.is_empty());
        assert_eq!(result.unwrap_err(), order.recording.check().unwrap_err().to_string());
    }

    #[test]
    fn progress_is_reported() {
        let order = order(ExportFormat::Words(EventFilter::ALL), 60_000_000);
        let reported = RefCell::new(Vec::new());
        write(&order, &|update| {
            if let JobUpdate::Writing { at_us } = update {
                reported.borrow_mut().push(at_us);
            }
        })
        .unwrap();
        let reported = reported.into_inner();
        assert!(reported.len() > 1 && reported.is_sorted(), "{reported:?}");
    }
}
