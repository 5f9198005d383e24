//! Fetches an example, or runs it in the background to lay out its thumbnail.

use crate::i18n::say;
use crate::layout::term_history::{TermHistoryAxisUnit, TermHistoryLayout, VisibleAxisRange};
use crate::learn::examples::ExampleSource;
use crate::timeline::{EVENTS_MAX, RunDocument, SeekTarget, Timeline};
use crate::ui::browser::fetch;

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

/// Fetches a figure's stored run, and translates its title and captions.
pub async fn fetch_figure(name: &'static str) -> Result<RunDocument, String> {
    let text = fetch::text(&format!("figures/{name}.json")).await?;
    let mut document = RunDocument::from_text(&text).map_err(|error| error.to_string())?;

    document.name = say!("panel-example", name).into();
    for branch in &mut document.branches {
        branch.name.clone_from(&document.name);
        for caption in &mut branch.captions {
            caption.text = say!("panel-figure-part", part = caption.text.as_str()).into();
        }
    }
    Ok(document)
}

/// Runs an example to its end.
async fn run(name: &'static str, opens: &ExampleSource) -> Option<Timeline> {
    let Some(file) = opens.file(name) else { return opens.simulate() };
    let document = RunDocument::from_text(&fetch::text(&file).await.ok()?).ok()?;
    let mut timeline = Timeline::open(&document).ok()?;
    timeline.seek(SeekTarget::End, EVENTS_MAX).then_some(timeline)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::examples::{ELECTED_US, all, fault_preset_setup};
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
