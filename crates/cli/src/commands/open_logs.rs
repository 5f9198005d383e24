//! `wavetank open`: reads the logs of real Raft systems, lists their key events, and checks Raft's
//! properties.

use crate::exit::{CliError, CliOutcome, CliResult, file_error};
use crate::formatting::{json_line, pluralise};
use crate::input_file::{InputFile, files_in};
use crate::interrupt;
use crate::progress::ProgressLine;
use crate::shared_arguments::value_parsers::parse_goal;
use crate::terminal::{StyledTerminalText, print_diagnostic, print_report};
use clap::Args;
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use wavetank_base::i18n::all;
use wavetank_check::goal::Goal;
use wavetank_interop::import::cluster_log::{ImportedClusterLog, ImportedLeader};
use wavetank_interop::import::view::{self, title};
use wavetank_interop::import::{
    ImportedKeyEvent, ImportedLogCheckResult, ImportedServerState, LogGoalSearchResult, LogPropertyVerdict,
    ParsedLogFile, StreamingLogImporter, final_states, find_goal, first_and_last_key_events,
    has_server_remarks, judge, merge_files, notes, nothing_read,
};

#[derive(Args)]
pub struct OpenLogsArgs {
    /// Files or folders of one or several servers, packed with gzip or not; `-` is standard input. `wavetank help foreign-files` lists the kinds
    #[arg(value_name = "FILE", required = true)]
    files: Vec<InputFile>,
    /// Print everything that was read, and the verdicts, as one line of JSON
    #[arg(long)]
    json: bool,
    /// Tell the whole story, however long it is, and why each property cannot be judged
    #[arg(long)]
    all: bool,
    /// Find the first moment at which this condition holds (`wavetank help goals`); exit with 1 if there is none, and 3 if the files cannot tell
    #[arg(long, value_name = "GOAL", value_parser = parse_goal)]
    goal: Option<Goal>,
}

/// How many key events are printed from the start, and from the end, without `--all`.
const PRINTED_EVENTS: usize = 30;

pub fn open(arguments: &OpenLogsArgs) -> CliResult {
    interrupt::enable_graceful_stop();
    let (readings, all_read) = read_all(&arguments.files)?;
    let cluster_logs = merge_files(readings);
    if let Some(why) = nothing_read(&cluster_logs) {
        print_excerpts(cluster_logs, arguments)?;
        return Err(CliError::Message(why.into()));
    }

    let opened = cluster_logs
        .into_iter()
        .map(|cluster_log| CheckedClusterLog::check(cluster_log, arguments.goal.as_ref()));
    let opened = opened.collect::<Result<Vec<_>, _>>()?;
    if arguments.json {
        print_report(&format_json(&opened))?;
    } else {
        format_text(&opened, arguments.all).print()?;
    }

    if !all_read {
        return Err(CliError::Message("not all files could be read, so the verdicts are incomplete.".into()));
    }

    let sought = || opened.iter().filter_map(|opened| opened.goal.as_ref());
    let limit = opened.iter().find_map(|opened| opened.account.limit());
    limit.iter().for_each(|limit| print_diagnostic(&format!("the verdicts are incomplete: {limit}.")));
    Ok(match arguments.goal {
        Some(_) if sought().any(|sought| sought.fact.is_some()) => CliOutcome::Success,
        Some(_) if limit.is_some() || sought().any(|sought| sought.undecided > 0) => CliOutcome::LimitReached,
        None if !opened.iter().any(CheckedClusterLog::is_faulty) => {
            limit.map_or(CliOutcome::Success, |_| CliOutcome::LimitReached)
        }
        _ => CliOutcome::Negative,
    })
}

/// Tells what happened in logs that allow no verdict. They have no JSON, and its stream stays empty.
fn print_excerpts(cluster_logs: Vec<ImportedClusterLog>, arguments: &OpenLogsArgs) -> Result<(), CliError> {
    for cluster_log in cluster_logs.into_iter().filter(has_server_remarks) {
        let story = CheckedClusterLog::check(cluster_log, None)?.format_story(arguments.all);
        let text = StyledTerminalText::plain(story);
        if arguments.json { text.eprint() } else { text.print()? }
    }
    Ok(())
}

/// Reads files and folders. The flag is `false` if a file named directly was unreadable; unreadable files in
/// a folder only cause a warning.
fn read_all(paths: &[InputFile]) -> Result<(Vec<ParsedLogFile>, bool), CliError> {
    let (mut readings, mut all_read) = (Vec::new(), true);
    for path in paths {
        let is_folder = path.is_dir();
        for file in if is_folder { files_in(path) } else { vec![Ok(path.clone())] } {
            match file.and_then(|file| read_in_chunks(&file)) {
                Ok(reading) => readings.push(reading),
                Err(CliError::Message(why)) if is_folder || paths.len() > 1 => {
                    print_diagnostic(&format!("left out {why}"));
                    all_read &= is_folder;
                }
                Err(fail) => return Err(fail),
            }
        }
    }
    Ok((readings, all_read))
}

/// Reads a file in pieces: some logs are larger than the memory.
fn read_in_chunks(path: &InputFile) -> Result<ParsedLogFile, CliError> {
    let mut reader = StreamingLogImporter::new(&name(path));
    let mut progress = ProgressLine::new();
    let mut read = 0_u64;
    path.read_chunks(|piece| {
        if interrupt::is_requested() {
            return Err(CliError::Interrupted(format!(
                "{}: stopped by Ctrl-C before the end of the file.",
                path.display()
            )));
        }
        read += piece.len() as u64;
        progress.show(|| format!("{}: {} MB read", path.display(), read / 1_000_000));
        reader.take(piece).map_err(|why| file_error(path, why))
    })?;
    reader.finish().map_err(|why| file_error(path, why))
}

/// Returns the whole path as the file's name, since servers' files often differ only in their folders.
fn name(path: &InputFile) -> String {
    if path.is_stdin() { "standard input".into() } else { path.display().to_string() }
}

/// The merged log of one cluster, with the results of checking it.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CheckedClusterLog {
    #[serde(flatten)]
    account: ImportedClusterLog,
    standings: Vec<ImportedServerState>,
    leaders: BTreeMap<u64, ImportedLeader>,
    judgements: Vec<ImportedLogCheckResult>,
    #[serde(skip_serializing_if = "Option::is_none")]
    goal: Option<LogGoalSearchResult>,
}

impl CheckedClusterLog {
    fn check(cluster_log: ImportedClusterLog, goal: Option<&Goal>) -> Result<CheckedClusterLog, CliError> {
        let (standings, leaders, judgements) =
            (final_states(&cluster_log), cluster_log.leaders(), judge(&cluster_log));
        let goal = goal.map(|goal| find_goal(&cluster_log, &judgements, goal)).transpose();
        let goal = goal.map_err(|why| CliError::Message(format!("{}: {why}", title(&cluster_log))))?;
        Ok(CheckedClusterLog { account: cluster_log, standings, leaders, judgements, goal })
    }

    /// Whether a property is violated, or a file damaged in a way that no crash explains.
    fn is_faulty(&self) -> bool {
        self.judgements.iter().any(|judgement| judgement.verdict == LogPropertyVerdict::Violated)
            || self.account.files.iter().flat_map(|file| &file.damage).any(|damage| !damage.usual)
    }
}

fn format_json(opened: &[CheckedClusterLog]) -> String {
    #[derive(Serialize)]
    struct OpenLogsResultJson<'a> {
        format: &'static str,
        version: u32,
        accounts: &'a [CheckedClusterLog],
    }
    let output = OpenLogsResultJson { format: "wavetank-open", version: 1, accounts: opened };
    json_line(&output)
}

fn format_text(opened: &[CheckedClusterLog], whole: bool) -> StyledTerminalText {
    let mut text = StyledTerminalText::default();
    for (at, cluster) in opened.iter().enumerate() {
        if at > 0 {
            text.push_str("\n");
        }
        text.append(cluster.format_text(whole));
    }
    text
}

impl CheckedClusterLog {
    /// Describes the files, the servers and the key events, and ends with a blank line.
    fn format_story(&self, whole: bool) -> String {
        let ImportedClusterLog { system, files, servers, .. } = &self.account;
        let mut text = format!("{}: {}.\n", title(&self.account), pluralise(servers.len() as u64, "server"));
        for file in files {
            // A file's problems are indented below its summary line.
            let indents = std::iter::once("  ").chain(std::iter::repeat("    "));
            text.extend(
                indents.zip(view::describe_file(file)).map(|(indent, line)| format!("{indent}{line}\n")),
            );
        }
        text.extend(notes(&self.account).into_iter().map(|note| format!("{note}\n")));

        // A generic log names servers, but no terms.
        if system.reports_terms() {
            text += "\nServers at the end of their files\n";
            self.standings.iter().for_each(|state| text += &self.describe_server(state));
        }

        text += "\nWhat happened\n";
        text + &self.describe_key_events(whole) + "\n"
    }

    fn format_text(&self, whole: bool) -> StyledTerminalText {
        let mut text = StyledTerminalText::plain(self.format_story(whole) + "Raft's properties\n");
        let (unknown, known): (Vec<_>, Vec<_>) =
            self.judgements.iter().partition(|judgement| judgement.verdict == LogPropertyVerdict::Unknown);
        for judgement in known {
            let outcome = if judgement.verdict == LogPropertyVerdict::Violated {
                CliOutcome::Negative
            } else {
                CliOutcome::Success
            };
            text.push_verdict(outcome, &self.describe_judgement(judgement));
        }
        text.push_str(&self.describe_undecided(&unknown, whole));

        if let Some(sought) = &self.goal {
            let names = view::goal_names(self.account.servers.iter().map(|server| &server.name));
            let _ = writeln!(text, "\nGoal\n  {names}\n  {}", sought.sentence(&self.account));
        }
        text
    }

    /// Describes the properties that cannot be judged in one line, or with `whole` in one for each reason.
    fn describe_undecided(&self, unknown: &[&ImportedLogCheckResult], whole: bool) -> String {
        let by_reason = Vec::from_iter(unknown.chunk_by(|one, next| one.sentence == next.sentence));
        if by_reason.len() > 1 && !whole {
            let (count, total) = (unknown.len(), self.judgements.len());
            return format!(
                "  {count} of {total} properties cannot be judged from these files; --all says why.\n"
            );
        }

        let describe = |same: &[&ImportedLogCheckResult]| {
            let names = all(same.iter().map(|judgement| judgement.question.name()));
            format!("  {names} cannot be judged: {}.\n", same[0].sentence)
        };
        by_reason.into_iter().map(describe).collect()
    }

    fn describe_server(&self, state: &ImportedServerState) -> String {
        let ImportedServerState { server, term, role, leader, vote, last, commit } = state;
        let name = |server: u32| self.account.name(server);
        let leads = *leader == Some(*server);
        let parts = [
            Some(if *term == 0 && role.is_none() {
                "no term in these files".into()
            } else {
                format!("term {term}")
            }),
            leads.then(|| "leader".into()),
            role.filter(|_| !leads).map(|role| format!("{role:?}").to_lowercase()),
            leader.filter(|_| !leads).map(|leader| format!("leader {}", name(leader))),
            vote.map(|vote| format!("voted for {}", if vote == *server { "itself" } else { name(vote) })),
            last.map(|last| format!("log up to {last}")),
            commit.map(|commit| format!("commitIndex {commit}")),
        ];
        format!("  {}: {}\n", name(*server), parts.into_iter().flatten().collect::<Vec<_>>().join(", "))
    }

    fn describe_key_events(&self, whole: bool) -> String {
        let (lines, left) =
            first_and_last_key_events(&self.account, if whole { usize::MAX } else { PRINTED_EVENTS });
        let (begin, end) = lines.split_at(if left > 0 { PRINTED_EVENTS } else { lines.len() });
        let start = self.account.facts.iter().find_map(|fact| fact.at_us).unwrap_or(0);
        let line = |line: &ImportedKeyEvent| {
            let fact = &self.account.facts[line.fact];
            let time = fact
                .at_us
                .map_or(String::new(), |at| format!("{:.3} s", at.saturating_sub(start) as f64 / 1e6));
            format!("  {time:>12}  {} ({})\n", line.sentence, self.account.place(fact))
        };

        let mut text: String = begin.iter().map(line).collect();
        if left > 0 {
            let _ = writeln!(text, "  … {}; --all shows them", pluralise(left as u64, "more line"));
            text.extend(end.iter().map(line));
        }
        if lines.is_empty() { "  nothing that these files tell\n".into() } else { text }
    }

    fn describe_judgement(&self, judgement: &ImportedLogCheckResult) -> String {
        let ImportedLogCheckResult { question, verdict, sentence, facts } = judgement;
        let name = question.name();
        match verdict {
            LogPropertyVerdict::Held | LogPropertyVerdict::Unknown => {
                format!("  {name} held ({sentence}).\n")
            }
            LogPropertyVerdict::Violated => {
                let place =
                    |fact: &usize| format!("    - {}\n", self.account.place(&self.account.facts[*fact]));
                format!("  {name} was violated. {sentence}\n{}", facts.iter().map(place).collect::<String>())
            }
        }
    }
}
