//! Checks that the colours of terms are distinguishable, also with colour blindness, and that text has enough
//! contrast.

/// A colour in linear RGB, each channel from 0 to 1.
type LinearRgb = [f64; 3];

/// Matrices that simulate normal vision, and vision without red, green or blue cones (Machado, Oliveira and
/// Fernandes 2009, severity 1.0).
const VISION_MATRICES: [(&str, [LinearRgb; 3]); 4] = [
    ("all cones", [[1.0, 0.0, 0.0], [0.0, 1.0, 0.0], [0.0, 0.0, 1.0]]),
    (
        "no red cones",
        [[0.152286, 1.052583, -0.204868], [0.114503, 0.786281, 0.099216], [-0.003882, -0.048116, 1.051998]],
    ),
    (
        "no green cones",
        [[0.367322, 0.860646, -0.227968], [0.280085, 0.672501, 0.047413], [-0.01182, 0.04294, 0.968881]],
    ),
    (
        "no blue cones",
        [[1.255528, -0.076749, -0.178779], [-0.078411, 0.930809, 0.147602], [0.004733, 0.691367, 0.3039]],
    ),
];

/// The minimum distance between two colours in Oklab, where 0.02 is just noticeable.
const DISTANCE_MIN: f64 = 0.08;
/// The contrast that WCAG 2.2 asks of text (1.4.3).
const CONTRAST_MIN: f64 = 4.5;

fn style() -> String {
    std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/static/styles/base.css")).unwrap()
}

/// The hexadecimal colour after a text.
fn colour(style: &str, after: &str) -> LinearRgb {
    let at = style.find(after).unwrap_or_else(|| panic!("the style sheet has no `{after}`")) + after.len();
    light(&style[at..])
}

/// The hexadecimal colour at the start of a text.
fn light(text: &str) -> LinearRgb {
    let hex = text.trim_start().trim_start_matches('#');
    [0, 2, 4].map(|n| {
        let part = f64::from(u8::from_str_radix(&hex[n..n + 2], 16).unwrap()) / 255.0;
        if part <= 0.04045 { part / 12.92 } else { ((part + 0.055) / 1.055).powf(2.4) }
    })
}

/// The themes, in the order of `light-dark()`.
const THEMES: [&str; 2] = ["light", "dark"];

/// The value of a token in a theme: a colour, or `var()` of another token.
fn value<'a>(style: &'a str, name: &str, theme: &str) -> &'a str {
    let (_, rest) = style.split_once(&format!(" {name}: ")).unwrap_or_else(|| panic!("no token {name}"));
    let (value, _) = rest.split_once(';').unwrap();
    let Some(both) = value.strip_prefix("light-dark(") else { return value };
    let (light, dark) = both.strip_suffix(')').unwrap().split_once(", ").unwrap();
    if theme == "light" { light } else { dark }
}

/// The colour of a token in a theme.
fn token(style: &str, name: &str, theme: &str) -> LinearRgb {
    let value = value(style, name, theme);
    match value.strip_prefix("var(") {
        Some(alias) => token(style, alias.trim_end_matches(')'), theme),
        None => light(value),
    }
}

fn times(rows: &[LinearRgb; 3], light: LinearRgb) -> LinearRgb {
    rows.each_ref().map(|row| row.iter().zip(light).map(|(a, b)| a * b).sum())
}

/// A colour in Oklab (Ottosson 2020).
fn oklab(light: LinearRgb) -> LinearRgb {
    let cones = times(
        &[
            [0.4122214708, 0.5363325363, 0.0514459929],
            [0.2119034982, 0.6806995451, 0.1073969566],
            [0.0883024619, 0.2817188376, 0.6299787005],
        ],
        light.map(|part| part.clamp(0.0, 1.0)),
    );
    times(
        &[
            [0.2104542553, 0.7936177850, -0.0040720468],
            [1.9779984951, -2.4285922050, 0.4505937099],
            [0.0259040371, 0.7827717662, -0.8086757660],
        ],
        cones.map(f64::cbrt),
    )
}

fn apart(a: LinearRgb, b: LinearRgb) -> f64 {
    a.iter().zip(b).map(|(a, b)| (a - b).powi(2)).sum::<f64>().sqrt()
}

fn contrast(a: LinearRgb, b: LinearRgb) -> f64 {
    let [a, b] = [a, b].map(|[red, green, blue]| 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05);
    a.max(b) / a.min(b)
}

#[test]
fn twelve_terms_stay_apart_with_colour_blindness() {
    let style = style();
    let terms: Vec<LinearRgb> = (0..=12).map(|term| colour(&style, &format!("--t{term}:"))).collect();
    for (eyes, sees) in &VISION_MATRICES {
        let seen: Vec<LinearRgb> = terms.iter().map(|light| oklab(times(sees, *light))).collect();
        for (a, b) in (0..seen.len()).flat_map(|a| (0..a).map(move |b| (a, b))) {
            let distance = apart(seen[a], seen[b]);
            assert!(distance >= DISTANCE_MIN, "terms {a} and {b}, {eyes}: {distance:.3}");
        }
    }
}

#[test]
fn no_term_has_the_colour_of_a_button_or_a_fault() {
    let style = style();
    for (name, theme) in
        ["--accent", "--fault"].into_iter().flat_map(|name| THEMES.map(|theme| (name, theme)))
    {
        let other = oklab(token(&style, name, theme));
        for term in 1..=12 {
            let distance = apart(oklab(colour(&style, &format!("--t{term}:"))), other);
            assert!(distance >= DISTANCE_MIN, "term {term}, {name}, {theme}: {distance:.3}");
        }
    }
}

#[test]
fn numbers_can_be_read_on_every_term() {
    let style = style();
    for term in 0..=12 {
        let fill = colour(&style, &format!("--t{term}:"));
        let ink = colour(&style, &format!(".t{term} {{ --term: var(--t{term}); --on-term: "));
        let contrast = contrast(fill, ink);
        assert!(contrast >= CONTRAST_MIN, "term {term}: {contrast:.2}");
    }
}

#[test]
fn the_twelve_neutral_steps_run_from_background_to_text() {
    let style = style();
    for theme in THEMES {
        let step = |n: u8| token(&style, &format!("--n{n}"), theme);
        let contrasts: Vec<f64> = (1..=12).map(|n| contrast(step(n), step(1))).collect();
        assert!(contrasts.is_sorted_by(|a, b| a < b), "{theme}: {contrasts:?}");
        for (text, background) in (9..=12).flat_map(|text| (1..=5).map(move |background| (text, background)))
        {
            assert!(
                contrast(step(text), step(background)) >= CONTRAST_MIN,
                "{theme}: {text} on {background}"
            );
        }
    }
}

#[test]
fn every_neutral_use_is_an_alias_of_a_step() {
    let style = style();
    let uses = "ground panel deep raised hover line faint-line control-edge ink-soft ink outline rim";
    for (name, theme) in uses.split(' ').flat_map(|name| THEMES.map(|theme| (name, theme))) {
        let value = value(&style, &format!("--{name}"), theme);
        assert!(value.starts_with("var(--n"), "{name}, {theme}: {value}");
    }
}

#[test]
fn a_fault_is_readable_on_its_dim_twin_and_on_a_panel() {
    let style = style();
    for theme in THEMES {
        for (text, background) in
            [("--fault", "--fault-dim"), ("--fault", "--panel"), ("--ink", "--fault-dim")]
        {
            let contrast = contrast(token(&style, text, theme), token(&style, background, theme));
            assert!(contrast >= CONTRAST_MIN, "{text} on {background}, {theme}: {contrast:.2}");
        }
    }
}
