//! Replays two branches, and reads from them what the comparison shows.

use crate::explain::{Scene, sentence};
use crate::layout::tape::{Measure, Picture, Window};
use crate::timeline::BranchId;
use crate::timeline::compare::{Comparing, Comparison, Difference, Pair, Parting};
use crate::ui::state::tank::Tank;

/// The branches that can be chosen, with their names, and the one that is shown.
pub fn branches(tank: &Tank) -> (Vec<(BranchId, String)>, BranchId) {
    tank.look(|timeline| {
        let all = timeline.branches().map(|branch| (branch.id(), branch.name().to_owned()));
        (all.collect(), timeline.branch().id())
    })
}

/// Returns the branch from which branch `id` was forked, if any.
pub fn parent(tank: &Tank, id: BranchId) -> Option<BranchId> {
    tank.look(|timeline| timeline.parent(timeline.find_branch(id)?))
}

/// Whether this is the branch that is shown.
pub fn is_shown(tank: &Tank, id: BranchId) -> bool {
    tank.look(|timeline| timeline.branch().id() == id)
}

/// The result of a comparison.
pub struct Compared {
    /// Where the branches diverge, or `None` if they are identical.
    pub parted: Option<Parted>,
    /// The differences between the final states.
    pub differences: Vec<Difference>,
    /// Whether the comparison reached its event limit before both branches ended.
    pub cut_short: bool,
    /// The end time of the longer branch.
    pub end_us: u64,
    /// The axis of time that both pictures share.
    pub window: Window,
    /// The layout of each branch's term history.
    pub pictures: Pair<Picture>,
}

/// The point at which two branches diverge.
pub struct Parted {
    /// The number of events that both branches share.
    pub same: u64,
    /// The time of the last shared event.
    pub same_until_us: u64,
    /// The time and description of each branch's next event, or `None` if the branch ends there.
    pub next: Pair<Option<(u64, String)>>,
}

/// Compares two branches incrementally, on its own replays of them.
#[derive(Default)]
pub struct Comparer {
    comparing: Option<Comparing>,
    result: Option<Comparison>,
}

impl Comparer {
    /// Begins to compare two branches.
    pub fn of(tank: &Tank, ids: Pair<BranchId>) -> Comparer {
        Comparer { comparing: tank.look(|timeline| Comparing::branches(timeline, ids)), result: None }
    }

    /// Whether there are events left to compare.
    pub fn is_busy(&self) -> bool {
        self.comparing.is_some()
    }

    /// Compares at most `events` more events.
    pub fn go_on(&mut self, events: u64) {
        if let Some(result) = self.comparing.as_mut().and_then(|comparing| comparing.go_on(events)) {
            self.result = Some(result);
            self.comparing = None;
        }
    }

    /// Returns the finished comparison in the page's current language, laid out for `width`.
    pub fn result(&self, width: f64) -> Option<Compared> {
        let result = self.result.as_ref()?;
        let end_us = result.end_us[0].max(result.end_us[1]).max(1);
        let window = Window::whole(Measure::Time, end_us as f64, width);
        Some(Compared {
            parted: result.parting.as_ref().map(parted),
            differences: result.differences.clone(),
            cut_short: result.cut_short,
            end_us,
            window,
            pictures: [0, 1].map(|at| Picture::of(&result.tapes[at], &window, result.end_us[at] as f64)),
        })
    }
}

fn parted(Parting { same, same_until_us, first, runs }: &Parting) -> Parted {
    let next = |at: usize| {
        let event = first[at].as_ref()?;
        Some((event.at_us, sentence(event, Scene::of(&runs[at])).to_string()))
    };
    Parted { same: *same, same_until_us: *same_until_us, next: [next(0), next(1)] }
}
