//! Cuts the leader off from the majority, and writes on both sides: `cargo run --example partition`.

use std::error::Error;
use wavetank::kv::Op;
use wavetank::raft::ServerSet;
use wavetank::sim::{Action, Setup};
use wavetank::timeline::Run;

const SERVERS: u8 = 5;
const SEED: u64 = 7;

fn main() -> Result<(), Box<dyn Error>> {
    let mut run = Run::new(&Setup::new(SERVERS, SEED))?;
    wait(&mut run);
    let old = run.world().leader().ok_or("no leader was elected")?.node.id();

    let minority = ServerSet::from_iter([old]);
    let majority = ServerSet::first(SERVERS).minus(minority);
    run.act(Action::Partition { groups: vec![minority, majority] })?;
    wait(&mut run);
    let new = run.world().leader().ok_or("the majority elected no leader")?.node.id();

    run.act(Action::Propose { server: old, op: Op::put("x", "minority") })?;
    run.act(Action::Propose { server: new, op: Op::put("x", "majority") })?;
    wait(&mut run);
    println!("{old} and {new} both lead, and both have appended a write. Only {new} can commit it:");
    print_servers(&run);

    run.act(Action::Heal)?;
    wait(&mut run);
    println!("The network heals. {old} steps down, and its entry is overwritten:");
    print_servers(&run);

    assert!(run.world().servers().iter().all(|server| server.store.get("x") == Some("majority")));
    assert!(run.violations().is_empty());
    Ok(())
}

/// Simulates two seconds, which is long enough for an election.
fn wait(run: &mut Run) {
    run.run_until(run.world().now_us() + 2_000_000);
}

fn print_servers(run: &Run) {
    for server in run.world().servers() {
        let node = &server.node;
        let value = server.store.get("x").unwrap_or("nothing");
        println!("  {}: term {}, commitIndex {}, x = {value}", node.id(), node.term(), node.commit());
    }
}

#[test]
fn the_example_runs() -> Result<(), Box<dyn Error>> {
    main()
}
