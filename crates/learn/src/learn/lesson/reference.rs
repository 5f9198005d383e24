//! The commands and tools as data, from which the tables of `docs/commands.md` are generated.

use super::script::{BLOCK_COMMANDS, describe_block_command};
use super::tools_for_actions::{TOOLS, describe_tool, find_tools, tool_name};
use crate::console::{COMMAND_EXAMPLES, COMMANDS, CommandHelp};

/// What the manual says about a command or a tool.
#[derive(Debug, Default)]
pub struct ReferenceRow {
    /// The name of the table that lists it.
    pub group: &'static str,
    pub name: &'static str,
    pub aliases: Vec<&'static str>,
    pub forms: &'static [&'static str],
    pub examples: &'static [&'static str],
    pub about: String,
}

/// Returns the commands of the console, and then those that only blocks have.
#[must_use]
pub fn commands() -> Vec<ReferenceRow> {
    let of_console = COMMANDS.iter().zip(COMMAND_EXAMPLES).map(|(help, &(group, examples))| ReferenceRow {
        group,
        name: help.name,
        aliases: help.aliases.to_vec(),
        forms: help.forms,
        examples,
        about: help.does().into(),
    });
    let of_blocks = BLOCK_COMMANDS.map(|name| {
        let (examples, about) = describe_block_command(name);
        ReferenceRow { group: "blocks", name, examples, about, ..ReferenceRow::default() }
    });
    of_console.chain(of_blocks).collect()
}

/// Returns the tools that a step can offer, each with the examples of the command of its name.
#[must_use]
pub fn tools() -> Vec<ReferenceRow> {
    let commands = commands();
    let rows = TOOLS.iter().map(|&(tool, _)| {
        let name = tool_name(tool);
        ReferenceRow {
            group: "tools",
            name,
            aliases: CommandHelp::names()
                .filter(|word| *word != name && find_tools(word) == [tool])
                .collect(),
            forms: &[],
            examples: commands.iter().find(|command| command.name == name).map_or(&[], |it| it.examples),
            about: describe_tool(tool).into(),
        }
    });
    rows.collect()
}

#[cfg(test)]
mod tests {
    use super::super::script::ScriptCommand;
    use super::super::tools_for_actions::tools_for_command;
    use super::*;

    #[test]
    fn each_tool_has_a_command_of_its_name() {
        for (&(tool, _), ReferenceRow { name, examples, .. }) in TOOLS.iter().zip(tools()) {
            assert_eq!(find_tools(name), [tool]);
            assert_eq!(ScriptCommand::parse(examples[0]).unwrap().keyword(), name);
            assert!(tools_for_command(name).any(|it| it == tool), "{name}");
            assert_eq!(CommandHelp::of(tool).map(|help| help.name), Some(name));
        }
    }
}
