//! The folder in the user's cache where tools are installed. All clones share it, and `cargo clean` leaves it alone.

use crate::repo_files;
use crate::subprocess::TaskResult;
use std::env;
use std::fs::{self, File, TryLockError};
use std::path::{Path, PathBuf};

/// A tool's folder has this file once its installation has ended.
const COMPLETE: &str = ".installed";

/// The system's folder for the user's caches.
pub fn user_cache() -> Option<PathBuf> {
    let from_variable = |name| env::var_os(name).map(PathBuf::from).filter(|path| path.is_absolute());
    match env::consts::OS {
        "windows" => from_variable("LOCALAPPDATA"),
        "macos" => Some(env::home_dir()?.join("Library/Caches")),
        _ => from_variable("XDG_CACHE_HOME").or_else(|| Some(env::home_dir()?.join(".cache"))),
    }
}

/// The folder of all tools. A user without a cache to write to gets one inside the clone.
pub fn folder() -> PathBuf {
    let shared = user_cache().map(|cache| cache.join("wavetank"));
    let usable = shared.filter(|folder| {
        fs::create_dir_all(folder).and_then(|()| File::create(folder.join(".writable"))).is_ok()
    });
    usable.unwrap_or_else(|| repo_files::root().join("target/tools"))
}

/// Makes other `cargo xtask` commands wait, until the result is dropped, before they install the same thing.
pub fn lock(name: &str) -> TaskResult<File> {
    lock_in(&folder(), name)
}

fn lock_in(cache: &Path, name: &str) -> TaskResult<File> {
    let path = cache.join(format!("{name}.lock"));
    let cannot = |error| format!("{} cannot be locked: {error}.", path.display());
    let file = fs::create_dir_all(cache).and_then(|()| File::create(&path)).map_err(cannot)?;
    match file.try_lock() {
        Ok(()) => {}
        Err(TryLockError::WouldBlock) => {
            println!("xtask: waiting for another command, which sets up {name} …");
            file.lock().map_err(cannot)?;
        }
        Err(TryLockError::Error(error)) => return Err(cannot(error)),
    }
    Ok(file)
}

/// Returns a tool's folder, which `install` fills the first time. `name` has to change with the tool's version.
pub fn install_once(name: &str, install: impl FnOnce(&Path) -> TaskResult) -> TaskResult<PathBuf> {
    install_once_in(&folder(), name, install)
}

fn install_once_in(
    cache: &Path,
    name: &str,
    install: impl FnOnce(&Path) -> TaskResult,
) -> TaskResult<PathBuf> {
    let _lock = lock_in(cache, name)?;
    let folder = cache.join(name);
    if !folder.join(COMPLETE).exists() {
        // An interrupted installation may have left files.
        let _ = fs::remove_dir_all(&folder);
        install(&folder)?;
        repo_files::write(&folder.join(COMPLETE), "")?;
    }
    Ok(folder)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tool_is_installed_once_unless_that_was_interrupted() {
        let cache = env::temp_dir().join(format!("wavetank-tools-{}", std::process::id()));
        let interrupted = install_once_in(&cache, "tool-1", |folder| {
            repo_files::write(&folder.join("half"), "")?;
            Err("interrupted.".into())
        });
        assert!(interrupted.is_err());

        let folder = install_once_in(&cache, "tool-1", |folder| repo_files::write(&folder.join("whole"), ""));
        let folder = folder.unwrap();
        assert!(folder.join("whole").exists() && !folder.join("half").exists());
        assert_eq!(install_once_in(&cache, "tool-1", |_| panic!("installed again")), Ok(folder));
        fs::remove_dir_all(cache).unwrap();
    }
}
