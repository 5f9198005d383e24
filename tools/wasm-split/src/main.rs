//! The commands that `cargo xtask dist` and `cargo xtask weigh` call.

#![forbid(unsafe_code)]

use std::collections::BTreeMap;
use std::path::Path;
use std::process::ExitCode;
use wasm_split::linked::{Linked, without_records};
use wasm_split::module::{Module, Outcome};
use wasm_split::names::{shortened, unhashed};
use wasm_split::outline::{Outlined, outlined};
use wasm_split::parts::{Needs, Way, parts};
use wasm_split::profile::{Profile, instrumented};
use wasm_split::weigh::{Weighed, report, same_code};

/// The names of the parts, in order.
const PARTS: [&str; 3] = ["first", "late", "tools"];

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
    // On how the messages are divided among the parts. A profile gets them all at once.
    "wavetank_base::collections::exchanges",
    "<wavetank_base::i18n::catalogue::Catalogue>::add",
    // On the contents of memory.
    "dlmalloc::",
    "__rustc::__rust_",
    // On the size of the window, and so on the digits of positions: 99.96 is rounded by other code than 99.94, and a few
    // numbers need a second algorithm for their shortest form.
    "core::fmt::float::float_to_decimal_common_",
    "core::num::flt2dec::",
    "core::num::bignum::",
];

/// The same for the learner's part.
const WHOLE_FOR_LEARNERS: &[&str] = &[
    // Yew's table of listeners is rehashed in place when its random keys have left it enough deleted slots.
    "rehash_in_place",
    "<hashbrown::raw::RawTableInner>::erase",
    "<hashbrown::raw::RawTableInner>::replace_ctrl_hash",
    // Which sentence is said next depends on the seed and on the moment of a click.
    "wavetank_explain::explain::sentence::",
    "wavetank_explain::explain::situation::",
    "wavetank_explain::explain::client::",
    "wavetank_explain::explain::append::",
    "wavetank_explain::explain::votes::",
    "wavetank_explain::questions::status::",
    "wavetank::ui::tank::pace::",
];

const USAGE: &str = "\
Usage: wasm-split <command>

  plain MODULE OUT                      the module without what the linker left in it
  bare MODULE OUT                       the module without names
  instrument MODULE OUT                 the module, telling which stretches of its code run
  parts MODULE LINKED FIRST LEARNER GLUE DIR
                                        the three parts, the same with names, the memory after each, and the glue,
                                        in DIR; MODULE has names, LINKED is what the linker made, FIRST and LEARNER
                                        are profiles
        [--rubbish]                     data of a later part are rubbish until it comes
  weigh FIRST [LATE TOOLS]              bytes by floor, family and function; modules with names
  same MODULE OTHER                     fails if two modules have different code, whatever their names";

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let (flags, words): (Vec<&str>, Vec<&str>) =
        words.iter().map(String::as_str).partition(|word| word.starts_with("--"));
    let done = match (&words[..], &flags[..]) {
        (["plain", module, out], []) => plain(module, out),
        (["bare", module, out], []) => bare(module, out),
        (["instrument", module, out], []) => instrument(module, out),
        (["parts", module, linked, first, learner, glue, folder], [] | ["--rubbish"]) => {
            cut([module, linked, first, learner, glue], folder, !flags.is_empty())
        }
        (["weigh", whole], []) => weigh(&[("whole", whole)]),
        (["weigh", first, late, tools], []) => weigh(&[("first", first), ("late", late), ("tools", tools)]),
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

fn cut([module, linked, first, learner, glue]: [&str; 5], folder: &str, rubbish: bool) -> Outcome {
    let mut module = Module::read(&read(module)?)?;
    check_patterns(&[WHOLE, WHOLE_FOR_LEARNERS].concat(), module.names.values())?;
    let glue = shortened(&mut module, &String::from_utf8_lossy(&read(glue)?));
    let profile = |path| Profile::read(&String::from_utf8_lossy(&read(path)?));
    let whole = |name: &str| {
        let name = unhashed(name);
        [WHOLE, WHOLE_FOR_LEARNERS].iter().position(|all| all.iter().any(|part| name.contains(part)))
    };
    let Outlined { module, kept } = outlined(&module, &[profile(first)?, profile(learner)?], whole)?;
    let linked = Linked::read(&read(linked)?)?;
    let needs = kept.into_iter().map(|functions| Needs::of(&module, &linked, functions));
    let parts = parts(&module, &needs.collect::<Outcome<Vec<_>>>()?, Way { rubbish, ..Way::default() })?;
    let folder = Path::new(folder);
    let mut memory = Vec::new();
    for (name, part) in PARTS.iter().zip(&parts) {
        println!("wasm-split: {} functions in {name}.wasm", part.functions);
        write(&folder.join(format!("{name}.wasm")), &part.bytes)?;
        write(&folder.join(format!("{name}.named.wasm")), &part.named)?;
        // Strings can overlap, so one of them may lie in two parts. Only the memory has all of them in one piece.
        part.data.iter().for_each(|segment| segment.copy_to(&mut memory));
        write(&folder.join(format!("{name}.memory")), &memory)?;
    }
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
