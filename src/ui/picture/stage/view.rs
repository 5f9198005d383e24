//! What the stage shows: plain values, computed from the world at a moment, and compared before
//! anything is drawn anew.

use crate::order::Map;
use crate::raft::{Body, Configuration, Index, Role, RoleName, ServerId, Term, Timer};
use crate::sim::{
    Action, Answer, ClientId, Content, DropReason, Endpoint, Packet, PacketName, Server, What, World,
};
use crate::timeline::Run;
use crate::ui::picture::geometry::{Geometry, Point, Room};
use crate::ui::tank::place::{self, Place};
use crate::ui::tank::{Selected, Tank};
use crate::ui::words;
use yew::AttrValue;

/// The most messages that are drawn one by one.
const PACKETS_MAX: usize = 400;

/// How a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// RequestVote and its reply.
    Vote,
    /// PreVote and its reply.
    PreVote,
    /// AppendEntries and its reply.
    Append,
    /// A piece of a snapshot, and its reply.
    Snapshot,
    /// TimeoutNow.
    Timeout,
    /// ReadIndex, asked for and answered.
    Read,
    /// Between a client and a server.
    Client,
}

/// What kind of message it is, for the eye.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Glyph {
    /// The shape.
    pub shape: Shape,
    /// A reply is hollow, with a sign.
    pub sign: Option<char>,
    /// How many entries it carries.
    pub entries: usize,
    /// Its term, if it bears one.
    pub term: Option<Term>,
}

/// A message on its way. Small and without text: there may be hundreds, and they are compared often.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PacketView {
    /// Its name.
    pub name: PacketName,
    /// How it is drawn.
    pub glyph: Glyph,
    /// When it arrives.
    pub arrives_us: u64,
    /// The fraction of its way at which it stands still, if it does. Then it is an element of the stage; what moves is painted.
    pub stands: Option<f64>,
    /// Whether it is held.
    pub held: bool,
    /// Whether it will fall off its way.
    pub doomed: bool,
    /// Whether it is selected.
    pub selected: bool,
}

/// A vote, inside a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vote {
    /// Granted.
    Have,
    /// Not answered yet.
    Coming,
    /// Refused.
    No,
}

/// A message that waits for the disk.
#[derive(Clone, Debug, PartialEq)]
pub struct WaitingView {
    /// To whom it will go.
    pub to: ServerId,
    /// How it is drawn.
    pub glyph: Glyph,
}

/// A server.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerView {
    /// Which.
    pub id: ServerId,
    /// Its name, if that is not its number.
    pub name: Option<AttrValue>,
    /// Where it stands.
    pub place: Point,
    /// Whether it runs.
    pub up: bool,
    /// Whether it is paused.
    pub paused: bool,
    /// What it is; logs of other systems may not say it.
    pub role: Option<RoleName>,
    /// currentTerm.
    pub term: Term,
    /// commitIndex and the last index of its log, if they are known.
    pub log: Option<(Index, Index)>,
    /// What it is in the configuration in sight.
    pub member: Place,
    /// Its candidacy: one vote a voter.
    pub votes: Vec<(ServerId, Vote)>,
    /// How many servers stand in the ring: a vote is drawn towards its voter.
    pub ring: u8,
    /// The part of a leader's snapshot that it has, of 1; where the whole is not known, a half.
    pub snapshot: Option<f64>,
    /// To whom it hands its leadership over.
    pub handing: Option<ServerId>,
    /// What is unusual about its machine, by its key in the catalogue.
    pub oddity: Option<&'static str>,
    /// Whether the election timer runs. The painter reads how far it is, so a reset does not render the stage again.
    pub election: bool,
    /// Whether the heartbeat timer runs.
    pub heartbeat: bool,
    /// How many writes are under way.
    pub writes: usize,
    /// Messages that wait for the disk.
    pub waiting: Vec<WaitingView>,
    /// Messages that wait for the server to go on.
    pub inbox: usize,
    /// Whether it is selected.
    pub selected: bool,
    /// Whether it makes a promise broken.
    pub accused: bool,
}

impl ServerView {
    /// A server of which only the position in the cluster is known.
    #[must_use]
    pub fn unknown(id: ServerId, geometry: Geometry) -> ServerView {
        ServerView {
            id,
            name: None,
            place: geometry.home(id),
            up: true,
            paused: false,
            role: None,
            term: Term(0),
            log: None,
            member: Place::Voter,
            votes: Vec::new(),
            ring: geometry.servers,
            snapshot: None,
            handing: None,
            oddity: None,
            election: false,
            heartbeat: false,
            writes: 0,
            waiting: Vec::new(),
            inbox: 0,
            selected: false,
            accused: false,
        }
    }

    /// Its name.
    #[must_use]
    pub fn name(&self) -> String {
        self.name.as_ref().map_or_else(|| self.id.to_string(), |name| words::clip(name, 9))
    }
}

/// A link between two servers.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkView {
    /// One end.
    pub a: ServerId,
    /// The other.
    pub b: ServerId,
    /// Whether messages from `a` to `b` are cut off.
    pub cut_ab: bool,
    /// Whether messages from `b` to `a` are cut off.
    pub cut_ba: bool,
    /// Whether it is selected.
    pub selected: bool,
}

/// A client.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientView {
    /// Which.
    pub id: ClientId,
    /// Whom it believes to lead.
    pub believes: ServerId,
    /// What it asks, or what it heard last; nothing before its first request.
    pub says: Option<String>,
    /// How many requests wait behind that one.
    pub queue: usize,
    /// Whether it is selected.
    pub selected: bool,
}

/// The whole stage.
#[derive(Clone, Debug, PartialEq)]
pub struct StageView {
    /// Its measures.
    pub geometry: Geometry,
    /// Where the servers stand.
    pub places: Vec<Point>,
    /// The servers.
    pub servers: Vec<ServerView>,
    /// The links.
    pub links: Vec<LinkView>,
    /// The clients.
    pub clients: Vec<ClientView>,
    /// The messages that stand still, if they are drawn one by one: all of them while time does.
    pub packets: Vec<PacketView>,
    /// How many more there are than are drawn.
    pub more: usize,
    /// Whether messages are drawn as flow.
    pub flow: bool,
    /// Whether time stands still.
    pub manual: bool,
    /// Whether any link is cut.
    pub any_cut: bool,
    /// What decides, while that is not simply a majority: a joint configuration.
    pub joint: Option<Configuration>,
}

/// What the stage shows now.
pub fn of(tank: &Tank, room: Room) -> StageView {
    let selected = tank.selected();
    let accused = tank.accused().map(|(servers, _)| servers).unwrap_or_default();
    let flow = tank.is_flow();
    let now_us = (!tank.is_playing()).then(|| tank.view_us());
    tank.with(|run| {
        let world = run.world();
        let clients = clients(world, selected);
        let last = clients.iter().map(|client| client.id.0).max().unwrap_or(0);
        let geometry = Geometry::new(world.servers().len() as u8, last, room);
        let places = geometry.places(world.network().cuts());
        let members = place::in_sight(world);
        let view = |s: &Server| {
            let accused = accused.contains(s.node.id());
            ServerView { accused, ..server(world, s, &members, &places, selected) }
        };
        let servers = world.servers().iter().map(view).collect();
        let on_their_way = || world.network().packets();
        let more = if flow { 0 } else { on_their_way().count().saturating_sub(PACKETS_MAX) };
        let any_stands = now_us.is_some() || world.is_manual() || world.network().held().next().is_some();
        let mut packets = if any_stands && !flow { packets(run, selected) } else { Vec::new() };
        if let Some(now_us) = now_us {
            for packet in &mut packets {
                packet.stands.get_or_insert(fraction(packet.name.sent_us, packet.arrives_us, now_us));
            }
        }
        packets.retain(|packet| packet.stands.is_some());
        StageView {
            servers,
            links: links(world, selected),
            clients,
            packets,
            more,
            flow,
            manual: world.is_manual(),
            any_cut: world.network().any_cut(),
            joint: members.is_joint().then_some(members),
            geometry,
            places,
        }
    })
}

/// The messages that move: none while time stands still, or where they are too fast to be followed.
pub fn flying(tank: &Tank) -> Vec<PacketView> {
    if !tank.is_playing() || tank.is_flow() {
        return Vec::new();
    }
    let selected = tank.selected();
    let mut packets = tank.with(|run| packets(run, selected));
    packets.retain(|packet| packet.stands.is_none());
    packets
}

/// How much of its leader's snapshot a server has, if it is receiving one.
fn received(world: &World, server: &Server) -> Option<f64> {
    let (_, bytes) = server.node.incoming()?;
    let id = server.node.id();
    let whole = server
        .node
        .leader()
        .and_then(|leader| Some(world.server(leader)?.node.leadership()?.sending.get(&id)?.data.len()));
    Some(whole.map_or(0.5, |whole| bytes as f64 / whole.max(1) as f64))
}

fn server(
    world: &World,
    server: &Server,
    members: &Configuration,
    places: &[Point],
    selected: Option<Selected>,
) -> ServerView {
    let brief = server.brief();
    let id = server.node.id();
    let votes = match server.node.role() {
        Role::Candidate { granted, refused, .. } | Role::PreCandidate { granted, refused } if server.up => {
            let of = |voter: ServerId| match (granted.contains(voter), refused.contains(voter)) {
                (true, _) => Vote::Have,
                (_, true) => Vote::No,
                _ => Vote::Coming,
            };
            server.node.configuration().all_voters().iter().map(|voter| (voter, of(voter))).collect()
        }
        _ => Vec::new(),
    };
    ServerView {
        id,
        place: places[id.slot()],
        up: server.up,
        paused: server.paused,
        name: None,
        role: Some(brief.role),
        term: brief.term,
        log: Some((brief.commit, brief.last_index)),
        member: place::place(members, server),
        votes,
        ring: world.servers().len() as u8,
        snapshot: received(world, server),
        handing: brief.transferring.filter(|_| server.up),
        oddity: oddity(world, server),
        election: server.timer(Timer::Election).is_some(),
        heartbeat: server.timer(Timer::Heartbeat).is_some(),
        writes: server.disk.queue.len(),
        waiting: server
            .waiting
            .iter()
            .map(|waiting| WaitingView {
                to: waiting.message.to,
                glyph: glyph(&Content::Raft(waiting.message.clone())),
            })
            .collect(),
        inbox: server.inbox.len(),
        selected: selected == Some(Selected::Server(id)),
        accused: false,
    }
}

/// What is unusual about a server's machine; of several things the gravest.
fn oddity(world: &World, server: &Server) -> Option<&'static str> {
    let (disk, common) = (&server.disk, world.options().fsync);
    let stalls = disk.stalls_until_us > world.now_us();
    Some(match (disk.lies, stalls, server.clock_ppm.signum(), disk.fsync) {
        (true, ..) => "diskLies",
        (_, true, ..) => "diskStalls",
        (_, _, 1, _) => "fastClock",
        (_, _, -1, _) => "slowClock",
        (_, _, _, Some(own)) if own.max_us > common.max_us => "slowDisk",
        (_, _, _, Some(own)) if own != common => "fastDisk",
        _ => return None,
    })
}

fn links(world: &World, selected: Option<Selected>) -> Vec<LinkView> {
    let mut links = Vec::new();
    for a in world.ids() {
        for b in world.ids().filter(|b| *b > a) {
            let cut = |from, to| world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to));
            let chosen = selected == Some(Selected::Link(a, b));
            links.push(LinkView { a, b, cut_ab: cut(a, b), cut_ba: cut(b, a), selected: chosen });
        }
    }
    links
}

fn clients(world: &World, selected: Option<Selected>) -> Vec<ClientView> {
    let shown = |client: &&crate::sim::Client| {
        client.id == ClientId(1) || client.tick_us.is_some() || client.call.is_some()
    };
    let view = |client: &crate::sim::Client| {
        let says = match (&client.call, client.finished.back()) {
            (Some(call), _) => Some(format!("{} …", words::clip(&call.op.to_string(), 14))),
            (None, Some(done)) => Some(format!(
                "{} {}",
                words::clip(&done.op.to_string(), 10),
                words::clip(&words::outcome_text(&done.outcome), 12)
            )),
            (None, None) => None,
        };
        ClientView {
            id: client.id,
            believes: client.target,
            says,
            queue: client.queue.len(),
            selected: selected == Some(Selected::Client(client.id)),
        }
    };
    world.clients().iter().filter(shown).map(view).collect()
}

/// The newest messages, in the order of their names so that keys stay in order.
fn packets(run: &Run, selected: Option<Selected>) -> Vec<PacketView> {
    let world = run.world();
    let mut packets: Vec<&Packet> = world.network().packets().collect();
    crate::order::sort_by_key(&mut packets, |packet| (packet.name.sent_us, packet.name));
    let more = packets.len().saturating_sub(PACKETS_MAX);
    // In manual mode nothing moves: messages of one link stand in a row.
    let mut on_link: Map<(Endpoint, Endpoint), f64> = Map::new();
    let view = |packet: &Packet| {
        let name = packet.name;
        let stands = if world.is_manual() {
            let place = on_link.get_or_insert((name.from, name.to), 0.2);
            *place = (*place + 0.13).min(0.9);
            Some(*place)
        } else if packet.held {
            Some(held_at(run, packet))
        } else {
            None
        };
        let cut = world.network().is_cut(name.from, name.to);
        PacketView {
            name,
            glyph: glyph(&packet.content),
            arrives_us: packet.arrives_us,
            stands,
            held: packet.held,
            doomed: (packet.doomed.is_some_and(|why| why != DropReason::Down) || cut) && !world.is_manual(),
            selected: selected == Some(Selected::Message(name)),
        }
    };
    packets.into_iter().skip(more).map(view).collect()
}

/// The fraction of its way at which a message was taken hold of.
fn held_at(run: &Run, packet: &Packet) -> f64 {
    let is_it = |event: &&std::sync::Arc<crate::sim::Event>| {
        matches!(&event.what, What::Acted { action: Action::Hold { message }, refused: None }
            if *message == packet.name)
    };
    let since_us = run.events().iter().rev().find(is_it).map_or(packet.name.sent_us, |event| event.at_us);
    fraction(packet.name.sent_us, packet.arrives_us, since_us as f64).clamp(0.08, 0.92)
}

/// How much of a span is over.
pub fn fraction(from_us: u64, to_us: u64, now_us: f64) -> f64 {
    if to_us <= from_us {
        return 1.0;
    }
    ((now_us - from_us as f64) / (to_us - from_us) as f64).clamp(0.0, 1.0)
}

/// How a message is drawn.
pub fn glyph(content: &Content) -> Glyph {
    let sign = |good: bool| Some(if good { '+' } else { '−' });
    let (shape, sign, entries, term) = match content {
        Content::Raft(message) => {
            let (shape, sign, entries) = match &message.body {
                Body::RequestVote { .. } => (Shape::Vote, None, 0),
                Body::RequestVoteReply { granted, .. } => (Shape::Vote, sign(*granted), 0),
                Body::PreVote { .. } => (Shape::PreVote, None, 0),
                Body::PreVoteReply { granted, .. } => (Shape::PreVote, sign(*granted), 0),
                Body::InstallSnapshot { .. } => (Shape::Snapshot, None, 0),
                Body::InstallSnapshotReply { outcome, .. } => {
                    (Shape::Snapshot, sign(*outcome != crate::raft::SnapshotOutcome::Stale), 0)
                }
                Body::TimeoutNow => (Shape::Timeout, None, 0),
                Body::ReadIndex { .. } => (Shape::Read, None, 0),
                Body::ReadIndexReply { index, .. } => (Shape::Read, sign(index.is_some()), 0),
                Body::AppendEntries { entries, .. } => (Shape::Append, None, entries.len()),
                Body::AppendEntriesReply { outcome, .. } => {
                    (Shape::Append, sign(*outcome == crate::raft::AppendOutcome::Success), 0)
                }
            };
            (shape, sign, entries, Some(message.term))
        }
        Content::Request { .. } => (Shape::Client, None, 0, None),
        Content::Response { answer, .. } => {
            let sign = match answer {
                Answer::Done(_) => '✓',
                Answer::NotLeader(Some(_)) => '↷',
                Answer::NotLeader(None) | Answer::Erased => '✕',
            };
            (Shape::Client, Some(sign), 0, None)
        }
    };
    Glyph { shape, sign, entries, term }
}
