//! The shapes of servers and messages. Role by shape, term by number and colour.

use super::view::{Glyph, ServerView, Shape, Vote};
use crate::i18n::say;
use crate::raft::{RoleName, ServerId};
use crate::ui::browser::math;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::place::Place;
use crate::ui::words::term_class;
use yew::prelude::*;

/// The radius for which server shapes are drawn; others are scaled.
pub const RADIUS: f64 = 44.0;

/// A part of a message's picture, around the origin. The stage writes parts as SVG, and onto its canvas while they move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// Its classes: the style sheet says what they look like.
    pub class: String,
    /// What it is.
    pub ink: Ink,
}

/// What a part of a message's picture is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ink {
    /// A path, as SVG writes it.
    Path(String),
    /// A number, with its baseline a little below the origin.
    Number(usize),
}

/// How far below the origin a number's baseline lies.
pub const BASELINE: f64 = 4.0;

/// The parts of a message's picture, from the bottom up.
pub fn parts(glyph: Glyph) -> Vec<Part> {
    let colour = glyph.term.map_or("tc", term_class);
    let look = if glyph.sign.is_some() { "hollow" } else { "filled" };
    let part = |name: &str, look: &str, path: &str| Part {
        class: format!("{name} {colour} {look}"),
        ink: Ink::Path(path.into()),
    };
    let (look_of_shape, shape) = match glyph.shape {
        Shape::Vote => (look.into(), "M0-12 12 0 0 12-12 0z"),
        Shape::PreVote => (format!("{look} pre"), "M0-12 12 0 0 12-12 0z"),
        Shape::Snapshot => (look.into(), "M-10-10h20v20h-20z"),
        Shape::Timeout => (look.into(), "M0-12 12 10h-24z"),
        Shape::Read => (look.into(), "M-12 0-6-10.500h12L12 0 6 10.500h-12z"),
        // A heartbeat is a smaller disc.
        Shape::Append if glyph.entries == 0 && glyph.sign.is_none() => {
            (look.into(), "M-7.500 0a7.500 7.500 0 1 1 15 0a7.500 7.500 0 1 1-15 0z")
        }
        Shape::Append => (look.into(), "M-10 0a10 10 0 1 1 20 0a10 10 0 1 1-20 0z"),
        Shape::Client => {
            (look.into(), "M-6-8.500h12a4 4 0 0 1 4 4v9a4 4 0 0 1-4 4h-12a4 4 0 0 1-4-4v-9a4 4 0 0 1 4-4z")
        }
    };
    // Strokes, not letters: they look alike in every font.
    let stroke = match (glyph.sign, glyph.shape) {
        (Some('+'), _) => Some("M-4.500 0h9M0-4.500v9"),
        (Some('−'), _) => Some("M-4.500 0h9"),
        (Some('✓'), _) => Some("M-4.500 0l3 4 6-8"),
        (Some('↷'), _) => Some("M-5 3c0-8 9-8 9-1m-3-1.500 3 3 3-3"),
        (Some(_), _) => Some("M-4-4 4 4M4-4-4 4"),
        (None, Shape::Vote | Shape::PreVote) => Some("M-4-4.500 0 4.500 4-4.500"),
        (None, Shape::Snapshot) => Some("M-10-4h20M-4 2h8"),
        (None, Shape::Timeout) => Some("M0-5v7m0 4v.5"),
        (None, Shape::Read | Shape::Client) => Some("M-3-2.500c0-4 6-4 6-.500 0 2-3 2-3 4.500m0 2.200v.800"),
        (None, Shape::Append) => None,
    };
    let mut parts = vec![part("glyph", &look_of_shape, shape)];
    parts.extend(stroke.map(|path| part("glyph-stroke", look, path)));
    match glyph.entries {
        0 => {}
        // Small squares, or a number when there are many.
        count @ 1..=3 => parts.extend((0..count).map(|n| {
            let x = n as f64 * 8.0 - (count as f64 - 1.0) * 4.0 - 3.0;
            part("entry-square", "", &format!("M{x}-3h6v6h-6z"))
        })),
        count => parts
            .push(Part { class: format!("glyph-letter {colour} filled"), ink: Ink::Number(count.min(99)) }),
    }
    parts
}

/// A message, around the origin.
pub fn message(glyph: Glyph) -> Html {
    let write = |Part { class, ink }: Part| match ink {
        Ink::Path(path) => html! { <path {class} d={path} /> },
        Ink::Number(number) => html! { <text {class} y={BASELINE.to_string()}>{ number }</text> },
    };
    parts(glyph).into_iter().map(write).collect()
}

/// The body of a server, around the origin, with radius [`RADIUS`].
pub fn body(server: &ServerView) -> Html {
    let colour = if server.up { term_class(server.term.unwrap_or_default()) } else { "down" };
    let member = match server.member {
        Place::Learner => "learner",
        Place::Outside | Place::Retired => "outside",
        _ => "",
    };
    let class = classes!("body", colour, member, server.paused.then_some("paused"));
    let shape = match (server.up, server.role) {
        (false, _) => html! {
            <>
                <circle {class} r="36" />
                <path class="cross" d="M-25-25 25 25M25-25-25 25" />
            </>
        },
        (true, None) => html! { <circle class={classes!(class, "unknown")} r="36" /> },
        // Who only learns is smaller, in a thin ring of its own.
        (true, Some(RoleName::Follower)) if server.member == Place::Learner => html! {
            <><circle class="learner-ring" r="38" /><circle {class} r="30" /></>
        },
        (true, Some(RoleName::Follower)) => html! { <circle {class} r="36" /> },
        (true, Some(RoleName::Candidate | RoleName::PreCandidate)) => {
            let class = classes!(class, (server.role == Some(RoleName::PreCandidate)).then_some("pre"));
            html! { <path {class} d="M39 0 19.5 33.8-19.5 33.8-39 0-19.5-33.8 19.5-33.8z" /> }
        }
        (true, Some(RoleName::Leader)) => html! {
            <>
                <circle class={classes!("crown-ring", colour)} r="39" />
                <circle {class} r="33" />
                <path class={classes!("crown", colour)} d="M-12-14v-9l6 4.5 6-8 6 8 6-4.5v9z" />
            </>
        },
    };
    html! {
        <>
            { shape }
            { letter(server, colour) }
            { votes(server) }
            { quorums(server.member) }
            if let Some(part) = server.snapshot { { snapshot(part) } }
            if server.paused {
                <g class="bars" transform="translate(-36 -34)">
                    <circle r="14" />
                    <rect x="-6" y="-7" width="4" height="14" />
                    <rect x="2" y="-7" width="4" height="14" />
                </g>
            }
        </>
    }
}

/// During joint consensus: a bracket on the left for a vote in the old configuration, one on the right
/// for a vote in the new one.
pub fn quorums(member: Place) -> Html {
    html! {
        <>
            if matches!(member, Place::Old | Place::Both) { <path class="bracket old" d="M-28-51a58 58 0 0 0 0 102" /> }
            if matches!(member, Place::New | Place::Both) { <path class="bracket new" d="M28-51a58 58 0 0 1 0 102" /> }
        </>
    }
}

/// A snapshot on its way in: a box that fills.
fn snapshot(part: f64) -> Html {
    let full = 22.0 * part.clamp(0.0, 1.0);
    html! {
        <g class="receives" transform="translate(38 -38)">
            <title>{ say!("stage-receives-snapshot").into_html() }</title>
            <rect class="receives-box" x="-13" y="-13" width="26" height="26" />
            <rect class="receives-full" x="-11" y={format!("{:.1}", 11.0 - full)} width="22" height={format!("{full:.1}")} />
        </g>
    }
}

/// Which server it is, inside; its term as a badge on the rim. What it is the shape tells, and the word below.
fn letter(server: &ServerView, colour: &'static str) -> Html {
    let stands = matches!(server.role, Some(RoleName::Candidate | RoleName::PreCandidate)) && server.up;
    let y = if server.up && server.role == Some(RoleName::Leader) { "13" } else { "8" };
    let name = server.name();
    let small = stands || name.chars().count() > 3;
    html! {
        <>
            <text class={classes!("body-letter", small.then_some("small"), colour)} {y}>{ name }</text>
            if let Some(term) = server.term.filter(|_| server.member != Place::Retired) {
                <g class="term-badge" transform="translate(0 43)">
                    <rect x="-21" y="-0.62em" width="42" height="1.24em" rx="0.62em" />
                    <text y="0.36em">{ say!("stage-term", term).into_html() }</text>
                </g>
            }
        </>
    }
}

/// One dot a voter, in the direction in which the voter stands.
fn votes(server: &ServerView) -> Html {
    let count = f64::from(server.ring);
    let dots = server.votes.iter().map(|&(voter, vote)| {
        let turn = (voter.slot() as f64 / count - 0.25) * std::f64::consts::TAU;
        let (x, y) = (26.0 * math::cos(turn), 26.0 * math::sin(turn));
        vote_dot(voter, vote, x, y)
    });
    html! { <g class="votes">{ for dots }</g> }
}

fn vote_dot(voter: ServerId, vote: Vote, x: f64, y: f64) -> Html {
    let transform = format!("translate({x:.1} {y:.1})");
    let mark = match vote {
        Vote::Have => html! { <circle class="vote have" r="5" /> },
        Vote::Coming => html! { <circle class="vote coming" r="4.5" /> },
        Vote::No => html! { <path class="vote no" d="M-4-4 4 4M4-4-4 4" /> },
    };
    html! { <g key={voter.number()} {transform}>{ mark }</g> }
}
