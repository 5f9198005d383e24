//! The field that sets how long the writes of a server's disk take.

use super::source::DiskSettingsView;
use crate::commands;
use crate::state::hooks::use_run_store;
use crate::state::run_store::NoticeKind;
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_raft::ServerId;
use wavetank_sim::Action;
use wavetank_sim::options::number_parsing_and_formatting::{range, range_text};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct DiskSpeedFieldProps {
    /// The server that owns the disk.
    pub id: ServerId,
    pub disk: DiskSettingsView,
}

/// A field that sets the duration of writes on one server's disk.
#[component]
pub fn DiskSpeedField(props: &DiskSpeedFieldProps) -> Html {
    let run_store = use_run_store();
    let DiskSpeedFieldProps { id: server, disk } = props.clone();
    let onchange = move |event: Event| {
        let text = value_of(&event);
        let own = if text.trim().is_empty() { Ok(None) } else { range(&text).map(Some) };
        match own {
            Ok(fsync) => {
                commands::dispatch_action(&run_store, Action::SetDisk { server, lies: disk.lies, fsync })
            }
            Err(why) => {
                run_store.notify(NoticeKind::Error, say!("panel-disk-unchanged", server, why));
            }
        }
    };

    let DiskSettingsView { fsync, common, warnings, .. } = &props.disk;
    let sentence = say!("panel-disk-speed-note").to_string();
    html! {
        <div class="option disk-speed">
            <label>
                <span>{ say!("panel-disk-speed").into_html() }</span>
                <input class="field wide" type="text" name="diskFsync" value={fsync.map(range_text).unwrap_or_default()}
                    placeholder={range_text(*common)} {onchange} autocomplete="off" aria-description={sentence.clone()} />
            </label>
            <p>{ sentence }</p>
            { for warnings.iter().map(|text| html! { <p key={text.clone()} class="warning">{ text }</p> }) }
        </div>
    }
}
