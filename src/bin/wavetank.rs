//! The command line, which lives in `crates/cli`.

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    wavetank_cli::main()
}

/// Cargo builds every program before it runs the browser's tests.
#[cfg(target_arch = "wasm32")]
fn main() {}
