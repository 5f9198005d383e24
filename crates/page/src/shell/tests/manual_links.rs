//! The manual's links to the simulator.

use super::harness::learner::publish;
use super::harness::tab::Tab;
use std::collections::BTreeSet;
use std::fs::{read_dir, read_to_string};

/// What shows that the page has fetched and read what a parameter names.
const LOADED: [(&str, &str); 4] = [
    ("?lesson=", ".lesson"),
    ("show=", ".step-count, .ways"),
    ("?state=", ".start-state"),
    ("?measure=", ".plot-panel"),
];

fn list_troubles(query: &str) -> Vec<String> {
    let page = Tab::open(query).render();
    let mut troubles = page.texts(".trouble:not(:empty), .flaws");
    troubles.extend(page.texts(".notice").into_iter().filter(|notice| notice.contains("address")));
    let missing = LOADED.iter().filter(|(parameter, part)| query.contains(parameter) && !page.has(part));
    troubles.extend(missing.map(|(_, part)| format!("no {part}")));
    troubles
}

#[test]
fn each_link_to_the_simulator_opens_without_an_error_or_a_notice_about_its_address() {
    publish("manual/examples/votes.md", &read_to_string("../../docs/examples/votes.md").unwrap());
    let files = read_dir("../../docs").unwrap().map(|file| file.unwrap().path());
    let pages = files.filter(|path| path.extension().is_some_and(|it| it == "md"));
    let text: String = pages.map(|path| read_to_string(path).unwrap_or_default()).collect();
    let queries: BTreeSet<_> =
        text.split("](../?").skip(1).filter_map(|rest| rest.split(')').next()).collect();

    assert!(queries.len() > 50);
    for query in queries {
        assert_eq!(list_troubles(&format!("?{query}")), [""; 0], "../?{query}");
    }
    assert!(!list_troubles("?servers=many").is_empty(), "a wrong link would be noticed");
}
