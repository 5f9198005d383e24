//! Reads what a source file imports from its own crate: every path that starts at `crate`, `self` or `super`, through groups
//! and inline modules, in code, tests and macros alike.

use crate::rust_tokenizer::{RustToken, RustTokenKind};
use std::path::Path;

/// The path of a module or an item. It starts with the crate: the name of its folder in `crates/`, or `wavetank`.
pub type ModulePath = Vec<String>;

/// The module that a file is: `crates/sim/src/kv.rs` is `sim::kv`, and `src/chinese.rs` is `wavetank::chinese`.
pub fn module_of(path: &Path) -> ModulePath {
    let parts: Vec<String> =
        path.with_extension("").iter().map(|part| part.to_string_lossy().into()).collect();
    let mut module = match &parts[..] {
        [crates, name, _src, inside @ ..] if crates == "crates" => {
            [std::slice::from_ref(name), inside].concat()
        }
        _ => std::iter::once("wavetank".into()).chain(parts.into_iter().skip(1)).collect(),
    };
    module.pop_if(|last| last == "lib");
    module
}

/// The paths in a source that lead into its own crate, each with its line. `children` are the modules within this one,
/// which a path may begin with.
pub fn imports(tokens: &[RustToken], module: &[String], children: &[String]) -> Vec<(u32, ModulePath)> {
    let mut reader = ImportScanner { tokens, children, at: 0, found: Vec::new() };
    // Track the enclosing inline modules, and for each open brace whether it began one.
    let mut here = module.to_vec();
    let mut braces = Vec::new();
    while reader.at < tokens.len() {
        match reader.name(0) {
            Some("mod") if reader.name(1).is_some() && reader.mark(2) == Some('{') => {
                here.extend(reader.name(1).map(str::to_string));
                braces.push(true);
                reader.at += 3;
            }
            Some(start) if reader.is_start() => {
                let start = start.to_string();
                reader.scan_path(&start, &here);
            }
            _ => {
                match reader.mark(0) {
                    Some('{') => braces.push(false),
                    Some('}') if braces.pop() == Some(true) => drop(here.pop()),
                    _ => {}
                }
                reader.at += 1;
            }
        }
    }
    reader.found
}

/// Walks through the tokens and collects the imports.
struct ImportScanner<'a> {
    tokens: &'a [RustToken],
    children: &'a [String],
    at: usize,
    found: Vec<(u32, ModulePath)>,
}

impl<'a> ImportScanner<'a> {
    fn kind(&self, ahead: usize) -> Option<&'a RustTokenKind> {
        self.tokens.get(self.at + ahead).map(|token| &token.kind)
    }

    fn name(&self, ahead: usize) -> Option<&'a str> {
        match self.kind(ahead)? {
            RustTokenKind::Name(name) => Some(name),
            _ => None,
        }
    }

    fn mark(&self, ahead: usize) -> Option<char> {
        match self.kind(ahead)? {
            RustTokenKind::Mark(mark) => Some(*mark),
            _ => None,
        }
    }

    /// Whether a path starts here: a name before `::` that is not itself the continuation of a path.
    fn is_start(&self) -> bool {
        let before = self.at.checked_sub(1).map(|at| &self.tokens[at].kind);
        before != Some(&RustTokenKind::Separator) && self.kind(1) == Some(&RustTokenKind::Separator)
    }

    /// Follows the path that starts here with the name `start`.
    fn scan_path(&mut self, start: &str, here: &[String]) {
        let base = match start {
            "crate" => here[..1].to_vec(),
            "self" => here.to_vec(),
            "super" => parent(here),
            child if self.children.iter().any(|name| name == child) => {
                let mut path = here.to_vec();
                path.push(child.to_string());
                path
            }
            _ => {
                self.at += 1;
                return;
            }
        };
        self.at += 1;
        self.scan_path_rest(base);
    }

    /// Parses the rest of an import whose resolved prefix is `path`, including any groups.
    fn scan_path_rest(&mut self, mut path: Vec<String>) {
        let line = self.tokens[self.at - 1].line;
        if self.kind(0) != Some(&RustTokenKind::Separator) {
            return self.found.push((line, path));
        }
        self.at += 1;
        if self.mark(0) == Some('{') {
            return self.scan_group(&path);
        }
        match self.name(0) {
            Some("self") => {}
            Some("super") => path = parent(&path),
            Some(name) => path.push(name.to_string()),
            // A glob or similar counts as an import of the path itself.
            None => return self.found.push((line, path)),
        }
        self.at += 1;
        self.scan_path_rest(path);
    }

    /// Reads `{a, b::c, …}` after a path.
    fn scan_group(&mut self, path: &[String]) {
        let line = self.tokens[self.at].line;
        self.at += 1;
        while let Some(kind) = self.kind(0) {
            match kind {
                RustTokenKind::Mark('}') => {
                    self.at += 1;
                    return;
                }
                RustTokenKind::Mark('*') => {
                    self.found.push((line, path.to_vec()));
                    self.at += 1;
                }
                RustTokenKind::Name(name) if name == "as" => self.at += 2,
                RustTokenKind::Name(name) => {
                    let mut longer = path.to_vec();
                    if name != "self" {
                        longer.push(name.clone());
                    }
                    self.at += 1;
                    self.scan_path_rest(longer);
                }
                _ => self.at += 1,
            }
        }
    }
}

/// Returns a module's parent. A crate's root is its own parent.
fn parent(module: &[String]) -> Vec<String> {
    module[..module.len().saturating_sub(1).max(1)].to_vec()
}
