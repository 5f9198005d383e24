//! Formats the parts of sentences: lists, ranges, requests, configurations and guards' values.

use std::cell::RefCell;
use std::fmt::Display;
use wavetank_base::i18n::{
    DefaultNameSpelling, LocalizedText, LocalizedTextArgument, NameSpellingStyle, all, say,
};
use wavetank_raft::{
    Configuration, GuardValue, HeartbeatRound, Index, ReadMode, Rules, ServerSet, TimerRange, WriteToken,
};
use wavetank_sim::kv::{KvOutput, Op};
use wavetank_sim::options::EnumOption;

/// The most characters of a user's text that a sentence quotes.
const QUOTED_MAX: usize = 40;

/// Names with commas and a last "and"; "no server" for none.
#[must_use]
pub fn list<T: Display>(names: impl IntoIterator<Item = T>) -> String {
    let mut names = names.into_iter().map(|name| name.to_string()).peekable();
    if names.peek().is_none() { say!("why-nobody").into() } else { all(names).to_string() }
}

/// A time span as people read it: "850 µs", "12.5 ms", "1.2 s".
#[must_use]
pub fn duration(us: u64) -> String {
    LocalizedTextArgument::Time(us).to_string()
}

/// A range of time spans: "500 µs to 1.5 ms", or one where both ends are equal.
#[must_use]
pub fn span(TimerRange { min_us, max_us }: TimerRange) -> LocalizedText {
    say!(
        "rule-span",
        fixed = min_us == max_us,
        from = LocalizedTextArgument::Time(min_us),
        to = LocalizedTextArgument::Time(max_us)
    )
}

/// Formats a range of indexes: "entry 3", "entries 3–5".
pub(crate) fn format_entry_range(from: Index, to: Index) -> LocalizedText {
    say!("deed-entries", one = from == to, from, to)
}

/// The rules that are off, each by its title in quotes.
#[must_use]
pub fn rules_off(rules: Rules) -> LocalizedTextArgument {
    all(rules.off().map(|rule| say!("quoted", text = rule.title())))
}

/// Formats a client's command: "x = 1", "‘get x’ (by ReadIndex)".
#[must_use]
pub fn format_command(op: &Op, mode: ReadMode) -> LocalizedText {
    let kind = match op {
        Op::Register { .. } => "session",
        Op::Get { .. } => mode.name(),
        _ => "log",
    };
    say!("deed-command", kind, op = op.in_sentence(abbreviate(&op.as_typed())))
}

/// Formats a command as a noun phrase to follow "C1's" or "the": "request x = 1".
pub(super) fn format_request(op: &Op, mode: ReadMode) -> LocalizedText {
    say!("deed-request", session = matches!(op, Op::Register { .. }), command = format_command(op, mode))
}

/// Formats the key-value store's output: "‘OK’", "nothing".
pub(crate) fn format_kv_output(output: &KvOutput) -> String {
    output.in_sentence(abbreviate(&output.to_string()))
}

/// Who is in a configuration: "S1, S2 and S3", "S1 and S4 (new) together with S1, S2 and S3 (old)",
/// "S1, S2 and S3 (non-voting: S6)".
#[must_use]
pub fn members(configuration: &Configuration) -> LocalizedText {
    let Configuration { voters, outgoing, learners, .. } = *configuration;
    let kind = match (outgoing.is_empty(), learners.is_empty()) {
        (true, true) => "simple",
        (false, true) => "joint",
        (true, false) => "learning",
        (false, false) => "jointAndLearning",
    };
    say!("rule-members", kind, voters = servers(voters), outgoing = servers(outgoing), learners)
}

/// Truncates a user's text to [`QUOTED_MAX`] characters.
pub(super) fn abbreviate(text: &str) -> String {
    match text.char_indices().nth(QUOTED_MAX) {
        Some((cut, _)) => format!("{}…", &text[..cut]),
        None => text.to_string(),
    }
}

/// Leaves a gap for each name or user's text in a message, and keeps what belongs there.
struct Gaps<'a> {
    names: &'a dyn NameSpellingStyle,
    texts: RefCell<Vec<String>>,
}

/// Unicode's object replacement character, which no catalogue contains.
const GAP: char = '\u{fffc}';

impl NameSpellingStyle for Gaps<'_> {
    fn spell_argument(&self, name: &str, starts_sentence: bool) -> Option<String> {
        let text = self.names.spell_argument(name, starts_sentence).unwrap_or_else(|| name.into());
        self.texts.borrow_mut().push(text);
        Some(GAP.into())
    }

    fn spell_term(&self, term: &str) -> Option<&str> {
        self.names.spell_term(term)
    }
}

/// Returns a message's sentences, without full stops.
pub(crate) fn list_sentences(message: &LocalizedText) -> Vec<String> {
    list_spelled_sentences(&message.clone().into(), &DefaultNameSpelling)
}

/// The catalogue's words are divided at each full stop before the arguments are filled in, so a user's text never ends
/// a sentence.
pub(super) fn list_spelled_sentences(
    text: &LocalizedTextArgument,
    names: &dyn NameSpellingStyle,
) -> Vec<String> {
    let gaps = Gaps { names, texts: RefCell::default() };
    let words = text.format_with(&gaps);
    let mut texts = gaps.texts.into_inner().into_iter();
    let fill = |sentence: &str| {
        let parts = sentence.split(GAP).map(String::from);
        parts.reduce(|text, part| text + &texts.next().unwrap_or_default() + &part)
    };
    let between = sentence_separator();
    words.strip_suffix(between.trim_end()).unwrap_or(&words).split(&between).filter_map(fill).collect()
}

pub(super) fn sentence_separator() -> String {
    say!("event-more", first = "", next = "").into()
}

/// Converts a guard's operand to a message argument. An absent value becomes the selector "none".
pub(super) fn guard_value_argument(value: GuardValue) -> LocalizedTextArgument {
    match value {
        GuardValue::Flag(flag) => flag.into(),
        GuardValue::Count(n) => n.into(),
        GuardValue::Term(term) | GuardValue::EntryTerm(Some(term)) => term.into(),
        GuardValue::Index(index) => index.into(),
        GuardValue::End(term, index) => say!("rule-log-end", term, index).into(),
        GuardValue::Server(Some(server)) => server.into(),
        GuardValue::Servers(some) => servers(some),
        GuardValue::RangeUs(min_us, max_us) => span(TimerRange { min_us, max_us }).into(),
        GuardValue::Write(Some(WriteToken(token))) => token.into(),
        GuardValue::Round(HeartbeatRound(round)) => round.into(),
        GuardValue::Configuration(configuration) => members(&configuration).into(),
        GuardValue::EntryTerm(None) | GuardValue::Server(None) | GuardValue::Write(None) => "none".into(),
    }
}

fn servers(some: ServerSet) -> LocalizedTextArgument {
    if some.is_empty() { say!("rule-no-server").into() } else { some.into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_durations_and_ranges_read_like_prose() {
        assert_eq!(list(ServerSet::EMPTY.iter()), "no server");
        assert_eq!(list(ServerSet::first(1).iter()), "S1");
        assert_eq!(list(ServerSet::first(3).iter()), "S1, S2 and S3");
        assert_eq!([850, 1_240_000].map(duration), ["850 µs", "1.2 s"]);
        assert_eq!(format_entry_range(Index(3), Index(3)).to_string(), "entry 3");
        assert_eq!(format_entry_range(Index(3), Index(5)).to_string(), "entries 3–5");
        let range = |min_us, max_us| span(TimerRange { min_us, max_us }).to_string();
        assert_eq!([range(500, 1500), range(500, 500)], ["500 µs to 1.5 ms", "500 µs"]);
    }

    #[test]
    fn a_configuration_reads_like_prose() {
        let mut configuration = Configuration::NOBODY;
        assert_eq!(members(&configuration).to_string(), "no server");
        configuration = Configuration::of_first(3);
        assert_eq!(members(&configuration).to_string(), "S1, S2 and S3");
        configuration.outgoing = ServerSet::first(4);
        configuration.learners = ServerSet::first(1);
        assert_eq!(
            members(&configuration).to_string(),
            "S1, S2 and S3 (new) together with S1, S2, S3 and S4 (old), plus the non-voting S1"
        );
    }

    #[test]
    fn only_the_catalogue_ends_a_sentence() {
        let message = say!(
            "event-more",
            first = "Dr. Who's ‘key",
            next = say!("deed-entries", one = true, from = 3_u64, to = 3_u64)
        );
        assert_eq!(list_sentences(&message), ["Dr. Who's ‘key", "entry 3"]);
    }

    #[test]
    fn a_long_text_is_cut_between_characters() {
        assert_eq!(abbreviate("é".repeat(50).as_str()), format!("{}…", "é".repeat(40)));
        assert_eq!(abbreviate("short"), "short");
    }

    #[test]
    fn the_end_of_a_log_is_a_term_and_an_index() {
        assert_eq!(
            guard_value_argument(GuardValue::End(wavetank_raft::Term(2), Index(5))).to_string(),
            "term 2 at index 5"
        );
    }
}
