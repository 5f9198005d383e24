//! The page: Yew components around one `pieces::page::Page`.
//!
//! **The page shows a moment.** Yew decides which elements exist; one loop of frames writes the
//! transforms of what moves, as a function of virtual time. A view is a function of the world at a
//! moment, the trace and the selection.
//!
//! Its layers, from the bottom up; each imports only from those below it (`cargo xtask check`):
//!
//! | layer | what it is |
//! |---|---|
//! | `store` | observable state, and stored keys |
//! | `browser` | what the browser can do: no run, no component |
//! | `words` | names and short texts for what is shown |
//! | `setup` | what a run is set up with, as people write it |
//! | `tank` | a run, its moment, its branches |
//! | `runs` | where runs come from and where they stay |
//! | `work` | long work in a worker |
//! | `pieces` | what panels are made of |
//! | `acts` | everything that can be done, as one table |
//! | `picture` | what is drawn, and how |
//! | `panels` | panels and dialogs |
//! | `export` | pictures and files to take along |
//! | `screens` | Explore, Learn, Write your own, experiments, teaching and imports |
//! | `page` | routing, keys, start |

mod acts;
mod browser;
mod export;
mod page;
mod panels;
mod picture;
mod pieces;
mod runs;
mod screens;
mod setup;
mod store;
mod tank;
mod words;
mod work;

pub use page::start::start;
