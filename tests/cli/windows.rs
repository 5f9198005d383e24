//! A learner on Windows gets the same verdicts. These tests imitate its streams and signals on any system.

use super::new_and_test_server::{SOLUTION, assert_says, bare, handler_with, in_folder, python};
use super::{command, decode_output};
use crate::interpreter::PYTHON;

const TEST: &str = "test --stage 1 --threads 1 -- python3 server.py";

#[test]
fn carriage_returns_of_a_guest_are_not_shown() {
    let cases = [
        r"os.write(2, b'first\r\nsecond\r\n')",
        r#"while True: print(r'{"error":{"text":"first\r\nsecond","trace":"one\r\ntwo"}}', flush=True); input()"#,
    ];
    for (nth, code) in cases.into_iter().enumerate() {
        let out = in_folder(&bare(&format!("crlf-{nth}"), code), TEST).out;
        assert_says(&out, &["first\n", "second"]);
        assert!(!out.contains("\\u000d"), "{out}");
    }
}

#[test]
fn python_prints_any_character_whatever_the_systems_encoding() {
    let folder =
        python("code-page", &SOLUTION.replace("run(Server)", "print('→'); raise KeyError('José 李')"));
    let mut test = command(&["test", "--", PYTHON, "server.py"]);
    test.envs([("LC_ALL", "C"), ("PYTHONUTF8", "0"), ("PYTHONIOENCODING", "cp1252")]);
    let out = decode_output(test.current_dir(folder).output().unwrap()).out;
    assert_says(&out, &["KeyError: 'José 李'"]);
}

#[test]
fn an_endless_loop_has_its_line_and_prints_without_an_alarm_signal() {
    let (source, first_line) = handler_with("print('asked by', candidate)\nwhile True: pass");
    let without_alarm = "import signal; vars(signal).pop('setitimer', None); from wavetank";
    let out = in_folder(&python("no-alarm", &source.replacen("from wavetank", without_alarm, 1)), TEST).out;
    assert_says(
        &out,
        &[&format!("at server.py:{}", first_line + 1), "did not return in time", "| asked by S"],
    );
}

#[test]
fn a_command_to_repeat_has_double_quotes_where_the_shell_allows() {
    let mut test = command(&["test", "--", PYTHON, "server.py", "José", "my raft", "$HOME"]);
    let out = decode_output(test.current_dir(bare("quotes", "pass")).output().unwrap()).out;
    let variable = if cfg!(windows) { "\"$HOME\"" } else { "'$HOME'" };
    assert_says(&out, &[&format!("server.py José \"my raft\" {variable}\n")]);
}
