//! Tests of the whole page without a browser. They open an address in a [`tab::Tab`], act in it, and read the HTML that
//! Yew renders. Layout, focus, input events and the browser's storage are tested in `tests/page`.

mod released_commands;
mod rendered;
mod tab;

// group a
mod addresses;

// group b

// group c

// group d

// group e
