//! Time advances even if a client is redirected in a circle over links without latency.

use wavetank::learn::lesson::parse;

/// S1 follows S2, which then accepts a heartbeat of S1's old term and follows S1.
const CIRCLE: &str = "# Circle\nminutes: 1\n\nTwo followers.\n\n```start\nS1:L1 / S2:F1 / S3:F1\n\
    option latency 0ms\nrule refuseStaleAppend off\nmanual\ntimeout S2\nexchange S2 S3\n\
    drop S2 S1\ndeliver S2 S1\nstate S2 follower\ndeliver S1 S2\nmanual off\nat S1 put x 1\n```\n";

#[test]
fn a_client_that_is_redirected_in_a_circle_pauses_and_is_served_later() {
    let mut run = parse(CIRCLE).unwrap().opening(0).unwrap();
    assert!((0..100).all(|_| run.step().is_some()));
    assert_eq!(run.world().now_us(), 0, "the client goes round in a circle");
    assert!((0..20_000).all(|_| run.step().is_some()));
    assert_eq!(run.checker().committed().0, 1, "at {} µs", run.world().now_us());
}
