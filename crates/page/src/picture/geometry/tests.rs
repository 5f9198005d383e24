//! Tests that servers, clients and messages stay inside the cluster view and clear of each other.

use super::dimensions::{BOTTOM_MARGIN, SIDE_MARGIN, TOP_MARGIN};
use super::partition::SERVER_DISTANCE_MIN;
use super::shapes::SvgRect;
use super::*;
use crate::state::page_state::ServerArrangement;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::sites::SiteLayout;
use wavetank_sim::{ClientId, Endpoint};
use wavetank_timeline::term_history::RecordedCutLinks;

/// Typical sizes of the cluster view: on phones, beside the logs with and without the tools, and on a
/// projector.
const ROOMS: [(f64, f64); 7] = [
    (320.0, 300.0),
    (390.0, 480.0),
    (400.0, 420.0),
    (480.0, 560.0),
    (560.0, 400.0),
    (640.0, 560.0),
    (860.0, 780.0),
];

fn ring(servers: u8, width: f64, height: f64) -> ClusterGeometry {
    ClusterGeometry::new(servers, ClusterLayout::ring(PixelSize { width, height }))
}

fn rows(servers: u8, width: f64, height: f64) -> ClusterGeometry {
    let arrangement = ServerArrangement::Rows;
    let rows = LogRowSize::new(servers.into(), height);
    ClusterGeometry::new(
        servers,
        ClusterLayout {
            arrangement,
            rows,
            has_labels: width >= 240.0,
            ..ClusterLayout::ring(PixelSize { width, height })
        },
    )
}

fn rings() -> impl Iterator<Item = ClusterGeometry> {
    ROOMS.into_iter().flat_map(|(width, height)| (1..=9).map(move |servers| ring(servers, width, height)))
}

/// The cuts of every partition into two sides, with one of the sides.
fn partitions(servers: u8) -> impl Iterator<Item = (ServerSet, RecordedCutLinks)> {
    let all = ServerSet::first(servers);
    (1..1_u16 << (servers - 1)).map(move |bits| {
        let side: ServerSet = all.iter().filter(|id| bits >> id.slot() & 1 == 1).collect();
        let mut cuts = RecordedCutLinks::default();
        all.iter().for_each(|id| cuts[id.slot()] = if side.contains(id) { all.minus(side) } else { side });
        (side, cuts)
    })
}

fn assert_inside_the_view_and_apart(geometry: ClusterGeometry, places: &ClusterPositions) {
    for (n, at) in places.servers.iter().enumerate() {
        let across = SIDE_MARGIN - 0.5..=geometry.width - SIDE_MARGIN + 0.5;
        let down = TOP_MARGIN - 0.5..=geometry.height - BOTTOM_MARGIN + 0.5;
        assert!(across.contains(&at.x) && down.contains(&at.y), "{geometry:?} {at:?}");
        assert!(
            places.servers[..n].iter().all(|other| at.distance(*other) >= SERVER_DISTANCE_MIN),
            "{geometry:?}"
        );
        assert!(places.clients.iter().all(|(_, client)| at.distance(*client) >= 80.0), "{geometry:?}");
    }
}

#[test]
fn servers_are_inside_the_view_and_apart_from_each_other_and_the_client() {
    for geometry in rings() {
        assert_inside_the_view_and_apart(
            geometry,
            &geometry.positions(&RecordedCutLinks::default(), &[ClientId::PERSON]),
        );
    }
}

#[test]
fn a_partition_is_one_wall_with_a_side_on_either_hand() {
    for geometry in rings() {
        for (side, cuts) in partitions(geometry.servers) {
            let places = geometry.positions(&cuts, &[ClientId::PERSON]);
            assert_inside_the_view_and_apart(geometry, &places);
            let [wall] = places.partition_lines[..] else {
                panic!("{geometry:?} {side:?}: {:?}", places.partition_lines)
            };
            let is_left = |id: &ServerId| places.servers[id.slot()].x < wall.from.x;
            let all = ServerSet::first(geometry.servers);
            let left: ServerSet = all.iter().filter(is_left).collect();
            assert!(left == side || left == all.minus(side), "{geometry:?} {side:?}");
        }
    }
}

#[test]
fn each_side_has_room_for_its_client_and_messages_end_at_the_wall() {
    for geometry in rings() {
        for (side, cuts) in partitions(geometry.servers) {
            let hosts =
                [side, ServerSet::first(geometry.servers).minus(side)].map(|it| it.iter().last().unwrap());
            let places = geometry.positions(&cuts, &hosts.map(ClientId::local_to));
            assert_inside_the_view_and_apart(geometry, &places);
            let wall = places.partition_lines[0].from.x;
            for (host, (_, at)) in hosts.iter().zip(&places.clients) {
                let server = places.servers[host.slot()];
                assert!(
                    at.x == server.x && (geometry.font_size..server.y).contains(&at.y),
                    "{geometry:?} {side:?}"
                );
            }

            let [from, to] = hosts.map(Endpoint::Server);
            let path = geometry.message_path(&places, from, to);
            let end = path.at(places.find_wall(from, path).unwrap()).x;
            assert!(
                (end - wall).abs() < 12.0 && (end - wall) * (path.from.x - wall) >= 0.0,
                "{geometry:?} {side:?}"
            );
        }
    }
}

#[test]
fn sides_that_do_not_fit_stay_in_the_ring() {
    let geometry = ring(9, 400.0, 420.0);
    let cuts = [ServerSet::first(9); 9];
    assert_eq!(geometry.positions(&cuts, &[]), geometry.positions(&RecordedCutLinks::default(), &[]));
}

#[test]
fn in_rows_each_server_is_at_the_head_of_its_log() {
    let geometry = rows(5, 280.0, 500.0);
    let size = LogRowSize::new(5, 500.0);
    for (_, cuts) in partitions(5) {
        let places = geometry.positions(&cuts, &[]);
        assert_eq!(places.partition_lines.len(), 1);
        for (row, id) in row_order(5, &cuts).into_iter().enumerate() {
            assert_eq!(places.servers[id.slot()].y, size.top(row) + size.cell / 2.0);
        }
    }
}

#[test]
fn in_rows_messages_stay_in_the_margin() {
    for (width, servers) in [(110.0, 5), (110.0, 9), (300.0, 3)] {
        let geometry = rows(servers, width, 480.0);
        let places = geometry.positions(&RecordedCutLinks::default(), &[]);
        for (from, to) in ServerId::first(servers).flat_map(|a| ServerId::first(servers).map(move |b| (a, b)))
        {
            let way = geometry.message_path(&places, Endpoint::Server(from), Endpoint::Server(to));
            for at in [0.0, 0.5, 1.0].map(|part| way.at(part)) {
                assert!((24.0..geometry.margin() - 24.0).contains(&at.x), "{at:?}");
            }
        }
    }
}

#[test]
fn a_one_way_cut_is_no_partition() {
    let mut cuts = RecordedCutLinks::default();
    cuts[0] = ServerSet::first(2);
    assert_eq!(groups(2, &cuts).len(), 1);
    cuts[1] = ServerSet::first(1);
    assert_eq!(groups(2, &cuts).len(), 2);
}

#[test]
fn index_html_draws_the_servers_where_the_page_will() {
    let page = include_str!("../../../../../index.html");
    let geometry = ring(5, 504.0, 500.0);
    let mut expected = vec![format!("viewBox=\"0 0 {} {}\"", geometry.width, geometry.height)];
    let places = geometry.positions(&RecordedCutLinks::default(), &[]).servers;
    expected.extend(places.iter().map(|at| format!("translate({:.0} {:.0})", at.x, at.y)));
    let missing: Vec<_> = expected.iter().filter(|text| !page.contains(text.as_str())).collect();
    assert!(missing.is_empty(), "index.html lacks {missing:?}");
}

fn assert_framed(geometry: ClusterGeometry, sites: &SiteLayout) {
    for (_, cuts) in partitions(geometry.servers).take(6) {
        let places = geometry.positions(&cuts, &[ClientId::PERSON]);
        let frames = place_site_frames(&geometry, &places, sites);
        let list_around =
            |at| Vec::from_iter(frames.iter().filter(|it| it.rect.contains(at)).map(|it| it.site));
        for id in ServerId::first(geometry.servers) {
            assert_eq!(list_around(places.servers[id.slot()]), [sites.site_of(id).unwrap()], "{geometry:?}");
        }
        assert!(list_around(places.clients[0].1).is_empty(), "{geometry:?}");

        let view = SvgRect { corner: SvgPoint::default(), width: geometry.width, height: geometry.height };
        assert!(frames.iter().all(|it| view.contains(it.rect.corner) && view.contains(it.rect.at(1.0, 1.0))));
    }
}

#[test]
fn each_server_is_in_the_frame_of_its_site_and_in_no_other() {
    for text in ["1+1", "3+2", "5+4", "8+1", "1+1+1", "2+2+1", "3+3+3", "1+1+7", "AABBCA"] {
        let servers = SiteLayout::count_servers(text).unwrap();
        let sites = SiteLayout::parse(text, None, servers).unwrap();
        assert_framed(rows(servers, 110.0, 480.0), &sites);

        for (width, height) in ROOMS {
            let geometry =
                ring(servers, width, height).with_sites(PixelSize { width, height }, sites.groups(), 1);
            if geometry.site_grid.is_some() {
                assert_framed(geometry, &sites);
            } else {
                assert!(width < 390.0 || servers > 6 && height < 560.0, "{text} in {width} by {height}");
            }
        }
    }
}

#[test]
fn messages_end_at_the_frame_of_a_site_that_is_cut_off() {
    let sites = SiteLayout::parse("2+2+1", None, 5).unwrap();
    let geometry =
        ring(5, 640.0, 560.0).with_sites(PixelSize { width: 640.0, height: 560.0 }, sites.groups(), 1);
    let grid = geometry.site_grid.unwrap();
    let places = geometry.positions(&RecordedCutLinks::default(), &[]);
    for ends in [[1, 3], [3, 1]].map(|ends| ends.map(|n| ServerId::new(n).unwrap())) {
        let path = geometry.message_path(&places, Endpoint::Server(ends[0]), Endpoint::Server(ends[1]));
        let end = path.at(grid.find_wall(&sites.groups()[..1], ends, path).unwrap());
        assert!((end.x - grid.place_frame(0).at(1.0, 0.0).x).abs() < 12.0, "{ends:?}");
    }
}
