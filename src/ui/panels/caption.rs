//! The line under the stage: the last thing that mattered, in a sentence, and the way to its reasons.

use crate::explain::{Headline, headline};
use crate::questions::{harmless_leaders, is_harmless_deletion, split_vote, why};
use crate::raft::ServerId;
use crate::sim::{EventId, Server, World};
use crate::timeline::Start;
use crate::ui::browser::late::use_late;
use crate::ui::pieces::context::{use_tank, use_view};
use crate::ui::pieces::times::unbroken;
use crate::ui::tank::{Selected, Tank};
use crate::words::say;
use std::rc::Rc;
use yew::prelude::*;

/// Something that mattered.
#[derive(Clone, Debug, PartialEq)]
pub struct Told {
    event: EventId,
    /// What happened, in a sentence without its full stop.
    pub text: String,
    /// Whether entries were deleted, as Raft allows.
    deleted: bool,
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

/// The line under the stage.
#[component]
pub fn Caption() -> Html {
    let tank = use_tank();
    let latest = use_mut_ref(Latest::default);
    // A caption under the pointer stays, so that the user can still ask why.
    let pointed = use_mut_ref(|| false);
    let point = |on: bool| {
        let (pointed, tank) = (Rc::clone(&pointed), tank.clone());
        move |_: PointerEvent| {
            pointed.replace(on);
            tank.touch();
        }
    };
    // Before the second half of the page is there, a pointer that passes must not ask for it.
    let late = use_late();
    let (enter, leave) = (late.then(|| point(true)), late.then(|| point(false)));
    let told = use_view(move |tank| {
        let mut latest = latest.borrow_mut();
        if *pointed.borrow() && latest.generation == tank.generation() {
            latest.told.clone()
        } else {
            latest.look(tank)
        }
    });
    let deposed = use_view(|tank| tank.with(|run| harmless_leaders(run.world())));
    // Whether a frame sees these in the first election is a matter of timing, so no profile can be trusted to.
    let split = use_view(move |tank| late.then(|| tank.with(split_vote)).flatten());
    let slow = use_view(move |tank| late.then(|| tank.with(|run| slow_disk(run.world()))).flatten());
    // A run that is told has words of its own.
    let step = use_view(|tank| {
        let view = tank.playback()?;
        Some(view.marks.get(view.done.checked_sub(1)?)?.text.clone())
    });
    // A given state is no longer worth a mention once the trace has lost the first events.
    let first = use_view(|tank| {
        let late = tank.with(|run| run.events().front().is_some_and(|event| event.id.0 > 0));
        late || tank.look(|timeline| timeline.recording().start == Start::Empty)
    });
    let why = (*told).as_ref().map(|told| {
        let (tank, id) = (tank.clone(), told.event);
        move |_: MouseEvent| {
            let asked = tank.with(|run| why(run, id));
            tank.select(Some(Selected::Question(asked)));
        }
    });
    // The class that keeps a time on one line arrives with the second half.
    let text = |text: &str| {
        if late {
            unbroken(text)
        } else {
            html! { { text } }
        }
    };
    if let Some(step) = &*step {
        return html! {
            <section class="caption" aria-label={say!("panel-caption").to_string()}><p class="caption-text">{ text(step) }</p></section>
        };
    }
    html! {
        <section class="caption" aria-label={say!("panel-caption").to_string()} onpointerenter={enter} onpointerleave={leave}>
            <p class="caption-text">
                if let Some(told) = &*told { { text(&told.text) }{ say!("full-stop") } } else { { say!("panel-caption-begin", first = *first) } }
                if (*told).as_ref().is_some_and(|told| told.deleted) {
                    <span class="caption-allowed">{ " " }{ say!("panel-caption-deleted") }</span>
                }
                if let Some(term) = *split {
                    <span class="caption-allowed">{ " " }{ say!("panel-caption-split", term) }</span>
                }
                if let Some(server) = *slow {
                    <span class="caption-allowed">{ " " }{ say!("panel-caption-disk", server) }</span>
                }
                if !deposed.is_empty() {
                    <span class="caption-allowed">{ " " }{ say!("panel-caption-leaders", older = *deposed, count = deposed.len()) }</span>
                }
            </p>
            if let Some(onclick) = why { <button type="button" class="button small" data-do="why" {onclick} title={say!("panel-caption-why-hint").to_string()}>{ say!("panel-caption-why") }</button> }
        </section>
    }
}
