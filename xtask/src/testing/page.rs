//! The phases that drive the page in a browser.

use super::node::{self, Environment};
use super::tally::Tally;
use super::{Selection, Tier};
use crate::dist::{self, Way};
use crate::run::Outcome;
use crate::{browser, project, serve, setup};
use std::path::PathBuf;

/// Programs that make books, from conda-forge.
const BOOKS: [&str; 2] = ["mdbook=0.5.2", "quarto=1.9.37"];

const JOURNEYS: &str = "tests/page/journeys";

/// A journey through each part of the development page, which `cargo xtask serve` shows.
pub fn journeys(selection: Selection) -> Outcome<Tally> {
    let files = node::selected(selection, node::files(JOURNEYS)?);
    if files.is_empty() {
        return Ok(Tally::default());
    }
    let site = serve::plain(&setup::wasm_bindgen()?)?;
    Ok(node::run_files(selection, &files, &environment(site)?))
}

/// Every test of the page, on the published build.
pub fn published(selection: Selection) -> Outcome<Tally> {
    let (index, count) = selection.shard;
    let files = node::selected(selection, all_files()?.into_iter().skip(index).step_by(count).collect());
    let mut tally = Tally::default();
    if files.is_empty() {
        return Ok(tally);
    }
    let mut books = Environment::new();
    if selection.tier == Tier::Long {
        // Books with runs in them; without these programs their tests are skipped.
        match setup::conda("books", &BOOKS) {
            Ok(folder) => books.push(("WAVETANK_BOOKS", folder.into())),
            Err(why) => println!("xtask: {why}"),
        }
        // First, so that what is left in dist/ can be published.
        tally += node::run_files(selection, &files, &[build(true)?, books.clone()].concat());
    }
    tally += node::run_files(selection, &files, &[build(false)?, books].concat());
    Ok(tally)
}

pub fn all_files() -> Outcome<Vec<PathBuf>> {
    Ok([node::files("tests/page")?, node::files(JOURNEYS)?].concat())
}

/// Builds dist/. With `rubbish`, the data of a later part is garbage until that part arrives.
pub fn build(rubbish: bool) -> Outcome<Environment> {
    let mut environment = environment(project::root().join("dist"))?;
    browser::others();
    dist::build(&setup::site()?, Way { rubbish, ..Way::default() })?;
    // It is heavier than the page may be.
    environment.extend(rubbish.then(|| ("WAVETANK_RUBBISH", "1".into())));
    Ok(environment)
}

fn environment(site: PathBuf) -> Outcome<Environment> {
    setup::node_modules("tests/page")?;
    Ok(vec![("CHROME", browser::chrome()?.into()), ("WAVETANK_SITE", site.into())])
}
