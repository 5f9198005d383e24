//! Each shape of code that a region can have, cut by every profile.

use crate::dice::Dice;
use crate::run::{self, Arg, Call, When, cut, in_parts, module, profiled, same, stretches, whole};
use std::collections::BTreeSet;
use wasm_split::module::Module;
use wasm_split::profile::Profile;

/// So much code that a region of it pays, and that tells by `$x` whether and in which order it ran.
const PAD: &str = "(global.set $x (i64.add (i64.mul (global.get $x) (i64.const 6364136223846793005)) (i64.const 1442695040888963407)))\
                   (global.set $x (i64.mul (i64.add (global.get $x) (i64.const 1181783497276652981)) (i64.const 6364136223846793005)))";

/// What a shape is called, how many regions it has if only the beginnings of functions have run, and its functions: `f` is
/// called with two numbers from 0 to 4.
type Shape = (&'static str, usize, &'static str);

const SHAPES: &[Shape] = &[
    (
        "arms without results",
        2,
        "(func (export \"f\") (param i32 i32) (result i32)
           (if (local.get 0) (then PAD (local.set 1 (i32.const 7))) (else PAD (local.set 1 (i32.const 9)) PAD))
           (local.get 1))",
    ),
    (
        "arms with a result",
        2,
        "(func (export \"f\") (param i32 i32) (result i32)
           (i32.add (local.get 1)
             (if (result i32) (local.get 0)
               (then PAD (i32.mul (local.get 1) (i32.const 3)))
               (else PAD (local.tee 1 (i32.const 9))))))",
    ),
    (
        "an arm with a result for each type",
        5,
        "(func (export \"f\") (param i32 i32) (result i32 i64 f32 f64 externref)
           (if (result i32) (local.get 0) (then PAD (i32.const 5)) (else (i32.const 0)))
           (if (result i64) (local.get 0) (then PAD (i64.const 6)) (else (i64.const 1)))
           (if (result f32) (local.get 0) (then PAD (f32.const 7)) (else (f32.const 2)))
           (if (result f64) (local.get 0) (then PAD (f64.const 8)) (else (f64.const 3)))
           (if (result externref) (local.get 0) (then PAD (call $any (i32.const 1))) (else (ref.null extern))))",
    ),
    (
        "the tail of a block",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (br_if 0 (local.get 0)) PAD (local.set 1 (i32.add (local.get 1) (i32.const 1))))
           (local.get 1))",
    ),
    (
        "the tail of a function that returns several values",
        0,
        "(func (export \"f\") (param i32 i32) (result i32 i64)
           (block (br_if 0 (local.get 0)) (return (i32.const 1) (global.get $x)))
           PAD (local.get 1) (global.get $x))",
    ),
    (
        "the tail of a function, left by `return` in three ways",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (br_if 0 (local.get 0)) (return (i32.const 70)))
           PAD (if (i32.eq (local.get 1) (i32.const 1)) (then PAD (return (i32.const 71))))
           (if (i32.eq (local.get 1) (i32.const 2)) (then (br 1 (i32.const 72))))
           (i32.const 73))",
    ),
    (
        "a local that only the region carries from round to round",
        1,
        "(func (export \"f\") (param i32 i32) (result i32) (local i32)
           (loop
             (if (local.get 1) (then
               (local.set 2 (i32.add (i32.mul (local.get 2) (i32.const 3)) (i32.const 1)))
               PAD (i32.store (i32.const 16) (local.get 2))))
             (br_if 0 (local.tee 0 (i32.sub (local.get 0) (i32.const 1)))))
           (i32.load (i32.const 16)))",
    ),
    (
        "a local that is read before the region, in the next round",
        1,
        "(func (export \"f\") (param i32 i32) (result i32) (local i32 i32)
           (loop
             (local.set 3 (i32.add (local.get 3) (local.get 2)))
             (if (local.get 1) (then (local.set 2 (i32.add (local.get 0) (i32.const 5))) PAD))
             (br_if 0 (local.tee 0 (i32.sub (local.get 0) (i32.const 1)))))
           (local.get 3))",
    ),
    (
        "a local that the region writes only in some of its ways",
        1,
        "(func (export \"f\") (param i32 i32) (result i32) (local i32)
           (local.set 2 (i32.const 40))
           (if (local.get 0) (then PAD
             (if (i32.gt_u (local.get 1) (i32.const 2)) (then (local.set 2 (local.get 1))))
             (br_if 0 (i32.eq (local.get 1) (i32.const 1)))
             (local.set 1 (i32.const 50))))
           (i32.add (local.get 1) (local.get 2)))",
    ),
    (
        "a local that is written in a loop which may run no round to its end",
        1,
        "(func (export \"f\") (param i32 i32) (result i32) (local i32)
           (local.set 2 (i32.const 40))
           (if (local.get 0) (then PAD
             (block (loop (br_if 1 (local.get 1)) (local.set 2 (local.get 0)) (br_if 0 (i32.eqz (local.tee 1 (i32.const 1))))))))
           (i32.add (local.get 1) (local.get 2)))",
    ),
    (
        "a local that is written after a way out",
        1,
        "(func (export \"f\") (param i32 i32) (result i32) (local i32)
           (local.set 2 (i32.const 40))
           (block (if (local.get 0) (then PAD (br_if 1 (local.get 1)) (local.set 2 (i32.const 60)) PAD)))
           (local.get 2))",
    ),
    (
        "the tail of a loop, which goes around",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (loop
             (br_if 1 (i32.eqz (local.get 0)))
             (local.set 0 (i32.sub (local.get 0) (i32.const 1)))
             PAD (call $tell (local.get 0))
             (local.set 1 (i32.add (local.get 1) (local.get 0)))
             (br 0)))
           (local.get 1))",
    ),
    (
        "the tail of a loop, which goes around or on",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (loop
             (if (local.get 0) (then (local.set 0 (i32.sub (local.get 0) (i32.const 1)))))
             PAD (br_if 0 (local.get 0)) (call $tell (local.get 1)) PAD)
           (local.get 1))",
    ),
    (
        "the tail of a loop that carries a value",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (i32.const 3)
           (loop (param i32) (result i32)
             (local.set 1 (i32.add (local.get 1)))
             (block (br_if 0 (local.get 0)) (br 2 (local.get 1)))
             PAD (br_if 0 (local.get 1) (local.tee 0 (i32.sub (local.get 0) (i32.const 1))))
             PAD))",
    ),
    (
        "a loop inside",
        1,
        "(func (export \"f\") (param i32 i32) (result i32) (local i32)
           (if (local.get 0) (then
             (loop (local.set 2 (i32.add (local.get 2) (local.get 1))) PAD
               (br_if 0 (local.tee 0 (i32.sub (local.get 0) (i32.const 1)))))))
           (local.get 2))",
    ),
    (
        "branches to several labels",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (block (block (block
             (if (local.get 0) (then PAD
               (br_if 1 (i32.eq (local.get 1) (i32.const 0)))
               (br_if 2 (i32.eq (local.get 1) (i32.const 1)))
               (if (i32.eq (local.get 1) (i32.const 2)) (then (br 4)))
               (br_if 0 (i32.eq (local.get 1) (i32.const 3)))
               (br 4)))
             (return (i32.const 100)))
             (call $tell (i32.const 1)))
             (call $tell (i32.const 2)))
             (call $tell (i32.const 3)))
           (i32.const 104))",
    ),
    (
        "branches to several labels, and none falls",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (block (block
             (if (local.get 0) (then PAD
               (br_if 1 (i32.eq (local.get 1) (i32.const 0)))
               (br_if 2 (i32.eq (local.get 1) (i32.const 1)))
               (br 3)))
             (return (i32.const 100)))
             (call $tell (i32.const 1)))
             (call $tell (i32.const 2)))
           (i32.const 104))",
    ),
    (
        "a table of branches, within and outside",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (block
             (if (local.get 0) (then PAD
               (block (block (br_table 0 1 2 3 4 (local.get 1))) (call $tell (i32.const 5)))
               (call $tell (i32.const 6))))
             (return (i32.const 100)))
             (call $tell (i32.const 1)))
           (i32.const 104))",
    ),
    (
        "a table of branches that only go out",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (block
             (if (local.get 0) (then PAD PAD (br_table 1 2 1 2 (local.get 1))))
             (return (i32.const 100)))
             (call $tell (i32.const 1)))
           (i32.const 104))",
    ),
    (
        "a table that carries a value",
        0,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (result i32) (block (result i32)
             (if (local.get 0) (then PAD (br_table 1 2 1 3 (i32.const 77) (local.get 1))))
             (i32.const 1))
             (i32.add (i32.const 1000)))
           (i32.add (i32.const 10)))",
    ),
    (
        "labels that carry a value, and labels that do not",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (result i32)
             (block
               (if (local.get 0) (then PAD
                 (br_if 1 (i32.eq (local.get 1) (i32.const 0)))
                 (drop (br_if 2 (i32.const 71) (i32.eq (local.get 1) (i32.const 1))))
                 (if (i32.eq (local.get 1) (i32.const 2)) (then (return (i32.const 72))))
                 (br_if 0 (i32.eq (local.get 1) (i32.const 3)))
                 (br 2 (i32.const 73))))
               (br 1 (i32.const 74)))
             (i32.const 75))
           (i32.add (i32.const 1000)))",
    ),
    (
        "a branch that is not taken keeps its value",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (result i32)
             (if (local.get 0) (then PAD
               (call $tell (br_if 1 (i32.add (local.get 1) (i32.const 20)) (i32.lt_u (local.get 1) (i32.const 2))))))
             (i32.const 3)))",
    ),
    (
        "a region with a result, left by a branch with a value",
        1,
        "(func (export \"f\") (param i32 i32) (result i64)
           (block (result i64)
             (drop (if (result f32) (local.get 0)
               (then PAD
                 (drop (br_if 1 (i64.const 20) (i32.eq (local.get 1) (i32.const 2))))
                 (drop (br_if 0 (f32.const 3) (i32.eq (local.get 1) (i32.const 3))))
                 (f32.const 4))
               (else (f32.const 5))))
             (i64.const 6)))",
    ),
    (
        "a region of which labels carry values of two types stays",
        0,
        "(func (export \"f\") (param i32 i32) (result i64)
           (block (result i64)
             (i64.extend_i32_u (block (result i32)
               (if (local.get 0) (then PAD (br_if 1 (i32.const 1) (local.get 1)) drop (br 2 (i64.const 5))))
               (i32.const 7)))))",
    ),
    (
        "values on the stack where a region could begin",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block (result i32)
             (i32.const 5)
             (if (local.get 0) (then PAD (local.set 1 (i32.const 8))))
             (i32.const 6) PAD (i32.add) PAD (i32.add (local.get 1))))",
    ),
    (
        "blocks with parameters",
        0,
        "(func (export \"f\") (param i32 i32) (result i32)
           (local.get 1) (local.get 0)
           (if (param i32) (result i32) (then PAD (i32.add (i32.const 4))) (else PAD (i32.add (i32.const 9)) PAD)))",
    ),
    (
        "blocks with several results",
        0,
        "(func (export \"f\") (param i32 i32) (result i32 i64)
           (if (result i32 i64) (local.get 0)
             (then PAD (i32.const 1) (i64.const 2)) (else (i32.const 3) (i64.const 4) PAD)))",
    ),
    (
        "an end that is never reached",
        2,
        "(func (export \"f\") (param i32 i32) (result i32)
           (if (local.get 0) (then PAD (unreachable)))
           (if (result i32) (i32.eq (local.get 1) (i32.const 1))
             (then PAD (unreachable))
             (else (if (i32.eq (local.get 1) (i32.const 2)) (then PAD (return (i32.const 8)))) (i32.const 9))))",
    ),
    (
        "an end that is never reached, with values on the stack",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (if (result i32) (local.get 0)
             (then PAD (return (i32.const 1)) (i32.const 2))
             (else PAD (br 0 (i32.const 3)))))",
    ),
    (
        "code after a jump",
        2,
        "(func (export \"f\") (param i32 i32) (result i32)
           (block
             (if (local.get 0) (then PAD (br 1) (i32.add) (br_if 1) (br_if 2 (i32.const 4)) (drop)
               (block (br_table 0 1 2 (local.get 1))) PAD))
             (br 0) (block PAD (local.set 1 (i32.const 70))))
           (local.get 1))",
    ),
    (
        "locals of all types",
        1,
        "(func (export \"f\") (param i32 i32) (result i32 i64 f32 f64 externref externref)
           (local $i i32) (local $l i64) (local $s f32) (local $d f64) (local $r externref) (local $q externref)
           (local.set $d (f64.const 0.5)) (local.set $q (call $any (i32.const 4)))
           (if (local.get 0) (then PAD
             (local.set $i (i32.add (local.get $i) (local.get 1)))
             (local.set $l (i64.const 9)) (local.set $s (f32.add (local.get $s) (f32.const 1.5)))
             (local.set $d (f64.mul (local.get $d) (f64.const 3)))
             (local.set $r (local.get $q)) (local.set $q (call $any (i32.const 5)))))
           (local.get $i) (local.get $l) (local.get $s) (local.get $d) (local.get $r) (local.get $q))",
    ),
    (
        "a local of its own that is written again in another region",
        1,
        "(func (export \"f\") (param i32 i32) (result i32) (local i32)
           (loop
             (if (local.get 1) (then (local.set 2 (i32.const 5)) PAD (call $tell (local.get 2))))
             (if (i32.eq (local.get 0) (i32.const 2)) (then PAD (call $tell (local.get 2)) (local.set 2 (local.get 0))))
             (br_if 0 (local.tee 0 (i32.sub (local.get 0) (i32.const 1)))))
           (local.get 0))",
    ),
    (
        "recursion",
        2,
        "(func $f (export \"f\") (param i32 i32) (result i32)
           (if (i32.eqz (local.get 0)) (then PAD (return (local.get 1))))
           PAD
           (i32.add (call $f (i32.sub (local.get 0) (i32.const 1)) (i32.mul (local.get 1) (i32.const 2))) (local.get 0)))",
    ),
    (
        "regions in a region's beginning that can't be one",
        2,
        "(func (export \"f\") (param i32 i32) (result i32 i32)
           (block (br_if 0 (local.get 0)) (return (i32.const 1) (i32.const 2)))
           (if (local.get 1) (then PAD (call $tell (i32.const 3))))
           (block PAD (br_if 0 (i32.gt_u (local.get 1) (i32.const 2))) PAD (call $tell (i32.const 4)))
           (local.get 0) (local.get 1))",
    ),
    (
        "traps in and after a region",
        1,
        "(func (export \"f\") (param i32 i32) (result i32)
           (if (local.get 0) (then PAD (call $tell (i32.div_u (i32.const 6) (local.get 1))) PAD))
           (i32.load (i32.mul (local.get 0) (i32.const 32768))))",
    ),
];

fn shape(text: &str) -> Module {
    module(
        &format!(
            "(module
               (import \"host\" \"tell\" (func $tell (param i32)))
               (import \"host\" \"any\" (func $any (param i32) (result externref)))
               (memory 1) (table 1 funcref) (global $x (mut i64) (i64.const 1)) {text})"
        )
        .replace("PAD", PAD),
    )
}

/// All pairs of numbers from 0 to 4; where the first is counted down to nothing, it is more than that.
fn calls(text: &str) -> Vec<Call> {
    let least = i32::from(text.contains("local.tee 0 (i32.sub"));
    let pairs = (least..5).flat_map(|one| (0..5).map(move |other| [Arg::I32(one), Arg::I32(other)]));
    pairs.map(|args| Call { export: "f".into(), args: args.to_vec() }).collect()
}

/// Every profile of a few stretches, and a hundred of many.
fn profiles(count: u32) -> Vec<Profile> {
    let of = |bits: u64| Profile { ran: (0..count).filter(|place| bits >> place & 1 == 1).collect() };
    let mut dice = Dice(u64::from(count));
    if count <= 6 {
        (0..1 << count).map(of).collect()
    } else {
        (0..100).map(|_| of(dice.next() | 1)).collect()
    }
}

#[test]
fn every_shape_does_in_parts_what_it_did_as_a_whole() {
    let mut others = Vec::new();
    for (name, regions, text) in SHAPES {
        let module = shape(text);
        let calls = calls(text);
        let whole = whole(&module, &calls).expect("it starts");
        let beginning = Profile { ran: [0].into() };
        let found = same(&module, &[beginning], &calls, &whole);
        if found != *regions {
            others.push(format!("{name} has {found} regions"));
        }
        let mut cuts = BTreeSet::new();
        for profile in profiles(stretches(&module)).into_iter().map(|profile| [profile]) {
            // Many profiles lead to the same parts.
            if cuts.insert(cut(&module, &profile).0.swap_remove(0).bytes) {
                same(&module, &profile, &calls, &whole);
            }
        }
    }
    assert!(others.is_empty(), "{others:#?}");
}

#[test]
fn code_that_has_told_that_it_runs_never_asks_for_a_later_part() {
    for (name, _, text) in SHAPES {
        let module = shape(text);
        let calls = calls(text);
        for from in [0, calls.len() / 2] {
            let calls = &calls[from..][..calls.len() / 2];
            let whole = whole(&module, calls).expect("it starts");
            let (parts, _) = cut(&module, &[profiled(&module, calls)]);
            let (seen, asked) = in_parts(&module, &parts, calls, When::Asked);
            assert_eq!((&seen, asked), (&whole, 0), "{name}");
        }
    }
}

#[test]
fn a_module_that_tells_what_runs_does_what_it_did() {
    for (name, _, text) in SHAPES {
        let module = shape(text);
        let calls = calls(text);
        let (told, stretches) = wasm_split::profile::instrumented(&module).expect("the module was read");
        let mut running = run::Running::start(&told.write(), &[], &module).expect("it starts");
        let seen: Vec<String> = calls.iter().map(|call| running.call(call)).collect();
        assert_eq!(Some(seen), whole(&module, &calls), "{name}");
        let ran = profiled(&module, &calls).ran;
        assert!(ran.contains(&0) && ran.iter().all(|number| *number < stretches), "{name}: {ran:?}");
    }
}
