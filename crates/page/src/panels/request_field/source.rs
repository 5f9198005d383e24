//! Reads from the run where the request field can send.

use crate::commands::{self, RequestRoute};
use crate::picture::geometry::order_from_left;
use crate::state::run_store::{RunStore, sides};
use wavetank_base::i18n::say;
use wavetank_raft::ServerId;
use wavetank_sim::World;
use wavetank_sim::kv::Op;

#[derive(PartialEq)]
pub struct RequestFieldView {
    /// The request that an empty field sends.
    pub placeholder: String,
    /// The tooltip of *Send*, which says who will send.
    pub send_hint: String,
    /// During a partition, a server of each side.
    pub hosts: Vec<ServerId>,
    pub default_route: RequestRoute,
}

fn list_hosts(run_store: &RunStore) -> Vec<ServerId> {
    if commands::offers_sides(run_store) {
        run_store.with_timeline(|it| sides::list_hosts(it.run(), it.term_history()))
    } else {
        Vec::new()
    }
}

/// Sorts servers from left to right, as the picture has their sides.
fn order_as_drawn(world: &World, hosts: Vec<ServerId>) -> Vec<ServerId> {
    let mut sides = sides::list_sides(world);
    if !hosts.is_empty() && world.sites().is_none() {
        sides = order_from_left(world.servers().len() as u8, sides);
    }
    wavetank_base::collections::by_key(hosts, |id| sides.iter().position(|side| side.contains(*id)))
}

/// Returns where Enter sends.
pub fn default_route(run_store: &RunStore) -> RequestRoute {
    list_hosts(run_store).first().map_or(RequestRoute::Field, |host| RequestRoute::Local(*host))
}

fn describe_sender(run_store: &RunStore, world: &World, request: &Op) -> String {
    if let Some(server) = commands::choose_field_host(run_store, request, None) {
        return say!("page-send-local-about", server).into();
    }
    let leader = world.clients().first().map(|it| it.target.to_string()).unwrap_or_default();
    say!("page-send-about", leader).into()
}

pub fn read(run_store: &RunStore) -> RequestFieldView {
    let default_route = default_route(run_store);
    let request = commands::default_request(run_store, default_route);
    run_store.with_run(|run| RequestFieldView {
        placeholder: request.as_typed(),
        send_hint: describe_sender(run_store, run.world(), &request),
        hosts: order_as_drawn(run.world(), list_hosts(run_store)),
        default_route,
    })
}
