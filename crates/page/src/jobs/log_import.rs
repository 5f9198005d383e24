//! The job that imports other systems' logs. Files are read in chunks, since they may exceed the worker's
//! memory.

use super::job_update::JobUpdate;
use js_sys::Uint8Array;
use wasm_bindgen::JsValue;
use wavetank_base::i18n::say;
use wavetank_check::goal::Goal;
use wavetank_interop::import::{
    ClusterLogView, ParsedLogFile, StreamingLogImporter, has_server_remarks, merge_files, nothing_read,
};
use web_sys::{File, FileReaderSync};

const CHUNK_BYTES: f64 = (1 << 20) as f64;

/// Reads and merges all files. Both the result and an error name every file that could not be read.
pub fn import_logs(
    files: &[File],
    goal: Option<&str>,
    report: &dyn Fn(JobUpdate),
) -> Result<JobUpdate, String> {
    let goal = goal.map(str::parse::<Goal>).transpose().map_err(|why| why.to_string())?;

    let size: f64 = files.iter().map(|file| file.size()).sum();
    let mut before = 0.0;
    let mut readings = Vec::new();
    let mut unread = Vec::new();
    for file in files {
        let progress =
            |at: f64| report(JobUpdate::Reading { percent: (100.0 * (before + at) / size) as u32 });
        match read(file, &progress) {
            Ok(reading) => readings.push(reading),
            Err(why) => unread.push(String::from(say!("run-file-not-added", file = file.name(), why))),
        }
        before += file.size();
    }
    describe_logs(readings, unread, goal.as_ref())
}

/// Merges the files that were read into a view of each cluster. `unread` has a sentence for each other file.
pub fn describe_logs(
    readings: Vec<ParsedLogFile>,
    mut unread: Vec<String>,
    goal: Option<&Goal>,
) -> Result<JobUpdate, String> {
    let cluster_logs = merge_files(readings);
    let advice = nothing_read(&cluster_logs).map(String::from);
    if advice.is_some() && !cluster_logs.iter().any(has_server_remarks) {
        unread.extend(advice);
        return Err(unread.join("\n"));
    }

    let views = cluster_logs.iter().map(|cluster_log| {
        let mut view = ClusterLogView::with_goal(cluster_log, goal);
        view.notes.extend(advice.clone());
        view
    });
    Ok(JobUpdate::Opened(views.collect(), unread))
}

fn read(file: &File, progress: &dyn Fn(f64)) -> Result<ParsedLogFile, String> {
    let mut reader = StreamingLogImporter::new(&file.name());
    let mut at = 0.0;
    while at < file.size() {
        let piece =
            read_range(file, at, at + CHUNK_BYTES).map_err(|_| String::from(say!("run-file-unreadable")))?;
        reader.take(&piece).map_err(String::from)?;
        at += CHUNK_BYTES;
        progress(at.min(file.size()));
    }
    reader.finish().map_err(String::from)
}

/// Reads a file's bytes between two offsets.
pub(super) fn read_range(file: &File, from: f64, to: f64) -> Result<Vec<u8>, JsValue> {
    let piece = file.slice_with_f64_and_f64(from, to)?;
    let bytes = FileReaderSync::new()?.read_as_array_buffer(&piece)?;
    Ok(Uint8Array::new(&bytes).to_vec())
}
