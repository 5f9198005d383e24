//! Runs a learner's servers in the sandbox slightly ahead of the displayed time, so that the run can be
//! watched live.

use super::sandbox::{Sandbox, Stop};
use crate::i18n::{Said, say};
use crate::timeline::{BranchId, Timeline};
use crate::ui::state::tank::{Tank, Tone};
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen_futures::spawn_local;
use wavetank_guest::jobs::{Job, Reply};
use wavetank_guest::watch::{WATCHED_STEPS_MAX, Watch, Watched};

/// The minimum lead of the sandbox over the display, in virtual microseconds. It is topped up when half is
/// used.
const AHEAD_US: f64 = 1_000_000.0;
/// The interval at which the run is polled, in milliseconds.
const POLL_MS: u32 = 16;

/// Counts a store's live runs, so that an old polling loop notices that it was replaced.
#[derive(Default)]
struct LiveRunCount(u64);

async fn play(sandbox: &Sandbox, code: &str, watch: &Watch) -> Result<Watched, Stop> {
    match sandbox.begin(code, &Job::Watch(Box::new(watch.clone())), |_| ()).await? {
        Reply::Watched(watched) => Ok(*watched),
        Reply::Failed(report) => Err(Stop::Code(report.verdict.sentence, report.line)),
        Reply::Passed(_) => Err(Stop::Closed),
    }
}

/// Opens a live run whose servers have just started in `sandbox`.
pub fn begin(tank: &Tank, first: &Watched, sandbox: Sandbox, code: String, watch: Watch) {
    let tank = tank.clone();
    let begun = tank.begin_live(first);
    tank.store::<LiveRunCount>().update(|count| count.0 += 1);
    spawn_local(async move {
        let followed = async { begun.map(|()| follow(&tank, &sandbox, &code, watch))?.await };
        if let Err(why) = followed.await {
            tank.end_live();
            tank.pause();
            tank.notify(Tone::Trouble, why);
        }
    });
}

/// Identifies the open branch and its actions. The sandbox's results are stale once this changes.
fn course(timeline: &Timeline) -> (BranchId, usize) {
    (timeline.branch().id(), timeline.recording().actions.len())
}

/// Gets more steps from the sandbox whenever the actions change or the known steps run low, until another run
/// is opened.
async fn follow(tank: &Tank, sandbox: &Sandbox, code: &str, mut watch: Watch) -> Result<(), String> {
    let count = tank.store::<LiveRunCount>();
    let own = count.read().0;
    let is_shown = || count.read().0 == own && tank.look(Timeline::is_live);
    let mut answered = None;
    let mut end = None::<Said>;

    while is_shown() {
        let (now, known_us) = tank.look(|timeline| (course(timeline), timeline.known_us()));
        let ahead_us = (AHEAD_US * tank.speed().max(1.0)) as u64;
        if answered == Some(now) && (end.is_some() || known_us + ahead_us / 2 < watch.until_us) {
            if let Some(why) =
                end.as_ref().filter(|_| tank.is_playing() && tank.look(Timeline::awaits_answers))
            {
                tank.pause();
                tank.notify(Tone::Trouble, why.clone());
            }
            TimeoutFuture::new(POLL_MS).await;
            continue;
        }

        (watch.actions, watch.until_us) =
            (tank.look(|it| it.recording().actions.clone()), known_us + ahead_us);
        let played = play(sandbox, code, &watch).await;
        if !is_shown() || tank.look(course) != now {
            continue;
        }

        let watched = match played {
            Ok(watched) => watched,
            Err(Stop::Code(why, _) | Stop::Page(why)) => return Err(why),
            Err(Stop::Closed) => return Ok(()),
        };
        let full = watched.is_full.then(|| say!("watch-full", most = WATCHED_STEPS_MAX));
        (answered, end) = (Some(now), watched.error.clone().map(|why| say!("watch-error", why)).or(full));
        tank.take_answers(watched)?;
    }
    Ok(())
}
