//! Tests what the inside of a server says around writes, crashes and reads.

use super::source::read_inside;
use super::view_model::{Change, InsideView, Variable};
use crate::picture::tests::perform;
use crate::picture::values::join_values;
use wavetank_sim::Setup;
use wavetank_sim::kv::{KvStore, Op};
use wavetank_timeline::Run;

fn play(commands: &str, server: &str) -> InsideView {
    let mut run = Run::new(&Setup::new(3, 1)).unwrap();
    commands.split("; ").for_each(|command| assert!(perform(&mut run, command), "{command}"));
    read_inside(&run, server.parse().unwrap(), 22.0).unwrap()
}

fn write(variables: &[Variable]) -> String {
    let one = |it: &Variable| match &it.change {
        None => format!("{} {}", it.name, it.value),
        Some(Change::Was(old)) => format!("{} {} (was {old})", it.name, it.value),
        Some(Change::Unsaved(new)) => format!("{} {} ({new})", it.name, it.value),
    };
    variables.iter().map(one).collect::<Vec<_>>().join("; ")
}

#[test]
fn a_vote_that_is_being_written_holds_back_its_reply() {
    let writing = play("timeout S1; until vote(S2) = S1", "S2");
    assert_eq!(write(&writing.disk), "currentTerm 0 (writing 1); votedFor none (writing S1); log empty");
    assert_eq!(
        writing.held.unwrap().to_string(),
        "“Vote granted” for S1 is held back until the disk has finished writing."
    );

    let saved = play("timeout S1; until vote(S2) = S1; wait 8ms", "S2");
    assert_eq!(write(&saved.disk), "currentTerm 1 (was 0); votedFor S1 (was none); log empty");
    assert_eq!(saved.held, None);
}

#[test]
fn a_crash_empties_the_memory_and_a_restart_refills_it_from_the_snapshot() {
    let writes =
        "timeout S1; wait 60ms; put x 4; put y 9; wait 300ms; snapshot S1; put x 6; wait 300ms; kill S1";
    let down = play(writes, "S1");
    assert_eq!(
        write(&down.memory),
        "role – (was leader); commitIndex – (was 3); lastApplied – (was 3); state machine – (was x = 6, y = 9)"
    );
    assert_eq!(write(&down.disk), "currentTerm 1; votedFor S1; log up to 3");
    assert!(down.followers.is_empty());

    let back = play(&format!("{writes}; restart S1"), "S1");
    assert_eq!(
        write(&back.memory),
        "role follower (was leader); commitIndex 2 (was 3); lastApplied 2 (was 3); state machine x = 4, y = 9 (was x = 6)"
    );
    assert_eq!((back.log.compacted.0, back.log.cells.len()), (2, 1));
}

#[test]
fn a_vote_that_a_crash_would_lose_is_drawn_in_memory() {
    let inside = play("rule voteSurvivesCrash off; timeout S1; wait 60ms", "S2");
    assert!(write(&inside.memory).contains("votedFor S1") && !write(&inside.disk).contains("votedFor"));
}

#[test]
fn values_without_room_are_counted() {
    let mut store = KvStore::default();
    for key in ["status", "x"] {
        store.carry_out(&Op::put(key, "active"));
    }
    let join = |most| join_values(&store, &["status".into(), "x".into()], most).unwrap();
    assert_eq!([12.0, 9.0, 7.0].map(join), ["status = active, 1 more", "status=active, …", "2 values"]);
}

#[test]
fn followers_sessions_and_reads_appear_only_while_they_are_in_use() {
    let count = |it: InsideView| [it.followers.len(), it.sessions.len(), it.reads.len()];
    let elected = "option reads readIndex; timeout S1; wait 60ms";
    assert_eq!(count(play(elected, "S2")), [0, 0, 0]);
    assert_eq!(count(play(elected, "S1")), [2, 0, 0]);
    assert_eq!(count(play(&format!("option sessions on; {elected}; put x 1; wait 300ms"), "S2")), [0, 1, 0]);
    let cut_off = format!("{elected}; put x 1; wait 100ms; partition S1 | S2 S3; at S1 get x; wait 40ms");
    assert_eq!(count(play(&cut_off, "S1")), [2, 0, 1]);
}

#[test]
fn a_lease_is_shown_with_a_clock_that_drifts() {
    let inside = play("option stickiness on; option lease on; clock S1 -30%; timeout S1; wait 60ms", "S1");
    assert_eq!((inside.reads.len(), inside.reads[1].1.to_string().as_str()), (2, "30% slow"));
}
