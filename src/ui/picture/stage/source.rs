//! Reads the view of the stage from the run.

use super::view::{
    ClientView, Glyph, LinkView, PacketView, ServerView, Shape, StageView, Vote, WaitingView, fraction,
};
use crate::collections::Map;
use crate::i18n::say;
use crate::raft::{Body, Configuration, Role, ServerId, Timer};
use crate::sim::{
    Action, Answer, ClientId, Content, DropReason, Endpoint, Packet, PacketName, Server, What, World,
};
use crate::timeline::Run;
use crate::timeline::tape::Cuts;
use crate::ui::picture::geometry::{Geometry, Point, Room};
use crate::ui::tank::{Selected, Tank, place};
use crate::ui::words;

/// The most messages that are drawn one by one.
const PACKETS_MAX: usize = 400;

/// What the stage shows now.
pub fn stage(tank: &Tank, room: Room) -> StageView {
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

/// What decides where the servers stand: their number, and the cut links.
pub fn arrangement(tank: &Tank) -> (usize, Cuts) {
    tank.with(|run| (run.world().servers().len(), *run.world().network().cuts()))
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

/// When a server's timer, or else its next write, began and when it ends, in microseconds. None if it is over: the elements
/// may lag behind the world.
pub fn span(tank: &Tank, id: ServerId, timer: Option<Timer>) -> Option<(u64, u64)> {
    tank.with(|run| {
        let server = run.world().server(id)?;
        match timer {
            Some(timer) => server.timer(timer).map(|running| (running.from_us, running.fires_us)),
            None => server.disk.queue.front().map(|write| (write.from_us, write.done_us)),
        }
    })
}

/// How many messages are in flight between servers, by the slots of sender and receiver.
pub fn traffic(tank: &Tank) -> [[u32; 9]; 9] {
    let mut counts = [[0; 9]; 9];
    tank.with(|run| {
        for packet in run.world().network().packets() {
            if let (Endpoint::Server(from), Endpoint::Server(to)) = (packet.name.from, packet.name.to) {
                counts[from.slot()][to.slot()] += 1;
            }
        }
    });
    counts
}

/// What a message is, and its way. Its content is looked at here and not in the view, which is made often.
pub fn packet_label(tank: &Tank, name: PacketName) -> String {
    let kind = tank.with(|run| {
        let packet = run.world().network().packet(name)?;
        Some(words::kind_words(words::content_name(&packet.content)))
    });
    kind.map_or_else(String::new, |kind| {
        say!("stage-message", kind = kind, from = name.from, to = name.to).to_string()
    })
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
        term: Some(brief.term),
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
        // The second client stays once it has asked, since its reply may be the one that the person waits for.
        let has_asked = client.id == ClientId::SECOND && client.serial > 0;
        client.id == ClientId::PERSON || has_asked || client.tick_us.is_some() || client.call.is_some()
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
    crate::collections::sort_by_key(&mut packets, |packet| (packet.name.sent_us, packet.name));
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

/// How a message is drawn.
fn glyph(content: &Content) -> Glyph {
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
