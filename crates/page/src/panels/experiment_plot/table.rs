//! A table of a plot's statistics. Clicking a value opens the run that produced it.

use super::plot_layout::PlotLayout;
use crate::browser::hooks::clone;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_experiments::{ExperimentResults, PercentileStatistic, PlotPoint, SettingTrialResults};
use yew::prelude::*;

const COLUMNS: [(&str, PercentileStatistic); 3] = [
    ("median", PercentileStatistic::Median),
    ("p99", PercentileStatistic::P99),
    ("worst", PercentileStatistic::Worst),
];

pub fn draw_table(results: &ExperimentResults, plot: &PlotLayout, on_open: &Callback<PlotPoint>) -> Html {
    let metric = results.experiment().metric();
    let has_unfinished = results.curves().iter().any(|curve| curve.values().contains(&None));
    let head = |name: &str| html! { <th scope="col">{ say!("measure-column", name).into_html() }</th> };

    let row = |(index, curve): (usize, &SettingTrialResults)| {
        let Some((plotted, distribution)) = plot.find_plotted(results, index) else { return Html::default() };
        let cell = |(name, statistic): (&'static str, PercentileStatistic)| {
            let button = (distribution.count() > 0).then(|| {
                let point = PlotPoint::new(plotted, distribution.rank(statistic));
                let onclick = clone!([on_open], move |_: MouseEvent| on_open.emit(point));
                let value = distribution.value(statistic);
                let words = metric.describe(value).to_string();
                html! {
                    <button type="button" data-statistic={name} title={say!("measure-watch").to_string()} aria-label={words.clone()} {onclick}>
                        { if value.is_some() { words } else { "—".into() } }
                    </button>
                }
            });
            html! { <td>{ for button }</td> }
        };
        html! {
            <tr data-curve={curve.name()}>
                <th scope="row" class={format!("curve-{}", plot.colour_index(plotted))}>{ curve.label().into_html() }</th>
                { for COLUMNS.map(cell) }
                if has_unfinished { <td>{ LocalizedTextArgument::from(distribution.unfinished()).to_string() }</td> }
            </tr>
        }
    };

    html! {
        <table class="plot-table">
            <caption class="unseen">{ results.title().into_html() }</caption>
            <thead><tr>
                { head("setting") }{ for COLUMNS.map(|(name, _)| head(name)) }
                if has_unfinished { { head("unfinished") } }
            </tr></thead>
            <tbody>{ for results.curves().iter().enumerate().map(row) }</tbody>
        </table>
    }
}
