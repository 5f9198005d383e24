//! Random scripts under all presets: rounds end, keep to their servers, and agree with an independent count.

use rand::rngs::Xoshiro256PlusPlus as Random;
use rand::{RngExt, SeedableRng};
use wavetank::console::{ConsoleOutput, ConsoleShell};
use wavetank::raft::{Index, Node, ServerId, ServerSet, Term};
use wavetank::sim::options::presets::{list_names, preset};
use wavetank::sim::{Endpoint, Setup, World};
use wavetank::timeline::Run;

/// What the scripts have reached, so that the test cannot pass on nothing.
#[derive(Debug, Default)]
struct Counts {
    won: u32,
    lost: u32,
    copied: u32,
    limited: u32,
}

fn node(world: &World, id: ServerId) -> &Node {
    &world.server(id).unwrap().node
}

fn log_end(world: &World, id: ServerId) -> (Term, Index) {
    (node(world, id).log().last_term(), node(world, id).log().last_index())
}

fn talks(world: &World, one: ServerId, other: ServerId) -> bool {
    let is_cut = |from, to| world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to));
    world.server(other).unwrap().is_active() && !is_cut(one, other) && !is_cut(other, one)
}

/// Counts the votes from the logs and links alone.
fn would_win(world: &World, candidate: ServerId, voters: ServerSet) -> bool {
    let options = world.options();
    let votes = |id: &ServerId| {
        let keeps_lead = node(world, *id).is_leader()
            && (options.raft.pre_vote || options.raft.stickiness || options.raft.lease);
        talks(world, candidate, *id) && log_end(world, *id) <= log_end(world, candidate) && !keeps_lead
    };
    let count = 1 + voters.iter().filter(votes).count();
    let all = world.servers().len();
    if node(world, candidate).needs_every_vote() { count == all } else { 2 * count > all }
}

/// Returns the answer, or `None` if the line is impossible.
fn execute(run: &mut Run, line: &str, script: &mut Vec<String>) -> Option<String> {
    script.push(line.into());
    let answer = ConsoleShell::new().execute(line, run);
    (!matches!(answer[0], ConsoleOutput::Error(_))).then(|| format!("{answer:?}"))
}

fn check_round(before: &World, run: &Run, named: ServerSet, answer: &str, script: &[String]) {
    let events = run.world().events() - before.events();
    assert!(events < 2000, "a follower is asked without end: {answer}: {script:#?}");
    for id in before.ids().filter(|id| !named.contains(*id)) {
        let [old, new] = [before, run.world()].map(|world| {
            let node = node(world, id);
            (node.term(), node.voted_for(), node.role().name(), node.commit(), log_end(world, id))
        });
        assert_eq!(old, new, "{id}: {script:#?}");
    }
}

fn play(seed: u64, name: &str, counts: &mut Counts) {
    let random = &mut Random::seed_from_u64(seed);
    let size = random.random_range(2..=7);
    let mut setup = Setup::new(size, seed);
    setup.options = preset(name, &setup.options).unwrap();
    if name == "paper" && random.random_ratio(1, 2) {
        setup.options = setup.options.restricted_to_paper();
    }
    let mut run = Run::new(&setup).unwrap();
    let script = &mut vec![format!("--preset {name} --servers {size} --seed {seed}")];
    let options = ["maxEntries 1", "window 2", "snapshotChunk 16", "noop on", "silentRefusal on"];
    for option in options.into_iter().filter(|_| random.random_ratio(1, 5)) {
        execute(&mut run, &format!("option {option}"), script);
    }
    run.run_until(random.random_range(0..2) * 3_000_000);
    execute(&mut run, "manual", script);

    for step in 0..40 {
        let one = ServerId::new(random.random_range(1..=size)).unwrap();
        let other = ServerId::new(one.number() % size + 1).unwrap();
        let before = run.world().clone();
        let leaders = before.leaders();
        let leader =
            leaders.get(random.random_range(0..2)).or(leaders.first()).map_or(one, |it| it.node.id());
        let mut choose = |actor: ServerId| -> ServerSet {
            let sure = ServerId::new(actor.number() % size + 1).unwrap();
            before.ids().filter(|id| *id != actor && (*id == sure || random.random_ratio(2, 3))).collect()
        };
        let (voters, followers) = (choose(one), choose(leader));
        let list = |servers: ServerSet| Vec::from_iter(servers.iter().map(|id| id.to_string())).join(" ");

        match random.random_range(0..12) {
            0..3 => {
                let Some(answer) = execute(&mut run, &format!("elect {one} by {}", list(voters)), script)
                else {
                    continue;
                };
                check_round(&before, &run, voters.iter().chain([one]).collect(), &answer, script);
                let has_won = node(run.world(), one).is_leader();
                assert_eq!(has_won, would_win(&before, one, voters), "{answer}: {script:#?}");
                assert_eq!(has_won, !answer.contains("not elected"), "{answer}");
                *(if has_won { &mut counts.won } else { &mut counts.lost }) += 1;
            }
            3..6 => {
                let last = log_end(&before, leader).1.0;
                let up_to = if random.random_ratio(1, 3) { random.random_range(0..=last) } else { last };
                let tail = if random.random_ratio(1, 5) { " unanswered" } else { "" };
                let line = format!("replicate {leader} to {} up to {up_to}{tail}", list(followers));
                let Some(answer) = execute(&mut run, &line, script) else { continue };
                check_round(&before, &run, followers.iter().chain([leader]).collect(), &answer, script);
                assert_eq!(run.world().options(), before.options(), "{script:#?}");

                let term = node(&before, leader).term();
                let leads = node(run.world(), leader).is_leader();
                for id in followers.iter().filter(|id| leads && talks(&before, leader, *id)) {
                    let (old, new) = (log_end(&before, id).1.0, log_end(run.world(), id).1.0);
                    let terms = [leader, id].map(|id| node(run.world(), id).log().term_at(Index(up_to)));
                    let matches = new >= up_to && (terms[0] == terms[1] || terms.contains(&None));
                    assert!(matches || node(&before, id).term() > term, "{id}: {answer}: {script:#?}");
                    assert!(new <= old.max(up_to), "{id} has got too much: {script:#?}");
                    counts.copied += u32::from(new > old);
                    counts.limited += u32::from(new > old && up_to < last);
                }
            }
            6..9 => _ = execute(&mut run, &format!("propose {leader} x = {step}"), script),
            _ => {
                let faults = [
                    format!("kill {one}"),
                    format!("restart {one}"),
                    format!("restart {other}"),
                    format!("cut {one} {other}"),
                    format!("timeout {one}"),
                    format!("snapshot {leader}"),
                    format!("deliver {one} {leader} reply"),
                    "heal".into(),
                    "drop all".into(),
                ];
                execute(&mut run, &faults[random.random_range(..faults.len())], script);
            }
        }
    }
    assert_eq!(run.violations(), [], "{script:#?}");
    assert_eq!(Run::replay(&run.recording()).unwrap().digest(), run.digest(), "{script:#?}");
}

#[test]
fn rounds_keep_their_promises_under_all_presets() {
    let scripts = if std::env::var_os("WAVETANK_LONG").is_some() { 1000 } else { 100 };
    let mut counts = Counts::default();
    for (seed, name) in (0..scripts).zip(Vec::from_iter(list_names()).into_iter().cycle()) {
        play(seed, name, &mut counts);
    }
    let Counts { won, lost, copied, limited } = counts;
    assert!(won > 100 && lost > 100 && copied > 100 && limited > 10, "{counts:?}");
}
