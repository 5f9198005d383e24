//! What the linker's records say about data.

use crate::dice::Dice;
use std::collections::{BTreeMap, BTreeSet};
use wasm_encoder::{
    CodeSection, ConstExpr, CustomSection, DataSection, Encode, Function, FunctionSection, Instruction,
    LinkingSection, MemorySection, MemoryType, Module, SymbolTable, TypeSection,
};
use wasm_split::data::Early;
use wasm_split::linked::{Cover, Linked, Symbol, without_records};

/// Kinds of records, by their numbers in the tool conventions.
const TABLE_INDEX_SLEB: u8 = 1;
const TABLE_INDEX_I32: u8 = 2;
const ADDRESS_SLEB: u8 = 4;
const ADDRESS_I32: u8 = 5;

/// A record: its kind, where, to which symbol, how far beside it.
type Record = (u8, u32, u32, i32);

/// `linking` with the names of segments, which the encoder does not write.
struct Segments<'a>(&'a [&'a str]);

impl Encode for Segments<'_> {
    fn encode(&self, sink: &mut Vec<u8>) {
        let mut inside = Vec::new();
        (self.0.len() as u32).encode(&mut inside);
        for name in self.0 {
            name.encode(&mut inside);
            // Alignment and flags.
            inside.extend([0, 0]);
        }
        sink.push(5);
        inside.encode(sink);
    }
}

fn records(name: &'static str, section: u32, records: &[Record]) -> CustomSection<'static> {
    let mut data = Vec::new();
    section.encode(&mut data);
    (records.len() as u32).encode(&mut data);
    for (kind, offset, symbol, beside) in records {
        data.push(*kind);
        offset.encode(&mut data);
        symbol.encode(&mut data);
        if ![TABLE_INDEX_SLEB, TABLE_INDEX_I32].contains(kind) {
            beside.encode(&mut data);
        }
    }
    CustomSection { name: name.into(), data: data.into() }
}

/// Where the linker puts things: a segment that is only read at 1000, and one that can be written to right behind it.
const READ: u32 = 1000;
const WRITTEN: u32 = 1100;

/// Symbols by number: five of twenty bytes in the first segment, one of four at the beginning of the second.
const SYMBOLS: [(&str, u32, u32, u32); 6] =
    [("a", 0, 0, 20), ("b", 0, 20, 20), ("c", 0, 40, 20), ("d", 0, 60, 20), ("e", 0, 80, 20), ("w", 1, 0, 4)];

/// A module as the linker leaves it: with these records of its code and its data, and these names of segments.
fn linked(in_code: &[Record], in_data: &[Record], segments: &[&str]) -> Vec<u8> {
    let mut file = Module::new();
    let mut types = TypeSection::new();
    types.ty().function([], []);
    file.section(&types);
    file.section(FunctionSection::new().function(0));
    let memory =
        MemoryType { minimum: 1, maximum: None, memory64: false, shared: false, page_size_log2: None };
    file.section(MemorySection::new().memory(memory));
    file.section(CodeSection::new().raw(&body(&[9, 8])));
    let mut data = DataSection::new();
    let mut bytes = vec![7_u8; 100];
    // The slot that `d` names stands in it.
    bytes[64..68].copy_from_slice(&9_u32.to_le_bytes());
    data.active(0, &ConstExpr::i32_const(READ as i32), bytes);
    data.active(0, &ConstExpr::i32_const(WRITTEN as i32), [1, 2, 3, 4, 5, 6, 7, 8]);
    file.section(&data);
    let mut linking = Vec::new();
    "linking".encode(&mut linking);
    2_u32.encode(&mut linking);
    let mut table = SymbolTable::new();
    for (name, index, offset, size) in SYMBOLS {
        table.data(0, name, Some(wasm_encoder::DataSymbolDefinition { index, offset, size }));
    }
    // The encoder's section begins with its name, which has come already, and the version.
    let mut section = Vec::new();
    LinkingSection::new().symbol_table(&table).encode(&mut section);
    let from = section.windows(7).position(|name| name == b"linking").expect("its name") + 8;
    linking.extend_from_slice(&section[from..]);
    Segments(segments).encode(&mut linking);
    let own = CustomSection { name: "linking".into(), data: linking[8..].into() };
    file.section(&own);
    file.section(&records("reloc.CODE", 3, in_code));
    file.section(&records("reloc.DATA", 4, in_data));
    file.section(&CustomSection { name: ".debug_info".into(), data: b"who cares".as_slice().into() });
    file.section(&CustomSection { name: "kept".into(), data: b"this".as_slice().into() });
    file.finish()
}

/// A body that mentions some numbers.
fn body(numbers: &[i32]) -> Vec<u8> {
    let mut body = Function::new([]);
    for number in numbers {
        body.instruction(&Instruction::I32Const(*number)).instruction(&Instruction::Drop);
    }
    body.instruction(&Instruction::End);
    body.into_raw_body()
}

/// Where in the section of data a symbol's first byte stands, by its number.
fn in_section(symbol: u32) -> u32 {
    // The number of segments; then each has a flag, its place in four bytes, its length, and its bytes.
    let (_, segment, offset, _) = SYMBOLS[symbol as usize];
    1 + 6 + offset + if segment == 1 { 100 + 6 } else { 0 }
}

/// The symbols of which bytes are in the first part, and the slots that may be called.
fn early(linked: &Linked, numbers: &[i32]) -> (Vec<&'static str>, BTreeSet<u32>) {
    let bodies = [body(numbers)];
    let early = Early::of(linked, bodies.iter().map(Vec::as_slice)).expect("a body");
    let all = wasm_split::module::Segment { address: READ, bytes: vec![0; 108] };
    let (first, _) = early.divide(&[all]);
    let has = |address: u32| {
        first
            .iter()
            .any(|segment| (segment.address..segment.address + segment.bytes.len() as u32).contains(&address))
    };
    let address = |(_, segment, offset, _): (&str, u32, u32, u32)| [READ, WRITTEN][segment as usize] + offset;
    let names = SYMBOLS.iter().filter(|symbol| has(address(**symbol))).map(|symbol| symbol.0).collect();
    (names, early.slots)
}

const RODATA: [&str; 2] = [".rodata", ".data"];

#[test]
fn data_are_first_if_code_of_the_first_half_can_reach_them() {
    // a points at b, b at c, d at a; d has the slot of a function; the written one points at e.
    let pointers = [
        (ADDRESS_I32, in_section(0) + 4, 1, 0),
        (ADDRESS_I32, in_section(1), 2, 8),
        (ADDRESS_I32, in_section(3) + 12, 0, 0),
        (TABLE_INDEX_I32, in_section(3) + 4, 6, 0),
        (ADDRESS_I32, in_section(5), 4, 0),
    ];
    // After the number of bodies, the body's length, its locals and the instruction.
    let slot = [(TABLE_INDEX_SLEB, 4, 6, 0)];
    let linked = Linked::read(&linked(&slot, &pointers, &RODATA)).expect("the linker's");
    assert_eq!(linked.in_code, [9].into(), "8 is just a number");
    assert_eq!(linked.symbols[0], Symbol { address: READ, size: 20, written: false });
    assert_eq!(
        linked.symbols[5],
        Symbol { address: WRITTEN, size: 4, written: true },
        "right behind the first"
    );
    assert_eq!(linked.points_at, BTreeMap::from([(0, vec![1]), (1, vec![2]), (3, vec![0]), (5, vec![4])]));
    assert_eq!(linked.calls, BTreeMap::from([(3, vec![9])]));
    for (numbers, names, slot) in [
        (&[][..], &["e", "w"][..], false),
        (&[1045], &["c", "e", "w"], false),
        (&[1020], &["b", "c", "e", "w"], false),
        (&[1019], &["a", "b", "c", "e", "w"], false),
        (&[1079], &["a", "b", "c", "d", "e", "w"], true),
        (&[999, 1100, 1108, -1], &["e", "w"], false),
        (&[9], &["e", "w"], true),
        (&[8], &["e", "w"], false),
    ] {
        let (found, slots) = early(&linked, numbers);
        assert_eq!(found, names, "{numbers:?}");
        assert_eq!(slots, if slot { [9].into() } else { [].into() }, "{numbers:?}");
    }
}

#[test]
fn an_address_beside_its_symbol_leads_to_the_symbol() {
    // `c - 4` stands inside b; `e + 20` right behind e, where the written one begins; `d + 3` inside d.
    let beside = [(ADDRESS_SLEB, 1, 2, -4), (ADDRESS_SLEB, 1, 4, 20), (ADDRESS_SLEB, 1, 3, 3)];
    let linked = Linked::read(&linked(&beside, &[], &RODATA)).expect("the linker's");
    assert_eq!(linked.beside, BTreeMap::from([(1036, vec![2]), (1100, vec![4])]));
    assert_eq!(early(&linked, &[1036]).0, ["b", "c", "w"]);
    assert_eq!(early(&linked, &[1100]).0, ["e", "w"]);
    assert_eq!(early(&linked, &[1063]).0, ["d", "w"]);
}

#[test]
fn data_that_can_be_written_to_stay_first() {
    let linked = Linked::read(&linked(&[], &[], &[".data", ".rodata"])).expect("the linker's");
    assert!(linked.symbols[..5].iter().all(|symbol| symbol.written) && !linked.symbols[5].written);
    let linked = Linked { symbols: linked.symbols[..5].to_vec(), ..linked };
    assert_eq!(early(&linked, &[]).0, ["a", "b", "c", "d", "e", "w"], "and so does what nobody knows");
}

#[test]
fn numbers_in_loads_and_long_constants_are_addresses_too() {
    let linked = Linked::read(&linked(&[], &[], &RODATA)).expect("the linker's");
    for (code, name) in [
        ("(drop (i32.load offset=1021 (i32.const 0)))", "b"),
        ("(i64.store16 offset=1041 (i32.const 0) (i64.const 0))", "c"),
        ("(drop (f64.load offset=1061 (i32.const 0)))", "d"),
        ("(drop (i64.const 0x3ff))", "b"),
        ("(drop (i64.const 0x3ff00000000))", "b"),
    ] {
        let text = format!("(module (memory 1) (func {code}))");
        let module =
            wasm_split::module::Module::read(&wat::parse_str(&text).expect("text")).expect("a module");
        let bodies = module.functions.iter().map(|function| function.body.as_slice());
        let early = Early::of(&linked, bodies).expect("a body");
        let all = wasm_split::module::Segment { address: READ, bytes: vec![0; 100] };
        let number = SYMBOLS.iter().position(|symbol| symbol.0 == name).expect("a symbol");
        let address = linked.symbols[number].address;
        let (first, _) = early.divide(&[all]);
        assert!(first.iter().any(|segment| segment.address == address), "{code}: {first:?}");
    }
}

#[test]
fn a_module_without_the_linkers_records_is_refused_and_so_are_records_of_unknown_kinds() {
    let sentence = |bytes: &[u8]| Linked::read(bytes).expect_err("refused");
    assert!(sentence(b"\0asm\x01\0\0\0").contains("--emit-relocs"));
    let bare = without_records(&linked(&[], &[], &RODATA)).expect("a module");
    assert!(sentence(&bare).contains("--emit-relocs"));
    // A pointer of eight bytes.
    let long = linked(&[], &[(16, in_section(0), 1, 0)], &RODATA);
    assert!(sentence(&long).contains("MemoryAddrI64"));
}

#[test]
fn the_linkers_records_go_and_all_else_stays() {
    let bytes = linked(&[(ADDRESS_SLEB, 1, 2, -4)], &[], &RODATA);
    let bare = without_records(&bytes).expect("a module");
    let sections = |bytes: &[u8]| -> Vec<String> {
        let custom = |payload| match payload {
            wasmparser::Payload::CustomSection(section) => Some(section.name().to_owned()),
            _ => None,
        };
        wasmparser::Parser::new(0)
            .parse_all(bytes)
            .filter_map(|payload| custom(payload.expect("valid")))
            .collect()
    };
    assert_eq!(sections(&bytes), ["linking", "reloc.CODE", "reloc.DATA", ".debug_info", "kept"]);
    assert_eq!(sections(&bare), ["kept"]);
    assert!(
        bytes.starts_with(&bare[..bare.len() - "kept".len() - "this".len() - 3]),
        "nothing else has changed"
    );
    assert_eq!(without_records(&bare).expect("a module"), bare);
}

#[test]
fn symbols_are_found_by_address_however_they_overlap() {
    for seed in 0..50 {
        let mut dice = Dice(seed);
        let symbols: Vec<Symbol> = (0..dice.below(12))
            .map(|_| Symbol { address: dice.below(60) as u32, size: dice.below(20) as u32, written: false })
            .collect();
        let cover = Cover::of(&symbols);
        for address in (0..90).chain([u32::MAX]) {
            let at = |symbol: &Symbol| (symbol.address..symbol.address + symbol.size).contains(&address);
            let slow: BTreeSet<usize> = (0..symbols.len()).filter(|number| at(&symbols[*number])).collect();
            assert_eq!(cover.at(address).collect::<BTreeSet<_>>(), slow, "{address} of {symbols:?}");
        }
    }
}

/// A module with records of all kinds.
pub fn example() -> Vec<u8> {
    linked(
        &[(ADDRESS_SLEB, 1, 2, -4), (TABLE_INDEX_SLEB, 4, 6, 0)],
        &[(ADDRESS_I32, in_section(0) + 4, 1, 0), (TABLE_INDEX_I32, in_section(3) + 4, 6, 0)],
        &RODATA,
    )
}
