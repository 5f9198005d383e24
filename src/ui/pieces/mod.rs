//! Shared widgets: buttons, dialogs, fields, menus, tabs and tooltips.

pub mod button;
pub mod dialog;
pub mod fields;
pub mod file_picker;
pub mod link_field;
pub mod markup;
pub mod menu;
pub mod notices;
pub mod popover;
pub mod said;
pub mod tabs;
pub mod term;
pub mod times;
