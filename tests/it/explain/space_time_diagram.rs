//! Tests what a space-time diagram highlights: message lines, causal cones, and the path of an entry.

use crate::common;

use common::*;
use proptest::prelude::*;
use std::collections::BTreeMap;
use std::sync::Arc;
use wavetank::kv::Op;
use wavetank::raft::{Index, MessageBody};
use wavetank::sim::{Action, ClientId, Event, EventKind, PacketContent, PacketName, Seed, chaos};
use wavetank::story::chart::diagram::{EntryLifecycleEventKind as Step, *};
use wavetank::timeline::Run;

/// Returns a run with random faults.
fn fault_run(seed: u64, until_us: u64) -> Run {
    let (setup, actions) = chaos::plan_with_extensions(Seed(seed), 0, until_us);
    let mut run = Run::new(&setup).unwrap();
    for (at_us, action) in actions {
        run.run_until(at_us);
        // A refused action is recorded as an event too.
        let _ = run.act(action);
        if let Some(action) = chaos::perturb_message(run.world()) {
            let _ = run.act(action);
        }
    }
    run.run_until(until_us);
    run
}

/// The diagram of some of a run's events.
fn stretch(run: &Run, first: usize, count: usize) -> SpaceTimeDiagram {
    let events = run.events().iter().skip(first).take(count).cloned().collect();
    SpaceTimeDiagram::new(events)
}

fn whole(run: &Run) -> SpaceTimeDiagram {
    stretch(run, 0, usize::MAX)
}

/// Generates the diagram of a random part of a fault run.
fn any_stretch() -> impl Strategy<Value = SpaceTimeDiagram> {
    (0..500_u64, 0.0..0.7_f64, 1..700_usize).prop_map(|(seed, from, count)| {
        let run = fault_run(seed, 2_500_000);
        let first = (run.events().len() as f64 * from) as usize;
        stretch(&run, first, count)
    })
}

/// Returns the server or client of an event, independently of the code under test.
fn host(event: &Event) -> Option<String> {
    match &event.what {
        EventKind::Delivered { message, .. } => Some(message.to.to_string()),
        EventKind::Woke { client, .. } | EventKind::Ticked { client } => Some(client.to_string()),
        EventKind::Acted { action: Action::Submit { .. }, refused: None } => Some("C1".into()),
        _ => event.server.map(|server| server.to_string()),
    }
}

/// Whether one event is directly before another, looked up anew for each pair.
fn directly_before(events: &[Arc<Event>], one: usize, other: usize) -> bool {
    let (a, b) = (&events[one], &events[other]);
    let message = match &b.what {
        EventKind::Delivered { message, .. }
        | EventKind::Dropped { message, .. }
        | EventKind::Queued { message, .. } => Some(*message),
        _ => None,
    };
    let sender = message.map(|name| name.from.to_string());
    let by_hand = matches!(a.what, EventKind::Acted { .. });
    let related = by_hand || host(a).is_some() && (host(a) == host(b) || host(a) == sender);
    let caused = b.causes.contains(&Some(a.id)) && related;
    let same_host = host(a).is_some() && host(a) == host(b);
    let sent = message.is_some_and(|name| {
        let named = events[..other].iter().any(|event| event.sent.contains(&name));
        let wanted = if named { name } else { PacketName { copy: 0, ..name } };
        a.sent.contains(&wanted)
    });
    caused || same_host || sent
}

/// Computes an event's causal past by brute force, as a fixed point over all pairs.
fn naive_past(events: &[Arc<Event>], of: usize) -> Vec<usize> {
    let mut reached = vec![of];
    let mut next = 0;
    while let Some(&place) = reached.get(next) {
        next += 1;
        for before in 0..place {
            if !reached.contains(&before) && directly_before(events, before, place) {
                reached.push(before);
            }
        }
    }
    reached.retain(|&place| place != of);
    reached.sort_unstable();
    reached
}

fn naive_future(events: &[Arc<Event>], of: usize) -> Vec<usize> {
    let mut reached = vec![of];
    for place in of + 1..events.len() {
        if reached.iter().any(|&before| directly_before(events, before, place)) {
            reached.push(place);
        }
    }
    reached.split_off(1)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_cone_is_the_transitive_closure(diagram in any_stretch(), at in 0.0..1.0_f64) {
        let events = diagram.events();
        prop_assume!(!events.is_empty());
        let of = (events.len() as f64 * at) as usize;
        let cone = diagram.cone(of).unwrap();
        let reached: Vec<usize> = (0..events.len()).filter(|&place| cone.contains(place)).collect();
        prop_assert_eq!(reached, [naive_past(events, of), vec![of], naive_future(events, of)].concat());
        prop_assert!(diagram.cone(events.len()).is_none());
    }

    #[test]
    fn a_message_has_a_line_from_its_sending_to_its_end(diagram in any_stretch()) {
        // A name can be used again, as by a second copy of a message, so the last mention counts.
        let mut lines: BTreeMap<PacketName, (usize, Option<usize>)> = BTreeMap::new();
        for (place, event) in diagram.events().iter().enumerate() {
            if let EventKind::Delivered { message, .. } | EventKind::Dropped { message, .. } = event.what {
                lines.entry(message).and_modify(|line| line.1 = Some(place));
            }
            lines.extend(event.sent.iter().map(|name| (*name, (place, None))));
        }
        for (name, (sent_by, end)) in lines {
            prop_assert_eq!(diagram.line(name), Some(&DiagramMessageLine { sent_by: Some(sent_by), end }));
        }
    }

    #[test]
    fn an_entry_is_followed_as_the_logs_of_the_servers_have_it(seed in 0..400_u64) {
        let run = fault_run(seed, 2_500_000);
        let diagram = whole(&run);
        prop_assume!(run.events().len() < EVENTS_MAX);
        // Take the entries to follow from the longest final log.
        let Some(best) = run.world().servers().iter().max_by_key(|s| s.node.log().last_index()) else {
            return Ok(());
        };
        for (n, entry) in best.node.log().iter().enumerate().take(40) {
            let index = Index(best.node.log().base_index().0 + 1 + n as u64);
            let way = follow(&diagram, index, entry.term);
            prop_assert!(way.steps.is_sorted_by_key(|step| step.place));
            for server in run.world().servers().iter().filter(|server| !server.retired) {
                let who = DiagramRow::Server(server.node.id());
                let last = way.steps.iter().rev().find(|step| step.who == who && matches!(
                    step.kind, Step::Appended | Step::Stored | Step::Gone | Step::Covered));
                let base = server.node.log().base_index();
                let held = server.node.log().term_at(index) == Some(entry.term);
                match last.map(|step| step.kind) {
                    Some(Step::Appended | Step::Stored) => prop_assert!(held || base >= index, "{who} {index}"),
                    Some(Step::Covered) => prop_assert!(base >= index || !server.up, "{who} {index}"),
                    _ => prop_assert!(!held || base >= index, "{who} has {index} from nowhere"),
                }
                let applied = way.steps.iter().any(|step| step.who == who && step.kind == Step::Applied);
                if server.up && held && server.applied >= index && base < index {
                    prop_assert!(applied, "{who} applied {index}, and nobody says when");
                }
            }
        }
    }
}

#[test]
fn a_request_is_followed_from_the_client_to_every_server_and_back() {
    let mut run = cluster(3, 7);
    let leader = any_leader(&mut run);
    wait(&mut run, 100);
    submit(&mut run, Op::Put { key: "x".into(), value: "1".into() });
    wait(&mut run, 400);
    let diagram = whole(&run);
    let entry = server(&run, leader.number()).node.log().last_index();
    let way = follow(&diagram, entry, run.world().server(leader).unwrap().node.term());
    let steps: Vec<_> = way.steps.iter().map(|step| (step.who, step.kind)).collect();
    let place = |who: DiagramRow, kind| {
        steps
            .iter()
            .position(|step| *step == (who, kind))
            .unwrap_or_else(|| panic!("{who} {kind:?}: {steps:#?}"))
    };
    let (client, at_leader) = (DiagramRow::Client(ClientId::PERSON), DiagramRow::Server(leader));
    let start = [place(client, Step::Asked), place(at_leader, Step::Appended), place(at_leader, Step::Sent)];
    for other in run.world().ids().filter(|&id| id != leader).map(DiagramRow::Server) {
        let rest =
            [Step::Stored, Step::Durable, Step::Committed, Step::Applied].map(|kind| place(other, kind));
        assert!(start.iter().chain(&rest).is_sorted(), "{steps:#?}");
    }
    let end =
        [place(at_leader, Step::Committed), place(at_leader, Step::Answered), place(client, Step::Heard)];
    assert!(end.is_sorted(), "{steps:#?}");
    let count = |kind| way.steps.iter().filter(|step| step.kind == kind).count();
    let once_each = [Step::Durable, Step::Committed, Step::Applied].map(count);
    assert_eq!(once_each, [3; 3], "{steps:#?}");
    assert_eq!([Step::Appended, Step::Stored, Step::Heard].map(count), [1, 2, 1], "{steps:#?}");
}

#[test]
fn a_follower_that_rejects_an_entry_is_not_said_to_have_it() {
    let mut rejections = 0;
    for seed in 0..10 {
        let run = fault_run(seed, 2_500_000);
        let diagram = whole(&run);
        for event in diagram.events() {
            let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &event.what else {
                continue;
            };
            let MessageBody::AppendEntries { prev_index, entries, .. } = &message.body else { continue };
            let lacks_previous = event.change.as_ref().is_some_and(|it| it.after.last_index < *prev_index);
            let Some(entry) = entries.first().filter(|_| lacks_previous) else { continue };

            let way = follow(&diagram, prev_index.next(), entry.term);
            for step in way.steps.iter().filter(|step| step.event == event.id) {
                assert_eq!(step.kind, Step::Known, "seed {seed}");
                rejections += 1;
            }
        }
    }
    assert!(rejections > 0);
}

#[test]
fn an_entry_that_is_replaced_is_seen_to_go() {
    let mut run = cluster(3, 7);
    let first = any_leader(&mut run);
    wait(&mut run, 200);
    let others: String =
        run.world().ids().filter(|&id| id != first).map(|id| id.number().to_string()).collect();
    act(&mut run, groups(&format!("{} {others}", first.number())));
    act(&mut run, Action::Propose { server: first, op: Op::Put { key: "y".into(), value: "2".into() } });
    let (index, term) = {
        let node = &run.world().server(first).unwrap().node;
        (node.log().last_index(), node.term())
    };
    until(&mut run, 4000, "the others have a leader", |run| leader(run) != Some(first));
    act(&mut run, Action::Heal);
    let second = leader(&run).unwrap();
    act(&mut run, Action::Propose { server: second, op: put("y", "3") });
    wait(&mut run, 600);
    let way = follow(&whole(&run), index, term);
    let kinds: Vec<Step> =
        way.steps.iter().filter(|s| s.who == DiagramRow::Server(first)).map(|s| s.kind).collect();
    assert!(kinds.contains(&Step::Appended) && kinds.last() == Some(&Step::Gone), "{:#?}", way.steps);
    assert!(way.steps.iter().all(|step| step.kind != Step::Committed));
}

#[test]
fn a_message_that_is_held_duplicated_or_waits_for_a_paused_server_is_one_line_each() {
    let mut run = cluster(3, 7);
    let from = any_leader(&mut run);
    let to = run.world().ids().find(|&id| id != from).unwrap();
    act(&mut run, Action::Send { from, to, empty: false });
    let (message, _) = in_flight_between(&run, from.number(), to.number()).pop().unwrap();
    act(&mut run, Action::Hold { message });
    act(&mut run, Action::Duplicate { message });
    wait(&mut run, 50);
    act(&mut run, Action::Pause { server: to });
    act(&mut run, Action::Release { message });
    wait(&mut run, 100);
    let diagram = whole(&run);
    let line = diagram.line(message).unwrap();
    assert!(line.end.is_none() && line.sent_by.is_some());
    act(&mut run, Action::Resume { server: to });
    wait(&mut run, 100);
    let diagram = whole(&run);
    let line = diagram.line(message).unwrap();
    assert!(matches!(diagram.events()[line.end.unwrap()].what, EventKind::Delivered { .. }));
    let copy = diagram.line(PacketName { copy: 1, ..message }).unwrap();
    let sender = &diagram.events()[copy.sent_by.unwrap()];
    assert!(matches!(sender.what, EventKind::Acted { action: Action::Duplicate { .. }, .. }));
}

#[test]
fn a_longer_stretch_is_cut_at_the_cap() {
    let mut run = cluster(9, 3);
    while run.events().len() <= EVENTS_MAX + 10 {
        wait(&mut run, 1000);
    }
    assert_eq!(whole(&run).events().len(), EVENTS_MAX);
}
