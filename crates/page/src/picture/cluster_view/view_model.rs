//! The plain data from which the cluster is drawn; it is compared to skip needless rendering. It comes from a
//! run (`source.rs`) or, with gaps, from another system's imported files.

use crate::labels;
use crate::picture::geometry::{BezierPath, ClusterGeometry, ClusterPositions, SiteFrame, SvgPoint};
use crate::picture::majority_count::MajorityCount;
use crate::state::run_store::membership::MembershipStatus;
use wavetank_raft::{Configuration, Index, RoleName, ServerId, ServerSet, Term};
use wavetank_sim::{ClientId, CutLinks, PacketName};
use yew::AttrValue;

/// How a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageShape {
    /// A server's request, tinted with the colour of its term.
    Request,
    /// A reply, in a neutral colour.
    Reply,
    /// An AppendEntries, drawn like the cell of its first entry.
    Entry,
    /// A request of a client.
    Client,
    /// An arrowhead without a label, used when there are many messages.
    Arrow,
    /// An arrowhead, which is hollow for the reply.
    Heartbeat,
}

/// The text on a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageLabel {
    None,
    /// A selector of the catalogue's message `stage-message-word`.
    Word(&'static str),
    /// A command, or a reply to one.
    Text(AttrValue),
}

/// A message's shape, label and colour.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageGlyph {
    pub shape: MessageShape,
    pub label: MessageLabel,
    /// The term whose colour the message has, if any.
    pub term: Option<Term>,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct PacketView {
    pub name: PacketName,
    pub glyph: MessageGlyph,
    pub arrives_us: u64,
    /// The fraction of its path at which a stationary message is drawn, as SVG. `None` for a moving one,
    /// which is painted on the canvas.
    pub stopped_at: Option<f64>,
    /// How far a stationary message has moved aside, so that it covers nothing.
    pub shift: SvgPoint,
    /// Whether the user is holding the message back.
    pub held: bool,
    /// Whether the message will be lost, which is drawn as falling off its path.
    pub will_be_lost: bool,
    /// The fraction of its path at which a partition line stops the message.
    pub wall: Option<f64>,
    pub selected: bool,
}

/// The status of one vote that a candidate has requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteStatus {
    Granted,
    Pending,
    Refused,
}

/// A message that will be sent once a disk write completes.
#[derive(Clone, Debug, PartialEq)]
pub struct UnsentMessageView {
    pub to: ServerId,
    pub glyph: MessageGlyph,
}

/// A server, as the cluster view draws it.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerView {
    pub id: ServerId,
    /// The server's name, if it is not S1, S2 and so on.
    pub name: Option<AttrValue>,
    /// The position of the server's centre.
    pub place: SvgPoint,
    /// Whether the server is running, rather than crashed.
    pub up: bool,
    pub paused: bool,
    /// The server's role, if known. Imported logs may not state it.
    pub role: Option<RoleName>,
    /// currentTerm, if it is known.
    pub term: Option<Term>,
    /// commitIndex and the last log index, if they are known.
    pub log: Option<(Index, Index)>,
    /// The server's membership in the displayed configuration.
    pub member: MembershipStatus,
    /// During a membership change, the configuration that this server uses (§6).
    pub configuration: Option<Configuration>,
    /// For a candidate, the status of each voter's vote.
    pub votes: Vec<(ServerId, VoteStatus)>,
    /// The other server that this one has voted for, shown until it knows a leader.
    pub voted_for: Option<ServerId>,
    /// Whether it runs the learner's code.
    pub is_guest: bool,
    /// During a partition, the servers on this one's side.
    pub side: Option<ServerSet>,
    /// For a leader that cannot reach a majority, how many voters it reaches.
    pub reaches: Option<MajorityCount>,
    /// The fraction of an incoming snapshot that has arrived, or one half if its size is unknown.
    pub snapshot: Option<f64>,
    /// The target of a leadership transfer in progress.
    pub transfer_target: Option<ServerId>,
    /// The catalogue selector of a fault of the server's disk or clock.
    pub machine_fault: Option<&'static str>,
    /// Whether the election timer is running. Its progress is read in each frame instead, so a reset causes
    /// no rendering.
    pub election: bool,
    /// The number of pending disk writes.
    pub writes: usize,
    /// Messages that wait for the disk.
    pub waiting: Vec<UnsentMessageView>,
    /// The number of messages that wait for a paused server to resume.
    pub inbox: usize,
    /// The most telling key-value pair of the state machine, if a lesson shows values without logs.
    pub value: Option<String>,
    pub selected: bool,
    /// Whether the server is involved in a violation of a property.
    pub in_violation: bool,
}

impl ServerView {
    /// Whether the server is down and no member, so that nobody waits for it.
    pub fn has_left(&self) -> bool {
        !self.up && matches!(self.member, MembershipStatus::Outside | MembershipStatus::Retired)
    }

    /// A server of which only the position in the cluster is known.
    #[must_use]
    pub fn unknown(id: ServerId, geometry: ClusterGeometry) -> ServerView {
        ServerView {
            id,
            name: None,
            place: geometry.unpartitioned_position(id),
            up: true,
            paused: false,
            role: None,
            term: None,
            log: None,
            member: MembershipStatus::Voter,
            configuration: None,
            votes: Vec::new(),
            voted_for: None,
            is_guest: false,
            side: None,
            reaches: None,
            snapshot: None,
            transfer_target: None,
            machine_fault: None,
            election: false,
            writes: 0,
            waiting: Vec::new(),
            inbox: 0,
            value: None,
            selected: false,
            in_violation: false,
        }
    }

    /// Returns the name to display, shortened if it is long.
    #[must_use]
    pub fn name(&self) -> String {
        self.name.as_ref().map_or_else(|| self.id.to_string(), |name| labels::clip_name(name, 9))
    }
}

/// A link between two servers.
#[derive(Clone, Debug, PartialEq)]
pub struct NetworkLinkView {
    pub a: ServerId,
    pub b: ServerId,
    /// Whether messages from `a` to `b` are cut off.
    pub cut_ab: bool,
    /// Whether messages from `b` to `a` are cut off.
    pub cut_ba: bool,
    /// Whether a partition line, or the line between their sites, shows that the two servers are separated.
    pub crosses_partition: bool,
    /// The term of the leader or candidate at one end, if there is one.
    pub used_in: Option<Term>,
    pub selected: bool,
}

/// A client, as the cluster view draws it.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientView {
    pub id: ClientId,
    /// The server to which the client sends its requests.
    pub presumed_leader: ServerId,
    /// The pending or last request, and how it stands. `None` before the first request.
    pub status: Option<(String, String)>,
    /// Whether that request got a stale answer.
    pub is_stale: bool,
    /// Whether it ended without a result.
    pub has_given_up: bool,
    /// Whether the user has long since moved on from that result.
    pub is_old: bool,
    /// Whether it only stands for the client that will send the first write, which may be a server's own.
    pub is_unnamed: bool,
    /// Whether the client is waiting for a reply, with its timer running.
    pub waits: bool,
    pub selected: bool,
}

/// A frame around servers of one site.
#[derive(Clone, Debug, PartialEq)]
pub struct SiteView {
    pub frame: SiteFrame,
    pub servers: ServerSet,
    /// Whether all links to the other sites are cut.
    pub is_cut_off: bool,
    pub selected: bool,
}

/// The line between two sites.
#[derive(Clone, Debug, PartialEq)]
pub struct SiteLinkView {
    pub path: BezierPath,
    /// The servers at each end.
    pub ends: [ServerSet; 2],
    pub round_trip_us: u64,
    /// Whether all links between the two sites are cut.
    pub is_cut: bool,
}

/// Everything that the cluster view draws.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterView {
    pub geometry: ClusterGeometry,
    pub positions: ClusterPositions,
    pub servers: Vec<ServerView>,
    pub links: Vec<NetworkLinkView>,
    pub sites: Vec<SiteView>,
    pub site_links: Vec<SiteLinkView>,
    pub clients: Vec<ClientView>,
    /// The stationary messages. While the run is paused, these are all messages in flight.
    pub packets: Vec<PacketView>,
    /// The number of messages in flight beyond the limit of those drawn.
    pub omitted_packets: usize,
    /// Whether playback is so fast that lines of traffic replace single messages.
    pub shows_traffic_lines: bool,
    /// Whether to explain joint consensus, because no decision is drawn that counts both majorities.
    pub joint: bool,
}

impl ClusterView {
    /// Returns the directions in which the drawn links are cut.
    #[must_use]
    pub fn read_cuts(&self) -> CutLinks {
        let mut cuts = CutLinks::default();
        for link in &self.links {
            if link.cut_ab {
                cuts[link.a.slot()].insert(link.b);
            }
            if link.cut_ba {
                cuts[link.b.slot()].insert(link.a);
            }
        }
        cuts
    }
}

/// Returns the fraction of a time span that has elapsed at `now_us`, from 0 to 1.
pub fn elapsed_fraction(from_us: u64, to_us: u64, now_us: f64) -> f64 {
    if to_us <= from_us {
        return 1.0;
    }
    ((now_us - from_us as f64) / (to_us - from_us) as f64).clamp(0.0, 1.0)
}
