//! Tests links to runs: round trips, length limits, and the errors for damaged links.

use crate::common::sample_documents;

use miniz_oxide::deflate::compress_to_vec_zlib;
use proptest::prelude::*;
use sample_documents::session;
use wavetank::raft::{Rule, Rules};
use wavetank::sim::{Seed, Setup, chaos};
use wavetank::timeline::link::{LINK_JSON_MAX, LINK_MAX, ShareLinkTooLong, is_link, link_of};
use wavetank::timeline::{
    BranchData, InitialPlayback, Recording, Run, RunDocument, RunTimestamp, StartState, TimedAction,
};

/// A small document.
fn small() -> RunDocument {
    let mut recording =
        Recording::new(Setup::new(3, 7), StartState::State("S1:L2 12 c1 / S2:F1 1 / S3:x1".into()));
    recording.end.at_us = 250_000;
    let mut document = RunDocument::of(recording);
    document.name = "Zwei Führer “<b>” 🦀".into();
    document.open = InitialPlayback { events: Some(12), playing: true };
    document
}

/// Why a text can't be opened.
fn trouble(text: &str) -> String {
    let why = RunDocument::from_text(text).expect_err(text).to_string();
    assert!(why.ends_with(['.', '?']) && why.len() < 600, "{why}");
    why
}

#[test]
fn a_link_reads_back_to_the_document_it_was_made_of() {
    for document in [small(), session(1, 40, false).for_link(), session(2, 40, true).for_link()] {
        let link = document.to_link().unwrap();
        assert!(link.starts_with("w1."));
        assert!(link[3..].bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'_'), "{link}");
        assert_eq!(RunDocument::from_text(&link), Ok(document.clone()));
    }
}

#[test]
fn a_link_is_found_in_an_address_and_without_what_the_text_around_it_left_on_it() {
    let link = small().to_link().unwrap();
    for text in [
        format!("#{link}"),
        format!("https://wavetank.example/app/?servers=5&seed=7#{link}"),
        format!("  http://localhost:8080/#{link}\n"),
        format!("<https://wavetank.example/#{link}>."),
        format!("“#{link}”"),
        format!("{link}#{link}"),
    ] {
        assert!(is_link(&text), "{text}");
        assert_eq!(RunDocument::from_text(&text), Ok(small()), "{text}");
    }
    for text in ["", "#", "#main", "#w", "w", "wavetank", "https://wavetank.example/#feed", "{\"w\":1}"] {
        assert!(!is_link(text), "{text}");
    }
}

#[test]
fn a_link_carries_the_branch_that_is_shown_and_no_other() {
    let mut document = session(3, 60, false);
    let shown = BranchData {
        name: "Repaired".into(),
        parent: Some(0),
        fork: 9,
        ..session(4, 20, false).branches.remove(0)
    };
    document.branches.push(shown.clone());
    document.current = 1;
    let opened = RunDocument::from_text(&document.to_link().unwrap()).unwrap();
    assert_eq!(opened.branches.len(), 1);
    let branch = opened.branch().unwrap();
    assert_eq!((&branch.name, branch.parent, branch.fork), (&"Repaired".to_string(), None, 0));
    assert_eq!(branch.recording, shown.recording);
    // The link keeps some digests, always including the last.
    assert!((2..=16).contains(&branch.marks.len()), "{}", branch.marks.len());
    assert_eq!(branch.marks.last(), shown.marks.last());
}

#[test]
fn a_run_that_was_opened_from_a_link_comes_to_the_digests_that_it_has_with_it() {
    let document = RunDocument::from_text(&session(5, 100, true).to_link().unwrap()).unwrap();
    let branch = document.branch().unwrap();
    let run = Run::replay(&branch.recording).unwrap();
    let last = branch.marks.last().unwrap();
    assert_eq!((run.world().events(), run.digest()), (last.events, last.digest));
}

#[test]
fn a_session_of_five_hundred_actions_fits_into_a_link() {
    for of_all in [false, true] {
        for actions in [0, 10, 100, 500] {
            let document = session(1, actions, of_all);
            assert_eq!(document.branches[0].recording.actions.len(), actions);
            let link = document.to_link().unwrap();
            println!(
                "{actions} actions{}: {} characters",
                if of_all { " over all of Raft" } else { "" },
                link.len()
            );
            assert!(link.len() < LINK_MAX, "{actions}: {}", link.len());
        }
    }
}

#[test]
fn what_is_too_long_says_so_and_offers_a_file() {
    let long = session(1, 4000, true);
    let why = long.to_link().unwrap_err();
    assert!(matches!(why, ShareLinkTooLong::Characters(count) if count > LINK_MAX), "{why}");
    assert!(why.to_string().contains("Save the run as a file instead"), "{why}");
    // Try the longest compressed data that fits, and one byte more.
    let fits = vec![7; (LINK_MAX - 3) / 4 * 3];
    assert!(link_of(&fits).unwrap().len() > LINK_MAX - 4);
    assert!(matches!(link_of(&[&fits[..], &[7, 7, 7]].concat()), Err(ShareLinkTooLong::Characters(_))));
    // A run can also be too large although it would compress well.
    let mut alike = small();
    let stamped = session(1, 1, false).branches[0].recording.actions[0].clone();
    alike.branches[0].recording.actions = vec![stamped; 90_000];
    let why = alike.to_link().unwrap_err();
    assert!(matches!(why, ShareLinkTooLong::Bytes(bytes) if bytes > LINK_JSON_MAX), "{why}");
    assert!(why.to_string().contains("Save the run as a file instead"), "{why}");
}

#[test]
fn a_link_that_was_cut_off_anywhere_says_so() {
    let link = small().to_link().unwrap();
    for length in 2..link.len() {
        let why = trouble(&link[..length]);
        assert!(why.contains("The end of the link is missing"), "{length}: {why}");
    }
}

#[test]
fn a_link_with_another_letter_anywhere_is_not_opened() {
    let link = small().to_link().unwrap();
    for place in 3..link.len() {
        let other = if &link[place..=place] == "A" { "B" } else { "A" };
        let text = format!("{}{other}{}", &link[..place], &link[place + 1..]);
        // A change at the very end may decode to the same data, and so to the same run.
        match RunDocument::from_text(&text) {
            Ok(document) => assert_eq!(document, small(), "{place}"),
            Err(why) => assert!(!why.to_string().is_empty()),
        }
    }
}

#[test]
fn a_broken_link_says_what_is_wrong_with_it() {
    let link = small().to_link().unwrap();
    let packed = |text: &[u8]| link_of(&compress_to_vec_zlib(text, 9)).unwrap();
    let mut damaged = compress_to_vec_zlib(small().link_json().unwrap().as_bytes(), 9);
    let last = damaged.len() - 1;
    damaged[last] ^= 1;
    let bomb = compress_to_vec_zlib(&vec![b' '; LINK_JSON_MAX + 1], 9);
    assert!(bomb.len() < 5000);
    let long = "A".repeat(LINK_MAX);
    let table = [
        (link.replacen("w1", "w2", 1), "version 2, but this copy of Wavetank only reads versions up to 1"),
        (link.replacen("w1", "w99999999999999999999", 1), "only reads versions up to 1"),
        (link.replacen("w1", "w0", 1), "version 0, which never existed"),
        (link.replacen("w1.", "w1:", 1), "Character 3 of the link is ‘:’"),
        (format!("{}%20{}", &link[..40], &link[40..]), "Character 41 of the link is ‘%’"),
        (format!("{}\n{}", &link[..40], &link[40..]), "Character 41 of the link is ‘\\n’"),
        (format!("{link}{link}"), "of the link is ‘.’"),
        (link_of(&damaged).unwrap(), "cannot be unpacked"),
        (link_of(b"not packed at all").unwrap(), "cannot be unpacked"),
        (link_of(&bomb).unwrap(), "expands to more than 4,194,304 bytes"),
        (format!("w1.{long}"), "The link has 32,003 characters; the maximum is 32,000"),
        (packed(b""), "This Wavetank run is incomplete"),
        (packed(b"{\"wavetank\":7}"), "uses format version 7"),
        (packed(b"{\"wavetank\":1,\"branches\":[]}"), "it has no branch"),
        (packed(b"\xff\xfe"), "cannot be unpacked"),
        (packed(&[b'['; 10_000]), "not a valid Wavetank run"),
        (packed(b"{\"a\":1}"), "This is not a Wavetank run"),
    ];
    for (text, expected) in table {
        let why = trouble(&text);
        assert!(why.contains(expected), "{}: {why}", &text[..text.len().min(60)]);
    }
}

#[test]
fn any_setup_survives_the_way_through_a_link() {
    proptest!(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(64) }, |(
        seed: u64, off in proptest::collection::vec(any::<bool>(), 64), name in "\\PC{0,40}", playing: bool,
    )| {
        let (mut setup, actions) = chaos::plan_with_extensions(Seed(seed), 0, 2_000_000);
        let off: Vec<Rule> = Rule::ALL.iter().zip(&off).filter(|(_, off)| **off).map(|(rule, _)| *rule).collect();
        setup.rules_off = Rules::without(&off);
        let stamp = |at_us| RunTimestamp { at_us, k: 0 };
        let mut recording = Recording::new(setup, StartState::Empty);
        recording.actions =
            actions.into_iter().map(|(at_us, action)| TimedAction { when: stamp(at_us), action }).collect();
        recording.end = stamp(3_000_000);
        let mut document = RunDocument::of(recording);
        document.name = name;
        document.open.playing = playing;
        let link = document.to_link().unwrap();
        prop_assert_eq!(RunDocument::from_text(&link).unwrap(), document);
    });
}
