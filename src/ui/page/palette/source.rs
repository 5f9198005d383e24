//! Collects and orders the palette's results: questions about the run, commands, lessons, examples and
//! panels.

use super::corpus::{CorpusEntry, SearchCorpus};
use crate::i18n::{Said, say};
use crate::questions::{self, Asked, Meant};
use crate::ui::acts::{self, Do, Kind, On, Scene, Text};
use crate::ui::panels::{examples, search_panel};
use crate::ui::state::setup::screen::LessonLink;
use crate::ui::state::sidebar_tab::SidebarTab;
use crate::ui::state::tank::Tank;

/// The most results shown.
const SHOWN_MAX: usize = 14;
/// The most results from the corpus.
const CORPUS_MAX: usize = 5;
/// From this many words on, a query is a sentence. Two Chinese characters count as a word.
const SENTENCE_MIN: usize = 4;
/// The commands suggested before anything is typed.
const OFFERED: [&str; 3] = ["crash-leader", "partition", "keys"];
/// Commands that the palette omits: they make no sense from a dialog, or duplicate a panel's result.
const LEFT_OUT: [&str; 11] = [
    "palette",
    "close",
    "cut",
    "next-message",
    "previous-message",
    "play",
    "step",
    "back",
    "show-examples",
    "show-rules",
    "show-search",
];

/// What choosing a result opens or runs.
#[derive(Clone, PartialEq)]
pub enum Goal {
    Ask(Asked),
    Act(&'static Do, On),
    Example(&'static str),
    Lesson(LessonLink),
    Panel(SidebarTab),
    /// A question that is answered by searching all runs.
    Ever(usize),
}

/// One result in the palette's list.
#[derive(Clone, PartialEq)]
pub struct Find {
    pub goal: Goal,
    pub label: String,
    /// For a lesson's step, its number and the lesson's title.
    pub place: Option<String>,
    /// Additional search keywords.
    more: String,
    pub key: &'static str,
    /// Why the command is unavailable now.
    pub why_not: Option<String>,
}

impl Find {
    fn new(goal: Goal, label: impl Into<String>, more: impl Into<String>) -> Find {
        Find { goal, label: label.into(), place: None, more: more.into(), key: "", why_not: None }
    }

    fn asks(tank: &Tank, asked: Asked) -> Find {
        let keywords = match asked.question {
            questions::Question::Meaning(term) => say!("term-keywords", term),
            question => say!("ask-keywords", question = question.name()),
        };
        Find::new(Goal::Ask(asked), tank.wording(asked).to_string(), keywords)
    }

    fn from_entry(entry: &CorpusEntry) -> Find {
        match entry.clone() {
            CorpusEntry::Example(name) => {
                Find::new(Goal::Example(name), say!("panel-example", name), say!("panel-example-about", name))
            }
            CorpusEntry::Step { lesson, title, step, label } => {
                let goal = Goal::Lesson(LessonLink { name: lesson, step, hash: String::new() });
                let place = (step > 1).then(|| say!("palette-step", step, title).into());
                Find { place, ..Find::new(goal, label, "") }
            }
        }
    }

    /// Builds the result for a command, unless the command is hidden.
    fn acts(context: &Scene, act: &'static Do, on: On) -> Option<Find> {
        let look = act.look(context, on)?;
        let hint = look.hint.map(String::from).unwrap_or_default();
        let label = match (act.label, on) {
            (Text::None, _) => act.in_the_list_of_keys(context),
            (_, On::Server(server)) => {
                let label = look.label?.to_string();
                // Some labels already name the server.
                if label.ends_with(&server.to_string()) {
                    label
                } else {
                    say!("palette-act-on", act = label, server).into()
                }
            }
            // Prefer the screen reader's label, since some buttons show only a symbol.
            _ => look.spoken.or(look.label)?.into(),
        };
        let more = format!("{hint} {} {}", act.name, act.command);
        Some(Find { key: act.key, why_not: look.why_not, ..Find::new(Goal::Act(act, on), label, more) })
    }

    /// Returns the label of the result's category.
    pub fn kind(&self) -> Said {
        let kind = match self.goal {
            Goal::Ask(Asked { question: questions::Question::Meaning(_), .. }) => "word",
            Goal::Ask(_) | Goal::Ever(_) => "question",
            Goal::Act(..) => "act",
            Goal::Example(_) => "example",
            Goal::Lesson(_) => "lesson",
            Goal::Panel(_) => "panel",
        };
        say!("palette-kind", kind)
    }
}

/// Returns the results for a query, or suggestions for the current state if it is empty.
pub fn finds(context: &Scene, corpus: &SearchCorpus, typed: &str) -> Vec<Find> {
    let tank = context.tank;
    if typed.trim().is_empty() {
        let asked = tank.with(questions::now).into_iter().map(|question| Find::asks(tank, question.into()));
        let acts = acts::all().filter(|act| OFFERED.contains(&act.name));
        return asked.chain(acts.filter_map(|act| Find::acts(context, act, On::All))).collect();
    }

    let mut all: Vec<Find> = Vec::new();
    let ids: Vec<_> = tank.with(|run| run.world().ids().collect());
    for act in acts::all().filter(|act| !LEFT_OUT.contains(&act.name)) {
        match act.on {
            Kind::All => all.extend(Find::acts(context, act, On::All)),
            Kind::Server => {
                all.extend(ids.iter().filter_map(|id| Find::acts(context, act, On::Server(*id))));
            }
            Kind::Message | Kind::Way => {}
        }
    }

    all.extend(examples::names().map(|name| Find::from_entry(&CorpusEntry::Example(name))));
    all.extend(SidebarTab::all().map(|tab| {
        Find::new(Goal::Panel(tab), say!("page-tab", name = tab.name()), say!("palette-kind", kind = "panel"))
    }));
    all.extend(
        search_panel::goals()
            .enumerate()
            .map(|(at, label)| Find::new(Goal::Ever(at), label, say!("palette-ever"))),
    );

    let texts = all.iter().map(|find| format!("{} | {}", find.label, find.more));
    let found = |meant| match meant {
        Meant::Question(asked) => Find::asks(tank, asked),
        Meant::Other(at) => all[at].clone(),
    };
    let meant = tank.with(|run| questions::find(run, typed, texts));
    merge(meant.into_iter().take(SHOWN_MAX).map(found).collect(), corpus, typed)
}

/// Inserts the corpus's results after those that match well.
fn merge(mut found: Vec<Find>, corpus: &SearchCorpus, typed: &str) -> Vec<Find> {
    let is_about_the_run =
        typed.as_bytes().windows(2).any(|pair| matches!(pair, [b's' | b'S', b'1'..=b'9'] | [_, b'=']));
    let words = typed.split_whitespace().count() + typed.chars().filter(|it| !it.is_ascii()).count() / 2;
    // A sentence often matches one question for each server, which would bury the lessons.
    let most = if is_about_the_run || words < SENTENCE_MIN { SHOWN_MAX - CORPUS_MAX } else { 1 };
    let matches_well = |find: &&Find| {
        is_about_the_run || corpus.thesaurus.covers(&format!("{} {}", find.label, find.more), typed)
    };

    let rest = found.split_off(found.iter().take(most).take_while(matches_well).count());
    for find in corpus.search(typed).take(CORPUS_MAX).map(Find::from_entry).chain(rest) {
        if found.len() < SHOWN_MAX && found.iter().all(|other| other.goal != find.goal) {
            found.push(find);
        }
    }
    found
}
