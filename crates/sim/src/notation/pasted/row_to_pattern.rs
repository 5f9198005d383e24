//! Turns a tidied row into what is known of its server.

use super::super::shorthand_parser::{self, ANY, EMPTY};
use super::super::{ServerPattern, read_number};
use super::line_account::{LineSkipReason, PastedLineAccount};
use super::server_row::PastedServerRow;
use super::{line_splitting, prose, server_field_parser};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{MAX_SERVERS, RoleName, ServerId, Term};

pub(super) fn read_server(
    server: ServerId,
    row: &PastedServerRow,
    first_index: u64,
) -> Result<ServerPattern, LocalizedText> {
    let (name, log) = (row.name(), row.log.as_str());
    if prose::split_words(log).filter(|word| word.len() == 1).count() > 1
        && !log.contains(|it: char| it.is_ascii_digit())
    {
        return Err(say!("error-state-no-terms", part = row.text.as_str(), text = log));
    }
    let word = line_splitting::first_word(log);
    if prose::has_long_word(word) && !EMPTY.contains(&word) && !ANY.contains(&word) {
        return Err(say!("error-state-log", part = row.text.as_str(), text = log));
    }
    let part = format!("{name}{}{log}", if row.has_colon { ':' } else { ' ' });
    let mut pattern = shorthand_parser::read_server(server, &part, (name, log), &[])?;
    pattern.label =
        Some(if own_number(row).is_some() { row.label.to_ascii_uppercase() } else { row.label.clone() });

    if first_index > 1
        && let Some(entries) = &mut pattern.entries
    {
        let total = first_index - 1 + entries.len() as u64;
        if total > shorthand_parser::ENTRIES_MAX as u64 {
            return Err(say!(
                "error-state-entries",
                server,
                entries = total,
                most = shorthand_parser::ENTRIES_MAX
            ));
        }
        entries.splice(..0, (1..first_index).map(|_| Term(1)));
    }

    // The shorthand must agree with what is said in words. Without a role letter, follower is only the default.
    let mut facts = row.facts;
    if pattern.role != Some(RoleName::Follower) || log.starts_with(['F', 'f']) {
        facts.add_role(pattern.role);
    }
    if let Some(term) = pattern.term {
        facts.add_term(term.0.cast_signed());
    }
    // Directly after a colon, `c2` is a candidate.
    for word in log.split_whitespace().skip(usize::from(row.has_colon)) {
        if let Some(commit) = word.strip_prefix(['c', 'C']).and_then(read_number) {
            facts.add_commit(commit.cast_signed());
        }
    }

    let part = row.text.as_str();
    facts.apply(&mut pattern, first_index).map_err(|why| say!("error-state-at", part, why))?;
    Ok(pattern)
}

/// Reads a remark such as `votedFor=S1`, if it names one of the servers.
fn read_vote(remark: &str, rows: &[PastedServerRow]) -> Option<ServerId> {
    let name = server_field_parser::read_voted_for(remark)?;
    let is_named = |row: &PastedServerRow| server_field_parser::to_letters(&row.label) == name;
    ServerId::first(MAX_SERVERS).zip(rows).find(|(_, row)| is_named(row)).map(|(server, _)| server)
}

/// Accounts for the remarks of a server's row, of which only a vote is still to be read.
pub(super) fn read_remarks(
    server: &mut ServerPattern,
    rows: &[PastedServerRow],
    account: &mut PastedLineAccount,
) -> Result<(), LocalizedText> {
    let row = &rows[server.server.slot()];
    if let Some(text) = row.find_unclear_number() {
        return Err(say!("error-state-number", part = row.text.as_str(), text = text.as_str()));
    }
    server.check_references(rows.len())?;

    for remark in row.unused.iter().filter(|remark| row.has_log() || !says_unknown(remark)) {
        let voted = ServerPattern { vote: server.vote.or(read_vote(remark, rows)), ..server.clone() };
        if voted.vote != server.vote && voted.check_references(rows.len()).is_ok() {
            *server = voted;
        } else {
            account.mark_unused(row.line, remark, LineSkipReason::NoServer);
        }
    }
    Ok(())
}

/// Whether a remark in place of a log says that the log is not known.
fn says_unknown(remark: &str) -> bool {
    let remark = remark.to_lowercase();
    ["unknown", "not known", "not shown", "not given", "未知"].contains(&remark.trim_start_matches("log "))
}

/// The number in a name such as S2.
pub(super) fn own_number(row: &PastedServerRow) -> Option<u64> {
    row.label.strip_prefix(['S', 's']).and_then(read_number).filter(|number| *number > 0)
}
