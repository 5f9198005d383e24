//! The predefined experiments, such as `figure-16`.

/// The defaults and presets that the line `defaults=` selects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DefaultsVersion {
    /// Those of release 0.3, on which the answers of its lessons rest.
    First,
    /// The client's timeout and the limit follow the cluster.
    Second,
}

/// The network and disks of §9.3. Its source gives only their sum, a broadcast time of about 15 ms, so the split is our assumption.
const LAN: &str = "failover latency=0.1-0.3 fsync=1-10 logs=uneven";
/// The simulated network of D9.4, which has no disks.
const WAN: &str = "failover latency=30-40 fsync=0 timers=fresh";

/// Each preset's name and its space-separated lines, in two parts so that presets can share the first.
const PRESETS: [(&str, [&str; 2]); 7] = [
    (
        "figure-16",
        [LAN, "vary=election=150-150,150-151,150-155,150-175,150-200 slider=election=150-{150..450} at=300"],
    ),
    ("figure-16-scale", [LAN, "vary=timeout=12,25,50,100 slider=timeout={10..300} at=150"]),
    ("wan", [WAN, "vary=down=0,1,2 slider=timeout={100..1000} at=300"]),
    ("cluster-size", ["commit latency=5-40", "vary=servers=1,3,5,9 slider=fsync=1-{1..100} at=10"]),
    ("packet-loss", ["commit", "vary=loss=0,1,5 slider=loss={0..50} at=20"]),
    (
        "pre-vote",
        [
            "availability fault=cut every=1000 for=3000 within=200 checkQuorum=yes trials=200",
            "vary=preVote=no,yes slider=timeout={50..1000} at=150",
        ],
    ),
    (
        "continent",
        [
            "availability latency=40-300 shape=longTail loss=2 clientTimeout=450 trials=200",
            "within=1500 every=12000 duration=42000 vary=timeout=100,1500 slider=timeout={100..1500} at=800",
        ],
    ),
];

/// The lines that the second defaults add to presets, so that they measure Raft and not the client's link.
const CORRECTIONS: [(&str, &str); 3] = [
    ("cluster-size", "clientLatency=0"),
    // With long timeouts, lost heartbeats start no elections.
    ("packet-loss", "clientLatency=0 clientLoss=0 timeout=1000 heartbeat=50"),
    ("continent", "clientLatency=0 clientLoss=0"),
];

/// The names of the presets.
pub fn preset_names() -> impl Iterator<Item = &'static str> {
    PRESETS.iter().map(|(name, _)| *name)
}

/// Returns the lines of a preset: its metric, and then its parameters. An unknown name has none.
pub(crate) fn find_preset(
    name: &str,
    defaults: DefaultsVersion,
) -> impl Iterator<Item = &'static str> + use<> {
    let parts =
        PRESETS.into_iter().find(|(known, _)| *known == name).into_iter().flat_map(|(_, parts)| parts);
    let correction =
        CORRECTIONS.into_iter().find(|(known, _)| *known == name && defaults == DefaultsVersion::Second);
    parts.chain(correction.map(|(_, lines)| lines)).flat_map(|part| part.split(' '))
}
