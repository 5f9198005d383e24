//! A failed run in the student's terms.

use super::findings::LabFinding;
use super::host::{LabHost, LabTurn};
use super::messages::command_number;
use super::trial::LabTrial;
use crate::checks::{Check, Kind};
use crate::failure::{Failure, Line, STEPS_SHOWN, Verdict, at, document, faults};
use crate::script;
use crate::sim::Action;
use crate::step::{Effect, Input, Step};

/// The page counts servers from S1, and the lab from 0.
pub fn renumber(text: &str) -> String {
    let mut renumbered = String::new();
    for word in text.split_inclusive(|letter: char| !letter.is_alphanumeric() && !"_.".contains(letter)) {
        let name = word.trim_end_matches(|letter: char| !letter.is_alphanumeric());
        match name
            .strip_prefix('S')
            .and_then(|number| number.parse::<u8>().ok())
            .filter(|it| (1..=9).contains(it))
        {
            Some(number) => {
                let begins_sentence = renumbered.is_empty() || renumbered.ends_with(". ");
                let server = if begins_sentence { "Server" } else { "server" };
                renumbered += &format!("{server} {}{}", number - 1, &word[name.len()..]);
            }
            None => renumbered += word,
        }
    }
    renumbered
}

fn add_quote(mut verdict: Verdict, quote: &str) -> Verdict {
    if !quote.is_empty() {
        verdict.sentence.pop();
        verdict.sentence += &format!(":\n  {}", quote.replace('\n', "\n  "));
    }
    verdict
}

/// A finding for a terminal.
pub fn write_verdict(found: &LabFinding) -> Verdict {
    let verdict = Verdict::of(&found.finding);
    add_quote(Verdict { sentence: renumber(&verdict.sentence), ..verdict }, &found.quote)
}

pub fn write_failure(trial: &LabTrial, end: &LabFinding, test: String) -> Failure {
    let host = trial.host();
    let cause = find_cause(&host, end);
    let earlier = cause
        .map(|it| format!("\nEarlier, at {} ms: {}", it.at_us / 1000, Verdict::of(&it.finding).sentence));
    let turns = choose_turns(&host, end, cause);
    let script: Vec<Line> = turns.iter().map(|turn| write_line(&host, turn)).collect();
    let (events, inputs): (Vec<_>, _) = (turns.iter().map(|turn| turn.event).collect(), host.turns.len());
    drop(host);

    let mut on_page = add_quote(Verdict::of(&end.finding), &end.quote);
    on_page.sentence += &format!("{} S1 is your server 0.", earlier.as_deref().unwrap_or_default());
    let run = document(trial, &on_page, events.into_iter().zip(&script));
    let mut verdict = write_verdict(end);
    verdict.sentence.extend(earlier.as_deref().map(renumber));
    let rename = |lines: &[String]| lines.iter().map(|line| renumber(line)).collect();
    let script =
        script.into_iter().map(|it| Line { input: renumber(&it.input), outcome: rename(&it.outcome), ..it });
    let faults = rename(&faults(trial, |action| !matches!(action, Action::Propose { .. })));
    Failure {
        verdict,
        test,
        inputs,
        faults,
        script: script.collect(),
        run,
        ..Failure::without_run(&end.finding)
    }
}

/// The last broken rule before a violated property or a stall, which is its likeliest cause.
fn find_cause<'a>(host: &'a LabHost, end: &LabFinding) -> Option<&'a LabFinding> {
    let needs_cause = end.finding.check == Check::Property || end.finding.kind == Kind::Stall;
    host.findings.broken.last().filter(|_| needs_cause)
}

/// The step of the cause, and the last steps of the accused server.
fn choose_turns<'a>(host: &'a LabHost, end: &LabFinding, cause: Option<&LabFinding>) -> Vec<&'a LabTurn> {
    let is_accused = |turn: &&LabTurn| end.finding.server.is_none_or(|server| turn.step.server == server);
    let mut turns: Vec<&LabTurn> = host.turns.iter().rev().filter(is_accused).take(STEPS_SHOWN).collect();
    let first = turns.last().map(|turn| turn.event);
    turns.extend(
        cause
            .filter(|it| Some(it.event) < first)
            .and_then(|it| host.turns.iter().rfind(|turn| turn.event == it.event)),
    );
    turns.reverse();
    turns
}

fn write_line(host: &LabHost, LabTurn { step, lines, .. }: &LabTurn) -> Line {
    let server = step.server;
    let input = match &step.input {
        Input::Timer(_) => format!("{server} wakes up"),
        Input::Command(payload) => {
            format!("{server} gets Start({})", command_number(payload).unwrap_or_default())
        }
        input => script::input(server, input).to_string(),
    };
    // The student's lines say more than the judge's word for a save.
    let effects = step.effects.iter().filter(|effect| !matches!(effect, Effect::Save(_))).cloned().collect();
    let step = &Step { effects, ..step.clone() };
    let mut outcome = lines.clone();
    if host.is_black_box {
        outcome.extend(script::deeds(step));
        let role = if step.after.leads() { "leader" } else { "a non-leader" };
        outcome.extend((!step.keeps_state()).then(|| format!("is {role} in term {}", step.after.term)));
    } else if !step.effects.is_empty() || !step.keeps_state() {
        outcome.extend(script::outcome(step, false));
    }
    Line { input: at(step.at_us, input), printed: String::new(), outcome }
}

#[cfg(test)]
mod tests {
    use super::renumber;

    #[test]
    fn only_the_names_of_servers_change() {
        assert_eq!(
            renumber("S1 and S3 lead. S2's vote (S1, S9) is in S1.go:3, TLS1 and S10, from S4."),
            "Server 0 and server 2 lead. Server 1's vote (server 0, server 8) is in S1.go:3, TLS1 and S10, from server 3."
        );
    }
}
