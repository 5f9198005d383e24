//! Draws the sites: their frames and names, and the round trips between them.

pub(super) mod source;

use super::view_model::{ClusterView, SiteLinkView, SiteView};
use crate::browser::hooks::clone;
use crate::picture::geometry::ClusterGeometry;
use crate::picture::text_width;
use wavetank_base::i18n::say;
use wavetank_explain::layout::figure::Rect;
use wavetank_sim::options::number_parsing_and_formatting::ms_text;
use wavetank_sim::sites::site_letter;
use yew::prelude::*;

/// Draws what lies behind the links.
pub fn draw_frames(view: &ClusterView, on_site: &Callback<usize>) -> Html {
    let lines = view.site_links.iter().map(|link| draw_line(link, view.geometry));
    view.sites.iter().map(|site| draw_frame(site, on_site)).chain(lines).collect()
}

/// Draws the names. They lie above the links, which would take their clicks.
pub fn draw_names(view: &ClusterView, on_site: &Callback<usize>) -> Html {
    view.sites.iter().map(|site| draw_name(site, view.geometry, on_site)).collect()
}

fn draw_frame(view: &SiteView, on_site: &Callback<usize>) -> Html {
    let site = view.frame.site;
    let rect = view.frame.rect;
    let class =
        classes!("site-frame", view.is_cut_off.then_some("is-cut"), view.selected.then_some("selected"));
    html! {
        <rect {class} transform={rect.corner.svg_transform()} width={format!("{:.1}", rect.width)} height={format!("{:.1}", rect.height)} rx="14"
            onclick={on_site.reform(move |_: MouseEvent| site)} />
    }
}

fn draw_line(link: &SiteLinkView, geometry: ClusterGeometry) -> Html {
    let time = say!("time-ms", number = ms_text(link.round_trip_us));
    html! {
        <g class={classes!("site-link", link.is_cut.then_some("is-cut"))}>
            <title>{ say!("stage-round-trip", time).to_string() }</title>
            <path d={link.path.svg_path_data()} />
            <g transform={link.path.at(0.5).svg_transform()}>{ draw_label(label_line(link), geometry) }</g>
        </g>
    }
}

fn draw_name(view: &SiteView, geometry: ClusterGeometry, on_site: &Callback<usize>) -> Html {
    let site = view.frame.site;
    let letter = site_letter(site).to_string();
    let spoken =
        say!("stage-site-spoken", site = letter.as_str(), servers = view.servers, cut = view.is_cut_off);

    let onclick = on_site.reform(move |event: MouseEvent| {
        // The cluster view would select a message that passes the name.
        event.stop_propagation();
        site
    });
    let onkeydown = clone!([on_site], move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            event.prevent_default();
            on_site.emit(site);
        }
    });
    html! {
        <g class={classes!("site-name", view.selected.then_some("selected"))} data-site={letter} transform={view.frame.name_at.svg_transform()}
            role="button" tabindex="0" aria-label={spoken.to_string()} aria-pressed={view.selected.to_string()} {onclick} {onkeydown}>
            { draw_label(name_site(view), geometry) }
        </g>
    }
}

fn label_line(link: &SiteLinkView) -> String {
    if link.is_cut { say!("stage-sites-cut") } else { say!("time-ms", number = ms_text(link.round_trip_us)) }
        .into()
}

fn name_site(view: &SiteView) -> String {
    let letter = site_letter(view.frame.site).to_string();
    if view.frame.is_narrow { letter } else { say!("stage-site", site = letter).into() }
}

fn measure_label(text: &str, geometry: ClusterGeometry) -> (f64, f64) {
    let font_size = geometry.font_size;
    // In rows, a site may be one low row.
    let height = if geometry.site_grid.is_some() {
        1.8 * font_size
    } else {
        (1.8 * font_size).min(geometry.rows.pitch)
    };
    (((text_width::width(text) + 0.6) * font_size).max(height), height)
}

/// Returns the areas of the names and of the round trips.
pub fn list_label_areas(view: &ClusterView) -> impl Iterator<Item = Rect> {
    let names = view.sites.iter().map(|site| (site.frame.name_at, name_site(site)));
    names.chain(view.site_links.iter().map(|link| (link.path.at(0.5), label_line(link)))).map(|(at, text)| {
        let (width, height) = measure_label(&text, view.geometry);
        Rect::centred(at.x, at.y, width, height)
    })
}

/// Draws a text on a rectangle, centred on the origin.
fn draw_label(text: String, geometry: ClusterGeometry) -> Html {
    let (width, height) = measure_label(&text, geometry);
    let [x, y, width, height] =
        [-width / 2.0, -height / 2.0, width, height].map(|number| format!("{number:.1}"));
    html! { <><rect {x} {y} {width} {height} rx="7" /><text y="0.35em">{ text }</text></> }
}
