//! Chooses the functions of each part.

use std::collections::BTreeSet;
use wasm_split::body::Body;
use wasm_split::linked::Linked;
use wasm_split::module::{Module, Outcome};
use wasm_split::names::unhashed;
use wasm_split::profile::Profile;
use wasm_split::reach::find_reachable;

/// The names of the parts, in order. A gate names a part by its index.
pub const PARTS: [&str; 5] = ["first", "late", "details", "tools", "measure"];

/// How the name of a gate begins. The index of its part follows.
const GATE: &str = "wavetank::ui::browser::gate::enter::<";

/// Functions with one of these in their name are in the first load whether they ran or not, since a profile can't cover what they
/// depend on.
pub const ALWAYS_FIRST: &[&str] = &[
    // The timing of frames, and so which two pictures or sentences follow each other.
    "yew::dom_bundle::",
    "yew::scheduler::TopologicalQueue",
    "yew::scheduler::QueueEntry",
    "yew::virtual_dom::Attribute",
    "yew::virtual_dom::vnode::VNode as core::",
    "drop_in_place::<yew::virtual_dom::",
    "i18n::said::Said as core::",
    "i18n::said::Arg as core::",
    // Addresses in memory, which also seed hash tables.
    "dlmalloc::",
    "hashbrown::raw::RawTableInner",
    "hashbrown::map::equivalent_key",
    // The digits of positions and digests.
    "core::num::flt2dec::",
    "core::num::bignum::",
    "as core::fmt::Write>",
];

/// For each part but the last, the functions that are there once it has arrived.
pub fn select(
    module: &Module,
    linked: &Linked,
    profile: &Profile,
    always_first: &[&str],
) -> Outcome<Vec<BTreeSet<usize>>> {
    let names = list_names(module);
    let is_unused = |pattern: &&&str| !names.iter().any(|name| name.contains(**pattern));
    if let Some(pattern) = always_first.iter().chain(&[GATE]).find(is_unused) {
        return Err(format!("no function matches `{pattern}`: update tools/wasm-split/src/select.rs"));
    }
    let reach = |part| find_reachable(module, linked, |function| parse_gate(&names[function]) > Some(part));
    let mut selected = (1..PARTS.len() - 1).map(reach).collect::<Outcome<Vec<_>>>()?;
    let ungated = &selected[0];
    if let Some(function) = profile.ran.difference(ungated).next() {
        let name = names.get(*function).ok_or("the profile is of another module")?;
        return Err(format!("`{name}` ran in the profile, although it seems to be behind a gate"));
    }
    let is_first = |function: &usize| {
        profile.ran.contains(function)
            || always_first.iter().any(|pattern| names[*function].contains(pattern))
    };
    let mut first: BTreeSet<usize> = ungated.iter().copied().filter(is_first).collect();
    // wasm-opt moves the bodies of similar functions into one without a name. A hook drops its closure unused
    // if a busy machine renders twice before it, so the drop code of closures comes with the drop code that it calls.
    let is_drop = |function: usize| names[function].starts_with("core::ptr::drop_in_place");
    let mut frontier: Vec<usize> = first.iter().copied().collect();
    while let Some(function) = frontier.pop() {
        let body = Body::read(&module.functions[function].body)?;
        let own = body.callees().filter_map(|index| Some(index.checked_sub(module.imported())? as usize));
        let holds_closure = is_drop(function) && names[function].contains("{closure");
        let is_needed = |callee: &usize| names[*callee].is_empty() || holds_closure && is_drop(*callee);
        frontier.extend(own.filter(|callee| is_needed(callee) && first.insert(*callee)));
    }
    selected.insert(0, first);
    Ok(selected)
}

fn list_names(module: &Module) -> Vec<String> {
    let indexes = (module.imported()..).take(module.functions.len());
    indexes.map(|index| module.names.get(&index).map(|name| unhashed(name)).unwrap_or_default()).collect()
}

/// The index of the part that a gate leads to; `None` for any other function.
fn parse_gate(name: &str) -> Option<usize> {
    name.strip_prefix(GATE)?.get(..1)?.parse().ok()
}

/// A line for each function: its part, its size in bytes and its name.
pub fn tabulate(module: &Module, selected: &[BTreeSet<usize>]) -> String {
    let line = |(function, name): (usize, String)| {
        let part = selected.iter().take_while(|functions| !functions.contains(&function)).count();
        format!("{}\t{}\t{name}\n", PARTS[part], module.functions[function].body.len())
    };
    list_names(module).into_iter().enumerate().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_split::linked::Symbol;

    /// `main` points at two gates, and at a vtable at address 100 that holds `method`.
    const PAGE: &str = r#"(module (table 4 funcref) (elem (i32.const 1) $details $tools $method)
        (func $main (export "main") (call $rare) (drop (i32.const 1)) (drop (i32.const 2)) (drop (i32.const 100)))
        (func $rare (call $shared))
        (func $method)
        (func $shared (call 8))
        (func $details (@name "wavetank[0123456789abcdef]::ui::browser::gate::enter::<2u8, ()>") (call $answer))
        (func $answer (call $shared))
        (func $tools (@name "wavetank[0123456789abcdef]::ui::browser::gate::enter::<3u8, ()>") (call $search))
        (func $search (call $answer))
        (func))"#;

    /// The part of each function of `PAGE`.
    fn split(ran: &str, always_first: &[&str]) -> Outcome<String> {
        let module = Module::read(&wat::parse_str(PAGE).unwrap())?;
        let linked = Linked {
            symbols: vec![Symbol { address: 100, size: 8, written: false }],
            calls: [(0, vec![3])].into(),
            in_code: [1, 2].into(),
            ..Linked::default()
        };
        let table = tabulate(&module, &select(&module, &linked, &Profile::read(ran)?, always_first)?);
        Ok(table.lines().filter_map(|line| line.split('\t').next()).collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn only_what_is_reached_through_gates_alone_comes_after_the_learners_part() {
        assert_eq!(split("0", &[]).unwrap(), "first late late late details details tools tools late");
    }

    #[test]
    fn a_named_module_comes_first_unless_it_is_behind_a_gate() {
        let parts = split("0", &["shared", "search"]).unwrap();
        assert_eq!(parts, "first late late first details details tools tools first");
    }

    #[test]
    fn the_drop_code_of_a_closure_comes_with_the_drop_code_that_it_can_call() {
        let page = r#"(module
            (func (export "main") (call 1))
            (func (@name "core::ptr::drop_in_place::<Option<effect::{closure#0}>>") (call 2))
            (func (@name "core::ptr::drop_in_place::<effect::{closure#0}>") (call 3))
            (func (@name "cleanup"))
            (func (@name "wavetank::ui::browser::gate::enter::<2u8, ()>")))"#;
        let module = Module::read(&wat::parse_str(page).unwrap()).unwrap();
        let selected = select(&module, &Linked::default(), &Profile::read("0 1").unwrap(), &[]).unwrap();
        assert_eq!(selected[0], [0, 1, 2].into());
    }

    #[test]
    fn a_stale_name_or_a_profile_that_contradicts_the_gates_is_refused() {
        assert!(split("0", &["renamed::"]).unwrap_err().starts_with("no function matches `renamed::`"));
        assert!(split("0 7", &[]).unwrap_err().starts_with("`search` ran in the profile"));
        assert_eq!(split("0 9", &[]).unwrap_err(), "the profile is of another module");
    }
}
