//! `retry`: a waiting client times out, and asks one server after another until one takes its request (§8).

use super::stage::Stage;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::story::Aim;
use wavetank_raft::{MAX_SERVERS, ServerId, ServerSet};
use wavetank_sim::{Action, ClientId, Endpoint, PacketName, World};

pub(super) fn retry(stage: &mut Stage, client: ClientId) -> Result<Aim, LocalizedText> {
    find_target(stage.world(), client).ok_or_else(|| say!("round-no-request", client))?;
    stage.stop_time();

    let from = Endpoint::Client(client);
    // Servers without a leader would send the client round in a circle.
    let mut tried = Vec::new();
    while let Some(target) = find_target(stage.world(), client).filter(|it| !tried.contains(it)) {
        tried.push(target);
        stage.drop_where(|packet| packet.name.from == from);
        let to = Endpoint::Server(target.0);
        let message = PacketName { from, to, sent_us: stage.world().now_us(), k: 0, copy: 0 };
        stage.act(Action::Duplicate { message });
        stage.serve_clients(ServerSet::first(MAX_SERVERS));

        let is_on_its_way = stage.world().network().packets().any(|it| it.name.from == from && !it.held);
        if !is_on_its_way && find_target(stage.world(), client).is_some_and(|(_, has_asked)| has_asked) {
            break;
        }
    }
    Ok(Aim::Retry)
}

/// Returns the server that a waiting client turns to, and whether it has asked that server already.
fn find_target(world: &World, client: ClientId) -> Option<(ServerId, bool)> {
    let client = world.client(client)?;
    Some((client.target, client.call.as_ref()?.asked))
}
