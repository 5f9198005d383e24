//! Whatever the profile says, both halves together do what the module did.

mod broken;
mod dice;
mod halves;
mod linked;
mod made;
mod names;
mod random;
mod run;
mod shapes;
