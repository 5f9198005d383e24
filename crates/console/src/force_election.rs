//! Implements `state S2 leader` with legal Raft steps: the server times out repeatedly until it wins.

use super::executor::ConsoleActionExecutor;
use super::output::describe_refusal;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_explain::sentences::forecast_election;
use wavetank_raft::{RoleName, ServerId, Timer};
use wavetank_sim::{Action, World};
use wavetank_timeline::RUN_US_MAX;

/// The most elections that the server starts.
const ELECTIONS_MAX: u32 = 60;
/// The most events simulated before giving up.
const EVENTS_MAX: u64 = 100_000;
/// The longest that one election is waited for, in microseconds.
const WAIT_US_MAX: u64 = 5_000_000;

/// Advances the run until the server is leader, and returns a summary.
///
/// # Errors
/// Why the server cannot win: who would refuse and why, or who is unreachable.
pub(super) fn elect(
    executor: &mut ConsoleActionExecutor,
    server: ServerId,
) -> Result<LocalizedText, LocalizedText> {
    let (began_us, events) = (executor.run.run().world().now_us(), executor.run.run().world().events());
    if leads(executor.run.run().world(), server) {
        return Ok(say!("console-leads", server));
    }

    let timeout = Action::Fire { server, timer: Timer::Election };
    for elections in 1..=ELECTIONS_MAX {
        executor.run.run().world().check(&timeout).map_err(|refusal| describe_refusal(&refusal))?;
        let ballot = forecast_election(executor.run.run().world(), server)
            .map_err(|why| say!("console-refused", why, hint = "none"))?;
        if let Some(why) = ballot.why_not() {
            return Err(say!("console-cannot-win", server, why, led = ballot.led));
        }

        executor.act(timeout.clone()).map_err(|refusal| describe_refusal(&refusal))?;
        if executor.run.run().world().is_manual() && !leads(executor.run.run().world(), server) {
            return Ok(say!("console-manual-election", server));
        }

        wait_for_election_end(executor, server);
        let world = executor.run.run().world();
        if leads(world, server) {
            let took = LocalizedTextArgument::Time(world.now_us() - began_us);
            let term = world.server(server).map(|server| server.node.term()).unwrap_or_default();
            return Ok(say!("console-elected", server, term, elections, took));
        }
        if world.events() - events > EVENTS_MAX || world.now_us() >= RUN_US_MAX {
            break;
        }
    }
    Err(say!("console-not-elected", server))
}

fn leads(world: &World, id: ServerId) -> bool {
    world.server(id).is_some_and(|server| server.up && server.node.is_leader())
}

/// Advances the run until the server is no longer a candidate, or the wait times out.
fn wait_for_election_end(executor: &mut ConsoleActionExecutor, id: ServerId) {
    let world = executor.run.run().world();
    let options = world.options();
    let round_us = 2 * options.link.latency.max_us + 3 * options.fsync.max_us;
    let patience_us = round_us.max(options.raft.election.max_us).min(WAIT_US_MAX);
    let until_us = (world.now_us() + patience_us).min(RUN_US_MAX);
    let events = world.events() + EVENTS_MAX;

    while executor.run.next_us().is_some_and(|next_us| next_us <= until_us) {
        executor.run.step();
        let world = executor.run.run().world();
        let stands = world.server(id).is_some_and(|server| {
            matches!(server.node.role().name(), RoleName::Candidate | RoleName::PreCandidate)
        });
        if !stands || world.events() > events {
            return;
        }
    }
}
