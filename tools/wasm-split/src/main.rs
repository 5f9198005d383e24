//! The commands that `cargo xtask dist` and `cargo xtask weigh` call.

#![forbid(unsafe_code)]

use std::collections::BTreeMap;
use std::path::Path;
use std::process::ExitCode;
use wasm_split::data::Early;
use wasm_split::halves::{Told, Way, halves, unhashed};
use wasm_split::linked::{Linked, without_records};
use wasm_split::module::{Module, Outcome};
use wasm_split::names::shortened;
use wasm_split::outline::outlined;
use wasm_split::profile::{Profile, instrumented};
use wasm_split::weigh::{Weighed, report, same_code};

/// Functions that come first as a whole, because no profile can be trusted to see all of their usual paths.
const WHOLE: &[&str] = &[
    // Their paths depend on the timing of frames.
    "yew::dom_bundle::",
    "yew::scheduler::TopologicalQueue",
    "yew::scheduler::QueueEntry",
    // On which two pictures, or two sentences, happen to follow each other.
    "<yew::virtual_dom::vnode::VNode as core::cmp::",
    "<yew::virtual_dom::vnode::VNode as core::clone::",
    "<yew::virtual_dom::vlist::VList as core::cmp::",
    "<yew::virtual_dom::Attribute",
    "drop_in_place::<yew::virtual_dom::",
    "drop_in_place::<core::option::Option<implicit_clone::",
    "<wavetank_base::i18n::said::Said as core::cmp::",
    "<wavetank_base::i18n::said::Arg as core::cmp::",
    "<wavetank_base::i18n::said::Arg as core::clone::",
    // On collisions in the hash table by which Yew compares attributes.
    "&yew::virtual_dom::AttributeOrProperty",
    "<hashbrown::raw::RawTableInner>::find",
    // On the contents of memory.
    "dlmalloc::",
    "__rustc::__rust_",
    // On the size of the window, and so on the digits of positions: 99.96 is rounded by other code than 99.94, and a few
    // numbers need a second algorithm for their shortest form.
    "core::fmt::float::float_to_decimal_common_",
    "core::num::flt2dec::",
    "core::num::bignum::",
];

const USAGE: &str = "\
Usage: wasm-split <command>

  plain MODULE OUT                      the module without what the linker left in it
  bare MODULE OUT                       the module without names
  instrument MODULE OUT                 the module, telling which stretches of its code run
  halves MODULE LINKED PROFILE GLUE DIR both halves, the same with names, and the glue, in DIR;
                                        MODULE has names, LINKED is what the linker made
         [--rubbish]                    data of the second half are rubbish until it comes
  weigh FIRST [LATE]                    bytes by floor, family and function; modules with names
  same MODULE OTHER                     fails if two modules have different code, whatever their names";

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let (flags, words): (Vec<&str>, Vec<&str>) =
        words.iter().map(String::as_str).partition(|word| word.starts_with("--"));
    let done = match (&words[..], &flags[..]) {
        (["plain", module, out], []) => plain(module, out),
        (["bare", module, out], []) => bare(module, out),
        (["instrument", module, out], []) => instrument(module, out),
        (["halves", module, linked, profile, glue, folder], []) => {
            cut([module, linked, profile, glue], folder, false)
        }
        (["halves", module, linked, profile, glue, folder], ["--rubbish"]) => {
            cut([module, linked, profile, glue], folder, true)
        }
        (["weigh", whole], []) => weigh(&[("whole", whole)]),
        (["weigh", first, late], []) => weigh(&[("first half", first), ("second half", late)]),
        (["same", one, other], []) => same(one, other),
        _ => Err(USAGE.into()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(sentence) => {
            eprintln!("wasm-split: {sentence}");
            ExitCode::FAILURE
        }
    }
}

fn read(path: &str) -> Outcome<Vec<u8>> {
    std::fs::read(path).map_err(|error| format!("{path} can't be read: {error}"))
}

fn write(path: &Path, bytes: &[u8]) -> Outcome {
    std::fs::write(path, bytes).map_err(|error| format!("{} can't be written: {error}", path.display()))
}

fn plain(module: &str, out: &str) -> Outcome {
    write(Path::new(out), &without_records(&read(module)?)?)
}

fn bare(module: &str, out: &str) -> Outcome {
    let module = Module { names: BTreeMap::new(), ..Module::read(&read(module)?)? };
    write(Path::new(out), &module.write())
}

fn instrument(module: &str, out: &str) -> Outcome {
    let (told, stretches) = instrumented(&Module::read(&read(module)?)?)?;
    println!("wasm-split: {stretches} stretches of code");
    write(Path::new(out), &told.write())
}

fn weigh(modules: &[(&str, &str)]) -> Outcome {
    let modules: Vec<_> = modules
        .iter()
        .map(|(name, path)| {
            let module = Weighed::read(&read(path)?).map_err(|why| format!("{path}: {why}"))?;
            Ok((*name, module))
        })
        .collect::<Outcome<_>>()?;
    print!("{}", report(&modules));
    Ok(())
}

fn same(one: &str, other: &str) -> Outcome {
    if same_code(&read(one)?, &read(other)?)? {
        Ok(())
    } else {
        Err(format!("{one} has other code than {other}"))
    }
}

fn cut([module, linked, profile, glue]: [&str; 4], folder: &str, rubbish: bool) -> Outcome {
    let mut module = Module::read(&read(module)?)?;
    check_patterns(WHOLE, module.names.values())?;
    let glue = shortened(&mut module, &String::from_utf8_lossy(&read(glue)?));
    let profile = Profile::read(&String::from_utf8_lossy(&read(profile)?))?;
    let outlined =
        outlined(&module, &profile, |name| WHOLE.iter().any(|part| unhashed(name).contains(part)))?;
    let linked = Linked::read(&read(linked)?)?;
    let bodies = outlined.kept.iter().map(|number| outlined.module.functions[*number].body.as_slice());
    let early = Early::of(&linked, bodies)?;
    let halves = halves(&outlined.module, &outlined.kept, &early, Way { rubbish, ..Way::default() })?;
    let regions = outlined.module.functions.len() - module.functions.len();
    let Told { kept, late, .. } = halves.told;
    println!(
        "wasm-split: {kept} functions first, {late} later, {regions} of these out of functions that come first"
    );
    let folder = Path::new(folder);
    write(&folder.join("first.wasm"), &halves.first)?;
    write(&folder.join("late.wasm"), &halves.late)?;
    write(&folder.join("first.named.wasm"), &halves.first_named)?;
    write(&folder.join("late.named.wasm"), &halves.late_named)?;
    write(&folder.join("glue.js"), glue.as_bytes())
}

/// Refuses a pattern that no function matches. After a rename it would leave those functions to the profile, unnoticed.
fn check_patterns<'a>(patterns: &[&str], names: impl Iterator<Item = &'a String>) -> Outcome {
    let names: Vec<String> = names.map(|name| unhashed(name)).collect();
    let is_unused = |pattern: &&str| !names.iter().any(|name| name.contains(pattern));
    match patterns.iter().copied().filter(is_unused).collect::<Vec<_>>()[..] {
        [] => Ok(()),
        ref unused => {
            Err(format!("no function matches {unused:?}: update `WHOLE` in tools/wasm-split/src/main.rs"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_that_matches_no_function_is_refused() {
        let names = ["dlmalloc[22d822412acc1346]::malloc".to_string()];
        assert_eq!(check_patterns(&["dlmalloc::"], names.iter()), Ok(()));
        let error = check_patterns(&["dlmalloc::", "renamed::"], names.iter()).unwrap_err();
        assert!(error.starts_with(r#"no function matches ["renamed::"]"#), "{error}");
    }
}
