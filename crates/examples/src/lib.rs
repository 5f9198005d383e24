//! The list of examples, and the source of each one's run.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod broken_rules;
pub mod fault_presets;
pub mod rule_pairs_report;

use crate::fault_presets::{FAULT_PRESETS, FaultPreset};
use wavetank_raft::{Index, Rule, Term};
use wavetank_sim::{Action, LinkPreset, Setup, SimOptions, notation};
use wavetank_timeline::{RunDriver, StartState, Timeline};

/// The seed for the examples of link failures, and for the terminal.
pub const SEED: u64 = 7;
/// The time by which an example's cluster has elected its first leader.
pub const ELECTED_US: u64 = 400_000;
/// The simulated time that stands for an open-ended example.
const SHOWN_US: u64 = 3_000_000;

/// Where an example's run comes from.
pub enum ExampleSource {
    /// A stored run with a caption for each step, such as a figure of the paper.
    Figure,
    /// The recording that shows what breaks without this rule.
    RuleOff(Rule),
    /// A reported bug: its source, the rule that it violated, and the recording of a run without that rule.
    BugReport(&'static str, Rule, &'static str),
    /// A bug report whose scenario a stored run shows with all rules on.
    ReportScenario(&'static str),
    /// An initial state in the log shorthand, such as `S1:L3 113`.
    State(&'static str),
    /// A pattern of link failures, applied once five servers have a leader.
    Links(LinkPreset),
    /// A fault preset, and the interval between a client's writes in milliseconds.
    FaultPreset(&'static FaultPreset, u64),
}

impl ExampleSource {
    /// Returns the path within `static` of the example's run, if it is a stored one.
    #[must_use]
    pub fn file(&self, name: &str) -> Option<String> {
        match self {
            ExampleSource::Figure | ExampleSource::ReportScenario(_) => Some(format!("figures/{name}.json")),
            ExampleSource::RuleOff(rule) => Some(format!("broken/{}.json", rule.name())),
            ExampleSource::BugReport(_, _, recording) => Some(format!("broken/{recording}.json")),
            _ => None,
        }
    }

    /// Sets up an open-ended example. A typed state takes the seed and the options of `base`, and random faults take its
    /// seed. `None` for a stored example.
    #[must_use]
    pub fn begin(&self, base: &Setup) -> Option<Timeline> {
        match self {
            ExampleSource::State(text) => {
                let setup = Setup { servers: notation::parse(text).ok()?.len() as u8, ..base.clone() };
                Timeline::new(&setup, StartState::State(notation::with_votes(text))).ok()
            }
            ExampleSource::FaultPreset(preset, every_ms) => {
                let setup = Setup { seed: base.seed, ..fault_preset_setup(preset, *every_ms) };
                elect_and_act(&setup, preset.schedule_actions())
            }
            ExampleSource::Links(preset) => {
                elect_and_act(&Setup::new(5, SEED), [Action::LinkPreset { preset: *preset }].into_iter())
            }
            _ => None,
        }
    }

    /// Runs the beginning of an open-ended example. `None` for a stored one.
    #[must_use]
    pub fn simulate(&self) -> Option<Timeline> {
        let mut timeline = self.begin(&Setup::new(5, SEED))?;
        timeline.run_until(if matches!(self, ExampleSource::State(_)) { ELECTED_US } else { SHOWN_US });
        Some(timeline)
    }
}

/// Runs a cluster until it has a leader, and applies `actions`.
fn elect_and_act(setup: &Setup, actions: impl Iterator<Item = Action>) -> Option<Timeline> {
    let mut timeline = Timeline::new(setup, StartState::Empty).ok()?;
    timeline.run_until(ELECTED_US);
    for action in actions {
        timeline.act(action).ok()?;
    }
    Some(timeline)
}

/// One of the examples that a beginner is offered first. Its title is a question.
#[non_exhaustive]
pub struct FirstExample {
    /// Its name in `?show=`.
    pub name: &'static str,
    /// For a recording without captions, the number of events after each of its parts.
    pub parts: &'static [u64],
    /// The entry that its question is about.
    pub entry: Option<(Index, Term)>,
    /// A script that tells the same story.
    pub script: &'static str,
}

/// The examples that a beginner is offered first, in order.
pub const FIRST: [FirstExample; 6] = [
    first("partitioned-leader", include_str!("scripts/partitioned-leader.txt")),
    first("tied-vote", include_str!("scripts/tied-vote.txt")),
    first("snapshot", include_str!("scripts/snapshot.txt")),
    FirstExample { parts: &[11, 13, 23], ..first("double-vote", include_str!("scripts/double-vote.txt")) },
    first("outdated-read", include_str!("scripts/outdated-read.txt")),
    FirstExample {
        entry: Some((Index(2), Term(2))),
        ..first("figure-8", include_str!("scripts/figure-8.txt"))
    },
];

/// Examples in which time stands still, each with the one that tells its story with running time. Links rely on their runs.
pub const RETOLD: [(FirstExample, &str); 3] = [
    (first("two-leaders", include_str!("scripts/two-leaders.txt")), "partitioned-leader"),
    (first("split-vote", include_str!("scripts/split-vote.txt")), "tied-vote"),
    (
        FirstExample {
            parts: &[20, 40, 45],
            ..first("old-leader-reads", include_str!("scripts/old-leader-reads.txt"))
        },
        "outdated-read",
    ),
];

/// Each lesson, with the examples that it explains.
const LESSONS: [(&str, &[&str]); 14] = [
    ("partitions", &["partitioned-leader", "one-way", "quorum-loss", "chained"]),
    ("split-votes", &["tied-vote", "ratis-130"]),
    ("compaction", &["snapshot", "swarmkit-963"]),
    ("persistence", &["double-vote", "reply-too-early", "slow-disk"]),
    ("read-index", &["outdated-read"]),
    ("figure-8", &["figure-8", "figure-8-broken", "no-noop"]),
    ("log-matching", &["figure-6", "figure-7", "cubefs-2428", "d-engine-340", "openraft-1795"]),
    ("election-restriction", &["who-can-win", "constrained-election"]),
    (
        "reconfiguration",
        &["figure-10", "joint-consensus", "bug-2015", "bootstrap", "arcadedb-4081", "scylladb-30936"],
    ),
    ("disruption", &["removed-server", "cloudflare-2020", "stand-after-loss", "hashicorp-512"]),
    ("leases", &["lease-drift"]),
    ("sessions", &["applied-twice"]),
    ("transfer", &["dragonboat-223", "redpanda-19966"]),
    ("elections", &["unanimous-start", "silent-refusal", "etcd-15247", "willemt-116"]),
];

/// Returns the example that has replaced this one.
#[must_use]
pub fn find_successor(name: &str) -> Option<&'static str> {
    RETOLD.iter().find(|(earlier, _)| earlier.name == name).map(|(_, successor)| *successor)
}

/// Returns the example to watch after this one: the next of the first six, or else the next in its group.
#[must_use]
pub fn find_next(name: &str) -> Option<&'static str> {
    let name = find_successor(name).unwrap_or(name);
    if let Some(at) = FIRST.iter().position(|first| first.name == name) {
        return Some(FIRST[(at + 1) % FIRST.len()].name);
    }
    let mut later =
        GROUPS.iter().flat_map(|(_, group)| group.iter().skip_while(|(it, _)| *it != name).skip(1));
    later.find(|(it, _)| find_successor(it).is_none()).map(|(it, _)| *it)
}

/// Returns the lesson that explains an example.
#[must_use]
pub fn find_lesson(name: &str) -> Option<&'static str> {
    let name = find_successor(name).unwrap_or(name);
    LESSONS.iter().find(|(_, examples)| examples.contains(&name)).map(|(lesson, _)| *lesson)
}

const fn first(name: &'static str, script: &'static str) -> FirstExample {
    FirstExample { name, parts: &[], entry: None, script }
}

/// An example's name, which selects its title and description in the catalogue, and its source.
pub type NamedExample = (&'static str, ExampleSource);

/// The examples, in named groups.
pub const GROUPS: [(&str, &[NamedExample]); 6] = [
    (
        "paper",
        &[
            (
                "figure-6",
                ExampleSource::State(
                    "S1:L3 11123333 c7 / S2:F3 11123 / S3:F3 11123333 / S4:F3 11 / S5:F3 1112333",
                ),
            ),
            ("figure-7", ExampleSource::Figure),
            ("figure-8", ExampleSource::Figure),
            ("figure-8-broken", ExampleSource::RuleOff(Rule::CommitOnlyCurrentTerm)),
            ("figure-10", ExampleSource::RuleOff(Rule::JointPhase)),
            ("joint-consensus", ExampleSource::Figure),
            ("snapshot", ExampleSource::Figure),
            (
                "who-can-win",
                ExampleSource::State("S1:F4 1122224 / S2:F4 1113 / S3:F4 11222 / S4:F4 1 / S5:F4 112222"),
            ),
        ],
    ),
    (
        "surprises",
        &[
            ("tied-vote", ExampleSource::Figure),
            ("partitioned-leader", ExampleSource::Figure),
            ("outdated-read", ExampleSource::Figure),
            ("split-vote", ExampleSource::Figure),
            ("two-leaders", ExampleSource::Figure),
            ("old-leader-reads", ExampleSource::RuleOff(Rule::ReadConfirmed)),
            ("lease-drift", ExampleSource::RuleOff(Rule::LeaseBoundedByDrift)),
            ("double-vote", ExampleSource::RuleOff(Rule::VoteSurvivesCrash)),
            ("reply-too-early", ExampleSource::RuleOff(Rule::ReplyAfterFsync)),
            ("applied-twice", ExampleSource::RuleOff(Rule::Sessions)),
            ("removed-server", ExampleSource::RuleOff(Rule::Stickiness)),
            ("slow-disk", ExampleSource::Figure),
        ],
    ),
    (
        "field",
        &[
            ("bug-2015", ExampleSource::RuleOff(Rule::ChangeAfterOwnTermCommit)),
            ("cloudflare-2020", ExampleSource::Figure),
            ("one-way", ExampleSource::Links(LinkPreset::OneWay)),
            ("quorum-loss", ExampleSource::Links(LinkPreset::QuorumLoss)),
            ("constrained-election", ExampleSource::Links(LinkPreset::ConstrainedElection)),
            ("chained", ExampleSource::Links(LinkPreset::Chained)),
        ],
    ),
    (
        "systems",
        &[
            ("bootstrap", ExampleSource::Figure),
            ("unanimous-start", ExampleSource::Figure),
            ("silent-refusal", ExampleSource::Figure),
            ("stand-after-loss", ExampleSource::Figure),
            ("no-noop", ExampleSource::Figure),
        ],
    ),
    (
        "seas",
        &[
            ("calm", ExampleSource::FaultPreset(&FAULT_PRESETS[0], 300)),
            ("swell", ExampleSource::FaultPreset(&FAULT_PRESETS[1], 300)),
            ("storm", ExampleSource::FaultPreset(&FAULT_PRESETS[2], 300)),
            ("nightmare", ExampleSource::FaultPreset(&FAULT_PRESETS[3], 200)),
        ],
    ),
    (
        "reports",
        &[
            (
                "camunda-5356",
                ExampleSource::BugReport(
                    "camunda/camunda#5356",
                    Rule::VoteKeptWithinTerm,
                    "voteKeptWithinTerm.heard",
                ),
            ),
            (
                "hazelcast-16643",
                ExampleSource::BugReport(
                    "hazelcast/hazelcast#16643",
                    Rule::VoteKeptWithinTerm,
                    "voteKeptWithinTerm",
                ),
            ),
            (
                "raft-47",
                ExampleSource::BugReport("willemt/raft#47", Rule::TermAndVoteTogether, "termAndVoteTogether"),
            ),
            (
                "coyote-8",
                ExampleSource::BugReport(
                    "microsoft/coyote-samples#8",
                    Rule::CountVotesOnce,
                    "countVotesOnce",
                ),
            ),
            (
                "copycat-265",
                ExampleSource::BugReport("atomix/copycat#265", Rule::CommitUpToLastNew, "commitUpToLastNew"),
            ),
            (
                "ratis-1519",
                ExampleSource::BugReport("apache/ratis#1519", Rule::MatchFromRequest, "matchFromRequest"),
            ),
            (
                "c5-263",
                ExampleSource::BugReport(
                    "cloud-software-foundation/c5#263",
                    Rule::ReplyAfterFsync,
                    "replyAfterFsync.heartbeat",
                ),
            ),
            (
                "openraft-1125",
                ExampleSource::BugReport(
                    "databendlabs/openraft#1125",
                    Rule::LeaderCountsSelfWhenDurable,
                    "leaderCountsSelfWhenDurable",
                ),
            ),
            (
                "etcd-7331",
                ExampleSource::BugReport(
                    "etcd-io/etcd#7331",
                    Rule::ReadAfterOwnTermCommit,
                    "readAfterOwnTermCommit",
                ),
            ),
            (
                "openraft-1749",
                ExampleSource::BugReport(
                    "databendlabs/openraft#1749",
                    Rule::LeaseGivenUpOnTransfer,
                    "leaseGivenUpOnTransfer",
                ),
            ),
            (
                "d-engine-381",
                ExampleSource::BugReport("deventlab/d-engine#381", Rule::ReadConfirmed, "readConfirmed"),
            ),
            (
                "nuraft-134",
                ExampleSource::BugReport(
                    "ClickHouse/NuRaft#134",
                    Rule::PreVoteLogUpToDate,
                    "preVoteLogUpToDate",
                ),
            ),
            ("etcd-15247", ExampleSource::ReportScenario("etcd-io/etcd#15247")),
            ("ratis-130", ExampleSource::ReportScenario("apache/ratis#130")),
            ("willemt-116", ExampleSource::ReportScenario("willemt/raft#116")),
            ("cubefs-2428", ExampleSource::ReportScenario("cubefs/cubefs#2428")),
            ("d-engine-340", ExampleSource::ReportScenario("deventlab/d-engine#340")),
            ("hashicorp-512", ExampleSource::ReportScenario("hashicorp/raft#512")),
            ("dragonboat-223", ExampleSource::ReportScenario("lni/dragonboat#223")),
            ("swarmkit-963", ExampleSource::ReportScenario("moby/swarmkit#963")),
            ("redpanda-19966", ExampleSource::ReportScenario("redpanda-data/redpanda#19966")),
            ("arcadedb-4081", ExampleSource::ReportScenario("ArcadeData/arcadedb#4081")),
            ("scylladb-30936", ExampleSource::ReportScenario("scylladb/scylladb#30936")),
            ("openraft-1795", ExampleSource::ReportScenario("databendlabs/openraft#1795")),
        ],
    ),
];

/// All examples, group by group.
pub fn all() -> impl Iterator<Item = &'static NamedExample> {
    GROUPS.iter().flat_map(|(_, examples)| examples.iter())
}

/// Returns five servers with a fault preset's network and disks, and a client that writes every `every_ms`
/// milliseconds.
pub fn fault_preset_setup(preset: &FaultPreset, every_ms: u64) -> Setup {
    let options =
        preset.apply_to_options(&SimOptions { workload_every_us: every_ms * 1000, ..SimOptions::default() });
    Setup { options, ..Setup::new(5, 1) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_base::i18n::say;
    use wavetank_timeline::{Run, RunDocument};

    #[test]
    fn every_example_has_a_title_and_a_sentence() {
        for (name, _) in all() {
            let (title, about) =
                (say!("panel-example", name = *name), say!("panel-example-about", name = *name));
            assert!(
                title.to_string().len() > 3 && about.to_string().ends_with('.'),
                "{name}: {title}: {about}"
            );
        }
    }

    #[test]
    fn every_state_of_an_example_is_one_that_raft_reaches() {
        for (name, opens) in all() {
            let ExampleSource::State(text) = opens else { continue };
            let states = notation::parse(text).unwrap();
            assert!(notation::objections(&states).is_empty(), "{name}: {:?}", notation::objections(&states));
        }
    }

    #[test]
    fn every_recording_of_an_example_is_there() {
        // A part that the catalogue lacks would get the words of another.
        let mut parts =
            std::collections::BTreeSet::from([say!("panel-figure-part", part = "none").to_string()]);
        for (name, opens) in all() {
            let recording = match opens {
                ExampleSource::RuleOff(rule) => rule.name(),
                ExampleSource::BugReport(_, rule, recording) => {
                    assert!(recording.starts_with(rule.name()), "{name}");
                    recording
                }
                ExampleSource::Figure | ExampleSource::ReportScenario(_) => {
                    let text = format!("{}/../../static/figures/{name}.json", env!("CARGO_MANIFEST_DIR"));
                    let document = RunDocument::from_text(&std::fs::read_to_string(text).unwrap()).unwrap();
                    for caption in document.branches.iter().flat_map(|branch| &branch.captions) {
                        let part = say!("panel-figure-part", part = caption.headline.as_str()).to_string();
                        assert!(
                            part.ends_with('.') && parts.insert(part.clone()) || name == &"figure-8",
                            "{name}: {part}"
                        );
                    }
                    continue;
                }
                _ => continue,
            };
            let file = format!("{}/../../static/broken/{recording}.json", env!("CARGO_MANIFEST_DIR"));
            assert!(std::path::Path::new(&file).exists(), "{name}: {file}");
        }
    }

    #[test]
    fn raft_keeps_its_properties_in_every_fault_preset_and_goes_on() {
        for (name, opens) in all() {
            let ExampleSource::FaultPreset(preset, every_ms) = opens else { continue };
            assert_eq!(preset.name, *name);
            let mut run = Run::new(&fault_preset_setup(preset, *every_ms)).unwrap();
            run.run_until(ELECTED_US);
            for action in preset.schedule_actions() {
                assert_eq!(run.act(action).err(), None, "{name}");
            }
            run.run_until(30_000_000);
            assert!(run.violations().is_empty(), "{name}");
            assert!(run.checker().committed().0 >= 10, "{name}: {}", run.checker().committed());
        }
    }
}
