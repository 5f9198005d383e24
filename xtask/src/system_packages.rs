//! Installs packages of the distribution, with the user's consent.

use crate::subprocess::{TaskResult, command, output, run};
use std::env;
use std::io::{BufRead, IsTerminal, empty, stdin};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

static HAS_SAID_YES: AtomicBool = AtomicBool::new(false);

/// Notes the flag `--yes`.
pub fn allow_without_asking() {
    HAS_SAID_YES.store(true, Ordering::Relaxed);
}

/// Whether packages may be installed without a question.
pub fn has_consent() -> bool {
    is_ci() || HAS_SAID_YES.load(Ordering::Relaxed)
}

/// Whether system packages can be installed, which needs root and apt-get.
pub fn may_install() -> bool {
    output(command("id").arg("-u")).is_some_and(|user| user == "0")
        && crate::setup::on_path(Path::new("apt-get")).is_some()
}

pub fn is_ci() -> bool {
    env::var("CI").as_deref() == Ok("true")
}

/// Asks before system packages are installed. Only a yes allows it.
fn confirm_install(packages: &[&str], mut answers: impl BufRead) -> TaskResult {
    let command = format!("apt-get install {}", packages.join(" "));
    println!("xtask: may I run `{command}`? [y/N]");
    let mut answer = String::new();
    answers.read_line(&mut answer).map_err(|error| format!("the answer cannot be read: {error}."))?;
    match answer.trim().to_lowercase().as_str() {
        "y" | "yes" => Ok(()),
        _ => Err(format!("nothing was installed: run `{command}`, or try again with `--yes`.")),
    }
}

/// Installs packages of the distribution. Outside CI, and without `--yes`, it asks first.
pub fn install(packages: &[&str]) -> TaskResult {
    if !has_consent() {
        // Without a terminal, treat the answer as no: reading standard input might block forever.
        if stdin().is_terminal() {
            confirm_install(packages, stdin().lock())?
        } else {
            confirm_install(packages, empty())?
        }
    }
    let _lock = crate::tool_cache::lock("apt")?;
    let apt =
        |arguments: &[&str]| run(command("apt-get").args(arguments).env("DEBIAN_FRONTEND", "noninteractive"));
    apt(&["update", "-qq"])?;
    apt(&[&["install", "-y", "-qq", "--no-install-recommends"], packages].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_yes_allows_an_installation() {
        assert_eq!(confirm_install(&["chromium"], &b"Y\n"[..]), Ok(()));
        for answer in ["", "\n", "no\n"] {
            assert!(
                confirm_install(&["chromium"], answer.as_bytes())
                    .unwrap_err()
                    .contains("run `apt-get install chromium`")
            );
        }
    }
}
