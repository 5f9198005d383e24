//! Reads from the run which clients are drawn, and what each says.

use crate::picture::cluster_view::view_model::ClientView;
use crate::state::run_store::{RunStore, SelectedItem, sides};
use crate::{commands, labels};
use std::collections::BTreeSet;
use wavetank_base::i18n::say;
use wavetank_explain::layout::history::is_reported;
use wavetank_raft::ServerId;
use wavetank_sim::kv::{KvOutput, Op};
use wavetank_sim::{Action, Client, ClientId, RequestOutcome};
use wavetank_timeline::Run;

/// The most local clients that are drawn. More would leave the servers no room.
const LOCAL_MAX: usize = 4;
/// How many local clients keep their results in view after a partition has healed.
const LINGERING_MAX: usize = 2;
/// How long a result stays in view at least, in virtual microseconds.
const RESULT_US: u64 = 500_000;
/// The maximum number of characters of a result that is shown beside a client.
const RESULT_CHARS: usize = 12;
/// The same limit for a value after an arrow and a space.
const VALUE_CHARS: usize = RESULT_CHARS - 2;

/// Returns the clients to draw, in the order of their ids.
pub fn list_shown_clients(run_store: &RunStore, run: &Run) -> Vec<ClientId> {
    let can_send = commands::offers_sides(run_store) || commands::step_uses_local_clients(run_store);
    // Hide idle clients in manual mode and in walkthroughs, where they would clutter the picture.
    let invites = can_send && !run.world().is_manual() && !run_store.walkthroughs().has_walkthrough();
    let hosts = if invites {
        run_store.with_timeline(|it| sides::list_hosts(run, it.term_history()))
    } else {
        Vec::new()
    };
    // The write field moves on with the leader, and must not leave a trail of clients behind.
    let follows_field = invites && hosts.is_empty() && !commands::is_lesson(run_store);
    let used: Vec<ClientId> = if follows_field && !was_last_request_during_cut(run) {
        sides::last_sender(run).into_iter().collect()
    } else {
        sides::list_recent_senders(run).collect()
    };
    let local = list_local_clients(run, used, hosts);

    let is_story = run_store.walkthroughs().has_walkthrough() && !commands::is_lesson(run_store);
    let is_shown = |client: &&Client| match client.id {
        id if id.is_local() => false,
        _ if client.tick_us.is_some() || client.call.is_some() => true,
        ClientId::PERSON if client.serial == 0 && is_story => false,
        ClientId::PERSON => local.is_empty() || has_new_result(run, client),
        // The second client stays visible after its request, since the user may be waiting for its result.
        id => id == ClientId::SECOND && client.serial > 0,
    };
    let others = run.world().clients().iter().filter(is_shown).map(|client| client.id);
    others.chain(local.iter().copied()).collect()
}

/// Whether the user sent the latest request after cutting links, and before mending any.
fn was_last_request_during_cut(run: &Run) -> bool {
    let actions = sides::list_recent_actions(run).map(|done| &done.action);
    actions
        .skip_while(|action| !matches!(action, Action::Submit { .. }))
        .take_while(|action| !matches!(action, Action::Heal | Action::Mend { .. }))
        .any(sides::cuts_links)
}

/// Returns the first local clients of `used`, those that are busy, and those of `hosts`.
fn list_local_clients(run: &Run, used: Vec<ClientId>, hosts: Vec<ServerId>) -> BTreeSet<ClientId> {
    let world = run.world();
    let mut shown = BTreeSet::default();
    let mut show_up_to = |count, clients: &mut dyn Iterator<Item = ClientId>| {
        while shown.len() < count
            && let Some(id) = clients.next()
        {
            shown.insert(id);
        }
    };

    let used = used.into_iter().take_while(|id| id.is_local());
    show_up_to(
        if hosts.is_empty() { LINGERING_MAX } else { 1 },
        &mut used.filter(|id| world.client(*id).is_some()),
    );
    let active = world
        .clients()
        .iter()
        .filter(|it| it.id.is_local() && (it.call.is_some() || has_new_result(run, it)));
    show_up_to(
        LOCAL_MAX,
        &mut hosts.into_iter().map(ClientId::local_to).chain(active.map(|client| client.id)),
    );
    shown
}

/// Whether a client has got a result since the user last sent a request or cut links.
fn has_new_result(run: &Run, client: &Client) -> bool {
    let mut actions = sides::list_recent_actions(run);
    let last =
        actions.find(|done| sides::cuts_links(&done.action) || matches!(done.action, Action::Submit { .. }));
    client.finished.back().is_some_and(|done| last.is_none_or(|last| done.returned_us > last.when.at_us))
}

/// Whether a client's result is from a while ago, and the user has acted since. During a partition, the results of the sides
/// stay to be compared.
fn has_old_result(run: &Run, client: &Client) -> bool {
    let Some(done) = client.finished.back().filter(|_| client.call.is_none()) else { return false };
    done.returned_us + RESULT_US < run.world().now_us()
        && !run.world().network().any_cut()
        && sides::list_recent_actions(run).next().is_some_and(|last| last.when.at_us > done.returned_us)
}

pub fn read_clients(run_store: &RunStore, run: &Run) -> Vec<ClientView> {
    let read = |id: ClientId| match run.world().client(id) {
        Some(client) => {
            let view = read_client(run, client, run_store.selection().get());
            // The text of a lesson or an example may refer to any client, and to any result.
            let is_free = !commands::is_lesson(run_store) && !run_store.walkthroughs().has_walkthrough();
            let is_old = is_free && !view.is_stale && has_old_result(run, client);
            let is_unnamed =
                is_free && client.serial == 0 && id == ClientId::PERSON && !run.world().is_manual();
            Some(ClientView { is_old, is_unnamed, ..view })
        }
        // A local client enters the world with its first request.
        None => Some(read_client(run, &Client::new(id, id.local_server()?), run_store.selection().get())),
    };
    list_shown_clients(run_store, run).into_iter().filter_map(read).collect()
}

fn read_client(run: &Run, client: &Client, selected: Option<SelectedItem>) -> ClientView {
    let done = if client.call.is_none() { client.finished.back() } else { None };
    let is_stale = done.is_some_and(|done| matches!(done.op, Op::Get { .. }) && is_reported(run, done));
    let status = match (&client.call, client.queue.len()) {
        (Some(call), 0) => Some((call.op.as_typed(), "…".into())),
        (Some(call), queued) => Some((call.op.as_typed(), format!("… +{queued}"))),
        (None, _) => done.map(|done| (done.op.as_typed(), describe_outcome(&done.outcome, is_stale))),
    };

    ClientView {
        id: client.id,
        presumed_leader: client.target,
        status,
        is_stale,
        is_old: false,
        is_unnamed: false,
        has_given_up: done.is_some_and(|done| !matches!(done.outcome, RequestOutcome::Done(_))),
        waits: client.call.as_ref().is_some_and(|call| call.asked),
        selected: selected == Some(SelectedItem::Client(client.id)),
    }
}

/// Describes how a request has ended, briefly enough to show beside its client.
fn describe_outcome(outcome: &RequestOutcome, is_stale: bool) -> String {
    match outcome {
        RequestOutcome::Done(KvOutput::Done) => "✓".into(),
        RequestOutcome::Done(output) if is_stale => {
            let says = format!("→ {}", labels::truncate_with_ellipsis(&output.to_string(), VALUE_CHARS));
            say!("stage-client-misled", says).into()
        }
        RequestOutcome::Done(_) => {
            labels::truncate_with_ellipsis(&labels::outcome_text(outcome), RESULT_CHARS)
        }
        _ => say!("stage-client-gave-up", unknown = *outcome == RequestOutcome::Unknown).into(),
    }
}
