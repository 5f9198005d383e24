//! A server in full: its state, its faults, its place in the cluster, what it knows of the others.

use super::disk::{DiskFacts, DiskSpeed, disk_lines};
use super::lines_html;
use super::send::sends;
use crate::questions::reset_by;
use crate::raft::{Index, Mode, Pace, Role, RoleName, ServerId, Timer};
use crate::sim::{Endpoint, Server};
use crate::timeline::Run;
use crate::ui::acts::{self, DoButton, On, Place};
use crate::ui::panels::members;
use crate::ui::panels::questions::ServerQuestions;
use crate::ui::pieces::context::{use_tank, use_view_of};
use crate::ui::tank::Tank;
use crate::ui::words::{Line, clip, line, state_words};
use crate::words::{Arg, Said, say};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ServerProps {
    /// Which.
    pub id: ServerId,
}

#[derive(Clone, Debug, PartialEq)]
struct ServerFacts {
    /// What matters most: its state, whom it follows, what it waits for.
    lines: Vec<Line>,
    /// What Figure 2 of the paper wants on disk.
    kept: Vec<Line>,
    /// What a crash takes.
    memory: Vec<Line>,
    peers: Vec<Peer>,
    store: Vec<(String, String)>,
    leads: bool,
    disk: DiskFacts,
}

#[derive(Clone, Debug, PartialEq)]
struct Peer {
    id: ServerId,
    progress: Option<(Index, Index, Said)>,
    cut_to: bool,
    cut_from: bool,
}

fn server_facts(tank: &Tank, id: ServerId) -> Option<ServerFacts> {
    tank.with(|run| {
        let world = run.world();
        let server = world.server(id)?;
        let node = &server.node;
        let brief = server.brief();
        let some = |id: Option<ServerId>| id.map_or_else(|| say!("panel-none").into(), Arg::from);
        let mut lines: Vec<Line> = vec![line(say!("panel-line-state"), state_words(server))];
        let (mut kept, mut memory): (Vec<Line>, Vec<Line>) = (Vec::new(), Vec::new());
        // What it knew went with its disk.
        if !server.retired {
            lines.push(line(say!("panel-line-believed"), some(brief.leader)));
            lines.extend(timer_lines(run, server));
            let disk = &server.disk.durable;
            let end = |index, term| Arg::from(say!("panel-log-end", index, term));
            let both = |disk: Arg, memory: Arg| {
                let same = disk == memory || !server.up;
                if same { disk } else { say!("panel-on-disk", disk, memory).into() }
            };
            kept.push(line("currentTerm", both(disk.hard.term.into(), brief.term.into())));
            kept.push(line("votedFor", both(some(disk.hard.voted_for), some(brief.voted_for))));
            let on_disk = end(disk.log.last_index(), disk.log.last_term());
            kept.push(line(say!("panel-line-last"), both(on_disk, end(brief.last_index, brief.last_term))));
            kept.extend(snapshot_line(server));
            if server.up {
                memory.push(line("commitIndex", brief.commit));
                memory.push(line("lastApplied", brief.applied));
                memory.extend(leader_lines(server));
                memory.extend(membership_lines(server));
                memory.extend(machine_lines(server));
            }
        }
        if let Some((from, at_us)) = server.heard {
            lines.push(line(say!("panel-line-heard"), say!("panel-heard", from, at = Arg::Moment(at_us))));
        }
        lines.extend(disk_lines(world, server));
        if !server.waiting.is_empty() {
            lines.push(line(say!("panel-line-waiting"), say!("panel-waiting", count = server.waiting.len())));
        }
        let cut = |from, to| world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to));
        let peers = world.ids().filter(|peer| *peer != id).map(|peer| Peer {
            id: peer,
            progress: node
                .progress(peer)
                .filter(|_| node.configuration().members().contains(peer))
                .map(|p| (p.next, p.matched, mode_text(server, peer, p.mode))),
            cut_to: cut(id, peer),
            cut_from: cut(peer, id),
        });
        Some(ServerFacts {
            lines,
            kept,
            memory,
            peers: peers.collect(),
            disk: DiskFacts::of(world, server),
            store: server.store.iter().map(|(k, v)| (clip(k, 24), clip(v, 48))).take(12).collect(),
            leads: server.up && brief.role == RoleName::Leader,
        })
    })
}

/// The timers that run; of the election timer also what reset it.
fn timer_lines(run: &Run, server: &Server) -> Vec<Line> {
    let timers = [
        (Timer::Election, say!("panel-line-election-timer")),
        (Timer::Heartbeat, say!("panel-line-heartbeat-timer")),
        (Timer::Quorum, say!("panel-line-quorum-timer")),
        (Timer::Transfer, say!("panel-line-transfer-timer")),
        (Timer::CatchUp, say!("panel-line-catch-up-timer")),
    ];
    let running = |(timer, name)| {
        let running = server.timer(timer)?;
        let at = Arg::Moment(running.fires_us);
        if timer != Timer::Election {
            return Some(line(name, say!("panel-runs-out", at)));
        }
        let (why, from) = reset_by(run, server.node.id(), &running);
        let (from, reset) = (from.map_or_else(|| "".into(), Arg::from), Arg::Moment(running.from_us));
        Some(line(name, say!("panel-expires", at, reset, why, from)))
    };
    timers.into_iter().filter_map(running).collect()
}

/// What it goes by, and whom it would vote for.
fn membership_lines(server: &Server) -> Vec<Line> {
    let node = &server.node;
    let configuration = node.configuration();
    let mut lines: Vec<Line> = Vec::new();
    if configuration.is_joint() {
        lines.push(line(say!("panel-line-old-voters"), configuration.outgoing));
        lines.push(line(say!("panel-line-new-voters"), configuration.voters));
    } else {
        lines.push(line(say!("panel-line-voters"), configuration.voters));
    }
    if !configuration.learners.is_empty() {
        lines.push(line(say!("panel-line-learners"), configuration.learners));
    }
    match node.role() {
        Role::Candidate { granted, .. } => {
            lines.extend(members::counts(configuration, &say!("panel-votes"), *granted));
        }
        Role::PreCandidate { granted, .. } => {
            lines.extend(members::counts(configuration, &say!("panel-pre-votes"), *granted));
        }
        Role::Leader(leading) if configuration.is_joint() => {
            let last = node.log().last_index();
            let has = |id: &ServerId| {
                let own = *id == node.id() && node.durable_index() >= last;
                own || leading.progress[id.slot()].matched >= last
            };
            let have = configuration.members().iter().filter(has).collect();
            lines.extend(members::counts(configuration, &say!("panel-copies", index = last), have));
        }
        _ => {}
    }
    if let Some(timer) = server.timer(Timer::Stickiness).filter(|_| node.hears_leader()) {
        let until = Arg::Moment(timer.fires_us);
        lines.push(line(say!("panel-line-stickiness"), say!("panel-stickiness", until)));
    }
    lines
}

/// What only a leader has: a lease, reads, a transfer, a server that catches up.
fn leader_lines(server: &Server) -> Vec<Line> {
    let Some(leading) = server.node.leadership() else { return Vec::new() };
    let mut lines: Vec<Line> = Vec::new();
    let held = |(timer, lease): (Timer, _)| {
        (lease == crate::raft::Lease::Held).then(|| server.timer(timer))?.map(|running| running.fires_us)
    };
    if let Some(until_us) = Timer::LEASES.into_iter().zip(leading.leases).filter_map(held).max() {
        lines.push(line(say!("panel-line-lease"), Arg::Moment(until_us)));
    }
    if !leading.reads.is_empty() {
        let (count, confirmed, round) = (leading.reads.len(), leading.confirmed.0, leading.round.0);
        lines.push(line(say!("panel-line-reads"), say!("panel-reads", count, confirmed, round)));
    }
    if let Some(transfer) = leading.transfer {
        let state = say!("panel-transfer", to = transfer.to, sent = transfer.sent);
        lines.push(line(say!("panel-line-transfers-to"), state));
    }
    if let Some(up) = leading.catch_up {
        let state = match up.pace {
            Pace::CaughtUp => say!("panel-caught-up", servers = up.servers, change = up.change.to_string()),
            _ => say!("panel-catching-up", servers = up.servers, round = up.round, index = up.target),
        };
        lines.push(line(say!("panel-line-catch-up"), state));
    }
    lines
}

/// The snapshot on its disk.
fn snapshot_line(server: &Server) -> Option<Line> {
    let snapshot = server.disk.durable.snapshot.as_ref()?;
    let (index, term) = (snapshot.index, snapshot.term);
    let size = say!("panel-bytes", bytes = snapshot.data.len());
    Some(line(say!("panel-line-snapshot"), say!("panel-snapshot", index, term, size)))
}

/// A snapshot that it is still receiving, and the sessions of its state machine.
fn machine_lines(server: &Server) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    if let Some((index, bytes)) = server.node.incoming() {
        let size = say!("panel-bytes", bytes);
        lines.push(line(say!("panel-line-incoming"), say!("panel-incoming", index, size)));
    }
    for (client, session) in server.store.sessions() {
        let (serial, ended, life) = (session.serial, session.ended, session.life);
        let state = match (ended, life) {
            (true, _) => say!("panel-session-ended", serial),
            (false, 0) => say!("panel-session-endless", serial),
            (false, entries) => say!("panel-session-ends", serial, entries),
        };
        lines.push(line(say!("panel-line-session-of", client = format!("C{client}")), state));
    }
    lines
}

/// What a leader does about a follower's log.
fn mode_text(server: &Server, peer: ServerId, mode: Mode) -> Said {
    match mode {
        Mode::Probe { .. } => say!("panel-mode-probe"),
        Mode::Replicate => say!("panel-mode-replicate"),
        Mode::Snapshot { offset } => {
            let sending = server.node.leadership().and_then(|leading| leading.sending.get(&peer));
            say!("panel-mode-sending", offset, bytes = sending.map_or(0, |snapshot| snapshot.data.len()))
        }
    }
}

/// A server in full.
#[component]
pub fn ServerDetails(props: &ServerProps) -> Html {
    let id = props.id;
    let tank = use_tank();
    let facts = use_view_of(tank.clone(), id, |tank, id| server_facts(tank, *id));
    let Some(facts) = &*facts else { return html! { <p>{ say!("panel-no-server") }</p> } };
    html! {
        <>
            { acts::group(say!("panel-server-acts", server = id), Place::Server, On::Server(id)) }
            <ServerQuestions {id} />
            { lines_html(&facts.lines) }
            if !facts.kept.is_empty() { <h3>{ say!("panel-server-kept") }</h3>{ lines_html(&facts.kept) } }
            if !facts.memory.is_empty() { <h3>{ say!("panel-server-memory") }</h3>{ lines_html(&facts.memory) } }
            if !facts.peers.is_empty() {
                <h3>{ say!("panel-peers", leads = facts.leads) }</h3>
                <table class="peers">
                    <thead><tr>
                        <th scope="col">{ say!("panel-peer") }</th>
                        if facts.leads { <th scope="col">{ "nextIndex" }</th><th scope="col">{ "matchIndex" }</th><th scope="col">{ say!("panel-peer-mode") }</th> }
                        <th scope="col">{ say!("panel-peer-to") }</th><th scope="col">{ say!("panel-peer-from") }</th>
                    </tr></thead>
                    <tbody>{ for facts.peers.iter().map(|peer| peer_row(id, peer, facts.leads)) }</tbody>
                </table>
            }
            if !facts.store.is_empty() {
                <h3>{ say!("panel-store") }</h3>
                <dl class="lines">{ for facts.store.iter().map(|(key, value)| html! {
                    <div key={key.clone()}><dt>{ if key.is_empty() { say!("panel-store-register").into() } else { key.clone() } }</dt><dd>{ value }</dd></div>
                }) }</dl>
            }
            <h3>{ say!("panel-server-more") }</h3>
            { acts::group(say!("panel-server-membership", server = id), Place::Membership, On::Server(id)) }
            <details class="faults">
                <summary>{ say!("panel-server-faults") }</summary>
                { acts::group(say!("panel-server-faults-of", server = id), Place::Faults, On::Server(id)) }
                <DiskSpeed {id} disk={facts.disk.clone()} />
            </details>
            { sends(id, facts.peers.iter().map(|peer| peer.id)) }
        </>
    }
}

fn peer_row(id: ServerId, peer: &Peer, leads: bool) -> Html {
    let none = || Arg::from("–");
    let (next, matched, mode) = match &peer.progress {
        Some((next, matched, mode)) => (Arg::from(*next), Arg::from(*matched), mode.clone().into()),
        None => (none(), none(), none()),
    };
    let state = |cut: bool| format!("{} · ", say!("panel-link-state", cut));
    html! {
        <tr key={peer.id.number()}>
            <th scope="row">{ peer.id.to_string() }</th>
            if leads { <td>{ next.to_string() }</td><td>{ matched.to_string() }</td><td class="mode">{ mode.to_string() }</td> }
            <td>{ state(peer.cut_to) }{ way_buttons(id, peer.id) }</td>
            <td>{ state(peer.cut_from) }{ way_buttons(peer.id, id) }</td>
        </tr>
    }
}

/// The buttons of one direction of a link.
pub fn way_buttons(from: ServerId, to: ServerId) -> Html {
    html! { { for acts::at(Place::Way).map(|act| html! { <DoButton key={act.name} {act} on={On::Way(from, to)} /> }) } }
}
