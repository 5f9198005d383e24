//! Code that did not run, taken out of functions that did: each such region becomes a function of its own, which
//! a later part can hold.
//!
//! A region is the rest of a sequence of instructions (a block's, an arm's, a loop's, a function's) from a place on
//! at which nothing of that sequence is on the stack. What it reads of the function's locals becomes parameters, what
//! it changes of them and leaves on the stack becomes results, and where it leaves by a branch, one more result says
//! by which. So the function does the same whether or not the region is ever run.

use crate::body::{Body, assembled};
use crate::inside::Inside;
use crate::module::{Function, Module, Outcome, count};
use crate::profile::Profile;
use crate::shape::{Sequence, Shapes, State};
use std::collections::{BTreeMap, BTreeSet};
use wasm_encoder::{Encode, Instruction};
use wasmparser::{FuncType, Operator, ValType};

/// A region is taken out of the first part if that shortens its function by at least this many bytes.
const GAIN_FIRST: usize = 24;

/// The same for later parts. They handle input, which no profile covers as well as an idle page, so short branches stay.
const GAIN_LATER: usize = 120;

/// A later part also takes each function of at most this many bytes that it calls, for the sake of those branches.
const SMALL: usize = 60;

/// A region that takes or leaves more locals stays: engines allow a function 1,000 parameters and as many results.
const MANY: usize = 990;

/// The module with regions as functions of their own behind all others.
#[derive(Clone, Debug)]
pub struct Outlined {
    pub module: Module,
    /// For each profile, the functions that it and the earlier ones need, by their number among the module's own.
    pub kept: Vec<BTreeSet<usize>>,
}

/// The profile of each function that is needed as a whole. wasm-opt moves the bodies of similar functions into one without
/// a name, which goes with its callers.
fn whole_functions(module: &Module, whole: impl Fn(&str) -> Option<usize>) -> Outcome<BTreeMap<u32, usize>> {
    let mut wholes = BTreeMap::new();
    for (index, function) in (module.imported()..).zip(&module.functions) {
        let Some(profile) = module.names.get(&index).and_then(|name| whole(name)) else { continue };
        let body = Body::read(&function.body)?;
        for needed in body.callees().filter(|callee| !module.names.contains_key(callee)).chain([index]) {
            wholes.entry(needed).and_modify(|known| *known = profile.min(*known)).or_insert(profile);
        }
    }
    Ok(wholes)
}

/// Takes out of each function the regions that did not run in the first profile in which the function did. For a function's
/// name, `whole` may give a profile by which all of it is needed, whether it ran or not.
///
/// # Errors
/// If the module is broken.
pub fn outlined(
    module: &Module,
    profiles: &[Profile],
    whole: impl Fn(&str) -> Option<usize>,
) -> Outcome<Outlined> {
    let mut result = module.clone();
    // The first profile in which each function or region has run.
    let (mut homes, mut region_homes) = (Vec::new(), Vec::new());
    let home_of = |stretch: u32| profiles.iter().position(|profile| profile.ran.contains(&stretch));
    let mut first = 0;
    let shapes = Shapes::of(module)?;
    let wholes = whole_functions(module, whole)?;
    for (number, function) in module.functions.iter().enumerate() {
        let body = Body::read(&function.body)?;
        let stretches = body.stretches();
        let start = first;
        first += count(stretches.len());
        let whole = wholes.get(&(module.imported() + count(number))).copied();
        let home_of = |stretch| home_of(stretch).into_iter().chain(whole).min();
        let home = home_of(start);
        homes.push(home);
        let Some(home) = home.filter(|home| Some(*home) != whole) else { continue };
        let idle = stretches.iter().zip(start..).filter(|(_, number)| !profiles[home].ran.contains(number));
        let idle: BTreeSet<usize> = idle.map(|(place, _)| *place).collect();
        if !idle.is_empty() {
            let gain = if home == 0 { GAIN_FIRST } else { GAIN_LATER };
            let places = Surgeon::new(&mut result, &shapes, number, &body, idle, gain).operate()?;
            let stretch = |place| start + count(stretches.partition_point(|from| *from <= place)) - 1;
            region_homes.extend(places.into_iter().map(|place| home_of(stretch(place))));
        }
    }
    homes.extend(region_homes);
    let kept = (0..profiles.len()).map(|part| {
        let kept =
            (0..homes.len()).filter(|number| homes[*number].is_some_and(|home| home <= part)).collect();
        if part == 0 { Ok(kept) } else { with_small_callees(&result, kept) }
    });
    Ok(Outlined { kept: kept.collect::<Outcome<_>>()?, module: result })
}

fn with_small_callees(module: &Module, mut functions: BTreeSet<usize>) -> Outcome<BTreeSet<usize>> {
    let mut open: Vec<usize> = functions.iter().copied().collect();
    while let Some(function) = open.pop() {
        let body = Body::read(&module.functions[function].body)?;
        let own = body.callees().filter_map(|callee| Some(callee.checked_sub(module.imported())? as usize));
        open.extend(own.filter(|own| module.functions[*own].body.len() <= SMALL && functions.insert(*own)));
    }
    Ok(functions)
}

/// Works on one function.
pub(crate) struct Surgeon<'a> {
    module: &'a mut Module,
    /// The function's number among the module's own.
    number: usize,
    pub(crate) body: &'a Body<'a>,
    params: Vec<ValType>,
    pub(crate) states: &'a [State],
    sequences: &'a [Sequence],
    /// Where stretches begin that did not run.
    idle: BTreeSet<usize>,
    /// A region is taken out if that shortens the function by at least this many bytes.
    gain: usize,
    /// For each place at which a region begins, its end and what stands there instead.
    removed: BTreeMap<usize, (usize, Vec<u8>)>,
    /// Types of locals that the function gets besides.
    fresh: Vec<ValType>,
    /// How often each local is read, in all of the function.
    reads: BTreeMap<u32, usize>,
}

/// Where a region leaves the sequence that it is in: a label, counted from that sequence.
pub(crate) type Exit = u32;

/// A region that can be taken out.
pub(crate) struct Region {
    pub(crate) from: usize,
    pub(crate) end: usize,
    pub(crate) sequence: Sequence,
    /// Locals that come in, and that go out.
    pub(crate) into: Vec<u32>,
    pub(crate) out: Vec<u32>,
    /// All others that it uses.
    pub(crate) own: Vec<u32>,
    pub(crate) exits: Vec<Exit>,
    /// The type of the value that exits carry.
    pub(crate) carried: Option<ValType>,
    /// Whether its end is reached.
    pub(crate) falls: bool,
}

impl<'a> Surgeon<'a> {
    fn new(
        module: &'a mut Module,
        shapes: &'a Shapes,
        number: usize,
        body: &'a Body<'a>,
        idle: BTreeSet<usize>,
        gain: usize,
    ) -> Surgeon<'a> {
        let params = module.types[module.functions[number].ty as usize].params().to_vec();
        let mut reads = BTreeMap::new();
        for op in &body.ops {
            if let Operator::LocalGet { local_index } = op.what {
                *reads.entry(local_index).or_default() += 1;
            }
        }
        let (states, sequences) = (&shapes.states[number], &shapes.sequences[number]);
        Surgeon {
            module,
            number,
            body,
            params,
            states,
            sequences,
            idle,
            gain,
            removed: BTreeMap::new(),
            fresh: Vec::new(),
            reads,
        }
    }

    /// Returns the places at which the regions began, in the order of the functions that they have become.
    fn operate(mut self) -> Outcome<Vec<usize>> {
        self.look_through(0)?;
        if self.removed.is_empty() {
            return Ok(Vec::new());
        }
        let mut code = Vec::new();
        let mut place = 0;
        while place < self.body.ops.len() {
            if let Some((end, instead)) = self.removed.get(&place) {
                code.extend_from_slice(instead);
                place = *end;
            } else {
                code.extend_from_slice(self.body.raw(&self.body.ops[place]));
                place += 1;
            }
        }
        let locals: Vec<ValType> = self.body.locals.iter().chain(&self.fresh).copied().collect();
        self.module.functions[self.number].body = assembled(&locals, &code);
        Ok(self.removed.into_keys().collect())
    }

    /// Looks for regions in a sequence that runs, and in those inside it.
    fn look_through(&mut self, sequence: usize) -> Outcome {
        let Sequence { from, end, .. } = self.sequences[sequence];
        let mut place = from;
        while place < end {
            if self.idle.contains(&place) {
                return self.take_out(sequence, place);
            }
            place = self.visit(place, Surgeon::look_through)?;
        }
        Ok(())
    }

    /// Goes past an instruction, and through the sequences that it opens with all that they hold.
    fn visit(&mut self, place: usize, each: fn(&mut Self, usize) -> Outcome) -> Outcome<usize> {
        let mut place = place + 1;
        while let Ok(inner) = self.sequences.binary_search_by_key(&place, |sequence| sequence.from) {
            if inner == 0 || !opens(&self.body.ops[place - 1].what) {
                break;
            }
            each(self, inner)?;
            place = self.sequences[inner].end + 1;
        }
        Ok(place)
    }

    /// Takes out the rest of a sequence from a place on, or what can be taken out of it.
    fn take_out(&mut self, sequence: usize, place: usize) -> Outcome {
        let end = self.sequences[sequence].end;
        let mut from = place;
        // Values of the sequence on the stack would have to come along.
        while from < end && (self.states[from].height > 0 || self.states[from].unreachable) {
            from = self.visit(from, Surgeon::take_out_whole)?;
        }
        if from >= end {
            return Ok(());
        }
        if let Some(region) = self.region(sequence, from) {
            let instead = self.call_to(&region)?;
            if let Some((instead, function)) = instead {
                let index = self.module.imported() + count(self.module.functions.len());
                if let Some(name) = self.module.names.get(&(self.module.imported() + count(self.number))) {
                    let name = format!("{name}::{{region}}");
                    self.module.names.insert(index, name);
                }
                self.module.functions.push(function);
                self.removed.insert(from, (end, instead));
                return Ok(());
            }
        }
        while from < end {
            from = self.visit(from, Surgeon::take_out_whole)?;
        }
        Ok(())
    }

    fn take_out_whole(&mut self, sequence: usize) -> Outcome {
        self.take_out(sequence, self.sequences[sequence].from)
    }

    /// What the region from a place to the end of its sequence needs and changes; nothing if it can't be taken out.
    fn region(&self, sequence: usize, from: usize) -> Option<Region> {
        let sequence = self.sequences[sequence].clone();
        let (end, depth) = (sequence.end, self.states[from].depth);
        let left = !self.states[end].unreachable || self.states[end].height == 0;
        if bytes(self.body, from, end) < self.gain || sequence.results.len() > 1 || !left {
            return None;
        }
        let mut region = Region {
            from,
            end,
            falls: !self.states[end].unreachable,
            into: Vec::new(),
            out: Vec::new(),
            own: Vec::new(),
            exits: Vec::new(),
            carried: None,
            sequence,
        };
        let (mut seen, mut written, mut read) = (BTreeSet::new(), BTreeSet::new(), BTreeMap::new());
        let mut may_have_left = false;
        for place in from..end {
            let nested = self.states[place].depth - depth;
            match &self.body.ops[place].what {
                Operator::LocalGet { local_index } => {
                    *read.entry(*local_index).or_insert(0_usize) += 1;
                    if seen.insert(*local_index) {
                        region.into.push(*local_index);
                    }
                }
                Operator::LocalSet { local_index } | Operator::LocalTee { local_index } => {
                    written.insert(*local_index);
                    // Written first on every way: what was in it before does not matter.
                    if seen.insert(*local_index) {
                        let first = nested == 0 && !may_have_left;
                        if first { region.own.push(*local_index) } else { region.into.push(*local_index) }
                    }
                }
                Operator::Br { relative_depth } | Operator::BrIf { relative_depth } => {
                    may_have_left = true;
                    self.leaves(&mut region, nested, *relative_depth)?;
                }
                Operator::BrTable { targets } => {
                    may_have_left = true;
                    for target in targets.targets().chain([Ok(targets.default())]) {
                        let target = target.ok()?;
                        self.leaves(&mut region, nested, target)?;
                        // A value could not be told from the number that chooses.
                        if self
                            .outside(&region, nested, target)
                            .is_some_and(|exit| !self.label(&region, exit).is_empty())
                        {
                            return None;
                        }
                    }
                }
                Operator::Return => {
                    may_have_left = true;
                    self.leaves(&mut region, nested, count(self.states[place].depth) - 1)?;
                }
                _ => {}
            }
        }
        // Only what is read elsewhere in the function matters after the region.
        let elsewhere = |local: &u32| self.reads.get(local).unwrap_or(&0) > read.get(local).unwrap_or(&0);
        let again = self.in_loop(from);
        region.out = written
            .into_iter()
            .filter(|local| elsewhere(local) || (again && region.into.contains(local)))
            .collect();
        if region.into.len().max(region.out.len()) > MANY {
            return None;
        }
        // Sorted by type, so that there are fewer types of functions.
        region.into.sort_by_key(|local| (rank(self.local(*local)), *local));
        region.out.sort_by_key(|local| (rank(self.local(*local)), *local));
        Some(region)
    }

    /// Whether a place is inside a loop, so that what comes before it may come after it.
    fn in_loop(&self, place: usize) -> bool {
        self.sequences
            .iter()
            .any(|sequence| sequence.is_loop && (sequence.from..sequence.end).contains(&place))
    }

    /// The label outside the region that a branch goes to; nothing if it stays within.
    pub(crate) fn outside(&self, region: &Region, nested: usize, target: u32) -> Option<Exit> {
        let exit = target.checked_sub(count(nested))?;
        // The label of a block or an arm is its end, which the region reaches by itself.
        (exit > 0 || region.sequence.is_loop).then_some(exit)
    }

    /// Notes where a branch goes; nothing if the region can't be taken out because of it.
    fn leaves(&self, region: &mut Region, nested: usize, target: u32) -> Option<()> {
        let Some(exit) = self.outside(region, nested, target) else {
            // Somebody reaches the end, if not by falling.
            region.falls |= target == count(nested);
            return Some(());
        };
        match self.label(region, exit)[..] {
            [] => {}
            [ty] if region.carried.is_none_or(|carried| carried == ty) => region.carried = Some(ty),
            _ => return None,
        }
        if !region.exits.contains(&exit) {
            region.exits.push(exit);
        }
        Some(())
    }

    /// What a branch to a label outside carries.
    pub(crate) fn label(&self, region: &Region, exit: Exit) -> Vec<ValType> {
        // The sequences around the region, from the inside.
        let around = |sequence: &&Sequence| sequence.from <= region.from && region.end <= sequence.end;
        let label = self.sequences.iter().filter(around).rev().nth(exit as usize);
        label.map(|sequence| sequence.label.clone()).unwrap_or_default()
    }

    pub(crate) fn local(&self, local: u32) -> ValType {
        let all = self.params.iter().chain(&self.body.locals).chain(&self.fresh);
        *all.clone().nth(local as usize).expect("the function was validated")
    }

    fn fresh_local(&mut self, ty: ValType) -> u32 {
        self.fresh.push(ty);
        count(self.params.len() + self.body.locals.len() + self.fresh.len() - 1)
    }

    /// What stands in the region's place, and the function that it becomes; nothing if that does not pay.
    fn call_to(&mut self, region: &Region) -> Outcome<Option<(Vec<u8>, Function)>> {
        // Which exit it was is told where there is a choice.
        let told = region.exits.len() + usize::from(region.falls) > 1;
        let mut results = if region.falls { region.sequence.results.clone() } else { Vec::new() };
        results.extend(region.carried);
        results.extend(told.then_some(ValType::I32));
        results.extend(region.out.iter().map(|local| self.local(*local)));
        let params: Vec<ValType> = region.into.iter().map(|local| self.local(*local)).collect();
        let ty = FuncType::new(params, results);
        let known = self.module.types.len();
        let index = self.module.type_index(&ty);
        let callee = self.module.imported() + count(self.module.functions.len());
        let mut code = Vec::new();
        region.into.iter().for_each(|local| Instruction::LocalGet(*local).encode(&mut code));
        Instruction::Call(callee).encode(&mut code);
        region.out.iter().rev().for_each(|local| Instruction::LocalSet(*local).encode(&mut code));
        self.dispatch(region, told, &mut code);
        // A call into another part is longer than one within, by a constant and a new type now and then.
        let cost = code.len() + 4 + if self.module.types.len() > known { 6 } else { 0 };
        if cost + self.gain > bytes(self.body, region.from, region.end) {
            self.module.types.truncate(known);
            return Ok(None);
        }
        let body = Inside::new(self, region, told).written()?;
        Ok(Some((code, Function { ty: index, body })))
    }

    /// Goes on where the region has left for.
    fn dispatch(&mut self, region: &Region, told: bool, code: &mut Vec<u8>) {
        match (&region.exits[..], region.falls) {
            ([], true) => {}
            ([], false) => Instruction::Unreachable.encode(code),
            ([exit], false) => Instruction::Br(*exit).encode(code),
            ([exit], true) => {
                Instruction::BrIf(*exit).encode(code);
                if region.carried.is_some() {
                    Instruction::Drop.encode(code);
                }
            }
            (exits, falls) => {
                debug_assert!(told);
                let which = self.fresh_local(ValType::I32);
                Instruction::LocalSet(which).encode(code);
                for (number, exit) in exits.iter().enumerate() {
                    if number + 1 == exits.len() && !falls {
                        Instruction::Br(*exit).encode(code);
                        return;
                    }
                    Instruction::LocalGet(which).encode(code);
                    Instruction::I32Const(number as i32 + 1).encode(code);
                    Instruction::I32Eq.encode(code);
                    Instruction::BrIf(*exit).encode(code);
                }
                if region.carried.is_some() {
                    Instruction::Drop.encode(code);
                }
            }
        }
    }
}

fn opens(what: &Operator) -> bool {
    matches!(what, Operator::Block { .. } | Operator::Loop { .. } | Operator::If { .. } | Operator::Else)
}

/// How many bytes some instructions take.
fn bytes(body: &Body, from: usize, end: usize) -> usize {
    body.ops[end].from - body.ops[from].from
}

/// Types in a fixed order.
fn rank(ty: ValType) -> u8 {
    match ty {
        ValType::I32 => 0,
        ValType::I64 => 1,
        ValType::F64 => 2,
        ValType::F32 => 3,
        _ => 4,
    }
}
