//! Generates the actions that exercise each feature, and short faults that any cluster survives. They are
//! sampled only when due, since they depend on the current leader.

use super::features::{DRIFT_PPM, PortableRng, RaftFeature};
use wavetank::kv::Op;
use wavetank::raft::{ConfigChange, Configuration, MAX_SERVERS, MessageBody, ReadMode, ServerId, ServerSet};
use wavetank::sim::{Action, PacketContent, Server, World};

/// Actions, each with its delay from now in microseconds.
pub type DelayedActions = Vec<(u64, Action)>;

/// The server that leads the latest term.
pub fn leader(world: &World) -> Option<&Server> {
    let leads = |server: &&Server| server.is_active() && server.node.is_leader();
    world.servers().iter().filter(leads).max_by_key(|server| server.node.term())
}

pub fn one(id: ServerId) -> ServerSet {
    [id].into_iter().collect()
}

/// The cluster, from the leader's point of view.
struct ClusterSeenByLeader {
    leader: ServerId,
    configuration: Configuration,
    /// All servers, including those outside the configuration.
    all: ServerSet,
    /// The longest election timeout.
    timeout_us: u64,
}

impl ClusterSeenByLeader {
    fn of(world: &World) -> Option<ClusterSeenByLeader> {
        let node = &leader(world)?.node;
        Some(ClusterSeenByLeader {
            leader: node.id(),
            configuration: *node.configuration(),
            all: world.ids().collect(),
            timeout_us: world.options().raft.election.max_us,
        })
    }

    fn any(&self, of: ServerSet, dice: &mut PortableRng) -> Option<ServerId> {
        let of: Vec<ServerId> = of.iter().collect();
        (!of.is_empty()).then(|| dice.pick(&of))
    }

    fn follower(&self, dice: &mut PortableRng) -> Option<ServerId> {
        self.any(self.configuration.all_voters().minus(one(self.leader)), dice)
    }
}

/// Returns actions that exercise a feature once.
pub fn use_of(feature: RaftFeature, world: &World, dice: &mut PortableRng) -> DelayedActions {
    let Some(view) = ClusterSeenByLeader::of(world) else { return Vec::new() };
    let deeds = match feature {
        RaftFeature::PreVote | RaftFeature::Stickiness => isolate_follower(&view, dice),
        RaftFeature::CheckQuorum => isolate_leader(&view, dice),
        RaftFeature::Lease => Some(reads(ReadMode::Lease, dice)),
        RaftFeature::ReadIndex => Some(reads(ReadMode::ReadIndex, dice)),
        RaftFeature::Transfer => transfer(&view, dice),
        RaftFeature::Single => Some(single_change(&view, dice)),
        RaftFeature::Joint => Some(joint_change(&view, dice)),
        RaftFeature::CatchUp => newcomer(&view, dice),
        RaftFeature::Snapshots => Some(snapshot(&view, dice)),
        RaftFeature::Sessions => Some(increments(dice)),
        // A no-op matters when a new leader starts its term, and when reads wait for it.
        RaftFeature::Noop if dice.one_in(2) => Some(vec![(0, Action::StepDown { server: view.leader })]),
        RaftFeature::Noop => Some(reads(world.options().reads, dice)),
        RaftFeature::Pipelining => Some(burst(view.leader, 20, dice)),
        RaftFeature::Pause => pause(&view, dice),
        RaftFeature::Drift => Some(drift(&view, dice)),
    };
    deeds.unwrap_or_default()
}

/// A short fault: a follower that crashes, is paused or is cut off, or a leader that is cut off.
pub fn fault(world: &World, dice: &mut PortableRng) -> DelayedActions {
    let Some(view) = ClusterSeenByLeader::of(world) else { return Vec::new() };
    let deeds = match dice.between(0, 3) {
        0 => view.follower(dice).map(|server| {
            vec![(0, Action::Crash { server }), (dice.ms(20, 600), Action::Restart { server })]
        }),
        1 => pause(&view, dice),
        2 => isolate_follower(&view, dice),
        _ => isolate_leader(&view, dice),
    };
    deeds.unwrap_or_default()
}

/// Returns a random client request.
pub fn request(reads_only: bool, dice: &mut PortableRng) -> Action {
    let key = format!("k{}", dice.between(0, 3));
    let op = match dice.between(0, 3) {
        0 => Op::Get { key },
        _ if reads_only => Op::Get { key },
        1 => Op::Increment { key: "counter".into() },
        _ => Op::Put { key, value: dice.between(0, 999).to_string() },
    };
    Action::Submit { op, to: None, mode: None, client: None }
}

/// Returns the actions that heal all faults.
pub fn repair(world: &World) -> DelayedActions {
    let mut deeds = Vec::new();
    if world.network().any_cut() {
        deeds.push((0, Action::Heal));
    }
    for server in world.servers() {
        let id = server.node.id();
        match (server.up, server.paused) {
            (false, _) => deeds.push((0, Action::Restart { server: id })),
            (true, true) => deeds.push((0, Action::Resume { server: id })),
            (true, false) => {}
        }
    }
    deeds
}

/// Drops every TimeoutNow that is in flight.
pub fn lose_timeout_now(world: &World) -> DelayedActions {
    let asks = |content: &PacketContent| matches!(content, PacketContent::Raft(message) if message.body == MessageBody::TimeoutNow);
    let packets = world.network().packets().filter(|packet| asks(&packet.content));
    let mut names: Vec<_> = packets.map(|packet| packet.name).collect();
    names.sort_unstable();
    names.into_iter().map(|message| (0, Action::Drop { message })).collect()
}

/// Cuts a follower's incoming links, or all of its links, for a while.
fn isolate_follower(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> Option<DelayedActions> {
    let follower = view.follower(dice)?;
    let lasts_us = view.timeout_us * dice.between(5, 30) / 10;
    if dice.one_in(2) {
        let (from, to) = (view.leader, follower);
        return Some(vec![(0, Action::Cut { from, to }), (lasts_us, Action::Mend { from, to })]);
    }
    let groups = vec![view.all.minus(one(follower))];
    Some(vec![(0, Action::Partition { groups }), (lasts_us, Action::Heal)])
}

/// Cuts the leader off from all other servers, or from all but one.
fn isolate_leader(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> Option<DelayedActions> {
    let with = one(view.leader).or(if dice.one_in(2) { one(view.follower(dice)?) } else { ServerSet::EMPTY });
    let lasts_us = view.timeout_us * dice.between(5, 35) / 10;
    let groups = vec![with, view.all.minus(with)];
    Some(vec![(0, Action::Partition { groups }), (lasts_us, Action::Heal)])
}

fn reads(mode: ReadMode, dice: &mut PortableRng) -> DelayedActions {
    let get = |dice: &mut PortableRng| {
        let op = Op::Get { key: format!("k{}", dice.between(0, 3)) };
        (dice.ms(0, 60), Action::Submit { op, to: None, mode: Some(mode), client: None })
    };
    (0..dice.between(1, 4)).map(|_| get(dice)).collect()
}

fn increments(dice: &mut PortableRng) -> DelayedActions {
    let op = || Op::Increment { key: "counter".into() };
    (0..dice.between(3, 8))
        .map(|_| (dice.ms(0, 60), Action::Submit { op: op(), to: None, mode: None, client: None }))
        .collect()
}

/// Proposes a burst of commands without a client.
fn burst(server: ServerId, most: u64, dice: &mut PortableRng) -> DelayedActions {
    let command = |n: u64| Op::Submit { text: format!("burst {n}") };
    let count = dice.between(most / 2, most);
    (0..count).map(|n| (dice.ms(0, 30), Action::Propose { server, op: command(n) })).collect()
}

/// Transfers leadership, usually to a voter of the new configuration.
fn transfer(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> Option<DelayedActions> {
    let voters = if dice.one_in(2) { view.configuration.all_voters() } else { view.configuration.voters };
    let to = view.any(voters.minus(one(view.leader)), dice)?;
    Some(vec![(0, Action::Transfer { to, at: None })])
}

fn boot(view: &ClusterSeenByLeader, already: u8) -> Option<Action> {
    let number = view.all.len() as u8 + 1 + already;
    let server = ServerId::new(number).filter(|_| number <= MAX_SERVERS)?;
    Some(Action::Boot { server })
}

fn change(change: ConfigChange) -> Action {
    Action::Change { change, at: None }
}

/// Adds a server, removes one, or makes a voter a learner for a while.
fn single_change(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> DelayedActions {
    let voters = view.configuration.voters;
    let few = voters.len() <= 2;
    match dice.between(0, 5) {
        0 | 1 => added(view, dice),
        2 if !few => view.follower(dice).map_or_else(Vec::new, |id| {
            vec![(0, change(ConfigChange::Learner(id))), (dice.ms(100, 400), change(ConfigChange::Add(id)))]
        }),
        3 if !few => vec![(0, change(ConfigChange::Remove(view.leader)))],
        _ if few => added(view, dice),
        _ => {
            let id = view.any(voters, dice);
            id.map_or_else(Vec::new, |id| vec![(0, change(ConfigChange::Remove(id)))])
        }
    }
}

/// Promotes an existing non-voter, or else a new server, to a voter.
fn added(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> DelayedActions {
    match (view.any(view.all.minus(view.configuration.all_voters()), dice), boot(view, 0)) {
        (Some(id), _) if dice.one_in(2) => vec![(0, change(ConfigChange::Add(id)))],
        (_, Some(Action::Boot { server })) => {
            vec![(0, Action::Boot { server }), (0, change(ConfigChange::Add(server)))]
        }
        (Some(id), _) => vec![(0, change(ConfigChange::Add(id)))],
        _ => Vec::new(),
    }
}

/// Replaces some voters by joint consensus, which ends automatically or by a later action.
fn joint_change(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> DelayedActions {
    let mut deeds: DelayedActions =
        (0..dice.between(0, 2)).filter_map(|n| Some((0, boot(view, n as u8)?))).collect();
    let new = deeds.iter().filter_map(|(_, action)| match action {
        Action::Boot { server } => Some(*server),
        _ => None,
    });
    let all = view.all.or(new.collect());
    let stays = |id: &ServerId, dice: &mut PortableRng| {
        if view.configuration.voters.contains(*id) { !dice.one_in(3) } else { dice.one_in(2) }
    };
    let mut voters: ServerSet = all.iter().filter(|id| stays(id, dice)).collect();
    if voters.is_empty() || voters == view.configuration.voters {
        voters = if dice.one_in(2) { one(view.leader) } else { all };
    }
    let manual = dice.one_in(4);
    let learners = ServerSet::EMPTY;
    deeds.push((0, change(ConfigChange::Joint { voters, learners, manual })));
    if manual {
        deeds.push((dice.ms(100, 500), change(ConfigChange::Leave)));
    }
    deeds
}

/// Adds a new server by a single or a joint change. Sometimes it is unreachable at first.
fn newcomer(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> Option<DelayedActions> {
    let Action::Boot { server } = boot(view, 0)? else { return None };
    let voters = view.configuration.voters.or(one(server));
    let learners = ServerSet::EMPTY;
    let joins = match dice.between(0, 2) {
        0 => ConfigChange::Add(server),
        1 => ConfigChange::Joint { voters, learners, manual: false },
        _ => ConfigChange::Joint { voters: voters.minus(one(view.follower(dice)?)), learners, manual: false },
    };
    let mut deeds = vec![(0, Action::Boot { server }), (1000, change(joins))];
    if dice.one_in(3) {
        deeds.extend([(0, Action::Pause { server }), (dice.ms(50, 1500), Action::Resume { server })]);
    }
    Some(deeds)
}

/// Makes the leader compact its log, sometimes while a follower is down and will need the snapshot.
fn snapshot(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> DelayedActions {
    let mut deeds = burst(view.leader, 12, dice);
    deeds.push((dice.ms(40, 120), Action::Snapshot { server: view.leader }));
    if let Some(server) = view.follower(dice).filter(|_| dice.one_in(2)) {
        deeds.extend([(0, Action::Crash { server }), (dice.ms(100, 300), Action::Restart { server })]);
    }
    deeds
}

fn pause(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> Option<DelayedActions> {
    let server = if dice.one_in(3) { view.leader } else { view.follower(dice)? };
    let (min_ms, max_ms) = dice.pick(&[(10, 80), (80, 250), (250, 800)]);
    Some(vec![(0, Action::Pause { server }), (dice.ms(min_ms, max_ms), Action::Resume { server })])
}

/// The clocks of some servers run as fast or as slow as leases allow for.
fn drift(view: &ClusterSeenByLeader, dice: &mut PortableRng) -> DelayedActions {
    let servers: Vec<ServerId> = view.all.iter().filter(|_| dice.one_in(2)).collect();
    let ppm = |dice: &mut PortableRng| dice.pick(&[DRIFT_PPM, -DRIFT_PPM, 0]);
    servers.into_iter().map(|server| (0, Action::SetClock { server, ppm: ppm(dice) })).collect()
}
