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
        '\0'..='\u{7ff}' | '–' => 0.63,
        _ => 1.0,
    }
}

/// Shortens a text to `most` em. A write keeps its `=`, and any other text its two ends.
#[must_use]
pub fn shortened(text: &str, most: f64) -> String {
    if width(text) <= most + 0.01 {
        return text.into();
    }
    let Some((key, value)) = text.split_once(" = ") else { return cut_middle(text, most) };

    // Where room is short, the spaces go first. Then the longer side gives way.
    let sign = if most < 10.0 { "=" } else { " = " };
    let room = most - width(sign);
    let key = cut_end(key, (room - width(value)).max(room / 2.0));
    format!("{key}{sign}{}", cut_end(value, room - width(&key)))
}

/// Returns the first of a text's forms that fits into `most` em.
pub fn first_fitting(forms: impl IntoIterator<Item = String>, most: f64) -> Option<String> {
    forms.into_iter().find(|form| width(form) <= most + 0.01)
}

/// Shortens a text to `most` em, with an ellipsis at its end.
#[must_use]
pub fn cut_end(text: &str, most: f64) -> String {
    if width(text) <= most + 0.01 {
        return text.into();
    }
    take_fitting(text.chars(), most - letter_width('…')).into_iter().chain(['…']).collect()
}

fn take_fitting(letters: impl Iterator<Item = char>, mut left: f64) -> Vec<char> {
    let fits = |letter: &char| {
        left -= letter_width(*letter);
        left >= 0.0
    };
    letters.take_while(fits).collect()
}

fn cut_middle(text: &str, most: f64) -> String {
    let half = (most - letter_width('…')) / 2.0;
    let head = take_fitting(text.chars(), half);
    let tail = take_fitting(text.chars().rev(), half);
    head.iter().chain(&['…']).chain(tail.iter().rev()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_write_keeps_its_equals_sign_and_another_text_both_ends() {
        let table = [
            ("x = 1", "x = 1"),
            ("name = Al", "name=Al"),
            ("answer = 42", "ans…=42"),
            ("x = abcdefghij", "x=abcd…"),
            ("一二三四五六", "一二…五六"),
        ];
        for (text, short) in table {
            assert_eq!(shortened(text, 5.0), short);
        }
    }
}
