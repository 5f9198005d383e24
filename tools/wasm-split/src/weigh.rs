//! What modules consist of, in bytes: by floor, by family, by function.
//!
//! **All bytes here are raw.** Copies of one function look alike, and gzip makes less of them than of anything else; what
//! goes over the wire is told by the sizes of files.

use crate::kinds::Kind;
use crate::module::{Outcome, unreadable};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use wasmparser::{KnownCustom, Name, Parser, Payload, TypeRef};

/// How many functions are listed by name.
const LISTED: usize = 20;

/// A module in bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Weighed {
    /// All of the file but names and other custom sections.
    pub file: usize,
    /// Bodies of functions, with how long each is.
    pub code: usize,
    /// What stands in memory from the beginning: words, tables.
    pub data: usize,
    /// Each function with the bytes of its body, in their order.
    pub functions: Vec<(Kind, usize)>,
}

impl Weighed {
    /// Reads a module that has names.
    ///
    /// # Errors
    /// If it is broken, or has no names.
    pub fn read(bytes: &[u8]) -> Outcome<Weighed> {
        let mut weighed = Weighed { file: bytes.len(), ..Weighed::default() };
        let (mut imported, mut bodies, mut names) = (0, Vec::new(), BTreeMap::new());
        for payload in Parser::new(0).parse_all(bytes) {
            match payload.map_err(unreadable)? {
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        let is_function = matches!(import.map_err(unreadable)?.ty, TypeRef::Func(_));
                        imported += u32::from(is_function);
                    }
                }
                Payload::CodeSectionStart { size, .. } => weighed.code = size as usize,
                Payload::CodeSectionEntry(body) => bodies.push(body.range().len()),
                Payload::DataSection(data) => weighed.data = data.range().len(),
                Payload::CustomSection(section) => {
                    // With what stands before its content: the kind, and a length of as many bytes as it takes.
                    let length = section.range().len();
                    weighed.file -= 1 + length_of_length(length) + length;
                    if let KnownCustom::Name(sections) = section.as_known() {
                        for section in sections {
                            let Name::Function(functions) = section.map_err(unreadable)? else { continue };
                            for naming in functions {
                                let naming = naming.map_err(unreadable)?;
                                names.insert(naming.index, naming.name.to_string());
                            }
                        }
                    }
                }
                _ => {}
            }
        }
        if names.is_empty() {
            return Err(
                "the module has no names: `cargo xtask dist` leaves those with names in target/page".into()
            );
        }
        let name = |index| names.get(&index).map_or("", String::as_str);
        weighed.functions =
            (imported..).zip(bodies).map(|(index, bytes)| (Kind::of(name(index)), bytes)).collect();
        Ok(weighed)
    }
}

/// The bytes that a section's length takes.
fn length_of_length(length: usize) -> usize {
    (usize::BITS - length.leading_zeros()).div_ceil(7).max(1) as usize
}

/// Whether two modules have the same code, whatever their names.
///
/// # Errors
/// If one is broken.
pub fn same_code(one: &[u8], other: &[u8]) -> Outcome<bool> {
    Ok(code(one)? == code(other)?)
}

fn code(bytes: &[u8]) -> Outcome<Vec<&[u8]>> {
    let mut bodies = Vec::new();
    for payload in Parser::new(0).parse_all(bytes) {
        if let Payload::CodeSectionEntry(body) = payload.map_err(unreadable)? {
            bodies.push(&bytes[body.range()]);
        }
    }
    Ok(bodies)
}

/// Functions of one kind in one module: how many, their bytes, and which of these are told apart.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Share {
    functions: usize,
    bytes: usize,
    part: usize,
}

/// Modules that belong together, in words.
#[must_use]
pub fn report(modules: &[(&str, Weighed)]) -> String {
    let further = further(modules);
    let copies = |kind: &Kind, bytes: usize| if further.contains_key(&key(kind)) { bytes } else { 0 };
    let borrowed = |kind: &Kind, bytes: usize| if kind.borrowed { bytes } else { 0 };
    let fold = |floor: &str| floor.split('/').next().unwrap_or_default().to_string();
    let mut out = String::from("raw bytes of the modules, without names\n\n");
    out += &sections(modules);
    let by_floor = shares(modules, |kind| Some(fold(&kind.floor)), borrowed);
    out += &table("by floor of src or by crate", "libs' for it", modules, &by_floor);
    let rooms = |kind: &Kind| kind.floor.strip_prefix("ui/").map(str::to_string);
    out += &table("the rooms of ui", "libs' for it", modules, &shares(modules, rooms, borrowed));
    let by_family = shares(modules, |kind| Some(kind.family.words().into()), copies);
    out += &table("by family", "copies", modules, &by_family);
    out += "copies: second and further copies of one generic function, all but the largest.\n";
    out += "libs' for it: copies of libraries' functions for types of the floor.\n\n";
    out += &most_copied(modules, &further);
    modules.iter().for_each(|(name, module)| out += &largest(name, module));
    out
}

/// What tells a copy from others.
fn key(kind: &Kind) -> (&str, &str) {
    (kind.generic.as_deref().unwrap_or_default(), &kind.whole)
}

/// Second and further copies of generic functions, with their bytes: all but the largest of each. Pieces of one function
/// count as one.
fn further<'a>(modules: &'a [(&str, Weighed)]) -> BTreeMap<(&'a str, &'a str), usize> {
    let mut copies: BTreeMap<&str, BTreeMap<&str, usize>> = BTreeMap::new();
    for (kind, bytes) in modules.iter().flat_map(|(_, module)| &module.functions) {
        if let Some(generic) = &kind.generic {
            *copies.entry(generic).or_default().entry(&kind.whole).or_default() += bytes;
        }
    }
    let mut further = BTreeMap::new();
    for (generic, copies) in copies {
        let first = copies.iter().max_by_key(|(name, bytes)| (**bytes, std::cmp::Reverse(**name)));
        let first = first.map(|(name, _)| *name);
        let rest = copies.iter().filter(|(name, _)| Some(**name) != first);
        further.extend(rest.map(|(name, bytes)| ((generic, *name), *bytes)));
    }
    further
}

/// The functions of each module by a name that is made of each, if it has one.
fn shares(
    modules: &[(&str, Weighed)],
    name: impl Fn(&Kind) -> Option<String>,
    part: impl Fn(&Kind, usize) -> usize,
) -> Vec<(String, Vec<Share>)> {
    let mut rows: BTreeMap<String, Vec<Share>> = BTreeMap::new();
    for (at, (_, module)) in modules.iter().enumerate() {
        for (kind, bytes) in &module.functions {
            let Some(name) = name(kind) else { continue };
            let share = &mut rows.entry(name).or_insert_with(|| vec![Share::default(); modules.len()])[at];
            share.functions += 1;
            share.bytes += bytes;
            share.part += part(kind, *bytes);
        }
    }
    let mut rows: Vec<_> = rows.into_iter().collect();
    rows.sort_by_key(|(_, shares)| std::cmp::Reverse(shares.iter().map(|share| share.bytes).sum::<usize>()));
    rows
}

fn sections(modules: &[(&str, Weighed)]) -> String {
    let mut out = format!("{:28}", "");
    modules.iter().for_each(|(name, _)| _ = write!(out, "{name:>14}"));
    let rest = |module: &Weighed| module.file - module.code - module.data;
    let rows = |module: &Weighed| [module.file, module.code, module.data, rest(module)];
    let names = ["the file", "code", "words and other data", "imports, exports, tables"];
    for (at, name) in names.iter().enumerate() {
        _ = write!(out, "\n{name:28}");
        modules.iter().for_each(|(_, module)| _ = write!(out, "{:>14}", rows(module)[at]));
    }
    out + "\n\n"
}

fn table(title: &str, part: &str, modules: &[(&str, Weighed)], rows: &[(String, Vec<Share>)]) -> String {
    let mut out = format!("{title}\n{:28}", "");
    for (name, _) in modules {
        _ = write!(out, "{:>12}{:>14}{part:>14}", "functions", name);
    }
    let mut sum = vec![Share::default(); modules.len()];
    for (_, shares) in rows {
        for (sum, share) in sum.iter_mut().zip(shares) {
            *sum = Share {
                functions: sum.functions + share.functions,
                bytes: sum.bytes + share.bytes,
                part: sum.part + share.part,
            };
        }
    }
    for (name, shares) in rows.iter().chain([&("together".to_string(), sum)]) {
        _ = write!(out, "\n{name:28}");
        for Share { functions, bytes, part } in shares {
            _ = write!(out, "{functions:>12}{bytes:>14}{part:>14}");
        }
    }
    out + "\n\n"
}

/// The generic functions whose further copies have the most bytes.
fn most_copied(modules: &[(&str, Weighed)], further: &BTreeMap<(&str, &str), usize>) -> String {
    let mut sums: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
    for ((generic, _), bytes) in further {
        let sum = sums.entry(generic).or_default();
        *sum = (sum.0 + bytes, sum.1 + 1);
    }
    let mut sums: Vec<_> = sums.into_iter().collect();
    sums.sort_by_key(|(_, (bytes, _))| std::cmp::Reverse(*bytes));
    let here = if modules.len() > 1 { "of all modules" } else { "of the module" };
    let mut out = format!("the {LISTED} generic functions {here} with the most bytes in further copies\n");
    for (generic, (bytes, copies)) in sums.into_iter().take(LISTED) {
        _ = writeln!(out, "{bytes:>10} in {copies:>4} copies  {generic}");
    }
    out + "\n"
}

fn largest(name: &str, module: &Weighed) -> String {
    let mut functions: Vec<_> = module.functions.iter().collect();
    functions.sort_by_key(|(_, bytes)| std::cmp::Reverse(*bytes));
    let mut out = format!("the {LISTED} largest functions of {name}\n");
    for (kind, bytes) in functions.into_iter().take(LISTED) {
        _ = writeln!(out, "{bytes:>10}  {}", kind.name);
    }
    out + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = r#"(module
        (import "js" "go" (func (type 0)))
        (import "js" "memory" (memory 1))
        (type (func))
        (func $"wavetank::sim::play::<u8>" i32.const 1 drop i32.const 2 drop)
        (func $"wavetank::sim::play::<u16>" i32.const 1 drop)
        (func $"wavetank::sim::play::<u16>::{region}" i32.const 1 drop)
        (func $"<alloc::vec::Vec<wavetank::ui::stage::View>>::push")
        (func $"<alloc::vec::Vec<u8>>::push" nop nop)
        (func)
        (data (i32.const 0) "words"))"#;

    fn module() -> Weighed {
        Weighed::read(&wat::parse_str(TEXT).unwrap()).unwrap()
    }

    /// The figures of a row of a table.
    fn row<'a>(report: &'a str, title: &str, name: &str) -> Vec<&'a str> {
        let table = report.split("\n\n").find(|table| table.starts_with(title)).unwrap();
        let line = table.lines().find(|line| line.starts_with(name)).unwrap();
        line[name.len()..].split_whitespace().collect()
    }

    #[test]
    fn functions_are_weighed_by_their_names_whatever_is_imported() {
        let module = module();
        let told: Vec<_> =
            module.functions.iter().map(|(kind, bytes)| (kind.name.as_str(), *bytes)).collect();
        assert_eq!(told[0], ("wavetank::sim::play::<u8>", 8));
        assert_eq!(told[5], ("", 2));
        assert_eq!(told.len(), 6);
    }

    #[test]
    fn names_weigh_nothing() {
        let mut pieces = TEXT.split("$\"");
        let start = pieces.next().unwrap().to_string();
        let nameless = pieces.fold(start, |text, piece| text + piece.split_once('"').unwrap().1);
        assert_eq!(module().file, wat::parse_str(nameless).unwrap().len());
        // How many segments; of the one where it stands, its length and its bytes.
        assert_eq!(module().data, 1 + 4 + 1 + 5);
        assert!(Weighed::read(&wat::parse_str("(module (func))").unwrap()).unwrap_err().contains("no names"));
        assert!(Weighed::read(b"rubbish").unwrap_err().contains("can't be read"));
    }

    #[test]
    fn a_report_sums_up_by_floor_and_by_family() {
        let report = report(&[("whole", module())]);
        assert_eq!(row(&report, "by floor", "sim"), ["3", "18", "0"]);
        assert_eq!(row(&report, "by floor", "ui"), ["1", "2", "2"]);
        assert_eq!(row(&report, "by floor", "std"), ["1", "4", "0"]);
        assert_eq!(row(&report, "the rooms of ui", "stage"), ["1", "2", "2"]);
        assert_eq!(row(&report, "by family", "our own bodies"), ["3", "18", "8"]);
        assert_eq!(row(&report, "by family", "libraries, other"), ["2", "6", "2"]);
        assert_eq!(row(&report, "by family", "together"), ["6", "26", "10"]);
    }

    #[test]
    fn a_copy_in_the_other_half_is_a_copy() {
        let late = r#"(module (func $"wavetank::sim::play::<u32>" i32.const 1 drop))"#;
        let late = Weighed::read(&wat::parse_str(late).unwrap()).unwrap();
        let report = report(&[("first", module()), ("late", late)]);
        assert_eq!(row(&report, "by family", "our own bodies"), ["3", "18", "8", "1", "5", "5"]);
        assert!(report.contains("13 in    2 copies  wavetank::sim::play\n"), "{report}");
    }

    #[test]
    fn the_same_code_is_the_same_whatever_the_names() {
        let module = |name: &str, number: u8| {
            wat::parse_str(format!("(module (func ${name} i32.const {number} drop))")).unwrap()
        };
        assert_eq!(same_code(&module("a", 1), &module("b", 1)), Ok(true));
        assert_eq!(same_code(&module("a", 1), &module("a", 2)), Ok(false));
    }
}
