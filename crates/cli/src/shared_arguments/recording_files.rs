//! The arguments with which commands read and write recordings.

use super::value_parsers::parse_time_us;
use crate::exit::{CliError, file_error};
use crate::input_file::InputFile;
use crate::output_file::{OutputFile, print_beside};
use crate::terminal::{StyledTerminalText, print_diagnostic};
use clap::Args;
use std::path::Path;
use wavetank_explain::sentences;
use wavetank_fuzz::rule_needs::RuleNeed;
use wavetank_raft::{Rule, Rules};
use wavetank_sim::Action;
use wavetank_timeline::link::{LinkError, is_link};
use wavetank_timeline::saved_run_list::runs_in;
use wavetank_timeline::{
    BranchData, DOCUMENT, DocumentError, FORMAT, Recording, RecordingError, RunDocument, RunTimestamp,
    SEMANTICS, TEXT_MAX,
};

/// The arguments that name a recording and change how it is replayed.
#[derive(Args)]
pub struct RecordingReplayOptions {
    /// The run: a file saved on the page, a recording, or a link; `-` is standard input
    #[arg(value_name = "FILE")]
    pub file: InputFile,
    /// Run until this time, such as 10s, 1500ms or 2m [default: the end of the recording]
    #[arg(long, value_name = "TIME", value_parser = parse_time_us)]
    until: Option<u64>,
    /// Turn this rule off for the whole run (`wavetank rules` lists them); can be repeated
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    off: Vec<Rule>,
    /// Turn this rule on for the whole run; can be repeated
    #[arg(long, value_name = "RULE", value_delimiter = ',')]
    on: Vec<Rule>,
    /// Restrict the run to Figure 2 of the paper, with one entry per AppendEntries
    #[arg(long)]
    paper: bool,
}

impl RecordingReplayOptions {
    /// Reads the recording, and applies `--on`, `--off`, `--paper` and `--until`.
    pub fn read_recording(&self) -> Result<Recording, CliError> {
        self.apply(read_recording(&self.file)?)
    }

    /// Applies `--on`, `--off`, `--paper` and `--until`.
    pub fn apply(&self, mut recording: Recording) -> Result<Recording, CliError> {
        self.change_rules(&mut recording)?;
        if self.paper {
            restrict_to_paper(&mut recording);
        }
        if let Some(at_us) = self.until {
            recording.end = RunTimestamp { at_us, k: u32::MAX };
            recording.actions.retain(|stamped| stamped.when <= recording.end);
        }
        recording.check().map_err(|why| file_error(&self.file, describe_recording_error(&why)))?;
        Ok(recording)
    }

    /// Warns of each rule in `--on` or `--off` whose extension is off throughout the run.
    pub fn warn_of_unused_rules(&self, recording: &Recording) {
        let later = recording.actions.iter().filter_map(|stamped| match &stamped.action {
            Action::SetOptions { options } => Some(&**options),
            _ => None,
        });
        for rule in self.on.iter().chain(&self.off) {
            let Some(RuleNeed::Extension(option)) = RuleNeed::of(*rule) else { continue };
            let mut all = later.clone().chain([&recording.setup.options]).flat_map(serde_json::to_value);
            if all.all(|options| options[option] != true) {
                print_diagnostic(&format!(
                    "the rule {rule} plays no part in this run, since the option {option} is off. The command `option {option} on` turns it on."
                ));
            }
        }
    }

    /// Applies `--on` and `--off` to the setup, and to every action that switches rules.
    fn change_rules(&self, recording: &mut Recording) -> Result<(), CliError> {
        if let Some(rule) = self.off.iter().find(|rule| self.on.contains(rule)) {
            return Err(CliError::Message(format!(
                "‘{rule}’ can't be both on and off. Remove --on or --off."
            )));
        }

        let changed = |rules: Rules| {
            let off = self.off.iter().fold(rules, |rules, &rule| rules.set(rule, false));
            self.on.iter().fold(off, |rules, &rule| rules.set(rule, true))
        };
        recording.setup.rules_off = changed(recording.setup.rules_off);
        for stamped in &mut recording.actions {
            if let Action::SetRules { off } = &mut stamped.action {
                *off = changed(*off);
            }
        }
        Ok(())
    }
}

/// Restricts the protocol to Figure 2, keeping timings, network, disks and clients. Actions that need an
/// extension are refused during the replay, as the trace shows.
fn restrict_to_paper(recording: &mut Recording) {
    let setup = &mut recording.setup;
    setup.options = setup.options.clone().restricted_to_paper();
    for stamped in &mut recording.actions {
        if let Action::SetOptions { options } = &mut stamped.action {
            **options = (**options).clone().restricted_to_paper();
        }
    }
}

/// Reads a recording from a file or a shared link. Of a document with several branches, returns the current
/// one.
pub fn read_recording(path: &InputFile) -> Result<Recording, CliError> {
    let link = path.to_str().filter(|text| is_link(text) && !path.exists());
    let (name, text) = match link {
        // A link is too long to quote in an error message.
        Some(link) => (Path::new("the link"), link.to_owned()),
        None => (&**path, path.read_text(TEXT_MAX as u64)?),
    };
    parse_recording(name, &text)
}

/// Parses the text of a recording, a document or a link. Errors begin with `name`.
pub fn parse_recording(name: &Path, text: &str) -> Result<Recording, CliError> {
    if let runs @ 2.. = runs_in(text).len() {
        let advice = "Save one line as a file of its own, or add the whole file on the page under Runs.";
        return Err(file_error(name, format!("this file holds {runs} runs, one on each line. {advice}")));
    }

    let document =
        RunDocument::from_text(text).map_err(|why| file_error(name, describe_document_error(&why)))?;
    let branch = document.branches.into_iter().nth(document.current as usize);
    let branch = branch.ok_or_else(|| file_error(name, "it doesn't contain a branch."))?;
    warn_of_older_semantics(name, &branch)?;
    Ok(branch.recording)
}

/// Warns on standard error if a recording made under older semantics may replay differently.
fn warn_of_older_semantics(name: &Path, branch: &BranchData) -> Result<(), CliError> {
    let made_by = branch.recording.semantics;
    if made_by < SEMANTICS {
        let status =
            branch.replay_status().map_err(|why| file_error(name, describe_recording_error(&why)))?;
        if let Some(sentence) = sentences::describe_replay_status(status, made_by) {
            print_diagnostic(&format!("{}: {sentence}", name.display()));
        }
    }
    Ok(())
}

/// Words a document's error, with advice for users of the command line.
fn describe_document_error(why: &DocumentError) -> String {
    match why {
        DocumentError::Newer(version) | DocumentError::Link(LinkError::Newer(version)) => format!(
            "the run has version {version}, but this wavetank reads only up to version {DOCUMENT}. Use the version that \
             saved it, or a later one."
        ),
        DocumentError::Recording(why) => describe_recording_error(why),
        DocumentError::Branch(number, why) => format!("branch {number}: {}", describe_recording_error(why)),
        why => why.to_string(),
    }
}

/// Words a recording's error, with advice for users of the command line.
pub fn describe_recording_error(why: &RecordingError) -> String {
    match why {
        RecordingError::Newer(format) => format!(
            "the recording has format {format}, but this wavetank reads only up to format {FORMAT}. Use the version that \
             made it, or a later one."
        ),
        RecordingError::NewerMeaning(semantics) => format!(
            "the recording was made by a later version, which simulates differently (semantics {semantics}; this \
             wavetank has {SEMANTICS}). Use the version that made it, or a later one."
        ),
        why => why.to_string(),
    }
}

/// The form in which a command writes a run.
#[derive(Args, Clone, Copy, Default)]
pub struct SaveRecordingArgs {
    /// Write the run as a document with digests, by which a later version can tell whether it replays the same
    #[arg(long)]
    digests: bool,
}

impl SaveRecordingArgs {
    /// Prints the report. Saves `recording`, if any, when `out` is given.
    pub fn print_and_save(
        self,
        words: &StyledTerminalText,
        recording: Option<&Recording>,
        out: Option<&OutputFile>,
    ) -> Result<(), CliError> {
        print_beside(words, out)?;
        out.zip(recording).map_or(Ok(()), |(path, recording)| self.save(recording, path))
    }

    pub fn save(self, recording: &Recording, path: &OutputFile) -> Result<(), CliError> {
        let text = match self.digests {
            true => RunDocument::with_digests(recording).map_err(|why| file_error(path, why))?.to_json(),
            false => recording.to_json(),
        };
        path.write_text(&if path.is_stdout() { text + "\n" } else { text })
    }
}
