//! The programs that build the page. Each is taken from the PATH if it has the right version there. Otherwise it is installed
//! below target/tools: prebuilt if possible, and else from source.

use crate::setup::{self, on_path, tool_version};
use crate::subprocess::{TaskResult, cargo, run, run_timed_step};
use crate::{repo_files, wasm_tool_versions};
use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

/// Trunk 0.22 needs a newer Rust than ours.
const TRUNK_VERSION: &str = "0.21.14";

/// Where installers put programs: cargo and conda, conda on Windows, and npm.
const PROGRAM_FOLDERS: [&str; 3] = ["bin", "Library/bin", "node_modules/.bin"];

#[derive(Clone, Copy, Debug)]
pub enum BuildTool {
    Trunk,
    WasmBindgen,
    WasmOpt,
}

impl BuildTool {
    /// Finds or installs the program, and returns its path.
    pub fn find_or_install(self) -> TaskResult<PathBuf> {
        let (name, version, sources): (_, _, &[_]) = match self {
            BuildTool::Trunk => {
                ("trunk", TRUNK_VERSION.into(), &[Conda("trunk"), Binstall("trunk"), TRUNK_SOURCE])
            }
            BuildTool::WasmBindgen => (
                "wasm-bindgen",
                wasm_tool_versions::read()?.wasm_bindgen,
                &[Binstall("wasm-bindgen-cli"), BINDGEN_SOURCE],
            ),
            BuildTool::WasmOpt => {
                ("wasm-opt", wasm_tool_versions::read()?.wasm_opt, &[Conda("binaryen"), Npm("binaryen")])
            }
        };
        let folder = repo_files::tools_dir().join(format!("{name}-{version}"));

        let _lock = setup::lock(name)?;
        if let Some(program) = find(name, &version, &folder) {
            return Ok(program);
        }
        for source in sources.iter().filter(|source| source.is_available()) {
            // An installer that failed may have left files that stop the next one.
            let _ = std::fs::remove_dir_all(&folder);
            if let Err(why) = source.install(&version, &folder) {
                eprintln!("xtask: {why}");
            }
            if let Some(program) = find(name, &version, &folder) {
                return Ok(program);
            }
        }
        Err(format!("{name} {version} could not be installed: put it on the PATH."))
    }
}

/// The PATH with these tools on it.
pub fn extend_path(tools: &[BuildTool]) -> TaskResult<OsString> {
    let mut folders: Vec<PathBuf> = env::split_paths(&env::var_os("PATH").unwrap_or_default()).collect();
    for tool in tools {
        let mut folder = tool.find_or_install()?;
        folder.pop();
        if folder.starts_with(repo_files::tools_dir()) {
            folders.insert(0, folder);
        }
    }
    env::join_paths(folders).map_err(|why| format!("the tools can't be put on the PATH: {why}."))
}

fn find(name: &str, version: &str, folder: &Path) -> Option<PathBuf> {
    let installed = PROGRAM_FOLDERS.map(|programs| folder.join(programs).join(name));
    let mut programs = [name.into()].into_iter().chain(installed).filter_map(|path| on_path(&path));
    programs.find(|program| tool_version(program).as_deref() == Some(version))
}

/// A way to install a tool, with the package's name in that registry.
enum ToolInstallMethod {
    Conda(&'static str),
    Binstall(&'static str),
    Npm(&'static str),
    Cargo { package: &'static str, about: &'static str, flags: &'static [&'static str] },
}

use ToolInstallMethod::{Binstall, Cargo, Conda, Npm};

const TRUNK_SOURCE: ToolInstallMethod = Cargo { package: "trunk", about: "4 minutes", flags: &["--locked"] };

/// Builds wasm-bindgen from source. It is not `--locked`, because its lock file names crates that some
/// registries have dropped. It runs after every edit, so the crates that parse WebAssembly are optimised.
const BINDGEN_SOURCE: ToolInstallMethod = Cargo {
    package: "wasm-bindgen-cli",
    about: "2 minutes",
    flags: &[
        "--bin=wasm-bindgen",
        "--bin=wasm-bindgen-test-runner",
        "--config=profile.release.package.walrus.opt-level=1",
        "--config=profile.release.package.wasmparser.opt-level=1",
    ],
};

impl ToolInstallMethod {
    fn is_available(&self) -> bool {
        match self {
            Conda(_) => on_path(Path::new("micromamba")).is_some(),
            Binstall(_) => on_path(Path::new("cargo-binstall")).is_some(),
            Npm(_) | Cargo { .. } => true,
        }
    }

    fn install(&self, version: &str, folder: &Path) -> TaskResult {
        match self {
            Conda(package) => setup::from_conda(folder, &[&format!("{package}={version}")]),
            Npm(package) => setup::from_npm(folder, package, version),
            Binstall(package) => run(cargo()
                .args(["binstall", "--no-confirm", "--strategies=crate-meta-data", "--root"])
                .arg(folder)
                .arg(format!("{package}@{version}"))),
            Cargo { package, about, flags } => {
                let what = format!("building {package} {version} into target/tools");
                run_timed_step(&what, about, || compile(&format!("{package}@{version}"), flags, folder))
            }
        }
    }
}

/// Compiles a tool quickly: unoptimised, and without the default features, which are for encrypted connections.
fn compile(package: &str, flags: &[&str], folder: &Path) -> TaskResult {
    run(cargo()
        .args(["install", "--quiet", "--no-default-features", package])
        .args(flags)
        .arg("--root")
        .arg(folder)
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "64")
        .env("CARGO_PROFILE_RELEASE_DEBUG", "false")
        .env_remove("CARGO_TARGET_DIR"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_on_the_path_is_taken_only_in_the_right_version() {
        let rustc = Path::new("rustc");
        let version = tool_version(rustc).unwrap();
        assert_eq!(find("rustc", &version, Path::new("nowhere")), on_path(rustc));
        assert_eq!(find("rustc", "0.1.0", Path::new("nowhere")), None);
    }
}
