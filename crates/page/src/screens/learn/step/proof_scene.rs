//! The picture of a step that has `proof` in its `show:` line.

use crate::picture::proof::{self, ProofDrawing, ProofView};
use crate::picture::shown_moment::use_shown_moment;
use crate::screens::learn::source;
use crate::state::hooks::use_run_store;
use std::rc::Rc;
use wavetank_lessons::{InlineSpan, LessonStep};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ProofSceneProps {
    /// Shown until an entry is committed.
    pub cluster: Html,
    /// Whether the cluster stays, with only the links below it.
    pub keeps_cluster: bool,
    /// The link to highlight.
    pub discussed: Option<&'static str>,
}

/// Returns the link whose name a step's text emphasises.
pub fn find_discussed_link(step: &LessonStep) -> Option<&'static str> {
    step.prose().iter().flatten().find_map(|span| match span {
        InlineSpan::Strong(phrase) => proof::find_named_link(phrase),
        _ => None,
    })
}

#[component]
pub fn ProofScene(ProofSceneProps { cluster, keeps_cluster, discussed }: &ProofSceneProps) -> Html {
    let run_store = use_run_store();
    let moment = use_shown_moment();
    let view = use_memo((moment, *discussed), |&(_, discussed)| {
        source::read_proof(&run_store).map(|view| Rc::new(ProofView { discussed, ..view }))
    });
    match (*view).clone() {
        Some(view) if !keeps_cluster => html! { <ProofDrawing {view} /> },
        view => {
            html! { <div class="proof-scene">{ cluster.clone() }<div>{ for view.as_deref().map(proof::draw_links) }</div></div> }
        }
    }
}
