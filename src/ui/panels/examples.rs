//! The library of examples: figures of the paper, what surprises people, and what went wrong in the field. Each opens at its beginning.

mod picture;

use crate::raft::Rule;
use crate::sim::{Action, LinkPreset, Options, Setup};
use crate::timeline::{Document, Start};
use crate::ui::acts::{self, SEAS, Sea};
use crate::ui::browser::fetch;
use crate::ui::panels::{rules_panel, shorthand};
use crate::ui::pieces::context::use_tank;
use crate::ui::runs::begin;
use crate::ui::tank::{Tank, Tone};
use crate::ui::words::clip;
use crate::words::{all as all_of, say};
use picture::{picture, use_pictures};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The run in which links fail, and how long its first election takes.
const SEED: u64 = 7;
const ELECTED_US: u64 = 400_000;

/// How an example opens.
enum Opens {
    /// Something that is told part by part, such as a figure of the paper: a document whose captions are the names of the parts.
    Figure,
    /// The recording of what happens while that rule is off.
    Without(Rule),
    /// A bug that somebody has reported: where, the rule that was not kept, and the recording of what happens without it.
    Reported(&'static str, Rule, &'static str),
    /// Where a report is. A figure shows its situation with all rules on.
    Retold(&'static str),
    /// A state in shorthand.
    State(&'static str),
    /// Links that fail in a way that has a name, once five servers have a leader.
    Links(LinkPreset),
    /// A sea, and how often a client writes in it, in milliseconds.
    Sea(&'static Sea, u64),
}

/// An example: its name, by which the catalogue has its title and its sentence, and how it opens.
type Example = (&'static str, Opens);

/// The groups, each with its name.
const GROUPS: [(&str, &[Example]); 6] = [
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

/// The names of all examples.
pub fn names() -> impl Iterator<Item = &'static str> {
    GROUPS.iter().flat_map(|(_, examples)| examples.iter()).map(|(name, _)| *name)
}

/// Opens what an address names (`?show=`): an example, or the recording without a rule, at one of its steps.
pub fn show(tank: &Tank, name: &str, steps: usize) {
    let mut all = GROUPS.iter().flat_map(|(_, examples)| examples.iter());
    if let Some((name, opens)) = all.find(|(known, _)| *known == name) {
        return open(tank, name, opens, steps);
    }
    // Some rules have a second recording, such as `replyAfterFsync.heartbeat`.
    let (rule, other) = name.split_once('.').unwrap_or((name, ""));
    match rule.parse::<Rule>() {
        Ok(rule) if other.chars().all(char::is_alphanumeric) => {
            rules_panel::show(tank, name, rules_panel::without(rule), steps);
        }
        _ => {
            let names = all_of(names());
            tank.notify(Tone::Trouble, say!("panel-example-unknown", name = clip(name, 40), names));
        }
    }
}

/// Opens an example at the given step.
fn open(tank: &Tank, name: &'static str, opens: &Opens, steps: usize) {
    match opens {
        Opens::Figure | Opens::Retold(_) => {
            let tank = tank.clone();
            spawn_local(async move {
                let shown = figure(name).await.and_then(|document| {
                    tank.present_document(&document, name, steps).map_err(|error| error.to_string())
                });
                if let Err(sentence) = shown {
                    tank.notify(Tone::Trouble, sentence);
                }
            });
        }
        Opens::Without(rule) => {
            rules_panel::show(tank, rule.name(), say!("panel-example", name).to_string(), steps);
        }
        Opens::Reported(_, _, recording) => {
            rules_panel::show(tank, recording, say!("panel-example", name).to_string(), steps);
        }
        Opens::State(text) => {
            if let Err(why) = shorthand::open(tank, text) {
                tank.notify(Tone::Trouble, why);
            }
        }
        Opens::Sea(sea, every_ms) => {
            let setup = at_sea(sea, *every_ms);
            if begin::begin(tank, &Setup { seed: begin::fresh_seed(), ..setup }, Start::Empty) {
                tank.run_for(ELECTED_US);
                sea.schedules().for_each(|action| acts::act(tank, action));
                tank.play();
            }
        }
        Opens::Links(preset) => {
            if begin::begin(tank, &Setup::new(5, SEED), Start::Empty) {
                tank.run_for(ELECTED_US);
                acts::act(tank, Action::LinkPreset { preset: *preset });
                tank.play();
            }
        }
    }
}

/// The document of a figure, told in the page's language.
async fn figure(name: &'static str) -> Result<Document, String> {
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

/// Five servers with the network and disks of a sea, and a client that writes every `every_ms` milliseconds.
fn at_sea(sea: &Sea, every_ms: u64) -> Setup {
    let options = sea.options(&Options { workload_every_us: every_ms * 1000, ..Options::default() });
    Setup { options, ..Setup::new(5, 1) }
}

/// Where a report is, such as `etcd-io/etcd#7331`.
fn address_of(report: &str) -> String {
    // Of a pull request this address leads there as well.
    format!("https://github.com/{}", report.replace('#', "/issues/"))
}

/// The examples.
#[component]
pub fn Examples() -> Html {
    let tank = use_tank();
    use_pictures();
    let card = |(name, opens): &'static Example| {
        let tank = tank.clone();
        let onclick = move |_: MouseEvent| open(&tank, name, opens, 0);
        let source = match opens {
            Opens::Reported(report, rule, _) => {
                Some((*report, say!("panel-example-rule", rule = rule.title())))
            }
            Opens::Retold(report) => Some((*report, say!("panel-example-correct"))),
            _ => None,
        };
        html! {
            <li key={*name}>
                <button type="button" class="example" data-example={*name} {onclick}>
                    <b>{ say!("panel-example", name = *name) }</b>
                    <span>{ say!("panel-example-about", name = *name) }</span>
                    <span class="example-picture" aria-hidden="true">{ picture(name) }</span>
                </button>
                if let Some((report, note)) = source {
                    <p class="example-source">{ note }{ " " }<a href={address_of(report)} target="_blank" rel="noopener">{ report }</a></p>
                }
            </li>
        }
    };
    html! {
        <div class="examples">
            { for GROUPS.iter().map(|(group, examples)| html! {
                <section key={*group}>
                    <h3>{ say!("panel-example-group", group = *group) }</h3>
                    <ul class="plain">{ for examples.iter().map(card) }</ul>
                </section>
            }) }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::notation;
    use crate::timeline::Run;

    fn all() -> impl Iterator<Item = &'static Example> {
        GROUPS.iter().flat_map(|(_, examples)| examples.iter())
    }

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
    fn raft_keeps_its_promises_in_every_sea_and_goes_on() {
        for (name, opens) in all() {
            let Opens::Sea(sea, every_ms) = opens else { continue };
            assert_eq!(sea.name, *name);
            let mut run = Run::new(&at_sea(sea, *every_ms)).unwrap();
            run.run_until(ELECTED_US);
            for action in sea.schedules() {
                assert_eq!(run.act(action).err(), None, "{name}");
            }
            run.run_until(30_000_000);
            assert!(run.violations().is_empty(), "{name}");
            assert!(run.checker().committed().0 >= 10, "{name}: {}", run.checker().committed());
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
