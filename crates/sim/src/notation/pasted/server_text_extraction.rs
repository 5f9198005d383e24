//! Finds the text of each server among headings, bullets, remarks and prose, and accounts for every line.

use super::super::read_number;
use super::column_header::apply_header;
use super::entry_counts::refuse_counts;
use super::field_labels;
use super::index_header::read_first_index;
use super::line_account::{LineSkipReason, PastedLineAccount, PastedTextError};
use super::line_splitting::{
    SentencePart, ends_with_comment, first_word, split_parts, split_remark, split_sentences, without_bullet,
};
use super::name_pattern::{ServerRowPattern, may_be_server};
use super::normalization::normalize;
use super::prose;
use super::server_field_parser::{self, PastedServerStatus};
use super::server_numbering::ServerNumbering;
use super::server_row::{self, LogEvidence, PastedServerRow, PastedServerText};
use super::statement::PastedStatement;
use super::table::{self, FlatLine};
use wavetank_base::i18n::{LocalizedText, say};

/// The most sentences and parts of sentences in a text. Each is compared with all others.
const PARTS_MAX: usize = 1000;
/// The longest introduction before a server in the same sentence, in bytes.
const LEAD_IN_MAX: usize = 400;

/// The servers of a pasted text.
#[derive(Default)]
pub(super) struct PastedClusterRows {
    pub(super) rows: Vec<PastedServerRow>,
    /// The first number in the header row of indexes, if there is one.
    pub(super) first_index: Option<u64>,
    /// The sentences about servers. The account has them as left aside, until they are used.
    pub(super) statements: Vec<PastedStatement>,
    /// How the rows count their servers, unless these have free names.
    pub(super) numbering: Option<ServerNumbering>,
    /// The refused rows that are written unlike the others, but may be servers.
    pub(super) misfits: Vec<PastedServerRow>,
    /// The first reason to refuse the text. The rows after it are still read, to be offered for editing.
    pub(super) error: Option<PastedTextError>,
}

/// Returns the servers in `lines`, and records in `account` what became of each line.
pub(super) fn extract_rows(lines: &[(usize, &str)], account: &mut PastedLineAccount) -> PastedClusterRows {
    let mut plain = Vec::new();
    for &(number, line) in lines {
        match normalize(line) {
            None => account.mark_unused(number, line, LineSkipReason::Decoration),
            Some(text) if is_comment(&text) => account.mark_unused(number, line, LineSkipReason::Comment),
            Some(text) => plain.push((number, text)),
        }
    }
    let lines = table::flatten(&plain);

    let sentences = lines.iter().flat_map(|line| split_sentences(split_line(&line.text).0));
    let parts: Vec<&str> = sentences.flat_map(split_parts).map(|part| part.text).collect();
    if parts.len() > PARTS_MAX {
        let error = Some(PastedTextError::of_whole_text(say!("error-state-long")));
        return PastedClusterRows { error, ..PastedClusterRows::default() };
    }

    let pattern = ServerRowPattern::find(&parts);
    let mut reader = ServerTextReader {
        pattern,
        account,
        servers: Vec::new(),
        header: None,
        statements: Vec::new(),
        misfits: Vec::new(),
        has_asked: false,
        error: None,
    };
    for (at, line) in lines.iter().enumerate() {
        reader.read_line(line, at + 1 == lines.len());
    }
    reader.finish()
}

pub(super) fn is_comment(line: &str) -> bool {
    let line = line.trim_start();
    line.starts_with("//") || line.starts_with('#') && line.trim_start_matches('#').starts_with(' ')
}

/// Returns a line's text without its bullet, and its trailing remark.
fn split_line(line: &str) -> (&str, &str) {
    split_remark(without_bullet(line.trim()))
}

/// A server's text, while further lines may add to it.
struct OpenServerText {
    text: PastedServerText,
    /// The lines that continue the first one, with their numbers.
    continuations: Vec<(usize, String)>,
    /// Whether the first line had more than a name.
    is_complete: bool,
}

struct ServerTextReader<'a> {
    pattern: ServerRowPattern,
    account: &'a mut PastedLineAccount,
    servers: Vec<OpenServerText>,
    /// The first index, and the line that gave it.
    header: Option<(u64, String)>,
    statements: Vec<PastedStatement>,
    misfits: Vec<PastedServerRow>,
    /// Whether a question has followed the logs.
    has_asked: bool,
    error: Option<PastedTextError>,
}

impl ServerTextReader<'_> {
    fn refuse(&mut self, line: usize, words: &str, why: LocalizedText) {
        self.error.get_or_insert(PastedTextError::at(line, words, why));
    }

    fn read_line(&mut self, line: &FlatLine, is_last: bool) {
        let filled = table::mark_gaps(&line.text, self.header.as_ref().map_or("", |(_, header)| header));
        let (text, remark) = split_line(&filled);
        if let Some(first) = read_first_index(text, self.servers.is_empty() && !is_last) {
            self.set_header(line, first, &line.text);
        } else if prose::is_question(remark) && self.pattern.is_story(without_bullet(filled.trim())) {
            return self.skip(line, filled.trim());
        } else if !self.continue_server(line, text) {
            for sentence in split_sentences(text) {
                self.read_sentence(line, sentence);
            }
        }

        match self.servers.last_mut().filter(|server| server.text.last_line == line.number()) {
            _ if remark.is_empty() => {}
            Some(server) if ends_with_comment(without_bullet(filled.trim())) => {
                server.text.comments.push(remark.into())
            }
            Some(server) => server.text.asides.push(remark.into()),
            None => self.skip(line, remark),
        }
    }

    fn set_header(&mut self, line: &FlatLine, first: u64, text: &str) {
        if self.header.as_ref().is_some_and(|(earlier, _)| *earlier != first) {
            return self.refuse(
                line.number(),
                text.trim(),
                say!("error-state-two-headers", part = text.trim()),
            );
        }
        self.header = Some((first, text.into()));
        self.account.mark_used(&line.sources);
    }

    /// Adds a line such as `term: 3` to the server above it. Returns whether it did.
    fn continue_server(&mut self, line: &FlatLine, text: &str) -> bool {
        // The first server shows whether blank lines may stand within one.
        let is_spaced = self.servers.first().is_some_and(|first| {
            first.continuations.first().is_some_and(|(number, _)| *number > first.text.line + 1)
        });
        let may_be_apart = is_spaced || self.servers.len() == 1;

        let Some(server) = self.servers.last_mut() else { return false };
        let Some(more) = read_continuation(text, &server.text.row) else { return false };
        let is_apart = line.number() > server.text.last_line + 1;
        if is_apart && !may_be_apart || self.pattern.fits(&self.pattern.parse(text)) {
            return false;
        }

        let colon = if server.text.row.contains(':') { "" } else { ":" };
        server.text.row = format!("{}{colon} {more}", server.text.row);
        server.text.last_line = line.number();
        server.continuations.push((line.number(), text.into()));
        self.account.mark_used(&line.sources);
        true
    }

    fn read_sentence(&mut self, line: &FlatLine, sentence: &str) {
        let about = |name| PastedStatement::about(name, line.number(), sentence);
        let statement = self.pattern.list_names_outside(sentence).find_map(about);
        if statement.is_some() || self.pattern.is_story(sentence) && !prose::is_question(sentence) {
            // After the question, sentences are answers to choose from.
            self.statements.extend(statement.filter(|_| !self.has_asked));
            return self.account.mark_unused(line.number(), sentence, LineSkipReason::NoServer);
        }

        let parts = split_parts(sentence);
        let rows: Vec<PastedServerRow> = parts.iter().map(|part| self.pattern.parse(part.text)).collect();
        let fitting: Vec<&PastedServerRow> = rows.iter().filter(|row| self.pattern.fits(row)).collect();
        let has_log = fitting.iter().any(|row| row.evidence() > LogEvidence::Blank);

        // The shorthand's slashes say that all parts are servers, whatever their names.
        let is_shorthand = has_log
            && rows.iter().all(may_be_server)
            && parts.iter().all(|part| part.separator.is_none_or(|sign| sign == '/'));
        // Where a server begins in each part, if one does.
        let find_start = |row: &PastedServerRow| {
            if is_shorthand || self.pattern.fits(row) {
                return (has_log || fitting.len() == rows.len()).then_some(0);
            }
            self.find_server_after_lead_in(&row.text, has_log)
        };
        let starts: Vec<Option<usize>> = rows.iter().map(find_start).collect();
        if starts.iter().all(Option::is_none) {
            return self.skip(line, sentence);
        }

        let earlier = self.servers.len();
        for (part, start) in parts.into_iter().zip(starts) {
            let (words, row) = part.text.split_at(start.unwrap_or(part.text.len()));
            let words = words.trim();
            match self.servers[earlier..].last_mut() {
                _ if words.is_empty() => {}
                Some(server) => server.text.remarks.push(words.into()),
                None => match read_first_index(words, earlier == 0) {
                    Some(first) => self.set_header(line, first, ""),
                    None => self.skip(line, words),
                },
            }
            if !row.is_empty() {
                self.add_server(line, SentencePart { text: row, ..part });
            }
        }
    }

    /// Finds the server in "The logs are: S1 [1, 1]". Without a colon, the sentence must have other logs too.
    fn find_server_after_lead_in(&self, text: &str, has_other_logs: bool) -> Option<usize> {
        let breaks = text.match_indices([' ', ':']).map(|(at, _)| at + 1).take_while(|at| *at < LEAD_IN_MAX);
        breaks.filter(|at| has_other_logs || text[..*at].ends_with(':')).find(|at| {
            let row = self.pattern.parse(text[*at..].trim_start());
            prose::has_long_word(&text[..*at])
                && row.evidence() > LogEvidence::Status
                && row.name().contains(char::is_alphabetic)
                && self.pattern.fits(&row)
        })
    }

    fn add_server(&mut self, line: &FlatLine, part: SentencePart) {
        let text = part.text.trim();
        let row = self.pattern.parse(text);
        // In "S1, S2: 1 1" and "S1/S2: 1 1", S1's log is not meant to be empty.
        let is_in_group = part.separator == Some(',')
            || part.separator == Some('/')
                && line.text.contains(&format!("{text}/"))
                && line.text.contains(": ");
        if row.evidence() == LogEvidence::Blank && !row.has_colon && is_in_group {
            self.refuse(line.number(), text, say!("error-state-doubtful", part = text));
            return self.add_server(line, SentencePart { text: &format!("{text}: *"), separator: None });
        }

        let text = PastedServerText {
            line: line.number(),
            last_line: line.number(),
            row: text.into(),
            remarks: Vec::new(),
            asides: Vec::new(),
            comments: Vec::new(),
        };
        let is_complete = !row.log.is_empty();
        self.servers.push(OpenServerText { text, continuations: Vec::new(), is_complete });
        self.account.mark_used(&line.sources);
    }

    /// Leaves words aside, unless they may be a part of the state.
    fn skip(&mut self, line: &FlatLine, text: &str) {
        let number = line.number();
        if prose::is_question(text) {
            self.has_asked |= !self.servers.is_empty();
            self.account.mark_unused(number, text, LineSkipReason::Question);
        } else if let Some(why) = self.find_reason_to_keep(number, text) {
            let row = self.pattern.parse(text);
            if (row.is_marked() || self.is_below_server(number))
                && (self.pattern.resembles(&row) || self.pattern.has_only_name_in_common(&row))
            {
                self.misfits.push(row);
            }
            self.refuse(number, text, why);
        } else {
            self.account.mark_unused(number, text, LineSkipReason::NoServer);
        }
    }

    fn is_below_server(&self, number: usize) -> bool {
        self.servers.last().is_some_and(|server| server.text.last_line + 1 == number)
    }

    fn find_reason_to_keep(&self, number: usize, text: &str) -> Option<LocalizedText> {
        let is_heading = prose::has_heading_word(first_word(text)) && !text.contains([':', '[']);
        let has_list = prose::has_number_list(text) && !is_heading && !prose::is_enumeration(text);
        let is_below_server = self.is_below_server(number);
        let is_wrapped_log =
            is_below_server && text.chars().all(|it| it.is_ascii_digit() || " ,[]()".contains(it));
        if is_wrapped_log || has_list && !text.contains(char::is_alphabetic) {
            return Some(say!("error-state-no-name", part = text));
        }

        let facts = PastedServerStatus::default().extended_from_text(text);
        if facts.is_some_and(|facts| facts.has_number()) && !prose::is_sentence(text) {
            return Some(say!("error-state-no-owner", part = text));
        }

        let row = self.pattern.parse(text);
        let resembles_log = has_list
            || self.pattern.resembles(&row)
            || is_below_server && self.pattern.has_only_name_in_common(&row);
        (resembles_log && !server_field_parser::begins_with_unused_field(text))
            .then(|| say!("error-state-misfit", part = text, server = self.pattern.example_name()))
    }

    fn finish(mut self) -> PastedClusterRows {
        // A field below the last server may be meant for all, unless another server has as many lines.
        if let Some((last, others)) = self.servers.split_last()
            && let Some(most) = others.iter().map(|other| other.continuations.len()).max()
            && let Some((number, text)) = last.continuations.get(most)
            && (last.is_complete || most > 0)
        {
            let why = say!("error-state-no-owner", part = text.as_str());
            self.error.get_or_insert(PastedTextError::at(*number, text, why));
        }

        // A heading above a row of indexes looks like a name above its log.
        let is_only_first_continued = self.servers.split_first().is_some_and(|(first, others)| {
            !first.is_complete
                && !first.continuations.is_empty()
                && others.iter().all(|other| other.continuations.is_empty())
        });

        let texts: Vec<PastedServerText> = self.servers.into_iter().map(|server| server.text).collect();
        let mut rows = server_row::read_all(&texts, self.pattern.shared_words());
        for (at, row) in rows.iter().enumerate() {
            let has_own_line = rows.iter().filter(|other| other.line == row.line).count() == 1;
            let is_doubtful = self.pattern.is_doubtful(row, at == 0 || at + 1 == rows.len())
                || at == 0 && is_only_first_continued && !self.pattern.is_in_series(row);
            if is_doubtful && has_own_line && rows.len() > 1 {
                self.error.get_or_insert(row.refuse(say!("error-state-doubtful", part = row.text.as_str())));
            }
        }

        let first_index = self.header.map(|(first, _)| first);
        // Below a row of indexes, numbers are entries.
        let columns = if first_index.is_none() { apply_header(&mut rows, self.account) } else { Ok(()) };
        let counts = refuse_counts(&mut rows, first_index.is_some(), self.account);
        PastedClusterRows {
            numbering: ServerNumbering::of(rows.iter().filter(|row| self.pattern.is_in_series(row))),
            misfits: self.misfits,
            rows,
            first_index,
            statements: self.statements,
            error: self.error.or(columns.err()).or(counts.err()),
        }
    }
}

/// Returns the text that `line` may add to the server `above`.
fn read_continuation<'a>(line: &'a str, above: &str) -> Option<&'a str> {
    let word = first_word(line);
    let rest = line.trim_start()[word.len()..].trim_start_matches([':', '=', ' ']);
    let is_list = rest.split([' ', ',']).filter(|it| read_number(it).is_some()).count() > 1;
    let is_bracketed_log = line.starts_with('[')
        && !line[1..].starts_with(char::is_alphabetic)
        && !prose::has_heading_word(line);
    let is_bare_log = read_number(word).is_some()
        && !line.contains(':')
        && above.ends_with(':')
        && !prose::is_sentence(line);
    if field_labels::begins_last_entry(word) && !field_labels::take_last_entry(line).0.is_empty() {
        return Some(line);
    }
    let is_field = server_field_parser::is_field(word)
        && match PastedServerStatus::default().extended_from_text(line) {
            Some(facts) => !facts.is_empty(),
            None => {
                line.contains([':', '='])
                    && !rest.is_empty()
                    && !prose::is_question(line)
                    && !line.ends_with(':')
            }
        };

    match word.to_lowercase().as_str() {
        "term" | "terms" if is_list => Some(rest),
        "log" | "logs" | "entries" | "日志" if !rest.is_empty() && !rest.starts_with(char::is_alphabetic) => {
            Some(rest)
        }
        _ => (is_bracketed_log || is_bare_log || is_field).then_some(line),
    }
}
