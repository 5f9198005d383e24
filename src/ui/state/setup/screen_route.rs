//! The page's routes: converts between the open screen and its URL.

use super::url_query;

/// The name of a lesson whose text is in the address: `?lesson=shared#l1.…`.
pub const SHARED: &str = "shared";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScreenRoute {
    /// The user's own run.
    Explore,
    /// The map of the course.
    Course,
    Lesson(LessonLink),
    /// *Write your own*, with the code of a link or else the learner's.
    Write(Option<LearnerCodeLink>),
    /// The grading dialog, over the map of the course.
    Teach,
    /// The dialog for other systems' logs and histories, over Explore.
    Import,
    /// An experiment, with the URL query that describes it.
    Measure(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonLink {
    pub name: String,
    /// Counts from 1. It is 0 if the address names no step.
    pub step: usize,
    /// The packed text of a shared lesson with its `#`, or empty.
    pub hash: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LearnerCodeLink {
    pub language: String,
    /// The packed code with its `#`.
    pub hash: String,
}

impl LessonLink {
    pub fn is_same_lesson(&self, other: &LessonLink) -> bool {
        self.name == other.name && self.hash == other.hash
    }
}

impl ScreenRoute {
    /// Parses a URL's query and fragment. On a teacher's course site, an empty one opens the course map.
    pub fn parse(address: &str, is_course_site: bool) -> ScreenRoute {
        let (query, hash) = address.split_at(address.find('#').unwrap_or(address.len()));
        let find = |key: &str| {
            let mut pairs = query.split(['?', '&']).map(|pair| pair.split_once('=').unwrap_or((pair, "")));
            pairs.find(|(name, _)| *name == key).map(|(_, value)| value)
        };
        let has_link =
            |letter: u8| matches!(hash.as_bytes(), [_, first, b'0'..=b'9', ..] if *first == letter);

        if let Some(language) = find("write") {
            ScreenRoute::Write(
                has_link(b'c').then(|| LearnerCodeLink { language: language.into(), hash: hash.into() }),
            )
        } else if has_link(b'l') {
            let step = url_query::parse(query).step;
            ScreenRoute::Lesson(LessonLink { name: SHARED.into(), step, hash: hash.into() })
        } else if has_link(b'w') {
            ScreenRoute::Explore
        } else if find("lesson").is_some() {
            let url_query::UrlQuery { lesson, step, .. } = url_query::parse(query);
            ScreenRoute::Lesson(LessonLink { name: lesson.unwrap_or_default(), step, hash: String::new() })
        } else if find("measure").is_some() {
            ScreenRoute::Measure(query.trim_start_matches('?').into())
        } else if find("learn").is_some() || is_course_site && address.is_empty() {
            ScreenRoute::Course
        } else if find("grade").is_some() {
            ScreenRoute::Teach
        } else if find("import").is_some() {
            ScreenRoute::Import
        } else {
            ScreenRoute::Explore
        }
    }

    /// Returns the screen's URL query and fragment.
    pub fn address(&self, is_course_site: bool) -> String {
        match self {
            ScreenRoute::Explore => if is_course_site { "?explore" } else { "" }.into(),
            ScreenRoute::Course => "?learn".into(),
            ScreenRoute::Lesson(LessonLink { name, step, hash }) => {
                format!("?lesson={}&step={step}{hash}", url_query::encode(name))
            }
            ScreenRoute::Write(None) => "?write".into(),
            ScreenRoute::Write(Some(LearnerCodeLink { language, hash })) => {
                format!("?write={language}{hash}")
            }
            ScreenRoute::Teach => "?grade".into(),
            ScreenRoute::Import => "?import".into(),
            ScreenRoute::Measure(query) => format!("?{query}"),
        }
    }

    /// The plot of Figure 16.
    pub fn first_experiment() -> ScreenRoute {
        ScreenRoute::Measure("measure=figure-16".into())
    }

    pub fn is_lesson(&self) -> bool {
        matches!(self, ScreenRoute::Lesson(_))
    }

    /// Whether the picture of Explore's run is on the page.
    pub fn shows_explore(&self) -> bool {
        matches!(self, ScreenRoute::Explore | ScreenRoute::Import)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_screen_is_read_back_from_its_address() {
        let lesson = |name: &str, hash: &str| {
            ScreenRoute::Lesson(LessonLink { name: name.into(), step: 2, hash: hash.into() })
        };
        let code =
            ScreenRoute::Write(Some(LearnerCodeLink { language: "python".into(), hash: "#c1.ab".into() }));
        let plain = [
            ScreenRoute::Explore,
            ScreenRoute::Course,
            ScreenRoute::Write(None),
            ScreenRoute::Teach,
            ScreenRoute::Import,
        ];
        let plot = ScreenRoute::Measure("measure=commit&vary=servers=3,5".into());
        for screen in
            plain.into_iter().chain([code, plot, lesson("第 1 周/a&write#.md", ""), lesson(SHARED, "#l1.ab")])
        {
            for is_course_site in [false, true] {
                let address = screen.address(is_course_site);
                assert_eq!(ScreenRoute::parse(&address, is_course_site), screen);
                assert_eq!(url_query::parse(address.split('#').next().unwrap()).errors, []);
            }
        }
    }
}
