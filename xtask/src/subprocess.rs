//! Runs other programs, and prints the progress of long steps.

use std::ffi::OsStr;
use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// A task's result. The error says what is wrong and what to do, or is empty if that was already printed.
pub type TaskResult<T = ()> = Result<T, String>;

/// One of several parts of a command: its name, and how it is run.
pub type NamedSubtask = (&'static str, fn() -> TaskResult);

/// Creates a command that runs in the repository's root, without standard input.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(crate::repo_files::root()).stdin(Stdio::null());
    command
}

/// Creates a command for the same `cargo` that started xtask.
pub fn cargo() -> Command {
    command(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// Creates an npm command. It drops the settings that an outer npm passes down when it installs this project
/// from git.
pub fn npm() -> Command {
    let mut npm = command(if cfg!(windows) { "npm.cmd" } else { "npm" });
    for setting in ["global", "location", "prefix", "local_prefix", "omit"] {
        npm.env_remove(format!("npm_config_{setting}"));
    }
    npm
}

/// The command line as one would type it, for messages.
pub fn format_command_line(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let program = program.file_name().unwrap_or(program.as_os_str());
    std::iter::once(program)
        .chain(command.get_args())
        .map(|word| word.to_string_lossy().into_owned())
        .collect::<Vec<_>>()
        .join(" ")
}

/// Runs a command with its output shown.
pub fn run(command: &mut Command) -> TaskResult {
    let status = command
        .status()
        .map_err(|error| format!("`{}` cannot be started: {error}.", format_command_line(command)))?;
    if status.success() {
        Ok(())
    } else {
        Err(format!("`{}` failed; what it says stands above.", format_command_line(command)))
    }
}

/// Runs a command in place of this process where the system can, so that ending this process ends the command.
pub fn exec(command: &mut Command) -> TaskResult {
    #[cfg(unix)]
    {
        let error = std::os::unix::process::CommandExt::exec(command);
        Err(format!("`{}` cannot be started: {error}.", format_command_line(command)))
    }
    #[cfg(not(unix))]
    run(command)
}

/// Returns a command's standard output. `None` if it can't be run or fails.
pub fn output(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout).trim().to_string();
    output.status.success().then_some(text)
}

/// Runs a command, prints its output, and passes each line to `see`. Returns whether it succeeded.
pub fn run_streaming(command: &mut Command, mut see: impl FnMut(&str)) -> TaskResult<bool> {
    let name = format_command_line(command);
    let cannot = |error| format!("`{name}` cannot be run: {error}.");
    let (pipe, writer) = std::io::pipe().map_err(cannot)?;
    let child = command.stdout(writer.try_clone().map_err(cannot)?).stderr(writer).spawn();
    // Drop the `Command`'s handles to the pipe, or reading would never reach its end.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = child.map_err(cannot)?;
    let mut reader = BufReader::new(pipe);
    let mut bytes = Vec::new();
    // Bytes, not `lines()`: a test may print what is not UTF-8, and that must not end the run.
    while reader.read_until(b'\n', &mut bytes).map_err(cannot)? > 0 {
        let text = String::from_utf8_lossy(&bytes);
        print!("{text}");
        see(text.trim_end());
        bytes.clear();
    }
    // Ignore a closed standard output: the tests' result still counts.
    let _ = std::io::stdout().flush();
    child.wait().map(|status| status.success()).map_err(cannot)
}

/// Runs a setup step. Prints its description and expected duration before, and its actual duration after.
pub fn run_timed_step<T>(what: &str, about: &str, work: impl FnOnce() -> TaskResult<T>) -> TaskResult<T> {
    println!("xtask: {what} (about {about}) …");
    let start = Instant::now();
    let result = work()?;
    println!("xtask: done in {}.", format_duration(start.elapsed()));
    Ok(result)
}

/// Formats a duration for progress messages.
pub fn format_duration(duration: Duration) -> String {
    let seconds = duration.as_secs();
    if seconds < 60 {
        format!("{:.1} s", duration.as_secs_f64())
    } else {
        format!("{} min {:02} s", seconds / 60, seconds % 60)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_named_as_one_would_type_it() {
        let mut command = Command::new("/somewhere/else/trunk");
        assert_eq!(format_command_line(command.args(["build", "--release"])), "trunk build --release");
    }

    #[test]
    fn short_and_long_durations_read_well() {
        assert_eq!(format_duration(Duration::from_millis(1_240)), "1.2 s");
        assert_eq!(format_duration(Duration::from_secs(125)), "2 min 05 s");
    }
}
