//! Tells headings, sentences and questions from logs.

use super::super::read_number;

/// Words of headings, footers and labels. They never name a server.
const HEADING_WORDS: &str = "answer answers assignment chapter date example exam exercise exercises fig figure hint \
    homework hw lab lecture marks midterm name note notes page pages part points problem pts question questions quiz \
    score section slide solution source step table task time total version week";
/// The same in Chinese, which has no spaces between words.
const CHINESE_HEADING_WORDS: [&str; 15] =
    ["第", "题", "页", "图", "表", "例", "答", "解", "注", "分", "章", "如下", "作业", "练习", "提示"];
/// Numbers from here on are taken for years or course numbers, where no name says that they are terms.
const YEAR_MIN: u64 = 1000;

pub(super) fn split_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// The runs of digits in a text.
pub(super) fn split_numbers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter(|digits| !digits.is_empty())
}

/// Whether there is a word of two or more letters, which the shorthand's roles and `c2` are not.
pub(super) fn has_long_word(text: &str) -> bool {
    text.split(|letter: char| !letter.is_alphabetic()).any(|word| word.chars().count() > 1)
}

pub(super) fn has_heading_word(text: &str) -> bool {
    let is_heading = |word: &str| HEADING_WORDS.split(' ').any(|known| known.eq_ignore_ascii_case(word));
    text.split(|letter: char| !letter.is_alphabetic()).any(is_heading)
        || CHINESE_HEADING_WORDS.iter().any(|word| text.contains(word))
}

/// Counts the words without digits. Two Chinese characters count as one.
pub(super) fn count_words(text: &str) -> usize {
    let is_word = |word: &&str| word.len() > 1 && word.chars().all(|letter| letter.is_ascii_alphabetic());
    let characters = text.chars().filter(|letter| letter.is_alphabetic() && !letter.is_ascii());
    split_words(text).filter(is_word).count() + characters.count() / 2
}

pub(super) fn is_sentence(text: &str) -> bool {
    count_words(text) > 2
}

pub(super) fn is_question(text: &str) -> bool {
    text.ends_with('?')
        && !text.ends_with(" ?")
        && (count_words(text) > 1 || has_long_word(text) && text.contains(") "))
}

/// Whether a number is small enough to be taken for a term without further evidence.
pub(super) fn is_likely_term(digits: &str) -> bool {
    read_number(digits).is_some_and(|number| number < YEAR_MIN)
}

/// Whether numbers follow each other as in a log: `1 1`, `[1, 1]` or `1, 1, 2`, but not "entries 1, 2 and 3".
pub(super) fn has_number_list(text: &str) -> bool {
    let has_run = |separators: &[char], length: usize| {
        let words = text.split(separators).filter(|word| !word.is_empty());
        let are_terms: Vec<bool> = words.map(|word| is_likely_term(word.trim_end_matches('.'))).collect();
        are_terms.windows(length).any(|run| !run.contains(&false))
    };
    has_run(&[' '], 2)
        || has_run(&[' ', ',', ':', '[', ']', '(', ')'], if text.contains('[') { 2 } else { 3 })
}

/// Whether a sentence lists indexes, terms or servers, as in "Entries 1, 2, 3 are committed".
pub(super) fn is_enumeration(text: &str) -> bool {
    let before = text.split(|it: char| it.is_ascii_digit()).next().unwrap_or_default().to_lowercase();
    let is_plural =
        ["entries ", "indexes ", "indices ", "servers ", "nodes "].iter().any(|it| before.ends_with(it));
    is_sentence(text)
        && is_plural
        && !split_words(&before).any(|word| ["has", "holds", "log"].contains(&word))
}

/// Whether a remark only says what a server lacks or once was. Others, such as "then 2", may add to its row.
pub(super) fn adds_nothing(remark: &str) -> bool {
    let remark = remark.to_lowercase();
    let words = Vec::from_iter(split_words(&remark).filter(|word| *word != "the"));
    let is_harmless = matches!(
        words[..],
        ["lacks" | "missing" | "misses", ..] | ["was" | "old" | "former", "leader", ..] | [.., "behind"]
    );
    is_harmless && !words.iter().any(|word| ["but", "now"].contains(word))
}

/// The number in "five servers" or "a 5-node cluster", if a cluster can be that large.
pub(super) fn find_cluster_size(text: &str) -> Option<usize> {
    const NUMBERS: [&str; 9] = ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    let text = text.to_lowercase().replace("台服务器", " servers ").replace("个节点", " nodes ");
    let words =
        Vec::from_iter(text.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty()));
    // In "Figure 7: server logs", the number belongs to the heading.
    let counts = (1..words.len()).filter(|at| {
        ["server", "node", "replica"].contains(&words[*at].trim_end_matches('s'))
            && !(*at > 1 && has_heading_word(words[at - 2]))
    });
    let read = |word: &str| {
        (1..).zip(NUMBERS).find(|(n, name)| word == *name || word == format!("{n}")).map(|(n, _)| n)
    };
    match words[..] {
        ["n", size] | ["cluster", "size", size] => read(size),
        _ => counts.filter_map(|at| read(words[at - 1])).max(),
    }
}
