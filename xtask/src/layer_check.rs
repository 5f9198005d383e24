//! Within a crate, a layer imports only from the layers below it. Cargo orders the crates.

use crate::imports::{imports, module_of};
use crate::repo_files;
use crate::rust_tokenizer::tokens;
use crate::subprocess::TaskResult;
use std::path::Path;

/// Crates that consist of layers, each with its layers from the bottom up.
const LAYERS: [(&str, &str); 4] = [
    ("base", "collections i18n json spelling stored_as"),
    ("explain", "account layout sentences why_questions story"),
    ("interop", "import export"),
    (PAGE, "browser labels state runs jobs widgets commands picture panels export screens shell"),
];

const PAGE: &str = "page";

/// Reads every source file, and reports the imports from a higher layer.
pub fn check() -> TaskResult {
    let sources = repo_files::sources()?;
    for (parent, layers) in LAYERS {
        for layer in layers.split(' ').map(|layer| format!("{parent}::{layer}")) {
            if !sources.iter().any(|(path, _)| module_of(path).join("::") == layer) {
                return Err(format!("there is no layer `{layer}`: update xtask/src/layer_check.rs."));
            }
        }
    }
    let breaches: Vec<String> = sources.iter().flat_map(|(path, text)| breaches_in(path, text)).collect();
    breaches.iter().for_each(|breach| eprintln!("{breach}"));
    match breaches.len() {
        0 => Ok(()),
        n => Err(format!("{n} imports point upwards: move what is shared to a lower layer.")),
    }
}

/// Returns a file's imports from higher layers, each as `file:line: explanation`.
fn breaches_in(path: &Path, source: &str) -> Vec<String> {
    let module = module_of(path);
    let tokens = tokens(source);
    let upward = imports(&tokens, &module, &[])
        .into_iter()
        .filter_map(|(line, import)| Some((line, explain_forbidden_import(&module, &import)?)));

    let mut breaches: Vec<String> =
        upward.map(|(line, sentence)| format!("{}:{line}: {sentence}", path.display())).collect();
    // Report a line only once, even if it names a layer twice.
    breaches.dedup();
    breaches
}

/// Why `module` may not import `path`, or `None` if it may.
fn explain_forbidden_import(module: &[String], path: &[String]) -> Option<String> {
    LAYERS.iter().find_map(|(parent, layers)| {
        let prefix: Vec<String> = parent.split("::").map(String::from).collect();
        // The parent's own file is above all of its layers.
        let own = module.strip_prefix(&prefix[..])?.first()?;
        let name = path.strip_prefix(&prefix[..])?.first().map_or("*", String::as_str);
        let height = |layer: &str| layers.split(' ').position(|other| other == layer);
        match (height(own), height(name)) {
            (None, _) => {
                Some(format!("`{own}` is no layer of `{parent}`: add it to xtask/src/layer_check.rs."))
            }
            (Some(here), Some(there)) => {
                (there > here).then(|| format!("`{own}` imports from `{name}`, which is not below it."))
            }
            (Some(_), None) => Some(format!("`{own}` names `{parent}::{name}`: name it by its layer.")),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the check's messages for `source` in the file `path`, without their locations.
    fn breach_messages(path: &str, source: &str) -> Vec<String> {
        breaches_in(Path::new(path), source)
            .into_iter()
            .map(|breach| breach.splitn(3, ':').nth(2).unwrap().trim().to_string())
            .collect()
    }

    #[test]
    fn an_import_from_above_is_named_with_file_and_line() {
        let source = "//! The store.\nuse wavetank_raft::Term;\nuse crate::layout::World;\n";
        assert_eq!(
            breaches_in(Path::new("crates/explain/src/account/store.rs"), source),
            [
                "crates/explain/src/account/store.rs:3: `account` imports from `layout`, which is not below it."
            ]
        );
    }

    /// Each case has a file of the crate `explain`, its source, and the expected number of forbidden imports.
    #[test]
    fn every_way_to_write_a_path_is_followed() {
        let cases = [
            ("account.rs", "use wavetank_raft::Index;", 0),
            ("account.rs", "use crate::layout::World;", 1),
            ("layout.rs", "use crate::{account::Store};", 0),
            ("layout.rs", "use crate::{account::Store, sentences::{Check, Goal as G}};", 1),
            ("layout/network.rs", "use crate::{sentences, account, story};", 2),
            ("sentences.rs", "fn f() -> crate::story::Run { crate::story::Run::new() }", 1),
            ("layout.rs", "use crate::sentences as checks;", 1),
            // Relative paths.
            ("account/store.rs", "use super::Op;", 0),
            ("account/store.rs", "use super::super::layout::World;", 1),
            ("account.rs", "use super::layout;", 1),
            ("account/store/segment.rs", "use super::super::Op;", 0),
            ("account.rs", "use self::sessions::Session;", 0),
            ("account/store.rs", "mod tests { use super::*; use super::super::Op; }", 0),
            ("account/store.rs", "mod tests { use super::super::super::layout::World; }", 1),
            ("account/store.rs", "mod a { fn f() {} } use super::super::layout;", 1),
            // In macros, and through a glob.
            ("account.rs", "macro_rules! m { () => { $crate::layout::now() } }", 1),
            ("account.rs", "use crate::*;", 1),
            ("account.rs", "use super::*;", 1),
            // Comments, strings, visibilities and other crates' paths are not imports.
            (
                "account.rs",
                "// use crate::layout;\n/* crate::layout */ const A: &str = \"crate::layout\";",
                0,
            ),
            ("account.rs", "pub(crate) fn f() {} pub(in crate::account) fn g() {} use std::layout::X;", 0),
            // The crate's root may import every layer, and a new folder must be added to the list of layers.
            ("lib.rs", "pub mod account; pub use crate::layout::World;", 0),
            ("attic.rs", "use crate::account::Op;", 1),
        ];
        for (path, source, expected) in cases {
            let breaches = breach_messages(&format!("crates/explain/src/{path}"), source);
            assert_eq!(breaches.len(), expected, "{path}: {source}\n{breaches:#?}");
        }
    }

    #[test]
    fn the_page_has_layers_of_its_own() {
        let cases = [
            (
                "crates/page/src/panels/event_feed.rs",
                "use crate::{state::RunStore, widgets::menu, labels};",
                0,
            ),
            ("crates/page/src/panels/feed/view.rs", "use super::super::members::Members;", 0),
            ("crates/page/src/state/hooks.rs", "use crate::runs::saved_runs;", 1),
            ("crates/page/src/browser/link_compression.rs", "use super::super::export::file;", 1),
            (
                "crates/page/src/picture/cluster_view/view_model.rs",
                "use crate::{panels::members, state::RunStore};",
                1,
            ),
            ("crates/page/src/state.rs", "use super::{browser::dom, widgets};", 1),
            ("crates/page/src/panels/event_feed.rs", "use crate::RunStore;", 1),
            ("crates/page/src/attic.rs", "use crate::state::RunStore;", 1),
            ("crates/page/src/lib.rs", "pub use self::shell::start::start; use crate::state;", 0),
        ];
        for (path, source, expected) in cases {
            let breaches = breach_messages(path, source);
            assert_eq!(breaches.len(), expected, "{path}: {source}\n{breaches:#?}");
        }
        let source = "use crate::runs::saved_runs;";
        assert_eq!(
            breach_messages("crates/page/src/state.rs", source),
            ["`state` imports from `runs`, which is not below it."]
        );
    }

    #[test]
    fn a_breach_says_what_is_wrong() {
        assert_eq!(
            breach_messages("crates/page/src/state.rs", "use crate::{runs, RunStore};"),
            [
                "`state` imports from `runs`, which is not below it.",
                "`state` names `page::RunStore`: name it by its layer.",
            ]
        );
    }
}
