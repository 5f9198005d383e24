//! Tooltips for glossary terms. On hover, tap or focus, a term shows its definition and its source in the
//! paper. [`with_tooltips`] finds the terms in a text.

use super::localized_html::IntoHtml;
use super::popover;
use crate::browser::dom;
use crate::browser::hooks::{clone, use_element};
use std::cell::Cell;
use std::fmt::Display;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::why_questions::GLOSSARY_TERMS;
use web_sys::Element;
use yew::prelude::*;

/// Returns a term's name in the page's language. Synonyms are separated by a slash.
pub fn name(term: &'static str) -> LocalizedText {
    say!("term-name", term)
}

/// Renders a term's definition and source.
pub fn definition(term: &'static str) -> Html {
    html! {
        <>
            { say!("term-sentence", term) }
            <span class="term-source">{ say!("term-source", term).into_html() }</span>
        </>
    }
}

/// Renders a text with a tooltip on the first occurrence of each glossary term. With `in_list`, the terms are
/// not tab stops, since a long list would have hundreds.
pub fn with_tooltips(text: impl Display, in_list: bool) -> Html {
    let names: Vec<(&'static str, String)> =
        GLOSSARY_TERMS.iter().copied().map(|term| (term, name(term).to_string())).collect();
    let text = text.to_string();
    let part = |(n, (term, part)): (usize, (Option<&'static str>, &str))| match term {
        Some(term) => html! { <GlossaryTooltip key={n} {term} text={part.to_owned()} {in_list} /> },
        None => html! { { part } },
    };
    html! { <>{ for split_at_terms(&text, &names).into_iter().enumerate().map(part) }</> }
}

/// Splits a text into plain parts and glossary terms.
fn split_at_terms<'a>(
    text: &'a str,
    names: &[(&'static str, String)],
) -> Vec<(Option<&'static str>, &'a str)> {
    let mut parts: Vec<(Option<&'static str>, &str)> = Vec::new();
    let mut begin = 0;
    let mut at = 0;
    while let Some(letter) = text[at..].chars().next() {
        let new = names.iter().filter(|(term, _)| parts.iter().all(|(known, _)| *known != Some(*term)));
        let found = new.flat_map(|(term, names)| names.split(" / ").map(move |name| (*term, name)));
        let found = found.filter_map(|(term, name)| Some((match_end(text, at, name)?, term))).max();
        let Some((end, term)) = found else {
            at += letter.len_utf8();
            continue;
        };
        parts.extend((begin < at).then(|| (None, &text[begin..at])));
        parts.push((Some(term), &text[at..end]));
        (begin, at) = (end, end);
    }
    parts.extend((begin < text.len()).then(|| (None, &text[begin..])));
    parts
}

/// Returns the end offset if `name` or its plural occurs at `at` as a whole word, ignoring case.
fn match_end(text: &str, at: usize, name: &str) -> Option<usize> {
    let is_letter = |letter: Option<char>| letter.is_some_and(|letter| letter.is_ascii_alphanumeric());
    let end = at + name.len();
    let same = text.get(at..end).is_some_and(|word| word.eq_ignore_ascii_case(name));
    if !same
        || name.starts_with(|letter| is_letter(Some(letter))) && is_letter(text[..at].chars().next_back())
    {
        return None;
    }
    let end = if text[end..].starts_with('s') { end + 1 } else { end };
    let goes_on = is_letter(name.chars().next_back()) && is_letter(text[end..].chars().next());
    (!goes_on).then_some(end)
}

#[derive(Clone, PartialEq, Properties)]
struct GlossaryTooltipProps {
    term: &'static str,
    /// The term as it is written in the text.
    text: AttrValue,
    in_list: bool,
}

thread_local! {
    /// A counter that gives each tooltip a unique id.
    static COUNT: Cell<u32> = const { Cell::new(0) };
}

/// A glossary term that shows its tooltip on hover or focus.
#[component]
fn GlossaryTooltip(props: &GlossaryTooltipProps) -> Html {
    let GlossaryTooltipProps { term, text, in_list } = props;
    let open = use_state_eq(|| false);
    let id = use_memo((), |()| format!("term-{}", COUNT.replace(COUNT.get() + 1)));
    let setter = open.setter();
    let place = use_element(*open, move |place: Element| {
        popover::show_beside(&dom::find(&place, ".term-tip")?, &place.first_element_child()?);
        Some(popover::on_dismiss(place, move || setter.set(false)))
    });
    let set = Callback::from(clone!([open], move |is_open| open.set(is_open)));
    html! {
        <span class="term-place" ref={place} onpointerenter={set.reform(|_| true)} onpointerleave={set.reform(|_| false)}
            onfocusin={set.reform(|_| true)} onfocusout={set.reform(|_| false)}>
            <button type="button" class="term" tabindex={in_list.then_some("-1")} aria-describedby={open.then(|| (*id).clone())} onclick={set.reform(|_| true)}>{ text }</button>
            if *open { <span class="term-tip" role="tooltip" popover="manual" id={(*id).clone()}>{ definition(term) }</span> }
        </span>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn terms(text: &str, names: &[(&'static str, &str)]) -> Vec<String> {
        let names: Vec<_> = names.iter().map(|(term, name)| (*term, (*name).to_string())).collect();
        let parts = split_at_terms(text, &names);
        assert_eq!(parts.iter().map(|(_, part)| *part).collect::<String>(), text);
        parts.into_iter().filter_map(|(term, part)| Some(format!("{}={part}", term?))).collect()
    }

    #[test]
    fn the_terms_of_a_text_are_found_once_and_as_whole_words() {
        let names =
            [("term", "term"), ("learner", "non-voting member / learner"), ("timeout", "election timeout")];
        let text = "Terms: the long-term learners, a term, an election timeout; determined.";
        assert_eq!(terms(text, &names), ["term=Terms", "learner=learners", "timeout=election timeout"]);
    }

    #[test]
    fn chinese_has_no_spaces_between_words_and_the_longest_term_counts() {
        let names = [
            ("leader", "领导者"),
            ("stickiness", "领导者粘性"),
            ("term", "任期"),
            ("commitIndex", "commitIndex"),
        ];
        let text = "任期2的领导者，需要领导者粘性，commitIndex 为 3";
        assert_eq!(
            terms(text, &names),
            ["term=任期", "leader=领导者", "stickiness=领导者粘性", "commitIndex=commitIndex"]
        );
    }

    #[test]
    fn every_term_has_a_definition_and_a_source_of_its_own() {
        let describe = |say: fn(&'static str) -> LocalizedText| {
            let texts: Vec<_> = GLOSSARY_TERMS.iter().copied().map(|term| say(term).to_string()).collect();
            assert!(
                texts.iter().all(|text| texts.iter().filter(|other| *other == text).count() == 1),
                "{texts:?}"
            );
        };
        describe(|term| say!("term-sentence", term));
        describe(name);
    }
}
