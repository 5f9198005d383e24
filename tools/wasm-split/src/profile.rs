//! Which code runs: a module that tells, and what it has told.

use crate::body::Body;
use crate::module::{Import, Module, Outcome};
use std::collections::BTreeSet;
use wasm_encoder::{Encode, Instruction};
use wasmparser::{FuncType, Operator, ValType};

/// The module's name for the functions that the profile adds, as JavaScript sees it.
pub const NAME: &str = "profile";

/// The numbers of all stretches of code that ran. A stretch is a piece of a function that is run as a whole
/// ([`Body::stretches`]); they are numbered through the whole module.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Profile {
    pub ran: BTreeSet<u32>,
}

impl Profile {
    /// Reads numbers with spaces between them.
    ///
    /// # Errors
    /// At a word that is no number.
    pub fn read(text: &str) -> Outcome<Profile> {
        let number = |word: &str| word.parse().map_err(|_| format!("`{word}` in the profile is no number"));
        Ok(Profile { ran: text.split_whitespace().map(number).collect::<Outcome<_>>()? })
    }
}

/// The module, calling `profile.mark(number)` at the beginning of each stretch; and how many there are.
///
/// # Errors
/// If a body is broken.
pub fn instrumented(module: &Module) -> Outcome<(Module, u32)> {
    let mut told = module.clone();
    let ty = told.type_index(&FuncType::new([ValType::I32], []));
    // The last of the imports: all functions of the module's own move by one.
    let mark = module.imported();
    let moved = |function: u32| if function < mark { function } else { function + 1 };
    told.imports.push(Import { module: NAME.into(), name: "mark".into(), ty });
    let mut number = 0_u32;
    for function in &mut told.functions {
        let bytes = std::mem::take(&mut function.body);
        let body = Body::read(&bytes)?;
        let stretches: BTreeSet<usize> = body.stretches().into_iter().collect();
        function.body = body.edited(|place, op, out| {
            if stretches.contains(&place) {
                Instruction::I32Const(number.cast_signed()).encode(out);
                Instruction::Call(mark).encode(out);
                number += 1;
            }
            match op.what {
                Operator::Call { function_index } => Instruction::Call(moved(function_index)).encode(out),
                _ => return false,
            }
            true
        });
    }
    for export in &mut told.exports {
        if export.kind == wasmparser::ExternalKind::Func {
            export.index = moved(export.index);
        }
    }
    let placed = told.lists.iter_mut().flat_map(|list| &mut list.functions);
    placed.for_each(|function| *function = moved(*function));
    told.names.clear();
    Ok((told, number))
}
