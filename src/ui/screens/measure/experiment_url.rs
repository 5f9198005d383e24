//! An experiment in the page's address: `?measure=failover&vary=election=150-155,150-300`.

use crate::explore::measure::Experiment;
use crate::ui::state::setup::screen_route::ScreenRoute;
use crate::ui::state::setup::url_query::{decode, encode};

/// Converts a URL's query to the text of an experiment. A bare `?measure` means the preset `figure-16`.
pub fn query_to_experiment(query: &str) -> String {
    let pairs = query.split('&').filter(|pair| !pair.is_empty());
    let mut name = "figure-16".to_string();
    let mut lines = String::new();
    for (key, value) in pairs.map(|pair| pair.split_once('=').unwrap_or((pair, ""))) {
        match key {
            "measure" if !value.is_empty() => name = decode(value),
            "measure" | "lang" => {}
            _ => lines += &format!("\n{}={}", decode(key), decode(value)),
        }
    }
    name + &lines
}

pub fn screen_of(experiment: &Experiment) -> ScreenRoute {
    let pair = |(key, value): (&str, &str)| format!("&{}={}", encode(key), encode(value).replace("%3D", "="));
    ScreenRoute::Measure(format!(
        "measure={}{}",
        experiment.name(),
        experiment.parameters().map(pair).collect::<String>()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_experiment_is_read_back_from_its_address() {
        let texts = ["wan\nat=400", "commit\nvary loss 0, 5%\nslider=latency={1..50}\nseed=7"];
        for experiment in texts.map(|text| Experiment::parse(text).unwrap()) {
            let ScreenRoute::Measure(query) = screen_of(&experiment) else { panic!() };
            assert_eq!(Experiment::parse(&query_to_experiment(&format!("lang=zh&{query}"))), Ok(experiment));
        }
        assert_eq!(query_to_experiment("measure"), "figure-16");
    }
}
