//! Short names between the module and wasm-bindgen's glue: what these call each other nobody sees, and everybody fetches.
//!
//! Also the names of functions, without what the compiler adds to them.

use crate::module::Module;
use std::collections::{BTreeMap, BTreeSet};

/// How names begin that wasm-bindgen has made up.
const MADE_UP: [&str; 3] = ["__wbg_", "__wbindgen_", "wasm_bindgen__"];

/// Shortens names in a module and in its glue alike. The glue's new text.
#[must_use]
pub fn shortened(module: &mut Module, glue: &str) -> String {
    // A name with other letters would not be found in the glue.
    let made_up =
        |name: &str| MADE_UP.iter().any(|start| name.starts_with(start)) && name.chars().all(is_part);
    let imports = module.imports.iter().map(|import| import.name.clone());
    let exports = module.exports.iter().map(|export| export.name.clone());
    let names: BTreeSet<String> = imports.chain(exports).filter(|name| made_up(name)).collect();
    let names: BTreeMap<String, String> =
        names.into_iter().enumerate().map(|(place, name)| (name, format!("w${}", short(place)))).collect();
    let new = |name: &String| names.get(name).unwrap_or(name).clone();
    let mut files = BTreeSet::new();
    for import in &mut module.imports {
        import.name = new(&import.name);
        // The glue itself; files of the page's own stand under their own names.
        if import.module.starts_with("./") && import.module.ends_with("_bg.js") {
            files.insert(std::mem::replace(&mut import.module, "./w".into()));
        }
    }
    module.exports.iter_mut().for_each(|export| export.name = new(&export.name));
    let glue =
        files.iter().fold(glue.to_string(), |glue, file| glue.replace(&format!("\"{file}\""), "\"./w\""));
    renamed(&glue, &names)
}

fn is_part(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_' || letter == '$'
}

/// A script with names replaced, wherever they stand as a whole.
fn renamed(script: &str, names: &BTreeMap<String, String>) -> String {
    let mut out = String::new();
    let mut rest = script;
    while !rest.is_empty() {
        let word = rest.find(|letter| !is_part(letter)).unwrap_or(rest.len());
        let (name, after) = rest.split_at(word);
        out.push_str(names.get(name).map_or(name, String::as_str));
        let gap = after.find(is_part).unwrap_or(after.len());
        out.push_str(&after[..gap]);
        rest = &after[gap..];
    }
    out
}

/// A function's name without the types that it is for, and without hashes: `<Vec<T> as Clone>::clone` is
/// `Vec as Clone>::clone`.
#[must_use]
pub fn bare(name: &str) -> String {
    // The angle brackets around `<T as Trait>` at the beginning are no list of types.
    let around = usize::from(name.starts_with('<'));
    let (mut depth, mut hash, mut before) = (0_usize, false, ' ');
    let mut bare = String::new();
    for letter in name.chars() {
        match letter {
            '<' => depth += 1,
            '[' if before.is_alphanumeric() || before == '_' => hash = true,
            _ if depth <= around && !hash => bare.push(letter),
            _ => {}
        }
        match letter {
            '>' if before != '-' => depth = depth.saturating_sub(1),
            ']' => hash = false,
            _ => {}
        }
        before = letter;
    }
    bare
}

/// A name without the hashes of crates: `yew[0123456789abcdef]::html` is `yew::html`.
#[must_use]
pub fn unhashed(name: &str) -> String {
    let mut pieces = name.split('[');
    let mut out = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once(']') {
            Some((hash, rest))
                if hash.len() >= 8 && hash.bytes().all(|letter| letter.is_ascii_hexdigit()) =>
            {
                out.push_str(rest)
            }
            _ => out.extend(["[", piece]),
        }
    }
    out
}

/// Short names in a fixed order: `a`, `b`, …, `aa`, …
#[must_use]
pub fn short(mut number: usize) -> String {
    const LETTERS: &[u8] = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    let mut name = Vec::new();
    loop {
        name.push(LETTERS[number % LETTERS.len()]);
        number /= LETTERS.len();
        if number == 0 {
            break;
        }
        number -= 1;
    }
    name.reverse();
    String::from_utf8_lossy(&name).into_owned()
}
