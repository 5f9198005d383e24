//! `window.wavetank`, the page's interface for scripts. It reads the run that the page shows, and changes it
//! by the same actions. `docs/page-api.md` documents every call.

use crate::i18n::{Arg, say};
use crate::js::bridge::{self, Answer, EVENTS_MAX, error, number, plain};
use crate::raft::Unobserved;
use crate::sim::{Anyone, Options, Setup, World};
use crate::timeline::{RUN_US_MAX, Run, State};
use crate::ui::acts::{self, Scene};
use crate::ui::pieces::page_state::Page;
use crate::ui::tank::Tank;
use js_sys::{Function, Object, Reflect};
use serde::Serialize;
use std::cell::RefCell;
use wasm_bindgen::closure::{Closure, WasmClosure};
use wasm_bindgen::{JsCast, JsValue};

/// Puts `window.wavetank` there, for this tank.
///
/// # Errors
/// When the window takes no property.
pub fn install(tank: &Tank) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or(JsValue::UNDEFINED)?;
    let api = Object::new();
    let put = |name: &str, function: JsValue| Reflect::set(&api, &name.into(), &function).map(drop);
    let call = |does: fn(&Tank, JsValue) -> Answer| {
        let tank = tank.clone();
        function::<dyn Fn(JsValue) -> Answer>(Box::new(move |argument| {
            // The page seeks for a part of each frame; a program never sees a moment in between.
            tank.find_now();
            does(&tank, argument)
        }))
    };
    put("state", call(|tank, _| tank.with(|run| plain(&State::of(run)))))?;
    put("act", call(|tank, action| act(tank, &action)))?;
    put("runFor", call(|tank, ms| run_for(tank, &ms)))?;
    put(
        "play",
        call(|tank, _| {
            tank.play();
            Ok(JsValue::UNDEFINED)
        }),
    )?;
    put(
        "pause",
        call(|tank, _| {
            tank.pause();
            Ok(JsValue::UNDEFINED)
        }),
    )?;
    put("speed", call(|tank, factor| set_speed(tank, &factor)))?;
    put("do", call(|tank, what| perform(tank, &what)))?;
    put("acts", call(|tank, _| listed(tank)))?;
    put("recording", call(|tank, _| plain(&tank.recording())))?;
    put("document", call(|tank, _| plain(&tank.document())))?;
    put("seek", call(|tank, to| seek(tank, &to)))?;
    put("load", call(|tank, recording| load(tank, &recording)))?;
    put("digest", call(|tank, _| Ok(tank.with(Run::digest).to_string().into())))?;
    put("events", call(|tank, from| tank.with(|run| bridge::events(run, &from, EVENTS_MAX))))?;
    put("bench", function::<dyn Fn(JsValue, JsValue) -> Answer>(Box::new(|s, o| bench(&s, &o))))?;
    Reflect::set(&window, &"wavetank".into(), &api).map(drop)
}

/// A function that lives as long as the page.
fn function<F: ?Sized + WasmClosure + 'static>(does: Box<F>) -> JsValue {
    Closure::wrap(does).into_js_value().unchecked_into::<Function>().into()
}

/// The error of what did nothing.
fn refused(why: impl Into<Arg>) -> JsValue {
    error("REFUSED", &say!("page-refused", why = why.into()).to_string())
}

fn act(tank: &Tank, action: &JsValue) -> Answer {
    let action = tank.with(|run| bridge::action(action, run.world().options()))?;
    match acts::attempt(tank, action) {
        Ok(event) => Ok((event.0 as f64).into()),
        Err(refusal) => Err(refused(refusal.to_string())),
    }
}

thread_local! {
    /// What is open on the page, as its components know it.
    static PAGE: RefCell<Option<Page>> = const { RefCell::new(None) };
}

/// What is open on the page changed: programs see it as well.
pub fn follow(page: &Page) {
    PAGE.set(Some(page.clone()));
}

fn with_page(look: impl FnOnce(&Page) -> Answer) -> Answer {
    match PAGE.with_borrow(Clone::clone) {
        Some(page) => look(&page),
        None => Err(error("REFUSED", &say!("page-not-started").to_string())),
    }
}

fn perform(tank: &Tank, what: &JsValue) -> Answer {
    let text = what.as_string().ok_or_else(|| error("BAD_ARGUMENT", &say!("page-do-what").to_string()))?;
    with_page(|page| match acts::perform_named(&Scene { tank, page }, &text) {
        Ok(()) => Ok(JsValue::UNDEFINED),
        Err(why) => Err(refused(why)),
    })
}

/// An act, for programs.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Listed {
    name: &'static str,
    on: &'static str,
    key: &'static str,
    command: &'static str,
    /// Why it would do nothing now; of acts on a server or message, on the one that is selected.
    why_not: Option<String>,
}

fn listed(tank: &Tank) -> Answer {
    with_page(|page| {
        let scene = Scene { tank, page };
        let all = acts::all().map(|act| Listed {
            name: act.name,
            on: act.on.name(),
            key: act.key,
            command: act.command,
            why_not: match act.on_selected(tank) {
                Ok(on) => act.why_not(&scene, on),
                Err(select) => Some(select.trim_end_matches('.').to_owned()),
            },
        });
        plain(&all.collect::<Vec<_>>())
    })
}

fn run_for(tank: &Tank, ms: &JsValue) -> Answer {
    let ms = number(ms, "runFor(ms)", 0.0, (RUN_US_MAX / 1000) as f64)?;
    tank.run_for((ms * 1000.0) as u64);
    Ok((tank.with(|run| run.world().now_us()) as f64 / 1000.0).into())
}

fn set_speed(tank: &Tank, factor: &JsValue) -> Answer {
    tank.set_speed(number(factor, "speed", crate::ui::tank::SPEED_MIN, crate::ui::tank::SPEED_MAX)?);
    Ok(JsValue::UNDEFINED)
}

fn seek(tank: &Tank, to: &JsValue) -> Answer {
    tank.seek(tank.look(|timeline| bridge::target(to, timeline))?);
    tank.find_now();
    Ok((tank.with(|run| run.world().now_us()) as f64 / 1000.0).into())
}

fn load(tank: &Tank, recording: &JsValue) -> Answer {
    tank.load(&bridge::recording(recording)?).map_err(bridge::bad_recording)?;
    Ok(JsValue::UNDEFINED)
}

/// Five servers with RaftScope's timings, without the page: simulated seconds per second.
fn bench(seconds: &JsValue, options: &JsValue) -> Answer {
    let seconds = number(seconds, "seconds", 1.0, 100_000.0)?;
    let asked = |name: &str| Reflect::get(options, &name.into()).is_ok_and(|value| value.is_truthy());
    let (trace, requests) = (asked("trace"), asked("requests"));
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
