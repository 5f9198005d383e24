//! The list of examples, and the source of each one's run.

use crate::i18n::say;
use crate::raft::Rule;
use crate::sim::{LinkPreset, Options, Setup};
use crate::timeline::Document;
use crate::ui::acts::{SEAS, Sea};
use crate::ui::browser::fetch;

/// The seed for the examples of link failures, and for thumbnails.
pub const SEED: u64 = 7;
/// The time by which an example's cluster has elected its first leader.
pub const ELECTED_US: u64 = 400_000;

/// Where an example's run comes from.
pub enum Opens {
    /// A stored run with a caption for each step, such as a figure of the paper.
    Figure,
    /// The recording that shows what breaks without this rule.
    Without(Rule),
    /// A reported bug: its source, the rule that it violated, and the recording of a run without that rule.
    Reported(&'static str, Rule, &'static str),
    /// A bug report whose scenario a stored run shows with all rules on.
    Retold(&'static str),
    /// An initial state in the log shorthand, such as `S1:L3 113`.
    State(&'static str),
    /// A pattern of link failures, applied once five servers have a leader.
    Links(LinkPreset),
    /// A fault preset, and the interval between a client's writes in milliseconds.
    Sea(&'static Sea, u64),
}

/// An example's name, which selects its title and description in the catalogue, and its source.
pub type Example = (&'static str, Opens);

/// The examples, in named groups.
pub const GROUPS: [(&str, &[Example]); 6] = [
    (
        "paper",
        &[
            (
                "figure-6",
                Opens::State("S1:L3 11123333 c7 / S2:F3 11123 / S3:F3 11123333 / S4:F3 11 / S5:F3 1112333"),
            ),
            ("figure-7", Opens::Figure),
            ("figure-8", Opens::Figure),
            ("figure-8-broken", Opens::Without(Rule::CommitOnlyCurrentTerm)),
            ("figure-10", Opens::Without(Rule::JointPhase)),
            ("joint-consensus", Opens::Figure),
            ("snapshot", Opens::Figure),
            (
                "who-can-win",
                Opens::State("S1:F4 1122224 / S2:F4 1113 / S3:F4 11222 / S4:F4 1 / S5:F4 112222"),
            ),
        ],
    ),
    (
        "surprises",
        &[
            ("split-vote", Opens::Figure),
            ("two-leaders", Opens::Figure),
            ("old-leader-reads", Opens::Without(Rule::ReadConfirmed)),
            ("lease-drift", Opens::Without(Rule::LeaseBoundedByDrift)),
            ("double-vote", Opens::Without(Rule::VoteSurvivesCrash)),
            ("reply-too-early", Opens::Without(Rule::ReplyAfterFsync)),
            ("applied-twice", Opens::Without(Rule::Sessions)),
            ("removed-server", Opens::Without(Rule::Stickiness)),
            ("slow-disk", Opens::Figure),
        ],
    ),
    (
        "field",
        &[
            ("bug-2015", Opens::Without(Rule::ChangeAfterOwnTermCommit)),
            ("cloudflare-2020", Opens::Figure),
            ("one-way", Opens::Links(LinkPreset::OneWay)),
            ("quorum-loss", Opens::Links(LinkPreset::QuorumLoss)),
            ("constrained-election", Opens::Links(LinkPreset::ConstrainedElection)),
            ("chained", Opens::Links(LinkPreset::Chained)),
        ],
    ),
    (
        "systems",
        &[
            ("bootstrap", Opens::Figure),
            ("unanimous-start", Opens::Figure),
            ("silent-refusal", Opens::Figure),
            ("stand-after-loss", Opens::Figure),
            ("no-noop", Opens::Figure),
        ],
    ),
    (
        "seas",
        &[
            ("calm", Opens::Sea(&SEAS[0], 300)),
            ("swell", Opens::Sea(&SEAS[1], 300)),
            ("storm", Opens::Sea(&SEAS[2], 300)),
            ("nightmare", Opens::Sea(&SEAS[3], 200)),
        ],
    ),
    (
        "reports",
        &[
            (
                "camunda-5356",
                Opens::Reported("camunda/camunda#5356", Rule::VoteKeptWithinTerm, "voteKeptWithinTerm.heard"),
            ),
            (
                "hazelcast-16643",
                Opens::Reported("hazelcast/hazelcast#16643", Rule::VoteKeptWithinTerm, "voteKeptWithinTerm"),
            ),
            ("raft-47", Opens::Reported("willemt/raft#47", Rule::TermAndVoteTogether, "termAndVoteTogether")),
            (
                "coyote-8",
                Opens::Reported("microsoft/coyote-samples#8", Rule::CountVotesOnce, "countVotesOnce"),
            ),
            (
                "copycat-265",
                Opens::Reported("atomix/copycat#265", Rule::CommitUpToLastNew, "commitUpToLastNew"),
            ),
            ("ratis-1519", Opens::Reported("apache/ratis#1519", Rule::MatchFromRequest, "matchFromRequest")),
            (
                "c5-263",
                Opens::Reported(
                    "cloud-software-foundation/c5#263",
                    Rule::ReplyAfterFsync,
                    "replyAfterFsync.heartbeat",
                ),
            ),
            (
                "openraft-1125",
                Opens::Reported(
                    "databendlabs/openraft#1125",
                    Rule::LeaderCountsSelfWhenDurable,
                    "leaderCountsSelfWhenDurable",
                ),
            ),
            (
                "etcd-7331",
                Opens::Reported("etcd-io/etcd#7331", Rule::ReadAfterOwnTermCommit, "readAfterOwnTermCommit"),
            ),
            (
                "openraft-1749",
                Opens::Reported(
                    "databendlabs/openraft#1749",
                    Rule::LeaseGivenUpOnTransfer,
                    "leaseGivenUpOnTransfer",
                ),
            ),
            ("d-engine-381", Opens::Reported("deventlab/d-engine#381", Rule::ReadConfirmed, "readConfirmed")),
            (
                "nuraft-134",
                Opens::Reported("ClickHouse/NuRaft#134", Rule::PreVoteLogUpToDate, "preVoteLogUpToDate"),
            ),
            ("etcd-15247", Opens::Retold("etcd-io/etcd#15247")),
            ("ratis-130", Opens::Retold("apache/ratis#130")),
            ("willemt-116", Opens::Retold("willemt/raft#116")),
            ("cubefs-2428", Opens::Retold("cubefs/cubefs#2428")),
            ("d-engine-340", Opens::Retold("deventlab/d-engine#340")),
            ("hashicorp-512", Opens::Retold("hashicorp/raft#512")),
            ("dragonboat-223", Opens::Retold("lni/dragonboat#223")),
            ("swarmkit-963", Opens::Retold("moby/swarmkit#963")),
            ("redpanda-19966", Opens::Retold("redpanda-data/redpanda#19966")),
            ("arcadedb-4081", Opens::Retold("ArcadeData/arcadedb#4081")),
            ("scylladb-30936", Opens::Retold("scylladb/scylladb#30936")),
            ("openraft-1795", Opens::Retold("databendlabs/openraft#1795")),
        ],
    ),
];

/// All examples, group by group.
pub fn all() -> impl Iterator<Item = &'static Example> {
    GROUPS.iter().flat_map(|(_, examples)| examples.iter())
}

/// Fetches a figure's stored run, and translates its title and captions.
pub async fn figure(name: &'static str) -> Result<Document, String> {
    let text = fetch::text(&format!("figures/{name}.json")).await?;
    let mut document = Document::from_text(&text).map_err(|error| error.to_string())?;

    document.name = say!("panel-example", name).into();
    for branch in &mut document.branches {
        branch.name.clone_from(&document.name);
        for caption in &mut branch.captions {
            caption.text = say!("panel-figure-part", part = caption.text.as_str()).into();
        }
    }
    Ok(document)
}

/// Returns five servers with a fault preset's network and disks, and a client that writes every `every_ms`
/// milliseconds.
pub fn at_sea(sea: &Sea, every_ms: u64) -> Setup {
    let options = sea.options(&Options { workload_every_us: every_ms * 1000, ..Options::default() });
    Setup { options, ..Setup::new(5, 1) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::notation;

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
            let Opens::State(text) = opens else { continue };
            let states = notation::parse(text).unwrap();
            assert!(notation::objections(&states).is_empty(), "{name}: {:?}", notation::objections(&states));
        }
    }

    #[test]
    fn every_recording_of_an_example_is_there() {
        for (name, opens) in all() {
            let recording = match opens {
                Opens::Without(rule) => rule.name(),
                Opens::Reported(_, rule, recording) => {
                    assert!(recording.starts_with(rule.name()), "{name}");
                    recording
                }
                Opens::Figure | Opens::Retold(_) => {
                    let text = format!("{}/static/figures/{name}.json", env!("CARGO_MANIFEST_DIR"));
                    let document = Document::from_text(&std::fs::read_to_string(text).unwrap()).unwrap();
                    for caption in document.branches.iter().flat_map(|branch| &branch.captions) {
                        let part = say!("panel-figure-part", part = caption.text.as_str()).to_string();
                        assert!(part.starts_with('('), "{name}: {part}");
                    }
                    continue;
                }
                _ => continue,
            };
            let file = format!("{}/static/broken/{recording}.json", env!("CARGO_MANIFEST_DIR"));
            assert!(std::path::Path::new(&file).exists(), "{name}: {file}");
        }
    }
}
