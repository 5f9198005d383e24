//! The job that exports a run. The file is sent to the page in chunks, to limit memory use.

use super::news::News;
use crate::export::{self, Form, Listener, Moment, TellError};
use crate::i18n::{Arg, say};
use crate::sim::World;
use crate::timeline::Recording;
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::io::{self, Write};

/// The longest file that the page writes, in bytes. The command line has no such bound.
pub const BYTES_MAX: u64 = 256 << 20;
/// The size of the chunks sent to the page.
const PIECE: usize = 256 << 10;
/// How many events pass between two progress reports.
const TELL_EVERY: u64 = 1024;

/// A run to export, and the format.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Order {
    pub recording: Recording,
    pub form: Form,
}

/// Exports a run, sending chunks and progress to `report`. Fails if the recording is invalid or the file gets
/// too long.
pub fn write(order: &Order, report: &dyn Fn(News)) -> Result<News, String> {
    write_at_most(order, BYTES_MAX, report)
}

fn write_at_most(order: &Order, bytes_max: u64, report: &dyn Fn(News)) -> Result<News, String> {
    let at_us = Cell::new(0);
    let mut out = Pieces { report, waiting: Vec::new(), written: 0, bytes_max };
    if let Some(why) = order.form.objection(&order.recording) {
        return Err(why.into());
    }

    let done = {
        let clock = Clock { at_us: &at_us, say: report, events: 0 };
        // Ignore warnings about what the format omits: the export dialog describes that.
        let writer = order.form.writer(&mut out, &|_| ());
        export::tell(&order.recording, &mut (writer, clock)).map(drop)
    };

    match done.and_then(|()| out.hand_over().map_err(TellError::Listener)) {
        Ok(()) => Ok(News::Written),
        Err(TellError::Recording(why)) => Err(why.to_string()),
        Err(TellError::Listener(_)) => {
            let reached = Arg::Moment(at_us.get());
            let end = Arg::Moment(order.recording.end.at_us);
            Err(say!("export-too-long", megabytes = bytes_max >> 20, reached, end).into())
        }
    }
}

/// Reports the virtual time that an export has reached.
struct Clock<'a> {
    at_us: &'a Cell<u64>,
    say: &'a dyn Fn(News),
    events: u64,
}

impl Listener for Clock<'_> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, moment: Moment) -> io::Result<()> {
        self.at_us.set(moment.event.at_us);
        self.events += 1;
        if self.events.is_multiple_of(TELL_EVERY) {
            (self.say)(News::Writing { at_us: moment.event.at_us });
        }
        Ok(())
    }
}

/// Buffers exported bytes, and sends them to the page in chunks.
struct Pieces<'a> {
    report: &'a dyn Fn(News),
    waiting: Vec<u8>,
    written: u64,
    bytes_max: u64,
}

impl Pieces<'_> {
    /// Sends the buffered text, keeping back an incomplete UTF-8 character at its end.
    fn hand_over(&mut self) -> io::Result<()> {
        let rest = match std::str::from_utf8(&self.waiting) {
            Ok(_) => Vec::new(),
            Err(why) if why.error_len().is_none() => self.waiting.split_off(why.valid_up_to()),
            Err(why) => return Err(io::Error::other(why)),
        };
        let piece =
            String::from_utf8(std::mem::replace(&mut self.waiting, rest)).map_err(io::Error::other)?;
        (self.report)(News::Piece(piece));
        Ok(())
    }
}

impl Write for Pieces<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.written += bytes.len() as u64;
        if self.written > self.bytes_max {
            return Err(io::Error::from(io::ErrorKind::FileTooLarge));
        }
        self.waiting.extend_from_slice(bytes);
        if self.waiting.len() >= PIECE {
            self.hand_over()?;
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
    use crate::explain::Filter;
    use crate::export::trace::Trace;
    use crate::sim::Setup;
    use crate::timeline::{Run, Start};
    use std::cell::RefCell;

    fn order(form: Form, until_us: u64) -> Order {
        let mut run = Run::from_start(&Setup::new(5, 7), Start::Empty).unwrap();
        run.run_until(until_us);
        Order { recording: run.recording(), form }
    }

    /// Exports a run, and returns the chunks and the result.
    fn written(order: &Order, bytes_max: u64) -> (Vec<String>, Result<News, String>) {
        let pieces = RefCell::new(Vec::new());
        let result = write_at_most(order, bytes_max, &|update| {
            if let News::Piece(piece) = update {
                pieces.borrow_mut().push(piece);
            }
        });
        (pieces.into_inner(), result)
    }

    #[test]
    fn the_pieces_are_together_what_a_listener_writes_at_once() {
        let order = order(Form::Trace, 3_000_000);
        let mut whole = Vec::new();
        export::tell(&order.recording, &mut Trace::new(&mut whole)).unwrap();
        let (pieces, result) = written(&order, BYTES_MAX);
        assert_eq!(result, Ok(News::Written));
        assert!(pieces.len() > 2, "it comes in pieces");
        assert!(pieces.concat().into_bytes() == whole);
    }

    #[test]
    fn a_letter_that_is_written_in_two_parts_stays_whole() {
        let pieces = RefCell::new(Vec::new());
        let report = |update| pieces.borrow_mut().push(update);
        let mut out = Pieces { report: &report, waiting: Vec::new(), written: 0, bytes_max: 1 << 30 };
        let filler = "x".repeat(PIECE - 1);
        for part in [filler.as_bytes(), &"é".as_bytes()[..1], &"é".as_bytes()[1..]] {
            out.write_all(part).unwrap();
        }
        out.hand_over().unwrap();
        assert_eq!(pieces.into_inner(), [News::Piece(filler), News::Piece("é".into())]);
    }

    #[test]
    fn a_file_that_gets_too_long_is_given_up_with_a_sentence() {
        let (pieces, result) = written(&order(Form::Trace, 20_000_000), 1 << 20);
        let why = result.unwrap_err();
        assert!(why.starts_with("The file would exceed 1 MB"), "{why}");
        assert!(why.contains("the run ends at 20.000 s"), "{why}");
        assert!(pieces.concat().len() <= 1 << 20);
    }

    #[test]
    fn a_recording_that_makes_no_run_is_refused_in_its_own_words() {
        let mut order = order(Form::History, 1000);
        order.recording.setup.servers = 0;
        let (pieces, result) = written(&order, BYTES_MAX);
        assert!(pieces.is_empty());
        assert_eq!(result.unwrap_err(), order.recording.check().unwrap_err().to_string());
    }

    #[test]
    fn how_far_it_is_is_told_on_the_way() {
        let order = order(Form::Words(Filter::ALL), 60_000_000);
        let reported = RefCell::new(Vec::new());
        write(&order, &|update| {
            if let News::Writing { at_us } = update {
                reported.borrow_mut().push(at_us);
            }
        })
        .unwrap();
        let reported = reported.into_inner();
        assert!(reported.len() > 1 && reported.is_sorted(), "{reported:?}");
    }
}
