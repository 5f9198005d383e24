//! Converts options to and from text, for the page's URL and form fields.

use super::number_parsing_and_formatting::{ms, ms_text, percent, percent_text, range, range_text, whole};
use super::{OptionFieldAccessor, OptionSpec, SimOptions};
use wavetank_base::i18n::{self, LocalizedText, say};

/// The names that are abbreviated in URLs.
const SHORT: [(&str, &str); 4] = [
    ("backtracking", "backtrack"),
    ("stepByOne", "step"),
    ("conflictHints", "hints"),
    ("workloadEvery", "workload"),
];

/// Returns the name of an option or value as it appears in URLs.
#[must_use]
pub fn short(name: &'static str) -> &'static str {
    SHORT.iter().find(|(long, _)| *long == name).map_or(name, |(_, short)| short)
}

impl OptionSpec {
    /// Returns the option's label, including its unit.
    #[must_use]
    pub fn label(&self) -> LocalizedText {
        say!("option-label", name = self.name)
    }

    /// Returns the option's value as it appears in URLs.
    #[must_use]
    pub fn get(&self, options: &SimOptions) -> String {
        // The accessors need `&mut`, so read from a copy.
        let mut options = options.clone();
        match self.field {
            OptionFieldAccessor::Flag(of) => if *of(&mut options) { "yes" } else { "no" }.into(),
            OptionFieldAccessor::Count(of) => of(&mut options).to_string(),
            OptionFieldAccessor::Time(of) => ms_text(*of(&mut options)),
            OptionFieldAccessor::Range(of) => range_text(*of(&mut options)),
            OptionFieldAccessor::Share(of) => percent_text(*of(&mut options)),
            OptionFieldAccessor::Choice(of) => short(of(&mut options).name()).into(),
        }
    }

    /// Sets the option from text in the form of [`OptionSpec::get`].
    ///
    /// # Errors
    /// A message that describes the expected input.
    pub fn set(&self, options: &mut SimOptions, value: &str) -> Result<(), String> {
        match self.field {
            OptionFieldAccessor::Flag(of) => {
                *of(options) = match value.to_ascii_lowercase().as_str() {
                    "" | "1" | "yes" | "true" | "on" => true,
                    "0" | "no" | "false" | "off" => false,
                    _ => return Err(say!("panel-enter-flag", name = short(self.name)).into()),
                }
            }
            OptionFieldAccessor::Count(of) => *of(options) = whole(value)?,
            OptionFieldAccessor::Time(of) => *of(options) = ms(value)?,
            OptionFieldAccessor::Range(of) => *of(options) = range(value)?,
            OptionFieldAccessor::Share(of) => *of(options) = percent(value)?,
            OptionFieldAccessor::Choice(of) => {
                let choices = self.choices();
                let chosen = choices.iter().find(|name| short(name).eq_ignore_ascii_case(value));
                if !of(options).choose(chosen.unwrap_or(&value)) {
                    let all = choices.iter().map(|name| format!("{}={}", short(self.name), short(name)));
                    return Err(say!("panel-enter-choice", all = i18n::all(all)).into());
                }
            }
        }
        Ok(())
    }

    /// Returns the names of an enum option's values. Empty for other options.
    #[must_use]
    pub fn choices(&self) -> Vec<&'static str> {
        if let OptionFieldAccessor::Choice(of) = self.field {
            of(&mut SimOptions::default()).names()
        } else {
            Vec::new()
        }
    }
}
