//! Refuses a text if the words that were left aside name another server, or say more about the state.

use super::super::read_number;
use super::line_account::{LineSkipReason, PastedLine, PastedTextError};
use super::line_splitting::first_word;
use super::prose;
use super::server_field_parser::{self, parse_role, tokenize};
use super::server_numbering::ServerNumbering;
use super::server_row::PastedServerRow;
use super::statement::split_at_name;
use wavetank_base::i18n::{all, say};
use wavetank_raft::RoleName;

/// Verbs that say how things are. Others, such as "crashes", tell what happens next.
const VERBS: [&str; 8] = ["is", "are", "has", "have", "holds", "hold", "contains", "leads"];
/// Words of a task that has no question mark.
const TASKS: [&str; 3] = ["whether", "why", "explain"];
/// Words that stand for several servers.
const GROUPS: [&str; 4] = ["all", "both", "other", "followers"];
/// Those that may stand for servers without a row.
const REST: [&str; 3] = ["others", "rest", "remaining"];
/// Words that say what a server holds.
const CONTENTS: [&str; 9] =
    ["term", "empty", "nothing", "entry", "entries", "same", "identical", "more", "etc"];
/// Labels that give a value, if a number follows.
const FIELDS: [&str; 6] = ["term", "currentterm", "commit", "commitindex", "entry", "entries"];
/// Words that put the next one into another time, or deny it.
const DENIALS: [&str; 9] = ["no", "not", "was", "old", "former", "since", "until", "before", "after"];
/// Chinese has no spaces, so its words are replaced first.
const CHINESE: [(&str, &str); 11] = [
    ("是否", " whether "),
    ("不是", " not "),
    ("是", " is "),
    ("任期", " term "),
    ("领导者", " leader "),
    ("候选人", " candidate "),
    ("宕机", " is down "),
    ("已提交", " is committed "),
    ("为空", " is empty "),
    ("其余", " others "),
    ("其他", " others "),
];

pub(super) fn check_left_aside(
    lines: &[PastedLine],
    rows: &[PastedServerRow],
    numbering: Option<&ServerNumbering>,
) -> Result<(), PastedTextError> {
    // One server may be called "other".
    if let Some(row) = rows.iter().find(|row| is_group(row)) {
        return Err(row.refuse(say!("error-state-group", part = row.text.as_str())));
    }

    let mut has_asked = false;
    for line in lines {
        let is_comment = line.skipped == Some(LineSkipReason::Comment);
        // After the question, "A. S2 is the leader" is an answer to choose from.
        let is_choice = has_asked && begins_with_counter(&line.text);
        for words in &line.unused {
            let part = words.as_str();
            let refuse = |why| Err(PastedTextError::at(line.number, part, why));
            if let Some(size) = prose::find_cluster_size(part).filter(|size| *size > rows.len()) {
                return refuse(say!("error-state-more-servers", part, size, typed = rows.len()));
            }
            let row = rows.iter().find(|row| row.line == line.number && row.unused.contains(words));
            if is_comment || row.is_some_and(|row| row.comments.contains(words)) {
                continue;
            }

            if let Some(numbering) = numbering
                && let missing @ [_, ..] = &numbering.list_missing(part)[..]
            {
                let servers = all(missing.iter().map(|counter| numbering.write_label(*counter)));
                return refuse(say!("error-state-no-row", part, servers));
            }

            has_asked |= prose::is_question(part);
            match row {
                Some(row) if adds_to_row(part, row) => {
                    return Err(row.refuse(say!(
                        "error-state-unread",
                        part = row.text.as_str(),
                        text = part
                    )));
                }
                None if !is_choice && describes_state(part, rows) => {
                    return refuse(say!("error-state-sentence", part));
                }
                _ => {}
            }
        }
    }
    Ok(())
}

fn begins_with_counter(line: &str) -> bool {
    let line = line.trim_start_matches('(');
    first_word(line).len() == 1 && line.chars().nth(1).is_some_and(|sign| ".)".contains(sign))
}

/// Whether a remark in a row may say something that the row does not.
fn adds_to_row(remark: &str, row: &PastedServerRow) -> bool {
    let words = list_words(remark);
    // Without entries, the remark has already been read as an empty or an unknown log.
    let has_entries = row.log.contains(|it: char| it.is_ascii_digit());
    let is_factor = remark.strip_prefix('x').and_then(read_number).is_some();
    !prose::adds_nothing(remark)
        && !prose::is_question(remark)
        && !server_field_parser::begins_with_unused_field(remark)
        && (is_factor
            || gives_value(&words)
            || gives_status(&words)
            || has_entries && has_any(&words, &CONTENTS))
}

/// Whether a sentence says what role, term, commitIndex or entries a server has.
fn describes_state(sentence: &str, rows: &[PastedServerRow]) -> bool {
    let words = list_words(sentence);
    let first = first_word(sentence);
    let is_labelled = (parse_role(first).is_some() || server_field_parser::is_commit_label(first))
        && sentence.contains([':', '=']);
    // "Two more servers" and "Same for the rest" need no verb.
    let adds_servers = matches!(
        Vec::from_iter(words.iter().map(String::as_str))[..],
        [_, "more" | "other", "server" | "servers" | "node" | "nodes", ..]
    ) && !has_any(&words[..1], &GROUPS);
    let is_statement = adds_servers || is_labelled || has_any(&words, &VERBS) || has_any(&words, &REST);
    if prose::is_question(sentence) || has_any(&words, &TASKS) || !is_statement {
        return false;
    }

    let is_named = |row: &PastedServerRow| match split_at_name(sentence, &row.label) {
        // "A" is also an article, and "leader" a noun.
        Some((_, after)) if row.label == "A" || parse_role(&row.label).is_some() => {
            VERBS.contains(&first_word(after)) || first_word(after) == "and"
        }
        sides => sides.is_some(),
    };
    let has_subject = rows.iter().any(is_named) || names_group(&words) || has_any(&words, &["empty"]);
    // A colon announces the rows.
    let gives_entries = has_any(&words, &CONTENTS) && !sentence.ends_with(':');
    adds_servers || gives_value(&words) || has_subject && (gives_status(&words) || gives_entries)
}

/// Returns the words in lowercase, without articles and without those that are denied.
fn list_words(text: &str) -> Vec<String> {
    let text =
        CHINESE.iter().fold(text.to_owned(), |text, (chinese, english)| text.replace(chinese, english));
    let mut words = tokenize(&text);
    words.retain(|word| !["a", "an", "the"].contains(&word.as_str()));
    let is_denied = |at: usize| at > 0 && DENIALS.contains(&words[at - 1].as_str());
    (0..words.len()).filter(|at| !is_denied(*at)).map(|at| words[at].clone()).collect()
}

fn has_any(words: &[String], known: &[&str]) -> bool {
    words.iter().any(|word| known.contains(&word.as_str()))
}

/// Whether a row's name stands for several servers.
pub(super) fn is_group(row: &PastedServerRow) -> bool {
    let words = list_words(row.name());
    has_any(&words, &REST) || has_any(&words, &["followers"])
}

fn names_group(words: &[String]) -> bool {
    has_any(words, &GROUPS) || has_any(words, &REST)
}

/// Whether there is a crash, a commit, a snapshot, or a role other than follower, which is the default.
fn gives_status(words: &[String]) -> bool {
    has_any(words, &["committed", "leads", "learner", "snapshot", "compacted"])
        || words.iter().filter_map(|word| parse_role(word)).any(|role| role != Some(RoleName::Follower))
}

/// Whether there is a phrase such as "term 3", "the term is 3" or "up to 2 are committed".
fn gives_value(words: &[String]) -> bool {
    let is_number = |word: &str| word.starts_with(|it: char| it.is_ascii_digit());
    let words = Vec::from_iter(words.iter().map(String::as_str).filter(|it| !["is", "index"].contains(it)));
    words.windows(2).any(|pair| FIELDS.contains(&pair[0]) && is_number(pair[1]))
        || words.contains(&"committed") && words.iter().any(|word| is_number(word))
}
