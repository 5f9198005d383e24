//! Decides where the English messages come from. Built in, they make every crate stale when a word changes.

use std::env;
// Cargo.toml names it only to choose its features.
use syn as _;

fn main() {
    println!("cargo::rerun-if-env-changed=WAVETANK_ENGLISH");
    println!(r#"cargo::rustc-check-cfg=cfg(english, values("built_in", "files", "none"))"#);
    println!(r#"cargo::rustc-cfg=english="{}""#, choose_source());
}

fn choose_source() -> &'static str {
    let is_external = env::var_os("CARGO_FEATURE_EXTERNAL_CATALOG").is_some();
    // Only this repository sets the variable, in .cargo/config.toml.
    let has_folder = env::var_os("WAVETANK_ENGLISH").is_some();
    let is_debug = env::var("PROFILE").is_ok_and(|profile| profile == "debug");
    let is_native = env::var("HOST") == env::var("TARGET");

    if is_external {
        "none"
    } else if has_folder && is_debug && is_native {
        "files"
    } else {
        "built_in"
    }
}
