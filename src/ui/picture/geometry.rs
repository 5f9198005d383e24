//! Where everything stands on the stage. Nothing here knows a browser.

use crate::raft::{MAX_SERVERS, ServerId, ServerSet};
use crate::sim::{ClientId, Endpoint};
use crate::ui::browser::math;

/// A point on the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// To the right.
    pub x: f64,
    /// Down.
    pub y: f64,
}

impl Point {
    /// How far it is to another point.
    #[must_use]
    pub fn distance(self, other: Point) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }

    /// The point so far to the right and down.
    #[must_use]
    pub fn moved(self, x: f64, y: f64) -> Point {
        Point { x: self.x + x, y: self.y + y }
    }

    /// The point at a fraction of the way to another one.
    #[must_use]
    pub fn towards(self, other: Point, fraction: f64) -> Point {
        Point { x: self.x + (other.x - self.x) * fraction, y: self.y + (other.y - self.y) * fraction }
    }
}

/// How far servers that are cut off move away.
const APART: f64 = 34.0;
/// How close servers get when the sides of a partition stand beside each other.
const CLOSEST: f64 = 140.0;
/// A server that leaves the top of the ring stays this far down, below the buttons in the corners.
const CORNER: f64 = 104.0;

/// The radius of the mark on a cut link.
pub const CUT_MARK: f64 = 10.0;

/// Below the lowest server of a narrow stage, where the clients stand.
const COMPACT_FOOT: f64 = 185.0;

/// Above the highest server, for its timers; below the lowest one, for its role and the line at the foot of the stage.
const HEAD: f64 = 62.0;
const FOOT: f64 = 108.0;
/// On the left, for clients; on the right, for timers.
const LEFT: f64 = 232.0;
const RIGHT: f64 = 62.0;
/// The ring is no wider than this: links would get too long.
const REACH_MAX: f64 = 400.0;
/// Where the place is not much wider than high, clients stand below the ring instead of beside it.
const COMPACT: f64 = 1.25;
/// On a large screen nothing is larger than this, in CSS pixels for a unit.
const SCALE_MAX: f64 = 1.25;
/// The height of letters, in CSS pixels.
const LETTERS: f64 = 13.5;
/// The same on a very small stage. The smallest text, at 0.95 em, is then 12 pixels high.
const LETTERS_MIN: f64 = 12.7;
/// Before a narrow stage is drawn smaller than this, its ring is squeezed.
const SCALE_SMALL: f64 = 0.6;

/// The place for the stage, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Room {
    /// Its width.
    pub width: f64,
    /// Its height.
    pub height: f64,
    /// Whether the panel around it is not much wider than high. Lines below the stage take some of its height, so this must not
    /// follow from its own: the two would change each other for ever.
    pub compact: bool,
}

impl Room {
    /// A place of that size, in a panel that is as large.
    #[must_use]
    pub fn new(width: f64, height: f64) -> Room {
        Room { width, height, compact: Room::is_compact(width, height) }
    }

    /// Whether a panel of that size is not much wider than high.
    #[must_use]
    pub fn is_compact(width: f64, height: f64) -> bool {
        width < COMPACT * height
    }
}

/// The stage's measures. Servers are drawn as large as there is room, and stand where the room is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Geometry {
    /// How many servers.
    pub servers: u8,
    /// For a narrow screen: higher than wide.
    pub compact: bool,
    width: f64,
    height: f64,
    /// The height of letters.
    pub letters: f64,
}

impl Geometry {
    /// The layout for the given numbers of servers and clients, in an area of that width and height in CSS pixels.
    #[must_use]
    pub fn new(servers: u8, clients: u8, room: Room) -> Geometry {
        let Room { width, height, compact } = room;
        // The least that they need, so that no server stands in another one's words.
        let (least_width, squeezed_width, least_height) = match (compact, servers) {
            (true, ..=5) => (460.0, 460.0, 500.0),
            (true, _) => (560.0, 560.0, 630.0),
            (false, ..=5) => (850.0, 660.0, 388.0),
            (false, 6..=8) => (960.0, 720.0, 470.0),
            (false, _) => (1000.0, 760.0, 520.0),
        };
        let of_clients = if clients > 2 && !compact { 80.0 * f64::from(clients) + 80.0 } else { 0.0 };
        let squeezed = (width / squeezed_width).min(SCALE_SMALL);
        let across = (width / least_width).max(squeezed);
        let scale = across.min(height / f64::max(least_height, of_clients)).clamp(0.25, SCALE_MAX);
        let letters = (LETTERS / scale).clamp(11.0, 26.0).round().max((LETTERS_MIN / scale).ceil());
        Geometry {
            servers,
            compact,
            width: (width / scale).round(),
            height: (height / scale).round(),
            letters,
        }
    }

    /// The width of the stage.
    #[must_use]
    pub fn width(&self) -> f64 {
        self.width
    }

    /// The height of the stage.
    #[must_use]
    pub fn height(&self) -> f64 {
        self.height
    }

    /// The radius of a server.
    #[must_use]
    pub fn radius(&self) -> f64 {
        match (self.servers, self.compact) {
            (..=5, false) => 44.0,
            (..=7, false) => 39.0,
            (_, false) => 36.0,
            (..=5, true) => 45.0,
            (..=7, true) => 38.0,
            (_, true) => 33.0,
        }
    }

    /// The direction in which a server stands, from above to the right.
    fn turn(&self, slot: usize) -> f64 {
        let start = if self.servers == 2 { 0.5 } else { -0.25 };
        (start + slot as f64 / f64::from(self.servers)) * std::f64::consts::TAU
    }

    /// The middle of the ring, and how far it reaches to the sides and up.
    fn ring(&self) -> (Point, f64, f64) {
        let (left, right, foot) = if self.compact { (70.0, 70.0, COMPACT_FOOT) } else { (LEFT, RIGHT, FOOT) };
        // With an odd number nobody stands right below the middle.
        let lowest =
            (0..usize::from(self.servers)).map(|slot| math::sin(self.turn(slot))).fold(0.0, f64::max);
        let up = (self.height - HEAD - foot) / (1.0 + lowest);
        let aside = ((self.width - left - right) / 2.0).min(REACH_MAX);
        (Point { x: (self.width + left - right) / 2.0, y: HEAD + up }, aside, up)
    }

    /// Where a server stands when all are connected.
    #[must_use]
    pub fn home(&self, id: ServerId) -> Point {
        let (Point { x, y }, aside, up) = self.ring();
        if self.servers == 1 {
            return Point { x, y };
        }
        let turn = self.turn(id.slot());
        Point { x: x + aside * math::cos(turn), y: y + up * math::sin(turn) }
    }

    /// Where all servers stand: those that hear each other stay together, and move away from the rest.
    #[must_use]
    pub fn places(&self, cuts: &[ServerSet; MAX_SERVERS as usize]) -> Vec<Point> {
        let groups = groups(self.servers, cuts);
        let homes: Vec<Point> = ServerId::first(self.servers).map(|id| self.home(id)).collect();
        if groups.len() < 2 {
            return homes;
        }
        self.side_by_side(&groups, &homes).unwrap_or_else(|| self.outwards(&groups, homes))
    }

    /// Each group squeezed sideways, and the groups spread over the width of the ring. Nothing if that is too narrow.
    fn side_by_side(&self, groups: &[ServerSet], homes: &[Point]) -> Option<Vec<Point>> {
        let (center, aside, _) = self.ring();
        let mut places = homes.to_vec();
        let mut widths = Vec::new();
        for group in groups {
            let left = group.iter().map(|id| homes[id.slot()].x).fold(f64::MAX, f64::min);
            for percent in (40..=100).step_by(5) {
                for id in group.iter() {
                    let Point { x, y } = homes[id.slot()];
                    places[id.slot()] =
                        Point { x: (x - left) * f64::from(percent) / 100.0, y: y.max(CORNER) };
                }
                if group.iter().all(|id| nearest(id, *group, &places) >= CLOSEST) {
                    break;
                }
            }
            widths.push((*group, group.iter().map(|id| places[id.slot()].x).fold(0.0, f64::max)));
        }
        let taken: f64 = widths.iter().map(|(_, width)| width).sum();
        let between = (2.0 * aside - taken) / (groups.len() - 1) as f64;
        let crowded = |group: &ServerSet| group.iter().any(|id| nearest(id, *group, &places) < CLOSEST);
        if between < CLOSEST || groups.iter().any(crowded) {
            return None;
        }
        // From left to right as in the ring. Of two groups with the same middle, the larger one is nearer to the clients.
        let rank = |group: ServerSet| middle(group, homes).x.round() as i64 - i64::from(group.len());
        let mut left = center.x - aside;
        for (group, width) in crate::collections::by_key(widths, |(group, _)| rank(*group)) {
            group.iter().for_each(|id| places[id.slot()].x += left);
            left += width + between;
        }
        Some(places)
    }

    /// Each group moved a little away from the middle of the ring.
    fn outwards(&self, groups: &[ServerSet], mut places: Vec<Point>) -> Vec<Point> {
        let (center, ..) = self.ring();
        for group in groups {
            let n = f64::from(group.len());
            let middle = middle(*group, &places);
            let far = middle.distance(center);
            if far < 1.0 {
                continue;
            }
            // A small group moves further than a large one, and sideways further than up or down.
            let shift = APART * (1.0 - n / (f64::from(self.servers) * 1.4));
            let (dx, dy) = ((middle.x - center.x) / far, (middle.y - center.y) / far);
            let wide = if self.compact { 0.8 } else { 1.7 };
            for id in group.iter() {
                let place = &mut places[id.slot()];
                // Nobody is moved off the stage.
                let room = self.radius() + 18.0;
                place.x = (place.x + dx * shift * wide).clamp(room, self.width - room);
                let foot = if self.compact { COMPACT_FOOT } else { room + 36.0 };
                place.y = (place.y + dy * shift * 0.6).clamp(room, self.height - foot);
            }
        }
        places
    }

    /// Where a client stands.
    #[must_use]
    pub fn client(&self, id: ClientId) -> Point {
        match (self.compact, id.0) {
            (false, 1) => Point { x: 96.0, y: self.height - 110.0 },
            (false, n) => Point { x: 96.0, y: 80.0 * f64::from(n - 1) - 40.0 },
            (true, n) => {
                // Beside each other at the foot.
                let part = [0.5, 0.27, 0.73, 0.5, 0.07, 0.93].get(usize::from(n)).copied().unwrap_or(0.5);
                Point { x: self.width * part, y: self.height - 60.0 }
            }
        }
    }

    /// The distance from a server's middle down to the baseline of its label.
    #[must_use]
    pub fn label_drop(radius: f64) -> f64 {
        radius + 31.0
    }

    /// Where the mark of a cut link stands: at this fraction of the link, or as near to it as servers and their labels allow.
    #[must_use]
    pub fn cut_mark(&self, places: &[Point], from: Point, to: Point, fraction: f64) -> Point {
        let shifts = (0..8).flat_map(|step| [0.04, -0.04].map(|size| size * f64::from(step)));
        let mut points = shifts.map(|shift| from.towards(to, fraction + shift));
        let free = points.find(|at| !places.iter().any(|server| self.hides_mark(*server, *at)));
        free.unwrap_or(from.towards(to, fraction))
    }

    /// Whether a cut mark would touch the server at that place, or a label of usual length below it.
    fn hides_mark(&self, server: Point, mark: Point) -> bool {
        let label = server.moved(0.0, Geometry::label_drop(self.radius()) - 0.3 * self.letters);
        let on_label = (mark.x - label.x).abs() < 2.6 * self.letters + CUT_MARK
            && (mark.y - label.y).abs() < 0.7 * self.letters + CUT_MARK;
        on_label || server.distance(mark) < self.radius() + 2.0 * CUT_MARK
    }

    /// The way of a message: where it starts and ends. Each direction keeps to its right.
    #[must_use]
    pub fn way(&self, places: &[Point], from: Endpoint, to: Endpoint) -> (Point, Point) {
        let at = |end: Endpoint| match end {
            Endpoint::Server(id) => {
                (places.get(id.slot()).copied().unwrap_or_default(), self.radius() + 17.0)
            }
            Endpoint::Client(id) => (self.client(id), 34.0),
        };
        let ((a, gap_a), (b, gap_b)) = (at(from), at(to));
        let length = a.distance(b).max(1.0);
        let (dx, dy) = ((b.x - a.x) / length, (b.y - a.y) / length);
        let (side_x, side_y) = (-dy * 8.0, dx * 8.0);
        let (gap_a, gap_b) = (gap_a.min(length * 0.45), gap_b.min(length * 0.45));
        (
            Point { x: a.x + dx * gap_a + side_x, y: a.y + dy * gap_a + side_y },
            Point { x: b.x - dx * gap_b + side_x, y: b.y - dy * gap_b + side_y },
        )
    }
}

/// The middle of a group.
fn middle(group: ServerSet, places: &[Point]) -> Point {
    let n = f64::from(group.len());
    group.iter().map(|id| places[id.slot()]).fold(Point::default(), |sum, at| sum.moved(at.x / n, at.y / n))
}

/// The distance from a server to the nearest other one among these.
fn nearest(id: ServerId, among: ServerSet, places: &[Point]) -> f64 {
    let others = among.iter().filter(|other| *other != id);
    others.map(|other| places[id.slot()].distance(places[other.slot()])).fold(f64::MAX, f64::min)
}

/// The groups of servers that hear each other, directly or through others, largest number of groups
/// last to be found first: in the order of their first servers.
#[must_use]
pub fn groups(servers: u8, cuts: &[ServerSet; MAX_SERVERS as usize]) -> Vec<ServerSet> {
    let mut rest = ServerSet::first(servers);
    let mut groups = Vec::new();
    while let Some(first) = rest.iter().next() {
        let mut group: ServerSet = [first].into_iter().collect();
        loop {
            let near = |id: &ServerId| {
                group
                    .iter()
                    .any(|member| !cuts[member.slot()].contains(*id) && !cuts[id.slot()].contains(member))
            };
            let more: ServerSet = rest.minus(group).iter().filter(near).collect();
            if more.is_empty() {
                break;
            }
            group = group.or(more);
        }
        rest = rest.minus(group);
        groups.push(group);
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(n: u8) -> ServerId {
        ServerId::new(n).unwrap()
    }

    /// Places in which the stage has stood: on a phone in landscape, on laptops, in a wide and in a high window.
    const ROOMS: [(f64, f64); 6] =
        [(704.0, 366.0), (910.0, 318.0), (1066.0, 482.0), (1500.0, 532.0), (2190.0, 892.0), (760.0, 600.0)];
    /// On phones.
    const PHONES: [(f64, f64); 3] = [(320.0, 316.0), (390.0, 412.0), (540.0, 700.0)];

    fn all() -> impl Iterator<Item = Geometry> {
        let rooms = ROOMS.into_iter().chain(PHONES);
        rooms
            .flat_map(|room| (1..=9).map(move |servers| Geometry::new(servers, 1, Room::new(room.0, room.1))))
    }

    #[test]
    fn servers_stand_on_the_stage_and_apart_from_each_other() {
        for geometry in all() {
            let room = geometry.radius() + 14.0;
            let places = geometry.places(&Default::default());
            for (n, place) in places.iter().enumerate() {
                assert!(place.x > room && place.x < geometry.width() - room, "{geometry:?} {place:?}");
                assert!(place.y > room && place.y < geometry.height() - room, "{geometry:?} {place:?}");
                for other in &places[..n] {
                    assert!(place.distance(*other) > 2.0 * room, "{geometry:?}: {places:?}");
                }
            }
        }
    }

    #[test]
    fn the_page_begins_with_the_servers_in_their_places() {
        let page = include_str!("../../../index.html");
        // Of a window of 1440 × 900, and of a phone of 390 × 844.
        for (width, height) in [(1072.0, 480.0), (384.0, 376.0)] {
            let geometry = Geometry::new(5, 1, Room::new(width, height));
            let mut expected =
                vec![format!("viewBox=\"0 0 {:.0} {:.0}\"", geometry.width(), geometry.height())];
            let places = geometry.places(&Default::default());
            expected.extend(places.iter().map(|at| format!("translate({:.0} {:.0})", at.x, at.y)));
            let missing: Vec<_> = expected.iter().filter(|text| !page.contains(text.as_str())).collect();
            assert!(missing.is_empty(), "index.html lacks {missing:?}");
        }
    }

    #[test]
    fn clients_stand_apart_from_each_other_and_from_the_servers() {
        for (clients, room) in (1..=6).flat_map(|clients| ROOMS.map(|room| (clients, room))) {
            let geometry = Geometry::new(5, clients, Room::new(room.0, room.1));
            let places: Vec<Point> = (1..=clients).map(|n| geometry.client(ClientId(n))).collect();
            for (n, place) in places.iter().enumerate() {
                assert!(place.y >= 34.0 && place.y <= geometry.height() - 60.0, "{geometry:?} {place:?}");
                assert!(
                    places[..n].iter().all(|other| place.distance(*other) >= 79.0),
                    "{geometry:?}: {places:?}"
                );
                assert!(
                    ServerId::first(5).all(|id| geometry.home(id).distance(*place) > 130.0),
                    "{geometry:?}"
                );
            }
        }
    }

    #[test]
    fn where_there_is_little_room_servers_and_letters_are_large_enough() {
        for (width, height) in ROOMS {
            let geometry = Geometry::new(5, 1, Room::new(width, height));
            let scale = (width / geometry.width()).min(height / geometry.height());
            assert!(scale * 2.0 * geometry.radius() >= 72.0, "{geometry:?}");
            assert!(scale * geometry.letters >= 12.9, "{geometry:?}");
        }
    }

    #[test]
    fn who_is_cut_off_moves_away() {
        let geometry = Geometry::new(5, 1, Room::new(ROOMS[2].0, ROOMS[2].1));
        let mut cuts = [ServerSet::EMPTY; MAX_SERVERS as usize];
        let all = ServerSet::first(5);
        let small: ServerSet = [id(1), id(2)].into_iter().collect();
        for server in all.iter() {
            cuts[server.slot()] = if small.contains(server) { all.minus(small) } else { small };
        }
        assert_eq!(groups(5, &cuts), [small, all.minus(small)]);
        let places = geometry.places(&cuts);
        let apart = places[0].distance(places[4]);
        assert!(apart > geometry.home(id(1)).distance(geometry.home(id(5))) + 10.0);
    }

    /// The two sides of every partition, and where the servers stand in it.
    fn partitions(geometry: Geometry) -> impl Iterator<Item = ([ServerSet; 2], Vec<Point>)> {
        let all = ServerSet::first(geometry.servers);
        (1..1_u16 << (geometry.servers - 1)).map(move |bits| {
            let one: ServerSet = all.iter().filter(|id| bits >> id.slot() & 1 == 1).collect();
            let mut cuts = [ServerSet::EMPTY; MAX_SERVERS as usize];
            one.iter().for_each(|id| cuts[id.slot()] = all.minus(one));
            ([one, all.minus(one)], geometry.places(&cuts))
        })
    }

    #[test]
    fn on_a_wide_stage_the_sides_of_a_partition_stand_left_and_right() {
        let geometry = Geometry::new(5, 1, Room::new(ROOMS[2].0, ROOMS[2].1));
        for (sides, places) in partitions(geometry) {
            let [one, other] =
                sides.map(|side| side.iter().map(|id| places[id.slot()].x).collect::<Vec<_>>());
            let is_left =
                |a: &[f64], b: &[f64]| a.iter().all(|a| b.iter().all(|b| a + 2.0 * geometry.radius() < *b));
            assert!(is_left(&one, &other) || is_left(&other, &one), "{sides:?}: {places:?}");
        }
    }

    #[test]
    fn in_no_partition_do_servers_touch() {
        for geometry in all() {
            let all = ServerSet::first(geometry.servers);
            for (sides, places) in partitions(geometry) {
                let least = all.iter().map(|id| nearest(id, all, &places)).fold(f64::MAX, f64::min);
                assert!(least > 2.0 * geometry.radius(), "{geometry:?} {sides:?}: {least}");
            }
        }
    }

    #[test]
    fn on_a_wide_stage_no_cut_mark_of_five_servers_lies_on_a_label() {
        for geometry in all().filter(|geometry| geometry.servers == 5 && !geometry.compact) {
            for ([one, other], places) in partitions(geometry) {
                for (a, b) in one.iter().flat_map(|a| other.iter().map(move |b| (a, b))) {
                    let mark = geometry.cut_mark(&places, places[a.slot()], places[b.slot()], 0.5);
                    let hidden = places.iter().any(|server| geometry.hides_mark(*server, mark));
                    assert!(!hidden, "{geometry:?} {one:?}: {a} to {b}");
                }
            }
        }
    }

    #[test]
    fn on_a_narrow_stage_no_partition_pushes_a_server_towards_the_clients() {
        for geometry in all().filter(|geometry| geometry.compact) {
            let lowest = |places: &[Point]| places.iter().map(|place| place.y).fold(0.0, f64::max);
            let usual = lowest(&geometry.places(&Default::default()));
            for (sides, places) in partitions(geometry) {
                assert!(lowest(&places) <= usual + 0.01, "{geometry:?} {sides:?}");
            }
        }
    }

    #[test]
    fn whoever_is_cut_off_stays_on_the_stage() {
        for geometry in all().filter(|geometry| geometry.servers > 1) {
            for alone in ServerId::first(geometry.servers) {
                let mut cuts = [ServerSet::EMPTY; MAX_SERVERS as usize];
                cuts[alone.slot()] = ServerSet::first(geometry.servers).minus([alone].into_iter().collect());
                let place = geometry.places(&cuts)[alone.slot()];
                let room = geometry.radius() + 14.0;
                assert!(
                    place.x > room && place.x < geometry.width() - room,
                    "{alone}: {geometry:?} {place:?}"
                );
                assert!(
                    place.y > room && place.y < geometry.height() - room,
                    "{alone}: {geometry:?} {place:?}"
                );
            }
        }
    }

    #[test]
    fn a_one_way_cut_parts_two_servers_only_when_nobody_is_between_them() {
        let mut cuts = [ServerSet::EMPTY; MAX_SERVERS as usize];
        cuts[0].insert(id(2));
        assert_eq!(groups(3, &cuts).len(), 1);
        assert_eq!(groups(2, &cuts).len(), 2);
    }
}
