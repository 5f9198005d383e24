//! Checks that every laboratory lesson can be solved with a learner's commands, in the fewest moves that
//! `static/lessons/experiments.json` states. `cargo xtask pars` writes that file.
//!
//! Proven minimums are searched for each time. For the others, `tests/data/experiments` has the shortest known
//! solution. If you find a shorter one, put it there.

use std::collections::BTreeMap;
use std::fs;
use wavetank::explore::rule_pair_interactions::{PROPERTIES, RULES};
use wavetank::explore::{SearchBounds, SearchConfig, search};
use wavetank::learn::broken_rules;
use wavetank::learn::lesson::{FewestMoves, Lesson, LessonScript, commands, experiment, parse, shorten};
use wavetank::raft::Rule;
use wavetank::timeline::Recording;

/// The most distinct states that are searched for one experiment.
const STATES_MAX: u64 = 3_000_000;

fn path(name: &str) -> String {
    format!("{}/{name}", env!("CARGO_MANIFEST_DIR"))
}

struct MissingRuleLessonCase {
    name: String,
    lesson: Lesson,
    /// The recording that shows the violation, as commands.
    retold: Vec<String>,
    /// Whether the exhaustive search applies.
    searchable: bool,
}

impl MissingRuleLessonCase {
    fn of(row: &broken_rules::BrokenRuleDemo) -> Option<MissingRuleLessonCase> {
        let (name, property) = (row.name(), row.falls?);
        let text = fs::read_to_string(path(&format!("static/broken/{name}.json"))).unwrap();
        let recording = Recording::from_json(&text).unwrap();
        let lesson = experiment(&recording, &[row.rule], property, None, None);
        let mut run = lesson.opening(0).unwrap();
        // The timed world remembers logs that are gone, so it sees this violation sooner than the search does.
        let sooner = row.rule == Rule::NewTailReplacesSuffix;
        let known = RULES.contains(&row.rule) && PROPERTIES.contains(&property) && row.besides.is_empty();
        let searchable = known && !sooner && run.world().is_manual();
        Some(MissingRuleLessonCase { name, retold: commands(&mut run, &recording), lesson, searchable })
    }

    fn solution_path(&self) -> String {
        path(&format!("tests/data/experiments/{}.txt", self.name))
    }

    fn solution(&self) -> Vec<String> {
        let kept = fs::read_to_string(self.solution_path());
        kept.map_or_else(|_| self.retold.clone(), |text| text.lines().map(String::from).collect())
    }

    /// Finds the fewest moves, and saves the solution if it is not proven minimal.
    fn renew(&self) -> Option<FewestMoves> {
        if let Some(moves) = self.searchable.then(|| fewest(&self.lesson)).flatten() {
            return Some(FewestMoves { gestures: moves, proven: true });
        }
        let lines = self.solution();
        let (par, script) = shorten(&self.lesson.task(0).unwrap(), &LessonScript::read(&lines).unwrap())?;
        let text: String = script.moves.iter().map(|one| format!("{}\n", one.text)).collect();
        fs::write(self.solution_path(), text).unwrap();
        Some(par)
    }
}

/// Returns the fewest moves that solve an experiment, if the search finds a solution.
fn fewest(lesson: &Lesson) -> Option<u32> {
    let (_, config) = lesson.solution_search().unwrap();
    // Some experiments begin with long logs.
    let nodes = || config.from.servers.iter().map(|server| &server.node);
    let (term, last) =
        (nodes().map(|node| node.term().0).max(), nodes().map(|node| node.log().last_index().0).max());
    let bounds = SearchBounds {
        term_max: config.bounds.term_max.max(term.unwrap() + 2),
        log_max: config.bounds.log_max.max(last.unwrap() + 2),
        ..config.bounds
    };
    let config = SearchConfig { bounds, states_max: STATES_MAX, steps_max: 1000, ..config };
    search(&config, |_| true).run.map(|run| run.len() as u32)
}

#[test]
fn every_experiment_can_be_solved_and_has_its_fewest_moves() {
    let path = path("static/lessons/experiments.json");
    let experiments: Vec<MissingRuleLessonCase> =
        broken_rules::TABLE.iter().filter_map(MissingRuleLessonCase::of).collect();
    if std::env::var("WAVETANK_GOLDEN").is_ok_and(|value| value == "write") {
        let line = |one: &MissingRuleLessonCase| Some(format!("\"{}.json\": \"{}\"", one.name, one.renew()?));
        let lines: Vec<String> = experiments.iter().filter_map(line).collect();
        fs::write(&path, format!("{{\n{}\n}}\n", lines.join(",\n"))).unwrap();
    }
    let pars: BTreeMap<String, String> = serde_json::from_str(&fs::read_to_string(&path).unwrap()).unwrap();
    for one @ MissingRuleLessonCase { name, lesson, .. } in &experiments {
        let played = lesson.task(0).unwrap().play(&LessonScript::read(&one.solution()).unwrap());
        let played = played.unwrap_or_else(|| panic!("{name} is not solved by {:?}", one.solution()));
        let FewestMoves { gestures: moves, proven } = pars[&format!("{name}.json")].parse().unwrap();
        if proven {
            assert_eq!(fewest(lesson), Some(moves), "{name}");
            assert!(moves <= played, "{name}");
        } else {
            assert_eq!(moves, played, "{name}");
        }
    }
}

#[test]
fn shortening_removes_a_detour_together_with_the_commands_that_depend_on_it() {
    let text = "# Elect\nminutes: 1\npar: 5 or fewer\n\nElect S1.\n\n```start\nservers 3\nmanual\n```\n\
                goal: S1 leads :: role(S1) = leader\n```solution\n\
                kill S2\ncut S1 S3\ntimeout S1\nrestart S2\nexchange S1 S2\npropose S1 x=1\n```\n";
    let lesson = parse(text).unwrap();
    let (task, solution) = (lesson.task(0).unwrap(), &lesson.steps[0].solutions[0]);
    assert_eq!(task.play(solution), Some(5));
    let (par, short) = shorten(&task, solution).unwrap();
    assert_eq!((par.to_string().as_str(), short.moves.len()), ("2 or fewer", 2));
    assert_eq!(shorten(&task, &LessonScript::default()), None);
}

#[test]
fn a_run_does_not_count_if_the_missing_rule_would_not_have_prevented_it() {
    let experiment =
        broken_rules::of(Rule::TransferWaitsForCatchUp).find_map(MissingRuleLessonCase::of).unwrap();
    let play = |last: &str| {
        let lines = ["cut S1 S3", "propose S1 x=1", "propose S1 x=2", "wait 90ms", "heal", last, "wait 20ms"];
        experiment.lesson.task(0).unwrap().play(&LessonScript::read(&lines.map(String::from)).unwrap())
    };
    assert_eq!((play("transfer S3"), play("timeout S3")), (Some(4), None));
}
