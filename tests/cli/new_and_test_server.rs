//! `wavetank new` and `wavetank test`, as a learner and a grader use them.

use super::{CommandOutput, command, decode_output, file, folder};
use crate::interpreter::PYTHON;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

pub const SOLUTION: &str = include_str!("../guest/solution.py");
const HANDLER: &str = "    def on_request_vote(self, candidate: str, m: RequestVote) -> None:\n";

/// Runs a command line, in which `python3` stands for this system's Python.
pub fn in_folder(folder: &Path, words: &str) -> CommandOutput {
    let words: Vec<_> = words.split(' ').map(|word| if word == "python3" { PYTHON } else { word }).collect();
    decode_output(command(&words).current_dir(folder).output().unwrap())
}

/// A folder with the kit, and this as server.py.
pub fn python(name: &str, source: &str) -> PathBuf {
    let folder = folder(name);
    assert_eq!(in_folder(&folder, "new python").code, 0);
    fs::write(folder.join("server.py"), source).unwrap();
    folder
}

/// The solution, whose RequestVote handler begins with these lines, and the number of the first.
pub fn handler_with(lines: &str) -> (String, usize) {
    let (before, after) = SOLUTION.split_once(HANDLER).unwrap();
    let lines = lines.lines().fold(String::new(), |all, line| all + "        " + line + "\n");
    (format!("{before}{HANDLER}{lines}{after}"), before.lines().count() + 2)
}

#[track_caller]
pub fn assert_says(text: &str, pieces: &[&str]) {
    for piece in pieces {
        assert!(text.contains(piece), "no `{piece}` in:\n{text}");
    }
}

#[test]
fn a_starter_gets_a_first_verdict_and_is_never_overwritten() {
    for language in ["python", "javascript"] {
        let folder = folder(&format!("starter-{language}"));
        let advice = in_folder(&folder, &format!("new {language} raft")).out;
        let CommandOutput { code, out, .. } =
            in_folder(&folder, advice.trim_end().rsplit_once("wavetank ").unwrap().1);
        assert_eq!(code, 1);
        assert_says(
            &out,
            &["Stage 1, Vote: FAILED", "(adoptHigherTerm)", "One input is enough", "does nothing"],
        );
        assert_says(&out, &["first `npm install ./wavetank.tgz`, and then `npx wavetank`"]);
        let again = in_folder(&folder, &format!("new {language} raft"));
        assert_eq!(again.code, 2);
        assert_says(&again.err, &["exists already"]);
    }
}

#[test]
fn a_failure_is_the_same_every_time_and_goes_to_json_junit_and_a_run() {
    let source = handler_with("print('asked by', candidate, '<&\\x1b')").0.replace("is_free and ", "");
    let folder = python("failure", &source);
    let test = |flags: &str| {
        in_folder(&folder, &format!("test --seed 3 --step-limit 60s {flags} -- python3 server.py"))
    };
    let CommandOutput { code, out, err } = test("--threads 1 --junit report.xml");
    assert_eq!(code, 1);
    assert!(err.starts_with("wavetank: found in a drill, ") && err.lines().count() == 1, "{err}");
    let whole_run = fs::read_to_string(folder.join("failure.wavetank.txt")).unwrap();
    assert!(whole_run.contains("| asked by S") && !whole_run.contains('\x1b'), "{whole_run}");
    assert_says(
        &out,
        &["it has already voted for", "Figure 2, RequestVote, step 2", "| asked by S", "2 inputs are enough"],
    );
    assert!(!out.contains('\x1b'));
    assert_eq!(test("--threads 3").out, out);
    let repeat = out.lines().find_map(|line| line.strip_prefix("Repeat: wavetank ")).unwrap();
    assert_eq!(in_folder(&folder, repeat).out, out);

    let json: Value = serde_json::from_str(&test("--json").out).unwrap();
    let [first, second] = [&json["stages"][0], &json["stages"][1]];
    assert_eq!(
        [&first["failure"]["check"], &first["failure"]["kind"], &second["status"]],
        ["oneVotePerTerm", "error", "skipped"]
    );

    let read = "import xml.etree.ElementTree as x; s = x.parse('report.xml').find('testsuite'); \
                f = s.find('testcase/failure'); print(s.get('tests'), s.get('skipped'), f.get('type'), '<&' in f.text)";
    let parsed = Command::new(PYTHON).args(["-c", read]).current_dir(&folder).output().unwrap();
    assert_eq!(decode_output(parsed).out, "7 6 oneVotePerTerm True\n");

    fs::write(folder.join("notes.txt"), "mine").unwrap();
    assert_says(&test("-o notes.json").err, &["notes.txt is not from an earlier test"]);
    assert_eq!(fs::read_to_string(folder.join("notes.txt")).unwrap(), "mine");

    fs::remove_file(folder.join("server.py")).unwrap();
    assert_says(&in_folder(&folder, "run failure.wavetank.json").out, &["One Vote"]);
}

#[test]
fn real_chance_and_huge_numbers_are_named() {
    let cases = [
        (
            "import os; self.io.set_timer('x', 1 + os.urandom(1)[0])",
            "The same inputs gave two different answers",
        ),
        ("self.commit_index = 10**18", "`commit_index` must be a whole number from 0 to 1,000,000,000"),
        ("import os; os._exit(7)", "exited with code 7"),
    ];
    for (nth, (line, expected)) in cases.into_iter().enumerate() {
        let out =
            in_folder(&python(&format!("chance-{nth}"), &handler_with(line).0), "test -- python3 server.py")
                .out;
        assert_says(&out, &["S1 gets RequestVote(term", expected]);
    }
}

#[test]
fn a_habit_is_a_note_and_fails_only_with_strict() {
    let folder = python("strict", &SOLUTION.replace("in (None, candidate)", "is None"));
    let lenient = in_folder(&folder, "test --stage 1 --step-limit 60s -- python3 server.py");
    assert_says(
        &lenient.out,
        &["passed", "Note: S1 has already voted for S2", "no more harm than a lost message"],
    );
    let strict = in_folder(&folder, "test --stage 1 --strict --step-limit 60s -- python3 server.py");
    assert_says(&strict.out, &["FAILED", "(grantVote)", "Repeat: wavetank test --stage 1 --strict"]);
    assert_eq!([lenient.code, strict.code], [0, 1]);
}

#[test]
fn javascript_may_reply_later_and_hears_of_a_misspelt_field() {
    let (folder, solution) = (folder("javascript-kit"), include_str!("../guest/solution.mjs"));
    in_folder(&folder, "new js");
    let test = |source: String| {
        fs::write(folder.join("server.mjs"), source).unwrap();
        in_folder(&folder, "test --stage 1 --step-limit 60s -- node server.mjs").out
    };
    let later = "class Later extends Server {
      constructor(me, peers, disk, io) {
        const owed = [];
        const reply = io.reply.bind(io);
        super(me, peers, disk, io);
        io.reply = (message) => (owed.push([message, this.request]), io.setTimer('flush', 1));
        this.flush = () => owed.splice(0).forEach((pair) => reply(...pair));
      }
      onMessage(sender, m) { super.onMessage(sender, (this.request = m)); }
      onTimer() { if (Math.abs(process.uptime() - Number(process.hrtime.bigint()) / 1e9) < 1e-6) this.flush(); }
    }
    run(Later);";
    assert_says(&test(solution.replace("run(Server);", later)), &["passed"]);
    let misspelt = test(solution.replace("m.lastLogIndex", "m.lastLogIdx"));
    assert_says(&misspelt, &["FAILED", "Your code uses lastLogIdx. Did you mean lastLogIndex?"]);
}

#[test]
fn a_javascript_failure_has_its_frames_prints_and_fields() {
    let (folder, solution) = (folder("javascript-debugging"), include_str!("../guest/solution.mjs"));
    in_folder(&folder, "new js");
    let failing = "console.log('loaded');
    class Failing extends Server {
      onMessage(sender, m) { if (m.type === 'RequestVote') this.helper(m); else super.onMessage(sender, m); }
      helper(m) { this.asker = new Set([m.candidateId]); console.error('😀'.repeat(2001)); m.missing.field; }
    }
    run(Failing);";
    fs::write(folder.join("server.mjs"), solution.replace("run(Server);", failing)).unwrap();
    // In storms, the requests come from the kit.
    let out = in_folder(&folder, "test --stage 7 --step-limit 60s -- node server.mjs").out;
    assert_says(
        &out,
        &["Your program starts\n      | loaded\n", "😀\n      | [cut after 2000", "asker = Set(1) { 'S"],
    );

    let frames = out.lines().filter_map(|line| line.strip_prefix("  at ")?.split_once(" (server.mjs:"));
    assert_eq!(Vec::from_iter(frames.map(|(function, _)| function)), ["Failing.helper", "Failing.onMessage"]);
}

/// A guest without a kit, which says hello and then runs `code`.
pub fn bare(name: &str, code: &str) -> PathBuf {
    let source = format!(
        "import sys, os, subprocess\ninput()\nprint('Compiling')\nprint('{{\"protocol\":1}}', flush=True)\ninput()\n{code}\n"
    );
    python(name, &source)
}

#[test]
fn a_program_that_breaks_the_protocol_gets_a_sentence() {
    let cases = [
        ("print('debug', flush=True); input()", "wrote `debug` to standard output"),
        ("print('{\"state\":', flush=True); input()", "is not valid JSON"),
        ("while True: print('{\"state\":{\"role\":\"boss\"}}', flush=True); input()", "`role` must be"),
        ("while True: sys.stdout.write('x' * 9999)", "more than 1 MiB"),
        ("raise KeyError('lost')", "KeyError: 'lost'"),
        ("while True: sys.stderr.write('noise')", "no answer within 2 s"),
    ];
    for (nth, (code, expected)) in cases.into_iter().enumerate() {
        let CommandOutput { code, out, .. } =
            in_folder(&bare(&format!("bare-{nth}"), code), "test --threads 1 -- python3 server.py");
        assert_eq!(code, 1, "{out}");
        assert_says(&out, &["In the start handler, when S1 starts", expected]);
        assert!(out.len() < 5000);
    }
    let folder = python("no-hello", "def broken(:\n");
    assert_says(
        &in_folder(&folder, "test -- python3 server.py").out,
        &["Before it answered `hello`", "line 1", "SyntaxError"],
    );
    let missing = in_folder(&folder, "test -- ./no-such-program");
    assert_eq!(missing.code, 2);
    assert_says(&missing.err, &["`./no-such-program` can't be started"]);
}

pub fn wait_until(what: &str, mut holds: impl FnMut() -> bool) {
    let begun = Instant::now();
    while !holds() {
        assert!(begun.elapsed() < Duration::from_secs(60), "waited in vain until {what}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

#[cfg(target_os = "linux")]
#[test]
fn no_process_is_left_behind() {
    let code = "child = subprocess.Popen(['sleep', '600'])\nopen('pids.tmp', 'w').write(f'{os.getpid()} {child.pid}')\n\
                os.rename('pids.tmp', 'pids')\nwhile True: pass";
    for (signal, limit, exit) in [("", "1s", 1), ("-INT", "600s", 130), ("-TERM", "600s", 130)] {
        let folder = bare(&format!("left{signal}"), code);
        let words = ["test", "--threads", "1", "--step-limit", limit, "--", PYTHON, "server.py"];
        let test = command(&words)
            .current_dir(&folder)
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        wait_until("the guest loops", || folder.join("pids").exists());
        if !signal.is_empty() {
            Command::new("sh").args(["-c", &format!("kill {signal} {}", test.id())]).status().unwrap();
        }
        assert_eq!(decode_output(test.wait_with_output().unwrap()).code, exit);
        for pid in fs::read_to_string(folder.join("pids")).unwrap().split(' ') {
            let runs =
                || fs::read_to_string(format!("/proc/{pid}/stat")).is_ok_and(|stat| !stat.contains(") Z "));
            wait_until("the guest and its child are gone", || !runs());
        }
    }
}

mod slow {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn the_javascript_solution_passes_the_stages_with_step_tests() {
        let folder = folder("javascript-solution");
        in_folder(&folder, "new js");
        fs::copy(file("tests/guest/solution.mjs"), folder.join("server.mjs")).unwrap();
        for stage in [2, 5, 6] {
            let CommandOutput { code, out, .. } =
                in_folder(&folder, &format!("test --stage {stage} --step-limit 60s -- node server.mjs"));
            assert_eq!(code, 0, "{out}");
            assert_says(&out, &["passed (4", " drills"]);
        }
    }

    #[test]
    #[ignore = "slow"]
    fn a_handler_that_misbehaves_is_named_with_its_input_and_line() {
        let cases = [
            ("while True: pass", "did not return in time"),
            ("while True: self.io.send(candidate, m)", "more than 1,000 times"),
            ("self.log[10**6]", "IndexError"),
            ("import sys; sys.exit(3)", "tried to exit"),
            ("import time; time.sleep(1)", "can't sleep"),
        ];
        for (nth, (line, expected)) in cases.into_iter().enumerate() {
            let (source, number) = handler_with(line);
            let CommandOutput { code, out, .. } =
                in_folder(&python(&format!("handler-{nth}"), &source), "test -- python3 server.py");
            assert_eq!(code, 1, "{out}");
            assert_says(
                &out,
                &[
                    &format!("at server.py:{number}, in the message handler, when S1 gets RequestVote(term"),
                    expected,
                ],
            );
        }
    }

    #[test]
    #[ignore = "slow"]
    fn fault_runs_are_sharded_and_merged_without_the_guests_code() {
        let folder =
            python("shards", &SOLUTION.replace("and self.term_at(index) != entry.term:", "and m.term > 1:"));
        let shard = |which| {
            in_folder(
                &folder,
                &format!(
                    "test --seeds 0..8 --shard {which}/2 --out-dir c --step-limit 60s -- python3 server.py"
                ),
            )
        };
        assert_says(&shard(1).out, &["seeds 0..4, 4 runs"]);
        assert_says(&in_folder(&folder, "merge c").out, &["Missing: 4 seeds"]);
        shard(2);
        fs::write(folder.join("server.py"), SOLUTION).unwrap();
        assert_says(&shard(2).err, &["belongs to another campaign"]);

        fs::remove_file(folder.join("server.py")).unwrap();
        let CommandOutput { code, out, .. } = in_folder(&folder, "merge c");
        assert_eq!(code, 1);
        assert_says(&out, &["2 shards", "8 runs", "(truncateOnlyOnConflict)", "Found in storm"]);
        assert!(in_folder(&folder, "run c/truncateOnlyOnConflict.wavetank.json").code < 2);
    }
}
