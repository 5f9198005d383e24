//! The instructions of one function, with the bytes that they stand in.

use crate::module::{Outcome, unreadable, value_type};
use wasmparser::{BinaryReader, FunctionBody, Operator, ValType};

/// More locals than the engines allow are a broken body, which could ask for any amount of memory.
const LOCALS: usize = 50_000;

/// An instruction and where it stands in the body.
#[derive(Clone, Debug)]
pub struct Op<'a> {
    pub from: usize,
    pub to: usize,
    pub what: Operator<'a>,
}

/// A body as a list of instructions.
#[derive(Clone, Debug)]
pub struct Body<'a> {
    /// The types of the locals that are no parameters.
    pub locals: Vec<ValType>,
    pub ops: Vec<Op<'a>>,
    pub bytes: &'a [u8],
}

impl<'a> Body<'a> {
    /// Reads a body.
    ///
    /// # Errors
    /// If it is broken.
    pub fn read(bytes: &'a [u8]) -> Outcome<Body<'a>> {
        let body = FunctionBody::new(BinaryReader::new(bytes, 0));
        let mut locals = Vec::new();
        for group in body.get_locals_reader().map_err(unreadable)? {
            let (count, ty) = group.map_err(unreadable)?;
            if locals.len() + count as usize > LOCALS {
                return Err(format!("the module can't be read: a function has more than {LOCALS} locals"));
            }
            locals.extend(std::iter::repeat_n(ty, count as usize));
        }
        let mut reader = body.get_operators_reader().map_err(unreadable)?;
        let mut ops = Vec::new();
        while !reader.eof() {
            let (what, from) = reader.read_with_offset().map_err(unreadable)?;
            ops.push(Op { from, to: reader.original_position(), what });
        }
        Ok(Body { locals, ops, bytes })
    }

    /// The bytes of an instruction.
    #[must_use]
    pub fn raw(&self, op: &Op) -> &'a [u8] {
        &self.bytes[op.from..op.to]
    }

    /// The functions that the body calls directly.
    pub fn callees(&self) -> impl Iterator<Item = u32> {
        self.ops.iter().filter_map(|op| match op.what {
            Operator::Call { function_index } => Some(function_index),
            _ => None,
        })
    }

    /// The body with some instructions replaced: `edit` writes what stands in for one and says so, or leaves it.
    pub fn edited(&self, mut edit: impl FnMut(usize, &Op<'a>, &mut Vec<u8>) -> bool) -> Vec<u8> {
        let start = self.ops.first().map_or(self.bytes.len(), |op| op.from);
        let mut out = self.bytes[..start].to_vec();
        for (place, op) in self.ops.iter().enumerate() {
            if !edit(place, op, &mut out) {
                out.extend_from_slice(self.raw(op));
            }
        }
        out
    }

    /// The places (numbers of instructions) from which on code is run or not run as a whole: the beginning, and after each
    /// instruction at which ways part or meet. Each lasts to the next.
    #[must_use]
    pub fn stretches(&self) -> Vec<usize> {
        let parts = |op: &Op| {
            matches!(
                op.what,
                Operator::If { .. }
                    | Operator::Else
                    | Operator::End
                    | Operator::Loop { .. }
                    | Operator::BrIf { .. }
            )
        };
        let after = self.ops.iter().enumerate().filter(|(_, op)| parts(op)).map(|(place, _)| place + 1);
        // Nothing comes after the last `end`.
        std::iter::once(0).chain(after.filter(|place| *place < self.ops.len())).collect()
    }
}

/// A body out of its locals and its instructions.
pub(crate) fn assembled(locals: &[ValType], code: &[u8]) -> Vec<u8> {
    let mut function = wasm_encoder::Function::new_with_locals_types(locals.iter().copied().map(value_type));
    function.raw(code.iter().copied());
    function.into_raw_body()
}
