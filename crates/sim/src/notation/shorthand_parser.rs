//! Reads the shorthand: one row for each server, whose first word is its name.
//!
//! Recordings and lessons hold states in this form, so what it accepts must keep its meaning. `pasted` reads what people paste.

use super::server_pattern::ServerPattern;
use super::{read_number, read_terms};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Index, MAX_SERVERS, RoleName, ServerId, Term};

/// The most entries that the shorthand takes for one server.
pub(super) const ENTRIES_MAX: usize = 1000;
/// The spellings of an empty log.
pub(super) const EMPTY: [&str; 4] = ["-", "–", "∅", "empty"];
/// The spellings of a wildcard, which matches any log.
pub(super) const ANY: [&str; 3] = ["*", "?", "any"];

pub(super) fn read(text: &str) -> Result<Vec<ServerPattern>, LocalizedText> {
    let parts: Vec<&str> = split_servers(text.trim_start_matches('\u{feff}')).collect();
    // Where logs are written term by term, a log of one entry may have a term above 9.
    let separated =
        parts.iter().map(|part| words(split_name(part).1).filter_map(read_number).collect::<Vec<_>>());
    let terms: Vec<u64> = separated.filter(|log| log.len() > 1).flatten().collect();

    let is_ours = |part: &&str| {
        split_name(part).0.strip_prefix(['S', 's']).and_then(read_number).is_some_and(|n| n > 0)
    };
    let has_our_names = parts.iter().all(is_ours);

    let mut servers: Vec<ServerPattern> = Vec::new();
    for (number, part) in (1..).zip(parts) {
        let (name, rest) = split_name(part);
        let is_name = name.starts_with(char::is_alphabetic)
            && name.chars().all(|letter| letter.is_alphanumeric() || "-_".contains(letter));
        let typed = (has_our_names || !is_name).then(|| name.parse::<ServerId>()).transpose();
        let typed = typed.map_err(|why| say!("error-state-at", part, why))?;
        let server =
            ServerId::new(number).ok_or_else(|| say!("error-cluster-size", most = u64::from(MAX_SERVERS)))?;
        if typed.is_some_and(|typed| typed != server) || servers.iter().any(|other| other.name == name) {
            return Err(say!("error-state-order", part, next = server));
        }

        let pattern = read_server(server, part, (name, rest), &terms)?;
        pattern.check()?;
        servers.push(pattern);
    }

    servers.iter().try_for_each(|server| server.check_references(servers.len()))?;
    if servers.is_empty() { Err(say!("error-state-empty")) } else { Ok(servers) }
}

/// Splits the text into servers. A comma separates servers only if a name follows it.
fn split_servers(text: &str) -> impl Iterator<Item = &str> {
    let is_name = |rest: &str| {
        let word = words(rest).next().unwrap_or_default();
        word.starts_with(|first: char| first.is_alphabetic() || first == '(') && commit(word).is_none()
    };
    let by_commas = move |part: &'_ str| -> Vec<usize> {
        let commas = part.match_indices(',').map(|(at, _)| at).filter(|at| is_name(&part[at + 1..]));
        [0].into_iter().chain(commas).chain([part.len()]).collect()
    };
    let parts = text.split(['/', '\n', '\r', ';', '|']).flat_map(move |part| {
        let ends = by_commas(part);
        (1..ends.len()).map(move |next| &part[ends[next - 1]..ends[next]])
    });
    parts.map(|part| part.trim_start_matches(',').trim()).filter(|part| !part.is_empty())
}

fn split_name(part: &str) -> (&str, &str) {
    let end =
        part.find(|letter: char| letter.is_whitespace() || ":：=[".contains(letter)).unwrap_or(part.len());
    (part[..end].trim_matches(['(', ')']), part[end..].trim_start().trim_start_matches([':', '：', '=']))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_whitespace() || ",[]".contains(letter))
        .filter(|word| !word.is_empty())
}

fn commit(word: &str) -> Option<Index> {
    read_number(word.strip_prefix('c')?).map(Index)
}

/// Reads a vote such as `v1`.
pub(super) fn read_vote(word: &str) -> Option<ServerId> {
    ServerId::new(read_number(word.strip_prefix('v')?)?.try_into().ok()?)
}

pub(super) fn read_server(
    server: ServerId,
    part: &str,
    (name, rest): (&str, &str),
    terms: &[u64],
) -> Result<ServerPattern, LocalizedText> {
    let mut pattern = ServerPattern::any(server);
    pattern.name = name.into();
    if name.eq_ignore_ascii_case("leader") {
        pattern.role = Some(RoleName::Leader);
    }

    // `[5]224` is a snapshot, and `[5]` too, unless other logs are lists.
    if let Some((inside, after)) = rest.split_once('[').and_then(|(_, list)| list.split_once(']'))
        && read_number(inside).is_some()
        && (terms.is_empty() || after.starts_with(|next: char| next.is_ascii_digit()))
    {
        return Err(say!(
            "error-state-snapshot",
            part,
            text = rest.split_whitespace().find(|word| word.contains('[')).unwrap_or(rest)
        ));
    }

    let mut words = words(rest).peekable();
    // `S1:c2` is a candidate, and `S1 c2` has committed two entries.
    let has_colon = part[..part.len() - rest.len()].ends_with([':', '：']);
    let is_role = |word: &&str| {
        has_colon && word.starts_with(char::is_alphabetic) && !EMPTY.contains(word) && !ANY.contains(word)
    };
    if let Some(word) = words.next_if(is_role) {
        (pattern.role, pattern.term) = read_role(&format!("{name}:{word}"), word)?;
    }

    let mut log = Vec::new();
    for word in words {
        if word.starts_with(['c', 'C']) {
            let index =
                commit(&word.to_lowercase()).ok_or_else(|| say!("error-state-commit", part, text = word))?;
            pattern.commit = Some(index);
        } else if let Some(vote) = read_vote(word).filter(|_| pattern.vote.is_none()) {
            pattern.vote = Some(vote);
        } else if (pattern.commit.is_some() || pattern.vote.is_some()) && !log.is_empty() {
            return Err(say!("error-state-surplus", part, text = word, server));
        } else {
            log.push(word);
        }
    }

    let one = |word: &&str| {
        read_number(word)
            .filter(|term| *term > 0)
            .map(Term)
            .ok_or_else(|| say!("error-state-log", part, text = *word))
    };
    pattern.entries = match log[..] {
        [word] if ANY.contains(&word) => None,
        [word] if EMPTY.contains(&word) => Some(Vec::new()),
        [word] if read_number(word).is_none_or(|term| !terms.contains(&term)) => {
            Some(read_terms(word).ok_or_else(|| say!("error-state-log", part, text = word))?)
        }
        _ => Some(log.iter().map(one).collect::<Result<_, _>>()?),
    };

    let entries = pattern.entries.as_ref().map_or(0, Vec::len);
    if entries > ENTRIES_MAX {
        return Err(say!("error-state-entries", server, entries, most = ENTRIES_MAX));
    }
    Ok(pattern)
}

/// Parses a role letter with an optional term: `L4`, `x`.
fn read_role(part: &str, word: &str) -> Result<(Option<RoleName>, Option<Term>), LocalizedText> {
    let mut letters = word.chars();
    let role = match letters.next() {
        Some('F' | 'f') => Some(RoleName::Follower),
        Some('P' | 'p') => Some(RoleName::PreCandidate),
        Some('C' | 'c') => Some(RoleName::Candidate),
        Some('L' | 'l') => Some(RoleName::Leader),
        Some('x' | 'X') => None,
        _ => return Err(say!("error-state-role", part)),
    };
    match letters.as_str() {
        "" => Ok((role, None)),
        text => {
            Ok((role, Some(Term(read_number(text).ok_or_else(|| say!("error-state-term", part, text))?))))
        }
    }
}
