//! Which progress in a student's file is work on the lesson that is graded.

use crate::i18n::{Said, say};
use crate::learn::grade::Assignment;
use crate::learn::lesson::{Lesson, Presentation, unversioned};
use crate::learn::own::{OWN, name_of, version_of};
use crate::learn::record::Progress;
use crate::learn::saved::Saved;

/// The lessons of release 53864b0, whose progress has no version, each with the version that it had.
const RELEASED: &str = "\
    commit@960e564f consistency@31fa1c58 deadlock@dafd9509 decree@ad8f4f02 disk@d778db74 disruption@be46ee54 \
    figure-7@10135fb7 figure-8@55a2832e honest-loss@f2f14296 late-justice@b0beee15 lost-write@df668a15 \
    majority@7fb87b25 membership@3fdbfce9 missing-and-extra@e481723a old-bug@debb94ac once@c437b420 \
    only-one@67253634 order@7756db73 pipelining@bbf30d2c reads@79bcd680 repair@af7afa74 replaced@331a551d \
    sabotage@4dc40919 safe@e16823a5 same-index@770a2b99 snapshots@b595d32b split@701fb0a2 \
    stale-read@a75bc718 study-after@6f48bfbc study-before@e0dab6f0 three-kings@4d44563b transfer@50e261cd \
    twice@4dd0aca4 two-kings@8df80f4c votes@cf80365c winners@2fd2e1c1";

/// The names under which progress in a lesson is stored.
#[derive(Debug)]
pub(super) struct Identity {
    /// Its file's name, without folders, language and ending.
    stem: String,
    /// Its version, and that of the students' copy.
    versions: [String; 2],
    /// As a lesson that was opened from a file or a link: its name, and what follows its version.
    own_name: String,
    title: String,
}

/// `week5` of `course/week5.zh.md`.
fn stem(path: &str) -> &str {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let name =
        [".md", ".markdown", ".txt"].iter().find_map(|ending| name.strip_suffix(ending)).unwrap_or(name);
    [".en", ".zh"].iter().find_map(|language| name.strip_suffix(language)).unwrap_or(name)
}

/// The name and the version of some progress. Release 53864b0 stored no version.
fn parts(stored: &str) -> (&str, Option<&str>) {
    let name = unversioned(stored);
    (name, stored.get(name.len() + 1..))
}

impl Identity {
    pub(super) fn of(file: &str, text: &str, lesson: &Lesson, presentation: &Presentation) -> Identity {
        let versions = [presentation.version.clone(), presentation.students_version.clone()];
        let title = version_of(lesson, presentation)[presentation.version.len()..].into();
        Identity { stem: stem(file).into(), versions, own_name: name_of(text), title }
    }

    /// Whether a stored version is one of this lesson's, whatever title follows it.
    fn has_version(&self, stored: Option<&str>) -> bool {
        stored.is_some_and(|stored| self.versions.iter().any(|version| stored.starts_with(version)))
    }

    fn has_title(&self, stored: Option<&str>) -> bool {
        stored.is_some_and(|stored| stored.ends_with(&self.title))
    }

    /// The work on this lesson, and a remark if it was recognised only by its runs.
    pub(super) fn find(
        &self,
        saved: &Saved,
        assignment: &Assignment,
    ) -> Result<(Progress, Option<Said>), Said> {
        if let Some((_, why)) = saved.unread().find(|(stored, _)| self.is_named(stored, true)) {
            return Err(say!("grade-unread", why));
        }
        let all = &saved.record.lessons;
        let named = all.iter().filter(|one| self.is_named(&one.lesson, assignment.fits(one)));
        if let Some(progress) = merged(named) {
            return Ok((progress, None));
        }
        let is_old_own = |one: &&Progress| one.lesson.starts_with(OWN) && parts(&one.lesson).1.is_none();
        let alike = all.iter().filter(is_old_own).filter(|one| !one.works.is_empty() && assignment.fits(one));
        merged(alike)
            .map(|progress| (progress, Some(say!("grade-other-text"))))
            .ok_or_else(|| self.why_not(all))
    }

    /// Whether progress under that name is of this lesson. `fits` is whether what it records could be.
    fn is_named(&self, stored: &str, fits: bool) -> bool {
        match parts(stored) {
            (name, version) if name.starts_with(OWN) => {
                name == self.own_name || self.has_version(version) && self.has_title(version)
            }
            (name, _) if stem(name) != self.stem => false,
            (_, version @ Some(_)) => self.has_version(version),
            (name, None) => {
                let released = RELEASED.split(' ').map(parts).find(|(released, _)| *released == name);
                released.map_or(fits, |(_, version)| self.has_version(version))
            }
        }
    }

    fn why_not(&self, all: &[Progress]) -> Said {
        let stored = || all.iter().map(|one| parts(&one.lesson));
        let is_namesake = |(name, version)| stem(name) == self.stem || self.has_title(version);
        let lesson = self.stem.as_str();
        let twin = stored().find(|(_, version)| self.has_version(*version));
        match twin {
            _ if stored().any(is_namesake) => say!("grade-other-version", lesson),
            Some((name, _)) if name.starts_with(OWN) => say!("grade-other-title"),
            Some((name, _)) => say!("grade-other-name", name = stem(name)),
            None if stored().any(|(name, _)| name.starts_with(OWN)) => say!("grade-other-lesson", lesson),
            None => say!("grade-not-begun", lesson),
        }
    }
}

/// A student may have worked on the lesson before and after its prose was mended. The first answer counts.
fn merged<'a>(all: impl Iterator<Item = &'a Progress>) -> Option<Progress> {
    all.cloned().reduce(|mut first, later| {
        first.merge(&Progress::default(), &later);
        first
    })
}
