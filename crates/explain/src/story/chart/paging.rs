//! Chooses the moment with which a chart begins. A chart keeps its beginning until it is full, and then turns the page.

use super::ChartOptions;
use super::lanes::Lanes;
use super::moments::{Excerpt, Moment};
use super::placement::Placement;
use super::repeats::count_repeats;
use crate::layout::figure::FONT_SIZE_MIN;
use crate::story::chart::diagram::{DiagramRow, event_endpoint};
use std::collections::BTreeSet;
use wavetank_base::collections::by_key;
use wavetank_raft::ServerSet;
use wavetank_sim::EventId;

const FONT_SIZE_MAX: f64 = 16.0;
/// The share of a full chart that a turn of the page clears.
const CLEARED: f64 = 0.7;

#[derive(Clone, Copy)]
enum Scale {
    /// For a run that is still short.
    Roomy,
    Compact,
}

impl Scale {
    /// Returns the font size, and the width of an arrow.
    fn measure(self, ChartOptions { width, height, .. }: ChartOptions, is_split: bool) -> (f64, f64) {
        let size = (width / 130.0).min(height / 40.0).clamp(FONT_SIZE_MIN, FONT_SIZE_MAX).floor();
        // Steep arrows keep a partition and its healing on one page.
        let arrows_across = if is_split { 64.0 } else { 46.0 };
        let reach = (width / arrows_across).clamp(1.6 * size, 3.0 * size);
        match self {
            Scale::Roomy => ((size + 2.0).min(FONT_SIZE_MAX), 2.0 * reach),
            Scale::Compact => (size, reach),
        }
    }
}

pub(super) struct Pager<'a> {
    pub excerpt: &'a Excerpt<'a>,
    pub options: ChartOptions,
}

impl<'a> Pager<'a> {
    /// Places the latest moments.
    pub fn place_page(&self) -> Placement<'a> {
        let moments = &self.excerpt.moments;
        let earliest = self.find_earliest();
        let kept = self.options.shown.and_then(|(first, _)| self.find(first)).filter(|it| *it >= earliest);

        // A partition moves the lanes anyway, so the scale changes at the same time.
        let is_split = moments.iter().any(Moment::is_split);
        if self.excerpt.is_whole && !is_split && kept.unwrap_or(earliest) == 0 {
            let roomy = self.place(0, Scale::Roomy);
            if roomy.fits_width() && roomy.lanes.has_two_lines {
                return roomy;
            }
        }
        if let Some(page) = kept.and_then(|start| self.try_place(start)) {
            return page;
        }

        // The last moment is drawn even if it does not fit.
        let starts = Vec::from_iter(earliest..moments.len().saturating_sub(1));
        let fullest = match self.try_place(earliest) {
            Some(_) => earliest,
            None => earliest + starts.partition_point(|start| self.try_place(*start).is_none()),
        };
        let full = self.place(fullest, Scale::Compact);
        self.turn_page(fullest, &full).or_else(|| self.trim_page(fullest)).unwrap_or(full)
    }

    fn find(&self, event: EventId) -> Option<usize> {
        self.excerpt.moments.binary_search_by_key(&event, |it| it.event.id).ok()
    }

    /// Returns the first moment after any partition with other sides than the latest: lanes can follow only one.
    fn find_earliest(&self) -> usize {
        let mut split = self.excerpt.moments.iter().enumerate().rev().filter(|(_, it)| it.is_split());
        let Some((_, latest)) = split.next() else { return 0 };
        split.find(|(_, it)| it.sides != latest.sides).map_or(0, |(place, _)| place + 1)
    }

    /// Makes room for what is to come, but drops only what the viewer has seen.
    fn turn_page(&self, fullest: usize, full: &Placement) -> Option<Placement<'a>> {
        let moments = &self.excerpt.moments;
        let (_, last) = self.options.shown?;
        let unseen = moments.iter().position(|it| it.event.id > last)?;

        // A partition begins a scene, which should stay together.
        let partition = (fullest.max(1)..=unseen)
            .rfind(|it| moments[*it].sides != moments[it - 1].sides && moments[*it].is_split());
        if let Some(page) = partition.and_then(|start| self.try_place(start)) {
            return Some(page);
        }

        let cleared = full.marks.iter().position(|it| it.x >= CLEARED * self.options.width);
        let latest = unseen.min(fullest + cleared.unwrap_or(full.marks.len() / 2));
        self.place_tidily((usize::midpoint(fullest, latest).max(fullest)..=latest).rev())
    }

    /// Gives up to half of a full page for a tidy beginning.
    fn trim_page(&self, fullest: usize) -> Option<Placement<'a>> {
        self.place_tidily(fullest..usize::midpoint(fullest, self.excerpt.moments.len()))
    }

    /// Takes the first start that cuts through no exchange, or else through no broadcast.
    fn place_tidily(&self, starts: impl Iterator<Item = usize> + Clone) -> Option<Placement<'a>> {
        let between_exchanges = starts.clone().filter(|it| !self.excerpt.splits_exchange(*it));
        let between_rounds = starts.filter(|it| !self.excerpt.splits_broadcast(*it));
        between_exchanges.chain(between_rounds).find_map(|start| self.try_place(start))
    }

    fn try_place(&self, start: usize) -> Option<Placement<'a>> {
        Some(self.place(start, Scale::Compact)).filter(Placement::fits_width)
    }

    /// Places the moments from `start` on, up to the first that does not fit.
    fn place(&self, start: usize, scale: Scale) -> Placement<'a> {
        let Excerpt { arrows, servers, .. } = self.excerpt;
        let moments = &self.excerpt.moments[start..];

        let drawn = moments.iter().flat_map(|it| it.sent.iter().chain(&it.arrival));
        let ends = drawn.flat_map(|it| [arrows[*it].name.from.into(), arrows[*it].name.to.into()]);
        let owners = ends.chain(moments.iter().filter_map(|it| event_endpoint(it.event)));
        let clients = BTreeSet::from_iter(owners.filter(|it| matches!(it, DiagramRow::Client(_))));
        let whole = [ServerSet::first(servers.len() as u8)];
        let mut partitions = moments.iter().map(|it| &it.sides).chain([&self.excerpt.sides]);
        let sides = partitions.find(|it| !it.is_empty()).map_or(&whole[..], |it| it);

        let (font_size, reach) = scale.measure(self.options, sides.len() > 1);
        let lanes = Lanes::new(sides, &clients, font_size, self.options);
        let mut page = Placement::new(lanes, arrows, reach);
        let Some(first) = moments.first() else { return page };

        // The order of `arrows` changes as messages arrive.
        let under_way = (0..arrows.len()).filter(|it| arrows[*it].is_under_way_at(first.event.id));
        for arrow in by_key(under_way, |it| arrows[*it].name) {
            page.launch(arrow, page.lanes.left, first.is_split());
        }

        let counts = if self.options.folds_repeats() {
            count_repeats(moments, arrows)
        } else {
            vec![1; moments.len()]
        };
        for (moment, count) in moments.iter().zip(counts) {
            page.add(moment, count);
            if !page.fits_width() {
                break;
            }
        }
        page
    }
}
