//! Parses, sets and lists the simulator's options in the console.

use super::output::{self, ConsoleOutput};
use super::tokenizer::{abbreviate, unknown_name_error};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_base::spelling::nearest;
use wavetank_explain::sentences::option_value;
use wavetank_raft::{ServerId, TimerRange};
use wavetank_sim::options::durations::TypedDuration;
use wavetank_sim::options::{OptionFieldAccessor, OptionSpec, rows};
use wavetank_sim::{Action, Endpoint, SimOptions, World};

const SWITCH: [(&str, bool); 2] = [("on", true), ("off", false)];

/// The value of that name, whatever its case.
pub(super) fn value_by_name<T: Copy>(names: &[(&'static str, T)], text: &str) -> Option<T> {
    names.iter().find(|(name, _)| name.eq_ignore_ascii_case(text)).map(|(_, value)| *value)
}

/// An option and its new value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunOptionValue {
    row: &'static OptionSpec,
    value: String,
}

/// Looks up an option, and returns whether a bare number means microseconds or ppm. Also accepts the field
/// names of recordings: `heartbeatUs`, `lossPpm`.
fn row_of(word: &str) -> Option<(&'static OptionSpec, bool)> {
    let find = |word: &str| rows().find(|row| row.name.eq_ignore_ascii_case(word));
    let small = word.to_ascii_lowercase();
    let cut = small.strip_suffix("us").or(small.strip_suffix("ppm"));
    find(word).map(|row| (row, small.ends_with("ppm"))).or_else(|| Some((find(cut?)?, true)))
}

/// Whether a word names an option.
pub(super) fn is_option(word: &str) -> bool {
    row_of(word).is_some()
}

/// The option that a word names.
pub(super) fn find_option(word: &str) -> Option<&'static str> {
    row_of(word).map(|(row, _)| row.name)
}

/// The names of all options.
pub(super) fn option_names() -> impl Iterator<Item = &'static str> {
    rows().map(|row| row.name)
}

/// Returns the keywords that an option accepts. Empty for numeric options.
pub(super) fn values_of(word: &str) -> Vec<&'static str> {
    match row_of(word).map(|(row, _)| row.field) {
        Some(OptionFieldAccessor::Flag(_)) => SWITCH.map(|(name, _)| name).to_vec(),
        Some(OptionFieldAccessor::Choice(of)) => of(&mut SimOptions::default()).names(),
        _ => Vec::new(),
    }
}

impl RunOptionValue {
    /// Parses an option's name and value.
    ///
    /// # Errors
    /// If there is no such option, or the value is invalid.
    pub(super) fn parse(word: &str, value: &str) -> Result<RunOptionValue, LocalizedText> {
        let Some((row, small)) = row_of(word) else {
            return Err(unknown_name_error("option", word, nearest(word, option_names())));
        };

        let bare = small && value.chars().all(|letter| !letter.is_alphabetic() && letter != '%');
        let unit = if let OptionFieldAccessor::Share(_) = row.field { "ppm" } else { "us" };
        let value = if bare && value != "0" { format!("{value}{unit}") } else { value.to_string() };
        let setting = RunOptionValue { row, value };
        setting.apply(&mut SimOptions::default())?;
        Ok(setting)
    }

    /// The option's name, as [`rows`] has it.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.row.name
    }

    /// Writes the value into `options`.
    pub fn apply(&self, options: &mut SimOptions) -> Result<(), LocalizedText> {
        let (row, text) = (self.row, self.value.trim());
        let off = text.eq_ignore_ascii_case("off");
        let (done, kind) = match row.field {
            OptionFieldAccessor::Flag(of) => (store(of(options), value_by_name(&SWITCH, text)), "switch"),
            OptionFieldAccessor::Count(of) => {
                (store(of(options), if off { Some(0) } else { parse_count(text) }), "number")
            }
            OptionFieldAccessor::Share(of) => (store(of(options), parse_share(text)), "share"),
            OptionFieldAccessor::Time(of) => {
                (store(of(options), if off { Some(0) } else { parse_time(text) }), "time")
            }
            OptionFieldAccessor::Range(of) => (store(of(options), parse_range(text)), "range"),
            OptionFieldAccessor::Choice(of) => (of(options).choose(text), "choice"),
        };

        let wrong = || {
            let takes = say!("console-takes", kind, names = all(values_of(row.name)));
            say!(
                "console-wrong-value",
                option = row.name,
                takes,
                value = abbreviate(text),
                does = describe_option(row)
            )
        };
        done.then_some(()).ok_or_else(wrong)
    }

    /// Describes the option's current value.
    pub(super) fn describe(&self, options: &SimOptions) -> LocalizedText {
        let value = option_value(self.row, &mut options.clone());
        say!("console-option-set", option = self.row.name, value, does = describe_option(self.row))
    }
}

/// Returns the actions that set one link's latency.
pub(super) fn link_actions(
    ways: &[(ServerId, ServerId)],
    latency: Option<TimerRange>,
    world: &World,
) -> Vec<Action> {
    let action = |&(from, to): &(ServerId, ServerId)| {
        let mut link = world.network().link(Endpoint::Server(from), Endpoint::Server(to));
        link.latency = latency.unwrap_or(world.options().link.latency);
        Action::SetLink { from: Some(from), to: Some(to), link }
    };
    ways.iter().map(action).collect()
}

/// Returns an option's description, with its section of the paper.
fn describe_option(row: &OptionSpec) -> LocalizedText {
    match row.section {
        "" => row.about(),
        section => say!("console-option", about = row.about(), section),
    }
}

fn store<T>(slot: &mut T, value: Option<T>) -> bool {
    value.map(|value| *slot = value).is_some()
}

/// Returns the table of all options.
pub(super) fn options_table(options: &SimOptions) -> ConsoleOutput {
    let mut options = options.clone();
    let row = |row: &OptionSpec| {
        vec![row.name.into(), option_value(row, &mut options).to_string(), describe_option(row).into()]
    };
    output::table(&["option", "value", "does"], rows().map(row))
}

/// Returns the console command for each option that differs from its default.
#[must_use]
pub fn changed(options: &SimOptions) -> Vec<String> {
    let (mut options, mut usual) = (options.clone(), SimOptions::default());
    let line = |row: &OptionSpec| {
        let (value, common) = (format_value(row, &mut options), format_value(row, &mut usual));
        (value != common).then(|| format!("option {} {value}", row.name))
    };
    rows().filter_map(line).collect()
}

/// Formats an option's value in console syntax.
fn format_value(row: &OptionSpec, options: &mut SimOptions) -> String {
    match row.field {
        OptionFieldAccessor::Count(of) => of(options).to_string(),
        OptionFieldAccessor::Share(of) => format!("{}ppm", of(options)),
        OptionFieldAccessor::Time(of) => format_time(*of(options)),
        OptionFieldAccessor::Range(of) => {
            let range = of(options);
            format!("{}-{}", format_time(range.min_us), format_time(range.max_us))
        }
        _ => option_value(row, options).to_string(),
    }
}

// Numbers with units.

/// Formats a duration in console syntax.
pub fn format_time(us: u64) -> String {
    if us.is_multiple_of(1000) { format!("{}ms", us / 1000) } else { format!("{us}us") }
}

/// Parses a decimal number with up to six decimals, and returns it times a million.
fn parse_millionths(text: &str) -> Option<u64> {
    let (whole, rest) = text.split_once('.').unwrap_or((text, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || whole.len() > 12 || rest.len() > 6 || !digits(whole) || !digits(rest) {
        return None;
    }
    format!("{whole}{rest:0<6}").parse().ok()
}

fn parse_count(text: &str) -> Option<u32> {
    Some(text).filter(|text| text.bytes().all(|byte| byte.is_ascii_digit()))?.parse().ok()
}

/// Parses "5%", "200ppm" or "0" into parts per million.
pub(super) fn parse_share(text: &str) -> Option<u32> {
    let text = text.to_ascii_lowercase();
    let millionth = |text: &str, by: u64| {
        let ppm = parse_millionths(text.trim())?.checked_mul(by)? / 1_000_000;
        u32::try_from(ppm).ok()
    };
    match (text.strip_suffix('%'), text.strip_suffix("ppm")) {
        (Some(number), _) => millionth(number, 10_000),
        (_, Some(number)) => millionth(number, 1),
        _ => (text == "0").then_some(0),
    }
}

/// Parses "50ms", "1.5s" or "800us" into microseconds. A bare number means milliseconds.
pub(crate) fn parse_time(text: &str) -> Option<u64> {
    TypedDuration::parse(text, "ms").ok()?.floor()
}

/// Parses "150-300ms", "150ms 300ms", or a single duration for both bounds.
pub(super) fn parse_range(text: &str) -> Option<TimerRange> {
    let (from, to) = text.trim().split_once(['-', '–', ' ']).unwrap_or((text, text));
    let ends = TypedDuration::parse_all(&[from, to])?;
    Some(TimerRange { min_us: ends[0].floor()?, max_us: ends[1].floor()? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_read_with_their_units_and_nothing_else_is() {
        let times = ["50", "50ms", "1.5s", "800us", "0", " 3 ms"].map(parse_time);
        assert_eq!(times, [50_000, 50_000, 1_500_000, 800, 0, 3000].map(Some));
        assert_eq!(["", "ms", "5d", "-5", "1.2.3", "1e9", "9999999999999"].map(parse_time), [None; 7]);
        assert_eq!(
            ["5%", "0.1%", "200ppm", "0", "12.5 %"].map(parse_share),
            [50_000, 1000, 200, 0, 125_000].map(Some)
        );
        assert_eq!(["5", "%", "-1%", "999999999999%", "x"].map(parse_share), [None; 5]);
        let range = |min, max| Some(TimerRange { min_us: min, max_us: max });
        assert_eq!(
            ["150-300ms", "150-300", "1s 2s", "800-900us", "5ms"].map(parse_range),
            [
                range(150_000, 300_000),
                range(150_000, 300_000),
                range(1_000_000, 2_000_000),
                range(800, 900),
                range(5000, 5000)
            ]
        );
        assert_eq!(["", "-", "a-b", "5-"].map(parse_range), [None; 4]);
    }
}
