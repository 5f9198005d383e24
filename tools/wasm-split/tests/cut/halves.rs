//! What the halves share, and what each has for itself.

use crate::run::{Arg, Call, When, cut, in_halves, module, whole};
use std::collections::BTreeSet;
use wasm_split::data::Early;
use wasm_split::halves::{Halves, Told, Way, halves};
use wasm_split::linked::{Linked, Symbol};
use wasm_split::module::Module;
use wasm_split::outline::outlined;
use wasm_split::profile::Profile;

fn call(export: &str, args: &[i32]) -> Call {
    Call { export: export.into(), args: args.iter().map(|arg| Arg::I32(*arg)).collect() }
}

/// Cuts so that only these functions of the module's own are in the first half, whenever the second comes.
fn compare(module: &Module, kept: &[usize], calls: &[Call]) -> Told {
    let whole = whole(module, calls).expect("it starts");
    let kept: BTreeSet<usize> = kept.iter().copied().collect();
    let cut = |twin_max| {
        halves(module, &kept, &Early::all(module), Way { twin_max, ..Way::default() }).expect("known")
    };
    // Small functions stand in both halves, or all are called across.
    for halves in [cut(0), cut(100)] {
        for when in (0..=calls.len()).map(When::Before).chain([When::Asked]) {
            assert_eq!(in_halves(module, &halves, calls, when).0, whole, "{kept:?}, {when:?}");
        }
    }
    cut(0).told
}

/// Every way to divide the given number of functions.
fn divisions(functions: usize) -> impl Iterator<Item = Vec<usize>> {
    (0..1_usize << functions).map(move |bits| (0..functions).filter(|place| bits >> place & 1 == 1).collect())
}

#[test]
fn functions_call_each_other_across_the_halves_however_they_are_divided() {
    let module = module(
        "(module
           (import \"host\" \"a\" (func $a (param i32)))
           (import \"host\" \"b\" (func $b (result f64)))
           (import \"host\" \"unused\" (func (param i64)))
           (type $binary (func (param i32 i32) (result i32)))
           (memory 1) (table 6 8 funcref) (table 3 externref)
           (global $g (mut i32) (i32.const 1)) (global $h (mut f64) (f64.const 0))
           (elem (i32.const 1) $add $a $pointed $add)
           (func $add (type $binary) (call $a (local.get 0)) (i32.add (local.get 0) (local.get 1)))
           (func $pointed (type $binary)
             (global.set $g (i32.add (global.get $g) (i32.const 3)))
             (i32.store (i32.const 8) (global.get $g))
             (call $add (local.get 1) (global.get $g)))
           (func $outer (export \"outer\") (type $binary)
             (global.set $h (call $b))
             (call $pointed (call $add (local.get 0) (i32.const 10)) (local.get 1)))
           (func (export \"by pointer\") (param i32 i32) (result i32)
             (call_indirect (type $binary) (local.get 1) (i32.load (i32.const 8)) (local.get 0)))
           (func (export \"deep\") (param i32) (result i32)
             (if (result i32) (local.get 0)
               (then (call $add (call $deep (i32.sub (local.get 0) (i32.const 1))) (i32.const 1)))
               (else (call $outer (i32.const 1) (i32.const 2)))))
           (func $deep (param i32) (result i32)
             (table.set 1 (local.get 0) (ref.null extern))
             (if (result i32) (local.get 0)
               (then (call $deep (i32.sub (local.get 0) (i32.const 1))))
               (else (i32.add (table.size 1) (memory.grow (i32.const 1)))))))",
    );
    let mut calls = vec![call("outer", &[1, 2])];
    // A slot that is empty, one of another type, and functions.
    calls.extend((0..6).map(|slot| call("by pointer", &[slot, 5])));
    calls.extend([call("deep", &[0]), call("deep", &[2]), call("deep", &[3]), call("outer", &[3, 4])]);
    for kept in divisions(6) {
        let told = compare(&module, &kept, &calls);
        assert_eq!(told.kept + told.late, 6);
    }
}

#[test]
fn exports_of_the_second_half_have_it_fetched() {
    let module = module(
        "(module
           (table 0 funcref)
           (func (export \"late\") (param i32) (result i32 i64) (local.get 0) (i64.const 5))
           (func (export \"_a\") (result i32) (i32.const 3))
           (func $shared (result i32) (i32.const 4))
           (func (export \"calls\") (result i32) (call $shared)))",
    );
    let calls = [call("late", &[7]), call("_a", &[]), call("calls", &[]), call("late", &[8])];
    for kept in divisions(4) {
        compare(&module, &kept, &calls);
    }
}

#[test]
fn an_import_goes_where_it_is_used() {
    let module = module(
        "(module
           (import \"host\" \"first\" (func $first))
           (import \"host\" \"late\" (func $late))
           (import \"host\" \"both\" (func $both))
           (import \"host\" \"placed\" (func $placed))
           (import \"host\" \"offered\" (func $offered))
           (import \"host\" \"nobody\" (func))
           (table 2 funcref) (elem (i32.const 1) $placed)
           (export \"offered\" (func $offered))
           (func (export \"a\") (call $first) (call $both))
           (func (export \"b\") (call $late) (call $both) (call $placed) (call $offered)))",
    );
    let halves = halves(&module, &[0].into(), &Early::all(&module), Way::default()).expect("known");
    let names = |bytes: &[u8]| -> Vec<String> {
        let file = wasmi::Module::new(&wasmi::Engine::default(), bytes).expect("a module");
        file.imports().filter(|import| import.module() == "host").map(|import| import.name().into()).collect()
    };
    assert_eq!(names(&halves.first), ["first", "both", "placed", "offered", "nobody"]);
    assert_eq!(names(&halves.late), ["late", "both", "placed", "offered"]);
    compare(&module, &[0], &[call("a", &[]), call("b", &[]), call("offered", &[])]);
}

#[test]
fn of_two_functions_that_are_placed_in_one_slot_the_later_has_it() {
    let module = module(
        "(module
           (table 3 funcref)
           (elem (i32.const 0) $one $one) (elem (i32.const 1) $two)
           (func $one (result i32) (i32.const 1))
           (func $two (result i32) (i32.const 2))
           (func (export \"f\") (param i32) (result i32) (i32.add (call $two) (call_indirect (result i32) (local.get 0))))
           (func (export \"g\") (result i32) (call $one)))",
    );
    let calls = [call("g", &[]), call("f", &[0]), call("f", &[1]), call("f", &[2])];
    for kept in divisions(4) {
        compare(&module, &kept, &calls);
    }
}

#[test]
fn a_module_without_memory_or_table_is_cut_if_it_can_be() {
    let text = "(module (func $f (result i32) (i32.const 1)) (func (export \"g\") (result i32) (call $f)))";
    let module = Module::read(&wat::parse_str(text).expect("text")).expect("a module");
    compare(&module, &[0, 1], &[call("g", &[])]);
    let sentence = halves(&module, &[1].into(), &Early::all(&module), Way::default()).expect_err("no table");
    assert!(sentence.contains("no table of functions"), "{sentence}");
}

#[test]
fn names_that_the_halves_need_for_each_other_are_refused() {
    for (text, word) in [
        ("(module (import \"\" \"f\" (func)))", "import"),
        ("(module (import \"late\" \"f\" (func)))", "import"),
        ("(module (memory (export \"$m\") 1))", "export"),
    ] {
        let module = Module::read(&wat::parse_str(text).expect("text")).expect("a module");
        let sentence = halves(&module, &[].into(), &Early::default(), Way::default()).expect_err(text);
        assert!(sentence.contains(word), "{sentence}");
    }
}

/// A module with data from 100 to 300, and its halves: without the data of the second, and with rubbish in their place.
fn data() -> (Module, Halves, Halves) {
    let text: String = (0..200_u8).map(|byte| format!("\\{:02x}", byte.max(1))).collect();
    let module = module(&format!(
        "(module (memory 1) (table 1 funcref) (data (i32.const 100) \"{text}\") (data (i32.const 400) \"tail\")
           (func (export \"f\") (param i32) (result i32)
             (if (local.get 0) (then (return (i32.load8_u (i32.add (local.get 0) (i32.const 99))))))
             (i32.const 0))
           (func (export \"late\") (result i32) (i32.load (i32.const 150))))"
    ));
    let symbol = |address, size, written| Symbol { address, size, written };
    let symbols = vec![
        symbol(100, 40, true),
        // Too short to be worth a gap.
        symbol(140, 19, false),
        // From 159 to 170 lies what the linker does not know.
        symbol(170, 30, false),
        symbol(175, 5, true),
        symbol(200, 30, false),
        symbol(230, 60, false),
        symbol(290, 10, true),
    ];
    let linked = Linked { symbols, ..Linked::default() };
    let profile = Profile { ran: [0, 1, 2].into() };
    let outlined = outlined(&module, &profile, |_| false).expect("a module");
    let early = Early::of(&linked, []).expect("bodies");
    let cut = |rubbish| {
        halves(&outlined.module, &outlined.kept, &early, Way { rubbish, ..Way::default() }).expect("known")
    };
    (module, cut(false), cut(true))
}

#[test]
fn data_that_the_first_half_does_not_need_come_with_the_second_and_leave_gaps() {
    let (module, gaps, rubbish) = data();
    let bytes: Vec<Call> = (1..=200).map(|place| call("f", &[place])).collect();
    let calls: Vec<Call> = bytes.iter().cloned().chain([call("late", &[])]).chain(bytes.clone()).collect();
    let whole = whole(&module, &calls).expect("it starts");
    for (halves, missing) in [(&gaps, 0), (&rubbish, 0xa5)] {
        assert_eq!(in_halves(&module, halves, &calls, When::Before(0)).0, whole);
        let seen = in_halves(&module, halves, &calls, When::Asked).0;
        let value =
            |line: &String| line.split([';', '=']).nth(1).expect("a value").trim().parse::<i32>().unwrap();
        let late = |address: i32| matches!(address, 180..290);
        for (place, line) in seen.iter().enumerate().take(200) {
            let expected = if late(100 + place as i32) { missing } else { value(&whole[place]) };
            assert_eq!(value(line), expected, "byte {}", 100 + place);
        }
        assert_eq!(seen[200..], whole[200..], "all is there after the second half");
    }
}

#[test]
fn functions_that_stay_whole_come_first_even_if_they_did_not_run() {
    let module = module(
        "(module (table 1 funcref)
           (func $a (export \"a\") (param i32) (result i32)
             (if (local.get 0) (then (return (i32.mul (i32.add (local.get 0) (i32.const 123456789)) (i32.add (local.get 0) (i32.const 987654321))))))
             (i32.const 1))
           (func $b (export \"b\") (result i32) (call $a (i32.const 5))))",
    );
    let none = Profile::default();
    assert_eq!(outlined(&module, &none, |_| false).expect("a module").kept, [].into());
    let kept = outlined(&module, &none, |name| name == "a").expect("a module");
    assert_eq!((kept.kept, &kept.module.functions), ([0].into(), &module.functions));
    assert_eq!(cut(&module, &none).0.told.kept, 0);
}
