//! Commands for one server: crashes, timeouts, isolation, and faults of its disk and clock.

use super::{Do, Does, Kind, On, Place, ROW, Scene, Text};
use crate::collections;
use crate::i18n::{Arg, Said, say};
use crate::kv::{Command, Op};
use crate::layout::tape::sides;
use crate::raft::{Index, Payload, ServerId, ServerSet, Timer, TimerRange};
use crate::sim::{Action, Server, World};
use crate::ui::state::tank::Selected;

/// How long a write takes on a slow disk.
const SLOW: TimerRange = TimerRange { min_us: 100_000, max_us: 200_000 };
/// How long a stall lasts.
const STALL_US: u64 = 1_000_000;
/// How much slower a slow clock runs, and how much faster a fast one, in millionths.
const CLOCKS_PPM: (i32, i32) = (-300_000, 400_000);

const SERVER: Do = Do { on: Kind::Server, place: Place::Server, ..ROW };
const FAULT: Do = Do { on: Kind::Server, place: Place::Faults, class: "small", ..ROW };
const CLOCK: Do = Do { command: "clock", ..FAULT };
const DISK: Do = Do { command: "disk", ..FAULT };

/// Returns the target server's id.
fn id(on: On) -> Option<ServerId> {
    if let On::Server(id) = on { Some(id) } else { None }
}

/// Returns the target server's name, for labels.
fn name(on: On) -> Arg {
    id(on).map_or_else(|| "".into(), Arg::from)
}

/// Builds an action for the target server.
fn one(on: On, action: impl FnOnce(ServerId) -> Action) -> Vec<Action> {
    id(on).map(action).into_iter().collect()
}

/// Whether the target server satisfies a predicate.
fn is(context: &Scene, on: On, so: impl FnOnce(&Server) -> bool) -> bool {
    context.world(|world| id(on).and_then(|id| world.server(id)).is_some_and(so))
}

fn leads(server: &Server) -> bool {
    server.up && server.node.is_leader()
}

/// Returns the action that applies `change` to the target server's disk settings.
fn disk(world: &World, on: On, change: impl FnOnce(&mut bool, &mut Option<TimerRange>)) -> Vec<Action> {
    let Some((server, disk)) = id(on).and_then(|id| Some((id, &world.server(id)?.disk))) else {
        return Vec::new();
    };
    let mut lies = disk.lies;
    let mut fsync = disk.fsync;
    change(&mut lies, &mut fsync);
    vec![Action::SetDisk { server, lies, fsync }]
}

fn wipes_outside_the_model(context: &Scene, on: On) -> bool {
    id(on).is_some_and(|server| {
        context.world(|world| Action::Wipe { server }.is_outside_fault_model(world.rules()))
    })
}

/// Whether the target server is cut off from all others.
fn is_alone(world: &World, on: On) -> bool {
    sides(world.network().cuts(), world.servers().len() as u8).contains(&id(on).into_iter().collect())
}

/// Returns the network's partitions, largest first, without the target server.
fn sides_without(world: &World, on: On) -> Vec<ServerSet> {
    let sides = sides(world.network().cuts(), world.servers().len() as u8);
    let rest = sides.into_iter().map(|side| side.minus(id(on).into_iter().collect()));
    rest.filter(|side| !side.is_empty()).collect()
}

/// Fires the `count` election timers that would expire next.
fn next_timeouts(world: &World, count: usize) -> Vec<Action> {
    let waits = |server: &Server| {
        let timer = server.timer(Timer::Election).filter(|_| server.is_active())?;
        Some((timer.fires_us, server.node.id()))
    };
    let next = collections::by_key(world.servers().iter().filter_map(waits), |waits| *waits);
    next.into_iter().take(count).map(|(_, server)| Action::Fire { server, timer: Timer::Election }).collect()
}

/// Why no election timer can expire.
fn no_timer(context: &Scene) -> Option<Said> {
    context.world(|world| next_timeouts(world, 1).is_empty()).then(|| say!("act-no-timer"))
}

/// A number above every value of x that a server has applied or has yet to apply, so that competing entries differ.
fn fresh_value(world: &World) -> u64 {
    let highest = |server: &Server| {
        let log = server.node.log();
        let pending = (server.applied.0 + 1..=log.last_index().0).filter_map(|index| {
            let Payload::Command(bytes) = &log.get(Index(index))?.payload else { return None };
            match Command::decode(bytes)?.op {
                Op::Put { key, value } if key == "x" => value.parse::<u32>().ok(),
                _ => None,
            }
        });
        pending.chain(server.store.get("x").and_then(|value| value.parse().ok())).max()
    };
    world.servers().iter().filter_map(highest).max().map_or(1, |value| u64::from(value) + 1)
}

pub const ROWS: &[Do] = &[
    Do {
        name: "select",
        on: Kind::Server,
        key: "1 … 9",
        told: Some(|| say!("act-select-key")),
        does: Does::This(|context, on| context.tank.select(id(on).map(Selected::Server))),
        ..ROW
    },
    Do {
        name: "crash",
        beside: true,
        key: "X",
        command: "kill",
        label: Text::Is(|| say!("act-crash")),
        hint: Text::Is(|| say!("act-crash-hint")),
        told: Some(|| say!("act-crash-key")),
        class: "danger",
        shows: |context, on| is(context, on, |server| server.up),
        does: Does::Actions(|_, on| one(on, |server| Action::Crash { server })),
        ..SERVER
    },
    Do {
        name: "restart",
        beside: true,
        key: "X",
        command: "restart",
        label: Text::Is(|| say!("act-restart")),
        hint: Text::Is(|| say!("act-restart-hint")),
        shows: |context, on| is(context, on, |server| !server.up),
        does: Does::Actions(|_, on| one(on, |server| Action::Restart { server })),
        ..SERVER
    },
    Do {
        name: "pause-server",
        key: "Z",
        command: "pause",
        label: Text::Is(|| say!("act-pause-server")),
        hint: Text::Is(|| say!("act-pause-server-hint")),
        told: Some(|| say!("act-pause-server-key")),
        shows: |context, on| is(context, on, |server| !server.paused),
        does: Does::Actions(|_, on| one(on, |server| Action::Pause { server })),
        ..SERVER
    },
    Do {
        name: "resume-server",
        beside: true,
        key: "Z",
        command: "resume",
        label: Text::Is(|| say!("act-resume-server")),
        hint: Text::Is(|| say!("act-resume-server-hint")),
        shows: |context, on| is(context, on, |server| server.paused),
        does: Does::Actions(|_, on| one(on, |server| Action::Resume { server })),
        ..SERVER
    },
    Do {
        name: "fire",
        beside: true,
        key: "T",
        command: "timeout",
        label: Text::Of(|context, on| say!("act-fire", leads = is(context, on, leads))),
        hint: Text::Of(|context, on| say!("act-fire-hint", leads = is(context, on, leads))),
        told: Some(|| say!("act-fire-key")),
        does: Does::Actions(|world, on| {
            let leads = id(on).and_then(|id| world.server(id)).is_some_and(leads);
            let timer = if leads { Timer::Heartbeat } else { Timer::Election };
            one(on, |server| Action::Fire { server, timer })
        }),
        ..SERVER
    },
    Do {
        name: "next-timeout",
        key: "T",
        told: Some(|| say!("act-next-timeout-key")),
        unless: |context, _| no_timer(context),
        does: Does::Actions(|world, _| next_timeouts(world, 1)),
        ..ROW
    },
    Do {
        name: "two-timeouts",
        key: "A",
        told: Some(|| say!("act-two-timeouts-key")),
        unless: |context, _| no_timer(context),
        does: Does::Actions(|world, _| next_timeouts(world, 2)),
        ..ROW
    },
    Do {
        name: "step-down",
        command: "state",
        label: Text::Is(|| say!("act-step-down")),
        hint: Text::Is(|| say!("act-step-down-hint")),
        does: Does::Actions(|_, on| one(on, |server| Action::StepDown { server })),
        ..SERVER
    },
    Do {
        name: "ask-server",
        command: "submit",
        label: Text::Of(|_, on| say!("act-ask-server", server = name(on))),
        hint: Text::Of(|_, on| say!("act-ask-server-hint", server = name(on))),
        does: Does::This(|context, on| _ = super::ask(context.tank, "", id(on), None)),
        ..SERVER
    },
    Do {
        name: "propose",
        label: Text::Is(|| say!("act-propose")),
        hint: Text::Is(|| say!("act-propose-hint")),
        // The client sends one request at a time, so a write that can't commit would block it.
        shows: |context, on| is(context, on, leads),
        does: Does::Actions(|world, on| {
            one(on, |server| Action::Propose { server, op: Op::put("x", fresh_value(world).to_string()) })
        }),
        ..SERVER
    },
    Do {
        name: "cut-off",
        beside: true,
        command: "partition",
        label: Text::Is(|| say!("act-cut-off")),
        hint: Text::Is(|| say!("act-cut-off-hint")),
        shows: |context, on| context.world(|world| world.servers().len() > 1 && !is_alone(world, on)),
        does: Does::Actions(|world, on| {
            let mut groups = sides_without(world, on);
            groups.push(id(on).into_iter().collect());
            vec![Action::Partition { groups }]
        }),
        ..SERVER
    },
    Do {
        name: "reconnect",
        beside: true,
        command: "partition",
        label: Text::Is(|| say!("act-reconnect")),
        hint: Text::Is(|| say!("act-reconnect-hint")),
        shows: |context, on| context.world(|world| world.servers().len() > 1 && is_alone(world, on)),
        does: Does::Actions(|world, on| {
            let mut groups = sides_without(world, on);
            if let (Some(largest), Some(server)) = (groups.first_mut(), id(on)) {
                largest.insert(server);
            }
            vec![if groups.len() > 1 { Action::Partition { groups } } else { Action::Heal }]
        }),
        ..SERVER
    },
    Do {
        name: "snapshot",
        key: "K",
        command: "snapshot",
        label: Text::Is(|| say!("act-snapshot")),
        hint: Text::Is(|| say!("act-snapshot-hint")),
        told: Some(|| say!("act-snapshot-key")),
        does: Does::Actions(|_, on| one(on, |server| Action::Snapshot { server })),
        ..FAULT
    },
    Do {
        name: "tear",
        command: "tear",
        label: Text::Is(|| say!("act-tear")),
        hint: Text::Is(|| say!("act-tear-hint")),
        does: Does::Actions(|_, on| one(on, |server| Action::Tear { server })),
        ..FAULT
    },
    Do {
        name: "slow-clock",
        label: Text::Is(|| say!("act-slow-clock")),
        hint: Text::Is(|| say!("act-slow-clock-hint")),
        shows: |context, on| is(context, on, |server| server.clock_ppm != CLOCKS_PPM.0),
        does: Does::Actions(|_, on| one(on, |server| Action::SetClock { server, ppm: CLOCKS_PPM.0 })),
        ..CLOCK
    },
    Do {
        name: "exact-clock",
        label: Text::Is(|| say!("act-exact-clock")),
        hint: Text::Is(|| say!("act-exact-clock-hint")),
        shows: |context, on| is(context, on, |server| server.clock_ppm != 0),
        does: Does::Actions(|_, on| one(on, |server| Action::SetClock { server, ppm: 0 })),
        ..CLOCK
    },
    Do {
        name: "fast-clock",
        label: Text::Is(|| say!("act-fast-clock")),
        hint: Text::Is(|| say!("act-fast-clock-hint")),
        shows: |context, on| is(context, on, |server| server.clock_ppm != CLOCKS_PPM.1),
        does: Does::Actions(|_, on| one(on, |server| Action::SetClock { server, ppm: CLOCKS_PPM.1 })),
        ..CLOCK
    },
    Do {
        name: "common-disk",
        label: Text::Is(|| say!("act-common-disk")),
        hint: Text::Is(|| say!("act-common-disk-hint")),
        shows: |context, on| is(context, on, |server| server.disk.fsync.is_some()),
        does: Does::Actions(|world, on| disk(world, on, |_, fsync| *fsync = None)),
        ..DISK
    },
    Do {
        name: "slow-disk",
        label: Text::Is(|| say!("act-slow-disk")),
        hint: Text::Is(|| say!("act-slow-disk-hint")),
        shows: |context, on| is(context, on, |server| server.disk.fsync.is_none()),
        does: Does::Actions(|world, on| disk(world, on, |_, fsync| *fsync = Some(SLOW))),
        ..DISK
    },
    Do {
        name: "stall-disk",
        label: Text::Is(|| say!("act-stall-disk")),
        hint: Text::Is(|| say!("act-stall-disk-hint")),
        does: Does::Actions(|_, on| one(on, |server| Action::StallDisk { server, for_us: STALL_US })),
        ..DISK
    },
    Do {
        name: "wipe",
        command: "wipe",
        label: Text::Of(|context, on| say!("act-wipe", outside = wipes_outside_the_model(context, on))),
        hint: Text::Of(|context, on| say!("act-wipe-hint", outside = wipes_outside_the_model(context, on))),
        class: "small danger",
        does: Does::Actions(|_, on| one(on, |server| Action::Wipe { server })),
        ..FAULT
    },
    Do {
        name: "honest-disk",
        label: Text::Is(|| say!("act-honest-disk")),
        hint: Text::Is(|| say!("act-honest-disk-hint")),
        class: "small danger",
        shows: |context, on| is(context, on, |server| server.disk.lies),
        does: Does::Actions(|world, on| disk(world, on, |lies, _| *lies = false)),
        ..DISK
    },
    Do {
        name: "lying-disk",
        label: Text::Is(|| say!("act-lying-disk")),
        hint: Text::Is(|| say!("act-lying-disk-hint")),
        class: "small danger",
        shows: |context, on| is(context, on, |server| !server.disk.lies),
        does: Does::Actions(|world, on| disk(world, on, |lies, _| *lies = true)),
        ..DISK
    },
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Setup;
    use crate::timeline::Run;

    #[test]
    fn two_leaders_never_append_the_same_value() {
        let mut run = Run::new(&Setup::new(5, 7)).unwrap();
        run.run_until(1_000_000);
        let old = run.world().leader().unwrap().node.id();
        run.act(Action::Partition { groups: vec![run.world().ids().filter(|id| *id != old).collect()] })
            .unwrap();
        run.run_until(2_000_000);
        let new = run.world().leader().unwrap().node.id();
        assert_ne!(old, new);
        for (server, value) in [(old, 1), (new, 2), (new, 3), (old, 4), (new, 5)] {
            assert_eq!(fresh_value(run.world()), value);
            run.act(Action::Propose { server, op: Op::put("x", value.to_string()) }).unwrap();
            run.run_until(run.world().now_us() + 200_000);
        }
    }
}
