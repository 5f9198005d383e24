//! Sentences, answers and the layout of pictures.

mod hindrances;
mod proof;
mod rare_sentences;
mod sentences;
mod space_time_diagram;
mod story;
mod term_history_layout;
mod why_questions;
