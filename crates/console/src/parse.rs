//! The one parser of typed lines. It gives a command, or an error that helps the user.
//!
//! **A line means the same wherever it stands.** Its [`Place`] decides only which commands are allowed, and whether
//! other text is a write. [`read_command`] finds the kind of line, and a [`CommandParser`] reads a command's arguments.

mod round_commands;
mod script_commands;
mod suggestions;
mod tool_commands;

use super::client_request::ClientRequest;
use super::command::{Command, DiskBehaviourChange, RequestedServerRole};
use super::help::{CommandHelp, is_tool_word};
use super::membership::MembershipChange;
use super::option_commands::{self, RunOptionValue, is_option, parse_share, value_by_name};
use super::server_ref::ServerRef;
use super::site_commands::SiteCommand;
use super::tokenizer::{
    CommandToken, SHOWN_MAX, abbreviate, before_comment, join_leader, looks_like_server, skip_article, split,
    split_at_semicolons, texts, unknown_name_error,
};
pub use script_commands::{
    EVENTS_MAX, SCRIPT_COMMANDS, WAIT_US_MAX, goal_error, parse_seed, parse_server_count,
};
use suggestions::{correct_first_word, is_switch, meant_option, meant_rule, no_command};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_base::spelling::{nearest, suggest};
use wavetank_fuzz::FuzzFeatureSet;
use wavetank_raft::{MAX_SERVERS, ReadMode, Rule, ServerId};
use wavetank_sim::kv::{Op, TEXT_MAX};
use wavetank_sim::options::NamedVariants;
use wavetank_sim::sites::{SiteOperation, parse_site_letter};
use wavetank_sim::{LinkPreset, ScheduledFaultKind, Workload, notation};

/// The longest line, in bytes.
pub const LINE_MAX: usize = 2 * TEXT_MAX + 200;

/// The default and the maximum number of runs for `fuzz`.
const RUNS_DEFAULT: u64 = 1000;
const RUNS_MAX: u64 = 1_000_000;

/// The commands that take keys or values, in which `the leader` is two words like any others.
const TEXT_COMMANDS: [&str; 13] = [
    "set",
    "put",
    "write",
    "get",
    "delete",
    "append",
    "cas",
    "increment",
    "submit",
    "propose",
    "write-here",
    "read-here",
    "read-memory",
];

/// Where a line stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The console, where a line is one command.
    Console,
    /// The page's write field, where a line that is no command is replicated as text.
    Field,
    /// A script or a lesson, where a line may also set up the cluster or let time pass.
    Script,
}

/// Parses a line of the console.
///
/// # Errors
/// A sentence that says what is wrong, and shows the correct syntax.
pub fn parse(line: &str) -> Result<Command, LocalizedText> {
    parse_in(line, Place::Console)
}

/// Parses a line that may end in a comment.
pub fn parse_in(line: &str, place: Place) -> Result<Command, LocalizedText> {
    let line = line.trim();
    let statement = before_comment(line);
    let parsed = read_command(statement, place);
    let is_only_comment = statement.is_empty() && !line.is_empty();
    if place == Place::Field && (is_only_comment || parsed.is_err() && is_text(statement)) {
        return read_text(line);
    }

    // In both cases, a write would silently get another value than was meant.
    let is_request = parsed.as_ref().is_ok_and(|command| command.op().is_some());
    if let [first, _, ..] = split_at_semicolons(statement)[..]
        && (is_request || parsed.is_err() && read_command(first, place).is_ok())
    {
        return Err(say!("console-semicolon"));
    }
    if is_request && statement != line && statement.ends_with(['=', '←']) {
        return Err(say!("console-comment-as-value"));
    }
    parsed
}

pub(super) fn not_a_request(line: &str) -> LocalizedText {
    say!("console-not-a-request", line = abbreviate(line.trim()))
}

/// Parses a command in which `#` and `;` are characters like any other.
pub fn read_command(line: &str, place: Place) -> Result<Command, LocalizedText> {
    if place == Place::Script
        && let Some(command) = script_commands::read(line)
    {
        return command;
    }
    if line.len() > LINE_MAX {
        return Err(say!("console-line-too-long", bytes = line.len(), max = LINE_MAX));
    }

    let words = split(line)?;
    let Some(first) = words.first() else { return Ok(Command::Nothing) };
    read_words(line, &words).or_else(|why| match parse_shorthand(line, &words, |_| false) {
        // `status = active` is no valid command, so it writes a key.
        Some(op) => Ok(op.into()),
        None if place == Place::Script => Err(script_commands::reword_unknown(&first.text, why)),
        None => Err(why),
    })
}

fn read_words(line: &str, words: &[CommandToken]) -> Result<Command, LocalizedText> {
    let Some((first, rest)) = words.split_first() else { return Ok(Command::Nothing) };
    // These two commands would take `=` for an argument.
    let is_reserved = |key: &str| {
        !is_tool_word(key)
            && CommandHelp::of(key).is_some_and(|help| !["sites", "client"].contains(&help.name))
    };
    if let Some(op) = parse_shorthand(line, words, is_reserved).or_else(|| parse_update(line, words)) {
        return Ok(op.into());
    }

    let help =
        CommandHelp::of(&first.text).filter(|_| !first.quoted).ok_or_else(|| no_command(first, rest))?;
    let arguments =
        if TEXT_COMMANDS.contains(&help.name) { rest.to_vec() } else { join_leader(rest.iter().cloned()) };
    CommandParser { help, words: &arguments, line }.command().map_err(|why| {
        let near = match help.name {
            "set" | "option" | "options" | "rule" | "rules" => meant_rule(first, rest),
            // `heartbeat` and `duplicate` are options too.
            name if is_option(name) && !rest.first().is_some_and(looks_like_server) => {
                meant_option(first, rest)
            }
            _ => None,
        };
        match near {
            Some(near) => say!("console-meant", why, near),
            None => why,
        }
    })
}

/// Whether a line that fails as a command is meant as text. Any other should get the command's error.
fn is_text(line: &str) -> bool {
    let words = if line.len() <= LINE_MAX { split(line).unwrap_or_default() } else { Vec::new() };
    let Some((first, rest)) = words.split_first() else { return false };
    // Text such as "client joined" is no command, since it names no server.
    let names_server = rest.first().is_some_and(looks_like_server);
    let is_command = CommandHelp::of(&first.text)
        .is_some_and(|help| names_server || help.name != "client" && !is_tool_word(&first.text));
    !is_command && meant_option(first, rest).is_none()
}

/// Replicates a text, unless it is a command with a typo in its first word.
fn read_text(text: &str) -> Result<Command, LocalizedText> {
    let is_valid = |near: &String| split(near).and_then(|it| read_words(near, &it)).is_ok();
    match correct_first_word(text).filter(is_valid) {
        Some(near) => Err(say!("console-no-request", line = abbreviate(text), near = abbreviate(&near))),
        None => Ok(Op::Submit { text: text.into() }.into()),
    }
}

/// Parses a short request: `x=1` writes, `x?` reads, and quoted text is replicated verbatim. Option names and
/// reserved words are not accepted as keys.
fn parse_shorthand(line: &str, words: &[CommandToken], is_reserved: fn(&str) -> bool) -> Option<Op> {
    let text = texts(words).join(" ");
    if line.trim_start().starts_with(['"', '\'']) {
        return (words.len() == 1).then_some(Op::Submit { text });
    }

    let key = |key: &str| {
        let key = key.trim();
        let known = is_reserved(key) || option_commands::find_option(key).is_some();
        (!key.is_empty() && !known && !key.contains(char::is_whitespace)).then(|| key.to_string())
    };
    if let Some((name, value)) = text.split_once(['=', '←']) {
        let switches =
            is_switch(value.trim()) && nearest(name.trim(), option_commands::option_names()).is_some();
        return key(name).filter(|_| !switches).map(|key| Op::Put { key, value: value.trim().into() });
    }
    text.strip_suffix('?').and_then(key).map(|key| Op::Get { key })
}

/// `UPDATE status=active` is a `set` that never means an option. It is no alias, since that would make `update=1` an error.
fn parse_update(line: &str, words: &[CommandToken]) -> Option<Op> {
    let (_, words) = words.split_first().filter(|(first, _)| first.text.eq_ignore_ascii_case("update"))?;
    let help = CommandHelp::of("set")?;
    CommandParser { help, words, line }.op().ok()
}

/// Parses the arguments of a recognised command.
struct CommandParser<'a> {
    help: &'static CommandHelp,
    words: &'a [CommandToken],
    line: &'a str,
}

impl CommandParser<'_> {
    fn command(&self) -> Result<Command, LocalizedText> {
        match self.help.name {
            "set" if self.words.first().is_some_and(|word| self.names_option(word)) => self.option(),
            "option" if !self.words.is_empty() => self.option(),
            "set" => self.is_meant_as_key().and_then(|()| self.op()).map(Command::from),
            "put" | "delete" | "append" | "cas" | "increment" => self.op().map(Command::from),
            "latency" => self.latency(),
            "sites" => self.sites(),
            "kill" if self.names_site() => self.site_operation(SiteOperation::Crash),
            "restart" if self.names_site() => self.site_operation(SiteOperation::Restart),
            "partition" if self.names_site() => self.site_operation(SiteOperation::CutOff),
            _ => {
                self.round_command().or_else(|| self.tool_command()).unwrap_or_else(|| self.console_command())
            }
        }
    }

    fn console_command(&self) -> Result<Command, LocalizedText> {
        match self.help.name {
            "status" => self.without_arguments(Command::Status),
            "show_log" => match self.words {
                [] => Ok(Command::ShowLog(None)),
                [one] => Ok(Command::ShowLog(Some(self.server(one)?))),
                _ => Err(self.usage_error()),
            },
            "get" => self.parse_get(),
            "option" | "options" => self.without_arguments(Command::Options),
            "config" => self.without_arguments(Command::Configurations),
            "add" => self.one_server().map(|id| Command::Change(MembershipChange::Add(id), None)),
            "learner" => self.one_server().map(|id| Command::Change(MembershipChange::Learner(id), None)),
            "remove" => self.one_server().map(|id| Command::Change(MembershipChange::Remove(id), None)),
            "joint" => self.joint(),
            "leave" => self.without_arguments(Command::Change(MembershipChange::Leave, None)),
            "boot" if self.words.is_empty() => Ok(Command::Boot(None)),
            "boot" => self.one_server().map(|id| Command::Boot(Some(id))),
            "transfer" => self.one_server().map(Command::Transfer),
            "snapshot" => self.servers().map(Command::Snapshot),
            "tear" => self.servers().map(Command::Tear),
            "wipe" => self.servers().map(Command::Wipe),
            "clock" => self.clock(),
            "disk" => self.disk(),
            "submit" => self.submit(),
            "kill" => self.servers().map(Command::Kill),
            "restart" => self.servers().map(Command::Restart),
            "pause" => self.servers().map(Command::Pause),
            "resume" => self.servers().map(Command::Resume),
            "timeout" => self.servers().map(Command::Timeout),
            "state" => self.state(),
            "partition" => self.partition(),
            "cut" => self.two_servers().map(|(from, to)| Command::Cut(from, to)),
            "mend" => self.two_servers().map(|(from, to)| Command::Mend(from, to)),
            "send" => self.send(),
            "heal" => self.without_arguments(Command::Heal),
            "links" => self.links(),
            "schedule" => self.schedule(),
            "workload" => self.workload(),
            "fuzz" => self.fuzz(),
            "rule" => self.rule(),
            "rules" => self.without_arguments(Command::Rules),
            "history" => self.without_arguments(Command::History),
            "help" => self.help(),
            "clear" => self.without_arguments(Command::Clear),
            _ => Err(self.usage_error()),
        }
    }

    /// Returns the error that shows the command's syntax.
    fn usage_error(&self) -> LocalizedText {
        say!("console-usage", usage = self.help.usage(), does = self.help.does())
    }

    /// Returns the usage error with a hint about missing quotes.
    fn usage_of_text(&self) -> LocalizedText {
        say!("console-usage-text", usage = self.help.usage(), does = self.help.does())
    }

    fn without_arguments(&self, command: Command) -> Result<Command, LocalizedText> {
        if self.words.is_empty() { Ok(command) } else { Err(self.usage_error()) }
    }

    fn op(&self) -> Result<Op, LocalizedText> {
        let own = |text: &str| text.to_string();
        match (self.help.name, texts(self.words).as_slice()) {
            ("set", [one]) => Ok(match one.split_once('=') {
                Some((key, value)) if !self.words[0].quoted && !key.is_empty() => {
                    Op::Put { key: own(key), value: own(value) }
                }
                _ => Op::Set { value: own(one) },
            }),
            ("set" | "put", [key, value] | [key, "=", value]) => {
                Ok(Op::Put { key: own(key), value: own(value) })
            }
            ("increment", [key]) => Ok(Op::Increment { key: own(key) }),
            ("delete", [key]) => Ok(Op::Delete { key: own(key) }),
            ("append", [key, value]) => Ok(Op::Append { key: own(key), value: own(value) }),
            ("cas", [key, old, new]) => {
                let absent = *old == "-" && !self.words[1].quoted;
                Ok(Op::Cas { key: own(key), expect: (!absent).then(|| own(old)), value: own(new) })
            }
            _ => Err(self.usage_of_text()),
        }
    }

    fn submit(&self) -> Result<Command, LocalizedText> {
        let ask = |words, to| {
            Command::Ask(ClientRequest { to, ..Op::Submit { text: texts(words).join(" ") }.into() })
        };
        match self.words {
            [] => Err(self.usage_error()),
            [first, rest @ ..] if !rest.is_empty() && looks_like_server(first) => {
                Ok(ask(rest, Some(self.server(first)?)))
            }
            // Unquoted text is taken verbatim, including its spaces.
            words if words.iter().all(|word| !word.quoted) => {
                let text =
                    self.line.trim().split_once(char::is_whitespace).map_or("", |(_, rest)| rest.trim());
                Ok(Op::Submit { text: text.to_string() }.into())
            }
            words => Ok(ask(words, None)),
        }
    }

    fn state(&self) -> Result<Command, LocalizedText> {
        let (server, target) = match self.words {
            [] => return Ok(Command::Shorthand),
            [server, target] if !server.text.contains(':') && target.text != "/" => (server, target),
            words if words.iter().any(|word| word.text.contains([':', '/'])) => return self.whole_state(),
            _ => return Err(self.usage_error()),
        };

        Ok(Command::State(self.server(server)?, RequestedServerRole::named(&target.text)?))
    }

    fn whole_state(&self) -> Result<Command, LocalizedText> {
        let text = texts(self.words).join(" ");
        match notation::parse(&text) {
            Ok(_) => Ok(Command::Open(text)),
            Err(why) => Err(say!("console-not-a-state", why)),
        }
    }

    fn fuzz(&self) -> Result<Command, LocalizedText> {
        let (words, plan) = match self.words {
            [words @ .., last] if last.text.eq_ignore_ascii_case("all") => (words, FuzzFeatureSet::All),
            words => (words, FuzzFeatureSet::Figure2),
        };
        let runs = match words {
            [] => Some(RUNS_DEFAULT),
            [runs] => runs.text.parse().ok().filter(|runs| (1..=RUNS_MAX).contains(runs)),
            _ => None,
        };
        runs.map(|runs| Command::Fuzz(plan, runs)).ok_or_else(|| self.usage_error())
    }

    fn rule(&self) -> Result<Command, LocalizedText> {
        let [name, on] = self.words else { return Err(self.usage_error()) };
        let near = || suggest(&name.text, Rule::ALL.iter().map(|rule| rule.name()));
        let rule: Rule = name.text.parse().map_err(|_| unknown_name_error("rule", &name.text, near()))?;
        match on.text.to_ascii_lowercase().as_str() {
            "on" => Ok(Command::Rule(rule, true)),
            "off" => Ok(Command::Rule(rule, false)),
            _ => Err(say!("console-on-or-off", word = abbreviate(&on.text))),
        }
    }

    fn help(&self) -> Result<Command, LocalizedText> {
        match self.words {
            [] => Ok(Command::Help(None)),
            [name] => CommandHelp::of(&name.text)
                .map(|help| Command::Help(Some(help)))
                .ok_or_else(|| no_command(name, &[])),
            _ => Err(self.usage_error()),
        }
    }

    /// Parses `get KEY`, with `--mode` and `--at` in any position.
    fn parse_get(&self) -> Result<Command, LocalizedText> {
        let (mut keys, mut mode, mut at) = (Vec::new(), None, None);
        let mut words = self.words.iter();
        while let Some(word) = words.next() {
            let name = word.text.strip_prefix("--").filter(|_| !word.quoted);
            let Some(name) = name else {
                keys.push(word.text.clone());
                continue;
            };
            let (name, value) = match name.split_once('=') {
                Some((name, value)) => (name, Some(value)),
                None => {
                    words = skip_article(words.as_slice()).iter();
                    (name, words.next().map(|word| word.text.as_str()))
                }
            };
            let value = CommandToken::plain(value.unwrap_or_default());
            match name.to_ascii_lowercase().as_str() {
                "mode" => mode = Some(read_mode(&value.text)?),
                "at" => at = Some(self.server(&value)?),
                _ => return Err(self.usage_error()),
            }
        }

        match <[String; 1]>::try_from(keys) {
            Ok([key]) => Ok(Command::Ask(ClientRequest { op: Op::Get { key }, from: None, to: at, mode })),
            Err(_) => Err(self.usage_of_text()),
        }
    }

    // Options.

    /// Whether `set` is about an option: a word that names one, with or without a value.
    fn names_option(&self, word: &CommandToken) -> bool {
        !word.quoted && is_option(word.text.split('=').next().unwrap_or_default())
    }

    /// Fails if the key of `set` looks like a misspelled option.
    fn is_meant_as_key(&self) -> Result<(), LocalizedText> {
        let (word, value) = match self.words {
            [one] => match one.text.split_once('=') {
                Some((word, value)) if !one.quoted => (word, value),
                _ => return Ok(()),
            },
            [word, value] if !word.quoted && !value.quoted => (word.text.as_str(), value.text.as_str()),
            _ => return Ok(()),
        };

        let near = nearest(word, option_commands::option_names());
        if near.is_none() && !is_switch(value) {
            return Ok(());
        }
        let value = if value.chars().count() > SHOWN_MAX { "VALUE" } else { value };
        Err(say!("console-set-key", why = unknown_name_error("option", word, near), key = word, value))
    }

    fn option(&self) -> Result<Command, LocalizedText> {
        let [first, rest @ ..] = self.words else { return Err(self.usage_error()) };
        let (name, value) = match first.text.split_once('=') {
            Some((name, value)) => (name, Some(value)),
            None => (first.text.as_str(), None),
        };
        let value = Vec::from_iter(value.into_iter().chain(texts(rest))).join(" ");
        if value.is_empty() && is_option(name) {
            return Err(say!("console-option-without-value", option = name));
        }
        RunOptionValue::parse(name, &value).map(Command::Option)
    }

    // Sites.

    fn sites(&self) -> Result<Command, LocalizedText> {
        let command = match self.words {
            [] => SiteCommand::Show,
            [sites] => SiteCommand::Arrange { sites: sites.text.clone(), rtt: None },
            [sites, rtt] => SiteCommand::Arrange { sites: sites.text.clone(), rtt: Some(rtt.text.clone()) },
            _ => return Err(self.usage_error()),
        };
        Ok(Command::Sites(command))
    }

    fn names_site(&self) -> bool {
        self.words.first().is_some_and(|word| word.text.eq_ignore_ascii_case("site"))
    }

    fn site_operation(&self, operation: SiteOperation) -> Result<Command, LocalizedText> {
        let [_, name] = self.words else { return Err(self.usage_error()) };
        let site = parse_site_letter(&name.text)
            .ok_or_else(|| say!("console-not-a-site", word = abbreviate(&name.text)))?;
        Ok(Command::Sites(SiteCommand::Operate(operation, site)))
    }

    // Servers.

    /// Parses exactly one server.
    fn one_server(&self) -> Result<ServerRef, LocalizedText> {
        match (self.servers()?.as_slice(), self.help.name) {
            ([one], _) => Ok(*one),
            (_, "add" | "learner" | "remove") => Err(say!("console-one-at-a-time")),
            _ => Err(self.usage_error()),
        }
    }

    fn joint(&self) -> Result<Command, LocalizedText> {
        let mut words = self.split_arguments(&[',']);
        let is = |word: &CommandToken, name: &str| word.text.eq_ignore_ascii_case(name);
        let manual = words.pop_if(|word| is(word, "manual")).is_some();
        let mut groups = words.split(|word| is(word, "learners"));
        let mut group = || {
            let words = groups.next().unwrap_or_default();
            words.iter().map(|word| self.server(word)).collect::<Result<Vec<_>, _>>()
        };
        let (voters, learners) = (group()?, group()?);
        if voters.is_empty() || groups.next().is_some() {
            return Err(self.usage_error());
        }
        Ok(Command::Change(MembershipChange::Joint { voters, learners, manual }, None))
    }

    fn clock(&self) -> Result<Command, LocalizedText> {
        let [server, rate] = self.words else { return Err(self.usage_error()) };
        let server = self.server(server)?;
        let slow = rate.text.strip_prefix(['-', '−']);
        let much = slow.unwrap_or(rate.text.strip_prefix('+').unwrap_or(&rate.text));
        let ppm = parse_share(much)
            .and_then(|ppm| i32::try_from(ppm).ok())
            .ok_or_else(|| say!("console-not-a-rate", word = abbreviate(&rate.text)))?;
        Ok(Command::Clock(server, if slow.is_some() { -ppm } else { ppm }))
    }

    fn disk(&self) -> Result<Command, LocalizedText> {
        let [server, how, rest @ ..] = self.words else { return Err(self.usage_error()) };
        let server = self.server(server)?;
        let change = if ["stall", "stalls"].iter().any(|name| name.eq_ignore_ascii_case(&how.text)) {
            let text = texts(rest).join(" ");
            let span_us = option_commands::parse_time(&text).filter(|_| !rest.is_empty());
            DiskBehaviourChange::Stall(
                span_us.ok_or_else(|| say!("console-stall", server = server.to_string()))?,
            )
        } else {
            let text = texts(&self.words[1..]).join(" ");
            let known = [
                ("lies", DiskBehaviourChange::Lies(true)),
                ("lie", DiskBehaviourChange::Lies(true)),
                ("honest", DiskBehaviourChange::Lies(false)),
                ("common", DiskBehaviourChange::Fsync(None)),
            ];
            let range =
                || option_commands::parse_range(&text).map(|range| DiskBehaviourChange::Fsync(Some(range)));
            value_by_name(&known, &text)
                .or_else(range)
                .ok_or_else(|| say!("console-not-a-disk", word = abbreviate(&text)))?
        };
        Ok(Command::Disk(server, change))
    }

    fn send(&self) -> Result<Command, LocalizedText> {
        let (ends, empty) = match self.words {
            [ends @ .., last] if last.text.eq_ignore_ascii_case("empty") => (ends, true),
            ends => (ends, false),
        };
        let (from, to) = CommandParser { words: ends, ..*self }.two_servers()?;
        Ok(Command::Send(from, to, empty))
    }

    fn server(&self, word: &CommandToken) -> Result<ServerRef, LocalizedText> {
        let digits = word.text.trim_start_matches(['S', 's']);
        let whole = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        let id = if whole { digits.parse().ok().and_then(ServerId::new) } else { None };
        let id = id.filter(|_| word.text.len() <= digits.len() + 1).map(ServerRef::Id);
        id.or(word.is_leader().then_some(ServerRef::Leader)).ok_or_else(|| {
            say!("console-not-a-server", word = abbreviate(&word.text), last = format!("S{MAX_SERVERS}"))
        })
    }

    fn servers(&self) -> Result<Vec<ServerRef>, LocalizedText> {
        let words = self.split_list();
        if words.is_empty() {
            return Err(self.usage_error());
        }
        words.iter().map(|word| self.server(word)).collect()
    }

    fn two_servers(&self) -> Result<(ServerRef, ServerRef), LocalizedText> {
        let [one, other] = self.words else { return Err(self.usage_error()) };
        let (one, other) = (self.server(one)?, self.server(other)?);
        if one == other {
            return Err(say!("console-two-servers"));
        }
        Ok((one, other))
    }

    /// Returns the arguments of a list such as `S1, S2 and S3`.
    fn split_list(&self) -> Vec<CommandToken> {
        let mut words = self.split_arguments(&[',']);
        words.retain(|word| !word.is("and"));
        words
    }

    /// Returns the arguments, further split at these separators.
    fn split_arguments(&self, spaces: &[char]) -> Vec<CommandToken> {
        let parts = self.words.iter().flat_map(|word| word.text.split(spaces));
        join_leader(parts.filter(|part| !part.is_empty()).map(CommandToken::plain))
    }

    fn schedule(&self) -> Result<Command, LocalizedText> {
        let words = texts(self.words);
        let is = |word: &str, name: &str| word.eq_ignore_ascii_case(name);
        let (fault, rest) = match words.as_slice() {
            [] => return Ok(Command::Schedules),
            [stop] if is(stop, "stop") => return Ok(Command::Calm),
            // Any preset will do to stop the schedule of link failures.
            [links, stop] if is(links, "links") && is(stop, "stop") => {
                (ScheduledFaultKind::Links(LinkPreset::Halves), &words[1..])
            }
            [links, preset, rest @ ..] if is(links, "links") => {
                (ScheduledFaultKind::Links(link_preset(preset)?), rest)
            }
            [fault, rest @ ..] => (fault_of(fault)?, rest),
        };

        match rest {
            [stop] if is(stop, "stop") => Ok(Command::Schedule(fault, 0, None)),
            [every] => Ok(Command::Schedule(fault, span_of(every)?, None)),
            [every, word, length] if is(word, "for") => {
                Ok(Command::Schedule(fault, span_of(every)?, Some(span_of(length)?)))
            }
            _ => Err(self.usage_error()),
        }
    }

    fn workload(&self) -> Result<Command, LocalizedText> {
        let words = texts(self.words);
        let is = |word: &str, names: &[&str]| names.iter().any(|name| word.eq_ignore_ascii_case(name));
        let (clients, every, mut rest) = match words.as_slice() {
            [] => return Ok(Command::Workload(None)),
            [stop] if is(stop, &["stop", "0"]) => {
                return Ok(Command::Workload(Some(Workload::none())));
            }
            [n, clients, every, rest @ ..] if is(clients, &["client", "clients"]) => (n, every, rest),
            _ => return Err(self.usage_error()),
        };

        let number = |text: &str| text.parse::<u32>().map_err(|_| self.usage_error());
        let part = |text: &str| {
            parse_share(text).ok_or_else(|| say!("console-not-a-share", word = abbreviate(text)))
        };
        let clients = u8::try_from(number(clients)?).unwrap_or(u8::MAX);
        let mut load = Workload { clients, every_us: span_of(every)?, ..Workload::default() };
        while let [name, value, others @ ..] = rest {
            match name.to_ascii_lowercase().as_str() {
                "reads" => load.reads_ppm = part(value)?,
                "increments" => load.increments_ppm = part(value)?,
                "keys" => load.keys = number(value)?,
                "hot" => load.hot_ppm = Some(part(value)?),
                "mode" => load.mode = Some(read_mode(value)?),
                _ => return Err(self.usage_error()),
            }
            rest = others;
        }
        if rest.is_empty() { Ok(Command::Workload(Some(load))) } else { Err(self.usage_error()) }
    }

    fn latency(&self) -> Result<Command, LocalizedText> {
        let mut words = self.split_arguments(&[]);
        let is_oneway = words.pop_if(|word| word.text.eq_ignore_ascii_case("oneway")).is_some();
        let Some((ends, value @ [_, ..])) =
            words.split_at_checked(2).filter(|(ends, _)| names_server(&ends[0]))
        else {
            return Err(self.usage_error());
        };

        let (from, to) = CommandParser { words: ends, ..*self }.two_servers()?;
        let value = texts(value).join(" ");
        if !value.eq_ignore_ascii_case("common") {
            RunOptionValue::parse("latency", &value)?;
        }
        Ok(Command::Latency { from, to, is_oneway, latency: option_commands::parse_range(&value) })
    }

    fn links(&self) -> Result<Command, LocalizedText> {
        match self.words {
            [] => Ok(Command::Links(None)),
            [preset] => link_preset(&preset.text).map(|preset| Command::Links(Some(preset))),
            _ => Err(self.usage_error()),
        }
    }

    fn partition(&self) -> Result<Command, LocalizedText> {
        let text = texts(&self.split_list()).join(" ");
        let mut groups = Vec::new();
        // The narrator writes `{S1, S2} and {S3, S4, S5}`.
        for part in text.split(['|', '{', '}']) {
            let words = join_leader(part.split_whitespace().map(CommandToken::plain));
            let group: Vec<_> = words.iter().map(|word| self.server(word)).collect::<Result<_, _>>()?;
            if !group.is_empty() {
                groups.push(group);
            }
        }
        if groups.is_empty() { Err(self.usage_error()) } else { Ok(Command::Partition(groups)) }
    }
}

/// Whether a word is a server in a place where no bare number is.
fn names_server(word: &CommandToken) -> bool {
    looks_like_server(word) || word.is_leader()
}

/// Parses the name of a schedulable fault that takes no argument.
fn fault_of(text: &str) -> Result<ScheduledFaultKind, LocalizedText> {
    let names = ScheduledFaultKind::PLAIN.map(|fault| (fault.name(), fault));
    value_by_name(&names, text).ok_or_else(|| {
        let faults =
            all(ScheduledFaultKind::PLAIN.map(ScheduledFaultKind::name).into_iter().chain(["links PRESET"]));
        say!("console-not-a-fault", word = abbreviate(text), faults)
    })
}

/// Parses a positive duration into microseconds.
fn span_of(text: &str) -> Result<u64, LocalizedText> {
    option_commands::parse_time(text)
        .filter(|&us| us > 0)
        .ok_or_else(|| say!("console-not-a-time", word = abbreviate(text)))
}

/// Parses the name of a preset of link failures.
pub(super) fn link_preset(text: &str) -> Result<LinkPreset, LocalizedText> {
    let names = LinkPreset::ALL.map(|preset| (preset.name(), preset));
    value_by_name(&names, text).ok_or_else(|| {
        unknown_name_error("preset", text, nearest(text, LinkPreset::ALL.map(LinkPreset::name).into_iter()))
    })
}

fn read_mode(text: &str) -> Result<ReadMode, LocalizedText> {
    value_by_name(ReadMode::ALL, text).ok_or_else(|| say!("console-not-a-read-mode", word = abbreviate(text)))
}
