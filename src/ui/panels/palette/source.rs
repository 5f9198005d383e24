//! What the palette finds: the questions that fit the run, the acts that are offered, examples and panels.

use crate::i18n::{Said, say};
use crate::questions::{self, Asked, Meant};
use crate::ui::acts::{self, Do, Kind, On, Scene, Text};
use crate::ui::panels::{examples, search_panel};
use crate::ui::pieces::page_state::TABS;
use crate::ui::tank::Tank;

/// The most results shown.
const SHOWN_MAX: usize = 14;
/// The acts that are offered before anything is typed.
const OFFERED: [&str; 3] = ["crash-leader", "partition", "keys"];
/// The acts that make no sense from here, where time stands still and nothing is selected, and those that are found as panels.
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

/// Where a find leads.
#[derive(Clone, Copy, PartialEq)]
pub enum Goal {
    Ask(Asked),
    Act(&'static Do, On),
    Example(&'static str),
    Panel(usize),
    /// A question that is answered by searching all runs.
    Ever(usize),
}

/// Something that can be found.
#[derive(Clone, PartialEq)]
pub struct Find {
    pub goal: Goal,
    pub label: String,
    /// More words by which it is found.
    more: String,
    pub key: &'static str,
    /// Why it would do nothing now.
    pub why_not: Option<String>,
}

impl Find {
    fn new(goal: Goal, label: impl Into<String>, more: impl Into<String>) -> Find {
        Find { goal, label: label.into(), more: more.into(), key: "", why_not: None }
    }

    fn asks(tank: &Tank, asked: Asked) -> Find {
        Find::new(Goal::Ask(asked), tank.wording(asked).to_string(), "")
    }

    /// An act, if it is offered now.
    fn acts(scene: &Scene, act: &'static Do, on: On) -> Option<Find> {
        let look = act.look(scene, on)?;
        let hint = look.hint.map(String::from).unwrap_or_default();
        let label = match (act.label, on) {
            (Text::None, _) => act.in_the_list_of_keys(scene),
            (_, On::Server(server)) => {
                let label = look.label?.to_string();
                // Some name the server themselves.
                if label.ends_with(&server.to_string()) {
                    label
                } else {
                    say!("palette-act-on", act = label, server).into()
                }
            }
            // Some buttons have only a sign on them.
            _ => look.spoken.or(look.label)?.into(),
        };
        let more = format!("{hint} {} {}", act.name, act.command);
        Some(Find { key: act.key, why_not: look.why_not, ..Find::new(Goal::Act(act, on), label, more) })
    }

    /// What kind of thing it is, in a word.
    pub fn kind(&self) -> Said {
        let kind = match self.goal {
            Goal::Ask(Asked { question: questions::Question::Meaning(_), .. }) => "word",
            Goal::Ask(_) | Goal::Ever(_) => "question",
            Goal::Act(..) => "act",
            Goal::Example(_) => "example",
            Goal::Panel(_) => "panel",
        };
        say!("palette-kind", kind)
    }
}

/// What is found for what was typed; before that, what is asked most now.
pub fn finds(scene: &Scene, typed: &str) -> Vec<Find> {
    let tank = scene.tank;
    if typed.trim().is_empty() {
        let asked = tank.with(questions::now).into_iter().map(|question| Find::asks(tank, question.into()));
        let acts = acts::all().filter(|act| OFFERED.contains(&act.name));
        return asked.chain(acts.filter_map(|act| Find::acts(scene, act, On::All))).collect();
    }
    let mut all: Vec<Find> = Vec::new();
    let ids: Vec<_> = tank.with(|run| run.world().ids().collect());
    for act in acts::all().filter(|act| !LEFT_OUT.contains(&act.name)) {
        match act.on {
            Kind::All => all.extend(Find::acts(scene, act, On::All)),
            Kind::Server => {
                all.extend(ids.iter().filter_map(|id| Find::acts(scene, act, On::Server(*id))));
            }
            Kind::Message | Kind::Way => {}
        }
    }
    all.extend(examples::names().map(|name| {
        let (title, about) = (say!("panel-example", name), say!("panel-example-about", name));
        Find::new(Goal::Example(name), title, about)
    }));
    all.extend(TABS.iter().enumerate().map(|(at, name)| {
        Find::new(Goal::Panel(at), say!("page-tab", name = *name), say!("palette-kind", kind = "panel"))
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
    tank.with(|run| questions::find(run, typed, texts)).into_iter().take(SHOWN_MAX).map(found).collect()
}
