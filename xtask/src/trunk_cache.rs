//! Trunk's own cache, into which it downloads the makers' builds of wasm-bindgen and wasm-opt.

use crate::setup::tool_version;
use crate::subprocess::{TaskResult, command, run_timed_step};
use crate::{repo_files, tool_cache};
use std::env::{self, consts};
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A project that builds in a second, and needs both tools. wasm-bindgen accepts a module without its crate only if
/// the list of target features is stripped.
const EMPTY_PROJECT: [(&str, &str); 3] = [
    (
        "Cargo.toml",
        "[package]\nname = \"empty\"\nedition = \"2024\"\n[workspace]\n[profile.release]\nstrip = true\n",
    ),
    ("src/main.rs", "fn main() {}\n"),
    (
        "index.html",
        r#"<html><head><link data-trunk rel="rust" data-wasm-opt="1"></head><body></body></html>"#,
    ),
];

/// Where Trunk keeps a program. `None` if it downloads no program of that name.
pub fn locate(name: &str, version: &str) -> Option<PathBuf> {
    let own = match consts::OS {
        "windows" => "trunkrs/trunk/cache",
        "macos" => "dev.trunkrs.trunk",
        _ => "trunk",
    };
    let folder = match name {
        "wasm-bindgen" => format!("{name}-{version}"),
        "wasm-opt" => format!("{name}-version_{version}/bin"),
        _ => return None,
    };
    Some(tool_cache::user_cache()?.join(own).join(folder).join(format!("{name}{}", consts::EXE_SUFFIX)))
}

/// Creates a command that runs Trunk.
pub fn trunk_command(program: &Path, verb: &str, is_release: bool) -> Command {
    let mut trunk = command(program);
    trunk.args([verb, "--skip-version-check"]).args(is_release.then_some("--release"));
    // Trunk accepts only `true` and `false` for `NO_COLOR`, whose usual value is 1.
    if env::var_os("NO_COLOR").is_some() {
        trunk.env("NO_COLOR", "true");
    }
    trunk
}

/// Has Trunk download a tool. It has no command for that, and in our build it would try only after minutes of
/// compiling. So it builds an empty project in `scratch`, with `path` as its PATH.
pub fn download(trunk: &Path, name: &str, version: &str, scratch: &Path, path: &OsStr) -> TaskResult {
    for (file, text) in EMPTY_PROJECT {
        repo_files::write(&scratch.join(file), text)?;
    }
    let ours = repo_files::read("Trunk.toml")?;
    let (_, versions) = ours.split_once("[tools]").ok_or("Trunk.toml has no [tools].")?;
    repo_files::write(&scratch.join("Trunk.toml"), &format!("[tools]{versions}"))?;

    let mut build = trunk_command(trunk, "build", name == "wasm-opt");
    build.current_dir(scratch).env("PATH", path).env_remove("CARGO_TARGET_DIR");
    let result = run_timed_step(
        &format!("letting Trunk download {name} {version}"),
        "10 seconds, or minutes if GitHub does not answer",
        || {
            let output = build.output().map_err(|error| format!("Trunk cannot be started: {error}."))?;
            // What becomes of the empty project does not matter.
            if locate(name, version).is_some_and(|program| works(&program, version)) {
                return Ok(());
            }
            // Trunk logs to standard output, and ends with the deepest cause.
            let log = String::from_utf8_lossy(&output.stderr) + String::from_utf8_lossy(&output.stdout);
            let last = log.trim().lines().last().unwrap_or_default();
            let cause = last.split_once(": ").map_or(last, |(_, cause)| cause);
            Err(format!("Trunk could not download {name}: {cause}."))
        },
    );
    let _ = fs::remove_dir_all(scratch);
    result
}

/// Copies a program to where Trunk would download it, unless a working one is there.
pub fn supply(program: &Path, name: &str, version: &str) -> TaskResult {
    let Some(place) = locate(name, version).filter(|place| !works(place, version)) else { return Ok(()) };
    // Another Trunk must never find half a file.
    let partial = place.with_extension("partial");
    fs::create_dir_all(place.parent().unwrap_or(&place))
        .and_then(|()| fs::copy(program, &partial))
        .and_then(|_| fs::rename(&partial, &place))
        .map_err(|error| format!("{} cannot be written: {error}.", place.display()))
}

/// A download may have been interrupted, or be for another system.
fn works(program: &Path, version: &str) -> bool {
    tool_version(program).as_deref() == Some(version)
}
