//! Skips wasm-bindgen for a module that has not changed.
//!
//! Trunk runs it on every module after any edit, which is most of the wait for a message, a style or a lesson. So
//! Trunk gets a copy of xtask under that name, which calls the real program only when there is work.

use crate::repo_files;
use crate::subprocess::{TaskResult, run};
use std::env::{self, consts};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const NAME: &str = "wasm-bindgen";
/// The variable that tells the copy where the real program is.
pub const REAL: &str = "WAVETANK_BINDGEN";

/// Copies this program, and returns the folder to put on Trunk's PATH.
pub fn install() -> TaskResult<PathBuf> {
    let folder = repo_files::target_dir().join("bindgen-shim");
    let copy = folder.join(format!("{NAME}{}", consts::EXE_SUFFIX));
    // Another Trunk may be running the earlier copy.
    let partial = folder.join(std::process::id().to_string());
    fs::create_dir_all(&folder)
        .and_then(|()| fs::copy(env::current_exe()?, &partial))
        .and_then(|_| fs::rename(&partial, &copy))
        // Windows cannot replace a program that runs.
        .or_else(|error| if copy.is_file() { fs::remove_file(&partial) } else { Err(error) })
        .map_err(|error| format!("{} cannot be written: {error}.", copy.display()))?;
    Ok(folder)
}

/// The real program, if this process is the copy.
pub fn real_program() -> Option<PathBuf> {
    let is_copy = env::current_exe().ok()?.file_stem()? == NAME;
    if is_copy { env::var_os(REAL).map(PathBuf::from) } else { None }
}

/// Runs the real program, unless its outputs are still those of the same call on the same module.
pub fn run_if_changed(real: &Path, arguments: &[String]) -> TaskResult {
    let mut bindgen = Command::new(real);
    bindgen.args(arguments);
    let value = |name| arguments.iter().find_map(|argument| argument.strip_prefix(name));
    let input = arguments.iter().find(|argument| argument.ends_with(".wasm"));
    let (Some(input), Some(folder), Some(name)) = (input, value("--out-dir="), value("--out-name=")) else {
        return run(&mut bindgen);
    };

    let output = |ending| Path::new(folder).join(format!("{name}{ending}"));
    let describe = |file: &Path| fs::metadata(file).map(|about| (about.len(), about.modified().ok())).ok();
    // The input is described first, since Cargo may replace it while wasm-bindgen runs.
    let call = format!("{real:?} {arguments:?} {:?}", describe(Path::new(input)));
    let stamp = || format!("{call} {:?} {:?}", describe(&output(".js")), describe(&output("_bg.wasm")));

    if fs::read_to_string(output(".stamp")).is_ok_and(|earlier| earlier == stamp()) {
        return Ok(());
    }
    run(&mut bindgen)?;
    repo_files::write(&output(".stamp"), &stamp())
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn only_a_change_of_the_module_the_arguments_or_the_output_runs_it_again() {
        let folder = env::temp_dir().join(format!("wavetank-shim-{}", std::process::id()));
        let path = |name: &str| folder.join(name).display().to_string();
        let script = format!("cd '{}' && printf x >> calls && touch page_bg.wasm page.js", folder.display());
        let call = |flag: &str| {
            let out_dir = format!("--out-dir={}", path(""));
            let arguments = ["-c", &script, flag, &out_dir, "--out-name=page", &path("in.wasm")];
            run_if_changed(Path::new("sh"), &arguments.map(String::from)).unwrap();
            fs::read(path("calls")).unwrap().len()
        };

        repo_files::write(&folder.join("in.wasm"), "one").unwrap();
        assert_eq!([call("--web"), call("--web")], [1, 1]);
        fs::write(path("in.wasm"), "another").unwrap();
        assert_eq!([call("--web"), call("--web")], [2, 2]);
        assert_eq!(call("--node"), 3);
        fs::remove_file(path("page_bg.wasm")).unwrap();
        assert_eq!([call("--node"), call("--node")], [4, 4]);
        fs::remove_dir_all(&folder).unwrap();
    }
}
