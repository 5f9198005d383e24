//! Validates actions and applies them to the world.

use super::{Draft, Watch, World};
use crate::i18n::{Said, say};
use crate::kv::{Command, Op, TEXT_MAX};
use crate::raft::{
    Change, Configuration, Durable, Input, MAX_SERVERS, Node, Payload, ReadMode, RoleName, Rule, Rules,
    ServerId, ServerSet, Timer, Unobserved, rules,
};
use crate::sim::action::{Action, CLOCK_PPM_MAX, CLOCK_PPM_MIN, Refusal};
use crate::sim::bounds::{check_range, check_span};
use crate::sim::client::{QUEUE_MAX, Wish};
use crate::sim::content::DropReason;
use crate::sim::disk::Disk;
use crate::sim::event::{self, Event, EventId, What};
use crate::sim::names::{ClientId, Endpoint, PacketName};
use crate::sim::net::{Packet, cuts_between};
use crate::sim::options::Options;
use crate::sim::presets::{Cuts, Places};
use crate::sim::server::{Running, Server};
use crate::sim::workload::Workload;

impl World {
    /// Checks whether an action would have an effect, without applying it.
    ///
    /// # Errors
    /// The reason why the action would be refused.
    pub fn check(&self, action: &Action) -> Result<(), Refusal> {
        let server = |id| self.existing(id);
        let running = |id| self.running(id);
        let active = |id| self.active(id);
        let message =
            |name: PacketName| self.network.packet(name).ok_or(Refusal::NoSuchMessage { message: name });
        let ensure = |held: bool, refusal: Refusal| if held { Ok(()) } else { Err(refusal) };

        ensure(!(self.options.paper && action.is_beyond_paper()), Refusal::BeyondPaper)?;
        match action {
            Action::Crash { server: id } => {
                makes_sense(server(*id)?.up, || say!("cannot-crash", server = *id))
            }
            Action::Restart { server: id } => {
                ensure(!server(*id)?.up, Refusal::Up { server: *id })?;
                ensure(!server(*id)?.retired, Refusal::Retired { server: *id })
            }
            Action::Pause { server: id } => ensure(!running(*id)?.paused, Refusal::Already),
            Action::Resume { server: id } => ensure(running(*id)?.paused, Refusal::NotPaused { server: *id }),
            Action::Fire { server: id, timer } => {
                let runs = active(*id)?.timer(*timer).is_some();
                ensure(runs, Refusal::NoTimer { server: *id, timer: *timer })
            }
            Action::StepDown { server: id } => {
                let follows = active(*id)?.brief().role == RoleName::Follower;
                ensure(!follows, Refusal::Follows { server: *id })
            }
            Action::Send { from, to, empty } => {
                server(*to)?;
                let node = &active(*from)?.node;
                let some = node.has_request_for(*to);
                if *empty && from != to {
                    check_heartbeat(node, *to)?;
                }
                ensure(some, Refusal::NothingToSend { server: *from, peer: *to })
            }
            Action::Drop { message: name } => message(*name).map(drop),
            Action::Duplicate { message: name } => {
                message(*name)?;
                let between_servers = name.from.server().is_some() && name.to.server().is_some();
                ensure(between_servers, Refusal::ClientLink)?;
                let why = || say!("cannot-duplicate-again", message = *name);
                makes_sense(self.network.next_copy(*name).is_some(), why)
            }
            Action::Hold { message: name } => ensure(!message(*name)?.held, Refusal::Held { message: *name }),
            Action::Release { message: name } => {
                ensure(message(*name)?.held, Refusal::NotHeld { message: *name })
            }
            Action::Deliver { message: name } => match message(*name)?.name.to {
                Endpoint::Server(id) => {
                    active(id).map(drop).map_err(|_| Refusal::ReceiverGone { receiver: name.to })
                }
                Endpoint::Client(_) => Ok(()),
            },
            Action::Cut { from, to } | Action::Mend { from, to } => {
                server(*from)?;
                server(*to)?;
                ensure(from != to, Refusal::SameServer { server: *from })?;
                let cut = self.network.is_cut(Endpoint::Server(*from), Endpoint::Server(*to));
                ensure(cut == matches!(action, Action::Mend { .. }), Refusal::Already)
            }
            Action::Partition { groups } => {
                for id in groups.iter().flat_map(|group| group.iter()) {
                    server(id)?;
                }
                ensure(self.cuts_of(groups) != *self.network.cuts(), Refusal::Already)
            }
            Action::Heal => ensure(self.network.any_cut(), Refusal::Already),
            Action::Schedule { fault, every_us, for_us } => self.check_schedule(*fault, *every_us, *for_us),
            Action::Workload(workload) => {
                workload.check().map_err(|why| Refusal::Nonsense { why })?;
                let now = self.workload.unwrap_or(Workload::none());
                ensure((workload.clients, now.clients) != (0, 0) && *workload != now, Refusal::Already)
            }
            Action::Calm => ensure(!self.schedules.running().is_empty(), Refusal::Already),
            Action::LinkPreset { preset } => {
                let cuts = preset.cuts(&self.places()).map_err(|why| Refusal::Nonsense { why })?;
                ensure(cuts != *self.network.cuts(), Refusal::Already)
            }
            Action::SetLink { from, to, link } => {
                from.iter().chain(to).try_for_each(|id| server(*id).map(drop))?;
                ensure(
                    from.is_some() == to.is_some(),
                    Refusal::Nonsense { why: say!("cannot-set-half-link") },
                )?;
                let options = Options { link: *link, ..self.options.clone() };
                options.check().map_err(|why| Refusal::Nonsense { why })
            }
            Action::Mislead { leader, follower, .. } => {
                ensure(active(*leader)?.node.is_leader(), Refusal::NotLeader { server: *leader })?;
                let why = say!("cannot-mislead-itself", leader = *leader);
                ensure(leader != follower, Refusal::Nonsense { why })?;
                server(*follower).map(drop)
            }
            Action::SetOptions { options } => {
                // The run may already have snapshots or membership changes, which Figure 2 lacks.
                let why = say!("cannot-restrict-later");
                ensure(self.options.paper || !options.paper, Refusal::Nonsense { why })?;
                options.check().map_err(|why| Refusal::Nonsense { why })
            }
            Action::SetRules { off } => ensure(*off != self.rules, Refusal::Already),
            Action::Propose { server: id, op } => {
                // A guest gets the command even if it is not the leader: its own code must refuse it.
                let may_append = active(*id)?.node.is_leader() || self.seats.contains(*id);
                ensure(may_append, Refusal::NotLeader { server: *id })?;
                check_texts(op)
            }
            Action::Manual { on } => ensure(*on != self.manual, Refusal::Already),
            Action::Boot { server: id } => {
                let next = ServerId::new(self.servers.len() as u8 + 1).ok_or(Refusal::Full)?;
                let why = say!("cannot-boot", next);
                ensure(*id == next, Refusal::Nonsense { why })
            }
            Action::Change { change, at } => {
                for id in named_by(change).iter() {
                    ensure(!server(id)?.retired, Refusal::Retired { server: id })?;
                }
                self.asked(*at).map(drop)
            }
            Action::Transfer { to, at } => {
                ensure(!server(*to)?.retired, Refusal::Retired { server: *to })?;
                self.asked(*at).map(drop)
            }
            Action::Snapshot { server: id } => active(*id).map(drop),
            Action::Tear { server: id } => {
                makes_sense(running(*id)?.disk.writing_entries() > 0, || say!("cannot-tear", server = *id))
            }
            Action::Wipe { server: id } => {
                ensure(!server(*id)?.retired, Refusal::Retired { server: *id })?;
                let fresh = self.rules.is_on(Rule::FreshIdentity);
                ensure(!fresh || self.servers.len() < usize::from(MAX_SERVERS), Refusal::Full)
            }
            Action::SetClock { server: id, ppm } => {
                let known = server(*id)?.clock_ppm;
                let why = say!(
                    "cannot-set-clock",
                    least = CLOCK_PPM_MIN.to_string(),
                    most = CLOCK_PPM_MAX.to_string()
                );
                ensure((CLOCK_PPM_MIN..=CLOCK_PPM_MAX).contains(ppm), Refusal::Nonsense { why })?;
                ensure(known != *ppm, Refusal::Already)
            }
            Action::SetDisk { server: id, lies, fsync } => {
                let disk = &server(*id)?.disk;
                let range = fsync.map_or(Ok(()), |range| check_range("fsync", range, 0));
                range.map_err(|why| Refusal::Nonsense { why })?;
                ensure((disk.lies, disk.fsync) != (*lies, *fsync), Refusal::Already)
            }
            Action::StallDisk { server: id, for_us } => {
                let disk = &server(*id)?.disk;
                check_span("stall", *for_us).map_err(|why| Refusal::Nonsense { why })?;
                ensure(!self.manual, Refusal::Nonsense { why: say!("cannot-stall-when-manual") })?;
                ensure(disk.stalls_until_us < self.now_us + for_us, Refusal::Already)
            }
            Action::Submit { op, to, client, .. } => {
                to.iter().try_for_each(|id| server(*id).map(drop))?;
                let client = client.unwrap_or(ClientId::PERSON);
                let unknown = || Refusal::Nonsense { why: say!("cannot-no-client", client) };
                let queued = self.client(client).ok_or_else(unknown)?.queue.len();
                makes_sense(queued < QUEUE_MAX, || say!("cannot-queue", queued))?;
                check_texts(op)
            }
        }
    }

    /// Applies an action now. A refused action also produces an event, which holds the reason.
    ///
    /// # Errors
    /// The reason why the action was refused.
    pub fn act<W: Watch>(&mut self, action: &Action, observer: &mut W) -> Result<EventId, Refusal> {
        let (id, done) = self.act_because(action, None, observer);
        done.map(|()| id)
    }

    /// Like [`World::act`], with a cause for scheduled actions. Returns the event's id even if the action is
    /// refused.
    pub(super) fn act_because<W: Watch>(
        &mut self,
        action: &Action,
        cause: Option<EventId>,
        observer: &mut W,
    ) -> (EventId, Result<(), Refusal>) {
        let checked = self.check(action);
        let touched = checked.is_ok().then(|| self.touched_by(action)).flatten();
        let what = || What::Acted { action: action.clone(), refused: None };
        let mut draft = self.begin(touched, [cause, None], what, observer);
        let id = draft.id;

        if checked.is_ok() {
            self.carry_out_action(action, &mut draft, observer);
            (0..self.servers.len()).for_each(|slot| self.plan(slot));
            self.agenda.put_clients(&self.clients);
        }

        // A valid request may still be declined by the server. The event holds its rule checks.
        let declined = draft.refused.take().filter(|_| action.asks_server());
        let done = checked.and(match declined {
            Some((server, why)) => Err(Refusal::Declined { server, why }),
            None => Ok(()),
        });
        if let Some(Event { what: What::Acted { refused, .. }, .. }) = &mut self.told {
            *refused = done.clone().err();
        }

        draft.acted = done.is_ok() && !action.only_asks();
        self.close(&draft, observer);
        if done.is_ok() {
            self.follow_up(action, id, observer);
            self.forget_endings();
        }
        (id, done)
    }

    /// Returns the server that gets a membership change or a transfer: `at`, or else the active leader of the
    /// highest term.
    pub(super) fn asked(&self, at: Option<ServerId>) -> Result<ServerId, Refusal> {
        let leaders = self.servers.iter().filter(|server| server.is_active() && server.node.is_leader());
        let id = match at {
            Some(id) => id,
            None => leaders.max_by_key(|s| s.node.term()).map(|s| s.node.id()).ok_or(Refusal::NoLeader)?,
        };
        self.active(id).map(|_| id)
    }

    fn existing(&self, id: ServerId) -> Result<&Server, Refusal> {
        self.server(id).ok_or(Refusal::NoSuchServer { server: id, servers: self.servers.len() as u8 })
    }

    /// A server that has not crashed.
    fn running(&self, id: ServerId) -> Result<&Server, Refusal> {
        match self.existing(id)? {
            server if server.up => Ok(server),
            server if server.retired => Err(Refusal::Retired { server: id }),
            _ => Err(Refusal::Down { server: id }),
        }
    }

    /// A server that has neither crashed nor been paused.
    fn active(&self, id: ServerId) -> Result<&Server, Refusal> {
        let server = self.running(id)?;
        if server.paused { Err(Refusal::Paused { server: id }) } else { Ok(server) }
    }

    /// Returns the server whose state the action changes directly.
    fn touched_by(&self, action: &Action) -> Option<ServerId> {
        match action {
            Action::Crash { server }
            | Action::Restart { server }
            | Action::Pause { server }
            | Action::Resume { server }
            | Action::StepDown { server }
            | Action::Snapshot { server }
            | Action::Tear { server }
            | Action::Wipe { server }
            | Action::Propose { server, .. } => Some(*server),
            Action::Send { from, .. } => Some(*from),
            Action::Change { at, .. } | Action::Transfer { at, .. } => self.asked(*at).ok(),
            _ => None,
        }
    }

    fn carry_out_action<W: Watch>(&mut self, action: &Action, draft: &mut Draft, observer: &mut W) {
        match action {
            Action::Crash { server } => self.crash(*server),
            Action::Restart { server } => self.restart(*server, draft, observer),
            Action::Pause { server } => self.servers[server.slot()].paused = true,
            Action::Resume { server } => self.resume(*server),
            Action::StepDown { server } => self.on_server(*server, Input::SteppedDown, draft, observer),
            Action::Propose { server, op } => {
                let command = Command { client: 0, serial: 0, session: false, op: op.clone() };
                let payload = Payload::Command(command.encode());
                self.on_server(*server, Input::Proposed(vec![payload]), draft, observer);
            }
            Action::Send { from, to, empty } => {
                let node = &self.servers[from.slot()].node;
                let effect = match empty {
                    true => node.send_heartbeat_for(*to, self.rules),
                    false => node.send_for(*to, self.rules),
                };
                if let Some(effect) = effect {
                    self.carry_out(*from, effect, draft, observer);
                }
            }
            Action::Hold { message } => self.network.hold(*message),
            Action::Release { message } => self.network.release(*message, self.now_us),
            Action::Duplicate { message } => {
                if let Some(copy) = self.network.duplicate(*message) {
                    self.tell_sent(copy);
                }
            }
            Action::Cut { .. }
            | Action::Mend { .. }
            | Action::Partition { .. }
            | Action::Heal
            | Action::LinkPreset { .. } => {
                self.network.set_cuts(self.cuts_after(action));
                if let Some(event) = &mut self.told {
                    event.cuts = Some(Box::new(*self.network.cuts()));
                }
            }
            Action::SetLink { from, to, link } => match (from, to) {
                (Some(from), Some(to)) => self.network.set_link(*from, *to, *link),
                _ => {
                    self.options.link = *link;
                    self.network.default = *link;
                }
            },
            Action::Mislead { leader, follower, next } => {
                let node = &mut self.servers[leader.slot()].node;
                *node = node.clone().with_next(*follower, *next);
            }
            Action::SetOptions { options } => self.set_options(options),
            Action::SetRules { off } => self.rules = *off,
            Action::Manual { on } => self.manual = *on,
            Action::Boot { server } => self.boot(*server, draft, observer),
            Action::Change { change, at } => {
                if let Ok(server) = self.asked(*at) {
                    self.on_server(server, Input::ChangeAsked(*change), draft, observer);
                }
            }
            Action::Transfer { to, at } => {
                if let Ok(server) = self.asked(*at) {
                    self.on_server(server, Input::TransferAsked(*to), draft, observer);
                }
            }
            Action::Snapshot { server } => self.take_snapshot(*server, draft, observer),
            Action::Tear { server } => {
                self.servers[server.slot()].disk.tear(self.now_us);
                self.crash(*server);
            }
            Action::Wipe { server } => self.wipe(*server, draft, observer),
            Action::Schedule { fault, every_us, for_us } => {
                self.set_schedule(*fault, *every_us, *for_us, draft.id);
            }
            Action::Calm => self.schedules.end_all(),
            Action::Workload(workload) => self.set_workload(workload),
            Action::SetClock { server, ppm } => self.servers[server.slot()].clock_ppm = *ppm,
            Action::SetDisk { server, lies, fsync } => {
                let disk = &mut self.servers[server.slot()].disk;
                disk.fsync = *fsync;
                disk.set_lies(*lies);
            }
            Action::StallDisk { server, for_us } => {
                self.servers[server.slot()].disk.stall(self.now_us + for_us);
            }
            Action::Submit { op, to, mode, client } => {
                let slot = usize::from(client.unwrap_or(ClientId::PERSON).0 - 1);
                let reads = matches!(op, Op::Get { .. });
                let mode = mode.unwrap_or(self.options.reads);
                let mode = if reads { mode } else { ReadMode::Log };
                let follower = || self.clients[slot].follower(self.servers.len() as u8);
                let to = to.or_else(|| (mode == ReadMode::Follower).then(follower));

                self.clients[slot].queue.push_back(Wish { op: op.clone(), to, mode });
                if self.clients[slot].begin(self.now_us, draft.id) {
                    self.ask(slot, draft);
                }
            }
            // `follow_up` handles these as separate events.
            Action::Fire { .. } | Action::Deliver { .. } | Action::Drop { .. } => {}
        }
    }

    /// Processes the ordinary events that an action triggers, such as a timeout or a delivery.
    fn follow_up<W: Watch>(&mut self, action: &Action, cause: EventId, observer: &mut W) {
        match action {
            Action::Fire { server, timer } => {
                self.fire(*server, *timer, Some(cause), observer);
            }
            Action::Resume { server } => {
                // Leases that ran out during the pause must expire before the server reads its waiting
                // messages.
                for timer in Timer::LEASES {
                    let over = |running: Running| running.fires_us <= self.now_us;
                    if self.servers[server.slot()].timer(timer).is_some_and(over) {
                        self.fire(*server, timer, Some(cause), observer);
                    }
                }
            }
            Action::Deliver { message } => {
                if let Some(Packet { name, content, cause: sent_by, .. }) = self.network.take(*message) {
                    self.deliver(name, content, [Some(sent_by), Some(cause)], observer);
                }
            }
            Action::Drop { message } => {
                if let Some(Packet { name, content, cause: sent_by, .. }) = self.network.take(*message) {
                    let what = || What::Dropped { message: name, content, reason: DropReason::ByHand };
                    let draft = self.begin(None, [Some(sent_by), Some(cause)], what, observer);
                    self.close(&draft, observer);
                }
            }
            _ => {}
        }
    }

    fn crash(&mut self, id: ServerId) {
        let server = &mut self.servers[id.slot()];
        server.disk.crash(self.now_us);

        // Messages in a paused server's inbox arrive again, and are dropped because it is down.
        for packet in std::mem::take(&mut server.inbox) {
            self.network.put_back(packet, self.now_us);
        }

        // While the server is down, its node shows the disk's contents. Rules that are off take effect at the
        // restart.
        let options = self.options.for_server();
        let node = Node::new(id, options, &server.disk.durable, Rules::ALL_ON, &mut Unobserved);
        server.forget(node);
    }

    fn restart<W: Watch>(&mut self, id: ServerId, draft: &mut Draft, observer: &mut W) {
        let options = self.options.for_server();
        let server = &mut self.servers[id.slot()];
        draft.log_from = server.disk.durable.recover(self.rules, observer);
        let node = Node::new(id, options, &server.disk.durable, self.rules, observer);
        server.forget(node);

        server.up = true;
        draft.reborn = true;
        self.on_server(id, Input::Started, draft, observer);
    }

    /// A new server starts. It knows of no cluster until a leader sends it something.
    fn boot<W: Watch>(&mut self, id: ServerId, draft: &mut Draft, observer: &mut W) {
        let durable = Durable::new(Configuration::NOBODY);
        let node = Node::new(id, self.options.for_server(), &durable, self.rules, observer);
        self.servers.push(Server::new(node, Disk::new(self.setup.seed, id, durable)));
        let server = &mut self.servers[id.slot()];
        server.up = true;

        if draft.server.is_none() {
            draft.server = Some(id);
            if let Some(event) = &mut self.told {
                event.server = Some(id);
                event.change = observer.compares().then(|| event::Change::none(server.tell()));
            }
            draft.reborn = true;
        }

        self.on_server(id, Input::Started, draft, observer);
    }

    /// Destroys a server's disk. Having forgotten its votes and entries, the server must not return under the
    /// same id (D3.8), so a new one boots. With that rule off, it restarts with an empty disk.
    fn wipe<W: Watch>(&mut self, id: ServerId, draft: &mut Draft, observer: &mut W) {
        self.crash(id);
        let first = self.setup.servers;
        let itself =
            rules::guard(self.rules, observer, Rule::FreshIdentity, false, Some(id), None::<ServerId>);
        let server = &mut self.servers[id.slot()];

        if itself {
            // An original member gets the initial configuration again.
            let known = id.number() <= first;
            let configuration = if known { Configuration::of_first(first) } else { Configuration::NOBODY };
            server.disk.replace(Durable::new(configuration));
            self.restart(id, draft, observer);
            return;
        }

        server.retired = true;
        if let Some(next) = ServerId::new(self.servers.len() as u8 + 1) {
            self.boot(next, draft, observer);
        }
    }

    fn resume(&mut self, id: ServerId) {
        let server = &mut self.servers[id.slot()];
        server.paused = false;
        for packet in std::mem::take(&mut server.inbox) {
            self.network.put_back(packet, self.now_us);
        }
    }

    /// Returns the links that are cut after the action.
    fn cuts_after(&self, action: &Action) -> Cuts {
        let mut cuts = *self.network.cuts();
        match action {
            Action::Cut { from, to } => cuts[from.slot()].insert(*to),
            Action::Mend { from, to } => cuts[from.slot()].remove(*to),
            Action::Partition { groups } => cuts = self.cuts_of(groups),
            Action::Heal => cuts = Cuts::default(),
            Action::LinkPreset { preset } => cuts = preset.cuts(&self.places()).unwrap_or(cuts),
            _ => {}
        }
        cuts
    }

    /// Chooses the leader and hubs for a link preset. Active servers are preferred as hubs, and retired ones
    /// are left out.
    fn places(&self) -> Places {
        let leader = self.asked(None).ok();
        let here = || self.servers.iter().filter(|server| !server.retired);
        let id = |server: &Server| server.node.id();
        let hubs = || here().filter(|server| Some(id(server)) != leader);
        let end = |server: &&Server| {
            let log = server.node.log();
            (!server.is_active(), log.last_term(), log.last_index(), id(server))
        };

        Places {
            servers: here().map(id).collect(),
            leader,
            first: hubs().min_by_key(|server| (!server.is_active(), id(server))).map(id),
            last_in_log: hubs().min_by_key(end).map(id),
        }
    }

    fn cuts_of(&self, groups: &[ServerSet]) -> Cuts {
        cuts_between(self.ids().collect(), groups)
    }

    fn set_options(&mut self, options: &Options) {
        let old = std::mem::replace(&mut self.options, options.clone());
        if let Some(event) = &mut self.told {
            event.old_options = Some(Box::new(old));
        }

        self.network.default = options.link;
        for server in &mut self.servers {
            server.node.set_options(options.for_server());
        }
        self.schedule_workload();
    }
}

impl Action {
    /// Whether the action is ordinary use of the cluster, as opposed to a fault or a change of settings.
    fn only_asks(&self) -> bool {
        matches!(self, Action::Submit { .. } | Action::Propose { .. } | Action::Snapshot { .. })
    }

    /// Whether the action asks a server for something that it may decline.
    fn asks_server(&self) -> bool {
        matches!(
            self,
            Action::Change { .. }
                | Action::Transfer { .. }
                | Action::Snapshot { .. }
                | Action::Propose { .. }
        )
    }
}

/// Refuses an action unless the condition holds. The reason is built lazily, since fuzzing checks many
/// actions.
fn makes_sense(held: bool, why: impl FnOnce() -> Said) -> Result<(), Refusal> {
    if held { Ok(()) } else { Err(Refusal::Nonsense { why: why() }) }
}

/// Checks that `node` can send a heartbeat to `to`.
fn check_heartbeat(node: &Node, to: ServerId) -> Result<(), Refusal> {
    let from = node.id();
    let why = if !node.is_leader() {
        say!("cannot-send-heartbeat", server = from)
    } else if node.heartbeat_for(to).is_none() {
        say!("cannot-send-before-snapshot", leader = from, follower = to)
    } else {
        return Ok(());
    };
    Err(Refusal::Nonsense { why })
}

/// Returns the servers that must exist for a membership change.
fn named_by(change: &Change) -> ServerSet {
    match change {
        Change::Add(id) | Change::Learner(id) => [*id].into_iter().collect(),
        Change::Joint { voters, learners, .. } => voters.or(*learners),
        Change::Remove(_) | Change::Leave => ServerSet::EMPTY,
    }
}

/// Whether the texts of an operation are short enough.
fn check_texts(op: &Op) -> Result<(), Refusal> {
    let longest = texts(op).iter().map(|text| text.len()).max().unwrap_or(0);
    if longest <= TEXT_MAX {
        return Ok(());
    }
    Err(Refusal::Nonsense { why: say!("cannot-text-too-long", bytes = longest, most = TEXT_MAX) })
}

/// Returns the keys and values in an operation.
fn texts(op: &Op) -> Vec<&str> {
    match op {
        Op::Get { key } | Op::Delete { key } | Op::Increment { key } => vec![key],
        Op::Put { key, value } | Op::Append { key, value } => vec![key, value],
        Op::Cas { key, expect, value } => {
            let mut texts = vec![key.as_str(), value.as_str()];
            texts.extend(expect.as_deref());
            texts
        }
        Op::Set { value } => vec![value],
        Op::Submit { text } => vec![text],
        Op::Register { .. } => vec![],
    }
}
