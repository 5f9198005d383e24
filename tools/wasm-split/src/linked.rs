//! What the linker has written down (`--emit-relocs`): which bytes of the memory belong together, and which of them
//! point where. Format: "WebAssembly Object File Linking" in WebAssembly's tool conventions.

use crate::module::{Outcome, constant, refuse, unreadable};
use std::collections::{BTreeMap, BTreeSet};
use wasmparser::{
    BinaryReader, DefinedDataSymbol, KnownCustom, Linking, Parser, Payload, RelocationType, SymbolInfo,
};

/// A piece of data that is used as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Symbol {
    /// Its place in memory.
    pub address: u32,
    pub size: u32,
    /// Whether it can be written to.
    pub written: bool,
}

/// All pieces of data, and how they point at each other.
#[derive(Clone, Debug, Default)]
pub struct Linked {
    pub symbols: Vec<Symbol>,
    /// For each symbol, the symbols that it points at.
    pub points_at: BTreeMap<usize, Vec<usize>>,
    /// For each symbol, the slots of the table that it names.
    pub calls: BTreeMap<usize, Vec<u32>>,
    /// Slots of the table that stand in the code, for calls by pointer.
    pub in_code: BTreeSet<u32>,
    /// Addresses that stand in the code outside the symbol that they are counted from, as `&array[i - 1]` does.
    pub beside: BTreeMap<u32, Vec<usize>>,
}

const NOT_THERE: &str = "the linker's records name data that are not there";

/// A segment of data in the linker's file.
struct Place {
    address: u32,
    /// Where its bytes stand in the section's file.
    from: usize,
    bytes: Vec<u8>,
    read_only: bool,
}

impl Linked {
    /// Reads the linker's own module.
    ///
    /// # Errors
    /// If it is broken or was linked without `--emit-relocs`.
    pub fn read(bytes: &[u8]) -> Outcome<Linked> {
        let mut reader = Reader::default();
        for payload in Parser::new(0).parse_all(bytes) {
            let payload = payload.map_err(unreadable)?;
            if let Payload::CodeSectionStart { range, .. } = &payload {
                reader.code = bytes.get(range.clone()).unwrap_or_default().to_vec();
            }
            reader.take(payload)?;
        }
        reader.linked()
    }

    /// The symbols that cover an address.
    pub fn at(&self, cover: &Cover, address: u32) -> Vec<usize> {
        let beside = self.beside.get(&address).into_iter().flatten().copied();
        cover.at(address).chain(beside).collect()
    }
}

/// Which symbols are where: few overlap.
#[derive(Clone, Debug, Default)]
pub struct Cover {
    /// Begin, end and number of each symbol, by its begin; and the furthest end of all up to it.
    symbols: Vec<(u64, u64, usize)>,
    furthest: Vec<u64>,
}

impl Cover {
    /// Of these symbols.
    #[must_use]
    pub fn of(symbols: &[Symbol]) -> Cover {
        let place = |(number, symbol): (usize, &Symbol)| {
            let from = u64::from(symbol.address);
            (from, from + u64::from(symbol.size), number)
        };
        let mut symbols: Vec<_> = symbols.iter().enumerate().map(place).collect();
        symbols.sort_unstable();
        let furthest = symbols.iter().scan(0, |furthest, (_, end, _)| {
            *furthest = (*furthest).max(*end);
            Some(*furthest)
        });
        Cover { furthest: furthest.collect(), symbols }
    }

    /// The symbols at an address.
    pub fn at(&self, address: u32) -> impl Iterator<Item = usize> {
        let address = u64::from(address);
        let begun = self.symbols.partition_point(|(from, _, _)| *from <= address);
        let reach = (0..begun).rev().take_while(move |place| self.furthest[*place] > address);
        reach
            .map(|place| self.symbols[place])
            .filter(move |(_, end, _)| *end > address)
            .map(|(_, _, number)| number)
    }
}

/// The module without what the linker and the compiler have left in it for each other: wasm-bindgen hands it on, although it is
/// wrong by then.
///
/// # Errors
/// If the module is broken.
pub fn without_records(bytes: &[u8]) -> Outcome<Vec<u8>> {
    let mut out = bytes.get(..8).ok_or("the module has no beginning")?.to_vec();
    let mut from = out.len();
    for payload in Parser::new(0).parse_all(bytes) {
        let payload = payload.map_err(unreadable)?;
        let Some((_, range)) = payload.as_section() else { continue };
        let records = matches!(&payload, Payload::CustomSection(section)
            if ["linking", "reloc.", ".debug"].iter().any(|start| section.name().starts_with(start)));
        // A section begins with its number and its length, before the range that the reader tells.
        if !records {
            // The section of code may be announced although the file ends before it.
            out.extend_from_slice(bytes.get(from..range.end).ok_or("the module ends too early")?);
        }
        from = range.end;
    }
    Ok(out)
}

/// One thing that points: where it stands, at which symbol, how far beside its beginning.
struct Pointer {
    kind: RelocationType,
    offset: usize,
    symbol: usize,
    beside: i64,
}

#[derive(Default)]
struct Reader {
    /// Where the section of data begins.
    data: usize,
    /// The section of code.
    code: Vec<u8>,
    places: Vec<Place>,
    /// The symbols of the linker by its own numbers; only data has one of ours.
    ours: Vec<Option<usize>>,
    /// Each with the segment that it is in.
    symbols: Vec<(Symbol, usize)>,
    in_code: Vec<Pointer>,
    in_data: Vec<Pointer>,
    sections: Vec<Section>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Section {
    Code,
    Data,
    Other,
}

impl Reader {
    fn take(&mut self, payload: Payload) -> Outcome {
        match payload {
            Payload::Version { .. } | Payload::End(_) | Payload::CodeSectionEntry(_) => return Ok(()),
            Payload::CodeSectionStart { .. } => self.sections.push(Section::Code),
            Payload::DataSection(section) => {
                self.sections.push(Section::Data);
                self.data = section.range().start;
                for segment in section {
                    let segment = segment.map_err(unreadable)?;
                    let wasmparser::DataKind::Active { offset_expr, .. } = segment.kind else {
                        return Err(refuse("data that is not placed"));
                    };
                    let (address, bytes) = (constant(&offset_expr)?, segment.data.to_vec());
                    if u64::from(address) + bytes.len() as u64 > 1 << 32 {
                        return Err(refuse("data outside its memory"));
                    }
                    let from = segment.range.end - segment.data.len();
                    self.places.push(Place { address, from, bytes, read_only: false });
                }
            }
            Payload::CustomSection(section) => {
                self.sections.push(Section::Other);
                match section.as_known() {
                    KnownCustom::Linking(linking) => {
                        for part in linking {
                            self.linking(part.map_err(unreadable)?)?;
                        }
                    }
                    KnownCustom::Reloc(relocations) => {
                        let of = self.sections.get(relocations.section_index() as usize).copied();
                        for entry in relocations.entries() {
                            let entry = entry.map_err(unreadable)?;
                            let pointer = Pointer {
                                kind: entry.ty,
                                offset: entry.offset as usize,
                                symbol: entry.index as usize,
                                beside: entry.addend,
                            };
                            match of {
                                Some(Section::Code) => self.in_code.push(pointer),
                                Some(Section::Data) => self.in_data.push(pointer),
                                _ => {}
                            }
                        }
                    }
                    _ if section.name() == "linking" || section.name().starts_with("reloc.") => {
                        return Err(format!("the linker's records can't be read: {}", section.name()));
                    }
                    _ => {}
                }
            }
            _ => self.sections.push(Section::Other),
        }
        Ok(())
    }

    fn linking(&mut self, part: Linking) -> Outcome {
        match part {
            Linking::SegmentInfo(segments) => {
                for (segment, place) in segments.into_iter().zip(&mut self.places) {
                    place.read_only = segment.map_err(unreadable)?.name.starts_with(".rodata");
                }
            }
            Linking::SymbolTable(symbols) => {
                for symbol in symbols {
                    let ours = match symbol.map_err(unreadable)? {
                        SymbolInfo::Data { symbol: Some(symbol), .. } => Some(symbol),
                        _ => None,
                    };
                    let ours = ours.map(|symbol| self.symbol(symbol)).transpose()?;
                    self.ours.push(ours);
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Notes a symbol.
    fn symbol(&mut self, symbol: DefinedDataSymbol) -> Outcome<usize> {
        let segment = symbol.index as usize;
        let inside =
            |place: &&Place| u64::from(symbol.offset) + u64::from(symbol.size) <= place.bytes.len() as u64;
        let place = self.places.get(segment).filter(inside);
        let place = place.ok_or(NOT_THERE)?;
        // The segments may be described after the symbols, so `written` is worked out at the end.
        let address = place.address + symbol.offset;
        self.symbols.push((Symbol { address, size: symbol.size, written: true }, segment));
        Ok(self.symbols.len() - 1)
    }

    fn linked(self) -> Outcome<Linked> {
        if self.symbols.is_empty() {
            return Err("the linker's records are missing: link with `--emit-relocs`".into());
        }
        let symbols = self
            .symbols
            .iter()
            .map(|(symbol, segment)| Symbol { written: !self.places[*segment].read_only, ..*symbol });
        let mut linked = Linked { symbols: symbols.collect(), ..Linked::default() };
        let cover = Cover::of(&linked.symbols);
        for pointer in &self.in_code {
            use RelocationType::{MemoryAddrLeb, MemoryAddrSleb, TableIndexSleb};
            if pointer.kind == TableIndexSleb {
                let rest = self.code.get(pointer.offset..).unwrap_or_default();
                let slot = BinaryReader::new(rest, 0).read_var_i32().map_err(unreadable)?;
                linked.in_code.insert(slot.cast_unsigned());
                continue;
            }
            let (MemoryAddrLeb | MemoryAddrSleb) = pointer.kind else { continue };
            let Some(symbol) = self.ours.get(pointer.symbol).copied().flatten() else { continue };
            let Symbol { address, size, .. } = linked.symbols[symbol];
            if pointer.beside < 0 || pointer.beside >= i64::from(size) {
                let seen = address.wrapping_add(pointer.beside as u32);
                linked.beside.entry(seen).or_default().push(symbol);
            }
        }
        for pointer in &self.in_data {
            let at = self.data + pointer.offset;
            let place =
                self.places.iter().find(|place| (place.from..place.from + place.bytes.len()).contains(&at));
            let place = place.ok_or(NOT_THERE)?;
            let owners = cover.at(place.address + (at - place.from) as u32);
            match pointer.kind {
                RelocationType::MemoryAddrI32 => {
                    let Some(symbol) = self.ours.get(pointer.symbol).copied().flatten() else { continue };
                    owners.for_each(|owner| linked.points_at.entry(owner).or_default().push(symbol));
                }
                RelocationType::TableIndexI32 => {
                    let bytes = place.bytes.get(at - place.from..at - place.from + 4);
                    let Some(Ok(slot)) = bytes.map(<[u8; 4]>::try_from) else { continue };
                    let slot = u32::from_le_bytes(slot);
                    owners.for_each(|owner| linked.calls.entry(owner).or_default().push(slot));
                }
                kind => {
                    return Err(format!(
                        "the linker's records have a kind of pointer that the cut does not know: {kind:?}"
                    ));
                }
            }
        }
        Ok(linked)
    }
}
