//! The periods that the faults of a Jepsen history cover.

use wavetank::import::history::read;

/// Returns the faults of a history in which the nemesis logs each action twice, a second apart.
fn periods(actions: &str) -> Vec<String> {
    let mut text = String::from("{:time 0, :type :invoke, :process 0, :f :write, :value 1}\n");
    for (second, action) in (1..).zip(actions.split(", ").flat_map(|action| [action; 2])) {
        let (f, value) = action.split_once(' ').unwrap_or((action, "nil"));
        text += &format!(
            "{{:time {second}000000000, :type :info, :process :nemesis, :f :{f}, :value {value}}}\n"
        );
    }
    text += "{:time 20000000000, :type :ok, :process 0, :f :write, :value 1}\n";

    let mut notes = read(&text).unwrap().annotations;
    notes.sort_by_key(|note| note.from_us);
    let seconds = |us: u64| us / 1_000_000;
    notes
        .iter()
        .map(|note| format!("{} {}-{}", note.text, seconds(note.from_us), seconds(note.to_us)))
        .collect()
}

#[test]
fn a_fault_lasts_until_the_action_that_ends_it() {
    for (actions, expected) in [
        ("kill :one, start :all", &["kill one 1-3"][..]),
        ("kill, kill, start, start, kill", &["kill 1-5", "kill 9-20"]),
        ("kill, restart", &["kill 1-3"]),
        ("pause, resume", &["pause 1-3"]),
        ("start, stop, stop", &["start 1-3"]),
        ("start", &["start 1-20"]),
        ("start-partition, stop-partition", &["start-partition 1-3"]),
        ("start-packet, stop-packet", &["start-packet 1-3"]),
        (
            "check-clock-offsets, bump-clock, strobe-clock, reset-clock",
            &["bump-clock 3-7", "strobe-clock 5-6"],
        ),
        ("bitflip, truncate, truncate", &["bitflip 1-2", "truncate 3-4", "truncate 5-6"]),
        ("kill, pause, start, resume", &["kill 1-5", "pause 3-7"]),
        ("kill-pd, stop-kv, start-pd, start-kv, kill-kv", &["kill-pd 1-5", "stop-kv 3-7", "kill-kv 9-20"]),
        ("start, kill, stop, restart", &["start 1-5", "kill 3-7"]),
        // A test ends by undoing every kind of fault, even those that it never injected.
        ("resume :all, start :all, stop-partition, reset-clock", &[]),
    ] {
        assert_eq!(periods(actions), expected, "{actions}");
    }
}
