//! Where a link may lead.

use percent_encoding::percent_decode_str;
use wavetank_urls::page_address::{PageAddress, encode};

const WEB_SCHEMES: [&str; 3] = ["https://", "http://", "mailto:"];

/// The target of a link. Paths are decoded, and relative to the folder of the text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LinkTarget {
    /// A page on the web, or a mail address.
    Web(String),
    /// One of this page's addresses, such as `?lesson=votes`.
    Page(String),
    /// A lesson: `quiz.md`.
    Lesson(String),
    /// A saved run: `lecture.wavetank.json`.
    Run(String),
    /// Any other file, and what follows its path, such as `#page=3`.
    File(String, String),
}

impl LinkTarget {
    /// Returns `None` for an address that leads nowhere, or has another scheme, such as `javascript:`.
    #[must_use]
    pub fn parse(address: &str) -> Option<LinkTarget> {
        if WEB_SCHEMES.iter().any(|scheme| address.to_ascii_lowercase().starts_with(scheme)) {
            return Some(LinkTarget::Web(address.into()));
        }
        if address.starts_with('?') {
            let is_ours = !PageAddress::parse(address).parameters.is_empty();
            return is_ours.then(|| LinkTarget::Page(address.into()));
        }

        let (path, suffix) = address.split_at(address.find(['?', '#']).unwrap_or(address.len()));
        let path = percent_decode_str(path).decode_utf8_lossy().into_owned();
        if path.starts_with('/') || path.contains([':', '\\']) || !path.contains(['.', '/']) {
            return None;
        }
        Some(match path.to_ascii_lowercase() {
            name if name.ends_with(".md") => LinkTarget::Lesson(path),
            name if name.ends_with(".wavetank.json") => LinkTarget::Run(path),
            _ => LinkTarget::File(path, suffix.into()),
        })
    }

    /// Returns the path of the file that the link needs.
    #[must_use]
    pub fn path(&self) -> Option<&str> {
        match self {
            LinkTarget::Web(_) | LinkTarget::Page(_) => None,
            LinkTarget::Lesson(path) | LinkTarget::Run(path) | LinkTarget::File(path, _) => Some(path),
        }
    }

    /// Returns the address from the page, for a text in `folder`, such as `course/`.
    #[must_use]
    pub fn href(&self, folder: &str) -> String {
        let locate = |path: &str| encode(&join(folder, path)).replace('+', "%20").replace(':', "%3A");
        match self {
            LinkTarget::Web(address) | LinkTarget::Page(address) => address.clone(),
            LinkTarget::Lesson(path) => format!("?lesson={}", locate(path)),
            LinkTarget::Run(path) => format!("?run={}", locate(path)),
            LinkTarget::File(path, suffix) => locate(path) + suffix,
        }
    }
}

/// Joins two paths without `.` and `..`, since a lesson's progress is stored under its address.
fn join(folder: &str, path: &str) -> String {
    let mut parts = Vec::new();
    for part in folder.split('/').chain(path.split('/')) {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => drop(parts.pop()),
            _ => parts.push(part),
        }
    }
    let root = if folder.starts_with('/') { "/" } else { "" };
    let end = if path.ends_with('/') && !parts.is_empty() { "/" } else { "" };
    root.to_owned() + &parts.join("/") + end
}

/// Whether a picture's path stays in the text's folder or below.
pub(crate) fn is_below_folder(address: &str) -> bool {
    !address.starts_with('/') && !address.contains([':', '\\']) && !address.contains("..")
}
