//! One run with random faults: injects a plan from [`chaos`] into a world, perturbs messages, and finally
//! heals the cluster.

use serde::{Deserialize, Serialize};
use wavetank_check::PropertyChecker;
use wavetank_raft::{GuardObserver, Rules, ServerSet};
use wavetank_sim::chaos::{self, Adversary, MajorityHealingPlan};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, Seed, Setup, SimOptions, World, WorldObserver};
use wavetank_timeline::{ACTIONS_MAX, TimedAction, moment};

/// The default time during which faults are injected, in microseconds: a minute.
pub const FAULT_DURATION_US: u64 = 60_000_000;

/// How long a run continues after the faults are healed, in microseconds. It is long enough to check more
/// than once that the healed servers elect a leader in time.
pub const ENDING_US: u64 = 20_000_000;

/// The adversary stops after this many actions, which leaves room in the recording for the planned faults.
const ADVERSARY_ACTIONS_MAX: usize = ACTIONS_MAX / 2;

/// When the first client request follows the healing, and the time between requests, in microseconds.
const FIRST_REQUEST_US: u64 = 1_000_000;
const REQUEST_INTERVAL_US: usize = 6_000_000;

/// A cluster's setup, and the planned actions with their times in microseconds, in order.
pub type FaultScript = (Setup, Vec<(u64, Action)>);

/// Which kinds of faults and features a fuzzed run uses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum FuzzFeatureSet {
    /// The faults that basic Raft (Figure 2) must survive ([`chaos::plan`]).
    #[default]
    Figure2,
    /// Those faults, and all extensions of the dissertation ([`chaos::plan_with_extensions`]).
    All,
}

impl FuzzFeatureSet {
    /// Samples the setup and the faults for `seed`, with the rules in `off` switched off. If `servers` is 0,
    /// the cluster's size is random. `adjust` can override the options, both at the start and in each action
    /// that changes them.
    #[must_use]
    pub fn sample(
        self,
        seed: u64,
        servers: u8,
        until_us: u64,
        off: Rules,
        adjust: impl Fn(&mut SimOptions),
    ) -> FaultScript {
        let (mut setup, mut actions) = match self {
            FuzzFeatureSet::Figure2 => chaos::plan(Seed(seed), servers, until_us),
            FuzzFeatureSet::All => chaos::plan_with_extensions(Seed(seed), servers, until_us),
        };

        setup.rules_off = off;
        adjust(&mut setup.options);
        for (_, action) in &mut actions {
            if let Action::SetOptions { options } = action {
                adjust(options);
            }
        }
        (setup, actions)
    }
}

/// Which servers are healed when fault injection ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum HealingMode {
    /// The seed chooses between `Healed` and `Majority`.
    #[default]
    Drawn,
    /// Everything heals ([`chaos::heal_all`]).
    Healed,
    /// Only a random majority heals, and all other faults stay ([`chaos::heal_majority`]); where there is no
    /// majority without everyone, everything heals.
    Majority,
    /// Nothing heals: the run ends with its last fault.
    Never,
}

/// The servers that were healed when fault injection ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HealedServers {
    /// Everything has healed.
    Everyone,
    /// Only a majority has healed.
    Majority {
        /// The healed servers.
        majority: ServerSet,
        /// Whether messages from other servers can still reach the majority.
        disturbed: bool,
    },
}

/// An observer of a run with faults. It checks Raft's properties, and can stop the run.
pub trait FaultRunObserver: WorldObserver {
    /// Returns the checker of Raft's properties.
    fn checker(&self) -> &PropertyChecker;

    /// Returns whether the run should stop. By default it stops at the first violation.
    fn is_over(&self) -> bool {
        !self.checker().violations().is_empty()
    }
}

impl FaultRunObserver for PropertyChecker {
    fn checker(&self) -> &PropertyChecker {
        self
    }
}

/// Applies the planned `actions` and runs until `until_us`, or until the observer asks to stop.
///
/// Between the planned actions it adds some that depend on the current state: it perturbs a message in flight
/// ([`chaos::perturb_message`]), or lets an adversary take several steps ([`Adversary`]). Returns all actions, which
/// together with the setup form the run's recording.
pub fn inject_faults<J: FaultRunObserver>(
    world: &mut World,
    actions: Vec<(u64, Action)>,
    until_us: u64,
    observer: &mut J,
) -> Vec<TimedAction> {
    let changes_members = actions.iter().any(|(_, action)| matches!(action, Action::Change { .. }));
    let mut done = Vec::new();
    for (number, (at_us, action)) in actions.into_iter().enumerate() {
        world.run_until(at_us, observer);
        act_and_record(world, action, observer, &mut done);
        match number % 3 {
            0 if done.len() < ADVERSARY_ACTIONS_MAX => {
                run_adversary(world, changes_members, observer, &mut done)
            }
            1 => chaos::perturb_message(world)
                .into_iter()
                .for_each(|action| act_and_record(world, action, observer, &mut done)),
            _ => {}
        }
        if observer.is_over() {
            return done;
        }
    }

    world.run_until(until_us, observer);
    done
}

/// Lets the adversary take some protocol steps while the clock is stopped.
fn run_adversary<J: FaultRunObserver>(
    world: &mut World,
    changes_members: bool,
    observer: &mut J,
    done: &mut Vec<TimedAction>,
) {
    let mut adversary = Adversary::new(world, changes_members);
    while !observer.is_over()
        && let Some(action) = adversary.next(world)
    {
        act_and_record(world, action, observer, done);
        match world.is_manual() {
            true if adversary.interrupts() => {}
            true if adversary.slow => drop(world.step(observer)),
            true => world.run_until(world.now_us(), observer),
            false => {}
        }
    }
}

/// Heals the faults and runs for another [`ENDING_US`], with occasional client requests. Appends its actions
/// to `done`. Returns the healed servers, or `None` for [`HealingMode::Never`].
pub fn heal_and_settle<J: FaultRunObserver>(
    world: &mut World,
    ending: HealingMode,
    observer: &mut J,
    done: &mut Vec<TimedAction>,
) -> Option<HealedServers> {
    let of_majority = match ending {
        HealingMode::Never => return None,
        HealingMode::Healed => false,
        HealingMode::Majority => true,
        HealingMode::Drawn => chaos::heals_a_majority_only(world.setup().seed),
    };

    let calm = of_majority.then(|| chaos::heal_majority(world)).flatten();
    let (ended, actions) = match calm {
        Some(MajorityHealingPlan { majority, disturbed, actions }) => {
            (HealedServers::Majority { majority, disturbed }, actions)
        }
        None => (HealedServers::Everyone, chaos::heal_all(world)),
    };
    actions.into_iter().for_each(|action| act_and_record(world, action, observer, done));

    let among = match ended {
        HealedServers::Everyone => world.ids().collect(),
        HealedServers::Majority { majority, .. } => majority,
    };
    let last_fault = chaos::final_fault(world, among);
    last_fault.into_iter().for_each(|action| act_and_record(world, action, observer, done));

    let begin_us = world.now_us();
    let until_us = world.now_us() + ENDING_US;
    let key = || "key_for_healing".to_string();
    for at_us in (begin_us + FIRST_REQUEST_US..until_us).step_by(REQUEST_INTERVAL_US) {
        world.run_until(at_us, observer);
        let put = Op::Put { key: key(), value: at_us.to_string() };
        for op in [put, Op::Get { key: key() }] {
            act_and_record(world, Action::Submit { op, to: None, mode: None, client: None }, observer, done);
        }
        if observer.is_over() {
            return Some(ended);
        }
    }

    world.run_until(until_us, observer);
    Some(ended)
}

fn act_and_record<W: WorldObserver + GuardObserver>(
    world: &mut World,
    action: Action,
    watch: &mut W,
    done: &mut Vec<TimedAction>,
) {
    let when = moment(world);
    // A refused action is recorded too, and replays as the same refusal.
    let _ = world.act(&action, watch);
    done.push(TimedAction { when, action });
}
