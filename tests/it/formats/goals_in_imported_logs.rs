//! Goals in the files of real systems: where they first hold, and what the files cannot decide.

use wavetank::import::{
    ClusterLogView, ImportedClusterLog, StreamingLogImporter, find_goal, judge, merge_files,
};

const OVSDB: [&str; 3] = ["ovsdb/replaced/a.db", "ovsdb/replaced/b.db", "ovsdb/replaced/c.db"];

fn import_cluster(paths: &[&str]) -> ImportedClusterLog {
    let read = |path: &&str| {
        let mut reader = StreamingLogImporter::new(path.rsplit('/').next().unwrap());
        reader
            .take(
                &std::fs::read(format!("{}/tests/data/foreign/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap(),
            )
            .unwrap();
        reader.finish().unwrap()
    };
    merge_files(paths.iter().map(read).collect()).remove(0)
}

/// Checks a table of goals. Each line expects a source location, `never`, or `?` with the unknown variables.
fn check(paths: &[&str], table: &str) {
    let cluster_log = import_cluster(paths);
    for (goal, expected) in table.lines().filter_map(|line| line.split_once(" | ")) {
        let sought = find_goal(&cluster_log, &judge(&cluster_log), &goal.parse().unwrap()).unwrap();
        let seen = match sought.fact {
            Some(fact) => cluster_log.place(&cluster_log.facts[fact]).to_string(),
            None if sought.undecided == 0 => "never".into(),
            None => format!("? {}", sought.missing.join(" ")),
        };
        assert_eq!(seen, expected, "{goal}");
    }
}

#[test]
fn a_goal_is_found_at_the_record_that_makes_it_true() {
    let table = "
        leaders >= 1                                   | a.db, line 6
        leaderOf(2) = S2                               | b.db, line 28
        any a, b: vote(a) = b                          | c.db, line 26
        count(s: vote(s) = S1 and term(s) = 3) >= majority | c.db, line 40
        voter(S1, S3)                                  | a.db, line 16
        committed(9 of term 3 in term 3)               | a.db, line 44
        lost(9 of term 2)                              | b.db, line 44
        log(S2) = 111111222                            | b.db, line 38
        agree(S1, S2) = 10                             | b.db, line 46
        lastTerm(S1) - termAt(S1, 2) = 2               | a.db, line 42
        once(role(S2) = leader) and role(S1) = leader  | a.db, line 40
        committed(9 of term 2)                         | never
        violated(OneVote)                              | never";
    check(&OVSDB, table);
}

#[test]
fn what_is_unknown_matters_only_where_the_rest_does_not_decide() {
    let table = "
        applied(S1) > 0                   | ? applied
        not applied(S1) > 0               | ? applied
        value(S1, x) >= 0                 | ? value
        result = none or 5 != read(S1)    | ? read result
        not once(canWin(S1))              | ? canWin once
        canWin(S1) or term(S1) = 3        | a.db, line 38
        canWin(S1) implies term(S1) = 3   | a.db, line 38
        canWin(S1) and committed(99)      | never
        leaders > servers                 | never
        violated(Liveness)                | ? violated";
    check(&OVSDB, table);
    check(&["etcd-3.5.1/replaced/n1.log.gz"], "not committed(1) | ? committed\nlog(S1) = empty | ? log");
}

#[test]
fn a_leader_that_was_killed_is_not_taken_for_a_second_one() {
    check(&OVSDB, "leaders >= 2 | ? leaders\nnot up(S2) | ? up");
    check(&["mit-6.5840/crashes.html"], "all s: not up(s) | crashes.html, annotation 6");
}

#[test]
fn a_view_has_a_step_where_the_goal_holds() {
    for goal in ["leaders >= 2", "violated(ElectionSafety)"] {
        let view = ClusterLogView::with_goal(
            &import_cluster(&["tla/two-leaders.itf.json"]),
            Some(&goal.parse().unwrap()),
        );
        let step = &view.steps[view.goal.unwrap().step.unwrap()];
        assert_eq!(step.sentence, format!("The goal holds: {goal}"));
        assert_eq!(step.place, view.steps.iter().rfind(|step| step.violates).unwrap().place);
    }
}
