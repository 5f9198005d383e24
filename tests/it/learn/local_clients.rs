//! Tests the command `client` in the console and in lessons.

use super::console::request;
use crate::common::{any_leader, cluster, wait};
use wavetank::console::{ConsoleOutput, ConsoleShell, parse};
use wavetank::kv::Op;
use wavetank::learn::lesson::{self, judge};

#[test]
fn the_console_reports_the_result_of_a_local_client_once() {
    let mut run = cluster(3, 1);
    any_leader(&mut run);
    let mut shell = ConsoleShell::new();
    let sent = ConsoleOutput::Text("The client at S2 sends ‘name = Kim Lee’ (§8).".into());
    assert_eq!(shell.execute("client S2 put name \"Kim Lee\"", &mut run), [sent]);
    wait(&mut run, 500);
    let [ConsoleOutput::Text(result)] = &shell.poll(&run)[..] else { panic!("one result") };
    assert!(result.starts_with("client S2 put name Kim Lee – completed"), "{result}");
    assert_eq!(shell.poll(&run), []);
}

#[test]
fn client_is_still_a_key_and_a_word_of_plain_text() {
    assert_eq!(request("client = 5").unwrap().0, Op::put("client", "5"));
    assert_eq!(request("client?").unwrap().0, Op::get("client"));
    for text in ["client", "client joined", "client 1 says hello"] {
        assert_eq!(request(text).unwrap().0, Op::Submit { text: text.into() });
    }
}

#[test]
fn a_bad_line_names_its_fault() {
    let nested = "client S1 ".repeat(200) + "x = 1";
    for (line, fault) in [
        ("client S3", "client S3 put x 1"),
        ("client S12 x = 1", "S12"),
        ("client S3 kill S1", "kill S1"),
        (&nested, "client S3 put x 1"),
    ] {
        let why = parse(line).unwrap_err().to_string();
        assert!(why.contains(fault), "{line}: {why}");
    }
}

#[test]
fn a_solution_may_use_a_local_client_only_if_its_step_offers_one() {
    let text = include_str!("../../page/sides-lesson.md");
    assert_eq!(judge(&lesson::parse(text).unwrap()), []);
    let errors = judge(&lesson::parse(&text.replace(", write-here", "")).unwrap());
    assert!(errors.iter().any(|error| error.what.to_string().contains("write-here")), "{errors:?}");
}
