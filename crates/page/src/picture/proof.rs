//! Draws why a later leader has a committed entry: both majorities, the witness's timeline, and the four links.

pub mod source;
mod timelines;
mod view_model;

pub use view_model::{ProofView, find_named_link};

use std::rc::Rc;
use view_model::LINKS;
use wavetank_base::i18n::say;
use wavetank_explain::why_questions::proof::LinkState;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ProofDrawingProps {
    pub view: Rc<ProofView>,
}

#[component]
pub fn ProofDrawing(ProofDrawingProps { view }: &ProofDrawingProps) -> Html {
    html! {
        <section class="proof" aria-label={say!("proof-title").to_string()}>
            <div class="proof-parts">
                { timelines::draw(view) }
                { draw_links(view) }
                <p class="proof-outcome" role="status">{ view.describe_outcome().to_string() }</p>
            </div>
        </section>
    }
}

/// Draws only the chain.
pub fn draw_links(view: &ProofView) -> Html {
    let links = LINKS.into_iter().zip(view.proof.links());
    html! { <ol class="proof-links">{ for links.map(|(link, state)| draw_link(view, link, state)) }</ol> }
}

fn draw_link(view: &ProofView, link: &'static str, state: LinkState) -> Html {
    const RING: &str = "M3 11a9 9 0 0 1 18 0v14a9 9 0 0 1-18 0z";
    const TORN_RING: &str = "M1 12V10a9 9 0 0 1 18-1M23 24v2a9 9 0 0 1-18 1";

    let text = view.describe_link(link, state);
    let (state, ring, mark) = match state {
        LinkState::Holds => ("holds", RING, "M8 18l3 3 5-7"),
        LinkState::Broken => ("broken", TORN_RING, "M8 14l8 8m0-8l-8 8"),
        LinkState::Unknown => ("unknown", RING, "M9 18h6"),
        LinkState::Untested => ("untested", RING, ""),
    };
    html! {
        <li data-link={link} data-state={state} aria-current={(view.discussed == Some(link)).then_some("step")}>
            <svg viewBox="0 0 24 36" role="img" aria-label={say!("proof-state", state).to_string()}><path d={format!("{ring}{mark}")} /></svg>
            <p><b>{ say!("proof-link", link).to_string() }</b>{ " " }<span>{ text.to_string() }</span></p>
        </li>
    }
}
