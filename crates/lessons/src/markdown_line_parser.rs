//! Recognises the Markdown syntax of a lesson's lines, including the variants that word processors produce.

use super::LessonError;
use crate::markdown::is_below_folder;
use wavetank_base::i18n::say;
use wavetank_base::spelling::nearest;
use wavetank_check::goal::NumericGoalExpr;

/// The parts of the picture that `show:` can name.
pub(super) const LAYERS: [&str; 13] = [
    "ring", "rows", "roles", "terms", "timers", "logs", "values", "client", "indexes", "captions",
    "receipts", "names", "shops",
];
/// The views that `show:` can name in place of the logs, and the parts of `inside`.
pub(super) const VIEWS: [&str; 4] = ["messages", "requests", "inside", "proof"];
pub(super) const INSIDE_PARTS: [&str; 5] = ["memory", "disk", "followers", "sessions", "reads"];
/// The keywords of a lesson's header.
pub(super) const HEAD: [&str; 3] = ["minutes", "source", "par"];
/// The keywords of the header in format 2.
pub(super) const HEAD_2: [&str; 6] = ["minutes", "source", "par", "format", "layout", "extra"];
/// The keywords that can begin a line of a step, before a colon.
pub(super) const DIRECTIVES: [&str; 7] = ["tools", "ask", "because", "goal", "hint", "wrong", "otherwise"];
/// The directives that format 2 adds. They must be lowercase, since a sentence may begin with “Show:”.
pub(super) const DIRECTIVES_2: [&str; 12] = [
    "show", "point", "values", "do", "slider", "kept", "select", "number", "points", "order", "focus",
    "inserted",
];
/// The directives that only count at the margin, since released lessons may have them as indented text.
pub(super) const ENDING: &str = "ending";
pub(super) const NEXT: &str = "next";

/// Returns the text with `\n` for line ends, and without a byte-order mark.
#[must_use]
pub fn normalise_line_ends(text: &str) -> String {
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// The text with `\n` for line ends and plain spaces, and without comments. Every line keeps its number.
pub(super) fn normalised(text: &str) -> String {
    let text = normalise_line_ends(text);
    let (mut kept, mut rest) = (String::new(), text.as_str());
    while let Some((before, (comment, after))) =
        rest.split_once("<!--").and_then(|(before, rest)| Some((before, rest.split_once("-->")?)))
    {
        kept.push_str(before);
        let is_in_block = kept.lines().filter_map(fence_name).count() % 2 == 1;
        if is_in_block || kept.rsplit('\n').next().unwrap_or_default().matches('`').count() % 2 == 1 {
            kept.push_str("<!--");
            rest = &rest[before.len() + 4..];
            continue;
        }
        kept.extend(comment.matches('\n'));
        rest = after;
    }
    let text: String = (kept + rest).split_inclusive('\n').map(expand_indentation).collect();
    text.replace(['\u{a0}', '\u{202f}', '\t'], " ")
}

/// A tab before a list item becomes three spaces, which nest it below a bullet or a number.
fn expand_indentation(line: &str) -> String {
    let rest = line.trim_start_matches('\t');
    match list_item_text(rest).or(numbered_item(rest)) {
        Some(_) => "   ".repeat(line.len() - rest.len()) + rest,
        None => line.into(),
    }
}

/// Whether a line ends a step: `---`, `***`, `___`, or the dash that a word processor makes of the first.
pub(super) fn is_horizontal_rule(line: &str) -> bool {
    let signs: Vec<char> = line.chars().filter(|sign| *sign != ' ').collect();
    let is_long = signs.len() >= 3 || signs.iter().any(|sign| "—–".contains(*sign));
    is_long && ["-—–", "*", "_"].iter().any(|kind| signs.iter().all(|sign| kind.contains(*sign)))
}

/// What follows the bullet of a list item.
pub(super) fn list_item_text(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix(['-', '*', '+', '–', '—', '•'])?.strip_prefix(' ').map(str::trim_start)
}

/// What follows the number or letter of a list item: `1.`, `b)`.
pub(super) fn numbered_item(line: &str) -> Option<&str> {
    let (mark, rest) = line.trim_start().split_once(' ')?;
    let label = mark.strip_suffix(['.', ')'])?;
    (label.parse::<u8>().is_ok() || label.len() == 1 && mark.ends_with(')')).then(|| rest.trim_start())
}

/// An answer after its `[x]` or `[ ]`, and whether it is right.
pub(super) fn checkbox_item(answer: &str) -> Option<(&str, bool)> {
    let marks = [("[x] ", true), ("[X] ", true), ("[ ] ", false), ("[] ", false)];
    marks.into_iter().find_map(|(mark, right)| Some((answer.strip_prefix(mark)?, right)))
}

/// Parses `![alt](path)` into its two parts. `None` unless the path is below the lesson's folder.
pub(super) fn parse_image(line: &str) -> Option<(&str, &str)> {
    let (words, address) = line.trim().strip_prefix("![")?.strip_suffix(')')?.split_once("](")?;
    is_below_folder(address).then_some((words, address))
}

/// The name of the block that a line opens; empty for the line that closes one.
pub(super) fn fence_name(line: &str) -> Option<&str> {
    let line = line.trim();
    (line.starts_with("```") || line.starts_with("~~~")).then(|| line.trim_start_matches(['`', '~']).trim())
}

/// A keyword in any letter case, and what follows its colon.
pub(super) fn split_keyword<'a>(line: &'a str, known: &[&'static str]) -> Option<(&'static str, &'a str)> {
    let (word, rest) = line.split_once([':', '：'])?;
    known
        .iter()
        .find(|keyword| keyword.eq_ignore_ascii_case(word.trim()))
        .map(|keyword| (*keyword, rest.trim()))
}

/// Returns an error for a line of prose that was probably meant as a directive.
pub(super) fn suspect_directive(line: &str, number: usize) -> Option<LessonError> {
    let outside_code: String = line.split('`').step_by(2).collect();
    let (word, value) = list_item_text(line).unwrap_or(line).split_once([':', '：']).unwrap_or_default();
    let (bare, value) = (word.trim_matches(['*', '_', ' ']), value.trim_matches(['*', '_', ' ']));

    // A bold word is usually a heading. `because` is always reported, since as prose it would reveal the
    // answer.
    let is_plain =
        word.trim() == bare && list_item_text(line).is_none() && !["Task", "Tasks", "Reason"].contains(&bare);
    let is_near = !bare.ends_with('\\')
        && (is_plain && nearest(bare, DIRECTIVES.into_iter()).is_some()
            || bare.eq_ignore_ascii_case("because")
            || nearest(bare, DIRECTIVES_2.into_iter())
                .is_some_and(|directive| directive_accepts_value(directive, value)));

    let found: String = line.trim().chars().take(30).collect();
    (is_near || outside_code.contains(" :: "))
        .then(|| LessonError { line: number, what: say!("lesson-like-a-directive", found) })
}

/// Whether a directive of format 2 takes such a value. Sentences may begin with the same words.
fn directive_accepts_value(directive: &str, value: &str) -> bool {
    let mut items = value.split(',').map(str::trim);
    match directive {
        "show" => items.all(|item| LAYERS.iter().any(|layer| layer.eq_ignore_ascii_case(item))),
        "select" => value.eq_ignore_ascii_case("all"),
        "number" => value.parse::<NumericGoalExpr>().is_ok(),
        "values" => value.contains(" of term "),
        _ => items
            .all(|item| item.trim_start_matches('S').split([':', '.']).all(|it| it.parse::<u32>().is_ok())),
    }
}
