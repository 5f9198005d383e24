//! What there is to learn from: lessons, and which promise falls without which rule.

pub mod author;
pub mod broken;
pub mod figure2;
pub mod grade;
pub mod lesson;
pub mod own;
pub mod record;
pub mod saved;
pub mod together;
