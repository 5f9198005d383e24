//! Legal variants of the Python solution pass, and its planted mistakes are named.

use crate::patches::{Patch, read};
use crate::{assert_no_false_alarm, first_failure, is_full, is_long, process};

fn variants() -> Vec<Patch> {
    read(include_str!("variants.txt"))
}

fn mistakes() -> Vec<Patch> {
    read(include_str!("mistakes.txt"))
}

/// Every patch in the long tier, and else one in so many.
fn share(patches: Vec<Patch>, full: usize, quick: usize) -> impl Iterator<Item = Patch> {
    patches.into_iter().step_by(if is_long() {
        1
    } else if is_full() {
        full
    } else {
        quick
    })
}

#[test]
fn every_patch_applies() {
    assert!(variants().len() >= 14 && mistakes().len() >= 40);
    for patch in variants().iter().chain(&mistakes()) {
        assert_ne!(patch.source(), include_str!("solution.py"), "{}", patch.name);
    }
}

#[test]
fn legal_variants_pass() {
    for variant in share(variants(), 4, 100) {
        assert_no_false_alarm(&variant.name, &process(&variant.command()));
    }
}

#[test]
fn planted_mistakes_are_named_with_short_scripts() {
    let (mut inputs, mut wrong) = (Vec::new(), Vec::new());
    for mistake in share(mistakes(), 4, 20) {
        match first_failure(&process(&mistake.command())) {
            Some(failure) if mistake.checks.contains(&failure.verdict.check) => inputs.push(failure.inputs),
            Some(failure) => wrong.push(format!("{}: {}", mistake.name, failure.told())),
            None => wrong.push(format!("{} passes", mistake.name)),
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    inputs.sort_unstable();
    println!("{} mistakes named; inputs of their scripts: {inputs:?}", inputs.len());
    assert!(inputs[inputs.len() / 2] <= 3, "{inputs:?}");
}
