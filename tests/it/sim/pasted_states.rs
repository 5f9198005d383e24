//! Text around a pasted state never changes it, and every line is accounted for.

use rand::rngs::Xoshiro256PlusPlus;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use wavetank::explore::exam_questions::AnswerSheet;
use wavetank::sim::notation::{self, ClusterStatePattern, LineSkipReason};

/// Headings, footers and questions, one on each line. `{n}` stands for a digit.
const AROUND: &str = include_str!("../../data/tables/around_states.txt");
const TEXTS: usize = 2000;

/// The servers' names, from the first to the fifth.
const NAMES: [[&str; 5]; 8] = [
    ["S1", "S2", "S3", "S4", "S5"],
    ["Server 1", "Server 2", "Server 3", "Server 4", "Server 5"],
    ["Node A", "Node B", "Node C", "Node D", "Node E"],
    ["A", "B", "C", "D", "E"],
    ["(a)", "(b)", "(c)", "(d)", "(e)"],
    ["n0", "n1", "n2", "n3", "n4"],
    ["Alpha", "Beta", "Gamma", "Delta", "Epsilon"],
    ["节点1", "节点2", "节点3", "节点4", "节点5"],
];

/// A way to write a state. In `entry`, `T` stands for the term and `I` for the index.
struct StateSpelling {
    header: &'static str,
    row: &'static str,
    entry: &'static str,
    between: &'static str,
}

const fn spelling(
    header: &'static str,
    row: &'static str,
    entry: &'static str,
    between: &'static str,
) -> StateSpelling {
    StateSpelling { header, row, entry, between }
}

const SPELLINGS: [StateSpelling; 12] = [
    spelling("", "NAME: LOG", "T", " "),
    spelling("", "NAME LOG", "T", " "),
    spelling("", "NAME: LOG", "T", ""),
    spelling("", "- NAME = [LOG]", "T", ", "),
    spelling("", "NAME：LOG", "T", "，"),
    spelling("", "NAME: LOG", "tT", " "),
    spelling("", "NAME: LOG", "<T,I,x=7>", " "),
    spelling("", "NAME:\n  log: [LOG]", "T", ", "),
    spelling("index: 1 2 3 4 5\n", "NAME: LOG", "T", " "),
    spelling("Server,1,2,3,4,5\n", "NAME,LOG", "T", ","),
    spelling("\t1\t2\t3\t4\t5\n", "NAME\tLOG", "T", "\t"),
    spelling("| Server | Log |\n|---|---|\n", "| NAME | LOG |", "T", " "),
];

fn generate_logs(dice: &mut Xoshiro256PlusPlus) -> Vec<Vec<u64>> {
    let mut logs = Vec::new();
    for _ in 0..dice.random_range(3..=5) {
        // A log that begins with 1 1 leaves no doubt which number of a pair is the index.
        let mut log = vec![1, 1];
        for _ in 0..dice.random_range(0..=3) {
            log.push(log[log.len() - 1] + dice.random_range(0..=2));
        }
        logs.push(log);
    }
    logs
}

fn write_state(logs: &[Vec<u64>], names: &[&str], spelling: &StateSpelling) -> String {
    let entry = |(index, term): (u64, &u64)| {
        spelling.entry.replace('T', &term.to_string()).replace('I', &index.to_string())
    };
    let row = |(log, name): (&Vec<u64>, &&str)| {
        let entries: Vec<String> = (1..).zip(log).map(entry).collect();
        spelling.row.replace("LOG", &entries.join(spelling.between)).replace("NAME", name)
    };
    format!("{}{}", spelling.header, logs.iter().zip(names).map(row).collect::<Vec<_>>().join("\n"))
}

/// Up to three lines, some of them blank.
fn generate_margin(dice: &mut Xoshiro256PlusPlus) -> Vec<String> {
    let known: Vec<&str> = AROUND.lines().collect();
    let mut lines = Vec::new();
    for _ in 0..dice.random_range(0..=3) {
        let mut line = if dice.random_ratio(1, 3) { "" } else { *known.choose(dice).unwrap() }.to_owned();
        while line.contains("{n}") {
            line = line.replacen("{n}", &dice.random_range(1..=9).to_string(), 1);
        }
        lines.push(line);
    }
    lines
}

#[test]
fn text_around_a_state_is_reported_and_changes_nothing() {
    let mut dice = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut answered = 0;
    let mut misread = Vec::new();
    for _ in 0..TEXTS {
        let logs = generate_logs(&mut dice);
        let (names, spelling) = (NAMES.choose(&mut dice).unwrap(), SPELLINGS.choose(&mut dice).unwrap());
        let state = write_state(&logs, names, spelling);
        if names[0] == "Alpha" && spelling.between.is_empty() {
            // `Alpha: 112` looks just like `Room: 112`.
            assert!(
                ClusterStatePattern::parse(&state).unwrap_err().contains("if it is a heading"),
                "{state}"
            );
            continue;
        }
        let bare = ClusterStatePattern::parse(&state).unwrap_or_else(|why| panic!("{state}\n{why}"));
        let read = bare.filled().into_iter().map(|server| server.entries.iter().map(|term| term.0).collect());
        assert_eq!(read.collect::<Vec<Vec<u64>>>(), logs, "{state}");

        let above = generate_margin(&mut dice);
        let own_lines = above.len() + 1..=above.len() + state.lines().count();
        let text = [above, vec![state], generate_margin(&mut dice)].concat().join("\n");
        let pattern = match ClusterStatePattern::parse(&text) {
            Ok(pattern) => pattern,
            Err(why) => {
                assert!(why.starts_with("line ") && why.contains('‘'), "{text}\n{why}");
                continue;
            }
        };
        answered += 1;

        let given = (1..).zip(text.lines().map(str::trim)).filter(|(_, line)| !line.is_empty());
        let listed = pattern.lines().iter().map(|line| (line.number, line.text.as_str()));
        assert!(given.eq(listed), "{text}\n{:?}", pattern.lines());

        let is_accounted_for = pattern.lines().iter().all(|line| {
            let is_own = own_lines.contains(&line.number);
            let is_noted =
                |note: &_| ToString::to_string(note).starts_with(&format!("Line {}, ", line.number));
            match line.skipped {
                None => is_own,
                Some(LineSkipReason::Decoration) => !line.text.contains(char::is_alphanumeric),
                Some(_) => !is_own && pattern.notes().iter().any(is_noted),
            }
        });
        if pattern.servers != bare.servers || pattern.may_be_part != bare.may_be_part || !is_accounted_for {
            misread.push(text);
        }
    }

    println!("{answered} of {TEXTS} answered");
    assert!(misread.is_empty(), "{}", misread.join("\n=====\n"));
    assert!(answered * 10 >= TEXTS * 9, "{answered} of {TEXTS}");
}

#[test]
fn a_heading_with_a_number_is_skipped_or_asked_about_but_never_counted() {
    let logs = [vec![1, 1, 2], vec![1, 1], vec![1, 1, 3]];
    for heading in ["Round: 1", "Attempt: 12", "Trial = 1", "Room: 112", "Q: 1", "Round 11"] {
        for (names, spelling) in NAMES.iter().flat_map(|names| SPELLINGS.iter().map(move |it| (names, it))) {
            let state = write_state(&logs, names, spelling);
            for text in [format!("{heading}\n{state}"), format!("{state}\n{heading}")] {
                match ClusterStatePattern::parse(&text) {
                    Ok(pattern) => assert_eq!(pattern.filled().len(), logs.len(), "{text}"),
                    Err(why) => assert!(why.starts_with("line "), "{text}\n{why}"),
                }
            }
        }
    }
}

#[test]
fn typed_text_that_no_longer_reads_as_the_stored_start_gives_way_to_it() {
    for typed in ["Question 2\nS1: 1 1\nS2: 1", "Question 2\nS1: 1 1 (then 2)\nS2: 1"] {
        let start = format!("S1:F2 2 / S2:F1 11 / S3:F1 1\n# typed:\n{typed}");
        assert_eq!(ClusterStatePattern::parse(&start).unwrap().filled(), notation::parse(&start).unwrap());
        assert_eq!(notation::start_text_with_terms(&start), start);
    }
}

#[test]
fn last_terms_and_indexes_give_the_elections_of_the_whole_logs_and_no_answer_that_needs_more() {
    let mut dice = Xoshiro256PlusPlus::seed_from_u64(2);
    let sheet = |text: &str| AnswerSheet::within(&ClusterStatePattern::parse(text).unwrap(), 0);
    let mut reached = 0;
    for _ in 0..100 {
        let logs = generate_logs(&mut dice);
        let whole = sheet(&write_state(&logs, &NAMES[0], &SPELLINGS[0]));
        let ends = Vec::from_iter(logs.iter().map(|log| vec![log[log.len() - 1], log.len() as u64]));
        let table = write_state(
            &ends,
            &NAMES[0],
            &spelling("Server  Last term  Last index\n", "NAME  LOG", "T", "  "),
        );

        let answers = sheet(&table);
        assert_eq!(answers.elections, whole.elections, "{table}");
        assert_ne!(answers.can_occur, Some(false), "{table}");
        assert!(
            answers.sections()[2..].iter().all(|it| it.answers == ["Not known, since logs are missing."])
        );
        reached += usize::from(answers.can_occur == Some(true));

        // A run starts from logs that end as the table says, and its sheet is still that of the table.
        let start = notation::start_text_with_terms(&table);
        assert_eq!(sheet(notation::without_typed(&start)).elections, whole.elections, "{start}");
        assert_eq!(sheet(&start), answers);
        assert!(notation::describe_assumed(&start)[0].to_string().contains("made up"));
    }
    assert!(reached > 20, "{reached}");
}

#[test]
fn a_run_says_that_it_takes_an_unknown_log_for_empty() {
    let assumed = |text| notation::describe_assumed(&notation::start_text(text));
    assert!(assumed("S1 1 / S2 1 / S3 *")[0].to_string().starts_with("No log was given for S3."));
    assert_eq!(assumed("S1 1 / S2 1 / S3 -"), []);
}

#[test]
fn no_log_is_offered_if_the_pairs_are_unclear() {
    assert_eq!(list_offered("S1: 1:70 1:71\nS2: 2:73 2:74"), "S1: ? / S2: ?");
}

/// Returns the rows that are offered for a text, which must be refused.
fn list_offered(text: &str) -> String {
    let rows = ClusterStatePattern::read(text).expect_err(text).understood;
    let again = ClusterStatePattern::parse(&rows.join("\n")).unwrap_or_else(|why| panic!("{text}\n{why}"));
    assert_eq!(again.servers.len(), rows.len(), "{text}");
    rows.join(" / ")
}

#[test]
fn every_spelling_of_an_empty_log_is_read_as_the_shorthand_reads_it() {
    let rows = ["", " -", " –", " ∅", " empty", ": -", ":F2 -", ":F2 - v1", " - c0", " 1"];
    for between in [" / ", "; ", " | ", "\n"] {
        for (second, third) in rows.iter().flat_map(|second| rows.map(|third| (second, third))) {
            let text = format!("S1:C2 1{between}S2{second}{between}S3{third}");
            let read = |pattern: ClusterStatePattern| {
                (pattern.filled(), Vec::from_iter(pattern.servers.iter().map(|server| server.vote)))
            };
            let shorthand = read(ClusterStatePattern::parse_shorthand(&text).unwrap());
            assert_eq!(ClusterStatePattern::parse(&text).map(read), Ok(shorthand), "{text}");
        }
    }
}

#[test]
fn a_server_without_a_row_prevents_an_answer_and_is_offered_one() {
    for more in [
        "S3-S5: 1",
        "S3–S5: 1",
        "S3..S5: 1",
        "S3 - S5: 1",
        "S3-5: 1",
        "S3 to S5: 1",
        "S3,4,5: 1",
        "S3/S4/S5: ?",
        "S4 and S5 have empty logs",
        "Nothing ever reached servers 3, 4 and 5.",
        "Can S5 win?",
        "The cluster has five servers.",
        "Cluster size: 5",
    ] {
        assert_eq!(
            list_offered(&format!("S1: 1 2\nS2: 1\n{more}")),
            "S1: 1 2 / S2: 1 / S3: ? / S4: ? / S5: ?"
        );
    }
    for (text, rows) in [
        ("S1: 1 2\nS2: 1 (same for S3)", "S1: 1 2 / S2: 1 / S3: ?"),
        ("S1: 1 2\nS3: 1", "S1: 1 2 / S2: ? / S3: 1"),
        ("S1: 1 2\nS2: 1\nBob: -", "S1: 1 2 / S2: 1 / S3: ?"),
        ("A: 1 2\nB: 1\nC-D: 1", "A: 1 2 / B: 1 / C: ? / D: ?"),
        ("Node A: 1 2\nNode B: 1\nNothing reached node C.", "Node A: 1 2 / Node B: 1 / Node C: ?"),
        ("节点1：1 2\n节点2：1\n节点3的日志为空。", "节点1: 1 2 / 节点2: 1 / 节点3: ?"),
        ("Alpha: 1 2\nBeta: 1 1\nGamma: same as Beta", "Alpha: 1 2 / Beta: 1 1 / Gamma: ?"),
        ("There are three servers.\nAlpha: 1 2\nBeta: 1 1", "Alpha: 1 2 / Beta: 1 1 / third: ?"),
    ] {
        assert_eq!(list_offered(text), rows);
    }
}

#[test]
fn counts_and_indexes_are_not_taken_for_terms() {
    for text in [
        "S1: 3 entries\nS2: 2 entries",
        "S1: 3 commands\nS2: 2 commands",
        "S1 has entries 1-5\nS2 has entries 1-3",
        "S1 has entries 1, 2, 3\nS2 has entries 1, 2",
        "S1: 1-5\nS2: 1-3",
        "S1: at 3\nS2: at 2",
        "| Server | Entries |\n| S1 | 3 |\n| S2 | 2 |",
        "Server currentTerm index\nS1 3 5\nS2 4 2",
    ] {
        assert_eq!(list_offered(text), "S1: ? / S2: ?", "{text}");
    }
    for text in [
        "S1: currentTerm 3, index 5\nS2: currentTerm 4, index 2",
        "S1 (term 3): index 5\nS2 (term 4): index 2",
    ] {
        assert_eq!(list_offered(text), "S1 (term 3): ? / S2 (term 4): ?", "{text}");
    }
}

#[test]
fn words_about_the_state_are_used_or_prevent_an_answer() {
    for more in [
        " and more",
        " (x2)",
        " (snapshot)",
        " (plus one entry of term 3)",
        " (not counting its entry of term 3)",
        " (was leader but is down now)",
        " - and then 3",
        "\nS2 is in a higher term.",
        "\nTwo more servers have that log.",
        "\nS2 also has an entry of term 3.",
        "\nS1 and S2 are down.",
        "\nAll servers are in term 5.",
        "\nThe other two have empty logs.",
        "\nTwo other servers never got anything.",
        "\nSame for the rest.",
        "\nWho can win? Assume that S2 is in term 5.",
        "\nS1和S2已宕机。",
    ] {
        let text = format!("S1: 1 2\nS2: 1 1{more}");
        assert!(list_offered(&text).starts_with("S1: 1 2 / S2: "), "{text}");
    }
    assert!(ClusterStatePattern::parse("Leader: 1 2\nFollowers: 1").unwrap_err().contains("several servers"));
}

#[test]
fn a_comment_at_the_end_of_a_row_is_quoted_and_changes_nothing() {
    let remarks = ["stale leader", "missed entry 3", "same as S1", "committed up to 2", "cut off with S4"];
    let comments = remarks.into_iter().flat_map(|remark| ["#", "<-", "←", "//"].map(|sign| (sign, remark)));
    for (sign, remark) in comments.chain([("#", "2 entries short")]) {
        let text = format!("S1: 1 1 2 3\nS2: 1 1 2 {sign} {remark}\nS3: 1 1");
        let state = ClusterStatePattern::parse(&text).unwrap_or_else(|why| panic!("{text}: {why}"));
        let start = notation::start_text(&text);
        assert_eq!(notation::without_typed(&start), "S1:F3 1123 / S2:F2 112 / S3:F1 11", "{text}");
        let notes = Vec::from_iter(state.notes().iter().map(ToString::to_string)).concat();
        assert!(
            notes.starts_with("Some text on line 2") && notes.contains(&format!("‘{remark}’")),
            "{notes}"
        );
    }
}

#[test]
fn a_pasted_vote_counts_if_it_names_a_server() {
    let text = "A (term 2, votedFor=B): 1\nB (candidate, term 2): 1\nC (term 2, votedFor=null): 1";
    assert_eq!(notation::without_typed(&notation::start_text(text)), "S1:F2 1 v2 / S2:C2 1 / S3:F2 1");
}

#[test]
fn a_refusal_marks_the_users_own_words_and_offers_rows_that_can_be_read() {
    for (text, marked, rows) in [
        ("S1: [1, 1]; S2: [1, 1x]; S3: 1", "S1: [1, 1]; S2: [1, «1x»]; S3: 1", "S1: 1 1 / S2: ? / S3: 1"),
        ("节点1：1，1\n节点2：1，０，2", "节点2：1，«０»，2", "节点1: 1 1 / 节点2: ?"),
        (
            "S1:L3 12 c1\nBob: 1 1\nS2 12.",
            "«Bob: 1 1»",
            "S1 (leader, term 3, commitIndex 1): 1 2 / S2: 12. / S3: ?",
        ),
        ("| A | 1 |   | 2 |\n| B | 1 | 1 | 2 |", "| «A | 1 |   | 2» |", "A: ? / B: 1 1 2"),
        ("S1:\n  log: [1, 0]\nS2:\n  log: [1, 1]", "log: [1, «0»]", "S1: ? / S2: 1 1"),
        ("S1: 1 1 (then 2)\nS2: -\nS1 is down.", "S1: 1 1 («then 2»)", "S1 (crashed): 1 1 / S2: -"),
        ("S1, S2: 1 1", "«S1», S2: 1 1", "S1: ? / S2: 1 1"),
        ("Server Epoch Offset\nS1 2 3\nS2 1 5", "«Server Epoch Offset»", "S1: ? / S2: ?"),
    ] {
        let refusal = ClusterStatePattern::read(text).unwrap_err();
        let [before, fault, after] = refusal.place.unwrap();
        assert_eq!(format!("{before}«{fault}»{after}"), marked);
        assert_eq!(refusal.understood.join(" / "), rows);
        let offered = ClusterStatePattern::parse(&refusal.understood.join("\n")).unwrap();
        assert_eq!(offered.servers.len(), refusal.understood.len());

        let quoted = refusal.why.split(['‘', '’']).nth(1).unwrap_or_default();
        assert!(text.contains(quoted), "{}", refusal.why);
    }
}
