//! Random modules of which most code runs to its end: structured code, a few traps, fuel against endless loops.

use crate::dice::Dice;
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, ElementSection, Elements, EntityType, ExportKind, ExportSection,
    Function, FunctionSection, GlobalSection, GlobalType, HeapType, ImportSection, Instruction as I, MemArg,
    MemorySection, MemoryType, Module, RefType, TableSection, TableType, TypeSection, ValType,
};

const KINDS: [ValType; 5] =
    [ValType::I32, ValType::I64, ValType::F32, ValType::F64, ValType::Ref(RefType::EXTERNREF)];

/// The global that counts down.
const FUEL: u32 = 0;

/// A function ends once it has this many instructions.
const MOST: usize = 500;

type Signature = (Vec<ValType>, Vec<ValType>);

/// A module out of random numbers.
pub fn module(dice: &mut Dice) -> Vec<u8> {
    let types: Vec<Signature> = (0..8)
        .map(|_| {
            let mut some = |most: usize| -> Vec<ValType> {
                let count = dice.below(most + 1);
                (0..count).map(|_| *dice.one_of(&KINDS)).collect()
            };
            (some(3), some(2))
        })
        // Most code has blocks of these types.
        .chain([(vec![], vec![]), (vec![], vec![ValType::I32])])
        .collect();
    let imports: Vec<usize> = (0..3).map(|_| dice.below(types.len())).collect();
    let own: Vec<usize> = (0..2 + dice.below(4)).map(|_| dice.below(types.len())).collect();
    let functions: Vec<usize> = imports.iter().chain(&own).copied().collect();
    let bodies: Vec<Function> =
        own.iter().map(|ty| Maker::new(dice, &types, &functions).function(&types[*ty])).collect();

    let mut file = Module::new();
    let mut section = TypeSection::new();
    for (params, results) in &types {
        section.ty().function(params.iter().copied(), results.iter().copied());
    }
    file.section(&section);
    let mut section = ImportSection::new();
    for (number, ty) in imports.iter().enumerate() {
        section.import("host", &format!("f{number}"), EntityType::Function(*ty as u32));
    }
    file.section(&section);
    let mut section = FunctionSection::new();
    own.iter().for_each(|ty| {
        section.function(*ty as u32);
    });
    file.section(&section);
    let slots = functions.len() as u64 + 1;
    file.section(TableSection::new().table(TableType {
        element_type: RefType::FUNCREF,
        table64: false,
        minimum: slots,
        maximum: dice.once_in(2).then_some(slots),
        shared: false,
    }));
    let memory =
        MemoryType { minimum: 1, maximum: None, memory64: false, shared: false, page_size_log2: None };
    file.section(MemorySection::new().memory(memory));
    let mut section = GlobalSection::new();
    let mutable = |val_type| GlobalType { val_type, mutable: true, shared: false };
    section.global(mutable(ValType::I32), &ConstExpr::i32_const(300));
    section.global(mutable(ValType::I64), &ConstExpr::i64_const(7));
    section.global(mutable(ValType::F64), &ConstExpr::f64_const(0.5.into()));
    file.section(&section);
    let mut section = ExportSection::new();
    for number in (0..functions.len()).filter(|number| *number >= 2) {
        section.export(&format!("e{number}"), ExportKind::Func, number as u32);
    }
    file.section(&section);
    let mut section = ElementSection::new();
    let placed: Vec<u32> = (0..functions.len()).map(|_| dice.below(functions.len()) as u32).collect();
    section.active(None, &ConstExpr::i32_const(1), Elements::Functions(placed.into()));
    file.section(&section);
    let mut section = CodeSection::new();
    bodies.iter().for_each(|body| {
        section.function(body);
    });
    file.section(&section);
    file.finish()
}

struct Maker<'a> {
    dice: &'a mut Dice,
    types: &'a [Signature],
    /// The type of each function.
    functions: &'a [usize],
    locals: Vec<ValType>,
    /// What each open label takes, outermost first.
    labels: Vec<Vec<ValType>>,
    results: Vec<ValType>,
    out: Vec<I<'static>>,
}

impl<'a> Maker<'a> {
    fn new(dice: &'a mut Dice, types: &'a [Signature], functions: &'a [usize]) -> Maker<'a> {
        Maker { dice, types, functions, locals: vec![], labels: vec![], results: vec![], out: vec![] }
    }

    fn function(mut self, (params, results): &Signature) -> Function {
        let own: Vec<ValType> = (0..7).map(|_| *self.dice.one_of(&KINDS)).collect();
        self.locals = params.iter().chain(&own).copied().collect();
        self.labels.push(results.clone());
        self.results = results.clone();
        self.burn();
        self.sequence(&[], results, 4);
        self.tell();
        let mut function = Function::new_with_locals_types(own);
        self.out.iter().for_each(|op| {
            function.instruction(op);
        });
        function.instruction(&I::End);
        function
    }

    /// Tells by a global what is in the locals at the end.
    fn tell(&mut self) {
        for (local, ty) in (0..).zip(self.locals.clone()) {
            let number: &[I] = match ty {
                ValType::I32 => &[I::I64ExtendI32U],
                ValType::I64 => &[],
                ValType::F32 => &[I::I32ReinterpretF32, I::I64ExtendI32U],
                ValType::F64 => &[I::I64ReinterpretF64],
                _ => &[I::RefIsNull, I::I64ExtendI32U],
            };
            self.out.extend([I::GlobalGet(1), I::I64Const(31), I::I64Mul, I::LocalGet(local)]);
            self.out.extend_from_slice(number);
            self.out.extend([I::I64Add, I::GlobalSet(1)]);
        }
    }

    fn put(&mut self, op: I<'static>) {
        self.out.push(op);
    }

    /// Ends all when there is no fuel.
    fn burn(&mut self) {
        self.out.extend([
            I::GlobalGet(FUEL),
            I::I32Eqz,
            I::If(BlockType::Empty),
            I::Unreachable,
            I::End,
            I::GlobalGet(FUEL),
            I::I32Const(1),
            I::I32Sub,
            I::GlobalSet(FUEL),
        ]);
    }

    /// Some statements, with `params` on the stack at first and `results` at the end.
    fn sequence(&mut self, params: &[ValType], results: &[ValType], depth: usize) {
        // Values may lie below the first statements.
        let mut below = params.to_vec();
        let statements = if self.out.len() < MOST { self.dice.below(5) + 1 } else { 0 };
        for _ in 0..statements {
            if self.dice.once_in(2)
                && let Some(ty) = below.pop()
            {
                self.take(ty);
            }
            if self.dice.once_in(8) {
                let ty = *self.dice.one_of(&KINDS);
                self.value(ty, 2);
                below.push(ty);
            }
            if self.statement(depth) {
                // What follows is never run, and may be anything that fits.
                if self.dice.once_in(2) {
                    if self.dice.once_in(2) {
                        self.out.extend([I::I32Add, I::Drop]);
                    }
                    self.statement(depth.min(1));
                }
                // What is on the stack here nobody knows, so it may be what is asked for.
                self.put(I::Unreachable);
                if self.dice.once_in(2) {
                    let from = self.dice.below(results.len() + 1);
                    results[from..].iter().for_each(|ty| self.value(*ty, 1));
                }
                return;
            }
        }
        while let Some(ty) = below.pop() {
            self.take(ty);
        }
        results.iter().for_each(|ty| self.value(*ty, 2));
    }

    /// Takes a value off the stack.
    fn take(&mut self, ty: ValType) {
        match self.local(ty) {
            Some(local) if !self.dice.once_in(4) => self.put(I::LocalSet(local)),
            _ => self.put(I::Drop),
        }
    }

    fn local(&mut self, ty: ValType) -> Option<u32> {
        let fit: Vec<usize> = (0..self.locals.len()).filter(|local| self.locals[*local] == ty).collect();
        (!fit.is_empty()).then(|| *self.dice.one_of(&fit) as u32)
    }

    /// One statement; whether it never comes to its end.
    fn statement(&mut self, depth: usize) -> bool {
        match self.dice.below(if depth == 0 { 12 } else { 20 }) {
            0..4 => {
                let local = self.dice.below(self.locals.len());
                self.value(self.locals[local], 3);
                if self.dice.once_in(4) {
                    self.out.extend([I::LocalTee(local as u32), I::Drop]);
                } else {
                    self.put(I::LocalSet(local as u32));
                }
            }
            4 => {
                self.value(ValType::I64, 3);
                self.put(I::GlobalSet(1));
            }
            5 => {
                self.address();
                self.value(ValType::I64, 2);
                let offset = self.dice.below(16) as u64;
                self.put(I::I64Store(MemArg { offset, align: 0, memory_index: 0 }));
            }
            6 => self.call(),
            7 | 8 => {
                // Out of a block, or on in a loop, if something holds.
                let label = self.dice.below(self.labels.len());
                let carried = self.labels[label].clone();
                carried.iter().for_each(|ty| self.value(*ty, 1));
                self.value(ValType::I32, 1);
                self.put(I::BrIf((self.labels.len() - 1 - label) as u32));
                carried.iter().rev().for_each(|ty| self.take(*ty));
            }
            9 => return self.dice.once_in(3) && self.jump(),
            10 => {
                self.value(ValType::F64, 3);
                self.put(I::GlobalSet(2));
            }
            11 => {
                self.value(ValType::I32, 2);
                self.out.push(I::If(BlockType::Empty));
                self.labels.push(vec![]);
                self.jump();
                self.labels.pop();
                self.put(I::End);
            }
            _ => self.block(depth - 1),
        }
        false
    }

    fn block(&mut self, depth: usize) {
        // Blocks without results most often, as compilers make them.
        let ty = if self.dice.once_in(2) { 8 } else { self.dice.below(self.types.len()) };
        let (params, results) = self.types[ty].clone();
        params.iter().for_each(|ty| self.value(*ty, 2));
        let ty = match (&params[..], &results[..]) {
            ([], []) => BlockType::Empty,
            ([], [result]) => BlockType::Result(*result),
            _ => BlockType::FunctionType(ty as u32),
        };
        let kind = self.dice.below(4);
        match kind {
            0 => self.put(I::Block(ty)),
            1 => self.put(I::Loop(ty)),
            _ => {
                self.value(ValType::I32, 2);
                self.put(I::If(ty));
            }
        }
        self.labels.push(if kind == 1 { params.clone() } else { results.clone() });
        if kind == 1 {
            self.burn();
        }
        self.sequence(&params, &results, depth);
        if kind > 1 && (params != results || self.dice.once_in(2)) {
            self.put(I::Else);
            self.sequence(&params, &results, depth);
        }
        self.labels.pop();
        self.put(I::End);
        results.iter().rev().for_each(|ty| self.take(*ty));
    }

    /// Leaves for somewhere else.
    fn jump(&mut self) -> bool {
        let label = self.dice.below(self.labels.len());
        let depth = |label: usize, all: usize| (all - 1 - label) as u32;
        match self.dice.below(8) {
            0 => self.put(I::Unreachable),
            1 | 2 => {
                self.results.clone().iter().for_each(|ty| self.value(*ty, 2));
                self.put(I::Return);
            }
            3 | 4 => {
                let carried = self.labels[label].clone();
                carried.iter().for_each(|ty| self.value(*ty, 2));
                let all = self.labels.len();
                let alike: Vec<u32> = (0..all)
                    .filter(|other| self.labels[*other] == carried)
                    .map(|other| depth(other, all))
                    .collect();
                let targets: Vec<u32> = (0..self.dice.below(4)).map(|_| *self.dice.one_of(&alike)).collect();
                self.value(ValType::I32, 1);
                self.put(I::BrTable(targets.into(), depth(label, all)));
            }
            _ => {
                self.labels[label].clone().iter().for_each(|ty| self.value(*ty, 2));
                self.put(I::Br(depth(label, self.labels.len())));
            }
        }
        true
    }

    fn address(&mut self) {
        self.value(ValType::I32, 1);
        self.out.extend([I::I32Const(0x3ff), I::I32And]);
    }

    /// Calls a function, directly or by its slot, and takes off what it gives.
    fn call(&mut self) {
        let function = self.dice.below(self.functions.len());
        let ty = self.functions[function];
        let (params, results) = self.types[ty].clone();
        params.iter().for_each(|ty| self.value(*ty, 1));
        if self.dice.once_in(2) {
            // The first slot is empty.
            let slot = self.dice.below(self.functions.len() + 1) as i32;
            self.out.extend([I::I32Const(slot), I::CallIndirect { type_index: ty as u32, table_index: 0 }]);
        } else {
            self.put(I::Call(function as u32));
        }
        results.iter().rev().for_each(|ty| self.take(*ty));
    }

    /// Puts a value of a type on the stack.
    fn value(&mut self, ty: ValType, depth: usize) {
        if depth > 0 && self.dice.once_in(3) && self.out.len() < MOST {
            return self.composed(ty, depth - 1);
        }
        if !self.dice.once_in(4)
            && let Some(local) = self.local(ty)
        {
            return self.put(I::LocalGet(local));
        }
        let number = self.dice.below(70) as i32 - 3;
        let constant = match ty {
            ValType::I32 => I::I32Const(number),
            ValType::I64 => I::I64Const((self.dice.next() as i64) >> self.dice.below(64)),
            ValType::F32 => I::F32Const((number as f32).into()),
            ValType::F64 => I::F64Const(f64::from(number).into()),
            _ => I::RefNull(HeapType::EXTERN),
        };
        self.put(constant);
    }

    fn composed(&mut self, ty: ValType, depth: usize) {
        if self.dice.once_in(4) {
            // A choice, with a result.
            self.value(ValType::I32, depth);
            self.put(I::If(BlockType::Result(ty)));
            self.labels.push(vec![ty]);
            self.sequence(&[], &[ty], depth.min(1));
            self.put(I::Else);
            self.sequence(&[], &[ty], depth.min(1));
            self.labels.pop();
            return self.put(I::End);
        }
        let two = |maker: &mut Self, ty, all: &[I<'static>]| {
            maker.value(ty, depth);
            maker.value(ty, depth);
            let op = maker.dice.one_of(all).clone();
            maker.put(op);
        };
        match ty {
            ValType::I32 => match self.dice.below(4) {
                0 => two(self, ValType::I64, &[I::I64LtS, I::I64Eq]),
                1 => two(self, ValType::F64, &[I::F64Lt, I::F64Ne]),
                2 => {
                    self.value(ValType::Ref(RefType::EXTERNREF), depth);
                    self.put(I::RefIsNull);
                }
                _ => two(self, ValType::I32, &[I::I32Add, I::I32Sub, I::I32DivU, I::I32LtS, I::I32Xor]),
            },
            ValType::I64 if self.dice.once_in(3) => {
                self.address();
                self.put(I::I64Load(MemArg { offset: 3, align: 0, memory_index: 0 }));
            }
            ValType::I64 => two(self, ValType::I64, &[I::I64Add, I::I64Mul, I::I64Rotl]),
            ValType::F32 => two(self, ValType::F32, &[I::F32Add, I::F32Mul]),
            ValType::F64 => two(self, ValType::F64, &[I::F64Add, I::F64Sub]),
            _ => {
                self.value(ty, depth);
                self.value(ty, depth);
                self.value(ValType::I32, depth);
                self.put(I::TypedSelect(ty));
            }
        }
    }
}
