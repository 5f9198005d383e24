//! The end of *What if…* as sentences, for `wavetank run`.

use super::outlook::ScriptOutlook;
use crate::run_report::Story;
use wavetank_base::i18n::say;
use wavetank_raft::ServerSet;

/// Returns the page's verdict on a script of rounds that has played to its end, and nothing for any other run.
#[must_use]
pub fn tell_verdict(story: Story) -> Vec<String> {
    if !story.script.is_some_and(|script| script.is_staged && script.unmet.is_none()) {
        return Vec::new();
    }
    let ScriptOutlook { mut sentences, winners, help } = ScriptOutlook::of(story.run);
    let all: ServerSet = winners.iter().map(|(id, _)| *id).collect();
    if !all.is_empty() {
        sentences.push(say!("script-winners", servers = all).into());
    }
    sentences.extend(help);
    sentences
}
