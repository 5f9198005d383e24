//! Reads file arguments. The path `-` means standard input.

use crate::exit::{CliError, file_error, read_error};
use clap::builder::{PathBufValueParser, TypedValueParser, ValueParser, ValueParserFactory};
use std::fs::{DirEntry, File};
use std::io::{self, Read};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use wavetank_base::i18n::say;
use wavetank_interop::import;

const CHUNK_BYTES: usize = 1 << 18;
/// UTF-16 takes up to twice the bytes of UTF-8, so a file may exceed the limit of its text by up to this much.
const UTF16_EXTRA_MAX: u64 = 32 << 20;

/// A file that a command reads, or standard input.
#[derive(Clone)]
pub struct InputFile(PathBuf);

impl ValueParserFactory for InputFile {
    type Parser = ValueParser;

    fn value_parser() -> ValueParser {
        ValueParser::new(PathBufValueParser::new().map(InputFile))
    }
}

impl Deref for InputFile {
    type Target = Path;

    fn deref(&self) -> &Path {
        &self.0
    }
}

impl InputFile {
    pub fn new(path: impl Into<PathBuf>) -> InputFile {
        InputFile(path.into())
    }

    pub fn is_stdin(&self) -> bool {
        self.0 == Path::new("-")
    }

    fn open(&self) -> io::Result<Box<dyn Read>> {
        Ok(if self.is_stdin() { Box::new(io::stdin()) } else { Box::new(File::open(&self.0)?) })
    }

    /// Reads at most the first `bytes_max` bytes.
    pub fn read_bytes(&self, bytes_max: u64) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        self.open()?.take(bytes_max).read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    /// Reads text in any encoding that [`import::text`] knows. Fails if it is longer than `bytes_max`.
    pub fn read_text(&self, bytes_max: u64) -> Result<String, CliError> {
        let encoded_max = bytes_max + bytes_max.min(UTF16_EXTRA_MAX);
        let bytes = self.read_bytes(encoded_max + 1).map_err(|why| read_error(self, &why))?;
        if bytes.len() as u64 > encoded_max {
            return Err(file_error(self, say!("file-too-long", most = bytes_max.to_string())));
        }
        import::text(&bytes, bytes_max as usize).map_err(|why| file_error(self, why))
    }

    /// Passes the file to `take` in chunks, so that it need not fit into memory.
    pub fn read_chunks(&self, mut take: impl FnMut(&[u8]) -> Result<(), CliError>) -> Result<(), CliError> {
        let mut input = self.open().map_err(|why| read_error(self, &why))?;
        let mut chunk = vec![0; CHUNK_BYTES];
        loop {
            match input.read(&mut chunk) {
                Ok(0) => return Ok(()),
                Ok(length) => take(&chunk[..length])?,
                Err(why) if why.kind() == io::ErrorKind::Interrupted => {}
                Err(why) => return Err(read_error(self, &why)),
            }
        }
    }
}

/// The contents of a folder and its subfolders, by name: each is a file to read, or an error that names it and
/// says why it is left out.
pub fn files_in(folder: &Path) -> Vec<Result<InputFile, CliError>> {
    let entries = std::fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let mut entries = match entries {
        Ok(entries) => entries,
        Err(why) => return vec![Err(read_error(folder, &why))],
    };
    entries.sort_by_key(DirEntry::file_name);

    let mut files = Vec::new();
    for entry in entries {
        let path = entry.path();
        if entry.file_name().as_encoded_bytes().starts_with(b".") {
            files.push(Err(file_error(&path, say!("file-hidden"))));
        } else if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            files.extend(files_in(&path));
        } else if path.is_file() {
            files.push(Ok(InputFile(path)));
        } else {
            files.push(Err(file_error(&path, "This is no regular file. Links to folders are not followed.")));
        }
    }
    files
}
