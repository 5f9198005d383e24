//! The paths that only release 5460f26 documents. `CHANGELOG.md` lists what could not be brought back.

#![allow(deprecated, unused_imports)]

use wavetank::explain::{Telling, in_words};
use wavetank::sim::Setup;
use wavetank::timeline::diagram::{
    Axis, BAND_MIN, BAND_PX, Band, Colour, Cone, Dash, End, Fold, Follow, GUTTER_PX, Hit, Light, Line,
    MarkLook, MessageKind, Relation, SCALE_MAX, STEPS_MAX, Shape, Sheet, Span, Step, StepKind, StrokeLook,
    TOP_PX, Words, bands, follow, picture, svg, svg_size,
};
use wavetank::timeline::export::{Listener, Moment, TellError, Told, history, shiviz, tell, trace::Trace};
use wavetank::timeline::tape::{Measure, Picture, Spot, Stretch, Tick, Window, at, cut_off, sides};
use wavetank::timeline::{Document, Run, Target, Timeline};

#[test]
fn a_run_is_exported_by_the_old_paths() {
    let mut run = Run::new(&Setup::new(5, 7)).unwrap();
    run.run_until(1_000_000);
    let (mut trace, mut words) = (Vec::new(), Vec::new());
    assert!(tell(&run.recording(), &mut Trace::new(&mut trace)).is_ok());
    assert!(trace.starts_with(br#"{"format":"wavetank-trace""#));
    assert!(tell(&run.recording(), &mut Telling::new(&mut words, |_: &_| true)).is_ok());
    assert!(String::from_utf8(words).unwrap().contains("leader"));
}

#[test]
fn a_timeline_says_where_it_replays_differently() {
    let mut document = Document::from_text(include_str!("53864b0/data/branches.wavetank.json")).unwrap();
    let differs = |document: &Document| {
        let mut timeline = Timeline::open(document).unwrap();
        timeline.seek(Target::End, u64::MAX);
        assert_eq!(timeline.differs(), timeline.branch().differs());
        timeline.differs()
    };
    assert_eq!(differs(&document), None);
    document.branches.iter_mut().for_each(|branch| branch.recording.setup.seed.0 += 1);
    assert!(differs(&document).is_some());
}
