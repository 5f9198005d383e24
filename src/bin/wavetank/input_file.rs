//! Reads file arguments.

use crate::exit::{CliError, file_error, read_error};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use wavetank::i18n::say;
use wavetank::import;

/// Opens a file, or standard input.
fn source(path: &Path) -> Result<Box<dyn Read>, CliError> {
    if path == Path::new("-") {
        return Ok(Box::new(io::stdin()));
    }
    File::open(path).map(|file| Box::new(file) as Box<dyn Read>).map_err(|why| read_error(path, &why))
}

/// Shows a file piece by piece, however long it is.
pub fn pieces(path: &Path, mut take: impl FnMut(&[u8]) -> Result<(), CliError>) -> Result<(), CliError> {
    let mut input = source(path)?;
    let mut piece = vec![0; 1 << 18];
    loop {
        match input.read(&mut piece) {
            Ok(0) => return Ok(()),
            Ok(length) => take(&piece[..length])?,
            Err(why) if why.kind() == io::ErrorKind::Interrupted => {}
            Err(why) => return Err(read_error(path, &why)),
        }
    }
}

/// The text of a file of at most that many bytes, in any of the forms that [`import::text`] reads.
pub fn text(path: &Path, bytes_max: u64) -> Result<String, CliError> {
    // UTF-16 takes twice as many.
    let (mut bytes, most) = (Vec::new(), bytes_max + bytes_max.min(32 << 20));
    source(path)?.take(most + 1).read_to_end(&mut bytes).map_err(|why| read_error(path, &why))?;
    if bytes.len() as u64 > most {
        return Err(file_error(path, say!("file-too-long", most = bytes_max.to_string())));
    }
    import::text(&bytes, bytes_max as usize).map_err(|why| file_error(path, why))
}

/// The files in a folder and its subfolders, by name. Hidden ones and links to folders are left out.
pub fn files_in(folder: &Path) -> Result<Vec<PathBuf>, CliError> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(folder).map_err(|why| read_error(folder, &why))? {
        let entry = entry.map_err(|why| read_error(folder, &why))?;
        if entry.file_name().as_encoded_bytes().starts_with(b".") {
            continue;
        }
        if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            files.extend(files_in(&entry.path())?);
        } else if entry.path().is_file() {
            files.push(entry.path());
        }
    }
    files.sort();
    Ok(files)
}
