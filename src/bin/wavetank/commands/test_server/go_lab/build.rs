//! Compiles a solution of the Go lab with Wavetank's test harness, in a temporary folder.

use crate::exit::{CliError, file_error};
use include_dir::{Dir, include_dir};
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::Path;
use std::process::{Command, Stdio};
use tempfile::TempDir;

static KIT: Dir = include_dir!("$CARGO_MANIFEST_DIR/crates/guest/kits/go");

/// The environment of `go`. It forbids downloads, and overrides settings meant for the student's own module.
const GO_SETTINGS: [(&str, &str); 6] = [
    ("GOPROXY", "off"),
    ("GOTOOLCHAIN", "local"),
    ("GOWORK", "off"),
    ("GO111MODULE", "on"),
    ("GOFLAGS", "-buildvcs=false"),
    ("CGO_ENABLED", "0"),
];

/// A compiled solution in a temporary folder, which is removed on drop.
pub struct CompiledGoSolution(TempDir);

impl CompiledGoSolution {
    pub fn build(solution: &Path) -> Result<CompiledGoSolution, CliError> {
        let no_room = |why| CliError::Message(format!("a temporary folder can't be written ({why})."));
        let folder = tempfile::Builder::new().prefix("wavetank-lab-").tempdir().map_err(no_room)?;
        let kit = folder.path().join("kit");
        std::fs::create_dir(&kit).and_then(|()| KIT.extract(&kit)).map_err(no_room)?;

        let solution = std::path::absolute(solution).map_err(|why| file_error(solution, why))?;
        let mut go = Command::new("go");
        go.args(["run", "-trimpath", "./cmd/build"]).arg(solution).arg(folder.path());
        let output = go.current_dir(kit).envs(GO_SETTINGS).stdin(Stdio::null()).output().map_err(|why| {
            CliError::Message(match why.kind() {
                ErrorKind::NotFound => {
                    "--lab needs Go 1.23 or later, but `go` is not on the PATH. See https://go.dev/dl.".into()
                }
                _ => format!("`go` can't be started ({why})."),
            })
        })?;

        if !output.status.success() {
            // `go run` adds a line with the builder's status.
            let text = String::from_utf8_lossy(&output.stderr);
            return Err(CliError::Message(
                text.trim_end().trim_end_matches("exit status 1").trim_end().into(),
            ));
        }
        Ok(CompiledGoSolution(folder))
    }

    /// Returns the path of the compiled server.
    pub fn program(&self) -> OsString {
        self.0.path().join(format!("server{}", std::env::consts::EXE_SUFFIX)).into()
    }
}
