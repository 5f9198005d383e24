//! Builds the manual in docs/.

use crate::subprocess::{TaskResult, command, run};
use crate::wasm_build_tools::BuildTool;
use crate::{repo_files, setup};

/// `cargo xtask manual`: replaces the manual of a built site.
pub fn rebuild(site: &str) -> TaskResult {
    if !is_site(site) {
        return Err(format!("{site} is no built site: name one, as in `--out dist`."));
    }
    build(site)
}

/// Writes manual/ and formats.md into a folder.
pub fn build(site: &str) -> TaskResult {
    setup::node_modules(".")?;
    let mdbook = BuildTool::MdBook.find_or_install()?;
    run(command("node").arg("tools/site/manual.mjs").arg(mdbook).arg(site))
}

/// The build replaces a folder's manual/, so it must not take any other folder for a site.
fn is_site(folder: &str) -> bool {
    ["index.html", "offline.js"].iter().all(|file| repo_files::root().join(folder).join(file).is_file())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sources_are_no_site() {
        assert!(!is_site(".") && !is_site("static"));
    }
}
