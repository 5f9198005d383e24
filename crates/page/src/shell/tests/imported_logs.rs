//! What the viewer shows of the logs of real clusters, step by step.

use super::harness::probes::{assert_contains, render_within};
use super::harness::rendered::Rendered;
use super::harness::tab::Tab;
use crate::jobs::job_update::JobUpdate;
use crate::jobs::log_import::describe_logs;
use crate::screens::import::draw_status;
use crate::screens::import::imported_cluster_view::ImportedCluster;
use crate::screens::import::key_events::ImportedKeyEvents;
use crate::screens::import::log_grid::ImportedLogs;
use crate::screens::import::log_viewer::ClusterLogViewer;
use crate::screens::import::server_inspector::ImportedServerInspector;
use crate::screens::import::shared_panel_props::LogViewerSelectionProps;
use crate::screens::import::space_time_diagram::ImportedDiagram;
use crate::screens::import::term_history::ImportedTermHistory;
use serde_json::json;
use std::rc::Rc;
use wavetank_interop::import::{ClusterLogView, StreamingLogImporter};
use yew::prelude::*;

const REPLACED: [&str; 3] = ["ovsdb/replaced/a.db", "ovsdb/replaced/b.db", "ovsdb/replaced/c.db"];
const UNKNOWN: &str = "not in these files so far";
const LAST: usize = usize::MAX;

struct Logs(Rc<Vec<ClusterLogView>>);

impl Logs {
    fn of_bytes(files: &[(&str, Vec<u8>)]) -> Logs {
        let read = |(name, bytes): &(&str, Vec<u8>)| {
            let mut reader = StreamingLogImporter::new(name);
            reader.take(bytes).unwrap();
            reader.finish().unwrap()
        };
        match describe_logs(files.iter().map(read).collect(), Vec::new(), None) {
            Ok(JobUpdate::Opened(views, _)) => Logs(Rc::new(views)),
            other => panic!("{other:?}"),
        }
    }

    fn of_text(name: &str, text: &str) -> Logs {
        Logs::of_bytes(&[(name, text.into())])
    }

    fn of_files(paths: &[impl AsRef<str>]) -> Logs {
        let files = paths.iter().map(AsRef::as_ref).map(|path: &str| {
            (
                path.rsplit('/').next().unwrap(),
                std::fs::read(format!("../../tests/data/foreign/{path}")).unwrap(),
            )
        });
        Logs::of_bytes(&Vec::from_iter(files))
    }

    /// The viewer as it opens.
    fn render(&self) -> Rendered {
        let viewer = html! { <ClusterLogViewer views={Rc::clone(&self.0)} seek={Callback::noop()} status={None::<Html>} /> };
        render_within(&Tab::open("?seed=7").page(), viewer)
    }

    /// The viewer's pictures at a step, in a wide dialog, with the server of this index in the inspector.
    fn render_at(&self, step: usize, server: usize) -> Rendered {
        let part = LogViewerSelectionProps {
            views: Rc::clone(&self.0),
            at: 0,
            step: step.min(self.0[0].steps.len() - 1),
            width: 900.0,
            choose: Callback::noop(),
            server,
            inspect: Callback::noop(),
        };
        let pictures = html! {
            <>
                <ImportedTermHistory ..part.clone() /><ImportedDiagram ..part.clone() /><ImportedCluster ..part.clone() />
                <ImportedServerInspector ..part.clone() /><ImportedLogs ..part.clone() /><ImportedKeyEvents ..part />
            </>
        };
        render_within(&Tab::open("?seed=7").page(), pictures)
    }
}

/// A row of the inspector: its value, and where that is from.
fn known(page: &Rendered, field: &str) -> String {
    let row = page.texts(".foreign-inspector th").iter().position(|name| name == field).unwrap() + 1;
    page.texts(&format!(".foreign-inspector tr:nth-child({row}) td")).join(" @ ")
}

fn servers(page: &Rendered) -> Vec<String> {
    page.attributes(".foreign-stage .server", "aria-label")
}

#[test]
fn an_excerpt_without_a_term_is_told_with_advice_in_place_of_a_verdict() {
    let log = "2026/03/09 09:00:00 [WARN] raft: Failed to contact quorum of nodes, stepping down\n";
    let page = Logs::of_text("excerpt.log", log).render();
    page.assert_says(".foreign", "cannot reach a majority");
    page.assert_says(".foreign", "there is no verdict");
}

#[test]
fn three_files_are_one_cluster_with_its_leaders_its_logs_and_its_properties() {
    let logs = Logs::of_files(&REPLACED);
    let page = logs.render();
    assert!(page.text("h3").starts_with("OVSDB, cluster "));
    page.assert_says(".foreign-verdicts li", "Log Matching held");
    page.assert_says(".foreign-verdicts li", "Up-to-date votes cannot be judged: these files");
    assert!(!page.text(".foreign-verdicts").contains("violated"));

    // What cluster/status said: a leads term 3, and all logs have the entries 2 to 10.
    let end = logs.render_at(LAST, 0);
    assert_eq!(
        [".stretch.leads", ".foreign-logs .cell.committed", ".foreign-follows"].map(|it| end.count(it)),
        [3, 3 * 9, 2]
    );
    assert_eq!(
        end.texts(".foreign-logs .cell title").last().unwrap(),
        "c, index 10: data, term 3; committed"
    );
    assert_eq!(servers(&end)[0], "a, leader, term 3, 10 of 10 entries known to be committed");

    let start = logs.render_at(0, 0);
    start.assert_says("[aria-current][title='a.db, line 2']", "a uses a configuration in which a can vote");
    assert_eq!((start.count(".foreign-logs .cell"), servers(&start)[2].as_str()), (0, "c, role unknown"));
}

#[test]
fn a_fault_in_a_file_is_where_the_viewer_opens() {
    let logs = Logs::of_files(&[REPLACED[0], "ovsdb/seeded/vote.db", REPLACED[2]]);
    let page = logs.render();
    page.assert_says(".foreign-now.trouble", "b voted twice in term 2: for itself and for a.");
    assert_eq!(
        (page.count(".foreign-fault"), page.texts(".foreign-verdicts button")),
        (1, vec!["Show".into()])
    );
    let step = logs.0[0].verdicts.iter().find_map(|verdict| verdict.step).unwrap();
    assert_contains(&logs.0[0].steps[step].sentence, "b voted twice");
}

#[test]
fn the_inspector_shows_what_is_known_of_a_server_at_a_step_with_file_and_place() {
    let ovsdb = Logs::of_files(&REPLACED);
    let nats = Logs::of_files(&["n1", "n2", "n3"].map(|name| format!("nats-2.15.1/rejoined/{name}.log.gz")));
    let journals = ["n1", "n2", "n3"]
        .map(|name| ["", ".meta"].map(|end| format!("pysyncobj-0.3.17/{name}.journal{end}")));
    let pysyncobj = Logs::of_files(journals.as_flattened());
    for (logs, step, server, field, words) in [
        (&ovsdb, LAST, "a", "Role", "leader @ a.db, line "),
        (&ovsdb, LAST, "c", "commitIndex", "10 @ c.db, line "),
        (&ovsdb, 0, "c", "Term", UNKNOWN),
        // What /raftz said.
        (&nats, LAST, "n1", "Term", "5 @ n1.log.gz, line "),
        (&nats, LAST, "n1", "commitIndex", UNKNOWN),
        (&pysyncobj, LAST, "n1", "Last log index", " @ n1.journal, byte "),
        (&pysyncobj, LAST, "n1", "Role", UNKNOWN),
    ] {
        let server = logs.0[0].servers.iter().position(|name| name.starts_with(server)).unwrap();
        assert_contains(&known(&logs.render_at(step, server), field), words);
    }
    nats.render().assert_says(".foreign-note", "No space-time diagram");
    pysyncobj.render().assert_says(".foreign-verdicts", "Log Matching held");
}

#[test]
fn without_times_messages_and_entries_the_pictures_show_what_is_known_and_nothing_else() {
    // Of b it tells only a term, and of c only the name.
    let text = r#"State 1: <Initial predicate>
/\ currentTerm = (a :> 1 @@ b :> 0 @@ c :> 0)
/\ state = (a :> "Candidate")

State 2: <Elected>
/\ currentTerm = (a :> 1 @@ b :> 1 @@ c :> 0)
/\ state = (a :> "Leader")
"#;
    let logs = Logs::of_text("gaps.tlc", text);
    let end = logs.render();
    end.assert_says(".foreign-now", "The files end here");
    assert_eq!(servers(&end), ["a, leader", "b, follower", "c, role unknown"]);
    assert_eq!(end.texts(".foreign-stage .term-badge"), ["term 1", "term 1"]);
    assert_eq!(end.count(".foreign-tape [data-server=S1] .stretch.leads"), 1);
    assert_eq!(end.text(".foreign-now .faint"), "gaps.tlc, line 5");
    end.assert_says(".foreign-note", "No space-time diagram");
    assert!(!end.has(".foreign-logs, .packet, .arc"));

    let start = logs.render_at(0, 0);
    start.assert_says("[aria-current]", "a starts an election");
    assert_eq!(servers(&start), ["a, candidate", "b, role unknown", "c, role unknown"]);
    assert_eq!(start.texts(".foreign-stage .term-badge"), ["term 1"]);
}

#[test]
fn a_shiviz_log_of_any_system_is_a_diagram_whose_events_are_its_steps() {
    let logs = Logs::of_files(&["made/commit.log"]);
    assert!(logs.render().has(".foreign-diagram") && !logs.render().has(".foreign-tape, .foreign-stage"));
    let step =
        logs.0[0].steps.iter().position(|step| step.sentence.starts_with("shop: decides to commit")).unwrap();
    let page = logs.render_at(step, 0);
    assert_eq!(page.count(".foreign-arrow"), 6);
    page.assert_says(".foreign-event.chosen", "decides");
    assert!(page.text(".foreign-caption p").ends_with("line 4"));
}

#[test]
fn the_pictures_of_large_or_ambiguous_files_say_what_they_leave_out_and_what_is_uncertain() {
    // Ten servers, one of which receives one of two equal messages.
    let message = json!({ "type": "MsgApp", "term": 3, "from": "1", "to": "2", "entries": 0, "index": 1, "reject": false });
    let event = |name: &str, server: u8| {
        let state = json!({ "term": 3, "vote": "0", "commit": 0 });
        let mut event = json!({ "name": name, "nid": server.to_string(), "role": "StateFollower", "state": state, "log": 1 });
        if name != "InitState" {
            event["msg"] = message.clone();
        }
        format!("{}\n", json!({ "event": event }))
    };
    let starts = String::from_iter((1..=10).map(|server| event("InitState", server)));
    let text =
        starts + &event("SendAppendEntriesRequest", 1).repeat(2) + &event("ReceiveAppendEntriesRequest", 2);
    let page = Logs::of_text("ten.ndjson", &text).render();
    page.assert_says("p", "The logs of the first 9 of 10 servers:");
    page.assert_says(".foreign-note", "Dashed arrows are uncertain");

    // A story keeps 1,000 lines at each end.
    let lines = Vec::from_iter((1..=2003).map(|count| format!("a {{\"a\":{count}}} counts to {count}\n")));
    let page = Logs::of_text("long.log", &lines.concat()).render_at(1000, 0);
    let after = page.text(".foreign-story li:has(> p):has([aria-current])");
    assert!(after.starts_with("3 lines are left out here.") && after.ends_with("counts to 1004"), "{after}");
    page.assert_says(".foreign-note", "Dotted lines mark 3 events that are left out");
}

#[test]
fn the_partitions_and_crashes_of_the_tester_of_mit_are_on_the_tape() {
    let partitions = Logs::of_files(&["mit-6.5840/partitions.html"]).render_at(LAST, 0);
    assert_eq!(partitions.texts("[data-server=S2] .stretch.apart"), ["B", "C", "B"]);
    let crashes = Logs::of_files(&["mit-6.5840/crashes.html"]).render();
    assert!(crashes.has(".stretch.gone"));
    assert_eq!(crashes.count(".stretch.gone"), crashes.count(".foreign-start"));
}

#[test]
fn an_import_whose_worker_has_failed_says_why_and_offers_another_attempt() {
    let status = draw_status(&JobUpdate::WorkerFailed("It did not arrive.".into()), Callback::noop());
    let page = render_within(&Tab::open("?seed=7").page(), status);
    page.assert_says("[role=alert]", "It did not arrive.");
    page.assert_says("[role=alert] button", "Try again");
}
