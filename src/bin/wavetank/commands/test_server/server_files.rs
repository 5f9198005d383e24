//! Recognises the files of the server under test.

use crate::formatting::quote_for_shell;
use crate::input_file::InputFile;
use crate::output_file::OutputFile;
use crate::overwrite_check::overwrites;
use std::env;
use std::ffi::OsString;
use std::path::Path;

/// Only the server knows which files it imports, so all source code counts as the server's.
const SOURCE_EXTENSIONS: &[&str] = &[
    "c", "cc", "cjs", "cpp", "cs", "ex", "go", "h", "hs", "java", "js", "kt", "mjs", "py", "rb", "rs", "sh",
    "ts",
];

/// Whether writing `output` could destroy a part of the server that `program` starts, or of the solution in `lab`.
pub fn is_server_file(output: &OutputFile, program: &[OsString], lab: Option<&Path>) -> bool {
    if output.is_stdout() || !output.is_file() {
        return false;
    }
    let Some(target) = output.resolve() else { return false };

    let is_source = target
        .extension()
        .is_some_and(|it| SOURCE_EXTENSIONS.iter().any(|known| it.eq_ignore_ascii_case(known)));
    let is_in_lab = lab.and_then(|lab| lab.canonicalize().ok()).is_some_and(|lab| target.starts_with(lab));
    is_source
        || (is_in_lab && !is_earlier_report(&target))
        || list_named_files(program).iter().any(|file| overwrites(output, file))
}

/// Whether a file is empty, or begins like a JUnit report or a saved run.
fn is_earlier_report(path: &Path) -> bool {
    matches!(InputFile::new(path).read_bytes(1).as_deref(), Ok(b"" | b"<" | b"{"))
}

/// Returns the paths that a command line may name, also within `sh -c '…'` and `--flag=FILE`, and on the PATH.
fn list_named_files(program: &[OsString]) -> Vec<InputFile> {
    let mut files = Vec::new();
    for word in program {
        files.push(InputFile::new(word));
        for inner in shlex::split(&word.to_string_lossy()).unwrap_or_default() {
            files.extend(inner.split('=').map(InputFile::new));
        }
    }

    if let (Some(name), Some(folders)) = (program.first(), env::var_os("PATH")) {
        files.extend(env::split_paths(&folders).map(|folder| InputFile::new(folder.join(name))));
    }
    files
}

/// Suggests a command if `program` failed to start, although its first word is a file that exists.
pub fn suggest_command(program: &[OsString]) -> Option<String> {
    let file = Path::new(program.first()?);
    if !file.is_file() {
        return None;
    }
    let prefix = match file.extension().and_then(|it| it.to_str()) {
        Some("py") if cfg!(windows) => "python ",
        Some("py") => "python3 ",
        Some("js" | "mjs" | "cjs") => "node ",
        _ if file.components().count() == 1 => "./",
        _ => return None,
    };

    let words: Vec<String> = program.iter().map(|word| quote_for_shell(&word.to_string_lossy())).collect();
    Some(format!(
        "`{}` can't be started as it is. Try: wavetank test -- {prefix}{}",
        file.display(),
        words.join(" ")
    ))
}
