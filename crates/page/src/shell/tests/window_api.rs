//! What programs and addresses can ask of the page, apart from the conversions between JavaScript and Rust.

use super::harness::steps::{act, actions, assert_notice, digest, paused_at, select, server, state};
use super::harness::tab::Tab;
use crate::commands;
use crate::state::run_store::SelectedItem;
use serde_json::{Value, json};
use wavetank_timeline::Recording;

fn load(tab: &Tab, text: &str) -> Result<(), String> {
    Recording::from_json(text).and_then(|recording| tab.run().load(&recording)).map_err(|why| why.to_string())
}

fn recording_with(tab: &Tab, place: &str, value: Value) -> Value {
    let mut recording = serde_json::to_value(tab.run().recording()).unwrap();
    *recording.pointer_mut(place).unwrap() = value;
    recording
}

#[test]
fn any_number_of_servers_elect_a_leader_and_apply_a_write_everywhere() {
    for count in [1, 2, 5, 9] {
        let tab = paused_at(&format!("?seed=3&servers={count}"), 3000);
        act(&tab, json!({ "submit": { "put": { "key": "x", "value": "1" } } }));
        tab.run_for(2000);
        let state = state(&tab);
        let servers = state["servers"].as_array().unwrap();
        assert_eq!((servers.len(), state["leaders"].as_array().unwrap().len()), (count, 1));
        assert!(servers.iter().all(|it| it["commit"] == 1 && it["store"] == json!({ "x": "1" })), "{state}");
        assert_eq!(state["clients"][0]["finished"][0]["outcome"], json!({ "done": "done" }));
    }
}

#[test]
fn when_the_leader_crashes_another_follows_and_the_write_is_still_there() {
    let tab = paused_at("?seed=7", 3000);
    act(&tab, json!({ "submit": { "put": { "key": "x", "value": "1" } } }));
    tab.run_for(1000);
    act(&tab, json!({ "crash": "S2" }));
    tab.run_for(3000);
    let state = state(&tab);
    let next =
        state["servers"].as_array().unwrap().iter().find(|it| state["leaders"] == json!([it["id"]])).unwrap();
    assert_ne!(next["id"], "S2");
    assert_eq!((&next["log"][0]["command"], &state["violations"]), (&json!("x←1"), &json!([])));
}

#[test]
fn a_recording_that_cannot_be_used_is_refused_with_a_sentence_and_what_ran_goes_on() {
    let tab = paused_at("?seed=7", 3000);
    let (before, text) = (digest(&tab), tab.run().recording().to_json());
    let with = |place, value| recording_with(&tab, place, value).to_string();
    let crash =
        |at_us: u64| json!({ "when": { "atUs": at_us, "k": 0 }, "action": { "crash": { "server": "S1" } } });
    let too_many = format!("[{}]", vec![crash(0).to_string(); 100_001].join(","));
    for (bad, why) in [
        (text[..text.len() - 20].to_owned(), "may have been cut off"),
        (String::new(), "This Wavetank recording is incomplete"),
        ("[1,2,3]".into(), "not a valid Wavetank recording"),
        (with("/format", json!(99)), "only reads formats up to 2"),
        (with("/format", json!(99)).replacen('{', "{\"what\":\"ever\",", 1), "only reads formats up to 2"),
        (with("/semantics", json!(3)), "later version, which simulates differently (semantics 3;"),
        (with("/setup/servers", json!(40)), "40 servers"),
        (with("/end/atUs", json!(9_000_000_000_000_000_u64)), "the maximum is 7200 s"),
        (with("/actions", json!([crash(9), crash(0)])), "before"),
        (with("/actions", json!("many")).replace("\"many\"", &too_many), "100,000 actions"),
    ] {
        let refusal = load(&tab, &bad).unwrap_err().replace('\u{a0}', " ");
        assert!(refusal.contains(why), "{refusal}");
        assert_eq!(digest(&tab), before);
    }
}

#[test]
fn a_server_that_is_not_there_and_markup_in_a_value_do_no_harm_in_a_recording() {
    let tab = paused_at("?seed=7", 3000);
    let markup = "<img src=x onerror=alert(1)>";
    let when = tab.run().recording().end;
    let done = [
        json!({ "crash": { "server": "S9" } }),
        json!({ "submit": { "op": { "put": { "key": "x", "value": markup } } } }),
    ];
    let mut recording =
        recording_with(&tab, "/actions", json!(done.map(|action| json!({ "when": when, "action": action }))));
    recording["end"] = json!({ "atUs": 5_000_000, "k": 0 });
    load(&tab, &recording.to_string()).unwrap();
    assert_eq!(state(&tab)["servers"][0]["store"]["x"], markup);
    assert!(!tab.render().has("img"));
}

#[test]
fn a_program_does_what_buttons_and_keys_do_by_the_names_of_commands() {
    let tab = paused_at("?seed=7", 0);
    for command in ["crash S2", "restart s2", "cut-way S1 S3", "heal"] {
        tab.perform(command);
    }
    let on_s2 = json!({ "server": "S2" });
    let done =
        json!([{ "crash": on_s2 }, { "restart": on_s2 }, { "cut": { "from": "S1", "to": "S3" } }, "heal"]);
    assert_eq!(json!(actions(&tab)), done);

    for (command, why) in [
        ("crash", "‘crash’ needs a server, as in ‘crash S1’"),
        ("crash S9", "there is no server ‘S9’ in this run"),
        (
            "<b>",
            "there is no action called ‘<b>’; the actions are play, previous-caption, next-caption, step",
        ),
    ] {
        let refusal = tab.try_perform(command).unwrap_err();
        assert!(refusal.contains(why), "{refusal}");
    }
}

#[test]
fn every_button_of_a_command_bears_its_name_and_help_lists_every_key() {
    let tab = paused_at("?seed=7", 0);
    let page = select(&tab, SelectedItem::Server(server(1)));
    let mut buttons = page.attributes(":is(.transport, .top, .drawer-footer, .details) [data-do]", "data-do");
    assert!(buttons.len() > 25, "{buttons:?}");
    let own = [
        "ask",
        "home",
        "show-lessons",
        "explore",
        "write",
        "start-course",
        "main-menu",
        "speed",
        "automatic-speed",
    ];
    buttons.retain(|name| commands::find_by_name(name).is_none() && !own.contains(&name.as_str()));
    assert_eq!(buttons, [""; 0]);

    tab.perform("keys");
    let listed = tab.render().texts(".keys kbd");
    for key in commands::all().map(|command| command.key).filter(|key| !key.is_empty()) {
        let is_letter = matches!(key.as_bytes(), [b'A'..=b'Z']);
        assert!(listed.contains(&if is_letter { format!("Alt {key}") } else { key.into() }), "{key}");
    }
}

#[test]
fn an_address_may_ask_for_something_to_be_done() {
    let tab = Tab::open("?seed=7&do=crash+S3&do=diagram&do=nonsense");
    assert_eq!(state(&tab)["servers"][2]["up"], false);
    assert!(tab.render().has(".picture[data-view=messages]"));
    assert_notice(&tab, "‘do=nonsense’ in the address had no effect: there is no action called ‘nonsense’");
}
