//! Judges what an item leads to, by its name or address alone.

use super::OutlineItemKind;
use crate::stage_range::StageRange;
use wavetank_base::i18n::say;
use wavetank_urls::page_address::{PageAddress, decode};

/// Returns an item's target and kind. Only a link's address has percent escapes.
pub fn classify(written: &str, is_link: bool) -> (String, OutlineItemKind) {
    let written = written.replace('`', "").replace('\\', "/");
    let address = written.strip_prefix("./").unwrap_or(&written);
    if let Some(query) = address.strip_prefix('?') {
        return (address.into(), classify_address(query));
    }
    if (address.contains("://") || address.starts_with("mailto:")) && (is_link || !address.contains(' ')) {
        return (address.into(), OutlineItemKind::Link);
    }

    let path = if is_link { decode(&address.replace('+', "%2B")) } else { address.into() };
    match classify_path(&path) {
        OutlineItemKind::Link => (address.into(), OutlineItemKind::Link),
        kind => (path, kind),
    }
}

fn classify_path(target: &str) -> OutlineItemKind {
    if target.starts_with('/') || target.contains(':') || target.split('/').any(|it| it.starts_with('.')) {
        return OutlineItemKind::Invalid { why: say!("grade-outside-course", target).into() };
    }

    let has_extension =
        target.rsplit_once('.').is_some_and(|(_, it)| !it.is_empty() && !it.contains([' ', '(', '[']));
    match target.split_once(' ').unwrap_or((target, "")) {
        _ if target.ends_with(".md") => OutlineItemKind::Lesson,
        _ if target.ends_with(".json") => OutlineItemKind::Run,
        _ if has_extension || target.ends_with('/') => OutlineItemKind::Link,
        ("write", "") => OutlineItemKind::Code { stages: StageRange::ALL },
        ("write", stages) => classify_stages(stages.trim_start_matches("stage").trim_start_matches('s')),
        _ => OutlineItemKind::BuiltIn,
    }
}

/// Unlike the page, this ignores no parameter of the editor, since a misspelt one would assign all stages.
fn classify_address(query: &str) -> OutlineItemKind {
    let address = PageAddress::parse(query);
    let is_understood = address.errors.is_empty() && address.foreign.is_empty();
    if address.get("write").is_some() && is_understood {
        address.get("stages").map_or(OutlineItemKind::Code { stages: StageRange::ALL }, classify_stages)
    } else if address.get("measure").is_some() {
        OutlineItemKind::Experiment
    } else if address.get("write").or(address.get("stages")).is_some() || !address.foreign.is_empty() {
        OutlineItemKind::Invalid { why: say!("grade-bad-course-address", query).into() }
    } else {
        OutlineItemKind::Link
    }
}

fn classify_stages(text: &str) -> OutlineItemKind {
    match StageRange::parse(text.trim()) {
        Ok(stages) => OutlineItemKind::Code { stages },
        Err(why) => OutlineItemKind::Invalid { why: why.into() },
    }
}
