//! Acts on a tab's run as a learner would.

use super::StudentTab;
use crate::commands::{self, RequestRoute};
use crate::screens::learn::playing::attempt_tracking;
use crate::screens::learn::source;
use crate::screens::learn::state::lesson_progress_store;
use wavetank_lessons::progress::{Solution, SubmittedSolution};
use wavetank_lessons::{LessonButtonOrSlider, LessonScript, parse};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, ClientId};
use wavetank_timeline::Run;

/// Long enough for a client to get its answer.
const PAUSE_US: u64 = 60_000;

impl StudentTab {
    fn copy_run(&self) -> Run {
        Run::replay(&self.0.run_store().recording()).unwrap()
    }

    fn show(&self, run: &Run) {
        self.0.run_store().load(&run.recording()).unwrap();
        attempt_tracking::check_new_events(&self.0);
    }

    /// Stores the solution in the teacher's text as the student's own.
    pub(super) fn store_solution(&self, text: &str, step: usize) {
        let lesson = parse(text).unwrap();
        let mut run = lesson.opening(step).unwrap();
        let from = run.world().events();
        lesson.steps[step].solutions[0].perform(&mut run).unwrap();
        lesson_progress_store::update_lesson(&self.0, |open| {
            open.progress.reached.push((step, 0));
            open.progress.works.push(SubmittedSolution {
                step,
                goals: vec![0],
                solution: Solution::Run { from, run: run.recording().into() },
            });
        });
    }

    pub(super) fn wait(&self) {
        let mut run = self.copy_run();
        run.run_until(run.world().now_us() + PAUSE_US);
        self.show(&run);
    }

    pub(super) fn press(&self, control: &LessonButtonOrSlider) {
        let run_store = self.0.run_store();
        let value = control.range.as_ref().map_or(0, |range| range.start() + 1);
        for action in source::control_actions(&run_store, control, value).unwrap_or_default() {
            commands::dispatch_action(&run_store, action);
        }
        self.wait();
    }

    fn offers(&self, tool: &str) -> bool {
        self.lesson().step().tools.iter().flatten().any(|it| it == tool)
    }

    /// Follows a solution, without the commands that are no longer possible. The page chooses what its tool writes.
    pub(super) fn solve(&self, solution: usize) {
        let script = self.lesson().step().solutions[solution].clone();
        for command in script.moves.iter().take_while(|_| !self.lesson().is_solved()) {
            let mut run = self.copy_run();
            let single = LessonScript { moves: vec![command.clone()], ..script.clone() };
            if single.perform(&mut run).is_err() {
                continue;
            }
            let is_tool = self.offers("ask-server") && run.actions().len() > self.copy_run().actions().len();
            match run.actions().last().map(|done| &done.action) {
                Some(Action::Submit { op: Op::Put { .. }, client, .. }) if is_tool => {
                    let to = run.world().ids().find(|id| *client == Some(ClientId::local_to(*id))).unwrap();
                    assert!(commands::submit_request(&self.0.run_store(), "", RequestRoute::Server(to)));
                }
                _ => self.show(&run),
            }
        }
    }
}
