//! The console's commands for membership changes, and its table of configurations.

use super::executor::ConsoleActionExecutor;
use super::output::{ConsoleOutput, refusal_line, table};
use super::server_ref::{Resolver, ServerRef};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::quorum::majority_of;
use wavetank_raft::{
    ConfigChange, Configuration, Index, MAX_SERVERS, RoleName, ServerId, ServerSet, Unobserved,
};
use wavetank_sim::{Action, ActionRefusal, DynEventSink, Server, World};

/// A [`ConfigChange`] before its servers' names are resolved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MembershipChange {
    /// `add S6`.
    Add(ServerRef),
    /// `learner S6`.
    Learner(ServerRef),
    /// `remove S2`.
    Remove(ServerRef),
    /// `joint S1 S2 S6`.
    Joint {
        /// The new voters.
        voters: Vec<ServerRef>,
        /// The new learners.
        learners: Vec<ServerRef>,
        /// Whether the joint configuration stays until `leave`.
        manual: bool,
    },
    /// `leave`.
    Leave,
}

impl MembershipChange {
    pub(super) fn resolve(&self, names: Resolver) -> Result<ConfigChange, LocalizedText> {
        Ok(match self {
            MembershipChange::Add(server) => ConfigChange::Add(names.one(*server)?),
            MembershipChange::Learner(server) => ConfigChange::Learner(names.one(*server)?),
            MembershipChange::Remove(server) => ConfigChange::Remove(names.one(*server)?),
            MembershipChange::Joint { voters, learners, manual } => ConfigChange::Joint {
                voters: names.all(voters)?,
                learners: names.all(learners)?,
                manual: *manual,
            },
            MembershipChange::Leave => ConfigChange::Leave,
        })
    }
}

/// Boots any new servers, and requests the change from the server `at`, or else the latest leader.
/// Does nothing if any of these actions would be refused.
pub(super) fn request_change(
    executor: &mut ConsoleActionExecutor,
    change: ConfigChange,
    at: Option<ServerId>,
) -> Vec<ConsoleOutput> {
    let world = executor.run.run().world();
    let known: ServerSet = world.ids().collect();
    let named = match &change {
        ConfigChange::Add(id) | ConfigChange::Learner(id) => [*id].into_iter().collect(),
        ConfigChange::Joint { voters, learners, .. } => voters.or(*learners),
        ConfigChange::Remove(_) | ConfigChange::Leave => ServerSet::EMPTY,
    };

    let boots = named.minus(known).iter().map(|server| Action::Boot { server });
    let actions: Vec<Action> = boots.chain([Action::Change { change, at }]).collect();
    match dry_run(world, &actions) {
        Ok(()) => actions.into_iter().map(|action| executor.act_and_describe(action, 0)).collect(),
        Err(refusal) => vec![refusal_line(&refusal)],
    }
}

/// Boots a server with the given id, or with the next free one.
pub(super) fn boot_server(executor: &mut ConsoleActionExecutor, server: Option<ServerId>) -> ConsoleOutput {
    match server.or_else(|| next_name(executor.run.run().world())) {
        Some(server) => executor.act_and_describe(Action::Boot { server }, 0),
        None => refusal_line(&ActionRefusal::Full),
    }
}

/// Returns the first unused server id. `None` if the cluster is full.
pub(super) fn next_name(world: &World) -> Option<ServerId> {
    let next = world.servers().len() as u8 + 1;
    ServerId::new(next).filter(|_| next <= MAX_SERVERS)
}

/// Checks on a copy of the world that all actions would be accepted.
fn dry_run(world: &World, actions: &[Action]) -> Result<(), ActionRefusal> {
    let mut world = world.clone();
    actions.iter().try_for_each(|action| {
        world.act(action, &mut DynEventSink::of(&mut Unobserved, &mut Vec::new())).map(drop)
    })
}

/// Returns the newest leader's configuration, or else the one with the highest log index among running
/// servers.
fn current_configuration(world: &World) -> Configuration {
    let up = world.servers().iter().filter(|server| server.up);
    let server = world.leader().or_else(|| up.max_by_key(|server| server.node.log().configuration_index()));
    server.map(|server| *server.node.configuration()).unwrap_or_default()
}

/// Returns a server's role, and its membership status if it is not a voter.
pub(super) fn role_label(world: &World, server: &Server) -> String {
    let node = &server.node;
    let configuration = current_configuration(world);
    let id = node.id();
    let named = |role: &str| say!("console-role", role);
    let role = match node.role().name() {
        _ if server.retired => return named("lost").into(),
        _ if !server.up => return "–".into(),
        RoleName::Follower => "follower",
        RoleName::PreCandidate => "preCandidate",
        RoleName::Candidate => "candidate",
        RoleName::Leader => "leader",
    };

    let membership = match () {
        () if configuration.all_voters().contains(id) => return named(role).into(),
        () if configuration.learners.contains(id) => "learner",
        () if node.configuration().members().is_empty() => "new",
        () => "removed",
    };
    match role {
        "follower" => named(membership).into(),
        _ => say!("console-role-of-outsider", role = named(role), standing = named(membership)).into(),
    }
}

/// Returns a table of each server's current configuration.
pub(super) fn configuration_table(world: &World) -> ConsoleOutput {
    let columns = ["server", "voters", "since", "joint", "learners", "quorum"];
    table(&columns, world.servers().iter().map(row))
}

fn row(server: &Server) -> Vec<String> {
    let node = &server.node;
    let Configuration { voters, outgoing, learners, auto_leave } = *node.configuration();
    let since = match node.log().configuration_index() {
        Index(0) => say!("console-since-start"),
        index => say!("console-since", index, committed = index <= node.commit()),
    };
    let joint = match (outgoing.is_empty(), auto_leave) {
        (true, _) => "–".into(),
        (_, true) => LocalizedTextArgument::from(outgoing).to_string(),
        (_, false) => say!("console-joint-until-leave", voters = outgoing).into(),
    };
    let needed = match (voters.is_empty(), outgoing.is_empty()) {
        (true, _) => "–".into(),
        (_, true) => majority_size(voters).into(),
        _ => say!("console-quorums", new = majority_size(voters), old = majority_size(outgoing)).into(),
    };

    let [voters, learners] =
        [voters, learners].map(|servers| LocalizedTextArgument::from(servers).to_string());
    vec![node.id().to_string(), voters, since.into(), joint, learners, needed]
}

/// How many of these voters are a majority.
fn majority_size(voters: ServerSet) -> LocalizedText {
    say!("console-quorum", needed = majority_of(voters.len()), voters = voters.len())
}
