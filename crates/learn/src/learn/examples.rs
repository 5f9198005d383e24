//! The list of examples, and the source of each one's run.

use super::fault_presets::{FAULT_PRESETS, FaultPreset};
use crate::raft::Rule;
use crate::sim::{Action, LinkPreset, Seed, Setup, SimOptions, notation};
use crate::timeline::{RunDriver, StartState, Timeline};

/// The seed for the examples of link failures, and for thumbnails.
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

    /// Runs the beginning of an open-ended example. `None` for a stored one.
    #[must_use]
    pub fn simulate(&self) -> Option<Timeline> {
        match self {
            ExampleSource::State(text) => {
                let servers = notation::parse(text).ok()?.len() as u8;
                let mut timeline =
                    Timeline::new(&Setup::new(servers, SEED), StartState::State(notation::with_votes(text)))
                        .ok()?;
                timeline.run_until(ELECTED_US);
                Some(timeline)
            }
            ExampleSource::FaultPreset(preset, every_ms) => {
                let setup = Setup { seed: Seed(SEED), ..fault_preset_setup(preset, *every_ms) };
                run_with_actions(&setup, preset.schedule_actions())
            }
            ExampleSource::Links(preset) => {
                run_with_actions(&Setup::new(5, SEED), [Action::LinkPreset { preset: *preset }].into_iter())
            }
            _ => None,
        }
    }
}

/// Runs a cluster until it has a leader, applies `actions`, and continues until [`SHOWN_US`].
fn run_with_actions(setup: &Setup, actions: impl Iterator<Item = Action>) -> Option<Timeline> {
    let mut timeline = Timeline::new(setup, StartState::Empty).ok()?;
    timeline.run_until(ELECTED_US);
    for action in actions {
        timeline.act(action).ok()?;
    }
    timeline.run_until(SHOWN_US);
    Some(timeline)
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
    use crate::i18n::say;
    use crate::timeline::RunDocument;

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
                        let part = say!("panel-figure-part", part = caption.text.as_str()).to_string();
                        assert!(part.starts_with('('), "{name}: {part}");
                    }
                    continue;
                }
                _ => continue,
            };
            let file = format!("{}/../../static/broken/{recording}.json", env!("CARGO_MANIFEST_DIR"));
            assert!(std::path::Path::new(&file).exists(), "{name}: {file}");
        }
    }
}
