//! The stages as JUnit XML, for graders and CI. Its times are 0, so that the same server gives the same file.

use super::{ServerTestResults, TestStageResult, TestStageStatus};
use quick_xml::Writer;
use quick_xml::events::{BytesDecl, BytesText, Event};
use std::io;

pub fn report(results: &ServerTestResults) -> String {
    let mut writer = Writer::new_with_indent(Vec::new(), ' ', 2);
    write_suite(&mut writer, &results.stages).expect("writing to memory never fails");
    String::from_utf8_lossy(&writer.into_inner()).into_owned() + "\n"
}

fn write_suite(writer: &mut Writer<Vec<u8>>, stages: &[TestStageResult]) -> io::Result<()> {
    let with = |status| stages.iter().filter(|stage| stage.status == status).count().to_string();
    let (tests, failures, skipped) =
        (stages.len().to_string(), with(TestStageStatus::Failed), with(TestStageStatus::Skipped));
    let counts = [
        ("name", "wavetank"),
        ("tests", &tests),
        ("failures", &failures),
        ("errors", "0"),
        ("skipped", &skipped),
        ("time", "0"),
    ];
    writer.write_event(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)))?;
    writer.create_element("testsuites").write_inner_content(|writer| {
        let suite = writer.create_element("testsuite").with_attributes(counts);
        suite
            .write_inner_content(|writer| stages.iter().try_for_each(|stage| write_case(writer, stage)))
            .map(drop)
    })?;
    Ok(())
}

fn write_case(writer: &mut Writer<Vec<u8>>, stage: &TestStageResult) -> io::Result<()> {
    let name = format!("Stage {}, {}", stage.stage, stage.name);
    let case = writer.create_element("testcase").with_attributes([
        ("classname", "wavetank"),
        ("name", &name),
        ("time", "0"),
    ]);
    match (&stage.outcome.failure, stage.status) {
        (Some(failure), _) => case.write_inner_content(|writer| {
            let message = replace_invalid_xml(&failure.verdict.sentence);
            let text = format!(
                "{}\nRepeat: {}",
                failure.to_terminal_text(),
                stage.repeat.as_deref().unwrap_or_default()
            );
            let element = writer.create_element("failure");
            let element =
                element.with_attributes([("type", failure.verdict.check.as_str()), ("message", &message)]);
            element.write_text_content(BytesText::new(&replace_invalid_xml(&text))).map(drop)
        }),
        (None, TestStageStatus::Skipped) => case.write_inner_content(|writer| {
            writer
                .create_element("skipped")
                .with_attribute(("message", "An earlier stage failed."))
                .write_empty()
                .map(drop)
        }),
        (None, _) => case.write_empty(),
    }
    .map(drop)
}

/// XML 1.0 has no way to write most control characters, and a guest may print any.
fn replace_invalid_xml(text: &str) -> String {
    text.replace(
        |letter: char| {
            letter.is_control() && !"\n\t".contains(letter) || matches!(letter, '\u{fffe}' | '\u{ffff}')
        },
        "\u{fffd}",
    )
}
