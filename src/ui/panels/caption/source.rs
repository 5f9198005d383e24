//! Reads from the run what the caption says.

use crate::explain::{Headline, headline};
use crate::questions::{harmless_leaders, is_harmless_deletion, split_vote};
use crate::raft::{ServerId, ServerSet, Term};
use crate::sim::{EventId, Server, World};
use crate::timeline::Start;
use crate::ui::tank::Tank;
use std::rc::Rc;

/// Something that mattered.
#[derive(Clone, Debug, PartialEq)]
pub struct Told {
    /// The event in which it happened.
    pub event: EventId,
    /// What happened, in a sentence without its full stop.
    pub text: String,
    /// Whether entries were deleted, as Raft allows.
    pub deleted: bool,
}

/// What was told last, so that each event is put into words once.
#[derive(Default)]
pub struct Latest {
    generation: u64,
    /// The first event that was not looked at yet.
    next: u64,
    told: Option<Rc<Told>>,
}

impl Latest {
    /// The last thing that mattered.
    pub fn look(&mut self, tank: &Tank) -> Option<Rc<Told>> {
        tank.with(|run| {
            let happened = run.events().back().map_or(0, |event| event.id.0 + 1);
            if self.generation != tank.generation() || happened < self.next {
                *self = Latest { generation: tank.generation(), next: 0, told: None };
            }
            match headline(run, EventId(self.next)) {
                Headline::Found(said) => {
                    let deleted = is_harmless_deletion(run, &said);
                    let (event, text) = (said.about.event, said.text.to_string());
                    self.told = Some(Rc::new(Told { event, text, deleted }));
                }
                Headline::NoNews => {}
                // The old sentence may no longer be true.
                Headline::Unknown => self.told = None,
            }
            self.next = happened;
            self.told.clone()
        })
    }

    /// What was told last, whatever has happened since, unless another run is shown.
    pub fn held(&mut self, tank: &Tank) -> Option<Rc<Told>> {
        if self.generation == tank.generation() { self.told.clone() } else { self.look(tank) }
    }
}

/// What the caption says about the state of the cluster.
#[derive(Clone, Copy, PartialEq)]
pub struct Remarks {
    /// Whether there is no given state to mention.
    pub first: bool,
    /// The term whose vote is split.
    pub split: Option<Term>,
    /// A server whose slow disk makes elections time out.
    pub slow: Option<ServerId>,
    /// The leaders of older terms, which do no harm.
    pub deposed: ServerSet,
}

/// The remarks that hold now. `late` says whether the second half of the page is there.
pub fn remarks(tank: &Tank, late: bool) -> Remarks {
    tank.look(|timeline| {
        let run = timeline.run();
        // A given state is no longer worth a mention once the trace has lost the first events.
        let lost = run.events().front().is_some_and(|event| event.id.0 > 0);
        // Whether a frame sees these in the first election is a matter of timing, so no profile can be trusted to.
        let (split, slow) = if late { (split_vote(run), slow_disk(run.world())) } else { (None, None) };
        let first = lost || timeline.recording().start == Start::Empty;
        Remarks { first, split, slow, deposed: harmless_leaders(run.world()) }
    })
}

/// While there is no leader, a server whose write is slow enough to make elections time out. An election needs two writes in a row (D3.8).
fn slow_disk(world: &World) -> Option<ServerId> {
    let mut running = world.servers().iter().filter(|server| server.up);
    if world.is_manual() || running.clone().any(|server| server.node.is_leader()) {
        return None;
    }
    let write_us = |server: &Server| {
        server.disk.queue.front().map_or(0, |write| write.done_us.saturating_sub(write.from_us))
    };
    let slow = |server: &&Server| {
        !server.waiting.is_empty() && write_us(server) >= world.options().election.min_us / 2
    };
    running.find(slow).map(|server| server.node.id())
}
