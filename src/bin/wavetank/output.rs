//! What goes to the terminal, to a pipe, or into files.

use crate::interrupt::{self, Stopped};
use clap::Args;
use serde::Serialize;
use std::fs::{self, File};
use std::io::{self, BufWriter, IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tempfile::NamedTempFile;
use wavetank::import::printable;
use wavetank::timeline::{Document, Recording};

/// Why a command failed.
#[derive(Debug)]
pub enum CliError {
    /// The reader closed standard output, as `head` does.
    PipeClosed,
    /// Ctrl-C stopped the command before it had a result. Holds the message to print.
    Interrupted(String),
    /// A message that says what was wrong, where, and what to do.
    Message(String),
}

/// The outcome of a command that did not fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CliOutcome {
    /// All properties held, or the request was found or done.
    Success,
    /// A property was violated, or an exhaustive search found nothing.
    Negative,
    /// A limit was reached before the answer was known.
    LimitReached,
    /// Ctrl-C was pressed before the answer was known.
    Interrupted,
}

impl CliOutcome {
    pub fn code(self) -> u8 {
        match self {
            CliOutcome::Success => 0,
            CliOutcome::Negative => 1,
            CliOutcome::LimitReached => 3,
            CliOutcome::Interrupted => interrupt::CODE,
        }
    }
}

pub type CliResult = Result<CliOutcome, CliError>;

/// Returns an error whose message begins with the file's path.
pub fn file_error(path: &Path, what: impl std::fmt::Display) -> CliError {
    CliError::Message(format!("{}: {what}", path.display()))
}

/// Turns a failed write into an error with advice.
pub fn write_error(path: &Path, why: &io::Error) -> CliError {
    if why.kind() == io::ErrorKind::BrokenPipe {
        return CliError::PipeClosed;
    }
    if let Some(stopped) = why.get_ref().and_then(|inner| inner.downcast_ref::<Stopped>()) {
        return CliError::Interrupted(format!("{stopped} before the end of the run."));
    }

    let advice = match why.kind() {
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded | io::ErrorKind::FileTooLarge => {
            "Free some space, or choose another path"
        }
        io::ErrorKind::NotFound => "Choose another path, in a folder that exists",
        _ => "Choose another path",
    };
    file_error(path, format!("can't be written ({why}). {advice}."))
}

/// Escapes control characters other than line breaks and tabs, since the text may quote a file. JSON keeps
/// its value.
fn for_terminal(text: &str) -> String {
    let pieces = text
        .split_inclusive(['\n', '\t'])
        .map(|piece| piece.split_at(piece.trim_end_matches(['\n', '\t']).len()));
    pieces.map(|(words, end)| printable(words) + end).collect()
}

/// Serialises a result as one line of JSON.
pub fn json_line(result: &impl Serialize) -> String {
    serde_json::to_string(result).map_or_else(|why| why.to_string(), |line| line + "\n")
}

/// Prints a text that ends with its last line.
pub fn say(text: &str) -> Result<(), CliError> {
    let mut out = io::stdout().lock();
    let written = out.write_all(for_terminal(text).as_bytes()).and_then(|()| out.flush());
    written.map_err(|why| write_error(Path::new("standard output"), &why))
}

/// Prints what a command has come to. The result stands, whether or not anybody reads it.
pub fn report(text: &str) -> Result<(), CliError> {
    match say(text) {
        Err(CliError::PipeClosed) => Ok(()),
        done => done,
    }
}

/// Prints an error or a warning on standard error, ignoring a failed write.
pub fn complain(sentence: &str) {
    let _ = writeln!(io::stderr(), "wavetank: {}", for_terminal(sentence));
}

/// Prints what a command has come to. Where something else goes to standard output, on standard error.
pub fn say_beside(words: &str, out: Option<&Path>) -> Result<(), CliError> {
    if !out.is_some_and(is_standard) {
        return report(words);
    }
    let _ = io::stderr().write_all(for_terminal(words).as_bytes());
    Ok(())
}

/// The form in which a command writes a run.
#[derive(Args, Clone, Copy)]
pub struct Saving {
    /// Write the run as a document with digests, by which a later version can tell whether it replays the same
    #[arg(long)]
    digests: bool,
}

impl Saving {
    /// Prints the report, and writes the recording to `out` if there are both.
    pub fn deliver(
        self,
        words: &str,
        recording: Option<&Recording>,
        out: Option<&Path>,
    ) -> Result<(), CliError> {
        say_beside(words, out)?;
        out.zip(recording).map_or(Ok(()), |(path, recording)| self.save(recording, path))
    }

    pub fn save(self, recording: &Recording, path: &Path) -> Result<(), CliError> {
        let text = match self.digests {
            true => Document::with_digests(recording).map_err(|why| file_error(path, why))?.to_json(),
            false => recording.to_json(),
        };
        if is_standard(path) { report(&(text + "\n")) } else { write(path, &text) }
    }
}

/// Writes a text there.
pub fn write(path: &Path, text: &str) -> Result<(), CliError> {
    write_bytes(path, text.as_bytes())
}

/// Writes bytes there.
pub fn write_bytes(path: &Path, bytes: &[u8]) -> Result<(), CliError> {
    let mut sink = OutputWriter::open(path)?;
    let written = sink.out.write_all(bytes);
    written.map_err(|why| sink.trouble(&why)).and_then(|()| sink.finish())
}

/// Returns the value of `--threads`, or else the number of cores.
pub fn threads(asked: Option<u16>) -> usize {
    let cores = || std::thread::available_parallelism().map_or(1, usize::from);
    asked.map_or_else(cores, usize::from)
}

/// Whether a path stands for standard output.
pub fn is_standard(path: &Path) -> bool {
    path == Path::new("-")
}

/// A buffered writer to a file or to standard output.
///
/// **A file is written completely or not at all**: the data goes to a temporary file in the same folder,
/// which replaces the old file at the end.
pub struct OutputWriter {
    path: PathBuf,
    out: BufWriter<Out>,
}

enum Out {
    /// Standard output, a device or a pipe, which can't be replaced atomically.
    Direct(Box<dyn Write>),
    /// A temporary file, and the path to rename it to.
    Beside(NamedTempFile, PathBuf),
}

impl Write for Out {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self {
            Out::Direct(out) => out.write(bytes),
            Out::Beside(file, _) => file.write(bytes),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        match self {
            Out::Direct(out) => out.flush(),
            Out::Beside(file, _) => file.flush(),
        }
    }
}

impl OutputWriter {
    /// Writes to a file, but not over the one that is read; or to standard output.
    pub fn create(path: Option<&Path>, input: &Path) -> Result<OutputWriter, CliError> {
        let Some(path) = path.filter(|path| !is_standard(path)) else {
            let out = BufWriter::new(Out::Direct(Box::new(io::stdout())));
            return Ok(OutputWriter { path: "standard output".into(), out });
        };
        not_over(path, input)?;
        OutputWriter::open(path)
    }

    fn open(path: &Path) -> Result<OutputWriter, CliError> {
        // Ctrl-C must no longer exit at once, or the temporary file would stay behind.
        interrupt::heeded();
        let out = Out::open(path).map_err(|why| write_error(path, &why))?;
        Ok(OutputWriter { path: path.into(), out: BufWriter::new(out) })
    }

    /// Turns a failed write into an error that names this file.
    pub fn trouble(&self, why: &io::Error) -> CliError {
        write_error(&self.path, why)
    }

    /// Flushes the data, and replaces the old file.
    pub fn finish(self) -> Result<(), CliError> {
        let OutputWriter { path, out } = self;
        let written = out.into_inner().map_err(io::IntoInnerError::into_error).and_then(Out::finish);
        written.map_err(|why| write_error(&path, &why))
    }
}

impl Out {
    fn open(path: &Path) -> io::Result<Out> {
        // Replace the target of a symbolic link, not the link.
        let target = led_to(path)?;
        let old = match File::options().append(true).open(&target) {
            Ok(old) => Some(old),
            Err(why) if why.kind() == io::ErrorKind::NotFound => None,
            Err(why) => return Err(why),
        };
        let metadata = old.as_ref().map(File::metadata).transpose()?;
        if let Some(old) = old
            && (of_a_process(&target) || !metadata.as_ref().is_some_and(fs::Metadata::is_file))
        {
            return Ok(Out::Direct(Box::new(old)));
        }

        let folder = target.parent().filter(|folder| !folder.as_os_str().is_empty());
        let mut beside = tempfile::Builder::new();
        beside.prefix(".wavetank-").suffix(".tmp");
        #[cfg(unix)]
        beside.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o666));
        // Leave the temporary file's random name out of the message.
        let plain = |why: io::Error| {
            io::Error::new(why.kind(), format!("no temporary file can be created next to it: {}", why.kind()))
        };
        let file = beside.tempfile_in(folder.unwrap_or(Path::new("."))).map_err(plain)?;
        if let Some(metadata) = metadata {
            file.as_file().set_permissions(metadata.permissions())?;
        }
        Ok(Out::Beside(file, target))
    }

    /// Syncs the file before renaming it, so that neither a full disk nor a power loss leaves half a file.
    fn finish(mut self) -> io::Result<()> {
        self.flush()?;
        let Out::Beside(file, target) = self else { return Ok(()) };
        file.as_file().sync_all()?;
        file.persist(target).map(drop).map_err(|why| why.error)
    }
}

/// Whether a path names an open file descriptor, as the target of `/dev/stdout` does. Such a path must not be
/// replaced.
fn of_a_process(path: &Path) -> bool {
    ["/dev/fd", "/proc"].into_iter().any(|open| path.starts_with(open))
}

/// The longest chain of symbolic links that is followed.
const LINKS_MAX: usize = 40;

/// Follows symbolic links to their final target, which need not exist.
fn led_to(path: &Path) -> io::Result<PathBuf> {
    let mut here = path.to_path_buf();
    for _ in 0..LINKS_MAX {
        match fs::read_link(&here) {
            Ok(_) if of_a_process(&here) => return Ok(here),
            Ok(next) => here = here.parent().map_or(next.clone(), |folder| folder.join(next)),
            Err(_) => return Ok(here),
        }
    }
    Err(io::Error::other("too many symbolic links"))
}

impl Write for &mut OutputWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.out.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

/// What is read is not written over.
pub fn not_over(path: &Path, input: &Path) -> Result<(), CliError> {
    match (path.canonicalize(), input.canonicalize()) {
        (Ok(one), Ok(other)) if one == other => {
            Err(file_error(path, "this is the input file. Choose another path for the output."))
        }
        _ => Ok(()),
    }
}

/// How far it is, on a terminal; in a pipe it is quiet.
pub struct ProgressLine {
    shown: Option<Instant>,
    terminal: bool,
}

/// How often a line is shown anew.
const EVERY: Duration = Duration::from_millis(200);

impl ProgressLine {
    pub fn new() -> ProgressLine {
        ProgressLine { shown: None, terminal: io::stderr().is_terminal() }
    }

    /// Shows a line in the place of the one before, if it is time to.
    pub fn show(&mut self, line: impl FnOnce() -> String) {
        if !self.terminal || self.shown.is_some_and(|shown| shown.elapsed() < EVERY) {
            return;
        }
        self.shown = Some(Instant::now());
        let _ = write!(io::stderr(), "\r\x1b[K{}", printable(&line()));
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if self.terminal && self.shown.is_some() {
            let _ = write!(io::stderr(), "\r\x1b[K");
        }
    }
}
