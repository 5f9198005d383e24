//! Input files in the encodings and formats that real tools save, and JSON results for scripts.

use super::{BROKEN, HOLDS, expect_exit, file, folder, wavetank};
use serde_json::Value;
use std::fs;
use wavetank::timeline::{ReplayMatchStatus, RunDocument};

fn made(name: &str) -> String {
    file(&format!("tests/data/foreign/made/{name}"))
}

fn json(arguments: &[&str], code: i32) -> Value {
    serde_json::from_str(&expect_exit(arguments, code)).unwrap()
}

/// Writes a file into a folder of its own, and returns its path.
fn written(name: &str, bytes: impl AsRef<[u8]>) -> String {
    let path = folder(&format!("as-saved-{name}")).join(name);
    fs::write(&path, bytes).unwrap();
    path.display().to_string()
}

#[test]
fn histories_get_their_right_verdicts() {
    for (name, code, words) in [
        ("named-processes.jsonl", 1, "2 operations: not linearizable"),
        ("starts-at-zero.edn", 1, "assumed to be empty at the start. If not, use --initial"),
        ("versioned.edn", 0, "order of their versions"),
        ("versioned-register.edn", 0, "2 operations"),
        ("seconds.jsonl", 0, "read as seconds"),
        ("cas-of-three.edn", 0, "3 operations"),
        ("overlap.json", 0, "Warning: a client sends one request at a time"),
        ("set-order.edn", 0, "linearizable"),
        ("bigint.edn", 0, "linearizable"),
        ("discard-last.edn", 0, "linearizable"),
        ("char-paren.edn", 0, "linearizable"),
        ("nan.edn", 0, "linearizable"),
        ("string-vs-int.edn", 1, "‘\"1\"’"),
        ("spaces-in-strings.edn", 1, "[\"a\" \"b c\" \"d\"]"),
    ] {
        let out = expect_exit(&["check-history", &made(&format!("histories/{name}"))], code);
        assert!(out.contains(words), "{name}: {out}");
    }
    let from_zero = made("histories/starts-at-zero.edn");
    let line = json(&["check-history", &from_zero, "--initial", "0", "--json"], 0);
    assert_eq!((&line["operations"], &line["keys"][0]["order"]), (&3.into(), &[0, 2, 4].into()));
    expect_exit(&["check-history", &from_zero, "--initial", "1"], 1);
    // The value is the same, and only its version shows that the read is stale.
    let versioned = fs::read_to_string(made("histories/versioned.edn")).unwrap();
    expect_exit(
        &[
            "check-history",
            &written("stale.edn", versioned.replace(":read, :value [5 [1 3]]", ":read, :value [5 [2 3]]")),
        ],
        1,
    );
    let dates = r#"{"client":1,"op":"put","value":1,"call":"2026-03-09T09:00:00Z","ret":"2026-03-09T09:00:01Z"}
        {"client":2,"op":"get","out":null,"call":"2026-03-09T09:00:01Z","ret":"2026-03-09T09:00:02Z"}"#;
    expect_exit(&["check-history", &written("dates.json", format!("```json\n{dates}\n```"))], 0);
    expect_exit(
        &[
            "check-history",
            &written(
                "later.json",
                dates.replace("\"call\":\"2026-03-09T09:00:01Z", "\"call\":\"2026-03-09T09:00:01.5Z"),
            ),
        ],
        1,
    );
}

#[test]
fn reading_nothing_is_never_a_pass() {
    let nats = "[7] 2026/12/18 18:48:03.496114 [INF] Starting nats-server\n";
    let wide = format!("{{\"vars\":[],\"states\":[{}0]}}", "0,".repeat(2_000_000));
    let tall =
        format!("State 1: <Initial predicate>\n/\\ x = <<\n{}", "1, 1, 1, 1, 1, 1, 1, 1,\n".repeat(400_000));
    for (command, name, text, words) in [
        ("open", "nats.log", nats, "`debug: true`"),
        ("open", "logs.zip", "PK\x03\x04", "zip archive. Unpack it"),
        ("open", "wide.itf.json", &wide, "2,000,000 values"),
        ("open", "tall.tlc", &tall, "larger than 8"),
        ("check-history", "none.edn", "{:process :nemesis, :type :info, :f :kill}", "no client operations"),
    ] {
        let output = wavetank(&[command, &written(name, text)]);
        assert!(output.code == 2 && output.err.contains(words), "{name}: {}", output.err);
    }
}

#[test]
fn a_folder_is_read_and_its_other_files_are_named() {
    let output = wavetank(&["open", &file("tests/data/foreign/nomad-1.11.3")]);
    assert!(
        output.code == 0 && output.err.contains("left out") && output.err.contains("status.tsv"),
        "{}",
        output.err
    );
    assert!(
        output.out.contains("4 servers") && output.out.contains("Election Safety held"),
        "{}",
        output.out
    );
}

#[test]
fn a_lesson_and_a_students_file_give_the_same_grade_however_they_were_saved() {
    let [lesson, work] =
        ["week5.md", "export.json"].map(|name| fs::read_to_string(made(&format!("typed/{name}"))).unwrap());
    let grade = |lesson: &[u8], work: &[u8]| {
        expect_exit(
            &["grade", &written("export.json", work), "--assignment", &written("week5.md", lesson)],
            0,
        )
    };
    let expected = grade(lesson.as_bytes(), work.as_bytes());
    let forms: [fn(&str) -> Vec<u8>; 4] = [
        |text| format!("\u{feff}{}", text.replace('\n', "\r\n")).into(),
        |text| text.replace('\n', "\r").into(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
    ];
    for form in forms {
        assert_eq!(grade(&form(&lesson), &form(&work)), expected);
    }
    let indented = serde_json::to_string_pretty(&work.parse::<Value>().unwrap()).unwrap();
    assert_eq!(grade(lesson.as_bytes(), indented.as_bytes()), expected);
    let cut =
        wavetank(&["grade", &written("cut.json", &work[..900]), "--assignment", &made("typed/week5.md")]);
    assert!(cut.out.contains("is damaged (EOF"), "{}", cut.out);
}

#[test]
fn a_lesson_that_is_saved_again_as_utf_8_keeps_its_version() {
    let lesson = "# Café\nformat: 3\nminutes: 1\n\nA client’s order.\n\n```start\nservers 3\nelect S1\n\
                  propose S1 price=5€\npropose S1 café=crème\n```\n\n\
                  ask: Is S1 the leader?\n- [x] Yes :: leaders = 1\n- [ ] No\nbecause: It won “term 1”.\n";
    let copy = expect_exit(&["lesson", "export", &written("cafe.md", lesson), "--no-solutions"], 0);
    // Answers are stored under this version, which 0.7.0 gave to the same text in Windows-1252.
    assert!(copy.contains("assignment: e426668a\n"), "{copy}");
}

#[test]
fn a_file_in_another_encoding_is_named_and_refused_by_every_command() {
    let file = written("polish.txt", b"# \xa3\xf3d\x9f\ncity = \xa3\xf3d\x9f\n");
    for command in ["run", "lesson check", "sheet", "check-history", "shrink"] {
        let output = wavetank(&[command.split(' ').collect(), vec![file.as_str()]].concat());
        assert_eq!(output.code, 2, "{command}");
        assert!(
            output.err.contains("polish.txt") && output.err.contains("Save it as UTF-8"),
            "{command}: {}",
            output.err
        );
    }
}

#[test]
fn values_stay_text() {
    let export = |form| expect_exit(&["export", &made("typed/values.json"), "--to", form], 0);
    let printed =
        [expect_exit(&["open", &made("typed/escape.shiviz")], 0), export("words"), export("jepsen")];
    assert!(printed.iter().all(|text| text.contains("\\u001b") && !text.contains('\x1b')), "{printed:?}");
    assert!(!export("mermaid").contains("%%{"));
    assert!(["[[", "**", "__", "//", "\u{2028}"].iter().all(|sign| !export("plantuml").contains(sign)));
    let log = export("shiviz");
    let read = json(&["open", "--json", &written("values.log", &log)], 0);
    assert_eq!(read["accounts"][0]["facts"].as_array().unwrap().len(), log.lines().count() / 2 - 1);
}

#[test]
fn run_search_and_shrink_have_json() {
    let run = json(&["run", &file(BROKEN), "--json"], 1);
    assert!(run["violations"][0]["property"].is_string(), "{run}");
    let digest = json(&["run", &file(HOLDS), "--json"], 0)["digest"].as_str().unwrap().to_owned();
    assert!(expect_exit(&["run", &file(HOLDS), "--digest"], 0).contains(&digest));
    let search = json(&["search", "--goal", "leaders = 1", "--json"], 0);
    assert_eq!((&search["found"], search["steps"].as_array().map(Vec::len)), (&true.into(), Some(2)));
    assert_eq!(json(&["search", "--goal", "leaders = 1", "--max", "1", "--json"], 3)["ended"], "steps");
    let small = json(&["shrink", &file(BROKEN), "--json"], 0);
    assert_eq!(
        (&small["ended"], &small["violations"][0]["property"]),
        (&"complete".into(), &run["violations"][0]["property"])
    );
}

#[test]
fn a_run_is_written_with_digests_on_request() {
    let path = folder("digests").join("found.json").display().to_string();
    expect_exit(&["search", "--goal", "leaders = 1", "--digests", "--out", &path], 0);
    let mut branch = RunDocument::from_text(&fs::read_to_string(&path).unwrap()).unwrap().branches.remove(0);
    let digest = json(&["run", &path, "--json"], 0)["digest"].clone();
    assert_eq!(digest, branch.marks.last().unwrap().digest.to_string());
    assert_eq!(branch.replay_status(), Ok(ReplayMatchStatus::Own));
    branch.marks.last_mut().unwrap().digest.0 ^= 1;
    assert_ne!(branch.replay_status(), Ok(ReplayMatchStatus::Own));
}

#[test]
fn grading_runs_no_code_from_a_students_file() {
    let (lesson, work) = (made("typed/week5.md"), fs::read_to_string(made("typed/export.json")).unwrap());
    let grade = |work: &str| {
        expect_exit(&["grade", &written("coder.json", work.as_bytes()), "--assignment", &lesson], 0)
    };
    let trace = written("trace.txt", b"untouched");
    let mut saved = wavetank::learn::stored_progress::StoredProgress::parse(&work).unwrap();
    saved.set_server("python", &format!("open({trace:?}, 'w')"));
    saved.set_server("javascript", &format!("(await import('node:fs')).writeFileSync({trace:?}, '')"));
    assert_eq!(grade(&saved.to_file()), grade(&work));
    assert_eq!(fs::read_to_string(trace).unwrap(), "untouched");
}
