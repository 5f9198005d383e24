use super::*;
use crate::commands::{execute_console_line, mark_as_lesson};
use crate::state::run_store::NoAutosave;
use rand::rngs::Xoshiro256PlusPlus as Random;
use rand::{RngExt, SeedableRng};
use std::collections::BTreeSet;
use wavetank_console::ConsoleShell;
use wavetank_raft::Payload;
use wavetank_sim::kv::{KvCommand, KvOutput};
use wavetank_sim::{RequestOutcome, Setup};
use wavetank_timeline::StartState;

/// `A` and `B` stand for two servers.
const FAULTS: [&str; 14] = [
    "kill A",
    "kill A B",
    "restart A",
    "pause A",
    "resume A",
    "timeout A",
    "transfer B",
    "cut A B",
    "partition A",
    "heal",
    "latency A B 700ms",
    "disk A 700ms",
    "disk A stall 2s",
    "option loss 40%",
];

fn wait(run_store: &RunStore, ms: u64) {
    run_store.run_for(ms * 1000);
}

fn execute(run_store: &RunStore, line: &str) {
    execute_console_line(run_store, &mut ConsoleShell::default(), line, wavetank_console::parse(line));
}

fn start(servers: u8, seed: u64) -> RunStore {
    let setup = Setup::new(servers, seed);
    let run_store = RunStore::new_headless(&setup, StartState::Empty, &NoAutosave, false).unwrap();
    wait(&run_store, 1000);
    run_store
}

fn enter(run_store: &RunStore, text: &str) {
    assert!(submit_request(run_store, text, RequestRoute::Field), "{text}");
}

fn last_sender(run_store: &RunStore) -> ClientId {
    run_store.with_run(|run| sides::last_sender(run).unwrap())
}

fn has_copies(server: &Server) -> bool {
    let mut commands = server.node.log().iter().filter_map(|entry| match &entry.payload {
        Payload::Command(bytes) => KvCommand::decode(bytes),
        _ => None,
    });
    let mut seen = BTreeSet::default();
    commands.any(|command| !seen.insert((command.client, command.serial)))
}

fn repair(run_store: &RunStore, servers: u8) {
    for id in ServerId::first(servers) {
        for line in [format!("restart {id}"), format!("resume {id}"), format!("disk {id} 1ms")] {
            execute(run_store, &line);
        }
    }
    execute(run_store, "heal");
    execute(run_store, "option loss 0%");
    wait(run_store, 1000);
}

/// Sends requests between random faults, and returns whether a log ever held one of them twice.
fn piles_up(seed: u64, route: RequestRoute) -> bool {
    let random = &mut Random::seed_from_u64(seed);
    let servers = random.random_range(2..=5);
    let run_store = start(servers, seed);
    (1..=30).any(|step| {
        // Faults that only add up would soon leave no leader to append anything.
        if step % 3 == 0 {
            repair(&run_store, servers);
        }

        let first = random.random_range(1..=servers);
        let name_servers = |line: &str| {
            line.replace('A', &format!("S{first}")).replace('B', &format!("S{}", first % servers + 1))
        };
        let request = ["increment n", "", "n?", "at B increment n"][random.random_range(0..4)];
        assert!(submit_request(&run_store, &name_servers(request), route));

        // The fault strikes at any point of the request's way.
        wait(&run_store, random.random_range(0..60));
        let fault = name_servers(FAULTS[random.random_range(..FAULTS.len())]);
        assert!(matches!(FieldLine::read(&fault), Ok(FieldLine::Command(_))), "{fault}");
        execute(&run_store, &fault);
        wait(&run_store, random.random_range(0..1500));
        run_store.with_run(|run| run.world().servers().iter().any(has_copies))
    })
}

#[test]
fn no_fault_makes_the_field_append_a_request_twice() {
    let seeds = if std::env::var_os("WAVETANK_LONG").is_some() { 1000 } else { 100 };
    assert_eq!((0..seeds).find(|seed| piles_up(*seed, RequestRoute::Field)), None);

    let piled = (0..20).filter(|seed| piles_up(*seed, RequestRoute::Leader)).count();
    assert!(piled >= 10, "the faults are too mild: C1 left copies in only {piled} of 20 runs");
}

#[test]
fn requests_right_after_the_leader_has_crashed_succeed_in_order() {
    for seed in 0..20 {
        let run_store = start(5, seed);
        let find_leader = || run_store.with_run(|run| run.world().leader().map(|it| it.node.id()));
        enter(&run_store, "y = 1");
        execute(&run_store, &format!("kill {}", find_leader().unwrap()));
        enter(&run_store, "x = 2");
        while find_leader().is_none() {
            wait(&run_store, 5);
        }
        enter(&run_store, "x?");
        wait(&run_store, 1000);

        let client = last_sender(&run_store);
        let read = run_store.with_run(|run| run.world().client(client).unwrap().finished.back().cloned());
        assert_eq!(
            read.unwrap().outcome,
            RequestOutcome::Done(KvOutput::Value(Some("2".into()))),
            "seed {seed}"
        );
    }
}

#[test]
fn the_field_sends_at_the_leader_unless_another_server_is_meant() {
    for (command, request, host) in [
        ("", "x = 1", 2),
        ("cut S1 S2", "x = 1", 2),
        ("pause S2", "x = 1", 1),
        ("kill S1 S2", "x = 1", 3),
        ("", "at S4 put x 1", 4),
        ("", "get x --mode follower", 1),
    ] {
        let run_store = start(5, 7);
        execute(&run_store, command);
        enter(&run_store, request);
        assert_eq!(last_sender(&run_store).local_server(), ServerId::new(host), "{command}; {request}");
    }
}

#[test]
fn in_a_lesson_the_field_sends_through_c1() {
    let run_store = start(5, 7);
    mark_as_lesson(&run_store);
    for request in ["at S4 put x 1", "x = 1"] {
        enter(&run_store, request);
        assert_eq!(last_sender(&run_store), ClientId::PERSON);
    }
}
