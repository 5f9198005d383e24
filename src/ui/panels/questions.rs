//! Lists questions about the selected item, and shows an answer with its supporting events and follow-up
//! questions.

mod source;

pub use source::{Told, tell};

use crate::i18n::{Arg, say};
use crate::questions::{Answer, Asked, Question};
use crate::raft::ServerId;
use crate::timeline::Target;
use crate::ui::browser::hooks::clone;
use crate::ui::panels::examples;
use crate::ui::panels::feed::decisions;
use crate::ui::picture::figure;
use crate::ui::pieces::button::button;
use crate::ui::pieces::notices::report;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::pieces::times::unbroken;
use crate::ui::state::context::{use_tank, use_view_of};
use crate::ui::state::tank::{Selected, Tank};
use source::Given;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct QuestionsProps {
    /// The questions, most common first.
    pub asked: Vec<Asked>,
}

/// Questions, each a button that leads to its answer.
#[component]
pub fn Questions(props: &QuestionsProps) -> Html {
    let tank = use_tank();
    let labels = use_view_of(tank.clone(), props.asked.clone(), |tank, asked| {
        asked.iter().map(|asked| tank.wording(*asked).to_string()).collect::<Vec<_>>()
    });
    html! {
        <ul class="questions plain" aria-label={say!("ask-list").to_string()}>
            { for props.asked.iter().zip(labels.iter()).enumerate().map(|(n, (asked, label))| {
                let (tank, asked) = (tank.clone(), *asked);
                let onclick = move |_: MouseEvent| tank.select(Some(Selected::Question(asked)));
                html! { <li key={n}><button type="button" class="question" data-ask={asked.question.name()} {onclick}>{ label }</button></li> }
            }) }
        </ul>
    }
}

/// Draws a list of questions about the run's current state.
pub fn list(questions: impl IntoIterator<Item = Question>) -> Html {
    let asked: Vec<Asked> = questions.into_iter().map(Asked::from).collect();
    html! { <Questions {asked} /> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct ServerProps {
    pub id: ServerId,
}

/// Lists the questions about a server. Recomputed when its role, term or leader changes, not in every frame.
#[component]
pub fn ServerQuestions(props: &ServerProps) -> Html {
    let tank = use_tank();
    let standing = use_view_of(tank.clone(), props.id, |tank, id| source::standing(tank, *id));
    let asked = use_memo((props.id, standing), |(id, _)| source::about(&tank, *id));
    html! { <Questions asked={(*asked).clone()} /> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct AnswerProps {
    pub asked: Asked,
}

/// Draws an answer's text, and cites the deciding rule or line of Figure 2.
pub fn answered(answer: &Answer) -> Html {
    html! {
        <div class="answer">
            <p class="answer-text">{ unbroken(&answer.text) }</p>
            if !answer.points.is_empty() { <ul>{ for answer.points.iter().map(|point| html! { <li>{ unbroken(point) }</li> }) }</ul> }
            if let Some(line) = answer.line {
                <p class="answer-line" data-line={line.name()}>{ line.said() }{ say!("full-stop") }</p>
            } else if let Some(rule) = answer.rule {
                <p class="answer-line" title={say!("page-help-sources").to_string()}>{ say!("ask-rule", rule = rule.title(), section = rule.section()).into_html() }</p>
            }
        </div>
    }
}

/// The answer to a question.
#[component]
pub fn AnswerDetails(props: &AnswerProps) -> Html {
    let tank = use_tank();
    let asked = props.asked;
    let again = use_state(|| 0_u32);
    let given = use_memo((asked, *again), |(asked, _)| source::given(&tank, *asked));
    let passed = use_view_of(tank.clone(), given.events, |tank, events| source::events(tank) != *events);

    let trail = use_mut_ref(Vec::<Asked>::new);
    let back = follow(&mut trail.borrow_mut(), asked);
    let answer = &given.answer;
    let off = answer.rule.is_some_and(|rule| !tank.rules().is_on(rule));
    let select = |asked: Asked| clone!([tank], move || tank.select(Some(Selected::Question(asked))));
    let renew = clone!([again], move || again.set(*again + 1));

    html! {
        <>
            <div role="status">{ answered(answer) }</div>
            <div class="answer-figure">{ for answer.events.first().and_then(|event| figure::draw_decision(&tank, *event)) }</div>
            if off { <p class="warning">{ say!("ask-rule-off").into_html() }</p> }
            { for answer.run.as_ref().map(|shown| run_button(&tank, asked, shown)) }
            { for answer.example.map(|name| example_button(&tank, name)) }
            if !given.shown.is_empty() { <h3>{ say!("ask-show").into_html() }</h3>{ events(&tank, &given.shown) } }
            if !answer.then.is_empty() {
                <h3>{ say!("ask-then").into_html() }</h3>
                <Questions asked={answer.then.clone()} />
            }
            { for decided(&tank, &given) }
            <p class="answer-foot">
                if let Some(back) = back { { button("question-back", say!("ask-back"), "small", select(back)) } }
                <span>{ say!("ask-as-of", at = Arg::Moment(given.at_us)).into_html() }</span>
                if *passed { { button("ask-again", say!("ask-again"), "small", renew) } }
            </p>
        </>
    }
}

/// Records `asked` in the navigation history, and returns the previous question, if any.
fn follow(trail: &mut Vec<Asked>, asked: Asked) -> Option<Asked> {
    match trail.iter().position(|before| *before == asked) {
        Some(at) => trail.truncate(at + 1),
        None => trail.push(asked),
    }
    trail.len().checked_sub(2).map(|at| trail[at])
}

/// Draws a list of events. Clicking one seeks to just after it.
pub fn events(tank: &Tank, shown: &[Told]) -> Html {
    html! {
        <ol class="plain answer-events">
            { for shown.iter().map(|(id, at_us, text)| {
                let (tank, to) = (tank.clone(), Target::Events(id.0 + 1));
                let onclick = move |_: MouseEvent| tank.seek(to);
                html! {
                    <li key={id.0}><button type="button" class="question" data-event={id.0.to_string()} {onclick} title={say!("ask-show-hint").to_string()}>
                        <span class="feed-time">{ Arg::Moment(*at_us).to_string() }</span>{ " " }{ unbroken(text) }{ say!("full-stop") }
                    </button></li>
                }
            }) }
        </ol>
    }
}

/// Draws the rule decisions of the answer's main supporting event.
fn decided(tank: &Tank, given: &Given) -> Option<Html> {
    let id = *given.answer.events.first()?;
    let event = tank.event(id).filter(|event| !event.guards.is_empty())?;
    Some(html! { <><h3>{ say!("ask-decisions").into_html() }</h3>{ decisions(&event) }</> })
}

/// Draws a button that opens an answer's hypothetical run as a new branch.
fn run_button(tank: &Tank, asked: Asked, shown: &crate::questions::Shown) -> Html {
    let onclick = clone!([tank, shown], move |_: MouseEvent| {
        let title = tank.wording(asked).to_string();
        let shown = shown.clone();
        report(&tank, tank.present(shown.recording, title, shown.marks, shown.from));
    });
    html! { <p><button type="button" class="button primary" data-do="show-run" {onclick} title={say!("ask-run-hint").to_string()}>{ say!("ask-run").into_html() }</button></p> }
}

/// Draws a button that opens an example.
fn example_button(tank: &Tank, name: &'static str) -> Html {
    let tank = tank.clone();
    let onclick = move |_: MouseEvent| examples::show(&tank, name, 0);
    let title = say!("panel-example", name);
    html! { <p><button type="button" class="question" data-do="show-example" {onclick}>{ say!("ask-example", title).into_html() }</button></p> }
}
