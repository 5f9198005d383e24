//! Checks that each relative link in the Markdown files points to an existing file and anchor.

use crate::repo_files;
use crate::subprocess::{TaskResult, command, output};
use std::path::Path;

/// Checks every Markdown file that git does not ignore, and reports its broken links.
pub fn check() -> TaskResult {
    let listed =
        output(command("git").args(["ls-files", "--cached", "--others", "--exclude-standard", "--", "*.md"]));
    let listed =
        listed.filter(|list| !list.is_empty()).ok_or("`git ls-files` has not listed the documents.")?;
    let mut dead = 0;
    // Skip lessons and the summary: their links refer to servers, rules and screens, and have their own checks.
    let is_lesson = |file: &str| {
        file.starts_with("static/") && file.contains("lessons/")
            || file.starts_with("static/summary/")
            || file.starts_with("docs/examples/")
            || file.starts_with("tests/stored/0.")
    };
    for file in listed.lines().filter(|file| !is_lesson(file)) {
        // Skip a file that was just deleted.
        let Ok(text) = repo_files::read(file) else { continue };
        for (line, link) in links_in(&text).filter(|(_, link)| !target_exists(file, link)) {
            eprintln!("{file}:{line}: {link} leads nowhere.");
            dead += 1;
        }
    }
    match dead {
        0 => Ok(()),
        n => {
            Err(format!("{n} links between documents lead nowhere: write what is missing, or mend the link."))
        }
    }
}

/// Returns a document's relative links with their line numbers, ignoring code.
fn links_in(text: &str) -> impl Iterator<Item = (usize, String)> {
    let mut in_code = false;
    let prose = (1..).zip(text.lines()).filter(move |(_, line)| {
        let fence = line.trim_start().starts_with("```");
        in_code ^= fence;
        !in_code && !fence
    });
    prose.flat_map(|(number, line)| {
        let line: String = line.split('`').step_by(2).collect();
        let targets = line.split("](").skip(1).filter_map(|rest| rest.split_once(')'));
        let links = targets.map(|(link, _)| link.to_string()).filter(|link| !link.contains("://"));
        links.map(|link| (number, link)).collect::<Vec<_>>()
    })
}

fn target_exists(from: &str, link: &str) -> bool {
    // The manual is published one folder below the page. crates/page/src/shell/tests/manual_links.rs opens these.
    if link.starts_with("../?") || link.starts_with("../#") {
        return Path::new(from).parent() == Some(Path::new("docs"));
    }
    let (path, place) = link.split_once('#').map_or((link, None), |(path, place)| (path, Some(place)));
    let path = match path {
        "" => Path::new(from).to_path_buf(),
        path => Path::new(from).with_file_name("").join(path),
    };
    let has = |place| repo_files::read(&path).is_ok_and(|text| has_anchor(&text, place));
    repo_files::root().join(&path).exists() && place.is_none_or(has)
}

/// Whether a document has an anchor of that name, or a heading that GitHub gives that name.
fn has_anchor(text: &str, place: &str) -> bool {
    let name = |heading: &str| -> String {
        let kept =
            heading.trim().chars().filter(|letter| letter.is_alphanumeric() || " -_".contains(*letter));
        kept.collect::<String>().to_lowercase().replace(' ', "-")
    };
    let is_heading = |line: &str| line.starts_with('#') && name(line.trim_start_matches('#')) == place;
    text.contains(&format!("id=\"{place}\"")) || text.lines().any(is_heading)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_are_found_but_not_in_code() {
        let text =
            "[`a`](a.md) and [b](b.md#c)\n```\n[no](no.md)\n```\n`[no](no.md)` [web](https://example.org/)";
        let found: Vec<_> = links_in(text).collect();
        assert_eq!(found, [(1, "a.md".to_string()), (1, "b.md#c".to_string())]);
    }

    #[test]
    fn a_link_leads_to_a_file_and_to_a_place_in_it() {
        let table = [
            ("README.md", "ARCHITECTURE.md", true),
            ("README.md", "ARCHITECTURE.md#six-ideas", true),
            ("README.md", "ARCHITECTURE.md#where-nothing-is", false),
            ("crates/raft/README.md", "../../ARCHITECTURE.md", true),
            ("crates/raft/README.md", "ARCHITECTURE.md", false),
            ("README.md", "#nothing", false),
            ("docs/page.md", "../", true),
            ("docs/page.md", "../?show=figure-8", true),
            ("docs/page.md", "?show=figure-8", false),
            ("README.md", "../?show=figure-8", false),
        ];
        for (from, link, leads) in table {
            assert_eq!(target_exists(from, link), leads, "{from}: {link}");
        }
        assert!(
            has_anchor("<a id=\"x\"></a>", "x") && has_anchor("## What `a` is, for B\n", "what-a-is-for-b")
        );
    }
}
