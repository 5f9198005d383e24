//! Setting up the tools that are missing. System packages are left to `browser`.
//!
//! A tool that is there in the right version is used; else it goes to target/tools/, in a folder
//! named after its version. Nothing outside is upgraded or replaced.

use crate::run::{Outcome, cargo, command, npm, output, run, step};
use crate::{project, versions};
use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The target of the page.
pub const WASM: &str = "wasm32-unknown-unknown";

/// What every build for the browser gets: the target, and not the command line, which is a default feature.
pub const FOR_WASM: [&str; 3] = ["--target", WASM, "--no-default-features"];

/// Where the scripts of *Write your own* are bundled, as index.html names it.
pub const SCRIPTS: &str = "target/write";

/// Lighthouse, the newest that runs on Node 20.
const LIGHTHOUSE: &str = "12.8.2";

/// What makes scripts and styles small, from npm.
const ESBUILD: &str = "0.28.2";

/// Folders to put before PATH, so that every program finds the right tools.
#[derive(Clone, Debug, Default)]
pub struct Tools {
    folders: Vec<PathBuf>,
}

impl Tools {
    /// PATH with the project's own tools first.
    pub fn path(&self) -> OsString {
        let usual = env::var_os("PATH").unwrap_or_default();
        let folders = self.folders.iter().cloned().chain(env::split_paths(&usual));
        env::join_paths(folders).unwrap_or(usual)
    }

    /// The full path of a tool that was set up.
    pub fn find(&self, name: &str) -> Outcome<PathBuf> {
        find(name, &self.folders).ok_or_else(|| {
            format!("`{name}` was set up but is not there: remove target/tools and try again.")
        })
    }
}

/// Makes a build write nothing of where crates lie on this machine into what it builds for the browser.
/// Flags that somebody has set in RUSTFLAGS stand. `more` are further flags.
pub fn nameless<'a>(build: &'a mut Command, more: &str) -> &'a mut Command {
    let flags = format!("{} {more}", unnamed(&crates()));
    build.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", flags.trim())
}

/// The folders in which cargo keeps the crates that it has fetched.
fn crates() -> Vec<PathBuf> {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| env::home_dir().map(|home| home.join(".cargo"))).unwrap_or_default();
    let registries = fs::read_dir(home.join("registry").join("src")).into_iter().flatten();
    registries.filter_map(|registry| Some(registry.ok()?.path())).collect()
}

/// Flags for rustc that cut these folders off the paths of files. A folder with a space can't be told.
fn unnamed(folders: &[PathBuf]) -> String {
    let folders = folders.iter().map(|folder| folder.display().to_string());
    let told = folders.filter(|folder| !folder.contains(char::is_whitespace));
    told.map(|folder| format!("--remap-path-prefix={folder}=crates")).collect::<Vec<_>>().join(" ")
}

/// Sets up what building the optimised page needs.
pub fn site() -> Outcome<Tools> {
    let mut tools = package()?;
    esbuild(&mut tools)?;
    Ok(tools)
}

/// Sets up what building the package for JavaScript needs.
pub fn package() -> Outcome<Tools> {
    let mut tools = wasm_bindgen()?;
    wasm_opt(&mut tools, &versions::read()?.wasm_opt)?;
    Ok(tools)
}

/// Sets up what any wasm for a browser needs, its tests among them: wasm-bindgen in the version
/// that the project's files agree on.
pub fn wasm_bindgen() -> Outcome<Tools> {
    wasm_target()?;
    // cargo brings Cargo.lock, which names that version, up to date when it fetches.
    fetch()?;
    let version = versions::read()?.wasm_bindgen;
    let mut tools = Tools::default();
    if tool_version(Path::new("wasm-bindgen")).is_some_and(|found| found == version) {
        return Ok(tools);
    }
    let folder = project::tools().join(format!("wasm-bindgen-{version}"));
    let bin = folder.join("bin");
    if tool_version(&bin.join("wasm-bindgen")).is_none() {
        step(&format!("building wasm-bindgen {version} into target/tools"), "2 minutes", || {
            let mut install = cargo();
            // Without `--locked`: its lock file names crates that are not in every registry any more. Without
            // encryption: the only connection that it opens is to a browser on this machine.
            install.args([
                "install",
                "--quiet",
                "--no-default-features",
                &format!("wasm-bindgen-cli@{version}"),
            ]);
            install.args(["--bin", "wasm-bindgen", "--bin", "wasm-bindgen-test-runner", "--root"]);
            run(quick(install.arg(&folder)))
        })?;
    }
    tools.folders.push(bin);
    Ok(tools)
}

/// Rust's own parts for the target, by rustup.
pub fn wasm_target() -> Outcome {
    let folder = output(command("rustc").args(["--print", "target-libdir", "--target", WASM]));
    if folder.is_some_and(|folder| Path::new(&folder).exists()) {
        return Ok(());
    }
    step("adding Rust's parts for wasm32", "20 seconds", || {
        run(command("rustup").args(["target", "add", WASM])).map_err(|_| {
            format!("the target {WASM} is missing and rustup could not add it: install it with your Rust.")
        })
    })
}

/// rustfmt and clippy, by rustup.
pub fn components() -> Outcome {
    for (tool, component) in [("fmt", "rustfmt"), ("clippy", "clippy")] {
        if output(cargo().args([tool, "--version"])).is_none() {
            step(&format!("adding {component}"), "20 seconds", || {
                run(command("rustup").args(["component", "add", component]))
            })?;
        }
    }
    Ok(())
}

/// The crates of Cargo.lock.
fn fetch() -> Outcome {
    let mut offline = cargo();
    let there = offline.args(["fetch", "--quiet", "--offline", "--locked"]);
    if output(there).is_some() {
        return Ok(());
    }
    step("fetching the crates of Cargo.lock", "30 seconds", || run(cargo().args(["fetch", "--quiet"])))
}

/// Builds wasm-bindgen quickly. Only the crates that read the module are optimised: it runs after every edit.
fn quick(install: &mut Command) -> &mut Command {
    install
        .args(
            ["walrus", "wasmparser"]
                .map(|name| format!("--config=profile.release.package.{name}.opt-level=1")),
        )
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "64")
        .env("CARGO_PROFILE_RELEASE_DEBUG", "false")
        .env_remove("CARGO_TARGET_DIR")
}

/// Binaryen's optimiser.
fn wasm_opt(tools: &mut Tools, version: &str) -> Outcome {
    npm_tool(tools, "binaryen", "wasm-opt", version)
}

/// What makes scripts and styles small.
fn esbuild(tools: &mut Tools) -> Outcome {
    npm_tool(tools, "esbuild", "esbuild", ESBUILD)
}

/// Finds a program in this very version, or installs it from npm.
fn npm_tool(tools: &mut Tools, package: &str, program: &str, version: &str) -> Outcome {
    if tool_version(Path::new(program)).is_some_and(|found| found == version) {
        return Ok(());
    }
    let folder = project::tools().join(format!("{program}-{version}"));
    let bin = folder.join("node_modules").join(".bin");
    if tool_version(&bin.join(program)).is_none() {
        from_npm(&folder, package, version)?;
    }
    tools.folders.push(bin);
    Ok(())
}

/// Installs a package from npm into a folder.
fn from_npm(folder: &Path, package: &str, version: &str) -> Outcome {
    node()?;
    step(&format!("installing {package} {version} into target/tools"), "20 seconds", || {
        fs::create_dir_all(folder)
            .map_err(|error| format!("{} cannot be made: {error}.", folder.display()))?;
        let mut install = npm();
        install.args(["install", "--no-save", "--no-audit", "--no-fund", "--loglevel=error"]);
        run(install.arg("--prefix").arg(folder).arg(format!("{package}@{version}")))
    })
}

/// Lighthouse, from npm, as a script for Node. Only measurements need it.
pub fn lighthouse() -> Outcome<PathBuf> {
    let folder = project::tools().join(format!("lighthouse-{LIGHTHOUSE}"));
    let script = folder.join("node_modules/lighthouse/cli/index.js");
    if !script.is_file() {
        from_npm(&folder, "lighthouse", LIGHTHOUSE)?;
    }
    Ok(script)
}

/// Node, which only its owner may install.
pub fn node() -> Outcome {
    let version = output(command("node").arg("--version")).unwrap_or_default();
    let major = version.trim_start_matches('v').split('.').next().and_then(|number| number.parse().ok());
    match major {
        Some(20u32..) => Ok(()),
        Some(_) => Err(format!("Node {version} is too old: install Node 20 or newer.")),
        None => Err("Node is missing: install Node 20 or newer, with npm.".into()),
    }
}

/// Python, which the tests of `wavetank test` and the checks of its kit need.
pub fn python() -> Outcome {
    let is_there = || {
        output(command("python3").args(["-c", "import sys, ensurepip; assert sys.version_info >= (3, 9)"]))
            .is_some()
    };
    if !is_there() && crate::browser::may_install() {
        crate::browser::install(&["python3-venv"])?;
    }
    if is_there() {
        Ok(())
    } else {
        Err("Python is missing: install Python 3.9 or newer as `python3`, with venv.".into())
    }
}

/// A program from PyPI, in an environment of its own below target/tools/.
pub fn from_pypi(name: &str, version: &str) -> Outcome<PathBuf> {
    let folder = project::tools().join(format!("{name}-{version}"));
    let programs = folder.join(if cfg!(windows) { "Scripts" } else { "bin" });
    if on_path(&programs.join(name)).is_none() {
        python()?;
        step(&format!("installing {name} into target/tools"), "20 seconds", || {
            run(command("python3").args(["-m", "venv"]).arg(&folder))?;
            run(command(programs.join("pip")).args(["install", "--quiet", &format!("{name}=={version}")]))
        })?;
    }
    Ok(programs.join(name))
}

/// Installs what a folder needs from npm, as its lock file says.
pub fn node_modules(name: &str) -> Outcome {
    node()?;
    let folder = project::root().join(name);
    let lock = project::read(folder.join("package-lock.json"))?;
    // What was installed is noted beside it, so that a second run has nothing to do.
    let note = folder.join("node_modules").join(".installed-lock.json");
    if fs::read_to_string(&note).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    step(&format!("installing {name}/node_modules"), "10 seconds", || {
        let mut install = npm();
        install.args(["ci", "--no-audit", "--no-fund", "--loglevel=error"]);
        // The root's `prepare` script would build the whole package.
        install.args((name == ".").then_some("--ignore-scripts"));
        run(install.current_dir(&folder))?;
        project::write(&note, &lock)
    })
}

/// Bundles the scripts of *Write your own* with their libraries, into the folder that index.html names.
pub fn scripts() -> Outcome {
    node_modules(".")?;
    run(command("node").args(["static/write/build.mjs", SCRIPTS]))
}

/// The version that a tool tells: the first word of `name --version` that starts with a digit.
pub fn tool_version(program: &Path) -> Option<String> {
    let program = on_path(program)?;
    version_in(&output(command(program).arg("--version"))?)
}

fn version_in(text: &str) -> Option<String> {
    text.split_whitespace().find(|word| word.starts_with(|c: char| c.is_ascii_digit())).map(str::to_string)
}

/// The full path of a program: itself if it has a folder, else the first on PATH.
pub fn on_path(program: &Path) -> Option<PathBuf> {
    let usual = env::var_os("PATH").unwrap_or_default();
    if program.components().count() > 1 {
        return with_endings(program).find(|path| path.is_file());
    }
    find(&program.to_string_lossy(), &env::split_paths(&usual).collect::<Vec<_>>())
}

/// The Go kit, which is a module of its own.
pub const GO_KIT: &str = "crates/guest/kits/go";

/// The folder with `go` and `gofmt`: those on the PATH, or else conda-forge's.
pub fn go() -> Outcome<PathBuf> {
    let installed = on_path(Path::new("go")).filter(|_| on_path(Path::new("gofmt")).is_some());
    match installed.as_deref().and_then(Path::parent) {
        Some(folder) => Ok(folder.into()),
        None => conda("go", &["go-nocgo=1.26"])
            .map(|folder| folder.join("bin"))
            .map_err(|why| format!("install Go 1.23 or later, or else: {why}")),
    }
}

/// Lets a command and its children find Go.
pub fn add_go(command: &mut Command) -> Outcome<&mut Command> {
    let usual = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths([go()?].into_iter().chain(env::split_paths(&usual)));
    Ok(command.env("PATH", path.map_err(|why| format!("Go's folder can't be put on the PATH: {why}."))?))
}

/// A Go command in one of the project's modules. With `-trimpath`, it shares what `--lab` has compiled.
pub fn go_command(verb: &str, module: &str) -> Outcome<Command> {
    let mut go = command(go()?.join("go"));
    go.args([verb, "-trimpath", "./..."]).current_dir(project::root().join(module)).env("CGO_ENABLED", "0");
    add_go(&mut go)?;
    Ok(go)
}

/// A folder below target/tools/ with packages of conda-forge, whose programs are in its `bin`.
pub fn conda(name: &str, packages: &[&str]) -> Outcome<PathBuf> {
    let folder = project::tools().join(name);
    if folder.join("conda-meta").exists() {
        return Ok(folder);
    }
    let packages_told = packages.join(" and ");
    if on_path(Path::new("micromamba")).is_none() {
        return Err(format!("install micromamba, which brings {packages_told}, and try again."));
    }
    step(&format!("installing {packages_told} into target/tools"), "20 seconds", || {
        let mut install = command("micromamba");
        install.args(["create", "--yes", "--quiet", "-c", "conda-forge", "-p"]);
        run(install.arg(&folder).args(packages))
    })?;
    Ok(folder)
}

/// The first file `name` in `folders`, then on PATH.
fn find(name: &str, folders: &[PathBuf]) -> Option<PathBuf> {
    let usual = env::var_os("PATH").unwrap_or_default();
    let mut all = folders.iter().cloned().chain(env::split_paths(&usual));
    all.find_map(|folder| with_endings(&folder.join(name)).find(|path| path.is_file()))
}

/// The files that a program may be. On Windows, npm puts a shell script beside the `.cmd`, which can't be run.
fn with_endings(program: &Path) -> impl Iterator<Item = PathBuf> {
    let endings: &[&str] = if cfg!(windows) { &[".exe", ".cmd", ""] } else { &[""] };
    endings.iter().map(move |ending| {
        let mut path = program.as_os_str().to_owned();
        path.push(ending);
        PathBuf::from(path)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folders_of_crates_are_cut_off() {
        let folders = ["/a/b", "/with space/c", "/d"].map(PathBuf::from);
        assert_eq!(unnamed(&folders), "--remap-path-prefix=/a/b=crates --remap-path-prefix=/d=crates");
        assert_eq!(unnamed(&[]), "");
    }

    #[test]
    fn a_tools_version_is_read_from_what_it_prints() {
        let cases = [
            ("Chromium 156.0.8078.79 built on Debian", Some("156.0.8078.79")),
            ("wasm-bindgen 0.2.130", Some("0.2.130")),
            ("wasm-opt version 132 (version_132)", Some("132")),
            ("no version here", None),
        ];
        for (text, expected) in cases {
            assert_eq!(version_in(text).as_deref(), expected, "{text}");
        }
    }
}
