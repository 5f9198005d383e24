//! `window.wavetank`, the page's interface for scripts. It reads the run that the page shows, and changes it
//! by the same actions. `docs/page-api.md` documents every call.

use crate::commands::{self, CommandContext};
use crate::state::page_handle::PageHandle;
use crate::state::run_store::{RunStore, SPEED_MAX, SPEED_MIN};
use js_sys::{Object, Reflect};
use serde::Serialize;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_js::bridge::{self, EVENTS_MAX, JsResult, error, number, plain};
use wavetank_raft::Unobserved;
use wavetank_sim::{DynEventSink, Setup, SimOptions, World};
use wavetank_timeline::{RUN_US_MAX, Run, RunStateDump};

/// Defines `window.wavetank`, which acts on the run of the open screen.
pub fn install(page: &PageHandle) -> Result<(), JsValue> {
    let api = Object::new();
    for name in METHODS {
        let page = page.clone();
        let method = Closure::<dyn Fn(JsValue, JsValue) -> JsResult>::new(move |first, second| {
            call_method(&page.latest(), name, &first, &second)
        });
        Reflect::set(&api, &name.into(), &method.into_js_value())?;
    }
    Reflect::set(&gloo_utils::window(), &"wavetank".into(), &api).map(drop)
}

const METHODS: [&str; 16] = [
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
    "script",
    "digest",
    "events",
    "bench",
];

fn call_method(page: &PageHandle, name: &str, argument: &JsValue, options: &JsValue) -> JsResult {
    let run_store = &page.run_store_for_programs();
    // Finish any pending seek, so that scripts never see an intermediate moment.
    run_store.finish_seek();
    if matches!(name, "runFor" | "play") {
        run_store.walkthroughs().end_unnumbered_walkthrough();
    }
    match name {
        "state" => run_store.with_run(|run| plain(&RunStateDump::of(run))),
        "act" => act(run_store, argument),
        "runFor" => run_for(run_store, argument),
        "play" => {
            // Let a script play the run even while it is off screen.
            run_store.playback().set_hidden(false);
            run_store.play();
            Ok(JsValue::UNDEFINED)
        }
        "pause" => {
            run_store.pause();
            Ok(JsValue::UNDEFINED)
        }
        "speed" => {
            run_store.set_speed(number(argument, "speed", SPEED_MIN, SPEED_MAX)?);
            Ok(JsValue::UNDEFINED)
        }
        "do" => perform(&CommandContext { run_store, page }, argument),
        "acts" => list_commands(&CommandContext { run_store, page }),
        "recording" => plain(&run_store.recording()),
        "document" => plain(&run_store.document()),
        "seek" => seek(run_store, argument),
        "load" => load(run_store, argument),
        "script" => script(page, argument),
        "digest" => Ok(run_store.with_run(Run::digest).to_string().into()),
        "events" => run_store.with_run(|run| bridge::events(run, argument, EVENTS_MAX)),
        "bench" => bench(argument, options),
        _ => unreachable!("{name} is in METHODS"),
    }
}

/// Builds the JavaScript error for a refused action or command.
fn refusal_error(why: impl Into<LocalizedTextArgument>) -> JsValue {
    error("REFUSED", &say!("page-refused", why = why.into()).to_string())
}

fn act(run_store: &RunStore, action: &JsValue) -> JsResult {
    let action = run_store.with_run(|run| bridge::action(action, run.world().options()))?;
    let event = commands::try_dispatch_raw(run_store, action)
        .map_err(|refusal| refusal_error(refusal.to_string()))?;
    Ok((event.0 as f64).into())
}

fn perform(context: &CommandContext, what: &JsValue) -> JsResult {
    let text = what.as_string().ok_or_else(|| error("BAD_ARGUMENT", &say!("page-do-what").to_string()))?;
    commands::perform_named(context, &text).map(|()| JsValue::UNDEFINED).map_err(refusal_error)
}

/// A command, as returned by `window.wavetank.acts()`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct WindowApiCommandInfo {
    name: &'static str,
    on: &'static str,
    key: &'static str,
    command: &'static str,
    /// Why the command is unavailable now. Commands that need a target are checked against the selection.
    why_not: Option<String>,
}

fn list_commands(context: &CommandContext) -> JsResult {
    let all = commands::all().map(|act| WindowApiCommandInfo {
        name: act.name,
        on: act.target_kind.name(),
        key: act.key,
        command: act.console_command,
        why_not: match act.selected_target(context.run_store) {
            Ok(on) => act.disabled_reason(context, on),
            Err(select) => Some(select.trim_end_matches('.').to_owned()),
        },
    });
    plain(&all.collect::<Vec<_>>())
}

fn run_for(run_store: &RunStore, ms: &JsValue) -> JsResult {
    let ms = number(ms, "runFor(ms)", 0.0, (RUN_US_MAX / 1000) as f64)?;
    run_store.run_for((ms * 1000.0) as u64);
    Ok((run_store.now_us() as f64 / 1000.0).into())
}

fn seek(run_store: &RunStore, to: &JsValue) -> JsResult {
    run_store.seek(run_store.with_timeline(|timeline| bridge::target(to, timeline))?);
    run_store.finish_seek();
    Ok((run_store.now_us() as f64 / 1000.0).into())
}

fn load(run_store: &RunStore, recording: &JsValue) -> JsResult {
    run_store.load(&bridge::recording(recording)?).map_err(bridge::bad_recording)?;
    Ok(JsValue::UNDEFINED)
}

/// A line of a script, as returned by `window.wavetank.script()`.
#[derive(Serialize)]
struct ScriptLineInfo<'a> {
    text: &'a str,
    status: &'static str,
    outcome: &'a [String],
    warnings: &'a [String],
}

/// Opens a script if one is given, and returns the lines of the open one.
fn script(page: &PageHandle, text: &JsValue) -> JsResult {
    if !text.is_undefined() {
        let text =
            text.as_string().ok_or_else(|| error("BAD_ARGUMENT", &say!("what-if-not-text").to_string()))?;
        page.enter_explore()
            .scripts()
            .open_script(&text, None)
            .map_err(|why| error("BAD_ARGUMENT", &why.to_string()))?;
    }
    let Some(script) = page.run_store_for_programs().scripts().script() else { return Ok(JsValue::NULL) };
    let lines = script.played.lines().iter().map(|line| ScriptLineInfo {
        text: &line.text,
        status: line.status.name(),
        outcome: &line.words,
        warnings: &line.warnings,
    });
    plain(&Vec::from_iter(lines))
}

/// Measures simulated seconds per second, for five servers with RaftScope's timings and no rendering.
fn bench(seconds: &JsValue, options: &JsValue) -> JsResult {
    let seconds = number(seconds, "seconds", 1.0, 100_000.0)?;
    let asked = |name: &str| Reflect::get(options, &name.into()).is_ok_and(|value| value.is_truthy());
    let trace = asked("trace");
    let requests = asked("requests");
    let workload_every_us = if requests { 100_000 } else { 0 };
    let setup =
        Setup { options: SimOptions { workload_every_us, ..SimOptions::raftscope() }, ..Setup::new(5, 1) };
    let until_us = (seconds * 1e6) as u64;

    let clock = web_sys::window().and_then(|window| window.performance()).ok_or(JsValue::UNDEFINED)?;
    let from_ms = clock.now();
    if trace {
        let mut run = Run::new(&setup).map_err(|why| error("BAD_ARGUMENT", &why.to_string()))?;
        run.run_until(until_us);
    } else {
        World::new(&setup).run_until(until_us, &mut DynEventSink::of(&mut Unobserved, &mut Vec::new()));
    }
    Ok((seconds * 1000.0 / (clock.now() - from_ms)).into())
}
