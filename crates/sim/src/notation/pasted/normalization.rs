//! Splits a pasted text into numbered lines, and gives their punctuation one spelling.

const INVISIBLE: [char; 2] = ['\u{feff}', '\u{200b}'];

/// Returns the lines that are not blank, each with its number from 1.
pub(super) fn number_lines(text: &str) -> Vec<(usize, &str)> {
    let lines = text.lines().flat_map(|line| line.trim_end_matches('\r').split('\r'));
    (1..).zip(lines).filter(|(_, line)| !trim(line).is_empty()).collect()
}

/// Removes spaces and invisible characters from both ends.
pub(super) fn trim(line: &str) -> &str {
    line.trim_matches(|letter: char| letter.is_whitespace() || INVISIBLE.contains(&letter))
}

/// Returns a line in the spelling that the reader knows, or `None` if it is only a border or a code fence.
pub(super) fn normalize(line: &str) -> Option<String> {
    let fenced = trim(line).strip_prefix("```");
    if fenced.is_some_and(|language| language.chars().all(char::is_alphanumeric)) {
        return None;
    }
    let line = round_angle_brackets(&normalize_punctuation(line));
    line.contains(char::is_alphanumeric).then_some(line)
}

/// Converts the punctuation of word processors and Chinese keyboards to ASCII.
pub(super) fn normalize_letter(letter: char) -> char {
    match letter {
        '、' => ',',
        '。' => '.',
        '【' => '[',
        '】' => ']',
        '⟨' | '〈' => '<',
        '⟩' | '〉' => '>',
        '│' | '┃' | '║' => '|',
        '’' => '\'',
        '“' | '”' => '"',
        '₀'..='₉' => char::from(b'0' + (u32::from(letter) - u32::from('₀')) as u8),
        '！'..='～' => char::from(b'!' + (u32::from(letter) - u32::from('！')) as u8),
        '\t' => letter,
        _ if letter.is_whitespace() => ' ',
        _ => letter,
    }
}

/// Converts all punctuation to ASCII, and strips Markdown.
fn normalize_punctuation(text: &str) -> String {
    let letters = text.chars().filter(|letter| !"`$".contains(*letter) && !INVISIBLE.contains(letter));
    letters.map(normalize_letter).collect::<String>().replace("**", "")
}

/// Turns `<1,2,x<-3>` into `(1,2,x<-3)`, so that later steps can tell brackets from arrows.
fn round_angle_brackets(line: &str) -> String {
    let mut rounded = line.to_owned();
    let mut open = None;
    for (at, sign) in line.match_indices(['<', '>']) {
        if sign == "<" && !line[at + 1..].starts_with(['-', '=']) {
            open = Some(at);
        } else if sign == ">"
            && !line[..at].ends_with(['-', '='])
            && let Some(start) = open.take()
            && line[start..at].contains([',', ':'])
        {
            rounded.replace_range(start..=start, "(");
            rounded.replace_range(at..=at, ")");
        }
    }
    rounded
}
