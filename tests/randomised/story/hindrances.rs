//! Plans in which a disk stalls, a link loses every message, or a server crashes while its messages are on their way.

use crate::common::s;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use wavetank::kv::Op;
use wavetank::raft::ServerSet;
use wavetank::sim::{Action, ClientId, NetworkLinkOptions, Setup};

/// Samples a few requests, each with a fault just before it or in the middle of it.
pub fn sample(seed: u64) -> (Setup, Vec<(u64, Action)>) {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    let size = rng.random_range(3..=5);
    let all = ServerSet::first(size);
    let sound = NetworkLinkOptions::default();
    let lossy = NetworkLinkOptions { loss_ppm: 1_000_000, ..sound };

    let mut at_us = 600_000;
    let mut plan = Vec::new();
    for number in 0..3 {
        let id = s(rng.random_range(1..=size));
        let some: ServerSet = all.iter().filter(|_| rng.random_bool(0.6)).collect();
        let set_all = |link| vec![Action::SetLink { from: None, to: None, link }];
        let set_some = |link| {
            let others = some.iter().filter(|to| *to != id);
            Vec::from_iter(others.map(|to| Action::SetLink { from: Some(id), to: Some(to), link }))
        };
        let (faults, repairs) = match rng.random_range(0..5) {
            0 | 1 => {
                let stall = |server| Action::StallDisk { server, for_us: 1_800_000 };
                (some.iter().map(stall).collect(), Vec::new())
            }
            2 => (some.iter().map(Action::crash).collect(), some.iter().map(Action::restart).collect()),
            3 => (set_all(lossy), set_all(sound)),
            _ => (set_some(lossy), set_some(sound)),
        };

        let op = if rng.random_bool(0.2) { Op::get("x") } else { Op::put("x", number.to_string()) };
        let client = rng.random_bool(0.6).then(|| ClientId::local_to(id));
        plan.push((at_us, Action::Submit { op, to: None, mode: None, client }));
        let fault_us = at_us + rng.random_range(0..60_000);
        plan.extend(faults.into_iter().map(|action| (fault_us, action)));
        at_us += 2_500_000;
        plan.extend(repairs.into_iter().map(|action| (at_us - 600_000, action)));
    }
    plan.push((at_us, Action::Calm));
    (Setup::new(size, seed), plan)
}
