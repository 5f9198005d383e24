//! Parses xtask's few command-line options, without a library that would slow its first build.

use crate::subprocess::TaskResult;
use std::collections::BTreeMap;

/// The arguments that follow the name of an xtask command.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct TaskArguments {
    flags: Vec<String>,
    values: BTreeMap<String, String>,
    word: Option<String>,
}

impl TaskArguments {
    /// Parses `arguments`. Options in `flags` take no value, and those in `values` take one, as `--port 80`
    /// or `--port=80`. For an option in both lists, the value is optional.
    pub fn parse(arguments: &[String], flags: &[&str], values: &[&str]) -> TaskResult<TaskArguments> {
        let options = TaskArguments::parse_with_word(arguments, flags, values)?;
        match options.word() {
            Some(word) => Err(unknown(word, flags, values)),
            None => Ok(options),
        }
    }

    /// Like [`TaskArguments::parse`], but also accepts one positional argument.
    pub fn parse_with_word(
        arguments: &[String],
        flags: &[&str],
        values: &[&str],
    ) -> TaskResult<TaskArguments> {
        let mut options = TaskArguments::default();
        let mut words = arguments.iter();
        while let Some(word) = words.next() {
            let (name, inline) = match word.split_once('=') {
                Some((name, value)) => (name, Some(value.to_string())),
                None => (word.as_str(), None),
            };
            let alone = flags.contains(&name) && inline.is_none();
            let followed = words.as_slice().first().is_some_and(|next| !next.starts_with("--"));
            if values.contains(&name) && (followed || !alone) {
                let value = inline
                    .or_else(|| words.next().cloned())
                    .ok_or_else(|| format!("`{name}` needs a value, as in `{name} VALUE`."))?;
                options.values.insert(name.to_string(), value);
            } else if alone {
                options.flags.push(name.to_string());
            } else if !word.starts_with('-') && options.word.is_none() {
                options.word = Some(word.clone());
            } else {
                return Err(unknown(word, flags, values));
            }
        }
        Ok(options)
    }

    /// Whether an option was given, with or without a value.
    pub fn has(&self, flag: &str) -> bool {
        self.flags.iter().any(|given| given == flag) || self.values.contains_key(flag)
    }

    /// The value of an option, if it was given.
    pub fn value(&self, name: &str) -> Option<&str> {
        self.values.get(name).map(String::as_str)
    }

    /// The positional argument, if one was given.
    pub fn word(&self) -> Option<&str> {
        self.word.as_deref()
    }
}

fn unknown(word: &str, flags: &[&str], values: &[&str]) -> String {
    let known = [flags, values].concat().join(", ");
    format!("`{word}` is not an option here; there are: {}.", if known.is_empty() { "none" } else { &known })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> TaskResult<TaskArguments> {
        let words: Vec<String> = line.split_whitespace().map(str::to_string).collect();
        TaskArguments::parse(&words, &["--open"], &["--port"])
    }

    #[test]
    fn a_value_may_follow_or_be_glued_on() {
        assert_eq!(parse("--port 80").unwrap().value("--port"), Some("80"));
        assert_eq!(parse("--open --port=80").unwrap().value("--port"), Some("80"));
    }

    #[test]
    fn what_is_flag_and_value_may_have_no_value() {
        let read = |line: &str| {
            let words: Vec<String> = line.split_whitespace().map(str::to_string).collect();
            let options = TaskArguments::parse(&words, &["--of"], &["--of", "--port"]).unwrap();
            (options.has("--of"), options.value("--of").map(str::to_string))
        };
        let named = (true, Some("dist".to_string()));
        for (line, expected) in [
            ("", (false, None)),
            ("--of", (true, None)),
            ("--of --port 80", (true, None)),
            ("--of dist", named.clone()),
            ("--port 80 --of=dist", named),
        ] {
            assert_eq!(read(line), expected, "{line}");
        }
    }

    #[test]
    fn what_is_unknown_is_named_with_what_there_is() {
        let sentence = parse("--prot 80").unwrap_err();
        assert!(sentence.contains("`--prot`") && sentence.contains("--open, --port"));
        assert!(parse("--open=yes").is_err());
    }

    #[test]
    fn one_word_is_taken_only_where_the_command_has_one() {
        let words = ["votes", "--open", "terms"].map(String::from);
        assert_eq!(
            TaskArguments::parse_with_word(&words[..2], &["--open"], &[]).unwrap().word(),
            Some("votes")
        );
        assert!(TaskArguments::parse_with_word(&words, &["--open"], &[]).unwrap_err().contains("`terms`"));
        assert!(parse("votes").unwrap_err().contains("`votes` is not an option"));
    }

    #[test]
    fn a_missing_value_is_asked_for() {
        assert!(parse("--port").unwrap_err().contains("needs a value"));
    }
}
