//! Every command rejects bad input with exit code 2, and says what was wrong, where, and what to do.

use super::{BROKEN, CommandOutput, HOLDS, expect_exit, file, folder, wavetank};
use std::fs::{self, File};

/// Arguments, and the expected parts of the error. `@name` is a file in the test's folder, and `!` a valid
/// recording.
const TABLE: &[(&str, &[&str])] = &[
    ("", &["Usage: wavetank <COMMAND>"]),
    ("serch !", &["unrecognized subcommand 'serch'", "'search'"]),
    ("run", &["<FILE>"]),
    ("run ! --faster", &["unexpected argument '--faster'"]),
    // Files.
    ("run @history.json", &["This is a client history", "`wavetank check-history`"]),
    ("run @jepsen.edn", &["This is a Jepsen history", "`wavetank check-history`"]),
    ("run @log.shiviz", &["This is a ShiViz log", "open its recording"]),
    ("run @etcd.ndjson", &["This is a trace of etcd's Raft", "`wavetank open` reads it"]),
    ("run @words.txt", &["This is a run described in sentences"]),
    ("search --goal leaders>=2 --from @trace.ndjson", &["This is a trace"]),
    ("shrink @trace.ndjson", &["This is a trace"]),
    ("run @package.json", &["not a Wavetank run but some other JSON"]),
    ("run @letter.txt", &["not a Wavetank run but some other text"]),
    ("run @longer.json", &["lasts 7200.000001 s; the maximum is 7200 s"]),
    ("run @missing.json", &["missing.json", "can't be read"]),
    ("run @.", &["can't be read"]),
    ("run @empty.json", &["empty.json", "not a Wavetank run", "right file or link?"]),
    ("run w1.eJyrVkrOSCw", &["the link: The end of the link is missing", "Copy the whole link again"]),
    (
        "run https://wavetank.example/#w2.eJyrVkrOSCw",
        &["has version 2", "only up to version 1", "a later one"],
    ),
    ("run @trace.ndjson", &["This is a trace", "open its recording"]),
    ("export @trace.ndjson --to words", &["This is a trace", "open its recording"]),
    ("run @hunt.json", &["This is a result of `wavetank fuzz`", "open its recording"]),
    ("run @way.json", &["a result of `wavetank reach`", "open its recording"]),
    ("run @truncated.json", &["This Wavetank run is incomplete", "EOF", "line"]),
    ("run @picture.png", &["binary data, not a text file"]),
    ("run @huge.json", &["longer than 33554432 bytes", "right file"]),
    ("lesson check @huge.json", &["longer than 100000 bytes, which is the limit", "split it"]),
    ("run @newer.json", &["has format 9", "only up to format 1", "later one"]),
    ("run @meaning.json", &["simulates differently", "semantics 9", "this wavetank has 2", "later one"]),
    ("run @zero.json", &["use format 0, which never existed"]),
    ("run @nothing.json", &["use semantics 0, which never existed"]),
    ("run @crowd.json", &["setup is not valid", "servers"]),
    ("run @rule.json", &["unknown variant `gravity`", "line"]),
    ("run @field.json", &["unknown field `colour`", "line"]),
    ("run @order.json", &["Action 2", "earlier than the one before it"]),
    ("run @forever.json", &["the maximum is 7200 s"]),
    ("run @state.json", &["initial state is not valid", "S1 comes next"]),
    ("run @paper.json", &["paper", "leave out all other protocol options"]),
    // Values.
    ("run ! --off gravity", &["--off", "no rule ‘gravity’"]),
    ("run ! --off onevotperterm", &["did you mean ‘oneVotePerTerm’?"]),
    ("run ! --on oneVotePerTrem", &["did you mean ‘oneVotePerTerm’?"]),
    ("run ! --on preVote --off preVote", &["‘preVote’ can't be both on and off"]),
    ("run ! --until 5", &["unit is missing", "10s"]),
    ("run ! --until 5y", &["‘y’ is not a unit of time"]),
    ("run ! --until s", &["not a time"]),
    ("run ! --until 1.2.3s", &["not a time"]),
    ("run ! --until 1.1234567s", &["whole microseconds"]),
    ("run ! --until 0.5us", &["whole microseconds"]),
    ("run ! --until 7200.000001s", &["at most 2 h (7200000000 us)"]),
    ("run ! --until 7200.00000000000000000000001s", &["at most 2 h"]),
    ("run ! --until .s", &["not a time"]),
    ("run ! --until 5..s", &["not a time"]),
    ("run ! --until=-5s", &["not a unit of time"]),
    ("run ! --until 3h", &["at most 2 h"]),
    ("run ! --until 99999999999999999999999999999999999999999999999s", &["at most 2 h"]),
    ("run ! --until 18446744073709551615h", &["at most 2 h"]),
    ("run @before.json --until 1s --on gravity", &["no rule"]),
    // Output paths.
    ("run ! --trace @no/such/folder.ndjson", &["can't be written", "another path"]),
    ("run @copy.json --trace @copy.json", &["this is the input file"]),
    ("export @copy.json --to trace --out @copy.json", &["this is the input file"]),
    ("export ! --to trace --out @.", &["can't be written"]),
    ("export !", &["--to <FORMAT>"]),
    ("export ! --to pdf", &["invalid value 'pdf'", "trace, history, shiviz"]),
    ("export @truncated.json --to shiviz", &["This Wavetank run is incomplete"]),
    ("export @missing.json --to history", &["can't be read"]),
    // Fuzzing.
    ("fuzz --seeds 5", &["two numbers such as 0..1000"]),
    ("fuzz --seeds 9..3", &["9..3 is empty", "second number has to be larger"]),
    ("fuzz --seeds 7..7", &["7..7 is empty"]),
    ("fuzz --seeds 0..18446744073709551616", &["not a whole number from 0 to 18446744073709551615"]),
    ("fuzz --seeds=-3..4", &["‘-3’ is not a whole number"]),
    ("fuzz --seeds 0..4 --shard 0/3", &["parts are 1 to 3"]),
    ("fuzz --seeds 0..4 --shard 4/3", &["no part 4 of 3"]),
    ("fuzz --seeds 0..4 --shard 3", &["2/8"]),
    ("fuzz --seeds 0..4 --off logUpToDat", &["did you mean ‘logUpToDate’?"]),
    ("fuzz --seeds 0..4 --length 0s", &["longer than 0"]),
    (
        "fuzz --seeds 0..4 --length 7180.000001s",
        &["20 s after its faults", "at most 7200 s", "Use 7180s or less"],
    ),
    ("fuzz --seeds 0..4 --length 2h", &["--ending never"]),
    ("fuzz --seeds 0..4 --length 100h", &["at most 2 h"]),
    ("fuzz --seeds 0..4 --servers 10", &["10 is not in 1..=9"]),
    ("fuzz --seeds 0..4 --threads 0", &["0 is not in 1..=1024"]),
    ("fuzz --seeds 0..4 --plan everything", &["figure2, all"]),
    ("fuzz --seeds 0..4 --ending soon", &["drawn, healed, majority, never"]),
    ("fuzz --seeds 0..4 --budget 0s", &["longer than 0"]),
    ("fuzz --seeds 0..4 --budget soon", &["not a unit of time"]),
    ("fuzz --seeds 0..4 --canary gravity", &["no rule ‘gravity’"]),
    ("fuzz --seeds 0..4 --off logUpToDate --canary logUpToDate", &["‘logUpToDate’ is off anyway"]),
    ("fuzz --seeds 0..4 --run-limit 1s", &["--out-dir <DIR>"]),
    ("fuzz --seeds 0..4 --out-dir @campaign --json", &["cannot be used with"]),
    ("fuzz --seeds 0..4 --out-dir @letter.txt", &["letter.txt", "can't be written"]),
    // Campaigns.
    ("merge", &["<DIR>"]),
    ("merge @missing", &["missing", "can't be read"]),
    ("merge @.", &["there is no shard in it", "`wavetank fuzz --out-dir`"]),
    // Searches.
    ("search", &["--goal <GOAL>"]),
    ("search --goal leders>=2", &["\n  leders>=2\n  ^\n", "did you mean ‘leaders’?"]),
    ("search --goal leaders>=", &["\n  leaders>=\n           ^\n"]),
    ("search --goal canWin(S7)", &["there is no S7", "S1 to S3"]),
    ("search --goal violated(OneVote)", &["properties of Figure 3", "One Vote is not one of them"]),
    ("search --goal leader(S2)=S1", &["which leader a server follows"]),
    ("search --goal leaders>=2 --servers 0", &["0 is not in 1..=9"]),
    ("search --goal leaders>=2 --max 9999999999999", &["--max"]),
    ("search --goal leaders>=2 --terms 0", &["--terms"]),
    ("search --goal leaders>=2 --terms 99999999999", &["--terms"]),
    ("search --goal leaders>=2 --memory lots", &["500MiB or 2GiB"]),
    (
        "search --goal leaders>=2 --memory 99999999999999999999GiB",
        &["the maximum is 18446744073709551615 bytes"],
    ),
    (
        "search --goal leaders>=2 --memory 18446744073709551616b",
        &["the maximum is 18446744073709551615 bytes"],
    ),
    ("search --goal leaders>=2 --memory 1024", &["unit is missing", "500MiB or 2GiB"]),
    ("search --goal leaders>=2 --memory=-1KiB", &["not a size"]),
    ("search --goal leaders>=2 --grain sand", &["move, message"]),
    ("search --goal leaders>=2 --state S2:L1", &["--state", "S1 comes next"]),
    ("search --goal leaders>=2 --state S1:L99999999", &["term 99999999", "at most 998"]),
    ("search --goal leaders>=2 --from @missing.json", &["can't be read"]),
    ("search --goal leaders>=2 --from @truncated.json", &["This Wavetank run is incomplete"]),
    ("search --goal leaders>=2 --from ! --servers 3", &["cannot be used with"]),
    // Reaching a state.
    ("reach", &["<STATE>"]),
    ("reach S2:L1", &["the state: ", "S1 comes next"]),
    ("reach S1/S2/S3/S4/S5/S6/S7/S8/S9/S10", &["the state: ", "1 to 9 servers"]),
    ("reach S1:P1/S2:F1/S3:F1", &["the state: ", "does not cover PreVote", "S1"]),
    ("reach S1:F2/S2:F2/S3:F2 --shortest --terms 1", &["term 2", "use --terms 2 --logs 0 or more"]),
    ("reach S1:F2.2/S2:F2/S3:F2 --shortest", &["the state: "]),
    ("reach S1:F5000/S2:F5000/S3:F5000", &["term 5000", "at most 1000"]),
    ("reach S1 --off gravity", &["no rule ‘gravity’"]),
    ("reach S1 --out @no/such/folder.json --json --state S1", &["unexpected argument '--state'"]),
    // Shrinking.
    ("shrink", &["<FILE>"]),
    ("shrink @missing.json", &["can't be read"]),
    ("shrink @truncated.json", &["This Wavetank run is incomplete"]),
    ("shrink ! --property Gravity", &["there is no such property", "ElectionSafety"]),
    ("shrink ! --goal leders>=2", &["did you mean ‘leaders’?"]),
    ("shrink ! --goal leaders>=2 --property Order", &["cannot be used with"]),
    ("shrink ! --replays=-1", &["--replays"]),
    ("shrink @copy.json --out @copy.json", &["this is the input file"]),
    // Histories.
    ("check-history @missing.json", &["can't be read"]),
    ("check-history @empty.json", &["this is not a history but an empty file"]),
    ("check-history @truncated.json", &["this is not a history but a run", "export FILE --to history"]),
    ("check-history @trace.ndjson", &["this is not a history but a trace", "from its recording"]),
    ("check-history @log.shiviz", &["this is not a history but a ShiViz log"]),
    ("check-history @half.json", &["the history cannot be read", "EOF", "line"]),
    ("check-history @package.json", &["the history cannot be read", "line 1"]),
    ("check-history @op.json", &["unknown variant `frobnicate`", "line 1"]),
    ("check-history @back.json", &["‘ret’ 1 is earlier than ‘call’ 5", "line 1"]),
    ("check-history !", &["this is not a history but a run"]),
    ("check-history @op.json --steps many", &["--steps"]),
];

#[test]
fn what_makes_no_sense_is_reported_and_ends_with_2() {
    let folder = folder("bad_input");
    let good = fs::read_to_string(file(HOLDS)).unwrap();
    let change = |from: &str, to: &str| {
        assert!(good.contains(from), "{from}");
        good.replacen(from, to, 1)
    };
    let action = |at_us: u64| format!(r#"{{"when":{{"atUs":{at_us}}},"action":"heal"}},"#);
    let files = [
        ("empty.json", String::new()),
        ("truncated.json", good[..good.len() / 2].to_string()),
        ("newer.json", change("\"format\": 1", "\"format\": 9")),
        ("meaning.json", change("\"semantics\": 2", "\"semantics\": 9")),
        ("nothing.json", change("\"semantics\": 2", "\"semantics\": 0")),
        ("zero.json", change("\"format\": 1", "\"format\": 0")),
        ("crowd.json", change("\"servers\": 5", "\"servers\": 200")),
        ("rule.json", change("\"rulesOff\": []", "\"rulesOff\": [\"gravity\"]")),
        ("field.json", change("\"noop\"", "\"colour\": 1, \"noop\"")),
        ("order.json", change("\"actions\": [", &format!("\"actions\": [{}{}", action(9), action(8)))),
        ("forever.json", change("\"atUs\": 5330000", "\"atUs\": 18446744073709551615")),
        ("state.json", change("\"start\": \"empty\"", "\"start\": {\"state\": \"S2:L1\"}")),
        ("paper.json", change("\"noop\"", "\"paper\": true, \"noop\"")),
        ("trace.ndjson", expect_exit(&["export", &file(HOLDS), "--to", "trace", "--until", "1s"], 0)),
        ("hunt.json", expect_exit(&["fuzz", "--seeds", "0..1", "--length", "1s", "--json"], 0)),
        ("way.json", expect_exit(&["reach", "S1:L1 / S2:F1 / S3:F0", "--json"], 0)),
        ("longer.json", change("\"atUs\": 5330000", "\"atUs\": 7200000001")),
        ("history.json", expect_exit(&["export", &file(HOLDS), "--to", "history"], 0)),
        ("half.json", expect_exit(&["export", &file(HOLDS), "--to", "history"], 0)[..600].to_string()),
        ("log.shiviz", expect_exit(&["export", &file(HOLDS), "--to", "shiviz"], 0)),
        ("words.txt", expect_exit(&["export", &file(HOLDS), "--to", "words"], 0)),
        ("jepsen.edn", "{:process 0, :type :invoke, :f :write, :value 1, :time 10, :index 0}\n".into()),
        ("etcd.ndjson", "{\"tag\":\"trace\",\"event\":{\"name\":\"InitState\",\"nid\":\"1\"}}\n".into()),
        ("package.json", "{\"name\":\"x\",\"version\":\"1.0.0\"}".into()),
        ("letter.txt", "Dear reader,\n".into()),
        ("before.json", good.clone()),
        ("copy.json", good.clone()),
        ("op.json", r#"[{"client":1,"key":"x","op":"frobnicate","call":0,"ret":null}]"#.into()),
        ("back.json", r#"[{"client":1,"key":"x","op":"get","out":null,"ok":true,"call":5,"ret":1}]"#.into()),
    ];
    for (name, text) in files {
        fs::write(folder.join(name), text).unwrap();
    }
    fs::write(folder.join("picture.png"), [0x89, b'P', b'N', b'G', 0xff]).unwrap();
    File::create(folder.join("huge.json")).unwrap().set_len(33 << 20).unwrap();

    let mut wrong = Vec::new();
    for (line, expected) in TABLE {
        let place = |word: &str| match word.split_at(usize::from(!word.is_empty())) {
            ("@", name) => folder.join(name).to_str().unwrap().to_string(),
            ("!", "") => file(HOLDS),
            _ => word.to_string(),
        };
        let arguments: Vec<String> = line.split_whitespace().map(place).collect();
        let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
        let CommandOutput { code, out, err } = wavetank(&arguments);
        assert_eq!((code, out.as_str()), (2, ""), "{line}: {err}");
        let missing = expected.iter().filter(|expected| !err.contains(**expected));
        wrong.extend(missing.map(|expected| format!("{line}: ‘{expected}’ is not in\n{err}")));
        assert!(line.is_empty() || err.starts_with("error: ") && !err.contains("docs/"), "{line}: {err}");
        assert!(err.len() < 3000, "{line}: {err}");
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    // The input was not overwritten.
    assert_eq!(fs::read_to_string(folder.join("copy.json")).unwrap(), good);
}

/// If the output file can't be written, both the error and the result are printed.
#[test]
fn a_find_that_can_not_be_written_is_still_reported() {
    let fuzz_args = ["fuzz", "--seeds", "0..9", "--length", "5s", "--off", "commitAfterQuorum"];
    let CommandOutput { code, out, err } =
        wavetank(&[&fuzz_args[..], &["--out", "/no/such/folder/x.json"]].concat());
    assert_eq!(code, 2);
    assert!(out.contains("To repeat it: wavetank fuzz") && err.contains("can't be written"), "{out}{err}");
    assert_eq!(wavetank(&["run", &file(BROKEN), "--trace", "/no/such/x.ndjson"]).code, 2);
}
