//! Experiments with sites, single links and single disks, against formulas.

use super::measure::{measure, parse, replay};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use wavetank::explore::measure::{Experiment, ExperimentResults, TrialMetric};
use wavetank::learn::page_address::{PageAddress, experiment_address};
use wavetank::raft::{Rule, Rules, ServerId, Unobserved};
use wavetank::sim::sites::SiteLayout;
use wavetank::sim::{Action, Endpoint, RequestOutcome, Setup, World};

/// Two or three sites, with fixed round trips in milliseconds.
struct RandomLayout {
    site_of: Vec<usize>,
    round_trips: [u32; 3],
}

impl RandomLayout {
    fn new(rng: &mut Xoshiro256PlusPlus) -> RandomLayout {
        let sites = 0..rng.random_range(2..=3);
        let site_of = sites.flat_map(|site| vec![site; rng.random_range(1..=3)]).collect();
        RandomLayout { site_of, round_trips: [(); 3].map(|()| rng.random_range(4..=150)) }
    }

    fn letter(&self, server: usize) -> char {
        ['A', 'B', 'C'][self.site_of[server]]
    }

    fn words(&self) -> String {
        let letters: String = (0..self.site_of.len()).map(|server| self.letter(server)).collect();
        let [ab, ac, bc] = self.round_trips;
        format!("sites={letters} rtt={ab}/{ac}/{bc} latency=1")
    }

    fn round_trip(&self, one: usize, other: usize) -> u32 {
        match (self.site_of[one], self.site_of[other]) {
            _ if one == other => 0,
            (a, b) if a == b => 2,
            (a, b) => self.round_trips[a + b - 1],
        }
    }
}

fn first_world(experiment: Experiment) -> World {
    replay(&ExperimentResults::new(experiment).replay(0, 0).unwrap()).1.world().clone()
}

#[test]
fn a_commit_waits_for_the_leaders_nearest_majority_in_200_layouts() {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(1);
    for case in 0..200 {
        let layout = RandomLayout::new(&mut rng);
        let servers = layout.site_of.len();
        let leader = rng.random_range(0..servers);
        let [slow, far] = [(); 2].map(|()| (leader + rng.random_range(1..servers)) % servers);
        let [disk, slow_disk, far_link, client] = [5, 80, 90, 30].map(|most| rng.random_range(0..=most));

        let mut stored = Vec::from_iter((0..servers).map(|server| {
            let round_trip = if server == far { 2 * far_link } else { layout.round_trip(leader, server) };
            round_trip + if server == slow { slow_disk } else { disk }
        }));
        stored.sort_unstable();
        let expected_us = 1000 * (2 * client + stored[servers / 2]);

        let [leader, slow, far] = [leader, slow, far].map(|server| server + 1);
        let words = format!(
            "commit {} leader=S{leader} fsync={disk} disk.S{slow}={slow_disk} latency.S{far}-S{leader}={far_link} \
             clientLatency={client} trials=3 seed={case} {}",
            layout.words(),
            ["timeout=500", "preset=etcd heartbeat=20"][case % 2]
        );
        assert_eq!(measure(&words).curves()[0].values(), [Some(expected_us); 3], "{words}");
    }
}

#[test]
fn after_a_site_is_lost_writes_resume_exactly_if_a_connected_majority_runs() {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(2);
    let mut resumed = 0;
    for case in 0..200 {
        let layout = RandomLayout::new(&mut rng);
        let servers = layout.site_of.len();
        let [leader, site] = [(); 2].map(|()| layout.letter(rng.random_range(0..servers)));
        let inside = (0..servers).filter(|server| layout.letter(*server) == site).count();
        let fault = ["crashSite", "cutSite"][case % 2];
        // Clients cross every cut, so a majority may also be in the site that is cut off.
        let has_majority = 2 * inside < servers || fault == "cutSite" && 2 * inside > servers;

        let words = format!(
            "availability {} leader={leader} fault={fault} site={site} timeout=500 within=2s every=2s for=60s \
             duration=10s seed={case}",
            layout.words()
        );
        let (events, _) = replay(&ExperimentResults::new(parse(&words)).replay(0, 0).unwrap());
        let mut writes = events.iter().filter_map(|event| event.finished.as_ref());
        let has_resumed =
            writes.any(|it| it.called_us > 2_000_000 && matches!(it.outcome, RequestOutcome::Done(_)));
        assert_eq!(has_resumed, has_majority, "{words}");
        resumed += usize::from(has_resumed);
    }
    assert!((20..180).contains(&resumed), "{resumed}");
}

#[test]
fn a_lost_site_returns_after_its_time() {
    for fault in ["crashSite", "cutSite"] {
        let results =
            measure(&format!("availability sites=2+2 fault={fault} backtrack=hints vary=for=2s,5s trials=3"));
        let [returns, stays] = [0, 1].map(|curve| results.curves()[curve].distribution().mean().unwrap());
        assert!(
            (550_000..800_000).contains(&returns) && (200_000..=250_000).contains(&stays),
            "{returns} {stays}"
        );
    }
}

#[test]
fn commit_times_are_compared_by_the_leaders_site() {
    let times = |words: &str| {
        let results = measure(&format!("commit sites=3 fsync=0 clientLatency=0 trials=1 {words}"));
        Vec::from_iter(results.curves().iter().map(|curve| curve.values()[0].unwrap() / 1000))
    };
    assert_eq!(times("vary=leader=A,B,C"), [60, 60, 80]);
    assert_eq!(times("vary=down=A,B,C"), [140, 80, 60]);
}

#[test]
fn the_last_heartbeat_before_a_failover_travels_over_the_sites_links() {
    let values = |words| measure(words).curves()[0].values().to_vec();
    assert_eq!(
        values("failover sites=1+1+1 rtt=80 trials=30"),
        values("failover sites=1+1+1 rtt=80 latency=99 trials=30")
    );

    let world = first_world(parse("failover sites=2+2+1 down=B timeout=500"));
    assert_eq!(
        Vec::from_iter(world.servers().iter().map(|server| server.up)),
        [true, true, false, false, true]
    );
    assert_eq!(world.sites().cloned(), SiteLayout::parse("2+2+1", None, 5).ok());
}

#[test]
fn a_cluster_becomes_an_experiment_with_the_same_options_links_and_disks() {
    let describe = |world: &World| {
        let ends = Vec::from_iter(world.ids().map(Endpoint::Server));
        let links = ends.iter().flat_map(|from| ends.iter().map(|to| world.network().link(*from, *to)));
        (
            world.options().clone(),
            Vec::from_iter(links),
            Vec::from_iter(world.servers().iter().map(|it| it.disk.fsync)),
        )
    };
    for (words, metric, settings) in [
        ("servers=3 preset=etcd", TrialMetric::Failover, 1),
        ("servers=2 heartbeat=50", TrialMetric::Commit, 1),
        ("sites=AABBCA latency=10-15 loss=1 disk.S4=100 timeout=900", TrialMetric::Commit, 3),
        ("latency.S1-S4=30-40 loss.S3>S2=50", TrialMetric::Failover, 1),
    ] {
        let world = first_world(parse(&format!("commit {words}")));
        let address = experiment_address(&Experiment::from_world(&world).unwrap().text());
        let experiment = Experiment::parse(&PageAddress::parse(&address).experiment().unwrap()).unwrap();
        assert_eq!((experiment.metric(), experiment.settings().len()), (metric, settings), "{address}");
        assert_eq!(describe(&first_world(experiment)), describe(&world), "{address}");
    }
}

#[test]
fn only_voters_are_measured_and_only_with_all_rules() {
    let mut world = World::new(&Setup::new(3, 1));
    world.act(&Action::Boot { server: ServerId::new(4).unwrap() }, &mut Unobserved).unwrap();
    assert_eq!(first_world(Experiment::from_world(&world).unwrap()).servers().len(), 3);

    world.act(&Action::SetRules { off: Rules::without(&[Rule::OneVotePerTerm]) }, &mut Unobserved).unwrap();
    assert!(Experiment::from_world(&world).unwrap_err().to_string().contains("rules"));
}

#[test]
fn the_servers_that_are_down_are_named_only_where_servers_differ() {
    let conditions = measure("commit sites=3 vary=down=0,1,2 trials=1").conditions();
    assert!(conditions.contains("at first · 1 down means S2 · 2 down means S2 and S3 · "), "{conditions}");
    assert!(!measure("commit down=2 trials=1").conditions().contains("S2"));
}

#[test]
fn a_count_of_down_servers_with_several_meanings_names_their_settings() {
    let conditions = measure("commit sites=3 down=1 vary=leader=A,B trials=1").conditions();
    assert!(
        conditions.contains("1 down means S2 with site A leading · 1 down means S1 with site B leading"),
        "{conditions}"
    );
    let conditions = measure("commit sites=3 down=1 vary=fsync=1,2 trials=1").conditions();
    assert!(conditions.contains("at first · 1 down means S2 · 1 trial"), "{conditions}");
}
