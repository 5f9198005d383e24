//! A table of a plot's statistics. Clicking a value opens the run that produced it.

use crate::explore::measure::{Curve, Plot, PlotPoint, Results, Statistic};
use crate::i18n::{Arg, say};
use crate::ui::browser::hooks::clone;
use crate::ui::pieces::said::IntoHtml;
use yew::prelude::*;

const COLUMNS: [(&str, Statistic); 3] =
    [("median", Statistic::Median), ("p99", Statistic::P99), ("worst", Statistic::Worst)];

pub fn draw_table(results: &Results, plot: &Plot, on_open: &Callback<PlotPoint>) -> Html {
    let metric = results.experiment().metric();
    let has_unfinished = plot.distributions().iter().any(|it| it.unfinished() > 0);
    let head = |name: &str| html! { <th scope="col">{ say!("measure-column", name).into_html() }</th> };

    let row = |(index, curve): (usize, &Curve)| {
        let distribution = &plot.distributions()[index];
        let cell = |(name, statistic): (&'static str, Statistic)| {
            let button = plot.find(index, statistic).map(|point| {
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
                <th scope="row" class={format!("curve-{}", plot.colour_index(index))}>{ curve.label().into_html() }</th>
                { for COLUMNS.map(cell) }
                if has_unfinished { <td>{ Arg::from(distribution.unfinished()).to_string() }</td> }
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
