//! Commands that addresses and programs use, and that no button has.

use super::harness::tab::Tab;
use crate::state::setup::screen_route::ScreenRoute;
use wavetank_sim::{Action, Seed, Setup};

#[test]
fn a_new_seed_keeps_the_setup_and_the_start_of_an_example() {
    for name in ["figure-7", "figure-8", "oneVotePerTerm"] {
        let example = Tab::open(&format!("?show={name}")).run().recording();
        let tab = Tab::open(&format!("?show={name}&do=new-seed"));
        let run = tab.run().whole_recording();

        assert_eq!(tab.page().screen, ScreenRoute::Explore, "{name}");
        assert_eq!((run.start, run.actions), (example.start, Vec::new()), "{name}");
        assert_eq!(Setup { seed: Seed(0), ..run.setup }, Setup { seed: Seed(0), ..example.setup }, "{name}");
    }
}

#[test]
fn a_command_in_an_address_acts_on_the_run_that_the_one_before_it_opened() {
    let tab = Tab::open("?show=figure-7&do=new-seed&do=crash:S2");
    assert!(
        matches!(&tab.run().recording().actions[..], [only] if matches!(only.action, Action::Crash { .. }))
    );
}

#[test]
fn only_the_plus_puts_a_new_server_on_one_side_of_a_partition() {
    let count_partitions = |add: &dyn Fn(&Tab)| {
        let tab = Tab::open("?seed=1");
        for line in ["timeout S1", "x = 1", "partition S4 S5"] {
            tab.enter(line);
            tab.run_for(100);
        }
        add(&tab);
        assert_eq!(tab.run().server_count(), 6);
        tab.run()
            .recording()
            .actions
            .iter()
            .filter(|it| matches!(it.action, Action::Partition { .. }))
            .count()
    };
    for command in ["add", "add-voter", "add-learner"] {
        assert_eq!(count_partitions(&|tab| tab.perform(command)), 1, "{command}");
    }
    assert_eq!(count_partitions(&|tab| assert!(tab.enter("add S6"))), 1);
    assert_eq!(count_partitions(&|tab| tab.press("add-server")), 2);
}
