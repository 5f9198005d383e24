//! Collects samples of what a server under test prints, which the page shows after a pass.

use super::transcript::describe_step;
use crate::cluster::guest_host::GuestHost;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::transcript_step::FailureTranscriptStep;
use crate::verdict_text::say;
use wavetank_base::i18n::LocalizedText;

/// How many different outputs of passed tests are shown. One more is kept, which tells that some are missing.
pub const PRINT_SAMPLES_SHOWN: usize = 100;

/// Returns what the program printed before its first answer, as a step.
pub fn describe_top_level(printed: String) -> Option<FailureTranscriptStep> {
    if printed.is_empty() {
        return None;
    }
    Some(FailureTranscriptStep { input: say!("verdict-input-program").into(), printed, outcome: Vec::new() })
}

/// Whether this output belongs among the samples. Repeats would crowd out a print that is rarely reached.
fn is_wanted(samples: &[FailureTranscriptStep], printed: &str) -> bool {
    samples.len() <= PRINT_SAMPLES_SHOWN && samples.iter().all(|sample| sample.printed != printed)
}

/// Adds the steps with new output, while there is room.
pub fn add_samples(samples: &mut Vec<FailureTranscriptStep>, more: Vec<FailureTranscriptStep>) {
    for step in more {
        if is_wanted(samples, &step.printed) {
            samples.push(step);
        }
    }
}

/// Returns the first steps of a run that printed something new.
pub fn sample_prints(trial: &GuestTestRun, test: &LocalizedText) -> Vec<FailureTranscriptStep> {
    let mut samples = Vec::from_iter(describe_top_level(trial.host().hello.printed.clone()));
    let (steps, naming) = {
        let host = trial.host();
        (host.list_steps(), host.hello.naming)
    };

    for nth in (0..steps.len()).filter(|nth| steps[*nth].has_printed) {
        if is_wanted(&samples, &trial.host().steps.get(nth).printed) {
            let step = describe_step(trial, nth, true, &naming);
            let input = say!("verdict-input-in-test", test = test.clone(), input = step.input).into();
            samples.push(FailureTranscriptStep { input, printed: step.printed, outcome: Vec::new() });
        }
    }
    samples
}
