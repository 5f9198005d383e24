//! One module in two halves that share memory, tables and globals.
//!
//! The first half calls a function of the second through the table, by way of a small function for each type
//! (`through`) that has the second half fetched if the slot is still empty. Where a pointer to a function of the second half
//! can be called before it is there, a stub stands in its slot. The second half, when it comes, puts its functions and its data
//! in place.

use crate::body::Body;
use crate::data::Early;
use crate::module::{self, Function, Import, Module, Outcome, Slots, count, refuse};
use std::collections::{BTreeMap, BTreeSet};
use wasm_encoder::{self as enc, Encode, Instruction};
use wasmparser::{ExternalKind, Operator, RefType, TableType};

/// The function of JavaScript that has the second half fetched, and returns when it is there.
pub const LOAD: (&str, &str) = ("late", "load");

/// The module that the second half takes from the first, by JavaScript's name.
pub const FIRST: &str = "";

/// What there is to choose.
#[derive(Clone, Copy, Debug)]
pub struct Way {
    /// Whether the data of the second half are there from the beginning, but wrong.
    pub rubbish: bool,
    /// A function of the first half that the second calls stands in both if its body has at most this many bytes: an
    /// engine does not inline calls from one module into another, and small functions are what it would inline.
    pub twin_max: usize,
}

impl Default for Way {
    fn default() -> Way {
        Way { rubbish: false, twin_max: 100 }
    }
}

/// What stands for data that must not be read yet.
const RUBBISH: u8 = 0xa5;

/// Both halves.
#[derive(Clone, Debug)]
pub struct Halves {
    pub first: Vec<u8>,
    pub late: Vec<u8>,
    /// The same with the names of functions, for those who look at them.
    pub first_named: Vec<u8>,
    pub late_named: Vec<u8>,
    pub told: Told,
}

/// What the cut came to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Told {
    pub kept: usize,
    pub late: usize,
    pub stubs: usize,
    pub through: usize,
    pub shared: usize,
    /// Functions that stand in both halves, counted as kept.
    pub twins: usize,
}

/// Cuts a module. `kept` are the functions of the first half, by their number among the module's own; `early` is what they
/// can point at.
///
/// # Errors
/// If the module has something that the cut does not know.
pub fn halves(module: &Module, kept: &BTreeSet<usize>, early: &Early, way: Way) -> Outcome<Halves> {
    check_names(module)?;
    let plan = Plan::of(module, kept, early, way.twin_max)?;
    let (mut first_data, late_data) = early.halves(&module.data);
    if way.rubbish {
        let wrong = |segment: &module::Segment| vec![RUBBISH; segment.bytes.len()];
        first_data.extend(
            late_data
                .iter()
                .map(|segment| module::Segment { address: segment.address, bytes: wrong(segment) }),
        );
    }
    let first = plan.first(first_data)?;
    let late = plan.late(&late_data)?;
    let told = Told {
        kept: plan.kept.len(),
        late: plan.rest.len() - plan.twins,
        stubs: plan.stubs.len(),
        through: plan.through.len(),
        shared: plan.shared.len(),
        twins: plan.twins,
    };
    let first_named = first.write();
    let bare = Module { names: BTreeMap::new(), ..first };
    Ok(Halves { first: bare.write(), first_named, late: late.0, late_named: late.1, told })
}

/// Who goes where.
struct Plan<'a> {
    module: &'a Module,
    imported: u32,
    /// Functions by their index in the module, in the order in which they stand in their half.
    kept: Vec<u32>,
    rest: Vec<u32>,
    /// The first slot of each function of the second half that the first can reach.
    slots: BTreeMap<u32, u32>,
    /// Functions of the second half that get a slot only for that.
    extra: Vec<u32>,
    /// Types of functions that are called in the second half, by type.
    through: BTreeMap<u32, u32>,
    /// Functions of the second half whose slots hold a stub until it comes.
    stubs: BTreeMap<u32, u32>,
    /// Imports that each half needs.
    first_imports: Vec<u32>,
    late_imports: Vec<u32>,
    /// How many of them stand in both.
    twins: usize,
    /// Functions of the first half that the second calls, and their names.
    shared: Vec<(u32, String)>,
    /// The new index of each function of the first half.
    new: BTreeMap<u32, u32>,
    load: u32,
}

impl<'a> Plan<'a> {
    fn of(module: &'a Module, kept: &BTreeSet<usize>, early: &Early, twin_max: usize) -> Outcome<Plan<'a>> {
        let imported = module.imported();
        let own = (0..count(module.functions.len())).map(|number| imported + number);
        let is_kept = |function: u32| kept.contains(&((function - imported) as usize));
        let (mut kept, mut rest): (Vec<u32>, Vec<u32>) = own.partition(|function| is_kept(*function));
        kept.sort_by_cached_key(|function| place(module, *function));
        let stays = |function: u32| function < imported || is_kept(function);

        let mut slots = BTreeMap::new();
        let mut known = BTreeSet::new();
        let (mut used_first, mut used_late) = (BTreeSet::new(), BTreeSet::new());
        for (slot, function) in module.placed() {
            if function < imported {
                used_first.insert(function);
            } else if !stays(function) {
                slots.entry(function).or_insert(slot);
                if early.slots.contains(&slot) {
                    known.insert(function);
                }
            }
        }
        let mut called_late = BTreeSet::new();
        let mut shared = BTreeSet::new();
        for (number, function) in module.functions.iter().enumerate() {
            let in_first = is_kept(imported + count(number));
            for op in Body::read(&function.body)?.ops {
                let Operator::Call { function_index: callee } = op.what else { continue };
                match (in_first, callee < imported, stays(callee)) {
                    (true, true, _) => drop(used_first.insert(callee)),
                    (true, false, false) => drop(called_late.insert(callee)),
                    (false, true, _) => drop(used_late.insert(callee)),
                    (false, false, true) => drop(shared.insert(callee)),
                    _ => {}
                }
            }
        }
        let twins = twins(module, twin_max, &mut shared, &mut used_late, stays)?;
        rest.extend(&twins);
        rest.sort_by_cached_key(|function| place(module, *function));
        for export in &module.exports {
            if export.kind != ExternalKind::Func {
                continue;
            }
            if export.index < imported {
                used_first.insert(export.index);
            } else if !stays(export.index) {
                known.insert(export.index);
            }
        }
        let mut extra = Vec::new();
        let table = module.tables.first().map_or(0, |table| table.initial as u32);
        // In the order in which they stand, so that slots in a row hold functions in a row.
        for function in
            rest.iter().filter(|function| called_late.contains(function) || known.contains(function))
        {
            slots.entry(*function).or_insert_with(|| {
                extra.push(*function);
                table + count(extra.len()) - 1
            });
        }
        let calls = |table: &TableType| table.element_type == RefType::FUNCREF;
        if !slots.is_empty() && !module.tables.first().is_some_and(calls) {
            return Err(
                "the module has no table of functions, by which its halves could call each other".into()
            );
        }
        let first_imports: Vec<u32> = (0..imported)
            .filter(|import| used_first.contains(import) || !used_late.contains(import))
            .collect();

        let mut new: BTreeMap<u32, u32> = BTreeMap::new();
        new.extend(first_imports.iter().enumerate().map(|(place, import)| (*import, count(place))));
        let load = count(first_imports.len());
        let mut next = load + 1;
        let mut number = || {
            next += 1;
            next - 1
        };
        new.extend(kept.iter().map(|function| (*function, number())));
        let types: BTreeSet<u32> =
            called_late.iter().chain(&known).map(|function| module.type_of(*function)).collect();
        let through = types.into_iter().map(|ty| (ty, number())).collect();
        let stubs = known.iter().map(|function| (*function, number())).collect();
        let taken = |name: &String| module.exports.iter().any(|export| export.name == *name);
        let names = (0..).map(|place| format!("_{}", short(place))).filter(|name| !taken(name));
        let shared = kept.iter().copied().filter(|function| shared.contains(function)).zip(names).collect();
        let late_imports = used_late.into_iter().collect();
        Ok(Plan {
            module,
            imported,
            kept,
            rest,
            slots,
            extra,
            through,
            stubs,
            first_imports,
            late_imports,
            twins: twins.len(),
            shared,
            new,
            load,
        })
    }

    fn stays(&self, function: u32) -> bool {
        self.new.contains_key(&function)
    }

    fn name(&self, function: u32) -> String {
        self.module.names.get(&function).cloned().unwrap_or_default()
    }

    fn function(&self, index: u32) -> &Function {
        &self.module.functions[(index - self.imported) as usize]
    }

    /// The first half.
    fn first(&self, data: Vec<module::Segment>) -> Outcome<Module> {
        let whole = self.module;
        let mut types = whole.types.clone();
        // `through` takes the slot as one more parameter.
        let through: Vec<(u32, Function)> = self
            .through
            .keys()
            .map(|ty| {
                let called = &whole.types[*ty as usize];
                let params = called.params().iter().copied().chain([wasmparser::ValType::I32]);
                let own = wasmparser::FuncType::new(params, called.results().iter().copied());
                let index = types.iter().position(|known| *known == own).unwrap_or_else(|| {
                    types.push(own);
                    types.len() - 1
                });
                (*ty, Function { ty: count(index), body: self.through_body(*ty) })
            })
            .collect();
        let nothing = wasmparser::FuncType::new([], []);
        let load = types.iter().position(|known| *known == nothing).unwrap_or_else(|| {
            types.push(nothing);
            types.len() - 1
        });
        let mut first = Module {
            types,
            memory: whole.memory,
            globals: whole.globals.clone(),
            tables: self.tables(),
            data,
            ..Module::default()
        };
        first.imports =
            self.first_imports.iter().map(|import| whole.imports[*import as usize].clone()).collect();
        first.imports.push(Import { module: LOAD.0.into(), name: LOAD.1.into(), ty: count(load) });
        for function in &self.kept {
            let Function { ty, body } = self.function(*function);
            first.functions.push(Function { ty: *ty, body: self.kept_body(body)? });
        }
        first.functions.extend(through.into_iter().map(|(_, function)| function));
        for function in self.stubs.keys() {
            let ty = whole.type_of(*function);
            first.functions.push(Function { ty, body: self.stub(*function) });
        }
        first.exports = whole.exports.clone();
        for export in &mut first.exports {
            if export.kind == ExternalKind::Func {
                export.index = self.seen(export.index);
            }
        }
        let offer = |name: String, kind, index| module::Export { name, kind, index };
        let shared = self.shared.iter();
        first.exports.extend(
            shared.map(|(function, name)| offer(name.clone(), ExternalKind::Func, self.new[function])),
        );
        first.exports.extend(whole.memory.map(|_| offer("$m".into(), ExternalKind::Memory, 0)));
        for number in 0..count(whole.tables.len()) {
            first.exports.push(offer(format!("$t{number}"), ExternalKind::Table, number));
        }
        for number in 0..count(whole.globals.len()) {
            first.exports.push(offer(format!("$g{number}"), ExternalKind::Global, number));
        }
        first.lists =
            self.lists(|function| self.new.get(&function).or_else(|| self.stubs.get(&function)).copied());
        for (index, place) in &self.new {
            first.names.insert(*place, self.name(*index));
        }
        for (ty, place) in &self.through {
            first.names.insert(*place, format!("cut::through::<{ty}>"));
        }
        for (function, place) in &self.stubs {
            first.names.insert(*place, format!("cut::stub::<{}>", self.name(*function)));
        }
        Ok(first)
    }

    /// The index in the first half of what stands for a function.
    fn seen(&self, function: u32) -> u32 {
        self.new.get(&function).or_else(|| self.stubs.get(&function)).copied().expect("exports are known")
    }

    /// The tables, with room in the first for the functions that get a slot besides.
    fn tables(&self) -> Vec<TableType> {
        let mut tables = self.module.tables.clone();
        if let Some(table) = tables.first_mut() {
            let extra = self.extra.len() as u64;
            table.initial += extra;
            table.maximum = table.maximum.map(|maximum| (maximum + extra).min(u64::from(u32::MAX)));
        }
        tables
    }

    /// The table's functions that `index` knows, as lists without gaps.
    fn lists(&self, index: impl Fn(u32) -> Option<u32>) -> Vec<Slots> {
        let extra = self.extra.iter().map(|function| (self.slots[function], *function));
        let placed: BTreeMap<u32, u32> = self
            .module
            .placed()
            .into_iter()
            .chain(extra)
            .filter_map(|(slot, function)| Some((slot, index(function)?)))
            .collect();
        let mut lists: Vec<Slots> = Vec::new();
        for (slot, function) in placed {
            match lists.last_mut() {
                Some(list) if list.first + count(list.functions.len()) == slot => {
                    list.functions.push(function)
                }
                _ => lists.push(Slots { first: slot, functions: vec![function] }),
            }
        }
        lists
    }

    fn kept_body(&self, body: &[u8]) -> Outcome<Vec<u8>> {
        Ok(Body::read(body)?.edited(|_, op, out| {
            let Operator::Call { function_index } = op.what else { return false };
            if let Some(index) = self.new.get(&function_index) {
                Instruction::Call(*index).encode(out);
            } else {
                Instruction::I32Const(self.slots[&function_index].cast_signed()).encode(out);
                Instruction::Call(self.through[&self.module.type_of(function_index)]).encode(out);
            }
            true
        }))
    }

    /// Calls a slot that the second half fills, and has that fetched if it is not there.
    fn through_body(&self, ty: u32) -> Vec<u8> {
        let params = count(self.module.types[ty as usize].params().len());
        let mut code = Vec::new();
        Instruction::LocalGet(params).encode(&mut code);
        Instruction::TableGet(0).encode(&mut code);
        Instruction::RefIsNull.encode(&mut code);
        Instruction::If(enc::BlockType::Empty).encode(&mut code);
        Instruction::Call(self.load).encode(&mut code);
        Instruction::End.encode(&mut code);
        (0..=params).for_each(|param| Instruction::LocalGet(param).encode(&mut code));
        Instruction::CallIndirect { type_index: ty, table_index: 0 }.encode(&mut code);
        Instruction::End.encode(&mut code);
        crate::body::assembled(&[], &code)
    }

    /// Stands in a slot until the second half is there.
    fn stub(&self, function: u32) -> Vec<u8> {
        let ty = self.module.type_of(function);
        let params = count(self.module.types[ty as usize].params().len());
        let mut code = Vec::new();
        Instruction::Call(self.load).encode(&mut code);
        (0..params).for_each(|param| Instruction::LocalGet(param).encode(&mut code));
        Instruction::I32Const(self.slots[&function].cast_signed()).encode(&mut code);
        Instruction::CallIndirect { type_index: ty, table_index: 0 }.encode(&mut code);
        Instruction::End.encode(&mut code);
        crate::body::assembled(&[], &code)
    }

    /// The second half, without names and with them.
    fn late(&self, data: &[module::Segment]) -> Outcome<(Vec<u8>, Vec<u8>)> {
        let whole = self.module;
        let mut file = enc::Module::new();
        file.section(&module::types(&whole.types));
        let mut new: BTreeMap<u32, u32> = BTreeMap::new();
        let mut imports = enc::ImportSection::new();
        for import in &self.late_imports {
            let Import { module, name, ty } = &whole.imports[*import as usize];
            imports.import(module, name, enc::EntityType::Function(*ty));
            new.insert(*import, count(new.len()));
        }
        for (function, name) in &self.shared {
            imports.import(FIRST, name, enc::EntityType::Function(whole.type_of(*function)));
            new.insert(*function, count(new.len()));
        }
        if let Some(ty) = whole.memory {
            imports.import(FIRST, "$m", module::memory(ty));
        }
        for (number, ty) in self.tables().iter().enumerate() {
            imports.import(FIRST, &format!("$t{number}"), module::table(ty));
        }
        for (number, own) in whole.globals.iter().enumerate() {
            imports.import(FIRST, &format!("$g{number}"), module::global(own));
        }
        file.section(&imports);
        let mut functions = enc::FunctionSection::new();
        for function in &self.rest {
            functions.function(self.function(*function).ty);
            new.insert(*function, count(new.len()));
        }
        file.section(&functions);
        let lists = self.lists(|function| if self.stays(function) { None } else { Some(new[&function]) });
        file.section(&module::elements(&lists));
        let mut code = enc::CodeSection::new();
        for function in &self.rest {
            let body = Body::read(&self.function(*function).body)?.edited(|_, op, out| {
                let Operator::Call { function_index } = op.what else { return false };
                Instruction::Call(new[&function_index]).encode(out);
                true
            });
            code.raw(&body);
        }
        file.section(&code);
        file.section(&module::data(data));
        let bare = file.clone().finish();
        let names = new.iter().map(|(old, new)| (*new, self.name(*old))).collect();
        file.section(&module::names(&names));
        Ok((bare, file.finish()))
    }
}

/// The functions that stand in both halves; the others of those that the second half calls are left in `shared`. What
/// the second half imports for them is added to `imports`.
fn twins(
    module: &Module,
    bytes_max: usize,
    shared: &mut BTreeSet<u32>,
    imports: &mut BTreeSet<u32>,
    stays: impl Fn(u32) -> bool,
) -> Outcome<BTreeSet<u32>> {
    let mut twins = BTreeSet::new();
    let mut open: Vec<u32> = shared.iter().copied().collect();
    while let Some(function) = open.pop() {
        let body = &module.functions[(function - module.imported()) as usize].body;
        if body.len() > bytes_max || !twins.insert(function) {
            continue;
        }
        for op in Body::read(body)?.ops {
            let Operator::Call { function_index: callee } = op.what else { continue };
            if callee < module.imported() {
                imports.insert(callee);
            } else if stays(callee) && shared.insert(callee) {
                open.push(callee);
            }
        }
    }
    shared.retain(|function| !twins.contains(function));
    Ok(twins)
}

/// Functions that were one function in the source, or do the same for another type, stand side by side, by size: they look
/// alike, which is what compression lives on.
fn place(module: &Module, function: u32) -> (String, usize, u32) {
    let name = module.names.get(&function).map_or("", String::as_str);
    let size = module.functions[(function - module.imported()) as usize].body.len();
    let bare = bare(name);
    // Of `<Type as Trait>::method` only the trait's half counts.
    let what = bare.split_once(" as ").map(|(_, what)| what.to_owned());
    (what.unwrap_or(bare), size, function)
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

/// Refuses names that the halves have for each other.
fn check_names(module: &Module) -> Outcome {
    if module.imports.iter().any(|import| [FIRST, LOAD.0].contains(&import.module.as_str())) {
        return Err(refuse("an import from a module with a name of the cut's own"));
    }
    if module.exports.iter().any(|export| export.name.starts_with('$')) {
        return Err(refuse("an export that begins with `$`"));
    }
    Ok(())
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
