//! Estimates of how wide a text is drawn. Asking the browser would make it lay out the page.

/// Estimates the width of a bold text, in em.
#[must_use]
pub fn width(text: &str) -> f64 {
    text.chars().map(letter_width).sum()
}

fn letter_width(letter: char) -> f64 {
    match letter {
        ' ' | 'i' | 'j' | 'l' | 'I' | '.' | ',' | ':' | '\'' => 0.3,
        'f' | 'r' | 't' => 0.42,
        'm' | 'w' | 'M' | 'W' => 0.92,
        'A'..='Z' => 0.72,
        '\0'..='\u{7ff}' => 0.63,
        _ => 1.0,
    }
}

/// Shortens a text to `most` em with an ellipsis in the middle, so that both the key and the value of a write
/// remain.
#[must_use]
pub fn shortened(text: &str, most: f64) -> String {
    if width(text) <= most + 0.01 {
        return text.into();
    }
    let fitting = |letters: &mut dyn Iterator<Item = char>| {
        let mut left = (most - letter_width('…')) / 2.0;
        let fits = |letter: &char| {
            left -= letter_width(*letter);
            left >= 0.0
        };
        letters.take_while(fits).collect::<Vec<char>>()
    };
    let head = fitting(&mut text.chars());
    let tail = fitting(&mut text.chars().rev());
    head.iter().chain(&['…']).chain(tail.iter().rev()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_a_long_text_both_ends_remain() {
        let table = [("x = 1", "x = 1"), ("answer = 4242", "ans…242"), ("一二三四五六", "一二…五六")];
        for (text, short) in table {
            assert_eq!(shortened(text, 5.0), short);
        }
    }
}
