//! Records which messages the tests write, in builds with `WAVETANK_SAID` (`static/README.md`). Other builds have none of this code.

use std::sync::{Mutex, OnceLock, PoisonError};

/// The file that collects the names of the formatted messages.
const FILE: Option<&str> = option_env!("WAVETANK_SAID");

static RECORDER: OnceLock<fn(&str)> = OnceLock::new();

/// In a build that records messages, passes their names to this function instead of the file. The page has no files.
pub fn record_with(recorder: fn(&str)) {
    if FILE.is_some() {
        RECORDER.get_or_init(|| recorder);
    }
}

/// Records a message the first time that this program writes it.
pub(super) fn record_use(name: &str) {
    static NOTED: Mutex<Vec<String>> = Mutex::new(Vec::new());
    let Some(file) = FILE else { return };
    let mut noted = NOTED.lock().unwrap_or_else(PoisonError::into_inner);
    if let Err(place) = noted.binary_search_by(|other| other.as_str().cmp(name)) {
        noted.insert(place, name.into());
        match RECORDER.get() {
            Some(record) => record(name),
            None => append_coverage_line(file, name),
        }
    }
}

/// Appends a line with the message and the program. If that fails, the message counts as not covered.
fn append_coverage_line(file: &str, name: &str) {
    use std::io::Write;
    let program = std::env::current_exe().unwrap_or_default();
    let line = format!("{name} {}\n", program.file_name().unwrap_or_default().display());
    let file = std::fs::File::options().create(true).append(true).open(file);
    let _ = file.and_then(|mut file| file.write_all(line.as_bytes()));
}
