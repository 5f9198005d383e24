//! Lays out random runs in random rooms: no two labels overlap, nothing leaves its area, the first conflict shows,
//! and more room never shows fewer commands.

use crate::picture::cluster_view::label_layout::{LabelledCluster, find_space, measure_message};
use crate::picture::cluster_view::message_position::resting_pose;
use crate::picture::cluster_view::view_model::MessageLabel;
use crate::picture::cluster_view::{self, ClusterPanelProps};
use crate::picture::geometry::{LogRowSize, PixelSize};
use crate::picture::logs::grid_layout::{GridLayout, GridParts};
use crate::picture::logs::row::{OVERLAP_MAX, place_deleted};
use crate::picture::logs::row_labels::{label_cell, label_indexes, list_blocks};
use crate::picture::logs::view_model::{DeletedLogEntryView, LogCellView, LogRowView, LogViewOptions};
use crate::picture::logs::{self, COLUMNS_MAX};
use crate::picture::tests::perform;
use crate::picture::view_card::measure_body;
use crate::picture::view_layout::ViewLayout;
use crate::state::page_state::{RunView, ServerArrangement};
use crate::state::run_store::{NoAutosave, RunStore};
use rand::rngs::Xoshiro256PlusPlus as Random;
use rand::{RngExt, SeedableRng};
use std::rc::Rc;
use wavetank_explain::layout::figure::{FONT_SIZE_MIN, Figure, Label, Rect, Stroke};
use wavetank_explain::layout::history::RunHistory;
use wavetank_explain::story::chart::{ChartOptions, MessageChart};
use wavetank_raft::{Index, ReadMode, ServerId, ServerSet};
use wavetank_sim::kv::Op;
use wavetank_sim::sites::SiteLayout;
use wavetank_sim::{Action, ClientId, Setup};
use wavetank_timeline::{Run, StartState};

const KEYS: [&str; 6] = ["x", "y", "status", "name", "城市", "account:4711:balance"];
const VALUES: [&str; 7] =
    ["1", "100", "active", "Kim", "上海", "WWW", "a whole sentence that someone has typed"];
/// The picture's size in windows of 360×640 and of 1920×1080.
const ROOMS: [(u32, u32); 2] = [(352, 260), (1864, 770)];

fn write_randomly(random: &mut Random) -> Op {
    Op::put(KEYS[random.random_range(..KEYS.len())], VALUES[random.random_range(..VALUES.len())])
}

fn wait(run: &mut Run, ms: u64) {
    run.run_until(run.world().now_us() + ms * 1000);
}

fn play_randomly(seed: u64, random: &mut Random) -> Run {
    let servers = (seed % 9) as u8 + 1;
    let mut run = Run::new(&Setup::new(servers, seed)).unwrap();
    if servers >= 3 && random.random_ratio(1, 4) {
        let sites =
            SiteLayout::parse(if seed.is_multiple_of(2) { "2" } else { "3" }, Some("30"), servers).unwrap();
        sites.list_link_actions(run.world()).unwrap().into_iter().for_each(|action| _ = run.act(action));
    }

    let batch = [0, 1, 1, 4, 60][random.random_range(0..5)];
    for _ in 0..5 {
        wait(&mut run, 450);
        let leaders: Vec<ServerId> = run.world().leaders().iter().map(|it| it.node.id()).collect();
        for server in leaders.iter().flat_map(|id| vec![*id; batch]) {
            _ = run.act(Action::Propose { server, op: write_randomly(random) });
        }
        wait(&mut run, 100);

        let server = ServerId::new(random.random_range(1..=servers)).unwrap();
        let side: ServerSet = leaders.iter().copied().take(1).chain([server]).collect();
        let client = random.random_ratio(2, 3).then_some(ClientId::local_to(server));
        _ = run.act(match random.random_range(0..12) {
            0..=2 => Action::Partition { groups: vec![side, ServerSet::first(servers).minus(side)] },
            3 => Action::Crash { server },
            4 => Action::Snapshot { server },
            5 => Action::Fire { server, timer: wavetank_raft::Timer::Election },
            6 | 7 => Action::Submit { op: Op::get("x"), to: None, mode: Some(ReadMode::Local), client },
            _ => Action::Submit { op: write_randomly(random), to: None, mode: None, client },
        });
    }
    wait(&mut run, random.random_range(0..40));
    run
}

fn show(run: &Run) -> RunStore {
    let run_store =
        RunStore::new_headless(run.world().setup(), StartState::Empty, &NoAutosave, false).unwrap();
    run_store.load(&run.recording()).unwrap();
    assert_eq!(run_store.with_shown(Run::digest), run.digest());
    run_store
}

/// Calls `check` with random runs, each in the smallest, the largest and six random rooms.
fn check_all(mut check: impl FnMut(&RunStore, PixelSize, &str)) {
    for seed in 0..if std::env::var_os("WAVETANK_LONG").is_some() { 1080 } else { 108 } {
        let random = &mut Random::seed_from_u64(seed);
        let run_store = show(&play_randomly(seed, random));
        let [least, most] = ROOMS;
        let others = [450, 800, 800, most.0, most.0, most.0]
            .map(|widest| (random.random_range(least.0..widest), random.random_range(least.1..most.1)));
        for (width, height) in ROOMS.into_iter().chain(others) {
            check(
                &run_store,
                PixelSize { width: width.into(), height: height.into() },
                &format!("seed {seed}, {width}×{height}"),
            );
        }
    }
}

fn lay_out(run_store: &RunStore, room: PixelSize, view: RunView) -> ViewLayout {
    let sites = cluster_view::source::read_site_layout(run_store);
    ViewLayout::new(
        room,
        Some(view),
        None,
        logs::source::layout_inputs(run_store, 0, false),
        None,
        sites.as_ref().map(SiteLayout::groups),
    )
}

fn assert_apart(areas: &[(Rect, String)], bounds: Rect, place: &str) {
    for (n, (area, name)) in areas.iter().enumerate() {
        assert!(bounds.contains(*area), "{place}: {name} at {area:?} leaves {bounds:?}");
        let covered = areas[..n].iter().find(|other| other.0.overlaps(*area));
        assert_eq!(covered, None, "{place}: covered by {name} at {area:?}");
    }
}

fn measure(label: &Label) -> (Rect, String) {
    assert!(label.size >= FONT_SIZE_MIN, "{label:?}");
    (label.bounds(), label.text.clone())
}

fn read_logs(run_store: &RunStore) -> (Vec<Rc<LogRowView>>, LogViewOptions) {
    let range = logs::source::index_range(run_store);
    let first = range.last.saturating_sub(COLUMNS_MAX).max(range.compacted) + 1;
    let options = LogViewOptions {
        first,
        last: range.last,
        pinned: range.differences,
        by_sides: true,
        detailed: false,
    };
    (logs::source::rows(run_store, &options), options)
}

fn lay_out_logs(
    run_store: &RunStore,
    room: PixelSize,
) -> Option<(Vec<Rc<LogRowView>>, GridLayout, PixelSize)> {
    let scene = lay_out(run_store, room, RunView::Logs).scene?;
    let (rows, options) = read_logs(run_store);
    let parts = GridParts {
        has_names: scene.cluster.arrangement == ServerArrangement::Ring,
        has_values: true,
        has_progress: false,
    };
    let grid = GridLayout::new(&rows, &options, scene.cluster.rows, scene.logs?.width, parts);
    Some((rows, grid, scene.logs?))
}

/// Compares all entries. Returns the first index with two terms, and the first that one log has and another lacks.
fn find_differences(run: &Run) -> [Option<u64>; 2] {
    let logs = || run.world().servers().iter().map(|it| it.node.log());
    let terms = |index| logs().filter_map(move |log| Some(log.get(Index(index))?.term));
    let indexes = 1..=logs().map(|log| log.last_index().0).max().unwrap();
    let lacks = |index: &u64| terms(*index).count() > 0 && logs().any(|log| log.last_index().0 + 1 == *index);
    [indexes.clone().find(|index| terms(*index).min() != terms(*index).max()), indexes.clone().find(lacks)]
}

#[test]
fn the_labels_of_the_logs_keep_to_their_boxes_and_the_first_conflict_shows() {
    let mut old_conflicts = 0;
    check_all(|run_store, room, place| {
        let Some((rows, grid, card)) = lay_out_logs(run_store, room) else { return };
        let GridLayout { size, columns, .. } = &grid;
        let differences = run_store.with_run(find_differences);
        for index in differences.into_iter().flatten() {
            let is_read = rows.iter().flat_map(|row| &row.cells).any(|cell| cell.index.0 == index);
            assert!(is_read && columns.span(index).is_some(), "{place}: {index} is folded");
        }
        old_conflicts += usize::from(differences[0].is_some_and(|index| index + COLUMNS_MAX < columns.first));

        let mut areas: Vec<_> =
            label_indexes(columns, size.head - 6.0, card.width).iter().map(measure).collect();
        for (n, row) in rows.iter().enumerate() {
            let cells = row
                .cells
                .iter()
                .filter_map(|cell| Some((columns.span(cell.index.0)?, label_cell(cell, columns, *size))));
            for ((left, width), labels) in
                cells.chain(list_blocks(row, columns, *size).into_iter().map(|it| (it.span, it.labels)))
            {
                assert_apart(
                    &Vec::from_iter(labels.iter().map(|it| measure(&it.1))),
                    Rect::new(left, 0.0, width, size.cell),
                    place,
                );
                areas.push((Rect::new(left, size.top(n), width, size.cell), format!("a box of {}", row.id)));
            }
            // Each of the last two entries has replaced another.
            let deleted = |cell: &LogCellView| DeletedLogEntryView {
                server: row.id,
                index: cell.index,
                term: cell.term,
                text: String::new(),
            };
            let ghosts = Vec::from_iter(row.cells.iter().rev().take(2).map(deleted));
            for Rect { left, top, right, bottom } in
                place_deleted(row, &ghosts, columns, *size).into_iter().flatten()
            {
                let area = Rect {
                    left,
                    right,
                    top: size.top(n) + top + OVERLAP_MAX,
                    bottom: size.top(n) + bottom - 1.0,
                };
                areas.push((area, format!("a deleted entry of {}", row.id)));
            }
            let values = grid.place_values(row);
            for (line, value) in values.iter().cloned().enumerate() {
                let continues = line == 1 && values[0].text.ends_with('=');
                assert!(value.text.contains('=') || continues, "{place}: {value:?}");
                areas.push(measure(&Label { y: value.y + size.top(n), ..value }));
            }
        }
        assert_apart(&areas, Rect::new(0.0, 0.0, card.width, card.height), place);
    });
    assert!(old_conflicts > 0);
}

fn list_commands(rows: &[Rc<LogRowView>], grid: &GridLayout) -> Vec<String> {
    let labels =
        rows.iter().flat_map(|row| &row.cells).flat_map(|cell| label_cell(cell, &grid.columns, grid.size));
    labels.filter(|(class, _)| *class == "cell-text").map(|(_, label)| label.text).collect()
}

#[test]
fn more_room_never_shows_fewer_commands() {
    check_all(|run_store, room, place| {
        let (rows, options) = read_logs(run_store);
        let parts = GridParts { has_names: room.height % 2.0 == 0.0, has_values: true, has_progress: false };
        let count = |(wider, higher): (f64, f64)| {
            let size = LogRowSize::new(rows.len(), room.height + higher);
            list_commands(
                &rows,
                &GridLayout::new(&rows, &options, size, (room.width * 0.7).floor() + wider, parts),
            )
            .len()
        };
        let counts = [(0.0, 0.0), (7.0, 0.0), (7.0, 30.0), (40.0, 30.0), (40.0, 300.0)].map(count);
        assert!(counts.is_sorted(), "{place}: {counts:?}");

        // The same holds for the whole picture, unless the room brings the ring or the sites back, or moves the logs.
        let larger = PixelSize { width: room.width + 40.0, height: room.height + 30.0 };
        let [(one, fewer), (other, more)] = [room, larger].map(|room| {
            let cluster = lay_out(run_store, room, RunView::Logs).scene.unwrap().cluster;
            (
                (cluster.arrangement, cluster.size.width == room.width),
                lay_out_logs(run_store, room).map(|(rows, grid, _)| list_commands(&rows, &grid).len()),
            )
        });
        assert!(one != other || fewer <= more, "{place}: {fewer:?} > {more:?}");
    });
}

fn play_with_three(commands: &str) -> (Vec<Rc<LogRowView>>, GridLayout) {
    let mut run = Run::new(&Setup::new(3, 1)).unwrap();
    format!("timeout S1; wait 60ms; {commands}")
        .split("; ")
        .for_each(|command| assert!(perform(&mut run, command)));
    let (rows, grid, _) = lay_out_logs(&show(&run), PixelSize { width: 1224.0, height: 450.0 }).unwrap();
    (rows, grid)
}

#[test]
fn the_type_shrinks_before_a_command_or_a_value_is_cut() {
    let (rows, grid) = play_with_three("put x 100; put status active; put test hello; wait 500ms");
    assert_eq!(list_commands(&rows[..1], &grid), ["x = 100", "status = active", "test = hello"]);
    assert_eq!(
        Vec::from_iter(grid.place_values(&rows[0]).into_iter().map(|it| it.text)),
        ["test = hello", "status = active", "x = 100"]
    );
}

#[test]
fn a_value_that_is_too_wide_takes_two_lines() {
    let (rows, _) = play_with_three("put destination Copenhagen; wait 300ms");
    let options = LogViewOptions { first: 1, last: 1, pinned: [None; 2], by_sides: true, detailed: false };
    let parts = GridParts { has_names: false, has_values: true, has_progress: false };
    let grid = GridLayout::new(&rows, &options, LogRowSize::new(3, 260.0), 290.0, parts);
    assert_eq!(
        Vec::from_iter(grid.place_values(&rows[0]).into_iter().map(|it| it.text)),
        ["destination =", "Copenhagen"]
    );
}

#[test]
fn values_lead_with_what_differs() {
    let (rows, _) =
        play_with_three("put a 1; put x 1; wait 300ms; partition S1 S2 | S3; put x 2; put a 1; wait 300ms");
    assert_eq!(Vec::from_iter(rows.iter().map(|row| &row.values[0])), ["x = 2", "x = 2", "x = 1"]);
}

#[test]
fn a_snapshot_shows_its_values_last_index_and_last_term() {
    let (rows, grid) =
        play_with_three("put x 3; put y 9; put x 4; wait 400ms; snapshot S1; put x 5; wait 200ms");
    let labels = list_blocks(&rows[0], &grid.columns, grid.size).remove(0).labels;
    assert_eq!(
        Vec::from_iter(labels.into_iter().map(|it| it.1.text)),
        ["snapshot · last index 3, last term 1", "x = 4, y = 9"]
    );
}

#[test]
fn no_label_or_resting_message_of_the_cluster_covers_another() {
    // How many of the user's requests there were to show, and how many found room.
    let mut notes = (0, 0);
    check_all(|run_store, room, place| {
        for whole in [RunView::Logs, RunView::Clients].map(|view| lay_out(run_store, room, view)) {
            let Some(layout) = whole.scene.map(|it| it.cluster) else { continue };
            let props = ClusterPanelProps {
                layout,
                detailed: false,
                layers: None,
                surroundings: whole.surroundings(),
            };
            let wanted = cluster_view::source::read_cluster(run_store, &props);
            notes.0 += wanted.clients.iter().filter(|client| client.status.is_some()).count();
            let LabelledCluster { view, servers, clients, wall_labels, repairs, add_button, cut_marks } =
                LabelledCluster::new(wanted, &props.surroundings, layout.size.width, true);
            notes.1 += clients.iter().filter(|client| client.1.is_some()).count();
            assert!(servers.iter().all(|labels| labels.term.is_some()), "{place}: a term is missing");

            let unit = layout.size.width / view.geometry.width;
            for (at, radius) in find_space(&view.servers, view.geometry).discs {
                let core = Rect::centred(at.x * unit, at.y * unit, radius * unit, radius * unit);
                assert!(
                    whole.menu.is_none_or(|menu| !menu.overlaps(core)),
                    "{place}: the menu covers {core:?}"
                );
            }

            let texts = servers
                .iter()
                .flat_map(|it| [&it.term, &it.role, &it.remark])
                .chain(clients.iter().map(|it| &it.1));
            let mut areas: Vec<_> =
                texts.flatten().chain(&wall_labels).map(|it| (it.area, it.lines.concat())).collect();
            areas.extend(clients.iter().map(|it| (it.0, "a client".into())));
            areas.extend(
                cut_marks.iter().flatten().map(|at| (Rect::centred(at.x, at.y, 20.0, 20.0), "a cut".into())),
            );
            areas.extend(
                repairs.iter().map(|it| it.area).chain(add_button).map(|area| (area, "a button".into())),
            );
            areas.extend(cluster_view::sites::list_label_areas(&view).map(|area| (area, "a site".into())));
            let name = view.geometry.server_radius() / 2.0;
            areas.extend(
                view.servers.iter().map(|it| (Rect::centred(it.place.x, it.place.y, name, name), it.name())),
            );

            let bounds = Rect::new(
                0.0,
                0.0,
                view.geometry.width + props.surroundings.extra_width,
                view.geometry.height,
            );
            assert_apart(&areas, bounds, place);
            for packet in &view.packets {
                if let MessageLabel::Text(text) = &packet.glyph.label {
                    assert!(text.contains(char::is_alphanumeric), "{place}: a message says only {text}");
                }
                let way = view.geometry.message_path(&view.positions, packet.name.from, packet.name.to);
                let Rect { left, top, right, bottom } =
                    measure_message(&packet.glyph, way, view.geometry.message_scale());
                let at = resting_pose(packet, way).at;
                let area = Rect::new(at.x + left, at.y + top, right - left, bottom - top);
                assert!(
                    bounds.contains(area) && !areas.iter().any(|it| it.0.overlaps(area)),
                    "{place}: {}",
                    packet.name
                );
            }
        }
    });
    println!("{} of {} requests are shown", notes.1, notes.0);
    assert!(notes.1 * 100 >= notes.0 * 95, "leaving labels out is no way to keep them apart: {notes:?}");
}

fn assert_figure_is_clear(figure: &Figure, width: f64, place: &str) {
    let arrows = figure
        .parts
        .iter()
        .flat_map(|part| &part.paths)
        .filter(|it| matches!(it.0, Stroke::Request | Stroke::Reply));
    let areas = Vec::from_iter(figure.labels().map(measure));
    for piece in arrows.flat_map(|it| it.1.split('M').skip(1)) {
        let [x0, y0, x1, y1] = Vec::from_iter(piece.split([' ', 'L']).map(|it| it.parse().unwrap()))[..]
        else {
            panic!("{piece}")
        };
        assert!(x0 <= x1 && x1 <= width, "{place}: {piece} runs backwards, or out of the chart");
        assert_eq!(
            areas.iter().find(|it| it.0.is_crossed((x0, y0), (x1, y1))),
            None,
            "{place}: crossed by {piece}"
        );
    }
    assert_apart(
        &Vec::from_iter(figure.labels().map(measure)),
        Rect::new(0.0, 0.0, width, figure.height),
        place,
    );
}

#[test]
fn no_label_or_arrow_of_the_messages_or_the_clients_covers_a_label() {
    check_all(|run_store, room, place| {
        let card = lay_out(run_store, room, RunView::Clients).card.unwrap();
        run_store.with_run(|run| {
            let PixelSize { width, height } = measure_body(room, 1.0);
            let latest = ChartOptions {
                width,
                height,
                shows_heartbeats: width % 3.0 == 1.0,
                ..ChartOptions::default()
            };
            let chart = MessageChart::new(run, run.events(), latest);
            assert_figure_is_clear(&chart.figure, width, place);
            let earlier =
                MessageChart::new(run, run.events(), ChartOptions { before: chart.cut_at, ..latest });
            assert_figure_is_clear(&earlier.figure, width, place);

            let room = measure_body(
                PixelSize { width: card.right - card.left, height: card.bottom - card.top },
                2.0,
            );
            let history = RunHistory::of_run(run, true);
            let order = history.find_order(history.default_key().unwrap_or_default());
            let chart = history.draw(&order, &history.list_drawn(&order), room.width, room.height);
            assert_figure_is_clear(&chart.figure, room.width, place);
            assert!(chart.figure.height <= room.height, "{place}");
        });
    });
}
