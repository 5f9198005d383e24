//! The presets of the options, and the table by which options are set by name.

use wavetank::raft::TimerRange;
use wavetank::sim::options::presets::{PRESETS, preset};
use wavetank::sim::options::{OptionFieldAccessor, rows, short};
use wavetank::sim::{Action, ScheduledFaultKind, Setup, SimOptions};
use wavetank::timeline::Run;

#[test]
fn every_preset_can_be_had_and_draws_no_warning_but_one() {
    for name in PRESETS {
        let options = preset(name, &SimOptions::default()).unwrap();
        assert_eq!(options.check(), Ok(()), "{name}");
        // openraft does withhold votes although its leaders check no quorum.
        let warned = usize::from(name == "openraft");
        assert_eq!(options.warnings().len(), warned, "{name}: {:?}", options.warnings());
    }
    assert_eq!(preset("fast", &SimOptions::default()), None);
}

#[test]
fn etcd_3_4_differs_from_3_5_only_in_pre_vote() {
    let [old, new] = ["etcd-3-4", "etcd"].map(|name| preset(name, &SimOptions::default()).unwrap());
    assert!(new.pre_vote);
    assert_eq!(old, SimOptions { pre_vote: false, ..new });
}

#[test]
fn clusters_that_do_as_real_systems_elect_leaders_and_violate_nothing() {
    for name in &PRESETS[4..] {
        let options =
            SimOptions { workload_every_us: 200_000, ..preset(name, &SimOptions::default()).unwrap() };
        let mut run = Run::new(&Setup { options, ..Setup::new(3, 5) }).unwrap();
        for (fault, every_us) in
            [(ScheduledFaultKind::CrashLeader, 40_000_000), (ScheduledFaultKind::Partition, 70_000_000)]
        {
            run.act(Action::Schedule { fault, every_us, for_us: Some(15_000_000) }).unwrap();
        }
        run.run_until(300_000_000);
        assert_eq!(run.violations(), [], "{name}");
        let terms = run.world().servers().iter().map(|server| server.node.log().last_term().0);
        assert!(terms.max() > Some(4), "{name}: leaders have appended entries in several terms");
    }
}

#[test]
fn every_option_survives_the_address_whatever_its_value() {
    let mut other = SimOptions::default();
    let mut copy = SimOptions::default();
    for row in rows() {
        match row.field {
            OptionFieldAccessor::Flag(of) => *of(&mut other) = true,
            OptionFieldAccessor::Count(of) => *of(&mut other) = 7,
            OptionFieldAccessor::Time(of) => *of(&mut other) = 1500,
            OptionFieldAccessor::Range(of) => *of(&mut other) = TimerRange { min_us: 1000, max_us: 2000 },
            OptionFieldAccessor::Share(of) => *of(&mut other) = 12_500,
            OptionFieldAccessor::Choice(_) => {
                for name in row.choices() {
                    row.set(&mut other, short(name)).unwrap();
                    assert_eq!(row.get(&other), short(name), "{}", row.name);
                }
            }
        }
        row.set(&mut copy, &row.get(&other)).unwrap();
    }
    assert_eq!(copy, other);
    // Catch an option that is missing from the table. `link` is one field but four rows.
    let fields = format!("{other:#?}");
    let is_field =
        |line: &&str| line.strip_prefix("    ").is_some_and(|line| line.starts_with(char::is_lowercase));
    assert_eq!(rows().count(), fields.lines().filter(is_field).count() + 3);
}

#[test]
fn each_option_has_a_label_and_says_what_it_does_in_a_sentence() {
    for row in rows() {
        let label = row.label().to_string();
        let sentence = row.about().to_string();
        assert!(!label.is_empty() && label != "?", "{}", row.name);
        assert!(sentence.ends_with('.'), "{}", row.name);
        assert!(sentence.len() > 20, "{}", row.name);
    }
}
