//! The job that checks a history of client operations for linearizability.

use super::job_update::{JobUpdate, LinearizabilityJobProgress, LinearizabilityJobReport};
use wavetank_base::i18n::say;
use wavetank_check::linearizability::{LinearizabilityLimits, LinearizabilityVerdict, judge as search};
use wavetank_explain::layout::history::HistoryChart;
use wavetank_interop::import::history::read_from;

/// The memory limit of the check, in bytes. The command line allows more.
const BYTES_MAX: u64 = 256 << 20;
/// How many steps, or keys, pass between two progress reports.
const REPORT_EVERY_STEPS: u64 = 200_000;
const REPORT_EVERY_KEYS: usize = 64;

/// Checks a history while reporting progress, and returns the verdict with a diagram. Fails if the history
/// cannot be parsed.
pub fn check_history(
    text: &str,
    initial: Option<&str>,
    report: &dyn Fn(JobUpdate),
) -> Result<JobUpdate, String> {
    check_history_within(BYTES_MAX, text, initial, report)
}

fn check_history_within(
    bytes: u64,
    text: &str,
    initial: Option<&str>,
    report: &dyn Fn(JobUpdate),
) -> Result<JobUpdate, String> {
    let history =
        read_from(text, initial).map_err(|why| if why.ends_with(['.', '?']) { why } else { why + "." })?;

    let mut reported = LinearizabilityJobProgress::default();
    let judgement =
        search(&history.history, LinearizabilityLimits { bytes, ..LinearizabilityLimits::default() }, |at| {
            if at.steps >= reported.steps + REPORT_EVERY_STEPS
                || at.judged >= reported.judged + REPORT_EVERY_KEYS
                || reported.keys == 0
            {
                reported = LinearizabilityJobProgress { judged: at.judged, keys: at.keys, steps: at.steps };
                report(JobUpdate::Judging(reported));
            }
            true
        });

    let chart = HistoryChart::of_file(&history, &judgement);
    let file = chart.to_svg();
    let HistoryChart { diagram: shown, figure, .. } = chart;
    let undecided = judgement.verdict == LinearizabilityVerdict::Undecided;
    let undecided = undecided.then(|| say!("history-undecided", megabytes = bytes >> 20).into());

    let mut notes = vec![String::from(say!("history-operations", count = history.places.len()))];
    let stuck_at = shown.stuck_at();
    notes.extend(shown.notes);
    let is_assumed = matches!(judgement.verdict, LinearizabilityVerdict::No(_)) && initial.is_none();
    notes.extend(is_assumed.then(|| say!("history-assumed-empty").into()));

    let reason = shown.reason.or(undecided);
    Ok(JobUpdate::Judged(Box::new(LinearizabilityJobReport {
        title: shown.title,
        reason,
        notes,
        figure,
        stuck_at,
        file,
    })))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::cell::RefCell;
    use std::fmt::Write;

    fn judged(text: &str) -> (Vec<JobUpdate>, Result<JobUpdate, String>) {
        let updates = RefCell::new(Vec::new());
        let result = check_history(text, None, &|update| updates.borrow_mut().push(update));
        (updates.into_inner(), result)
    }

    #[test]
    fn the_verdict_comes_with_its_reason_and_two_pictures() {
        let wrong = "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n\
                     {:process 1, :type :invoke, :f :read}\n{:process 1, :type :ok, :f :read, :value 2}\n";
        let (_, result) = judged(wrong);
        let Ok(JobUpdate::Judged(judged)) = result else { panic!("{result:?}") };
        assert_eq!(judged.title, "Not linearizable");
        assert!(judged.reason.as_ref().unwrap().starts_with("Process 1's ‘get x’"), "{judged:?}");
        assert!(judged.stuck_at > Some(100.0), "{judged:?}");
        assert!(
            judged.file.contains("Not linearizable</text>")
                && judged.figure.labels().any(|it| it.text == "get x → 2")
        );
    }

    #[test]
    fn on_the_way_it_says_how_far_it_is() {
        let mut text = String::new();
        for at in 0..20_000 {
            let (key, call) = (at % 500, 10 * at);
            let _ = writeln!(
                text,
                r#"{{"client":1,"key":"{key}","op":"put","value":"{at}","ok":true,"call":{call},"ret":{}}}"#,
                call + 5
            );
        }
        let (updates, result) = judged(&text);
        assert!(matches!(result, Ok(JobUpdate::Judged(_))), "{result:?}");
        let keys: Vec<usize> = updates
            .iter()
            .map(|update| if let JobUpdate::Judging(at) = update { at.judged } else { panic!("{update:?}") })
            .collect();
        assert!(keys.len() > 3 && keys.is_sorted(), "{keys:?}");
    }

    #[test]
    fn what_is_no_history_is_refused_with_a_sentence() {
        let (_, result) = judged("{:process 0, :type :invoke, :f :enqueue, :value 1}");
        assert!(result.unwrap_err().ends_with("(with a value) and delete."));
    }

    #[test]
    fn a_history_that_needs_too_much_memory_is_left_to_the_command_line() {
        let line = |client: usize, op: &str, field: &str, length: usize, call: u32, ret: u32| {
            let text = "x".repeat(length);
            format!(
                r#"{{"client":{client},"key":"k","op":"{op}","{field}":"{text}","ok":true,"call":{call},"ret":{ret}}}"#
            )
        };
        // No subset of the even lengths adds up to the odd one, and the search has to try them all.
        let mut lines = vec![line(31, "append", "value", 1, 0, 1), line(31, "put", "value", 0, 10, 99)];
        lines.extend((1..=30).map(|n| line(n, "append", "value", 2 * n, 10, 99)));
        lines.push(line(31, "get", "out", 465, 100, 101));
        let result = check_history_within(1 << 20, &lines.join("\n"), None, &drop);
        let Ok(JobUpdate::Judged(judged)) = result else { panic!("{result:?}") };
        let reason = judged.reason.unwrap();
        assert!(reason.contains("MB of memory was not enough for a verdict."), "{reason}");
    }
}
