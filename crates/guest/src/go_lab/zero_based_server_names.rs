//! Names servers as the Go lab does, which counts them from 0.

use wavetank_base::i18n::NameSpellingStyle;
use wavetank_raft::{MAX_SERVERS, ServerId};

/// Spells S1 as "server 0", and so on.
pub struct ZeroBasedServerNames;

impl NameSpellingStyle for ZeroBasedServerNames {
    fn spell_argument(&self, name: &str, starts_sentence: bool) -> Option<String> {
        let number = ServerId::first(MAX_SERVERS).position(|server| server.to_string() == name)?;
        let noun = if starts_sentence { "Server" } else { "server" };
        Some(format!("{noun} {number}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::verdict_text::concat_text;
    use wavetank_raft::ServerSet;

    #[test]
    fn only_server_arguments_are_renumbered() {
        let last = ServerId::new(9).unwrap();
        let text = concat_text!(ServerSet::first(2), " lead. ", last, " calls ", "Ping(to S1)", " on ", last);
        assert_eq!(
            text.format_with(&ZeroBasedServerNames),
            "Server 0 and server 1 lead. Server 8 calls Ping(to S1) on server 8"
        );
    }
}
