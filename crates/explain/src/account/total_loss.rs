//! The links that lose every message. They are as good as cut, although nobody has cut them.

use wavetank_raft::ServerId;
use wavetank_sim::{Action, Endpoint, Event, EventId, EventKind, NetworkLinkOptions, World};
use wavetank_timeline::term_history::RecordedCutLinks;

/// Which links between servers lose every message.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct TotalLoss {
    /// Whether the links without settings of their own do.
    by_default: bool,
    /// For each sender, the links that have settings of their own.
    own: RecordedCutLinks,
    /// Those of them that lose every message.
    lossy: RecordedCutLinks,
}

fn is_total(link: NetworkLinkOptions) -> bool {
    link.loss_ppm >= 1_000_000
}

/// Whether every message that one server now sends to another is lost.
pub fn loses_all(world: &World, from: ServerId, to: ServerId) -> bool {
    from != to && is_total(world.network().link(Endpoint::Server(from), Endpoint::Server(to)))
}

impl TotalLoss {
    pub(super) fn of(world: &World) -> TotalLoss {
        let mut loss = TotalLoss { by_default: is_total(world.network().default), ..TotalLoss::default() };
        for from in world.ids() {
            for to in world.ids() {
                if let Some(link) = world.network().own_link(from, to) {
                    loss.set(Some((from, to)), is_total(link));
                }
            }
        }
        loss
    }

    pub(super) fn contains(&self, from: ServerId, to: ServerId) -> bool {
        if self.own[from.slot()].contains(to) {
            self.lossy[from.slot()].contains(to)
        } else {
            self.by_default
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        !self.by_default && self.lossy.iter().all(|to| to.is_empty())
    }

    /// Applies an event. Returns whether a link starts or stops losing every message.
    pub(super) fn observe(&mut self, event: &Event) -> bool {
        read_setting(event).is_some_and(|(ends, link)| self.set(ends, is_total(link)))
    }

    /// Takes back an event of this world. A link whose earlier settings are unknown is taken to work.
    pub(super) fn undo(&mut self, event: &Event, world: &World) {
        if event.id == EventId(0) {
            *self = TotalLoss { by_default: is_total(world.setup().options.link), ..TotalLoss::default() };
        } else if let Some((ends, _)) = read_setting(event) {
            self.set(ends, event.old_options.as_ref().is_some_and(|old| is_total(old.link)));
        }
    }

    /// Sets one link, or the default. Returns whether that changes it.
    fn set(&mut self, ends: Option<(ServerId, ServerId)>, is_lossy: bool) -> bool {
        let Some((from, to)) = ends else {
            return std::mem::replace(&mut self.by_default, is_lossy) != is_lossy;
        };
        let was_lossy = self.contains(from, to);
        self.own[from.slot()].insert(to);
        if is_lossy {
            self.lossy[from.slot()].insert(to);
        } else {
            self.lossy[from.slot()].remove(to);
        }
        was_lossy != is_lossy
    }
}

/// Returns the settings that an event gives to one link, or to all that have none of their own.
fn read_setting(event: &Event) -> Option<(Option<(ServerId, ServerId)>, NetworkLinkOptions)> {
    match &event.what {
        EventKind::Acted { action: Action::SetLink { from, to, link }, refused: None } => {
            Some((from.zip(*to), *link))
        }
        EventKind::Acted { action: Action::SetOptions { options }, refused: None } => {
            Some((None, options.link))
        }
        _ => None,
    }
}
