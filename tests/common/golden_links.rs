//! Checks that stored links still open and replay to their recorded results. The browser tests include this
//! file by `#[path]`, so it imports no other helper.

use wavetank::timeline::{BranchData, ReplayDivergenceRange, ReplayMatchStatus, Run, RunDocument, SEMANTICS};

/// The golden links, one per line: digest, number of events, name and link, separated by tabs.
pub const LINKS: &str = include_str!("../data/golden/links.txt");
/// How links from earlier semantics versions replay now, one per line: name, `same` or where it diverges, and
/// its result.
pub const EARLIER: &str = include_str!("../data/golden/links_of_earlier_meanings.txt");

/// One line of [`LINKS`].
pub struct GoldenLink<'a> {
    pub name: &'a str,
    /// The run's final digest and number of events when the link was made.
    pub end: String,
    /// The URL fragment, without its `#`.
    pub link: &'a str,
}

impl GoldenLink<'_> {
    /// Decodes the link's branch.
    pub fn branch(&self) -> BranchData {
        let document = RunDocument::from_text(self.link).unwrap_or_else(|why| panic!("{}: {why}", self.name));
        document.branch().expect("a branch is shown").clone()
    }
}

/// Parses [`LINKS`].
pub fn links() -> Vec<GoldenLink<'static>> {
    let read = |line: &'static str| {
        let mut words = line.split('\t');
        let mut word = || words.next().expect("four words a line");
        GoldenLink { end: format!("{} {}", word(), word()), name: word(), link: word() }
    };
    LINKS.lines().map(read).collect()
}

/// Replays a branch, and returns its digest and number of events.
pub fn end_of(branch: &BranchData) -> String {
    let run = Run::replay(&branch.recording).expect("it makes a run");
    format!("{} {}", run.digest(), run.world().events())
}

/// Describes whether a run from an earlier version replays identically. Digests are stored only at intervals,
/// so a divergence is given as a range.
pub fn verdict(branch: &BranchData) -> String {
    match branch.replay_status().expect("it makes a run") {
        ReplayMatchStatus::Own => "same".into(),
        ReplayMatchStatus::Differs(ReplayDivergenceRange { same_until, by }) => {
            format!("differs from event {} on, at the latest by event {}", same_until.events, by.events)
        }
        other => panic!("every link has a digest: {other:?}"),
    }
}

/// Computes the expected contents of [`EARLIER`].
pub fn earlier() -> String {
    let line = |golden: &GoldenLink| {
        let branch = golden.branch();
        let earlier = branch.recording.semantics < SEMANTICS;
        earlier.then(|| format!("{}\t{}\t{}\n", golden.name, verdict(&branch), end_of(&branch)))
    };
    links().iter().filter_map(line).collect()
}

/// Replays every link. Each must reach its original result, or the one in [`EARLIER`] if it is from an
/// earlier semantics version.
pub fn all_open_and_come_to_the_same() {
    let links = links();
    assert!(links.len() >= 24, "{}", links.len());
    for golden in &links {
        let branch = golden.branch();
        let last = branch.marks.last().expect("it knows its digest");
        assert_eq!(format!("{} {}", last.digest, last.events), golden.end, "{}", golden.name);
        if branch.recording.semantics == SEMANTICS {
            assert_eq!(verdict(&branch), "same", "{}", golden.name);
            assert_eq!(end_of(&branch), golden.end, "{}", golden.name);
        }
    }
    let (now, kept) = (earlier(), EARLIER);
    for (now, kept) in now.lines().zip(kept.lines()) {
        assert_eq!(now, kept);
    }
    assert_eq!(now.lines().count(), kept.lines().count());
}
