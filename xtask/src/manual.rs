//! The manual in docs/: its build, and the bound on its length.

use crate::options::TaskArguments;
use crate::subprocess::{TaskResult, command, run};
use crate::wasm_build_tools::BuildTool;
use crate::{repo_files, setup};

const WORDS_MAX: usize = 37_000;

/// `cargo xtask manual`: writes manual/ and formats.md into a site, or into the folder that index.html copies.
pub fn build(options: &TaskArguments) -> TaskResult {
    let site = match options.value("--out") {
        None => "target/manual",
        Some(folder) if is_site(folder) => folder,
        Some(folder) => return Err(format!("{folder} is no built site: give one, such as target/site.")),
    };
    setup::node_modules(".")?;
    let mdbook = BuildTool::MdBook.find_or_install()?;
    run(command("node").arg("tools/site/manual.mjs").arg(mdbook).arg(site))
}

/// The build replaces a folder's manual/, so it must not take any other folder for a site.
fn is_site(folder: &str) -> bool {
    ["index.html", "offline.js"].iter().all(|file| repo_files::root().join(folder).join(file).is_file())
}

/// Checks that the pages have at most [`WORDS_MAX`] words outside their generated parts.
pub fn check_length() -> TaskResult {
    let mut words = 0;
    for page in repo_files::files_in(&repo_files::root().join("docs"), ".md") {
        words += count_written_words(&repo_files::read(page)?);
    }
    if words > WORDS_MAX {
        return Err(format!(
            "docs/ has {words} written words, and may have {WORDS_MAX}: leave out what the help or a schema says."
        ));
    }
    Ok(())
}

fn count_written_words(page: &str) -> usize {
    let mut written = String::new();
    let mut rest = page;
    while let Some((before, generated)) = rest.split_once("<!-- generated")
        && let Some((_, after)) = generated.split_once("<!-- end -->")
    {
        written.push_str(before);
        rest = after;
    }
    (written + rest).split_whitespace().count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sources_are_no_site() {
        assert!(!is_site(".") && !is_site("static"));
    }

    #[test]
    fn a_generated_part_counts_only_if_it_has_no_end() {
        let part = "<!-- generated: table -->\n| a | b |\n<!-- end -->";
        assert_eq!(count_written_words(&format!("one\n{part}\ntwo\n{part}\nthree")), 3);
        assert_eq!(count_written_words("one <!-- generated: table --> six"), 6);
    }
}
