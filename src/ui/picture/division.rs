//! Divides the picture's area between the cluster view, the logs, and the band of decisions below them. Sizes
//! are in CSS pixels.

use super::geometry::{ROWS_HEAD, Room, RowSize, StageLayout};
use super::layers::Layers;
use crate::ui::pieces::page_state::Arrangement;

/// Below this width the logs don't fit beside a ring of servers, and below this height the ring doesn't fit.
const LEAST: Room = Room { width: 640.0, height: 250.0 };
/// The ring's share of the width. The style sheet uses the same value for the placeholder in `index.html`.
const RING_SHARE: f64 = 0.47;
/// The minimum size of a ring with inboxes, and its share of the width beside the logs.
pub const INBOX_RING: Room = Room { width: 700.0, height: 480.0 };
const INBOX_RING_SHARE: f64 = 0.56;
/// The height of the band for comparisons and vote counts that are not drawn in a log's row.
pub const BAND: f64 = 56.0;

/// Whether the logs have entries, and where those came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entries {
    None,
    /// The entries were appended during the run.
    Written,
    /// The run started with entries, as figures, examples and lessons about logs do.
    Given,
}

/// The facts about a run that affect the picture's layout.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PictureContents {
    pub servers: usize,
    pub entries: Entries,
    /// Whether the run is in manual mode, in which messages wait for the user to deliver them.
    pub is_manual: bool,
    pub has_cuts: bool,
    /// Whether a client has sent a request.
    pub has_requests: bool,
    /// Whether a server is in joint consensus.
    pub is_joint: bool,
}

/// The areas of the cluster view and the logs, and whether there is a band of decisions.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Division {
    pub stage: StageLayout,
    pub logs: Option<Room>,
    pub has_band: bool,
}

/// Computes the layout outside lessons and manual mode.
fn divide_plainly(room: Room, chosen: Option<Arrangement>, contents: PictureContents) -> Division {
    let (narrow, entries) = (room.width < LEAST.width, contents.entries);
    let rows =
        entries == Entries::Given || room.height < LEAST.height || narrow && entries == Entries::Written;
    let arrangement = chosen.unwrap_or(if rows { Arrangement::Rows } else { Arrangement::Ring });
    let beside = |width: f64| (Room { width, ..room }, Some(Room { width: room.width - width, ..room }));
    let half = Room { height: (room.height / 2.0).floor(), ..room };
    let (stage, logs) = match (arrangement, narrow) {
        (Arrangement::Rows, true) => beside((room.width * 0.28).round()),
        (Arrangement::Rows, false) => beside((room.width * 0.3).max(280.0).round()),
        (Arrangement::Ring, false) => beside((room.width * RING_SHARE).round()),
        (Arrangement::Ring, true) if entries == Entries::None => (room, None),
        (Arrangement::Ring, true) => (half, Some(half)),
    };
    let rows = RowSize::new(contents.servers, stage.height);
    Division { stage: StageLayout { arrangement, rows, ..StageLayout::ring(stage) }, logs, has_band: false }
}

/// Computes the layout of a picture of size `room`. `chosen` is the user's arrangement, if any.
pub fn divide(
    room: Room,
    chosen: Option<Arrangement>,
    contents: PictureContents,
    layers: Option<&Layers>,
) -> Division {
    match layers {
        None if !contents.is_manual => divide_plainly(room, chosen, contents),
        _ => divide_with_gaps(room, chosen, contents, layers),
    }
}

/// Computes the layout for lessons and manual mode, which need room for inboxes and decisions.
fn divide_with_gaps(
    room: Room,
    chosen: Option<Arrangement>,
    contents: PictureContents,
    layers: Option<&Layers>,
) -> Division {
    let shows = |layer| layers.is_none_or(|layers| layers.shows(layer));
    let has_inboxes = contents.is_manual || layers.is_some_and(|layers| layers.offers_messages);
    let has_band = layers.is_some() && (contents.is_joint || !shows("logs") && shows("terms"));
    let room = Room { height: room.height - if has_band { BAND } else { 0.0 }, ..room };
    // A small picture has no room for a ring and its logs.
    let is_small =
        room.width < LEAST.width && contents.entries != Entries::None || room.height < LEAST.height;
    let chosen = if is_small { Some(Arrangement::Rows) } else { layers.map_or(chosen, |it| it.arrangement) };
    let mut plain = divide_plainly(room, chosen, contents);
    if !shows("logs") {
        (plain.stage, plain.logs) = (StageLayout::ring(room), None);
    } else if has_inboxes {
        plain.stage.room = Room { width: (room.width * INBOX_RING_SHARE).round(), ..room };
    }
    let fits_inboxes = contents.servers <= 5
        && !contents.has_cuts
        && plain.stage.room.width >= INBOX_RING.width
        && room.height >= INBOX_RING.height;
    let is_ring = plain.stage.arrangement == Arrangement::Ring && (fits_inboxes || !has_inboxes);
    let has_client_row = !is_ring && (shows("client") || has_inboxes && contents.has_requests);
    let head = match () {
        () if has_client_row => ROWS_HEAD + 8.0,
        () if room.width < LEAST.width || room.height < 330.0 => 26.0,
        () => ROWS_HEAD,
    };
    let rows =
        RowSize::with_gaps(contents.servers, room.height, head, if layers.is_some() { 0.5 } else { 0.64 });
    let width = match layers {
        _ if is_ring => plain.stage.room.width,
        Some(layers) if !shows("logs") && layers.offers_messages => {
            (room.width / 2.0 + 300.0).min(room.width)
        }
        _ if !shows("logs") => (room.width / 2.0 + 200.0).min(room.width),
        _ => size_rows_stage(room.width, rows, contents, layers),
    };
    let logs = (shows("logs") && width < room.width).then_some(Room { width: room.width - width, ..room });
    let arrangement = if is_ring { Arrangement::Ring } else { Arrangement::Rows };
    let stage = StageLayout { room: Room { width, ..room }, arrangement, rows, has_inboxes, has_client_row };
    Division { stage, logs, has_band }
}

/// Returns the cluster view's width when servers are drawn in rows. Half of any spare width is added, which
/// centres the picture.
fn size_rows_stage(width: f64, rows: RowSize, contents: PictureContents, layers: Option<&Layers>) -> f64 {
    let acts_on_messages = layers.is_none_or(|layers| layers.offers_messages);
    let columns = layers.map_or(6, |layers| layers.columns.max(2)) as f64;
    if width < LEAST.width {
        // One card and the server, and the count of further messages unless long logs need its room.
        return match () {
            () if !contents.is_manual && !acts_on_messages => (width * 0.28).round(),
            () if columns * 22.0 + 10.0 > width - 186.0 => 130.0,
            () => 186.0,
        };
    }
    let column = if columns <= 4.0 { rows.cell * 1.45 } else { rows.cell + 8.0 };
    let values = if layers.is_none_or(|layers| layers.shows("values")) { 100.0 } else { 0.0 };
    let logs = (columns * column + values + 24.0).max(340.0);
    let (least, best) = match () {
        () if acts_on_messages => (400.0, 640.0),
        () if contents.is_manual => (370.0, 480.0),
        () => (280.0, 280.0),
    };
    let stage = (width - logs).clamp(least, best);
    (stage + (width - logs - stage).max(0.0) / 2.0).round()
}

#[cfg(test)]
mod tests {
    use super::*;
    use Arrangement::{Ring, Rows};

    #[test]
    fn rows_are_for_given_logs_and_for_small_rooms_in_which_the_logs_matter() {
        let table = [
            ((1400.0, 560.0), None, Entries::Written, false, Ring, true),
            ((1400.0, 560.0), None, Entries::Given, false, Rows, true),
            ((1400.0, 560.0), Some(Ring), Entries::Given, false, Ring, true),
            ((390.0, 480.0), None, Entries::None, false, Ring, false),
            ((390.0, 480.0), None, Entries::Written, false, Rows, true),
            ((390.0, 480.0), Some(Ring), Entries::Written, false, Ring, true),
            ((800.0, 200.0), None, Entries::None, false, Rows, true),
            ((1400.0, 560.0), None, Entries::Written, true, Ring, true),
            ((1000.0, 560.0), None, Entries::Written, true, Rows, true),
            ((390.0, 480.0), None, Entries::None, true, Rows, true),
        ];
        for ((width, height), chosen, entries, is_manual, arrangement, has_logs) in table {
            let contents = PictureContents {
                servers: 5,
                entries,
                is_manual,
                has_cuts: false,
                has_requests: false,
                is_joint: false,
            };
            let division = divide(Room { width, height }, chosen, contents, None);
            let found = (division.stage.arrangement, division.logs.is_some());
            assert_eq!(found, (arrangement, has_logs), "{width} {entries:?} {is_manual}");
        }
    }
}
