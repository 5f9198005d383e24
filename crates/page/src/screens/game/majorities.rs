//! Shades the two majorities on the board: the servers that have a payment, and those whose votes a candidate needs.

use crate::picture::geometry::LogRowSize;
use crate::picture::logs::row::text_at;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_game::Payment;
use wavetank_raft::ServerId;
use yew::prelude::*;

/// How far each majority reaches past the other, in CSS pixels. That strip joins two rows that aren't neighbours.
const OVERHANG: f64 = 12.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Majorities {
    pub payment: Payment,
    /// The server without the payment, the one that denied its vote, and the other one that has the payment.
    pub candidate: ServerId,
    pub voter: ServerId,
    pub holder: ServerId,
    pub shows_votes: bool,
}

pub fn draw_majorities(majorities: Majorities, rows: LogRowSize, width: f64) -> Html {
    let Majorities { payment, candidate, voter, holder, shows_votes } = majorities;
    let rect = |x: f64, width: f64, first: usize, last: usize| {
        let [y, height] = [first as f64 * rows.pitch + 2.0, (last + 1 - first) as f64 * rows.pitch - 4.0];
        html! { <rect x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="14" /> }
    };
    let label = |class, id: ServerId, text: LocalizedText| {
        text_at(class, width - 2.0 * OVERHANG, rows.top(id.slot()) + rows.cell + 17.0, text.into())
    };
    let shade = |other: ServerId, left: f64, strip: f64| {
        let (first, last) = (voter.min(other).slot(), voter.max(other).slot());
        let wide = width - OVERHANG;
        html! {
            if first + 1 == last {
                { rect(left, wide, first, last) }
            } else {
                { rect(left, wide, first, first) }{ rect(left, wide, last, last) }{ rect(strip, OVERHANG - 2.0, first, last) }
            }
        }
    };
    html! {
        <g class="game-majorities">
            <g class="has-payment">{ shade(holder, OVERHANG, width - OVERHANG + 2.0) }</g>
            { label("", holder, say!("game-majority-copies", payment = payment.name())) }
            if shows_votes {
                <g class="gives-votes">{ shade(candidate, 0.0, 0.0) }</g>
                { label("", candidate, say!("game-majority-votes", candidate)) }
                { label("in-both", voter, say!("game-majority-both")) }
            }
        </g>
    }
}
