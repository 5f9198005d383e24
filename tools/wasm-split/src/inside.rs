//! A region as a function of its own.

use crate::body::assembled;
use crate::module::{Outcome, count, unreadable, value_type};
use crate::outline::{Exit, Region, Surgeon};
use std::collections::{BTreeMap, BTreeSet};
use wasm_encoder::{BlockType as EncodedBlock, Encode, Instruction};
use wasmparser::{Operator, ValType};

/// Writes the function that a region becomes.
pub(crate) struct Inside<'s, 'a> {
    surgeon: &'s Surgeon<'a>,
    region: &'s Region,
    told: bool,
    /// Its locals by the names that they had.
    locals: BTreeMap<u32, u32>,
    types: Vec<ValType>,
    code: Vec<u8>,
}

impl<'s, 'a> Inside<'s, 'a> {
    pub(crate) fn new(surgeon: &'s Surgeon<'a>, region: &'s Region, told: bool) -> Inside<'s, 'a> {
        let names = region.into.iter().chain(&region.own);
        let locals = names.enumerate().map(|(new, old)| (*old, count(new))).collect();
        let types = region.own.iter().map(|local| surgeon.local(*local)).collect();
        Inside { surgeon, region, told, locals, types, code: Vec::new() }
    }

    /// The function's body.
    pub(crate) fn written(mut self) -> Outcome<Vec<u8>> {
        let (region, surgeon) = (self.region, self.surgeon);
        // The block stands for the sequence that the region was in, so that labels inside keep their numbers.
        let results = &region.sequence.results;
        // `region` takes no sequence with several results.
        let result = results.first().filter(|_| region.falls);
        let block = result.map_or(EncodedBlock::Empty, |ty| EncodedBlock::Result(value_type(*ty)));
        self.put(&Instruction::Block(block));
        let depth = surgeon.states[region.from].depth;
        for place in region.from..region.end {
            let nested = surgeon.states[place].depth - depth;
            self.op(place, nested)?;
        }
        self.put(&Instruction::End);
        if region.falls {
            self.leave(0, false);
        } else {
            self.put(&Instruction::Unreachable);
        }
        self.put(&Instruction::End);
        Ok(assembled(&self.types, &self.code))
    }

    fn put(&mut self, instruction: &Instruction) {
        instruction.encode(&mut self.code);
    }

    fn local(&mut self, ty: ValType) -> u32 {
        self.types.push(ty);
        count(self.region.into.len() + self.types.len() - 1)
    }

    fn op(&mut self, place: usize, nested: usize) -> Outcome {
        let (region, surgeon) = (self.region, self.surgeon);
        let op = &surgeon.body.ops[place];
        match &op.what {
            Operator::LocalGet { local_index } => self.put(&Instruction::LocalGet(self.locals[local_index])),
            Operator::LocalSet { local_index } => self.put(&Instruction::LocalSet(self.locals[local_index])),
            Operator::LocalTee { local_index } => self.put(&Instruction::LocalTee(self.locals[local_index])),
            Operator::Br { relative_depth }
                if let Some(exit) = surgeon.outside(region, nested, *relative_depth) =>
            {
                self.exit(exit);
            }
            // In the function's own sequence, to return is to reach the end.
            Operator::Return => match surgeon.outside(region, nested, count(surgeon.states[place].depth) - 1)
            {
                Some(exit) => self.exit(exit),
                None => self.put(&Instruction::Br(count(nested))),
            },
            Operator::BrIf { relative_depth }
                if let Some(exit) = surgeon.outside(region, nested, *relative_depth) =>
            {
                let carried = surgeon.label(region, exit).first().copied();
                if let Some(ty) = carried {
                    // The value lies below the condition, and stays there if the branch is not taken.
                    let (condition, value) = (self.local(ValType::I32), self.local(ty));
                    self.put(&Instruction::LocalSet(condition));
                    self.put(&Instruction::LocalTee(value));
                    self.put(&Instruction::LocalGet(condition));
                    self.put(&Instruction::If(EncodedBlock::Empty));
                    self.put(&Instruction::LocalGet(value));
                } else {
                    self.put(&Instruction::If(EncodedBlock::Empty));
                }
                self.exit(exit);
                self.put(&Instruction::End);
            }
            Operator::BrTable { targets } => {
                let targets = targets.targets().chain([Ok(targets.default())]);
                let targets = targets.collect::<Result<Vec<u32>, _>>().map_err(unreadable)?;
                if targets.iter().any(|target| surgeon.outside(region, nested, *target).is_some()) {
                    self.table(&targets, nested);
                } else {
                    self.code.extend_from_slice(surgeon.body.raw(op));
                }
            }
            _ => self.code.extend_from_slice(surgeon.body.raw(op)),
        }
        Ok(())
    }

    /// A choice by number: each way out gets a block around the choice, behind whose end it is taken.
    fn table(&mut self, targets: &[u32], nested: usize) {
        let (region, surgeon) = (self.region, self.surgeon);
        let outside = |target: u32| surgeon.outside(region, nested, target);
        let exits: BTreeSet<Exit> = targets.iter().filter_map(|target| outside(*target)).collect();
        let exits: Vec<Exit> = exits.into_iter().collect();
        // A value for a label within could not get past these blocks: `region` has seen to it that there is none.
        let number = self.local(ValType::I32);
        self.put(&Instruction::LocalSet(number));
        exits.iter().for_each(|_| self.put(&Instruction::Block(EncodedBlock::Empty)));
        self.put(&Instruction::LocalGet(number));
        let moved: Vec<u32> = targets
            .iter()
            .map(|target| match outside(*target) {
                Some(exit) => count(exits.iter().position(|other| *other == exit).expect("collected above")),
                None => target + count(exits.len()),
            })
            .collect();
        let (default, others) = moved.split_last().expect("a table has a default");
        self.put(&Instruction::BrTable(others.into(), *default));
        for exit in &exits {
            self.put(&Instruction::End);
            self.exit(*exit);
        }
        self.put(&Instruction::Unreachable);
    }

    /// Leaves by an exit, the value that it carries on the stack.
    fn exit(&mut self, exit: Exit) {
        let number = self.region.exits.iter().position(|other| *other == exit).expect("noted by `region`");
        let carries = !self.surgeon.label(self.region, exit).is_empty();
        self.leave(number + 1, carries);
        self.put(&Instruction::Return);
    }

    /// Puts the results in place: what the region leaves on the stack, what an exit carries, which exit it is (0 for none),
    /// the locals that have changed. The first or the second is on the stack already.
    fn leave(&mut self, exit: usize, carries: bool) {
        let region = self.region;
        if exit > 0 && region.falls {
            let value = carries.then(|| {
                let value = self.local(region.carried.expect("an exit carries it"));
                self.put(&Instruction::LocalSet(value));
                value
            });
            region.sequence.results.iter().for_each(|ty| self.nothing(*ty));
            value.into_iter().for_each(|value| self.put(&Instruction::LocalGet(value)));
        }
        if let Some(ty) = region.carried
            && !carries
        {
            self.nothing(ty);
        }
        if self.told {
            self.put(&Instruction::I32Const(exit as i32));
        }
        for local in &region.out {
            self.put(&Instruction::LocalGet(self.locals[local]));
        }
    }

    /// Some value of a type: nobody looks at it.
    fn nothing(&mut self, ty: ValType) {
        match ty {
            ValType::I64 => self.put(&Instruction::I64Const(0)),
            ValType::F32 => self.put(&Instruction::F32Const(0.0.into())),
            ValType::F64 => self.put(&Instruction::F64Const(0.0.into())),
            ValType::Ref(ty) if ty.is_extern_ref() => {
                self.put(&Instruction::RefNull(wasm_encoder::HeapType::EXTERN));
            }
            ValType::Ref(_) => self.put(&Instruction::RefNull(wasm_encoder::HeapType::FUNC)),
            _ => self.put(&Instruction::I32Const(0)),
        }
    }
}
