//! `window.wavetank`, the page's interface for scripts. It reads the run that the page shows, and changes it
//! by the same actions. `docs/page-api.md` documents every call.

use crate::i18n::{Arg, say};
use crate::js::bridge::{self, Answer, EVENTS_MAX, error, number, plain};
use crate::raft::Unobserved;
use crate::sim::{Anyone, Options, Setup, World};
use crate::timeline::{RUN_US_MAX, Run, State};
use crate::ui::acts::{self, Scene};
use crate::ui::state::page::Page;
use crate::ui::state::tank::{SPEED_MAX, SPEED_MIN, Tank};
use js_sys::{Object, Reflect};
use serde::Serialize;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;

/// Defines `window.wavetank`, which acts on the run of the open screen.
pub fn install(page: &Page) -> Result<(), JsValue> {
    let api = Object::new();
    for name in METHODS {
        let page = page.clone();
        let method = Closure::<dyn Fn(JsValue, JsValue) -> Answer>::new(move |first, second| {
            call_method(&page.latest(), name, &first, &second)
        });
        Reflect::set(&api, &name.into(), &method.into_js_value())?;
    }
    Reflect::set(&gloo_utils::window(), &"wavetank".into(), &api).map(drop)
}

const METHODS: [&str; 15] = [
    "state",
    "act",
    "runFor",
    "play",
    "pause",
    "speed",
    "do",
    "acts",
    "recording",
    "document",
    "seek",
    "load",
    "digest",
    "events",
    "bench",
];

fn call_method(page: &Page, name: &str, argument: &JsValue, options: &JsValue) -> Answer {
    let tank = &page.tank();
    // Finish any pending seek, so that scripts never see an intermediate moment.
    tank.find_now();
    match name {
        "state" => tank.with(|run| plain(&State::of(run))),
        "act" => act(tank, argument),
        "runFor" => run_for(tank, argument),
        "play" => {
            // Let a script play the run even while it is off screen.
            tank.set_hidden(false);
            tank.play();
            Ok(JsValue::UNDEFINED)
        }
        "pause" => {
            tank.pause();
            Ok(JsValue::UNDEFINED)
        }
        "speed" => {
            tank.set_speed(number(argument, "speed", SPEED_MIN, SPEED_MAX)?);
            Ok(JsValue::UNDEFINED)
        }
        "do" => perform(&Scene { tank, page }, argument),
        "acts" => listed(&Scene { tank, page }),
        "recording" => plain(&tank.recording()),
        "document" => plain(&tank.document()),
        "seek" => seek(tank, argument),
        "load" => load(tank, argument),
        "digest" => Ok(tank.with(Run::digest).to_string().into()),
        "events" => tank.with(|run| bridge::events(run, argument, EVENTS_MAX)),
        "bench" => bench(argument, options),
        _ => unreachable!("{name} is in METHODS"),
    }
}

/// Builds the JavaScript error for a refused action or command.
fn refused(why: impl Into<Arg>) -> JsValue {
    error("REFUSED", &say!("page-refused", why = why.into()).to_string())
}

fn act(tank: &Tank, action: &JsValue) -> Answer {
    let action = tank.with(|run| bridge::action(action, run.world().options()))?;
    let event = acts::attempt(tank, action).map_err(|refusal| refused(refusal.to_string()))?;
    Ok((event.0 as f64).into())
}

fn perform(context: &Scene, what: &JsValue) -> Answer {
    let text = what.as_string().ok_or_else(|| error("BAD_ARGUMENT", &say!("page-do-what").to_string()))?;
    acts::perform_named(context, &text).map(|()| JsValue::UNDEFINED).map_err(refused)
}

/// A command, as returned by `window.wavetank.acts()`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Listed {
    name: &'static str,
    on: &'static str,
    key: &'static str,
    command: &'static str,
    /// Why the command is unavailable now. Commands that need a target are checked against the selection.
    why_not: Option<String>,
}

fn listed(context: &Scene) -> Answer {
    let all = acts::all().map(|act| Listed {
        name: act.name,
        on: act.on.name(),
        key: act.key,
        command: act.command,
        why_not: match act.on_selected(context.tank) {
            Ok(on) => act.why_not(context, on),
            Err(select) => Some(select.trim_end_matches('.').to_owned()),
        },
    });
    plain(&all.collect::<Vec<_>>())
}

fn run_for(tank: &Tank, ms: &JsValue) -> Answer {
    let ms = number(ms, "runFor(ms)", 0.0, (RUN_US_MAX / 1000) as f64)?;
    tank.run_for((ms * 1000.0) as u64);
    Ok((tank.now_us() as f64 / 1000.0).into())
}

fn seek(tank: &Tank, to: &JsValue) -> Answer {
    tank.seek(tank.look(|timeline| bridge::target(to, timeline))?);
    tank.find_now();
    Ok((tank.now_us() as f64 / 1000.0).into())
}

fn load(tank: &Tank, recording: &JsValue) -> Answer {
    tank.load(&bridge::recording(recording)?).map_err(bridge::bad_recording)?;
    Ok(JsValue::UNDEFINED)
}

/// Measures simulated seconds per second, for five servers with RaftScope's timings and no rendering.
fn bench(seconds: &JsValue, options: &JsValue) -> Answer {
    let seconds = number(seconds, "seconds", 1.0, 100_000.0)?;
    let asked = |name: &str| Reflect::get(options, &name.into()).is_ok_and(|value| value.is_truthy());
    let trace = asked("trace");
    let requests = asked("requests");
    let workload_every_us = if requests { 100_000 } else { 0 };
    let setup = Setup { options: Options { workload_every_us, ..Options::raftscope() }, ..Setup::new(5, 1) };
    let until_us = (seconds * 1e6) as u64;

    let clock = web_sys::window().and_then(|window| window.performance()).ok_or(JsValue::UNDEFINED)?;
    let from_ms = clock.now();
    if trace {
        let mut run = Run::new(&setup).map_err(|why| error("BAD_ARGUMENT", &why.to_string()))?;
        run.run_until(until_us);
    } else {
        World::new(&setup).run_until(until_us, &mut Anyone::of(&mut Unobserved, &mut Vec::new()));
    }
    Ok((seconds * 1000.0 / (clock.now() - from_ms)).into())
}
