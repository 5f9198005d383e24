//! Sentences, answers and the layout of pictures.

mod diagram;
mod questions;
mod rare_sentences;
mod sentences;
mod term_history_layout;
