//! A module, read as far as the cut needs it, and written again.

use std::collections::BTreeMap;
use wasm_encoder as enc;
use wasmparser::{
    ElementItems, ElementKind, ExternalKind, FuncType, KnownCustom, MemoryType, Name, Operator, Parser,
    Payload, RefType, TableType, TypeRef, ValType, Validator, WasmFeatures,
};

/// What the cut knows: the second version of WebAssembly without vectors.
pub(crate) const KNOWN: WasmFeatures = WasmFeatures::WASM2.difference(WasmFeatures::SIMD);

/// The bytes of a page of memory.
const PAGE: u64 = 1 << 16;

/// Success, or one sentence.
pub type Outcome<T = ()> = Result<T, String>;

/// A function that JavaScript gives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Import {
    pub module: String,
    pub name: String,
    /// Index of its type.
    pub ty: u32,
}

/// A function of the module.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Function {
    /// Index of its type.
    pub ty: u32,
    /// Its locals and its instructions, as they stand in the file.
    pub body: Vec<u8>,
}

/// A global, with its initial value as instructions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Global {
    pub ty: ValType,
    pub mutable: bool,
    pub value: Vec<u8>,
}

/// What a module offers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Export {
    pub name: String,
    pub kind: ExternalKind,
    pub index: u32,
}

/// Functions in consecutive slots of the first table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slots {
    pub first: u32,
    pub functions: Vec<u32>,
}

/// Bytes that stand in the memory from the beginning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    pub address: u32,
    pub bytes: Vec<u8>,
}

impl Segment {
    /// Writes the bytes into an image of the memory, which grows as needed.
    pub fn copy_to(&self, memory: &mut Vec<u8>) {
        let (start, end) = (self.address as usize, self.address as usize + self.bytes.len());
        memory.resize(memory.len().max(end), 0);
        memory[start..end].copy_from_slice(&self.bytes);
    }
}

/// A module as the page's compiler, wasm-bindgen and wasm-opt leave it: imports are functions, there is one
/// memory, and functions in the first table. Anything else is refused.
#[derive(Clone, Debug, Default)]
pub struct Module {
    pub types: Vec<FuncType>,
    pub imports: Vec<Import>,
    pub functions: Vec<Function>,
    pub tables: Vec<TableType>,
    pub memory: Option<MemoryType>,
    pub globals: Vec<Global>,
    pub exports: Vec<Export>,
    /// Lists of functions in the first table; a module that is to be cut has one.
    pub lists: Vec<Slots>,
    pub data: Vec<Segment>,
    /// Names of functions, imports among them, by index.
    pub names: BTreeMap<u32, String>,
}

/// A sentence for an error of the reader.
pub(crate) fn unreadable(error: wasmparser::BinaryReaderError) -> String {
    format!("the module can't be read: {error}")
}

pub(crate) fn refuse(what: &str) -> String {
    format!("the module has {what}, which the cut does not know")
}

impl Module {
    /// Reads a module.
    ///
    /// # Errors
    /// If it is broken, or has something that the cut does not know.
    pub fn read(bytes: &[u8]) -> Outcome<Module> {
        Validator::new_with_features(KNOWN).validate_all(bytes).map_err(unreadable)?;
        let mut module = Module::default();
        for payload in Parser::new(0).parse_all(bytes) {
            module.take(payload.map_err(unreadable)?)?;
        }
        module.check_places()?;
        Ok(module)
    }

    /// Refuses functions and data that don't fit where they belong, and data of which the order matters.
    fn check_places(&self) -> Outcome {
        let slots = self.tables.first().map_or(0, |table| table.initial);
        if self.lists.iter().any(|list| u64::from(list.first) + list.functions.len() as u64 > slots) {
            return Err(refuse("functions outside its table"));
        }
        let size = self.memory.map_or(0, |memory| memory.initial * PAGE);
        let end = |segment: &Segment| u64::from(segment.address) + segment.bytes.len() as u64;
        if self.data.iter().any(|segment| end(segment) > size) {
            return Err(refuse("data outside its memory"));
        }
        let mut data: Vec<&Segment> = self.data.iter().filter(|segment| !segment.bytes.is_empty()).collect();
        data.sort_by_key(|segment| segment.address);
        if data.windows(2).any(|pair| end(pair[0]) > u64::from(pair[1].address)) {
            return Err(refuse("data on top of other data"));
        }
        Ok(())
    }

    fn take(&mut self, payload: Payload) -> Outcome {
        match payload {
            Payload::TypeSection(types) => {
                for ty in types.into_iter_err_on_gc_types() {
                    self.types.push(ty.map_err(unreadable)?);
                }
            }
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    let import = import.map_err(unreadable)?;
                    let TypeRef::Func(ty) = import.ty else {
                        return Err(refuse("an import that is no function"));
                    };
                    self.imports.push(Import { module: import.module.into(), name: import.name.into(), ty });
                }
            }
            Payload::FunctionSection(functions) => {
                for ty in functions {
                    self.functions.push(Function { ty: ty.map_err(unreadable)?, body: Vec::new() });
                }
            }
            Payload::TableSection(tables) => {
                for table in tables {
                    self.tables.push(table.map_err(unreadable)?.ty);
                }
            }
            Payload::MemorySection(memories) => {
                for memory in memories {
                    if self.memory.replace(memory.map_err(unreadable)?).is_some() {
                        return Err(refuse("two memories"));
                    }
                }
            }
            Payload::GlobalSection(globals) => {
                for global in globals {
                    let global = global.map_err(unreadable)?;
                    for op in global.init_expr.get_operators_reader() {
                        check(&op.map_err(unreadable)?)?;
                    }
                    let mut reader = global.init_expr.get_binary_reader();
                    let value = reader.read_bytes(reader.bytes_remaining()).map_err(unreadable)?;
                    // Without the `end`, which the encoder writes itself.
                    let value = value[..value.len() - 1].to_vec();
                    self.globals.push(Global {
                        ty: global.ty.content_type,
                        mutable: global.ty.mutable,
                        value,
                    });
                }
            }
            Payload::ExportSection(exports) => {
                for export in exports {
                    let export = export.map_err(unreadable)?;
                    self.exports.push(Export {
                        name: export.name.into(),
                        kind: export.kind,
                        index: export.index,
                    });
                }
            }
            Payload::ElementSection(elements) => {
                for element in elements {
                    let element = element.map_err(unreadable)?;
                    let ElementKind::Active { table_index: None | Some(0), offset_expr } = element.kind
                    else {
                        return Err(refuse("elements that are not placed in its first table"));
                    };
                    let ElementItems::Functions(functions) = element.items else {
                        return Err(refuse("elements that are no functions"));
                    };
                    let functions = functions.into_iter().collect::<Result<_, _>>().map_err(unreadable)?;
                    self.lists.push(Slots { first: constant(&offset_expr)?, functions });
                }
            }
            Payload::CodeSectionEntry(body) => {
                let number = self.functions.iter().position(|function| function.body.is_empty());
                let number = number.ok_or_else(|| refuse("more bodies than functions"))?;
                for op in body.get_operators_reader().map_err(unreadable)? {
                    check(&op.map_err(unreadable)?)?;
                }
                self.functions[number].body = body.as_bytes().to_vec();
            }
            Payload::DataSection(segments) => {
                for segment in segments {
                    let segment = segment.map_err(unreadable)?;
                    let wasmparser::DataKind::Active { memory_index: 0, offset_expr } = segment.kind else {
                        return Err(refuse("data that is not placed"));
                    };
                    self.data
                        .push(Segment { address: constant(&offset_expr)?, bytes: segment.data.to_vec() });
                }
            }
            Payload::CustomSection(section) => {
                if let KnownCustom::Name(names) = section.as_known() {
                    for name in names {
                        if let Name::Function(functions) = name.map_err(unreadable)? {
                            for naming in functions {
                                let naming = naming.map_err(unreadable)?;
                                self.names.insert(naming.index, naming.name.into());
                            }
                        }
                    }
                }
            }
            Payload::Version { .. }
            | Payload::DataCountSection { .. }
            | Payload::CodeSectionStart { .. }
            | Payload::End(_) => {}
            Payload::StartSection { .. } => return Err(refuse("a start function")),
            _ => return Err(refuse("an unknown section")),
        }
        Ok(())
    }

    /// All slots of the table that hold a function, with its index. Of two that claim a slot, the later has it.
    #[must_use]
    pub fn placed(&self) -> BTreeMap<u32, u32> {
        self.lists.iter().flat_map(|list| (list.first..).zip(list.functions.iter().copied())).collect()
    }

    /// How many functions are imported: the index of the first of its own.
    #[must_use]
    pub fn imported(&self) -> u32 {
        count(self.imports.len())
    }

    /// The type of a function by its index, imports first.
    #[must_use]
    pub fn type_of(&self, function: u32) -> u32 {
        let own = function.checked_sub(self.imported());
        own.map_or_else(|| self.imports[function as usize].ty, |own| self.functions[own as usize].ty)
    }

    /// The index of a type, added if it is new.
    pub fn type_index(&mut self, ty: &FuncType) -> u32 {
        let found = self.types.iter().position(|known| known == ty);
        count(found.unwrap_or_else(|| {
            self.types.push(ty.clone());
            self.types.len() - 1
        }))
    }

    /// The memory, the tables and the globals, under the names by which parts share them.
    pub(crate) fn state(&self) -> impl Iterator<Item = Export> {
        let all = |kind, letter, length| {
            (0..count(length)).map(move |index| Export { name: format!("${letter}{index}"), kind, index })
        };
        all(ExternalKind::Memory, 'm', self.memory.iter().len())
            .chain(all(ExternalKind::Table, 't', self.tables.len()))
            .chain(all(ExternalKind::Global, 'g', self.globals.len()))
    }

    /// Writes the module, with names if it has any.
    #[must_use]
    pub fn write(&self) -> Vec<u8> {
        self.write_with(&[])
    }

    /// Writes the module so that it imports its [`state`](Self::state) from another one.
    pub(crate) fn write_importing(&self, from: &str) -> Vec<u8> {
        let types = (self.memory.iter().map(|ty| enc::EntityType::from(memory(*ty))))
            .chain(self.tables.iter().map(|ty| table(ty).into()))
            .chain(self.globals.iter().map(|own| global(own).into()));
        let state: Vec<_> = self.state().zip(types).map(|(export, ty)| (from, export.name, ty)).collect();
        Module { memory: None, tables: Vec::new(), globals: Vec::new(), ..self.clone() }.write_with(&state)
    }

    fn write_with(&self, more_imports: &[(&str, String, enc::EntityType)]) -> Vec<u8> {
        let mut file = enc::Module::new();
        file.section(&types(&self.types));
        let mut imports = enc::ImportSection::new();
        for import in &self.imports {
            imports.import(&import.module, &import.name, enc::EntityType::Function(import.ty));
        }
        for (module, name, ty) in more_imports {
            imports.import(module, name, *ty);
        }
        file.section(&imports);
        let mut functions = enc::FunctionSection::new();
        self.functions.iter().for_each(|function| {
            functions.function(function.ty);
        });
        file.section(&functions);
        let mut tables = enc::TableSection::new();
        self.tables.iter().for_each(|ty| {
            tables.table(table(ty));
        });
        file.section(&tables);
        if let Some(ty) = self.memory {
            file.section(enc::MemorySection::new().memory(memory(ty)));
        }
        let mut globals = enc::GlobalSection::new();
        for own in &self.globals {
            globals.global(global(own), &enc::ConstExpr::raw(own.value.iter().copied()));
        }
        file.section(&globals);
        let mut exports = enc::ExportSection::new();
        for own in &self.exports {
            exports.export(&own.name, export_kind(own.kind), own.index);
        }
        file.section(&exports);
        if !self.lists.is_empty() {
            file.section(&elements(&self.lists));
        }
        file.section(&code(self.functions.iter().map(|function| function.body.as_slice())));
        if !self.data.is_empty() {
            file.section(&data(&self.data));
        }
        if !self.names.is_empty() {
            file.section(&names(&self.names));
        }
        file.finish()
    }
}

/// Refuses instructions that name what the cut moves: functions as values, the slots of the first table, segments.
fn check(what: &Operator) -> Outcome {
    use Operator as O;
    match what {
        O::RefFunc { .. }
        | O::TableGet { table: 0 }
        | O::TableSet { table: 0 }
        | O::TableSize { table: 0 }
        | O::TableGrow { table: 0 }
        | O::TableFill { table: 0 }
        | O::TableCopy { dst_table: 0, .. }
        | O::TableCopy { src_table: 0, .. }
        | O::TableInit { .. }
        | O::ElemDrop { .. }
        | O::MemoryInit { .. }
        | O::DataDrop { .. } => Err(refuse(&format!("the instruction {what:?}"))),
        _ => Ok(()),
    }
}

/// A length or an index as modules have them.
pub(crate) fn count(length: usize) -> u32 {
    u32::try_from(length).expect("a module has far fewer")
}

/// The number in an expression that is one constant.
pub(crate) fn constant(expression: &wasmparser::ConstExpr) -> Outcome<u32> {
    match expression.get_operators_reader().read().map_err(unreadable)? {
        Operator::I32Const { value } => Ok(value.cast_unsigned()),
        _ => Err(refuse("a place that is no constant")),
    }
}

/// A type of values, for the writer.
pub(crate) fn value_type(ty: ValType) -> enc::ValType {
    match ty {
        ValType::I32 => enc::ValType::I32,
        ValType::I64 => enc::ValType::I64,
        ValType::F32 => enc::ValType::F32,
        ValType::F64 => enc::ValType::F64,
        ValType::V128 => enc::ValType::V128,
        ValType::Ref(ty) => enc::ValType::Ref(reference(ty)),
    }
}

fn reference(ty: RefType) -> enc::RefType {
    if ty.is_extern_ref() { enc::RefType::EXTERNREF } else { enc::RefType::FUNCREF }
}

/// The section of types.
fn types(types: &[FuncType]) -> enc::TypeSection {
    let mut section = enc::TypeSection::new();
    for ty in types {
        let (params, results) = (ty.params().iter().copied(), ty.results().iter().copied());
        section.ty().function(params.map(value_type), results.map(value_type));
    }
    section
}

fn table(ty: &TableType) -> enc::TableType {
    enc::TableType {
        element_type: reference(ty.element_type),
        table64: false,
        minimum: ty.initial,
        maximum: ty.maximum,
        shared: false,
    }
}

fn memory(ty: MemoryType) -> enc::MemoryType {
    enc::MemoryType {
        minimum: ty.initial,
        maximum: ty.maximum,
        memory64: false,
        shared: ty.shared,
        page_size_log2: None,
    }
}

fn global(own: &Global) -> enc::GlobalType {
    enc::GlobalType { val_type: value_type(own.ty), mutable: own.mutable, shared: false }
}

fn export_kind(kind: ExternalKind) -> enc::ExportKind {
    match kind {
        ExternalKind::Table => enc::ExportKind::Table,
        ExternalKind::Memory => enc::ExportKind::Memory,
        ExternalKind::Global => enc::ExportKind::Global,
        _ => enc::ExportKind::Func,
    }
}

/// Functions in the first table.
fn elements<'a>(lists: impl IntoIterator<Item = &'a Slots>) -> enc::ElementSection {
    let mut section = enc::ElementSection::new();
    for list in lists {
        let place = enc::ConstExpr::i32_const(list.first.cast_signed());
        section.active(None, &place, enc::Elements::Functions(list.functions.as_slice().into()));
    }
    section
}

/// The section of bodies.
fn code<'a>(bodies: impl IntoIterator<Item = &'a [u8]>) -> enc::CodeSection {
    let mut section = enc::CodeSection::new();
    bodies.into_iter().for_each(|body| {
        section.raw(body);
    });
    section
}

/// The section of data.
fn data(segments: &[Segment]) -> enc::DataSection {
    let mut section = enc::DataSection::new();
    for segment in segments {
        let place = enc::ConstExpr::i32_const(segment.address.cast_signed());
        section.active(0, &place, segment.bytes.iter().copied());
    }
    section
}

/// The section of names.
fn names(functions: &BTreeMap<u32, String>) -> enc::NameSection {
    let mut map = enc::NameMap::new();
    functions.iter().for_each(|(index, name)| map.append(*index, name));
    let mut section = enc::NameSection::new();
    section.functions(&map);
    section
}
