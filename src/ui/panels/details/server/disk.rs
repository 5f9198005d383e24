//! The field that sets how long the writes of a server's disk take.

use super::source::DiskFacts;
use crate::i18n::say;
use crate::raft::ServerId;
use crate::sim::Action;
use crate::sim::options::numbers::{range, range_text};
use crate::ui::acts;
use crate::ui::pieces::fields::value_of;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::use_tank;
use crate::ui::state::tank::Tone;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct DiskProps {
    /// The server that owns the disk.
    pub id: ServerId,
    pub disk: DiskFacts,
}

/// A field that sets the duration of writes on one server's disk.
#[component]
pub fn DiskSpeed(props: &DiskProps) -> Html {
    let tank = use_tank();
    let DiskProps { id: server, disk } = props.clone();
    let onchange = move |event: Event| {
        let text = value_of(&event);
        let own = if text.trim().is_empty() { Ok(None) } else { range(&text).map(Some) };
        match own {
            Ok(fsync) => acts::act(&tank, Action::SetDisk { server, lies: disk.lies, fsync }),
            Err(why) => {
                tank.notify(Tone::Trouble, say!("panel-disk-unchanged", server, why));
            }
        }
    };

    let DiskFacts { fsync, common, warnings, .. } = &props.disk;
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
