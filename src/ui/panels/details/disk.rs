//! A server's disk: how long its writes take, a stall, and whether it tells the truth.

use crate::explain::span;
use crate::raft::{ServerId, TimerRange};
use crate::sim::{Action, Options, Server, World};
use crate::ui::acts;
use crate::ui::pieces::context::use_tank;
use crate::ui::pieces::fields::value_of;
use crate::ui::setup::numbers::{range, range_text};
use crate::ui::tank::Tone;
use crate::ui::words::{Line, line};
use crate::words::{Arg, say};
use yew::prelude::*;

/// What one may want to know of a disk.
#[derive(Clone, Debug, PartialEq)]
pub struct DiskFacts {
    /// Whether it acknowledges writes before they are done.
    pub lies: bool,
    /// Its own range of how long a write takes.
    pub fsync: Option<TimerRange>,
    /// How long a write takes on the others.
    common: TimerRange,
    /// What its own range brings with it.
    warnings: Vec<String>,
}

impl DiskFacts {
    /// What there is to know of this server's.
    pub fn of(world: &World, server: &Server) -> DiskFacts {
        let options: &Options = world.options();
        let (lies, fsync) = (server.disk.lies, server.disk.fsync);
        let warnings = fsync.map(|range| options.warnings_of_disk(range)).unwrap_or_default();
        DiskFacts { lies, fsync, common: options.fsync, warnings }
    }
}

/// What its disk is doing, where that is worth a line.
pub fn disk_lines(world: &World, server: &Server) -> Vec<Line> {
    let disk = &server.disk;
    let mut lines: Vec<Line> = Vec::new();
    if !disk.queue.is_empty() {
        lines.push(line(say!("panel-line-disk"), say!("panel-disk-writes", count = disk.queue.len())));
    }
    if let Some(range) = disk.fsync {
        lines.push(line(say!("panel-line-write-time"), say!("panel-disk-own", time = span(range))));
    }
    if disk.stalls_until_us > world.now_us() {
        let until = Arg::Moment(disk.stalls_until_us);
        lines.push(line(say!("panel-line-stall"), say!("panel-disk-stall", until)));
    }
    lines
}

#[derive(Clone, PartialEq, Properties)]
pub struct DiskProps {
    /// Whose disk.
    pub id: ServerId,
    /// What is known of it.
    pub disk: DiskFacts,
}

/// How long a write takes on this disk, as a field.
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
                <span>{ say!("panel-disk-speed") }</span>
                <input class="field wide" type="text" name="diskFsync" value={fsync.map(range_text).unwrap_or_default()}
                    placeholder={range_text(*common)} {onchange} autocomplete="off" aria-description={sentence.clone()} />
            </label>
            <p>{ sentence }</p>
            { for warnings.iter().map(|text| html! { <p key={text.clone()} class="warning">{ text }</p> }) }
        </div>
    }
}
