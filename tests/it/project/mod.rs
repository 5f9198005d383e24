//! Documents, styles and type declarations, compared with the code.

mod architecture;
mod colours;
mod npm_types;
