//! Rust programs written against a release still compile and run.

#![warn(clippy::all)]

mod paths;
mod paths_5460f26;

use std::process::Command;

#[test]
fn the_client_of_53864b0_passes() {
    let data = concat!(env!("CARGO_MANIFEST_DIR"), "/53864b0/data");
    let output = Command::new(env!("CARGO_BIN_EXE_client-53864b0")).arg(data).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    assert_eq!(String::from_utf8_lossy(&output.stdout).trim(), "7/7");
}
