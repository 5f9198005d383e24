//! Parses and prints a run's setup as a URL query, such as `?servers=5&seed=7&election=150-300&heartbeat=50`.
//! Times are in milliseconds, and probabilities in percent.

use std::fmt::Write as _;
use wavetank_base::i18n::say;
use wavetank_grading::StageRange;
use wavetank_raft::Rule;
use wavetank_sim::options::{rows, short};
use wavetank_sim::sites::SiteLayout;
use wavetank_sim::{Setup, SimOptions};
use wavetank_timeline::StartState;
use wavetank_urls::page_address::PageAddress;
use wavetank_urls::url_query;

pub use wavetank_urls::page_address::{QueryParameterError, decode, encode};
pub use wavetank_urls::url_query::UrlQuery;

/// Parses a URL query, with or without its `?`, and also checks the editor's stages. The seed defaults to 1.
#[must_use]
pub fn parse(query: &str) -> UrlQuery {
    let address = PageAddress::parse(query);
    let mut wanted = url_query::read(&address);
    if let Some(stages) = address.get("stages").filter(|stages| StageRange::parse(stages).is_err()) {
        wanted.errors.push(QueryParameterError::new("stages", stages, say!("panel-stages-range").into()));
    }
    wanted
}

/// Returns a setup's URL query: the servers, the seed, and every value that differs from its default.
#[must_use]
pub fn print(setup: &Setup, start: &StartState, sites: Option<&SiteLayout>) -> String {
    let Setup { servers, seed, options, rules_off } = setup;
    let default = SimOptions::default();
    let mut query = format!("?servers={servers}&seed={seed}");
    let mut add = |name: &str, changed: bool, value: String| {
        if changed {
            let _ = write!(query, "&{name}={}", encode(&value));
        }
    };

    if let Some(sites) = sites {
        // A space is written as `+`.
        add("sites", true, sites.sites_text().replace('+', " "));
        add("rtt", true, sites.rtt_text());
    }
    for row in rows() {
        let value = row.get(options);
        add(short(row.name), value != row.get(&default), value);
    }

    let off: Vec<&str> = rules_off.off().map(Rule::name).collect();
    add("off", !off.is_empty(), off.join(","));
    if let Some(text) = start.shorthand() {
        add("state", true, text.into());
    }
    query
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_sim::Seed;

    #[test]
    fn an_empty_address_is_the_default() {
        for query in ["", "?", "?&"] {
            let wanted = parse(query);
            assert_eq!((wanted.setup, wanted.start), (Setup::new(5, 1), StartState::Empty));
            assert_eq!(wanted.errors, []);
        }
    }

    #[test]
    fn what_the_address_says_is_what_the_run_gets() {
        let query = "?servers=7&seed=18446744073709551615&election=100-200.5&heartbeat=25&latency=3&loss=2.5%25\
                     &duplicate=1&fsync=0-4&noop=yes&backtrack=hints&workload=20";
        let wanted = parse(query);
        assert_eq!(wanted.errors, []);
        let Setup { servers, seed, options, .. } = wanted.setup;
        assert_eq!((servers, seed), (7, Seed(u64::MAX)));
        assert_eq!((options.raft.election.min_us, options.raft.election.max_us), (100_000, 200_500));
        assert_eq!((options.link.latency.min_us, options.link.latency.max_us), (3000, 3000));
        assert_eq!((options.link.loss_ppm, options.link.duplicate_ppm), (25_000, 10_000));
        assert_eq!((options.raft.heartbeat_us, options.workload_every_us), (25_000, 20_000));
        assert!(options.raft.noop && options.raft.backtracking == wavetank_raft::Backtracking::ConflictHints);
    }

    #[test]
    fn what_is_printed_reads_back() {
        for query in [
            "?servers=5&seed=1",
            "?servers=5&seed=1&sites=2+2+1&rtt=20/80/140.5",
            "?servers=9&seed=7&election=100-200&heartbeat=25.5&noop=yes&preVote=yes&backtrack=hints&window=8\
             &snapshotEvery=10&reads=readIndex&drift=0.5&workload=100&latency=1-2&loss=0.5&duplicate=100&fsync=3",
            "?servers=2&seed=3&state=S1:L2+12+c1+/+S2:F2+1",
        ] {
            let UrlQuery { setup, start, sites, errors: troubles, .. } = parse(query);
            assert_eq!(troubles, []);
            assert_eq!(print(&setup, &start, sites.as_ref()), query);
        }
    }

    #[test]
    fn what_makes_no_sense_is_a_sentence_and_the_rest_is_used() {
        let table = [
            ("servers=10", "servers"),
            ("servers=none", "1 to 9 servers"),
            ("sites=4", "one to three sites"),
            ("sites=2+2&servers=5", "add up to 4"),
            ("sites=2&rtt=far", "one round trip"),
            ("rtt=60", "sites=2"),
            ("seed=-1", "not a seed"),
            ("election=300-150", "reversed"),
            ("election=abc", "150-300"),
            ("heartbeat=", "milliseconds"),
            ("heartbeat=1e9", "milliseconds"),
            ("loss=101", "0 to 100"),
            ("loss=x", "a percentage"),
            ("window=-1", "whole number"),
            ("noop=maybe", "noop=yes"),
            ("backtrack=fast", "backtrack=step"),
            ("preset=fast", "paper, raftscope"),
            ("reads=fast", "reads=local"),
            ("state=S2", "S1 comes next"),
            ("off=gravity", "no rule"),
            ("server=3", "did you mean ‘servers’"),
            ("state=%3Cscript%3E", "not a server"),
        ];
        for (pair, expected) in table {
            let wanted = parse(&format!("?{pair}&seed=4"));
            assert_eq!(wanted.errors.len(), 1, "{pair}");
            assert!(wanted.errors[0].why.contains(expected), "{pair}: {}", wanted.errors[0].why);
            assert_eq!(wanted.setup, Setup::new(5, 4), "{pair}");
        }
    }

    #[test]
    fn the_sizes_of_sites_set_the_number_of_servers() {
        assert_eq!(parse("?sites=3+3+1").setup.servers, 7);
        assert_eq!(parse("?sites=3&servers=4").sites.unwrap().sites_text(), "2+1+1");
    }

    #[test]
    fn a_preset_comes_first_in_any_position() {
        let wanted = parse("?heartbeat=20&preset=raftscope");
        assert_eq!(
            wanted.setup.options,
            SimOptions {
                raft: wavetank_raft::Options { heartbeat_us: 20_000, ..SimOptions::raftscope().raft },
                ..SimOptions::raftscope()
            }
        );
    }
}
