//! Exports simulated runs, and imports them as if they came from a real cluster. etcd's trace must preserve
//! every leader, vote and final state, and a ShiViz log the causal order.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use wavetank::export::ExportFormat;
use wavetank::export::{ReplayListener, ReplayedEvent, replay_into};
use wavetank::import::cluster_log::{ImportedClusterLog, ImportedRole, LogFact, LogFactKind};
use wavetank::import::{LogPropertyVerdict, StreamingLogImporter, final_states, judge, merge_files};
use wavetank::raft::RoleName;
use wavetank::sim::{Seed, World, chaos};
use wavetank::timeline::{Recording, Run};

/// The duration of each run, in microseconds.
const LENGTH_US: u64 = 1_500_000;

/// Who led and who voted in which term, by the numbers of servers.
#[derive(Debug, Default)]
struct ObservedElections {
    /// Term and leader.
    leaders: BTreeSet<(u64, String)>,
    /// The leaders that had all writes on disk at some moment. Only those must appear in etcd's trace.
    settled: BTreeSet<(u64, String)>,
    /// Term, voter and candidate.
    votes: BTreeSet<(u64, String, String)>,
}

impl ReplayListener for ObservedElections {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, ReplayedEvent { world, .. }: ReplayedEvent) -> io::Result<()> {
        for server in world.servers() {
            let (summary, id) = (server.summary(), server.node.id().number().to_string());
            if summary.up && summary.role == RoleName::Leader {
                self.leaders.insert((summary.term.0, id.clone()));
                if server.disk.queue.is_empty() {
                    self.settled.insert((summary.term.0, id.clone()));
                }
            }
            // Nobody learns of a vote that is not on disk.
            let hard = &server.disk.durable.hard;
            if let Some(candidate) = hard.voted_for {
                self.votes.insert((hard.term.0, id, candidate.number().to_string()));
            }
        }
        Ok(())
    }
}

/// Compares an imported log with the leaders and votes of the original run.
fn compare(cluster_log: &ImportedClusterLog, was: &ObservedElections, seed: u64) {
    let id = |server: u32| cluster_log.servers[server as usize].id.clone();
    let leaders = cluster_log.leaders().into_iter().map(|(term, leader)| (term, id(leader.server))).collect();
    assert!(
        was.settled.is_subset(&leaders) && leaders.is_subset(&was.leaders),
        "seed {seed}: {leaders:?}, {was:?}"
    );
    let vote = |fact: &LogFact| match fact.what {
        LogFactKind::Vote { term, candidate, .. } => Some((term, id(fact.server), id(candidate))),
        _ => None,
    };
    assert_eq!(cluster_log.facts.iter().filter_map(vote).collect::<BTreeSet<_>>(), was.votes, "seed {seed}");
}

#[test]
fn a_run_that_is_read_again_is_the_same() {
    let runs = if std::env::var_os("WAVETANK_LONG").is_some() { 1000 } else { 40 };
    let (mut compared, mut led) = (0, 0);
    for seed in 0..runs {
        let (setup, actions) = chaos::plan(Seed(seed), 0, LENGTH_US);
        let mut run = Run::new(&setup).unwrap();
        run.keep_events(0);
        for (at_us, action) in actions {
            run.run_until(at_us);
            // A refused action is an event too.
            let _ = run.act(action);
        }
        let mut text = Vec::new();
        let was = {
            let mut listeners = (ObservedElections::default(), ExportFormat::Etcd.writer(&mut text, &|_| ()));
            replay_into(&run.recording(), &mut listeners).unwrap();
            listeners.0
        };
        let mut reader = StreamingLogImporter::new("run.ndjson");
        reader.take(&text).unwrap();
        let cluster_log = merge_files(vec![reader.finish().unwrap()]).remove(0);
        let violated = judge(&cluster_log)
            .into_iter()
            .find(|judgement| judgement.verdict == LogPropertyVerdict::Violated);
        assert!(violated.is_none(), "seed {seed}: {violated:?}");
        compare(&cluster_log, &was, seed);
        for state in final_states(&cluster_log) {
            let named = &cluster_log.servers[state.server as usize];
            let Some(server) =
                run.world().servers().iter().find(|it| it.node.id().number().to_string() == named.id)
            else {
                panic!("seed {seed}: who is {named:?}?")
            };
            let summary = server.summary();
            // A server that is down or has pending writes has a final state that was not exported.
            if !summary.up || !server.disk.queue.is_empty() {
                continue;
            }
            let leads = state.role == Some(ImportedRole::Leader);
            assert_eq!(
                (state.term, state.last.unwrap_or(0), leads),
                (summary.term.0, summary.last_index.0, summary.role == RoleName::Leader),
                "seed {seed}, {}",
                server.node.id()
            );
            // etcd's followers keep commitIndex across a restart, and ignore leaderCommit in a request that
            // begins before it.
            let commit = state.commit.unwrap_or(0);
            assert!(commit <= run.checker().committed().0, "seed {seed}: {state:?}");
            assert!(!leads || commit >= summary.commit.0, "seed {seed}: {state:?}");
            let vote = state.vote.map(|vote| cluster_log.servers[vote as usize].id.clone());
            assert_eq!(vote, summary.voted_for.map(|id| id.number().to_string()), "seed {seed}: {state:?}");
            compared += 1;
            led += u64::from(leads);
        }
    }
    assert!(compared > runs && led > runs / 4, "{compared} servers were compared, {led} of them lead");
}

#[test]
fn a_log_for_shiviz_that_is_read_again_has_every_event_after_its_causes() {
    for seed in 0..10 {
        let (setup, actions) = chaos::plan(Seed(seed), 0, LENGTH_US);
        let mut run = Run::new(&setup).unwrap();
        for (at_us, action) in actions {
            run.run_until(at_us);
            let _ = run.act(action);
        }
        let mut text = Vec::new();
        replay_into(&run.recording(), &mut ExportFormat::Shiviz.writer(&mut text, &|_| ())).unwrap();
        let mut reader = StreamingLogImporter::new("run.log");
        reader.take(&text).unwrap();
        let cluster_log = merge_files(vec![reader.finish().unwrap()]).remove(0);
        // The log has two header lines, then two lines for each event.
        assert_eq!(
            cluster_log.facts.len(),
            (String::from_utf8(text).unwrap().lines().count() - 2) / 2,
            "seed {seed}"
        );
        let mut seen = BTreeMap::new();
        for fact in &cluster_log.facts {
            let LogFactKind::Event { clock, .. } = &fact.what else { panic!("seed {seed}: {fact:?}") };
            *seen.entry(fact.server).or_insert(0) += 1;
            for (server, events) in clock {
                let known = seen.get(server).copied().unwrap_or(0);
                assert!(
                    known >= *events && (*server != fact.server || known == *events),
                    "seed {seed}: {fact:?}"
                );
            }
        }
    }
}

#[test]
fn events_for_shiviz_are_read_before_after_and_beside_their_clocks() {
    let describe = |text: &str| {
        let mut reader = StreamingLogImporter::new("any.log");
        reader.take(text.as_bytes()).unwrap();
        let cluster_log = merge_files(vec![reader.finish().unwrap()]).remove(0);
        let event = |fact: &LogFact| match &fact.what {
            LogFactKind::Event { text, .. } => {
                (cluster_log.servers[fact.server as usize].id.clone(), text.to_string())
            }
            other => panic!("{other:?}"),
        };
        cluster_log.facts.iter().map(event).collect::<Vec<_>>()
    };
    let expected = [("a".to_string(), "sends".to_string()), ("b".into(), "receives".into())];
    let logs = [
        "a {\"a\":1}\nsends\nb {\"a\":1,\"b\":1}\nreceives\n",
        "sends\na {\"a\":1}\nreceives\nb {\"a\":1,\"b\":1}\n",
        "a {\"a\":1} sends\nb {\"a\":1,\"b\":1} receives\n",
    ];
    for log in logs {
        assert_eq!(describe(log), expected, "{log}");
    }
}
