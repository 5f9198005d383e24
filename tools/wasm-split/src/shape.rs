//! The structure of functions: the sequences of instructions that they are made of, and the stack at each.

use crate::body::Body;
use crate::module::{KNOWN, Module, Outcome, unreadable};
use wasmparser::{BlockType, FuncToValidate, Operator, ValType, ValidPayload, Validator, ValidatorResources};

/// What the validator knows at each instruction.
#[derive(Clone, Copy, Debug)]
pub(crate) struct State {
    /// How many values of the innermost block are on the stack.
    pub(crate) height: usize,
    /// How many blocks are open, the function's own included.
    pub(crate) depth: usize,
    pub(crate) unreachable: bool,
}

/// A sequence of instructions: where it begins and where the `end` or `else` stands that ends it.
#[derive(Clone, Debug)]
pub(crate) struct Sequence {
    pub(crate) from: usize,
    pub(crate) end: usize,
    /// What `br` carries to its label, and what it leaves behind.
    pub(crate) label: Vec<ValType>,
    pub(crate) results: Vec<ValType>,
    pub(crate) is_loop: bool,
}

/// The structure of each function.
pub(crate) struct Shapes {
    pub(crate) states: Vec<Vec<State>>,
    pub(crate) sequences: Vec<Vec<Sequence>>,
}

impl Shapes {
    /// Of all functions of a module.
    pub(crate) fn of(module: &Module) -> Outcome<Shapes> {
        let bytes = module.write();
        let mut validator = Validator::new_with_features(KNOWN);
        let mut shapes = Shapes { states: Vec::new(), sequences: Vec::new() };
        for payload in wasmparser::Parser::new(0).parse_all(&bytes) {
            let payload = payload.map_err(unreadable)?;
            if let ValidPayload::Func(function, body) = validator.payload(&payload).map_err(unreadable)? {
                let (states, sequences) = shape(module, function, &Body::read(body.as_bytes())?)?;
                shapes.states.push(states);
                shapes.sequences.push(sequences);
            }
        }
        Ok(shapes)
    }
}

fn shape(
    module: &Module,
    function: FuncToValidate<ValidatorResources>,
    body: &Body,
) -> Outcome<(Vec<State>, Vec<Sequence>)> {
    let ty = &module.types[function.ty as usize];
    let mut validator = function.into_validator(Default::default());
    for local in &body.locals {
        validator.define_locals(0, 1, *local).map_err(unreadable)?;
    }
    let mut states = Vec::new();
    let mut sequences: Vec<Sequence> = Vec::new();
    let mut open = vec![0];
    let results = ty.results().to_vec();
    let begin = |from, label: &[ValType], results: &[ValType], is_loop| Sequence {
        from,
        end: 0,
        label: label.to_vec(),
        results: results.to_vec(),
        is_loop,
    };
    sequences.push(begin(0, &results, &results, false));
    for (place, op) in body.ops.iter().enumerate() {
        let frame = validator.get_control_frame(0).expect("the function's own block is open to its end");
        states.push(State {
            height: validator.operand_stack_height() as usize - frame.height,
            depth: validator.control_stack_height() as usize,
            unreachable: frame.unreachable,
        });
        validator.op(op.to, &op.what).map_err(unreadable)?;
        match op.what {
            Operator::Block { blockty } | Operator::If { blockty } | Operator::Loop { blockty } => {
                let (params, results) = signature(module, blockty);
                let is_loop = matches!(op.what, Operator::Loop { .. });
                open.push(sequences.len());
                let label = if is_loop { &params } else { &results };
                sequences.push(begin(place + 1, label, &results, is_loop));
            }
            Operator::Else => {
                let then = open.pop().expect("`else` is in an `if`");
                sequences[then].end = place;
                let Sequence { label, results, .. } = sequences[then].clone();
                open.push(sequences.len());
                sequences.push(begin(place + 1, &label, &results, false));
            }
            Operator::End => sequences[open.pop().expect("each `end` ends something")].end = place,
            _ => {}
        }
    }
    sequences.sort_by_key(|sequence| sequence.from);
    Ok((states, sequences))
}

fn signature(module: &Module, block: BlockType) -> (Vec<ValType>, Vec<ValType>) {
    match block {
        BlockType::Empty => (Vec::new(), Vec::new()),
        BlockType::Type(ty) => (Vec::new(), vec![ty]),
        BlockType::FuncType(index) => {
            let ty = &module.types[index as usize];
            (ty.params().to_vec(), ty.results().to_vec())
        }
    }
}
