//! Sentences, answers and the layout of pictures.

mod questions;
mod rare_sentences;
mod sentences;
mod space_time_diagram;
mod term_history_layout;
