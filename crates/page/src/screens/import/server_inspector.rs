//! Shows an imported server's state at one step, with the source location of each value.

use super::shared_panel_props::{LogViewerSelectionProps, server_states_at};
use crate::browser::hooks::use_element;
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_interop::import::view::ImportedServerView;
use wavetank_interop::import::{ClusterLogView, ImportedServerState, ServerIndex, ServerStateField};
use yew::prelude::*;

/// Returns the next step that concerns `server`, wrapping around at the end.
fn next_of(view: &ClusterLogView, server: usize, now: usize) -> Option<usize> {
    let own = |step: &usize| view.steps[*step].server as usize == server;
    (now + 1..view.steps.len()).find(own).or_else(|| (0..now).find(own))
}

fn value(view: &ClusterLogView, state: &ImportedServerState, field: ServerStateField) -> Option<String> {
    let name = |server: ServerIndex| view.servers.get(server as usize).cloned();
    match field {
        ServerStateField::Term => Some(state.term.to_string()),
        ServerStateField::Role => {
            state.role.map(|role| say!("foreign-page-role", role = format!("{role:?}")).into())
        }
        ServerStateField::Leader => state.leader.and_then(name),
        ServerStateField::Vote => state.vote.and_then(name),
        ServerStateField::Last => state.last.map(|index| index.to_string()),
        ServerStateField::Commit => state.commit.map(|index| index.to_string()),
    }
}

fn line(view: &ClusterLogView, row: Option<&ImportedServerView>, field: ServerStateField) -> Html {
    let known = row.and_then(|row| value(view, &row.standing, field).zip(row.place(field)));
    html! {
        <tr>
            <th scope="row">{ say!("foreign-page-field", field = format!("{field:?}")).into_html() }</th>
            if let Some((value, place)) = known {
                <td>{ value }</td><td class="faint">{ place }</td>
            } else {
                <td class="faint" colspan="2">{ say!("foreign-page-unknown").into_html() }</td>
            }
        </tr>
    }
}

/// A table of the selected server's state.
#[component]
pub fn ImportedServerInspector(props: &LogViewerSelectionProps) -> Html {
    let view = props.view();
    let row = server_states_at(view, props.step).get(props.server).copied().flatten();
    let onchange = props.inspect.reform(|event: Event| value_of(&event).parse().unwrap_or(0));
    let next =
        next_of(view, props.server, props.step).map(|step| props.choose.reform(move |_: MouseEvent| step));
    // Set the value directly: once the user has picked an option, browsers ignore the attribute `selected`.
    let server = props.server;
    let list = use_element((props.at, server), move |list: web_sys::HtmlSelectElement| {
        list.set_value(&server.to_string())
    });

    html! {
        <div class="foreign-inspector">
            <h3>{ say!("foreign-page-server").into_html() }</h3>
            <select ref={list} class="field" name="server" aria-label={say!("foreign-page-server").to_string()} {onchange}>
                { for view.servers.iter().enumerate().map(|(n, name)| html! { <option key={n} value={n.to_string()}>{ name }</option> }) }
            </select>
            if let Some(onclick) = next { <button type="button" class="button small" {onclick}>{ say!("foreign-page-server-next").into_html() }</button> }
            <table><tbody>{ for ServerStateField::ALL.map(|field| line(view, row, field)) }</tbody></table>
        </div>
    }
}
