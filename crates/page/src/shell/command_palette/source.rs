//! Collects and orders the palette's results: questions about the run, commands, lessons, examples and
//! panels.

use super::drawer_index::list_places;
use super::lesson_and_example_index::{PalettePassageSource, PaletteSearchCorpus};
use crate::commands::{
    self, CommandButtonLocation, CommandContext, CommandLabelSource, CommandTarget, CommandTargetKind,
    PageCommand,
};
use crate::panels::{examples, search_panel};
use crate::state::drawer::DrawerPlace;
use crate::state::run_store::RunStore;
use crate::state::setup::screen_route::{LessonLink, ScreenRoute};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::why_questions::{self, QuestionAtEvent, QuestionSearchMatch};
use wavetank_sim::sites::parse_site_letter;

/// The most results shown.
const SHOWN_MAX: usize = 14;
/// The most results from the corpus.
const CORPUS_MAX: usize = 5;
/// From this many words on, a query is a sentence. Two Chinese characters count as a word.
const SENTENCE_MIN: usize = 4;
/// The commands suggested before anything is typed.
const OFFERED: [&str; 3] = ["crash-leader", "cut-off-leader", "keys"];
/// Commands that the palette omits: they make no sense from a dialog, or duplicate a panel's result.
const LEFT_OUT: [&str; 9] =
    ["palette", "close-panel", "cut", "next-message", "previous-message", "play", "step", "back", "members"];

/// What choosing a result opens or runs.
#[derive(Clone, PartialEq)]
pub enum CommandPaletteTarget {
    Question(QuestionAtEvent),
    Command(&'static PageCommand, CommandTarget),
    Example(&'static str),
    Lesson(LessonLink),
    /// The anchor of a section of the summary.
    Summary(String),
    Drawer(DrawerPlace),
    Legend,
    /// A question that is answered by searching all runs.
    Search(usize),
}

/// One result in the palette's list.
#[derive(Clone, PartialEq)]
pub struct CommandPaletteResult {
    pub target: CommandPaletteTarget,
    pub label: String,
    /// For a lesson's step, its number and the lesson's title.
    pub lesson_location: Option<String>,
    /// Additional search keywords.
    keywords: String,
    pub key: &'static str,
    /// Why the command is unavailable now.
    pub why_not: Option<String>,
}

impl CommandPaletteResult {
    fn new(
        goal: CommandPaletteTarget,
        label: impl Into<String>,
        more: impl Into<String>,
    ) -> CommandPaletteResult {
        CommandPaletteResult {
            target: goal,
            label: label.into(),
            lesson_location: None,
            keywords: more.into(),
            key: "",
            why_not: None,
        }
    }

    fn from_question(run_store: &RunStore, asked: QuestionAtEvent) -> CommandPaletteResult {
        let keywords = match asked.question {
            why_questions::RunQuestion::Meaning(term) => say!("term-keywords", term),
            question => say!("ask-keywords", question = question.name()),
        };
        CommandPaletteResult::new(
            CommandPaletteTarget::Question(asked),
            run_store.question_text(asked).to_string(),
            keywords,
        )
    }

    fn from_entry(entry: &PalettePassageSource) -> CommandPaletteResult {
        match entry.clone() {
            PalettePassageSource::Example(name) => CommandPaletteResult::new(
                CommandPaletteTarget::Example(name),
                say!("panel-example", name),
                say!("panel-example-about", name),
            ),
            PalettePassageSource::Summary { anchor, title } => {
                CommandPaletteResult::new(CommandPaletteTarget::Summary(anchor), title, "")
            }
            PalettePassageSource::Step { lesson, title, step, position, label } => {
                let goal =
                    CommandPaletteTarget::Lesson(LessonLink { name: lesson, step, hash: String::new() });
                let place = (step > 1).then(|| say!("palette-step", step = position, title).into());
                CommandPaletteResult { lesson_location: place, ..CommandPaletteResult::new(goal, label, "") }
            }
        }
    }

    /// Builds the result for a command, unless the command is hidden.
    fn from_command(
        context: &CommandContext,
        act: &'static PageCommand,
        on: CommandTarget,
    ) -> Option<CommandPaletteResult> {
        let look = act.button_state(context, on)?;
        let hint = look.hint.map(String::from).unwrap_or_default();
        let label = match (act.label, on) {
            (CommandLabelSource::None, _) => act.key_description(context),
            (_, CommandTarget::Server(server)) => {
                let label = look.label?.to_string();
                // Some labels already name the server.
                if label.ends_with(&server.to_string()) {
                    label
                } else {
                    say!("palette-act-on", act = label, server).into()
                }
            }
            // Prefer the screen reader's label, since some buttons show only a symbol.
            _ => look.aria_label.or(look.label)?.into(),
        };
        let more = format!("{hint} {} {}", act.name, act.console_command);
        Some(CommandPaletteResult {
            key: act.key,
            why_not: look.why_not,
            ..CommandPaletteResult::new(CommandPaletteTarget::Command(act, on), label, more)
        })
    }

    /// Returns the label of the result's category.
    pub fn category_label(&self) -> LocalizedText {
        let kind = match self.target {
            CommandPaletteTarget::Question(QuestionAtEvent {
                question: why_questions::RunQuestion::Meaning(_),
                ..
            }) => "word",
            CommandPaletteTarget::Question(_) | CommandPaletteTarget::Search(_) => "question",
            CommandPaletteTarget::Command(..) => "act",
            CommandPaletteTarget::Example(_) => "example",
            CommandPaletteTarget::Lesson(_) => "lesson",
            CommandPaletteTarget::Summary(_) => "summary",
            CommandPaletteTarget::Drawer(place) => return say!("page-tab", name = place.tab.name()),
            CommandPaletteTarget::Legend => "panel",
        };
        say!("palette-kind", kind)
    }
}

/// Whether a user on this screen asks about Raft rather than about a run.
pub fn is_about_course(screen: &ScreenRoute) -> bool {
    matches!(screen, ScreenRoute::Course | ScreenRoute::Reading(_) | ScreenRoute::Summary)
}

/// Returns the results for a query, or suggestions for the current state if it is empty.
pub fn find_results(
    context: &CommandContext,
    corpus: &PaletteSearchCorpus,
    typed: &str,
) -> Vec<CommandPaletteResult> {
    let run_store = context.run_store;
    if typed.trim().is_empty() {
        if is_about_course(&context.page.screen) {
            return corpus.common_questions.iter().map(CommandPaletteResult::from_entry).collect();
        }
        let asked = run_store
            .with_run(why_questions::now)
            .into_iter()
            .map(|question| CommandPaletteResult::from_question(run_store, question.into()));
        let acts = commands::all().filter(|act| OFFERED.contains(&act.name));
        return asked
            .chain(
                acts.filter_map(|act| CommandPaletteResult::from_command(context, act, CommandTarget::All)),
            )
            .collect();
    }

    let mut all: Vec<CommandPaletteResult> = Vec::new();
    let ids: Vec<_> = run_store.with_run(|run| run.world().ids().collect());
    // The ranking ignores single letters, and would put site A first for "crash site B".
    let named = typed
        .rsplit(|letter: char| !letter.is_ascii_alphabetic())
        .find(|word| !word.is_empty())
        .and_then(parse_site_letter);
    let site_count = run_store.sites().map_or(0, |sites| sites.groups().len());
    let sites = (0..site_count).filter(|site| named.is_none_or(|named| named == *site));
    let is_listed = |act: &&PageCommand| {
        !LEFT_OUT.contains(&act.name)
            && !matches!(act.location, CommandButtonLocation::Tab | CommandButtonLocation::Programs)
    };
    for act in commands::all().filter(is_listed) {
        match act.target_kind {
            CommandTargetKind::All => {
                all.extend(CommandPaletteResult::from_command(context, act, CommandTarget::All))
            }
            CommandTargetKind::Server => {
                all.extend(ids.iter().filter_map(|id| {
                    CommandPaletteResult::from_command(context, act, CommandTarget::Server(*id))
                }));
            }
            CommandTargetKind::Site => {
                all.extend(sites.clone().filter_map(|site| {
                    CommandPaletteResult::from_command(context, act, CommandTarget::Site(site))
                }));
            }
            CommandTargetKind::Message | CommandTargetKind::Link => {}
        }
    }

    all.extend(
        examples::names().map(|name| CommandPaletteResult::from_entry(&PalettePassageSource::Example(name))),
    );
    all.extend(list_places().into_iter().map(|(place, label, keywords)| {
        CommandPaletteResult::new(CommandPaletteTarget::Drawer(place), label, keywords)
    }));
    all.push(CommandPaletteResult::new(
        CommandPaletteTarget::Legend,
        say!("page-tab", name = "legend"),
        say!("page-help-legend"),
    ));
    all.extend(search_panel::goal_titles().enumerate().map(|(at, label)| {
        CommandPaletteResult::new(CommandPaletteTarget::Search(at), label, say!("palette-ever"))
    }));

    let texts = all.iter().map(|find| format!("{} | {}", find.label, find.keywords));
    let found = |meant| match meant {
        QuestionSearchMatch::Question(asked) => CommandPaletteResult::from_question(run_store, asked),
        QuestionSearchMatch::Other(at) => all[at].clone(),
    };
    let meant = run_store.with_run(|run| why_questions::find(run, typed, texts));
    merge_corpus_results(meant.into_iter().take(SHOWN_MAX).map(found).collect(), corpus, typed)
}

/// Inserts the corpus's results after those that match well.
fn merge_corpus_results(
    mut found: Vec<CommandPaletteResult>,
    corpus: &PaletteSearchCorpus,
    typed: &str,
) -> Vec<CommandPaletteResult> {
    let is_about_the_run =
        typed.as_bytes().windows(2).any(|pair| matches!(pair, [b's' | b'S', b'1'..=b'9'] | [_, b'=']));
    let words = typed.split_whitespace().count() + typed.chars().filter(|it| !it.is_ascii()).count() / 2;
    // A sentence often matches one question for each server, which would bury the lessons.
    let most = if is_about_the_run || words < SENTENCE_MIN { SHOWN_MAX - CORPUS_MAX } else { 1 };
    let matches_well = |find: &&CommandPaletteResult| {
        is_about_the_run
            || corpus.thesaurus.contains_all_terms(&format!("{} {}", find.label, find.keywords), typed)
    };

    let rest = found.split_off(found.iter().take(most).take_while(matches_well).count());
    for find in corpus.search(typed).take(CORPUS_MAX).map(CommandPaletteResult::from_entry).chain(rest) {
        if found.len() < SHOWN_MAX && found.iter().all(|other| other.target != find.target) {
            found.push(find);
        }
    }
    found
}
