//! Runs an example in the background to lay out its thumbnail.

use super::library::{ELECTED_US, ExampleSource, SEED, fault_preset_setup, fetch_figure};
use crate::layout::term_history::{TermHistoryAxisUnit, TermHistoryLayout, VisibleAxisRange};
use crate::raft::Rule;
use crate::sim::{Action, Seed, Setup, notation};
use crate::timeline::{EVENTS_MAX, RunDocument, RunDriver, SeekTarget, StartState, Timeline};
use crate::ui::panels::rule_recordings;

/// The simulated time that the thumbnail of an open-ended example covers.
const SHOWN_US: u64 = 3_000_000;

/// Lays out an example's term history, `width` pixels wide. `None` if its recording can't be fetched or
/// replayed.
pub async fn term_history_layout(
    name: &'static str,
    opens: &ExampleSource,
    width: f64,
) -> Option<TermHistoryLayout> {
    let timeline = run(name, opens).await?;
    let end = timeline.events_known() as f64;
    // The axis counts events, since no time passes in manual examples.
    let window = VisibleAxisRange::whole(TermHistoryAxisUnit::Events, end, width);
    Some(TermHistoryLayout::of(timeline.term_history(), &window, end))
}

/// Runs an example to its end.
async fn run(name: &'static str, opens: &ExampleSource) -> Option<Timeline> {
    let without =
        async |recording: &str| rule_recordings::fetch_recording(&format!("{recording}.json")).await.ok();
    let document = match opens {
        ExampleSource::Figure | ExampleSource::ReportScenario(_) => fetch_figure(name).await.ok()?,
        ExampleSource::RuleOff(rule) => RunDocument::of(without(Rule::name(*rule)).await?),
        ExampleSource::BugReport(_, _, recording) => RunDocument::of(without(recording).await?),
        ExampleSource::State(text) => {
            let servers = notation::parse(text).ok()?.len() as u8;
            let mut timeline =
                Timeline::new(&Setup::new(servers, SEED), StartState::State((*text).into())).ok()?;
            timeline.run_until(ELECTED_US);
            return Some(timeline);
        }
        ExampleSource::FaultPreset(fault_preset, every_ms) => {
            let setup = Setup { seed: Seed(SEED), ..fault_preset_setup(fault_preset, *every_ms) };
            return run_with_actions(&setup, fault_preset.schedule_actions());
        }
        ExampleSource::Links(preset) => {
            return run_with_actions(
                &Setup::new(5, SEED),
                [Action::LinkPreset { preset: *preset }].into_iter(),
            );
        }
    };

    let mut timeline = Timeline::open(&document).ok()?;
    timeline.seek(SeekTarget::End, EVENTS_MAX).then_some(timeline)
}

/// Runs a cluster until it has a leader, applies `actions`, and continues for the thumbnail's duration.
fn run_with_actions(setup: &Setup, actions: impl Iterator<Item = Action>) -> Option<Timeline> {
    let mut timeline = Timeline::new(setup, StartState::Empty).ok()?;
    timeline.run_until(ELECTED_US);
    for action in actions {
        timeline.act(action).ok()?;
    }
    timeline.run_until(SHOWN_US);
    Some(timeline)
}

#[cfg(test)]
mod tests {
    use super::super::library::all;
    use super::*;
    use crate::timeline::Run;

    #[test]
    fn raft_keeps_its_properties_in_every_fault_preset_and_goes_on() {
        for (name, opens) in all() {
            let ExampleSource::FaultPreset(preset, every_ms) = opens else { continue };
            assert_eq!(preset.name, *name);
            let mut run = Run::new(&fault_preset_setup(preset, *every_ms)).unwrap();
            run.run_until(ELECTED_US);
            for action in preset.schedule_actions() {
                assert_eq!(run.act(action).err(), None, "{name}");
            }
            run.run_until(30_000_000);
            assert!(run.violations().is_empty(), "{name}");
            assert!(run.checker().committed().0 >= 10, "{name}: {}", run.checker().committed());
        }
    }
}
