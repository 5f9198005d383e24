//! Parses the JSON arguments of the JavaScript API: setups, actions and seek targets. Setups and actions have
//! the syntax of a recording, plus shorthands and defaults.

use serde::Deserialize;
use serde_json::{Map, Value};
use wavetank_base::i18n::{all, say};
use wavetank_base::json::{self, SAFE_MAX, read};
use wavetank_base::spelling::shortened;
use wavetank_raft::Rules;
use wavetank_sim::{Action, Seed, Setup, SimOptions};
use wavetank_timeline::{EVENTS_MAX, RUN_US_MAX, SeekTarget, StartState, TRACE_MAX, Timeline};

/// The default number of servers.
const SERVERS: u8 = 5;
/// The default seed. It is fixed, so that the same program gives the same run.
const SEED: &str = "1";
/// The actions whose target may be a bare string, by the target's field: `{crash: "S1"}` means `{crash:
/// {server: "S1"}}`.
const SINGLE_TARGET_ACTIONS: [(&str, &[&str]); 3] = [
    ("server", &["crash", "restart", "pause", "resume", "stepDown", "boot", "snapshot", "tear", "wipe"]),
    ("message", &["drop", "deliver", "hold", "release", "duplicate"]),
    ("to", &["transfer"]),
];

/// The actions whose main field may be given without its name: `{manual: true}` means `{manual: {on: true}}`.
const FIELDS: [(&str, &str); 6] = [
    ("manual", "on"),
    ("partition", "groups"),
    ("linkPreset", "preset"),
    ("setRules", "off"),
    ("submit", "op"),
    ("change", "change"),
];

/// Parses an action from JSON. The shorthand `{setOptions: {heartbeatUs: 20000}}` takes all other values from
/// `options`.
///
/// # Errors
/// When the text is not a valid action.
pub fn action(text: &str, options: &SimOptions) -> Result<Action, String> {
    let none = |why: String| String::from(say!("error-not-an-action", why));
    let asked: Value = serde_json::from_str(text).map_err(|why| none(error_without_position(&why)))?;
    if let Value::Object(fields) = &asked
        && fields.len() != 1
    {
        let names: Vec<&str> = fields.keys().map(String::as_str).collect();
        let why = say!("error-one-action", count = names.len(), names = all(names));
        return Err(none(shortened(why.into())));
    }

    read(&expand_shorthand(asked, options)).map_err(|why| none(error_without_position(&why)))
}

/// Returns the parser's message without its position, since the caller never saw the JSON text.
fn error_without_position(why: &serde_json::Error) -> String {
    let why = why.to_string();
    shortened(why.rsplit_once(" at line ").map_or(why.as_str(), |(words, _)| words).to_string())
}

/// Expands an action's shorthand to its form in recordings. Invalid input is returned unchanged, for the
/// deserialiser to report.
fn expand_shorthand(asked: Value, options: &SimOptions) -> Value {
    let Value::Object(fields) = &asked else { return asked };
    let mut fields_and_values = fields.iter();
    let (Some((name, value)), None) = (fields_and_values.next(), fields_and_values.next()) else {
        return asked;
    };

    let about = SINGLE_TARGET_ACTIONS.iter().find(|(_, names)| names.contains(&name.as_str()));
    let field = FIELDS.iter().find(|(of, field)| of == name && value.get(field).is_none());
    let full = match (name.as_str(), value) {
        (_, Value::String(_)) if let Some((field, _)) = about => object(&[(field, value)]),
        _ if let Some((_, field)) = field => object(&[(field, value)]),
        ("fire", Value::String(_)) => object(&[("server", value), ("timer", &"election".into())]),
        ("cut" | "mend" | "send", Value::Array(ends)) if let [from, to] = &ends[..] => {
            object(&[("from", from), ("to", to)])
        }
        ("heal" | "calm", Value::Bool(true)) => return name.as_str().into(),
        ("setOptions", Value::Object(changes)) if !changes.contains_key("options") => {
            object(&[("options", &with_option_changes(options, changes))])
        }
        _ => return asked,
    };
    object(&[(name, &full)])
}

fn object(fields: &[(&str, &Value)]) -> Value {
    let mut object = Map::new();
    object.extend(fields.iter().map(|&(name, value)| (name.to_string(), value.clone())));
    Value::Object(object)
}

/// Returns `options` with `changes` applied. Nested objects, such as a range or a link, are merged field by
/// field.
fn with_option_changes(options: &SimOptions, changes: &Map<String, Value>) -> Value {
    let mut changed = json::value_of(options).unwrap_or_default();
    for (name, change) in changes {
        match (changed.get_mut(name), change) {
            (Some(Value::Object(parts)), Value::Object(changes)) => parts.extend(changes.clone()),
            _ => changed[name] = change.clone(),
        }
    }
    changed
}

/// Parses a seek target: `"start"`, `"end"`, `{event: 12}` (just after that event) or `{ms: 1500}` (after all
/// events up to that time).
///
/// # Errors
/// When the text has none of these forms, or its number is out of range.
pub fn target(text: &str) -> Result<SeekTarget, String> {
    let usual = || String::from(say!("error-seek"));
    let asked: Value = serde_json::from_str(text).map_err(|_| usual())?;
    let number = |name: &str, most: f64| match asked[name].as_f64() {
        Some(number) if (0.0..=most).contains(&number) => Ok(number),
        _ => Err(say!("error-seek-number", name, most = most.to_string()).into()),
    };

    match &asked {
        Value::String(name) if name == "start" => Ok(SeekTarget::Start),
        Value::String(name) if name == "end" => Ok(SeekTarget::End),
        Value::Object(fields) if fields.len() == 1 && fields.contains_key("event") => {
            number("event", EVENTS_MAX as f64).map(|event| SeekTarget::Events(event as u64 + 1))
        }
        Value::Object(fields) if fields.len() == 1 && fields.contains_key("ms") => {
            number("ms", (RUN_US_MAX / 1000) as f64).map(|ms| SeekTarget::Time((ms * 1000.0).round() as u64))
        }
        _ => Err(usual()),
    }
}

/// Validates the `limit` on the number of events that one call returns.
///
/// # Errors
/// When `limit` is out of range. The message says how to get more events.
pub fn events_limit(limit: f64) -> Result<usize, String> {
    if (0.0..=TRACE_MAX as f64).contains(&limit) {
        return Ok(limit as usize);
    }
    Err(say!("error-limit", most = TRACE_MAX).into())
}

/// Checks that a seek target lies within the run so far.
///
/// # Errors
/// When the target is beyond the run's end, which the message states.
pub fn check_reached(to: SeekTarget, timeline: &Timeline) -> Result<(), String> {
    let known = timeline.events_known();
    let end_us = timeline.end_us();
    match to {
        SeekTarget::Events(events) if events > known && timeline.branch().is_known() => {
            Err(say!("error-no-event-to-seek", event = events - 1, known).into())
        }
        SeekTarget::Time(at_us) if at_us > end_us => {
            Err(say!("error-run-ends", ms = (end_us as f64 / 1000.0).to_string()).into())
        }
        _ => Ok(()),
    }
}

/// The arguments for creating a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunArguments {
    /// The cluster's size, seed, options and disabled rules.
    pub setup: Setup,
    /// The servers' initial state.
    pub start: StartState,
}

/// Parses the arguments for a new run: the fields of a recording's `setup`, and `start`. Every field and
/// option may be omitted. The seed may also be a number, and `start` a state in shorthand
/// ([`wavetank_sim::notation`]).
///
/// # Errors
/// When the text is not a valid setup.
pub fn run_arguments(text: &str) -> Result<RunArguments, String> {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase", deny_unknown_fields)]
    struct RawRunArguments {
        servers: Option<u8>,
        seed: Seed,
        options: Value,
        #[serde(default)]
        rules_off: Rules,
        #[serde(default)]
        start: StartState,
    }

    let not_one =
        |why: serde_json::Error| String::from(say!("error-not-a-setup", why = error_without_position(&why)));
    let mut asked: Value = serde_json::from_str(text).map_err(not_one)?;
    if let Value::Object(fields) = &mut asked {
        let seed = seed_to_string(fields.get("seed"))?;
        fields.insert("seed".into(), seed);
        if let Some(Value::String(state)) = fields.get("start")
            && state != "empty"
        {
            let state = object(&[("state", &state.as_str().into())]);
            fields.insert("start".into(), state);
        }
        fields.entry("options").or_insert_with(|| object(&[]));
    }

    let asked: RawRunArguments = read(&asked).map_err(not_one)?;
    let options = match &asked.options {
        Value::Object(changes) => with_option_changes(&SimOptions::default(), changes),
        other => other.clone(),
    };
    let options = read(&options).map_err(not_one)?;

    let servers = asked.servers.unwrap_or(SERVERS);
    let setup = Setup { servers, seed: asked.seed, options, rules_off: asked.rules_off };
    let start = match asked.start {
        StartState::State(typed) => StartState::State(wavetank_sim::notation::start_text(&typed)),
        other => other,
    };

    let beginning = RunArguments { setup, start };
    beginning.check(asked.servers)?;
    Ok(beginning)
}

impl RunArguments {
    /// Checks that a run can start with these arguments, and has `servers` servers if that was given.
    fn check(&self, servers: Option<u8>) -> Result<(), String> {
        self.setup.options.check_new()?;
        let world = self.start.world(&self.setup).map_err(|why| why.to_string())?;
        let there = world.setup().servers;
        match servers {
            Some(asked) if asked != there => {
                Err(say!("error-servers-differ", start = u64::from(there), servers = u64::from(asked)).into())
            }
            _ => Ok(()),
        }
    }
}

/// Converts the seed argument to the string that recordings use.
fn seed_to_string(asked: Option<&Value>) -> Result<Value, String> {
    match asked {
        None | Some(Value::Null) => Ok(SEED.into()),
        Some(Value::Number(number)) => match number.as_u64() {
            Some(seed) if seed <= SAFE_MAX => Ok(seed.to_string().into()),
            _ => {
                let safe = SAFE_MAX.to_string();
                let most = u64::MAX.to_string();
                Err(say!("error-seed-not-safe", seed = number.to_string(), safe, most).into())
            }
        },
        Some(other) => Ok(other.clone()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;
    use wavetank_timeline::RunDriver;

    fn asked_for(short: &str) -> Value {
        let action = action(
            short,
            &SimOptions {
                raft: wavetank_raft::Options { heartbeat_us: 70_000, ..Default::default() },
                ..SimOptions::default()
            },
        );
        serde_json::to_value(action.unwrap_or_else(|why| panic!("{short}: {why}"))).unwrap()
    }

    /// Each shorthand, with its full form in recordings.
    const FORMS: &[(&str, &str)] = &[
        (r#"{"crash":"S1"}"#, r#"{"crash":{"server":"S1"}}"#),
        (r#"{"crash":{"server":"S1"}}"#, r#"{"crash":{"server":"S1"}}"#),
        (r#"{"restart":"S2"}"#, r#"{"restart":{"server":"S2"}}"#),
        (r#"{"stepDown":"S2"}"#, r#"{"stepDown":{"server":"S2"}}"#),
        (r#"{"fire":"S3"}"#, r#"{"fire":{"server":"S3","timer":"election"}}"#),
        (
            r#"{"fire":{"server":"S3","timer":"heartbeat"}}"#,
            r#"{"fire":{"server":"S3","timer":"heartbeat"}}"#,
        ),
        (r#"{"drop":"S1>S2@15000"}"#, r#"{"drop":{"message":"S1>S2@15000"}}"#),
        (r#"{"cut":["S1","S2"]}"#, r#"{"cut":{"from":"S1","to":"S2"}}"#),
        (r#"{"send":["S1","S2"]}"#, r#"{"send":{"from":"S1","to":"S2"}}"#),
        (r#"{"partition":[["S1"],["S2","S3"]]}"#, r#"{"partition":{"groups":[["S1"],["S2","S3"]]}}"#),
        (r#"{"linkPreset":"oneWay"}"#, r#"{"linkPreset":{"preset":"oneWay"}}"#),
        (r#"{"heal":true}"#, r#""heal""#),
        (r#"{"calm":true}"#, r#""calm""#),
        (r#""heal""#, r#""heal""#),
        (r#"{"manual":false}"#, r#"{"manual":{"on":false}}"#),
        (r#"{"setRules":["oneVotePerTerm"]}"#, r#"{"setRules":{"off":["oneVotePerTerm"]}}"#),
        (
            r#"{"submit":{"put":{"key":"x","value":"1"}}}"#,
            r#"{"submit":{"op":{"put":{"key":"x","value":"1"}}}}"#,
        ),
        (
            r#"{"submit":{"op":{"get":{"key":"x"}},"to":"S2"}}"#,
            r#"{"submit":{"op":{"get":{"key":"x"}},"to":"S2"}}"#,
        ),
        (r#"{"transfer":"S4"}"#, r#"{"transfer":{"to":"S4"}}"#),
        (r#"{"change":{"add":"S6"}}"#, r#"{"change":{"change":{"add":"S6"}}}"#),
        (r#"{"change":"leave"}"#, r#"{"change":{"change":"leave"}}"#),
        (
            r#"{"change":{"change":{"remove":"S1"},"at":"S2"}}"#,
            r#"{"change":{"change":{"remove":"S1"},"at":"S2"}}"#,
        ),
    ];

    #[test]
    fn short_forms_are_another_way_to_write_what_recordings_say() {
        for (short, long) in FORMS {
            assert_eq!(asked_for(short), serde_json::from_str::<Value>(long).unwrap(), "{short}");
        }
    }

    #[test]
    fn options_change_in_what_is_named_alone() {
        let options = |short| asked_for(short)["setOptions"]["options"].clone();
        let changed = options(r#"{"setOptions":{"link":{"lossPpm":5},"noop":true}}"#);
        assert_eq!(changed["heartbeatUs"], 70_000);
        assert_eq!(changed["noop"], true);
        assert_eq!(changed["link"]["lossPpm"], 5);
        assert_eq!(changed["link"]["latency"]["minUs"], 10_000);
        // The full form resets all other options to their defaults, as in a recording.
        let all = options(r#"{"setOptions":{"options":{"noop":true}}}"#);
        assert_eq!(all["heartbeatUs"], 50_000);
    }

    #[test]
    fn an_invalid_action_is_reported_in_a_sentence() {
        let table = [
            (r#"{"explode":"S1"}"#, "unknown variant `explode`"),
            (r#"{"crash":"<b>"}"#, "not a server"),
            (r#"{"crash":"S1","restart":"S2"}"#, "names crash and restart"),
            ("{}", "doesn't name an action"),
            (r#"{"crash":{"server":"S1","when":5}}"#, "unknown field `when`"),
            (r#"{"setOptions":{"heartbeat":5}}"#, "unknown field `heartbeat`"),
            ("null", "not an action"),
            ("", "not an action"),
            ("[]", "not an action"),
        ];
        for (text, words) in table {
            let why = action(text, &SimOptions::default()).unwrap_err();
            assert!(why.contains(words) && why.contains("{crash: \"S1\"}"), "{text}: {why}");
            assert!(!why.contains("column"), "{why}");
        }
    }

    #[test]
    fn a_moment_is_named_by_an_event_by_a_time_or_as_an_end() {
        assert_eq!(target("\"start\""), Ok(SeekTarget::Start));
        assert_eq!(target("\"end\""), Ok(SeekTarget::End));
        assert_eq!(target(r#"{"event":0}"#), Ok(SeekTarget::Events(1)));
        assert_eq!(target(r#"{"ms":1.5}"#), Ok(SeekTarget::Time(1500)));
        for text in
            ["", "5", "null", "\"middle\"", "{}", r#"{"ms":1,"event":1}"#, r#"{"ms":-1}"#, r#"{"event":"1"}"#]
        {
            assert!(target(text).unwrap_err().starts_with("seek takes"), "{text}");
        }
    }

    #[test]
    fn a_limit_of_events_above_the_bound_is_refused_with_the_bound_and_the_way_to_more() {
        for (limit, events) in [(0.0, 0), (1.9, 1), (20_000.0, 20_000)] {
            assert_eq!(events_limit(limit), Ok(events));
        }
        for limit in [20_001.0, -1.0, f64::NAN, f64::INFINITY] {
            let why = events_limit(limit).unwrap_err();
            assert!(
                why.contains("from 0 to 20,000") && why.contains("call again with a later `from`"),
                "{why}"
            );
        }
    }

    #[test]
    fn a_moment_that_the_run_has_not_come_to_is_refused() {
        let mut timeline = Timeline::new(&Setup::new(3, 1), StartState::Empty).unwrap();
        timeline.run_until(1_000_000);
        let known = timeline.events_known();
        for (to, comes) in [
            (SeekTarget::Events(known), true),
            (SeekTarget::Events(known + 1), false),
            (SeekTarget::Time(1_000_000), true),
            (SeekTarget::Time(1_000_001), false),
            (SeekTarget::End, true),
        ] {
            assert_eq!(check_reached(to, &timeline).is_ok(), comes, "{to:?}");
        }
    }

    #[test]
    fn a_setup_may_leave_out_everything() {
        let empty = run_arguments("{}").unwrap();
        assert_eq!(empty, RunArguments { setup: Setup::new(5, 1), start: StartState::Empty });
        let one =
            run_arguments(r#"{"servers":3,"seed":7,"rulesOff":["oneVotePerTerm"],"options":{"noop":true}}"#);
        let setup = one.unwrap().setup;
        assert_eq!((setup.servers, setup.seed, setup.options.raft.noop), (3, Seed(7), true));
        assert_eq!(setup.rules_off.off().count(), 1);
        let part =
            run_arguments(r#"{"options":{"link":{"lossPpm":5},"election":{"maxUs":400000}}}"#).unwrap();
        assert_eq!(part.setup.options.link.latency.min_us, 10_000);
        assert_eq!(
            (part.setup.options.raft.election.min_us, part.setup.options.raft.election.max_us),
            (150_000, 400_000)
        );
    }

    #[test]
    fn a_start_brings_its_servers_along() {
        let state = "S1:L2 12 c1 / S2:F2 12 / S3:F1 1";
        let wanted = StartState::State(state.into());
        for text in [json!({ "start": state }), json!({ "start": { "state": state }, "servers": 3 })] {
            assert_eq!(run_arguments(&text.to_string()).unwrap().start, wanted);
        }
        let pasted =
            run_arguments(&json!({ "start": "index: 1 2\nServer 1: 1 1\nServer 2: 1" }).to_string()).unwrap();
        assert_eq!(pasted.start.world(&pasted.setup).unwrap().servers().len(), 2);
        let why = run_arguments(&json!({ "start": state, "servers": 5 }).to_string()).unwrap_err();
        assert!(why.starts_with("The initial state has 3 servers"), "{why}");
    }

    #[test]
    fn seeds_of_any_kind_are_read_exactly_or_refused() {
        let seed_of =
            |json: &str| run_arguments(&format!("{{\"seed\":{json}}}")).map(|asked| asked.setup.seed.0);
        assert_eq!(seed_of("\"18446744073709551615\""), Ok(u64::MAX));
        assert_eq!(seed_of("9007199254740991"), Ok(SAFE_MAX));
        for (text, words) in [
            ("9007199254740993", "a bigint or a string"),
            ("1.5", "not a whole number"),
            ("-1", "not a whole number"),
            ("\"-1\"", "is not a seed"),
            ("true", "not a setup"),
        ] {
            let why = seed_of(text).unwrap_err();
            assert!(why.contains(words), "{text}: {why}");
        }
    }

    #[test]
    fn an_invalid_setup_is_reported_in_a_sentence() {
        let table = [
            (r#"{"sevrers":5}"#, "unknown field `sevrers`"),
            (r#"{"servers":40}"#, "40 servers"),
            (r#"{"servers":300}"#, "invalid value: integer `300`"),
            (r#"{"options":{"heartbeat":5}}"#, "unknown field `heartbeat`"),
            (r#"{"options":{"heartbeatUs":0}}"#, "0 ms is out of range for heartbeat"),
            (r#"{"options":7}"#, "invalid type"),
            (r#"{"rulesOff":["x"]}"#, "unknown variant `x`"),
            (r#"{"start":"S1:Q"}"#, "initial state"),
            ("5", "invalid type"),
            ("", "not a setup"),
        ];
        for (text, words) in table {
            let why = run_arguments(text).unwrap_err();
            assert!(why.contains(words), "{text}: {why}");
        }
    }
}
