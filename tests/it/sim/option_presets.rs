//! The presets of the options, and the table by which options are set by name.

use wavetank::raft::{Options, TimerRange};
use wavetank::sim::options::presets::{PRESETS, describe_model, preset};
use wavetank::sim::options::{OptionFieldAccessor, rows, short};
use wavetank::sim::{Action, ScheduledFaultKind, Setup, SimOptions};
use wavetank::timeline::{Recording, Run};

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
    assert!(new.raft.pre_vote);
    assert_eq!(old, SimOptions { raft: Options { pre_vote: false, ..new.raft }, ..new });
}

#[test]
fn vault_and_consul_wait_five_times_as_long_as_their_library() {
    let library = preset("hashicorp", &SimOptions::default()).unwrap();
    let election = TimerRange { min_us: 5_000_000, max_us: 10_000_000 };
    for name in ["vault", "consul"] {
        assert_eq!(
            preset(name, &SimOptions::default()),
            Some(SimOptions { raft: Options { election, ..library.raft }, ..library.clone() })
        );
        assert!(describe_model(name).unwrap().to_string().contains("steps down after 2.5 s"), "{name}");
    }
}

#[test]
fn an_openraft_follower_waits_for_the_lease_and_then_for_its_timeout() {
    let options = preset("openraft", &SimOptions::default()).unwrap();
    assert_eq!(options.raft.election, TimerRange { min_us: 450_000, max_us: 600_000 });
}

/// Release 0.7.0 saved this run under `--preset vault`, when that preset had the library's timings.
#[test]
fn a_recording_keeps_the_options_that_its_preset_had() {
    let saved = r#"{"format":1,"semantics":2,"start":"empty","setup":{"servers":3,"seed":"1","options":{
        "election":{"minUs":1000000,"maxUs":2000000},"heartbeatUs":100000,
        "link":{"latency":{"minUs":10000,"maxUs":15000},"shape":"uniform","lossPpm":0,"duplicatePpm":0},
        "fsync":{"minUs":500,"maxUs":1500},"noop":true,"backtracking":"stepByOne","maxEntries":64,
        "clientTimeoutUs":600000,"clientAttempts":10,"workloadEveryUs":0,"window":128,"writeBeforeSend":true,
        "preVote":true,"checkQuorum":true,"stickiness":true,"reads":"readIndex","bootstrap":"configuration"},
        "rulesOff":[]},"actions":[
        {"when":{"atUs":6000000,"k":0},"action":{"submit":{"op":{"put":{"key":"x","value":"1"}}}}},
        {"when":{"atUs":12000000,"k":0},"action":{"crash":{"server":"S3"}}},
        {"when":{"atUs":18000000,"k":0},"action":{"submit":{"op":{"put":{"key":"x","value":"2"}}}}}],
        "end":{"atUs":24000000,"k":0}}"#;
    let run = Run::replay(&Recording::from_json(saved).unwrap()).unwrap();
    assert_eq!(run.digest().to_string(), "f5fad4109ad0c448");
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
    // Catch an option that is missing from the table. `link` is one field but four rows, and `raft` is none.
    let fields = format!("{other:#?}\n{:#?}", other.raft);
    let is_field =
        |line: &&str| line.strip_prefix("    ").is_some_and(|line| line.starts_with(char::is_lowercase));
    assert_eq!(rows().count(), fields.lines().filter(is_field).count() + 3 - 1);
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
