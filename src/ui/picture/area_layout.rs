//! Divides the picture's area between the cluster view, the logs, and the band of decisions below them. Sizes
//! are in CSS pixels.

use super::geometry::{
    COMMAND_ASPECT, ClusterLayout, LogRowSize, NARROW_COLUMN, PixelSize, ROWS_HEAD, TERM_PADDING,
    TITLED_HEIGHT_MIN,
};
use super::lesson_display_settings::{HideablePictureLayer, LessonDisplaySettings};
use crate::ui::state::page_state::ServerArrangement;

/// Below this width the logs don't fit beside a ring of servers, and below this height the ring doesn't fit.
const RING_AND_LOGS_MIN: PixelSize = PixelSize { width: 640.0, height: 250.0 };
/// The same width where the picture needs no room for inboxes and decisions.
const PLAIN_RING_AND_LOGS_WIDTH: f64 = 580.0;
/// The ring's share of the width. The style sheet uses the same value for the placeholder in `index.html`.
const RING_SHARE: f64 = 0.47;
/// In a narrower ring, the labels would cover each other.
const RING_WIDTH_MIN: f64 = 325.0;
/// The minimum size of a ring with inboxes, and its share of the width beside the logs.
pub const INBOX_RING: PixelSize = PixelSize { width: 700.0, height: 480.0 };
const INBOX_RING_SHARE: f64 = 0.56;
/// The height of the band for comparisons and vote counts that are not drawn in a log's row.
pub const BAND_HEIGHT: f64 = 56.0;
/// The largest cluster whose inboxes fit around a ring.
const INBOX_RING_SERVERS_MAX: usize = 5;

/// The cluster view's share of the width when servers are drawn in rows: normally, and in a narrow picture.
const ROWS_SHARE: f64 = 0.3;
const NARROW_ROWS_SHARE: f64 = 0.28;
/// The width of rows of servers without inboxes.
const ROWS_WIDTH: f64 = 280.0;
/// The minimum and preferred width of rows with inboxes: if the user acts on the messages, and if they only watch.
const ACTIVE_INBOX_WIDTHS: (f64, f64) = (400.0, 640.0);
const PASSIVE_INBOX_WIDTHS: (f64, f64) = (370.0, 480.0);
/// In a narrow picture, the width of a server with one message card: without and with a count of further messages.
const ONE_CARD_WIDTH: f64 = 130.0;
const CARD_AND_COUNT_WIDTH: f64 = 186.0;
/// The width of rows that are centred because the logs are hidden: if the user acts on messages, and otherwise.
const CENTRED_ACTIVE_WIDTH: f64 = 600.0;
const CENTRED_PASSIVE_WIDTH: f64 = 400.0;

/// The space above the rows if it holds the clients, and if it holds only the logs' indexes.
const CLIENTS_HEAD: f64 = ROWS_HEAD + 8.0;
const INDEXES_HEAD: f64 = 26.0;
/// The cells' share of a row's height in a lesson, and in manual mode. The rest is for decisions.
const LESSON_CELL_SHARE: f64 = 0.5;
const MANUAL_CELL_SHARE: f64 = 0.64;

/// The number of log columns to leave room for outside lessons, and at least.
const DEFAULT_COLUMNS: u64 = 6;
const COLUMNS_MIN: u64 = 2;
/// Up to this many columns get the width of a command.
const WIDE_COLUMNS_MAX: f64 = 4.0;
/// The width reserved for the state machine's values.
const VALUES_WIDTH: f64 = 100.0;
/// The total horizontal padding of the logs: normally, and in a narrow picture.
const LOGS_PADDING: f64 = 24.0;
const NARROW_LOGS_PADDING: f64 = 10.0;
const LOGS_WIDTH_MIN: f64 = 340.0;

/// Whether the logs have entries, and where those came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogEntriesOrigin {
    None,
    /// The entries were appended during the run.
    Written,
    /// The run started with entries, as figures, examples and lessons about logs do.
    Given,
}

/// The facts about a run that affect the picture's layout.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct VisualizationLayoutInputs {
    pub servers: usize,
    pub entries: LogEntriesOrigin,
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
pub struct ClusterAndLogsLayout {
    pub cluster: ClusterLayout,
    pub logs: Option<PixelSize>,
    pub has_decision_row: bool,
}

/// Splits `room` into a cluster view of the given width, and the logs beside it.
fn split_at_width(room: PixelSize, width: f64) -> (PixelSize, Option<PixelSize>) {
    (PixelSize { width, ..room }, Some(PixelSize { width: room.width - width, ..room }))
}

/// Computes the layout outside lessons and manual mode.
fn lay_out_plain(
    room: PixelSize,
    chosen: Option<ServerArrangement>,
    contents: VisualizationLayoutInputs,
) -> ClusterAndLogsLayout {
    let narrow = room.width < PLAIN_RING_AND_LOGS_WIDTH;
    let entries = contents.entries;
    let prefers_rows = entries == LogEntriesOrigin::Given
        || room.height < RING_AND_LOGS_MIN.height
        || narrow && entries == LogEntriesOrigin::Written;
    let arrangement =
        chosen.unwrap_or(if prefers_rows { ServerArrangement::Rows } else { ServerArrangement::Ring });

    let half = PixelSize { height: (room.height / 2.0).floor(), ..room };
    let (stage, logs) = match (arrangement, narrow) {
        (ServerArrangement::Rows, true) => split_at_width(room, (room.width * NARROW_ROWS_SHARE).round()),
        (ServerArrangement::Rows, false) => {
            split_at_width(room, (room.width * ROWS_SHARE).max(ROWS_WIDTH).round())
        }
        (ServerArrangement::Ring, false) => {
            split_at_width(room, (room.width * RING_SHARE).max(RING_WIDTH_MIN).round())
        }
        (ServerArrangement::Ring, true) if entries == LogEntriesOrigin::None => (room, None),
        (ServerArrangement::Ring, true) => (half, Some(half)),
    };

    let rows = LogRowSize::new(contents.servers, stage.height);
    ClusterAndLogsLayout {
        cluster: ClusterLayout { arrangement, rows, ..ClusterLayout::ring(stage) },
        logs,
        has_decision_row: false,
    }
}

/// Computes the layout of a picture of size `room`. `chosen` is the user's arrangement, if any.
pub fn lay_out_picture(
    room: PixelSize,
    chosen: Option<ServerArrangement>,
    contents: VisualizationLayoutInputs,
    layers: Option<&LessonDisplaySettings>,
) -> ClusterAndLogsLayout {
    if layers.is_none() && !contents.is_manual {
        lay_out_plain(room, chosen, contents)
    } else {
        lay_out_with_decisions(room, chosen, contents, layers)
    }
}

/// Computes the layout for lessons and manual mode, which need room for inboxes and decisions.
fn lay_out_with_decisions(
    room: PixelSize,
    chosen: Option<ServerArrangement>,
    contents: VisualizationLayoutInputs,
    layers: Option<&LessonDisplaySettings>,
) -> ClusterAndLogsLayout {
    let shows = |layer| layers.is_none_or(|layers| layers.shows(layer));
    let offers_messages = layers.is_some_and(|layers| layers.offers_messages);
    let has_inboxes = contents.is_manual || offers_messages;
    let has_band = layers.is_some()
        && (contents.is_joint || !shows(HideablePictureLayer::Logs) && shows(HideablePictureLayer::Terms));
    let room = PixelSize { height: room.height - if has_band { BAND_HEIGHT } else { 0.0 }, ..room };

    // A small picture has no room for a ring and its logs.
    let is_small = room.width < RING_AND_LOGS_MIN.width && contents.entries != LogEntriesOrigin::None
        || room.height < RING_AND_LOGS_MIN.height;
    let chosen =
        if is_small { Some(ServerArrangement::Rows) } else { layers.map_or(chosen, |it| it.arrangement) };
    let mut plain = lay_out_plain(room, chosen, contents);
    if !shows(HideablePictureLayer::Logs) {
        plain.cluster = ClusterLayout::ring(room);
    } else if has_inboxes {
        plain.cluster.size = PixelSize { width: (room.width * INBOX_RING_SHARE).round(), ..room };
    }

    // Fall back to rows if the inboxes do not fit around the ring.
    let fits_inboxes = contents.servers <= INBOX_RING_SERVERS_MAX
        && !contents.has_cuts
        && plain.cluster.size.width >= INBOX_RING.width
        && room.height >= INBOX_RING.height;
    let is_ring = plain.cluster.arrangement == ServerArrangement::Ring && (fits_inboxes || !has_inboxes);

    let has_client_row =
        !is_ring && (shows(HideablePictureLayer::Client) || has_inboxes && contents.has_requests);
    let head = if has_client_row {
        CLIENTS_HEAD
    } else if room.width < RING_AND_LOGS_MIN.width || room.height < TITLED_HEIGHT_MIN {
        INDEXES_HEAD
    } else {
        ROWS_HEAD
    };
    let cell_share = if layers.is_some() { LESSON_CELL_SHARE } else { MANUAL_CELL_SHARE };
    let rows = LogRowSize::with_gaps(contents.servers, room.height, head, cell_share);

    let width = if is_ring {
        plain.cluster.size.width
    } else if shows(HideablePictureLayer::Logs) {
        cluster_width_in_rows(room.width, rows, contents, layers)
    } else {
        let centred = if offers_messages { CENTRED_ACTIVE_WIDTH } else { CENTRED_PASSIVE_WIDTH };
        (room.width / 2.0 + centred / 2.0).min(room.width)
    };

    let logs = (shows(HideablePictureLayer::Logs) && width < room.width)
        .then_some(PixelSize { width: room.width - width, ..room });
    let arrangement = if is_ring { ServerArrangement::Ring } else { ServerArrangement::Rows };
    let stage =
        ClusterLayout { size: PixelSize { width, ..room }, arrangement, rows, has_inboxes, has_client_row };
    ClusterAndLogsLayout { cluster: stage, logs, has_decision_row: has_band }
}

/// Returns the cluster view's width when servers are drawn in rows. Half of any spare width is added, which
/// centres the picture.
fn cluster_width_in_rows(
    width: f64,
    rows: LogRowSize,
    contents: VisualizationLayoutInputs,
    layers: Option<&LessonDisplaySettings>,
) -> f64 {
    let acts_on_messages = layers.is_none_or(|layers| layers.offers_messages);
    let columns = layers.map_or(DEFAULT_COLUMNS, |layers| layers.columns.max(COLUMNS_MIN)) as f64;

    if width < RING_AND_LOGS_MIN.width {
        if !contents.is_manual && !acts_on_messages {
            return (width * NARROW_ROWS_SHARE).round();
        }
        // Omit the count of further messages if long logs need its room.
        let logs = columns * NARROW_COLUMN + NARROW_LOGS_PADDING;
        return if logs > width - CARD_AND_COUNT_WIDTH { ONE_CARD_WIDTH } else { CARD_AND_COUNT_WIDTH };
    }

    let column =
        if columns <= WIDE_COLUMNS_MAX { rows.cell * COMMAND_ASPECT } else { rows.cell + TERM_PADDING };
    let values = if layers.is_none_or(|layers| layers.shows(HideablePictureLayer::Values)) {
        VALUES_WIDTH
    } else {
        0.0
    };
    let logs = (columns * column + values + LOGS_PADDING).max(LOGS_WIDTH_MIN);

    let (minimum, preferred) = if acts_on_messages {
        ACTIVE_INBOX_WIDTHS
    } else if contents.is_manual {
        PASSIVE_INBOX_WIDTHS
    } else {
        (ROWS_WIDTH, ROWS_WIDTH)
    };
    let cluster = (width - logs).clamp(minimum, preferred);
    let spare = (width - logs - cluster).max(0.0);
    (cluster + spare / 2.0).round()
}

#[cfg(test)]
mod tests {
    use super::*;
    use ServerArrangement::{Ring, Rows};

    #[test]
    fn rows_are_for_given_logs_and_for_small_rooms_in_which_the_logs_matter() {
        let table = [
            ((1400.0, 560.0), None, LogEntriesOrigin::Written, false, Ring, true),
            ((1400.0, 560.0), None, LogEntriesOrigin::Given, false, Rows, true),
            ((1400.0, 560.0), Some(Ring), LogEntriesOrigin::Given, false, Ring, true),
            ((390.0, 480.0), None, LogEntriesOrigin::None, false, Ring, false),
            ((390.0, 480.0), None, LogEntriesOrigin::Written, false, Rows, true),
            ((390.0, 480.0), Some(Ring), LogEntriesOrigin::Written, false, Ring, true),
            ((800.0, 200.0), None, LogEntriesOrigin::None, false, Rows, true),
            ((1400.0, 560.0), None, LogEntriesOrigin::Written, true, Ring, true),
            ((1000.0, 560.0), None, LogEntriesOrigin::Written, true, Rows, true),
            ((390.0, 480.0), None, LogEntriesOrigin::None, true, Rows, true),
        ];
        for ((width, height), chosen, entries, is_manual, arrangement, has_logs) in table {
            let contents = VisualizationLayoutInputs {
                servers: 5,
                entries,
                is_manual,
                has_cuts: false,
                has_requests: false,
                is_joint: false,
            };
            let division = lay_out_picture(PixelSize { width, height }, chosen, contents, None);
            let found = (division.cluster.arrangement, division.logs.is_some());
            assert_eq!(found, (arrangement, has_logs), "{width} {entries:?} {is_manual}");
        }
    }
}
