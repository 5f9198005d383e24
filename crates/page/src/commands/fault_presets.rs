//! The commands that choose a level of random faults.

use super::CommandEffect::Actions;
use super::CommandLabelSource::Fixed;
use super::{CommandButtonLocation, DEFAULTS, PageCommand};
use wavetank_base::i18n::say;
use wavetank_examples::fault_presets::FAULT_PRESETS;

/// Defines the command that chooses the preset at index `AT` of [`FAULT_PRESETS`].
const fn preset_command<const AT: usize>(name: &'static str) -> PageCommand {
    PageCommand {
        name,
        location: CommandButtonLocation::FaultPresets,
        label: Fixed(|| say!("act-faults", level = FAULT_PRESETS[AT].name)),
        aria_label: Some(|_| {
            say!("act-faults-spoken", level = say!("act-faults", level = FAULT_PRESETS[AT].name))
        }),
        hint: Fixed(|| say!("act-faults-hint", level = FAULT_PRESETS[AT].name)),
        pressed: Some(|context| {
            context.with_world(|world| FAULT_PRESETS[AT].switch_actions(world).is_empty())
        }),
        effect: Actions(|world, _| FAULT_PRESETS[AT].switch_actions(world)),
        ..DEFAULTS
    }
}

pub const COMMANDS: &[PageCommand] = &[
    preset_command::<0>("sea-calm"),
    preset_command::<1>("sea-swell"),
    preset_command::<2>("sea-storm"),
    preset_command::<3>("sea-nightmare"),
];
