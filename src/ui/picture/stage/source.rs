//! Reads the data of the cluster view from the run.

use super::StageProps;
use super::view::{
    ClientView, Glyph, Label, LinkView, PacketView, ServerView, Shape, StageView, Vote, WaitingView, fraction,
};
use crate::check::Property;
use crate::collections::Map;
use crate::i18n::say;
use crate::kv::{Op, Output};
use crate::raft::{
    AppendOutcome, Body, Configuration, Entry, Role, RoleName, Rules, ServerId, ServerSet, SnapshotOutcome,
    Term, Timer,
};
use crate::sim::{
    Action, Answer, Client, ClientId, Content, DropReason, Endpoint, Finished, Outcome, Packet, PacketName,
    Server, What, World,
};
use crate::timeline::Run;
use crate::ui::picture::geometry::{Geometry, LABEL_WIDTH, Places, groups};
use crate::ui::picture::layers::PictureLayer;
use crate::ui::picture::majority::Count;
use crate::ui::picture::text::{self, shortened};
use crate::ui::state::tank::{Movement, Selected, Tank, place};
use crate::ui::words;

/// The maximum number of messages that are drawn.
const PACKETS_MAX: usize = 400;
/// With more messages than this, they are drawn without labels.
const LABELLED_MAX: usize = 40;
/// In manual mode, the n-th message of a link is at `QUEUE_START + n * QUEUE_SPACING` of its path.
const QUEUE_START: f64 = 0.1;
const QUEUE_SPACING: f64 = 0.28;
/// A held message stays between these fractions of its path, clear of both servers.
const HELD_MIN: f64 = 0.08;
const HELD_MAX: f64 = 0.92;
/// The maximum number of characters of a result that is shown beside a client.
const RESULT_CHARS: usize = 12;
/// The same limit for a value after an arrow and a space.
const VALUE_CHARS: usize = RESULT_CHARS - 2;
/// The width of ", …", in em.
const ELLIPSIS_WIDTH: f64 = 1.6;

/// Reads the cluster view at the current moment. Unless `detailed` is set, disk writes are shown only on
/// servers with an unusual disk or clock.
pub fn stage(tank: &Tank, &StageProps { layout, detailed, ref layers }: &StageProps) -> StageView {
    let selected = tank.selected();
    let accused = tank.accused().map(|(servers, _)| servers).unwrap_or_default();
    let flow = tank.is_flow();
    let shows_values = layers
        .as_ref()
        .is_some_and(|layers| layers.shows(PictureLayer::Values) && !layers.shows(PictureLayer::Logs));
    let shows_votes = layers.as_ref().map_or(layout.has_inboxes, |layers| layers.shows(PictureLayer::Terms));

    tank.with_shown(|run| {
        let world = run.world();
        let clients = clients(run, selected);
        let ids: Vec<ClientId> = clients.iter().map(|client| client.id).collect();
        let geometry = Geometry::new(world.servers().len() as u8, layout);
        let places = geometry.places(world.network().cuts(), &ids);

        let members = place::in_sight(world);
        let mut servers = Vec::with_capacity(world.servers().len());
        for state in world.servers() {
            let mut view = server(world, state, &members, &places, selected);
            view.accused = accused.contains(view.id);
            if shows_votes && state.up && state.node.leader().is_none() {
                view.voted_for = state.node.voted_for().filter(|vote| *vote != view.id);
            }
            if shows_values
                && state.up
                && let Some((key, value)) = state.store.iter().next()
            {
                view.value = Some(shortened(&format!("{key} = {value}"), LABEL_WIDTH));
            }
            if detailed || view.oddity.is_some() {
                view.writes = state.disk.queue.len();
                view.waiting = waiting(state);
            }
            servers.push(view);
        }

        let more = if flow { 0 } else { world.network().packets().count().saturating_sub(PACKETS_MAX) };
        let any_stationary =
            !tank.is_playing() || world.is_manual() || world.network().held().next().is_some();
        let is_drawn = any_stationary && !flow && !layout.has_inboxes;
        let packets =
            if is_drawn { list_standing(tank, run, geometry, &places, layers.is_some()) } else { Vec::new() };

        StageView {
            links: links(world, &servers, !places.walls.is_empty(), selected),
            servers,
            clients,
            packets,
            more,
            flow,
            joint: members.is_joint(),
            geometry,
            places,
        }
    })
}

/// Returns the messages that do not move: all while the run is paused or in manual mode, or else the held
/// ones.
fn list_standing(
    tank: &Tank,
    run: &Run,
    geometry: Geometry,
    places: &Places,
    is_lesson: bool,
) -> Vec<PacketView> {
    let mut packets = packets(run, tank.selected(), geometry);
    if !tank.is_playing() {
        let movement = tank.movement();
        for packet in &mut packets {
            let travelled = fraction(packet.name.sent_us, packet.arrives_us, tank.shown_us());
            let at = packet.stands.get_or_insert(travelled);
            if let Some((Movement::Arrive(name), progress)) = &movement
                && *name == packet.name
            {
                *at += (1.0 - *at) * progress;
            }
        }
    }
    packets.retain(|packet| packet.stands.is_some());

    // In manual mode and in a paused lesson, legible labels matter more than exact positions.
    if run.world().is_manual() || is_lesson && !tank.is_playing() {
        super::spread::spread(&mut packets, geometry, places);
    }
    packets
}

/// Returns the messages to animate. There are none while the run is paused, or too fast to follow single
/// messages.
pub fn flying(tank: &Tank, geometry: Geometry) -> Vec<PacketView> {
    if !tank.is_playing() || tank.is_flow() {
        return Vec::new();
    }
    let selected = tank.selected();
    let mut packets = tank.with(|run| packets(run, selected, geometry));
    packets.retain(|packet| packet.stands.is_none());
    packets
}

/// The timer or disk write whose progress an arc shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timed {
    Election(ServerId),
    Write(ServerId),
    Client(ClientId),
}

/// Returns the start and end of a timer or write, in microseconds. `None` if it is over, which happens
/// because the DOM can lag behind the simulation.
pub fn span(tank: &Tank, timed: Timed) -> Option<(u64, u64)> {
    tank.with_shown(|run| {
        let world = run.world();
        match timed {
            Timed::Election(id) => {
                world.server(id)?.timer(Timer::Election).map(|it| (it.from_us, it.fires_us))
            }
            Timed::Write(id) => world.server(id)?.disk.queue.front().map(|it| (it.from_us, it.done_us)),
            Timed::Client(id) => {
                let call = world.clients().iter().find(|client| client.id == id)?.call.as_ref()?;
                Some((call.wake_us.saturating_sub(world.options().client_timeout_us), call.wake_us))
            }
        }
    })
}

/// For a leader that cannot reach a majority, returns how many voters it reaches. `None` if a rule is off,
/// since it may then need no majority.
pub fn reaches(world: &World, server: &Server) -> Option<Count> {
    if !(server.up && server.node.is_leader() && world.rules() == Rules::ALL_ON) {
        return None;
    }

    let id = server.node.id();
    Count::short(crate::explain::reached(world, id).iter().chain([id]).collect(), server.node.configuration())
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

/// Describes a message for a screen reader. This text is not part of the view, which is rebuilt often.
pub fn packet_label(tank: &Tank, name: PacketName) -> String {
    let kind = tank.with_shown(|run| {
        let packet = run.world().network().packet(name)?;
        Some(words::kind_words(words::content_name(&packet.content)))
    });
    kind.map_or_else(String::new, |kind| {
        say!("stage-message", kind = kind, from = name.from, to = name.to).to_string()
    })
}

/// Returns the fraction of a snapshot that a server has received, or one half if the total is unknown. `None`
/// if it is receiving none.
fn received(world: &World, server: &Server) -> Option<f64> {
    let (_, bytes) = server.node.incoming()?;
    let id = server.node.id();
    let whole = server
        .node
        .leader()
        .and_then(|leader| Some(world.server(leader)?.node.leadership()?.sending.get(&id)?.data.len()));
    Some(whole.map_or(0.5, |whole| bytes as f64 / whole.max(1) as f64))
}

fn vote_status(voter: ServerId, granted: ServerSet, refused: ServerSet) -> Vote {
    if granted.contains(voter) {
        Vote::Have
    } else if refused.contains(voter) {
        Vote::No
    } else {
        Vote::Coming
    }
}

fn server(
    world: &World,
    server: &Server,
    members: &Configuration,
    places: &Places,
    selected: Option<Selected>,
) -> ServerView {
    let summary = server.brief();
    let id = server.node.id();
    let votes = match server.node.role() {
        Role::Candidate { granted, refused, .. } | Role::PreCandidate { granted, refused } if server.up => {
            let voters = server.node.configuration().all_voters();
            voters.iter().map(|voter| (voter, vote_status(voter, *granted, *refused))).collect()
        }
        _ => Vec::new(),
    };

    ServerView {
        id,
        place: places.servers[id.slot()],
        up: server.up,
        paused: server.paused,
        name: None,
        role: Some(summary.role).filter(|role| *role == RoleName::Leader || !world.is_black_box()),
        term: Some(summary.term),
        log: (!world.is_black_box()).then_some((summary.commit, summary.last_index)),
        member: place::place(members, server),
        votes,
        voted_for: None,
        reaches: reaches(world, server),
        snapshot: received(world, server),
        handing: if server.up { summary.transferring } else { None },
        oddity: oddity(world, server),
        election: server.timer(Timer::Election).is_some(),
        writes: 0,
        waiting: Vec::new(),
        inbox: server.inbox.len(),
        value: None,
        selected: selected == Some(Selected::Server(id)),
        accused: false,
    }
}

/// The messages that wait for a server's disk.
fn waiting(server: &Server) -> Vec<WaitingView> {
    server
        .waiting
        .iter()
        .map(|unsent| WaitingView {
            to: unsent.message.to,
            glyph: Glyph { shape: Shape::Arrow, label: Label::None, term: Some(unsent.message.term) },
        })
        .collect()
}

/// Returns the catalogue selector of the most serious fault of a server's disk or clock, if it has one.
fn oddity(world: &World, server: &Server) -> Option<&'static str> {
    let disk = &server.disk;
    let common = world.options().fsync;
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

fn sends_requests(server: &ServerView) -> bool {
    server.up && server.role != Some(RoleName::Follower)
}

fn links(world: &World, servers: &[ServerView], walls: bool, selected: Option<Selected>) -> Vec<LinkView> {
    let cuts = world.network().cuts();
    let sides: Vec<ServerSet> = if walls { groups(servers.len() as u8, cuts) } else { Vec::new() };

    let mut links = Vec::new();
    for (n, one) in servers.iter().enumerate() {
        for other in &servers[n + 1..] {
            let a = one.id;
            let b = other.id;
            links.push(LinkView {
                a,
                b,
                cut_ab: cuts[a.slot()].contains(b),
                cut_ba: cuts[b.slot()].contains(a),
                walled: sides.iter().any(|side| side.contains(a) != side.contains(b)),
                used: sends_requests(one) || sends_requests(other),
                selected: selected == Some(Selected::Link(a, b)),
            });
        }
    }
    links
}

/// Returns whether a finished read returned a value that violates linearizability.
fn is_wrong(run: &Run, done: &Finished) -> bool {
    matches!(done.op, Op::Get { .. })
        && run.violations().iter().any(|violation| {
            violation.property == Property::Linearizability && violation.at_us == done.returned_us
        })
}

fn clients(run: &Run, selected: Option<Selected>) -> Vec<ClientView> {
    let shown = run.world().clients().iter().filter(|client| is_shown(client));
    shown.map(|client| read_client(run, client, selected)).collect()
}

fn is_shown(client: &Client) -> bool {
    // The second client stays visible after its request, since the user may be waiting for its result.
    let has_asked = client.id == ClientId::SECOND && client.serial > 0;
    client.id == ClientId::PERSON || has_asked || client.tick_us.is_some() || client.call.is_some()
}

fn read_client(run: &Run, client: &Client, selected: Option<Selected>) -> ClientView {
    let last = client.finished.back();
    let is_misled = client.call.is_none() && last.is_some_and(|done| is_wrong(run, done));
    let text = match &client.call {
        Some(call) => Some(format!("{} …", shortened(&call.op.as_typed(), LABEL_WIDTH))),
        None => last.map(|done| describe_result(done, is_misled)),
    };

    ClientView {
        id: client.id,
        believes: client.target,
        says: text,
        is_misled,
        waits: client.call.as_ref().is_some_and(|call| call.asked),
        queue: client.queue.len(),
        selected: selected == Some(Selected::Client(client.id)),
    }
}

/// Describes a finished request with its result, briefly enough to show beside its client.
fn describe_result(done: &Finished, is_violation: bool) -> String {
    let outcome = match &done.outcome {
        Outcome::Done(Output::Done) => "✓".into(),
        Outcome::Done(output) if is_violation => {
            format!("→ {}", words::clip(&output.to_string(), VALUE_CHARS))
        }
        other => words::clip(&words::outcome_text(other), RESULT_CHARS),
    };
    format!("{} {outcome}", shortened(&done.op.as_typed(), LABEL_WIDTH))
}

/// Returns the newest messages in flight, sorted by send time and name so that their keys keep their order.
fn packets(run: &Run, selected: Option<Selected>, geometry: Geometry) -> Vec<PacketView> {
    let world = run.world();
    let mut packets: Vec<&Packet> = world.network().packets().collect();
    crate::collections::sort_by_key(&mut packets, |packet| (packet.name.sent_us, packet.name));
    let more = packets.len().saturating_sub(PACKETS_MAX);
    let labelled = packets.len() <= LABELLED_MAX;

    // Nothing moves in manual mode, so the messages on one link are lined up along it.
    let mut on_link: Map<(Endpoint, Endpoint), f64> = Map::new();
    let mut views = Vec::with_capacity(packets.len() - more);
    for packet in packets.into_iter().skip(more) {
        let name = packet.name;
        let stands = if world.is_manual() {
            let place = on_link.get_or_insert((name.from, name.to), QUEUE_START);
            *place = (*place + QUEUE_SPACING).min(1.0);
            Some(*place)
        } else if packet.held {
            Some(held_at(run, packet))
        } else {
            None
        };

        let cut = world.network().is_cut(name.from, name.to);
        // Omit the label of a message on a cut link: it would cover the servers that it passes.
        let labelled = labelled && (!cut || world.is_manual()) || selected == Some(Selected::Message(name));
        views.push(PacketView {
            name,
            glyph: glyph(&packet.content, labelled.then(|| geometry.label_width())),
            arrives_us: packet.arrives_us,
            stands,
            held: packet.held,
            doomed: (packet.doomed.is_some_and(|why| why != DropReason::Down) || cut) && !world.is_manual(),
            selected: selected == Some(Selected::Message(name)),
        });
    }
    views
}

/// Returns the fraction of its path that a message had travelled when it was held.
fn held_at(run: &Run, packet: &Packet) -> f64 {
    let hold = run.events().iter().rev().find(|event| {
        matches!(&event.what, What::Acted { action: Action::Hold { message }, refused: None }
            if *message == packet.name)
    });
    let since_us = hold.map_or(packet.name.sent_us, |event| event.at_us);
    fraction(packet.name.sent_us, packet.arrives_us, since_us as f64).clamp(HELD_MIN, HELD_MAX)
}

/// Returns a message's shape, with a label of at most `width` em. Without a width it is a bare arrow.
pub(super) fn glyph(content: &Content, width: Option<f64>) -> Glyph {
    let term = if let Content::Raft(message) = content { Some(message.term) } else { None };
    let Some(width) = width else { return Glyph { shape: Shape::Arrow, label: Label::None, term } };

    let text = |text: String| Label::Text(shortened(&text, width).into());
    let (shape, label) = match content {
        Content::Raft(message) => return raft_glyph(&message.body, message.term, width),
        Content::Request { op, .. } => (Shape::Client, text(op.as_typed())),
        Content::Response { answer, .. } => match answer {
            Answer::Done(Output::Done) => (Shape::Reply, Label::Word("ok")),
            Answer::Done(output) => (Shape::Reply, text(output.to_string())),
            Answer::NotLeader(Some(leader)) => {
                (Shape::Reply, Label::Text(say!("stage-message-ask", leader = *leader).to_string().into()))
            }
            Answer::NotLeader(None) => (Shape::Reply, Label::Word("notLeader")),
            Answer::Erased => (Shape::Reply, Label::Word("lost")),
        },
    };
    Glyph { shape, label, term }
}

fn raft_glyph(body: &Body, term: Term, width: f64) -> Glyph {
    let request = |word| Glyph { shape: Shape::Request, label: Label::Word(word), term: Some(term) };
    let reply = |good: bool, word| Glyph {
        shape: Shape::Reply,
        label: Label::Word(if good { word } else { "no" }),
        term: None,
    };
    let heartbeat = |term| Glyph { shape: Shape::Heartbeat, label: Label::None, term };

    match body {
        Body::RequestVote { .. } => request("vote"),
        Body::PreVote { .. } => request("preVote"),
        Body::RequestVoteReply { granted, .. } | Body::PreVoteReply { granted, .. } => reply(*granted, "yes"),
        Body::AppendEntries { entries, .. } => match entries.split_first() {
            Some((first, more)) => entry_glyph(first, !more.is_empty(), width),
            None => heartbeat(Some(term)),
        },
        Body::AppendEntriesReply { outcome: AppendOutcome::Success, count: 0, .. } => heartbeat(None),
        Body::AppendEntriesReply { outcome, .. } => reply(*outcome == AppendOutcome::Success, "ok"),
        Body::InstallSnapshot { .. } => request("snapshot"),
        Body::InstallSnapshotReply { outcome, .. } => reply(*outcome != SnapshotOutcome::Stale, "ok"),
        Body::TimeoutNow => request("timeoutNow"),
        Body::ReadIndex { .. } => request("readIndex"),
        Body::ReadIndexReply { index, .. } => reply(index.is_some(), "ok"),
    }
}

/// Returns the glyph of an AppendEntries, which looks like the cell of its first entry. An ellipsis shows
/// that there are `more`.
fn entry_glyph(entry: &Entry, more: bool, width: f64) -> Glyph {
    let command = words::command_text(&entry.payload);
    let text = if command.is_empty() { entry.term.to_string() } else { shortened(&command, width) };
    let text = match (more, text::width(&text) + ELLIPSIS_WIDTH <= width) {
        (false, _) => text,
        (true, true) => format!("{text}, …"),
        (true, false) => shortened(&format!("{}…", text.replace(' ', "")), width),
    };
    Glyph { shape: Shape::Entry, label: Label::Text(text.into()), term: Some(entry.term) }
}
