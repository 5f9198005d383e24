//! The moves that a step's tools and buttons offer.

use super::Lookahead;
use wavetank_raft::Timer;
use wavetank_sim::Action;
use wavetank_sim::kv::Op;
use wavetank_timeline::Run;

/// The tools of which [`Lookahead::list_moves`] has every use that can matter.
const LISTED_TOOLS: [&str; 8] =
    ["deliver", "drop", "fire", "crash", "restart", "send", "send-heartbeat", "heal"];

impl Lookahead<'_> {
    pub(super) fn knows_all_moves(&self) -> bool {
        let is_listed = |tool: &String| LISTED_TOOLS.contains(&tool.as_str());
        self.step.tools.as_ref().is_some_and(|tools| tools.iter().all(is_listed))
            && self.step.controls.iter().all(|control| control.range.is_none())
    }

    pub(super) fn offers(&self, action: &Action) -> bool {
        let able = match action {
            Action::Send { empty: false, .. } => &["send"],
            Action::Send { empty: true, .. } => &["send-heartbeat"],
            _ => action.tools(),
        };
        self.step.tools.as_ref().is_none_or(|tools| tools.iter().any(|tool| able.contains(&tool.as_str())))
    }

    /// Returns the actions of each move that is possible now.
    pub(super) fn list_moves(&self, run: &Run) -> Vec<Vec<Action>> {
        let world = run.world();
        let mut actions = vec![Action::Heal];
        for node in world.servers().iter().map(|server| &server.node) {
            let server = node.id();
            let timer = if node.is_leader() { Timer::Heartbeat } else { Timer::Election };
            actions.extend([
                Action::Fire { server, timer },
                Action::Crash { server },
                Action::Restart { server },
            ]);

            // The page chooses the value, so a goal about values can't rely on this one.
            if node.is_leader() && !self.conditions().iter().any(|goal| goal.needs_world()) {
                actions.push(Action::Propose { server, op: Op::put("x", world.events().to_string()) });
            }
            for to in world.ids() {
                actions.extend([false, true].map(|empty| Action::Send { from: server, to, empty }));
            }
        }
        for message in world.network().packets().map(|packet| packet.name) {
            actions.push(Action::Deliver { message });
            // Otherwise, dropping a message achieves no more than leaving it alone.
            if self.is_ordered || !world.is_manual() {
                actions.push(Action::Drop { message });
            }
        }
        actions.retain(|action| self.offers(action) && world.check(action).is_ok());

        let buttons = self.step.controls.iter().filter_map(|it| it.actions(run, it.first_value()).ok());
        actions.into_iter().map(|action| vec![action]).chain(buttons).collect()
    }
}
