//! The panel that shows a run's branches as a tree, and switches, renames and deletes them.

mod source;

use crate::browser::dom;
use crate::browser::hooks::{clone, use_element};
use crate::picture::term_history::thumbnail;
use crate::state::hooks::{use_run_store, use_view};
use crate::state::run_store::RunStore;
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use source::BranchRowView;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_explain::layout::term_history::{TermHistoryAxisUnit, VisibleAxisRange};
use wavetank_timeline::{BranchId, NAME_MAX};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The width of the longest branch's thumbnail, in pixels.
const THUMB_WIDTH: f64 = 300.0;
/// The height of one server's lane in a thumbnail, in pixels.
const THUMB_LANE: f64 = 4.0;

/// The tree of the run's branches.
#[component]
pub fn BranchesPanel() -> Html {
    let run_store = use_run_store();
    let rows = use_view(source::rows);
    let undo = use_view(source::can_undo);
    let take_back = move |_: MouseEvent| run_store.undo_branches();
    let span_us = rows.iter().map(|row| row.end_us).max().unwrap_or_default().max(1_000_000);

    html! {
        <div class="branches">
            <p class="faint">{ say!("panel-branches-note").into_html() }</p>
            <ul aria-label={say!("panel-branches").to_string()}>
                { for rows.iter().map(|row| html! { <BranchRow key={row.id.0} row={row.clone()} only={rows.len() == 1} {span_us} /> }) }
            </ul>
            if *undo {
                <button type="button" class="button" onclick={take_back} data-do="undo-branch" title={say!("panel-branches-undo-hint").to_string()}>{ say!("panel-branches-undo").into_html() }</button>
            }
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct BranchRowProps {
    row: BranchRowView,
    /// Whether this is the only branch, which can't be deleted.
    only: bool,
    /// The duration of the longest branch, which sets the scale of all thumbnails.
    span_us: u64,
}

#[component]
fn BranchRow(props: &BranchRowProps) -> Html {
    let run_store = use_run_store();
    let naming = use_state(|| false);
    let BranchRowView {
        id,
        name,
        depth,
        current,
        forked_from: leaves,
        actions,
        grows,
        end_us,
        divergence_warning: differs,
    } = props.row.clone();

    let does = |what: fn(&RunStore, BranchId)| clone!([run_store], move |_: MouseEvent| what(&run_store, id));
    let done = Callback::from(clone!([run_store, naming], move |name: Option<String>| {
        if let Some(name) = name {
            run_store.rename_branch(id, name.trim());
        }
        naming.set(false);
    }));

    let end = say!("panel-branch-end", grows, at = LocalizedTextArgument::Moment(end_us));
    let length = say!("panel-branch-length", actions, end);
    let facts = match leaves {
        None => length,
        Some((from, 0)) => say!("panel-branch-from-start", from, length),
        Some((from, at_us)) => {
            say!("panel-branch-from", from, at = LocalizedTextArgument::Moment(at_us), length)
        }
    };
    let indent = format!("branch-row depth-{}", depth.min(4));

    html! {
        <li class={indent} aria-current={current.then_some("true")} data-branch={id.0.to_string()}>
            if *naming {
                <BranchNameField name={name.clone()} {done} />
            } else {
                <button type="button" class="branch-name" onclick={does(RunStore::switch)} aria-pressed={current.to_string()}
                    title={say!("panel-branch-show", current).to_string()}>
                    <span class="branch-mark" aria-hidden="true">{ if current { "●" } else { "○" } }</span>{ name.clone() }
                </button>
            }
            <BranchThumbnail {id} name={name.clone()} {end_us} span_us={props.span_us} />
            <p class="faint">{ facts.into_html() }</p>
            if let Some(differs) = differs {
                <p class="branch-differs">{ differs }</p>
            }
            <div class="actions">
                <button type="button" class="button small" onclick={let naming = naming.clone(); move |_: MouseEvent| naming.set(true)} aria-label={say!("panel-branch-rename-it", branch = name.clone()).to_string()}>{ say!("panel-branch-rename").into_html() }</button>
                if !props.only {
                    <button type="button" class="button small" onclick={does(RunStore::delete_branch)} aria-label={say!("panel-branch-delete-it", branch = name.clone()).to_string()}>{ say!("panel-branch-delete").into_html() }</button>
                }
            </div>
        </li>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct BranchNameFieldProps {
    name: String,
    /// Receives the new name, or `None` if renaming was cancelled.
    done: Callback<Option<String>>,
}

/// A field for renaming a branch. Enter confirms, and Escape cancels.
#[component]
fn BranchNameField(props: &BranchNameFieldProps) -> Html {
    let place = use_element((), |input: HtmlInputElement| {
        input.select();
        dom::focus(Some(input.into()));
    });

    let done = props.done.clone();
    let onkeydown = move |event: KeyboardEvent| match event.key().as_str() {
        "Enter" => done.emit(Some(value_of(&event))),
        "Escape" => {
            event.stop_propagation();
            done.emit(None);
        }
        _ => {}
    };
    let onblur = props.done.reform(|event: FocusEvent| Some(value_of(&event)));

    html! {
        <input ref={place} class="field" type="text" value={props.name.clone()} maxlength={NAME_MAX.to_string()} aria-label={say!("panel-branch-name").to_string()}
            autocomplete="off" {onkeydown} {onblur} />
    }
}

#[derive(Clone, PartialEq, Properties)]
struct BranchThumbnailProps {
    id: BranchId,
    name: String,
    end_us: u64,
    span_us: u64,
}

/// A thumbnail of a branch's leaders over time. It is redrawn when the branch grows.
#[component]
fn BranchThumbnail(props: &BranchThumbnailProps) -> Html {
    let run_store = use_run_store();
    let window = VisibleAxisRange::whole(TermHistoryAxisUnit::Time, props.span_us as f64, THUMB_WIDTH);
    let Some((picture, known)) = source::term_history_layout(&run_store, props.id, &window) else {
        return Html::default();
    };
    let label = say!("panel-branch-thumb", branch = props.name.clone(), known).into();
    thumbnail(&picture, window.width, THUMB_LANE, label)
}
