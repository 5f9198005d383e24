//! Sites: groups of servers, such as data centres, with a round trip between each two.
//!
//! A recording holds sites as the latencies of links, so the world [finds them](detection) whenever those change.

mod detection;
mod faults;
mod layout;
mod link_actions;
mod text;

pub use faults::SiteOperation;
pub use layout::{SITES_MAX, SiteLayout, parse_site_letter, site_letter};
pub use link_actions::list_link_updates;
