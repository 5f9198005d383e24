//! Tests that messages use the singular for a count of 1.

use wavetank::i18n::{LocalizedText, LocalizedTextArgument, names};

/// The arguments that count something of which there may be just one.
const COUNTS: &str = "actions depth entries events_a keys moments of of_old rate states steps tries votes";
const PLURALS: &str = "actions entries events keys moments runs states steps voters votes";
/// The messages that are never used with a count of 1.
const NEVER_ONE: [&str; 2] = ["error-state-entries", "event-vote-not-all"];

#[test]
fn no_message_has_a_plural_for_one_thing() {
    let _catalog = crate::lock_catalog();
    let mut plurals = vec!["otes of S1".to_string()];
    plurals.extend(PLURALS.split(' ').map(|plural| format!("1 {plural}")));
    plurals.extend(["1 new voters", "the 1 old voters"].map(String::from));
    let mut wrong = Vec::new();
    for name in names().into_iter().filter(|name| !NEVER_ONE.contains(&name.as_str())) {
        for flag in [false, true] {
            let mut message = LocalizedText::new(name.clone().leak());
            COUNTS.split(' ').for_each(|count| message.set(count, LocalizedTextArgument::Number(1)));
            ["advised", "joint", "majority"].into_iter().for_each(|name| message.set(name, flag.into()));
            message.set("voters", "S1".into());
            let text = message.to_string();
            if plurals.iter().any(|plural| text.contains(plural)) {
                wrong.push(format!("{name}: {text}"));
            }
        }
    }
    wrong.dedup();
    assert!(wrong.is_empty(), "{wrong:#?}");
}
