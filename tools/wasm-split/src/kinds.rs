//! What a function is, read off its name: which floor or crate it belongs to, of which family it is, and of which generic
//! function it is a copy.
//!
//! Names are as wasm-bindgen and wasm-opt leave them: demangled, with hashes of crates, and with a number behind those
//! that would be there twice. Mangled ones are read too, as the linker writes them.

use std::borrow::Cow;

/// The facade, and how the names of the other crates of ours begin.
const OURS: &str = "wavetank";

/// The crates of ours that are one layer each. In the others, each module of the root is a layer.
const ONE_LAYER: [&str; 3] = ["raft", "explore", "js"];

/// Crates that come with the compiler.
const STD: [&str; 4] = ["core", "alloc", "std", "compiler_builtins"];

/// Kinds of code that are told apart, in the order in which they are asked for: the first that fits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Family {
    /// What wasm-bindgen, the compiler and the cut put between functions.
    Shims,
    /// Reading and writing values: serde and its formats, derived code for our types among it.
    Serde,
    Sorting,
    /// Maps and sets, ordered and hashed.
    Maps,
    /// Freeing what a value holds.
    Drops,
    /// Yew's code for each component and each kind of hook.
    Glue,
    Closures,
    /// What we have written, views of components and derived code of ours among it.
    Bodies,
    /// Everything else of std and other crates.
    Libraries,
    /// Functions without a name.
    Nameless,
}

impl Family {
    /// As it is told.
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Family::Shims => "shims and stubs",
            Family::Serde => "serde",
            Family::Sorting => "sorting",
            Family::Maps => "maps and sets",
            Family::Drops => "drops",
            Family::Glue => "component glue",
            Family::Closures => "closures",
            Family::Bodies => "our own bodies",
            Family::Libraries => "libraries, other",
            Family::Nameless => "without a name",
        }
    }
}

/// What the name of a function tells.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kind {
    pub family: Family,
    /// A folder of `src`, the folder below for the page (`ui/stage`), `std`, or a crate.
    pub floor: String,
    /// Whether the floor is ours and the function is not: a copy of a library's for one of our types.
    pub borrowed: bool,
    /// The generic function that it is a copy of, if it may have copies.
    pub generic: Option<String>,
    /// Its name without hashes.
    pub name: String,
    /// The function that it is a piece of, if it was cut out of one; else itself.
    pub whole: String,
}

impl Kind {
    /// Reads a name.
    #[must_use]
    pub fn of(name: &str) -> Kind {
        let name = plain(name);
        let whole =
            name.strip_suffix("::{region}").unwrap_or(&name).trim_end_matches("::{region}").to_string();
        let one = view(&whole).unwrap_or_else(|| unnumbered(&whole).to_string());
        let bare = bare(&one);
        let written = written(&bare);
        let ours = is_ours(written);
        let family = family(&one, &bare, written, ours);
        let place = if ours { Some(floor(written)) } else { mentioned(&one) };
        let borrowed = !ours && place.is_some();
        let floor = match (family, place) {
            (Family::Nameless, _) => "without a name".into(),
            (Family::Shims, _) => "shims and stubs".into(),
            (_, Some(floor)) => floor,
            (_, None) => library(written),
        };
        let unique = matches!(family, Family::Shims | Family::Nameless);
        Kind { family, floor, borrowed: borrowed && !unique, generic: (!unique).then_some(bare), name, whole }
    }
}

fn family(name: &str, bare: &str, written: &str, ours: bool) -> Family {
    let made = ["cut::", "__wbindgen", "__externref", "Closure("];
    let maps = ["alloc::collections::btree", "hashbrown::", "indexmap::", "std::collections::hash"];
    let begins = |path: &[&str]| path.iter().any(|path| written.starts_with(path));
    match () {
        () if name.is_empty() => Family::Nameless,
        () if name.ends_with("externref shim") || made.iter().any(|start| name.starts_with(start)) => {
            Family::Shims
        }
        () if names(name, "serde") || names(name, "serde_core") || names(name, "serde_json") => Family::Serde,
        () if names(name, "serde_wasm_bindgen") => Family::Serde,
        () if begins(&["core::slice::sort::", "alloc::slice::"]) => Family::Sorting,
        () if begins(&maps) => Family::Maps,
        () if begins(&["core::ptr::drop_in_place"]) => Family::Drops,
        () if bare.contains("{closure") => Family::Closures,
        () if ours && !bare.contains(" as yew::") => Family::Bodies,
        () if ours && (bare.ends_with("::run") || bare.ends_with("::run::inner")) => Family::Bodies,
        () if ours
            || begins(&["yew::functional", "yew::html", "yew::virtual_dom::vcomp", "yew::context"]) =>
        {
            Family::Glue
        }
        () => Family::Libraries,
    }
}

/// A name demangled if it is mangled, without hashes of crates.
fn plain(name: &str) -> String {
    let name = match rustc_demangle::try_demangle(name) {
        Ok(name) => Cow::Owned(format!("{name:#}")),
        Err(_) => Cow::Borrowed(name),
    };
    let mut pieces = name.split('[');
    let mut out = pieces.next().unwrap_or_default().to_string();
    for piece in pieces {
        match piece.split_once(']') {
            Some((hash, rest)) if is_hash(hash) => out.push_str(rest),
            _ => out.extend(["[", piece]),
        }
    }
    match out.rsplit_once("::h") {
        Some((start, hash)) if hash.len() == 16 && is_hash(hash) => start.to_string(),
        _ => out,
    }
}

fn is_hash(word: &str) -> bool {
    word.len() >= 8 && word.bytes().all(|letter| letter.is_ascii_hexdigit())
}

/// A name without the number that tells it from another of the same name: `fmt.12`, `fmt[12]`.
fn unnumbered(name: &str) -> &str {
    let number = |text: &str| !text.is_empty() && text.bytes().all(|digit| digit.is_ascii_digit());
    let bracket = name.strip_suffix(']').and_then(|name| name.rsplit_once('['));
    match bracket.or_else(|| name.rsplit_once('.')) {
        Some((start, end)) if number(end) => start,
        _ => name,
    }
}

/// The view of a component: a copy of Yew's function in name, which holds nothing but what we have written.
fn view(name: &str) -> Option<String> {
    let start = "<yew::html::component::lifecycle::CompStateInner<";
    let end = "> as yew::html::component::lifecycle::Stateful>::view";
    let component = unnumbered(name).strip_prefix(start)?.strip_suffix(end)?;
    Some(format!("{component}::view"))
}

/// A name without the types that it is for: `<Vec<T> as Clone>::clone::<U>` is `<Vec as Clone>::clone`.
#[must_use]
pub fn bare(name: &str) -> String {
    let mut bare = String::new();
    // For each bracket that is open, whether it began a list of types; and how many lists are open.
    let (mut open, mut lists) = (Vec::new(), 0_usize);
    let mut before = ' ';
    for letter in name.chars() {
        let closes = letter == '>' && before != '-';
        if letter == '<' {
            let list = before.is_alphanumeric() || matches!(before, '_' | ':' | '}');
            if list && lists == 0 {
                bare.truncate(bare.trim_end_matches(':').len());
            }
            open.push(list);
            lists += usize::from(list);
        }
        if lists == 0 {
            bare.push(letter);
        }
        if closes && open.pop() == Some(true) {
            lists -= 1;
        }
        before = letter;
    }
    bare
}

/// The path by which one finds where a function is written, of a bare name: of `<T as Trait>::f` that of the type or of the
/// trait, whichever is less common.
fn written(bare: &str) -> &str {
    let bare = bare.trim_start_matches(['&', '*', '(', '[']);
    let bare =
        ["mut ", "const ", "dyn "].iter().fold(bare, |bare, word| bare.strip_prefix(word).unwrap_or(bare));
    let Some(inside) = bare.strip_prefix('<').and_then(inside) else { return bare };
    let (ty, of) = split(inside);
    let (ty, of) = (written(ty), of.map(written));
    match of {
        Some(of) if is_ours(ty) || !is_ours(of) && !is_std(ty) => ty,
        Some(of) if is_std(of) => ty,
        Some(of) => of,
        None => ty,
    }
}

/// What stands between a bracket that has been opened and the one that closes it.
fn inside(text: &str) -> Option<&str> {
    let mut depth = 1;
    let mut before = ' ';
    for (at, letter) in text.char_indices() {
        match letter {
            '<' => depth += 1,
            '>' if before != '-' => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return Some(&text[..at]);
        }
        before = letter;
    }
    None
}

/// The type and the trait of `T as Trait`.
fn split(text: &str) -> (&str, Option<&str>) {
    let mut depth = 0;
    for (at, letter) in text.char_indices() {
        match letter {
            '<' => depth += 1,
            '>' => depth -= 1,
            ' ' if depth == 0 && text[at..].starts_with(" as ") => {
                return (&text[..at], Some(&text[at + 4..]));
            }
            _ => {}
        }
    }
    (text, None)
}

/// The crate of a path.
fn first_of(path: &str) -> &str {
    path.split("::").next().unwrap_or_default()
}

fn is_ours(path: &str) -> bool {
    first_of(path).strip_prefix(OURS).is_some_and(|rest| rest.is_empty() || rest.starts_with('_'))
}

/// Whether a path is of a crate that comes with the compiler, or no path at all: `u64`, `memcmp`.
fn is_std(path: &str) -> bool {
    !path.contains("::") || STD.contains(&first_of(path))
}

fn library(written: &str) -> String {
    if is_std(written) { "std".into() } else { first_of(written).into() }
}

/// The floor of a path of ours.
fn floor(path: &str) -> String {
    if let Some(layer) = ONE_LAYER.iter().find(|layer| first_of(path) == format!("{OURS}_{layer}")) {
        return layer.to_string();
    }
    let mut parts = path.split("::").skip(1);
    let (first, second, third) = (parts.next(), parts.next(), parts.next());
    match (first, second, third) {
        (Some("ui"), Some(room), Some(_)) => format!("ui/{room}"),
        (Some(floor), Some(_), _) => floor.into(),
        _ => OURS.into(),
    }
}

/// The floor of the first of our types that a name mentions.
fn mentioned(name: &str) -> Option<String> {
    paths(name).find(|path| is_ours(path)).map(floor)
}

/// Whether a name mentions a crate.
fn names(name: &str, krate: &str) -> bool {
    paths(name).any(|path| first_of(path) == krate)
}

/// The paths in a name.
fn paths(name: &str) -> impl Iterator<Item = &str> {
    name.split(|letter: char| !(letter.is_alphanumeric() || "_:{}#".contains(letter)))
        .filter(|word| word.contains("::"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_tells_family_and_floor() {
        let cases = [
            (
                "<wavetank_raft[22d822412acc1346]::node::Node>::step::<wavetank_sim[22d822412acc1346]::timeline::Eyes>",
                Family::Bodies,
                "raft",
            ),
            ("wavetank[22d822412acc1346]::explain::sentence::sentence", Family::Bodies, "explain"),
            ("wavetank::explain::sentence::sentence::h0123456789abcdef", Family::Bodies, "explain"),
            ("_ZN8wavetank7explain8sentence17h0123456789abcdefE", Family::Bodies, "explain"),
            ("_RNvNtCs1234_8wavetank3sim4play", Family::Bodies, "sim"),
            ("<wavetank_sim::sim::event::Event as core::fmt::Debug>::fmt.12", Family::Bodies, "sim"),
            (
                "<wavetank::ui::logs::Logs as yew::functional::FunctionProvider>::run",
                Family::Bodies,
                "ui/logs",
            ),
            ("wavetank::ui::start", Family::Bodies, "ui"),
            (
                "<yew[5d647efe71247242]::html::component::lifecycle::CompStateInner<wavetank[22d822412acc1346]::ui::stage::Stage> as yew[5d647efe71247242]::html::component::lifecycle::Stateful>::view",
                Family::Bodies,
                "ui/stage",
            ),
            (
                "<yew::html::component::lifecycle::CreateRunner<wavetank::ui::compare::Compare> as yew::scheduler::Runnable>::run",
                Family::Glue,
                "ui/compare",
            ),
            (
                "<yew::virtual_dom::vcomp::PropsWrapper<wavetank::ui::logs::Logs> as yew::virtual_dom::vcomp::Mountable>::reuse",
                Family::Glue,
                "ui/logs",
            ),
            (
                "<wavetank::ui::logs::Logs as yew::html::component::BaseComponent>::create",
                Family::Glue,
                "ui/logs",
            ),
            (
                "<wavetank::ui::feed::Feed as yew::functional::FunctionProvider>::run::inner::{closure#2}",
                Family::Closures,
                "ui/feed",
            ),
            (
                "<wavetank::ui::options::WORLD::{closure#3} as core::ops::function::FnOnce<(&mut wavetank_sim::sim::setup::Options,)>>::call_once",
                Family::Closures,
                "ui/options",
            ),
            (
                "<<wavetank::ui::a::B as yew::functional::FunctionProvider>::run::inner::{closure#4}::{closure#0} as core::ops::function::FnOnce<()>>::call_once::{shim:vtable#0}",
                Family::Closures,
                "ui/a",
            ),
            (
                "<wavetank_sim::sim::action::Action as serde_core::de::Deserialize>::deserialize::<&mut serde_json::de::Deserializer<R>>",
                Family::Serde,
                "sim",
            ),
            (
                "<alloc::vec::Vec<wavetank_sim::kv::Op> as serde_core::ser::Serialize>::serialize::<S>",
                Family::Serde,
                "kv",
            ),
            ("<serde_json::de::Deserializer<R>>::parse_exponent_overflow", Family::Serde, "serde_json"),
            (
                "core::slice::sort::stable::drift::sort::<(u8, u8), <[(u8, u8)]>::sort_by<wavetank_sim::check::order>>",
                Family::Sorting,
                "check",
            ),
            (
                "<alloc::collections::btree::node::NodeRef<K, wavetank_raft::types::ServerId>>::push",
                Family::Maps,
                "raft",
            ),
            (
                "<alloc::collections::btree::map::BTreeMap<u8, u8> as core::clone::Clone>::clone",
                Family::Maps,
                "std",
            ),
            (
                "core::ptr::drop_in_place::<alloc::rc::Rc<wavetank::ui::dialog::DialogProps>>",
                Family::Drops,
                "ui/dialog",
            ),
            ("<alloc::vec::Vec<wavetank_raft::log::Entry>>::push", Family::Libraries, "raft"),
            ("<&str as core::str::pattern::Pattern>::is_contained_in", Family::Libraries, "std"),
            ("<f64 as core::fmt::Display>::fmt", Family::Libraries, "std"),
            ("memcmp", Family::Libraries, "std"),
            ("<yew::virtual_dom::vnode::VNode as core::clone::Clone>::clone", Family::Libraries, "yew"),
            ("<core::option::Option<u8> as wavetank::order::Keyed>::key", Family::Bodies, "order"),
            (
                "<web_sys::features::gen_Element::Element>::remove::__wbg_remove_12 externref shim",
                Family::Shims,
                "shims and stubs",
            ),
            (
                "Closure(Closure { owned: true }) -> Externref externref shim",
                Family::Shims,
                "shims and stubs",
            ),
            ("cut::stub::<wavetank::explain::sentence::sentence>", Family::Shims, "shims and stubs"),
            ("", Family::Nameless, "without a name"),
        ];
        for (name, family, floor) in cases {
            let kind = Kind::of(name);
            assert_eq!((kind.family, kind.floor.as_str()), (family, floor), "{name}");
        }
    }

    #[test]
    fn a_librarys_function_for_a_type_of_ours_is_borrowed() {
        assert!(Kind::of("<alloc::vec::Vec<wavetank_raft::log::Entry>>::push").borrowed);
        assert!(!Kind::of("<wavetank_raft::log::Entry as core::clone::Clone>::clone").borrowed);
        assert!(!Kind::of("<alloc::vec::Vec<u8>>::push").borrowed);
    }

    #[test]
    fn copies_of_one_generic_function_have_one_name_and_others_do_not() {
        let generic = |name: &str| Kind::of(name).generic;
        let same = [
            ("<a::B>::step::<wavetank_sim::sim::X>", "<a::B>::step::<wavetank_sim::sim::Y>"),
            ("<alloc::vec::Vec<u8>>::push", "<alloc::vec::Vec<fn(u8) -> u8>>::push"),
            ("<a::B as c::D<u8>>::f", "<a::B as c::D<u16>>::f"),
            ("<a::V as c::Expected>::fmt[10]", "<a::V as c::Expected>::fmt.3"),
        ];
        for (one, other) in same {
            assert_eq!(generic(one), generic(other));
        }
        let apart = [
            ("<a::B as c::D>::f", "<a::C as c::D>::f"),
            ("<<a::B as c::D>::f::V as c::E>::g", "<<a::C as c::D>::f::V as c::E>::g"),
            ("<a::B>::step::<u8>::{closure#0}", "<a::B>::step::<u8>::{closure#1}"),
            (
                "<yew::html::component::lifecycle::CompStateInner<wavetank::ui::a::A> as yew::html::component::lifecycle::Stateful>::view",
                "<yew::html::component::lifecycle::CompStateInner<wavetank::ui::a::B> as yew::html::component::lifecycle::Stateful>::view",
            ),
        ];
        for (one, other) in apart {
            assert_ne!(generic(one), generic(other));
        }
        assert_eq!(generic("cut::stub::<a::b>"), None);
        assert_eq!(
            generic("<a::B<T> as c::D>::f::<U>::{closure#0}").as_deref(),
            Some("<a::B as c::D>::f::{closure#0}")
        );
    }

    #[test]
    fn a_piece_that_was_cut_out_is_of_its_function() {
        let kind = Kind::of("wavetank_sim::sim::play::<u8>::{region}");
        assert_eq!((kind.whole.as_str(), kind.floor.as_str()), ("wavetank_sim::sim::play::<u8>", "sim"));
        assert_eq!(kind.generic.as_deref(), Some("wavetank_sim::sim::play"));
    }
}
