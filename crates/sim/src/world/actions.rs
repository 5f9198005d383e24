//! Validates actions and applies them to the world.

use super::{EventDraft, World, WorldObserver};
use crate::action::{Action, CLOCK_PPM_MAX, CLOCK_PPM_MIN};
use crate::action_refusal::ActionRefusal;
use crate::client::{QUEUE_MAX, QueuedRequest};
use crate::disk::Disk;
use crate::event::{self, Event, EventId, EventKind};
use crate::ids::{ClientId, Endpoint, PacketName};
use crate::kv::{KvCommand, Op, TEXT_MAX};
use crate::link_failure_presets::{CutLinks, LinkPresetServers};
use crate::network::{Packet, cuts_between};
use crate::options::SimOptions;
use crate::packet_content::DropReason;
use crate::range_checks::{check_range, check_span};
use crate::server::{RunningTimer, Server};
use crate::site_layout::SiteLayout;
use crate::workload::Workload;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{
    ConfigChange, Configuration, DurableState, Input, MAX_SERVERS, Node, Payload, ReadMode, RoleName, Rule,
    Rules, ServerId, ServerSet, Timer, Unobserved, rules,
};

impl World {
    /// Checks whether an action would have an effect, without applying it.
    ///
    /// # Errors
    /// The reason why the action would be refused.
    pub fn check(&self, action: &Action) -> Result<(), ActionRefusal> {
        let server = |id| self.existing(id);
        let running = |id| self.running_server(id);
        let active = |id| self.active_server(id);
        let message = |name: PacketName| {
            self.network.packet(name).ok_or(ActionRefusal::NoSuchMessage { message: name })
        };
        let ensure = |held: bool, refusal: ActionRefusal| if held { Ok(()) } else { Err(refusal) };

        ensure(!(self.options.paper && action.is_beyond_paper()), ActionRefusal::BeyondPaper)?;
        match action {
            Action::Crash { server: id } => require(server(*id)?.up, || say!("cannot-crash", server = *id)),
            Action::Restart { server: id } => {
                ensure(!server(*id)?.up, ActionRefusal::Up { server: *id })?;
                ensure(!server(*id)?.retired, ActionRefusal::Retired { server: *id })
            }
            Action::Pause { server: id } => ensure(!running(*id)?.paused, ActionRefusal::Already),
            Action::Resume { server: id } => {
                ensure(running(*id)?.paused, ActionRefusal::NotPaused { server: *id })
            }
            Action::Fire { server: id, timer } => {
                let runs = active(*id)?.timer(*timer).is_some();
                ensure(runs, ActionRefusal::NoTimer { server: *id, timer: *timer })
            }
            Action::StepDown { server: id } => {
                let follows = active(*id)?.summary().role == RoleName::Follower;
                ensure(!follows, ActionRefusal::Follows { server: *id })
            }
            Action::Send { from, to, empty } => {
                server(*to)?;
                let node = &active(*from)?.node;
                let some = node.has_request_for(*to);
                if *empty && from != to {
                    check_heartbeat(node, *to)?;
                }
                ensure(some, ActionRefusal::NothingToSend { server: *from, peer: *to })
            }
            Action::Drop { message: name } => message(*name).map(drop),
            Action::Duplicate { message: name } if self.find_retrying_client(*name).is_some() => Ok(()),
            Action::Duplicate { message: name } => {
                message(*name)?;
                let between_servers = name.from.server().is_some() && name.to.server().is_some();
                ensure(between_servers, ActionRefusal::ClientLink)?;
                let why = || say!("cannot-duplicate-again", message = *name);
                require(self.network.next_copy(*name).is_some(), why)
            }
            Action::Hold { message: name } => {
                ensure(!message(*name)?.held, ActionRefusal::Held { message: *name })
            }
            Action::Release { message: name } => {
                ensure(message(*name)?.held, ActionRefusal::NotHeld { message: *name })
            }
            Action::Deliver { message: name } => match message(*name)?.name.to {
                Endpoint::Server(id) => {
                    active(id).map(drop).map_err(|_| ActionRefusal::ReceiverGone { receiver: name.to })
                }
                Endpoint::Client(_) => Ok(()),
            },
            Action::Cut { from, to } | Action::Mend { from, to } => {
                server(*from)?;
                server(*to)?;
                ensure(from != to, ActionRefusal::SameServer { server: *from })?;
                let cut = self.network.is_cut(Endpoint::Server(*from), Endpoint::Server(*to));
                ensure(cut == matches!(action, Action::Mend { .. }), ActionRefusal::Already)
            }
            Action::Partition { groups } => {
                for id in groups.iter().flat_map(|group| group.iter()) {
                    server(id)?;
                }
                ensure(self.cuts_of(groups) != *self.network.cuts(), ActionRefusal::Already)
            }
            Action::Heal => ensure(self.network.any_cut(), ActionRefusal::Already),
            Action::Schedule { fault, every_us, for_us } => self.check_schedule(*fault, *every_us, *for_us),
            Action::Workload(workload) => {
                workload.check().map_err(|why| ActionRefusal::Nonsense { why })?;
                let now = self.workload.unwrap_or(Workload::none());
                ensure((workload.clients, now.clients) != (0, 0) && *workload != now, ActionRefusal::Already)
            }
            Action::Calm => ensure(!self.schedules.running().is_empty(), ActionRefusal::Already),
            Action::LinkPreset { preset } => {
                let cuts =
                    preset.cuts(&self.preset_roles()).map_err(|why| ActionRefusal::Nonsense { why })?;
                ensure(cuts != *self.network.cuts(), ActionRefusal::Already)
            }
            Action::SetLink { from, to, link } => {
                from.iter().chain(to).try_for_each(|id| server(*id).map(drop))?;
                ensure(
                    from.is_some() == to.is_some(),
                    ActionRefusal::Nonsense { why: say!("cannot-set-half-link") },
                )?;
                let options = SimOptions { link: *link, ..self.options.clone() };
                options.check().map_err(|why| ActionRefusal::Nonsense { why })
            }
            Action::Mislead { leader, follower, .. } => {
                ensure(active(*leader)?.node.is_leader(), ActionRefusal::NotLeader { server: *leader })?;
                let why = say!("cannot-mislead-itself", leader = *leader);
                ensure(leader != follower, ActionRefusal::Nonsense { why })?;
                server(*follower).map(drop)
            }
            Action::SetOptions { options } => {
                // The run may already have snapshots or membership changes, which Figure 2 lacks.
                let why = say!("cannot-restrict-later");
                ensure(self.options.paper || !options.paper, ActionRefusal::Nonsense { why })?;
                options.check().map_err(|why| ActionRefusal::Nonsense { why })
            }
            Action::SetRules { off } => ensure(*off != self.rules, ActionRefusal::Already),
            Action::Propose { server: id, op } => {
                // A guest gets the command even if it is not the leader: its own code must refuse it.
                let may_append = active(*id)?.node.is_leader() || self.guest_ids.contains(*id);
                ensure(may_append, ActionRefusal::NotLeader { server: *id })?;
                check_texts(op)
            }
            Action::Manual { on } => ensure(*on != self.manual, ActionRefusal::Already),
            Action::Boot { server: id } => {
                let next = ServerId::new(self.servers.len() as u8 + 1).ok_or(ActionRefusal::Full)?;
                let why = say!("cannot-boot", next);
                ensure(*id == next, ActionRefusal::Nonsense { why })
            }
            Action::Change { change, at } => {
                for id in named_by(change).iter() {
                    ensure(!server(id)?.retired, ActionRefusal::Retired { server: id })?;
                }
                self.admin_target(*at).map(drop)
            }
            Action::Transfer { to, at } => {
                ensure(!server(*to)?.retired, ActionRefusal::Retired { server: *to })?;
                self.admin_target(*at).map(drop)
            }
            Action::Snapshot { server: id } => active(*id).map(drop),
            Action::Tear { server: id } => {
                require(running(*id)?.disk.writing_entries() > 0, || say!("cannot-tear", server = *id))
            }
            Action::Wipe { server: id } => {
                ensure(!server(*id)?.retired, ActionRefusal::Retired { server: *id })?;
                let fresh = self.rules.is_on(Rule::FreshIdentity);
                ensure(!fresh || self.servers.len() < usize::from(MAX_SERVERS), ActionRefusal::Full)
            }
            Action::SetClock { server: id, ppm } => {
                let known = server(*id)?.clock_ppm;
                let why = say!(
                    "cannot-set-clock",
                    least = CLOCK_PPM_MIN.to_string(),
                    most = CLOCK_PPM_MAX.to_string()
                );
                ensure((CLOCK_PPM_MIN..=CLOCK_PPM_MAX).contains(ppm), ActionRefusal::Nonsense { why })?;
                ensure(known != *ppm, ActionRefusal::Already)
            }
            Action::SetDisk { server: id, lies, fsync } => {
                let disk = &server(*id)?.disk;
                let range = fsync.map_or(Ok(()), |range| check_range("fsync", range, 0));
                range.map_err(|why| ActionRefusal::Nonsense { why })?;
                ensure((disk.lies, disk.fsync) != (*lies, *fsync), ActionRefusal::Already)
            }
            Action::StallDisk { server: id, for_us } => {
                let disk = &server(*id)?.disk;
                check_span("stall", *for_us).map_err(|why| ActionRefusal::Nonsense { why })?;
                ensure(!self.manual, ActionRefusal::Nonsense { why: say!("cannot-stall-when-manual") })?;
                ensure(disk.stalls_until_us < self.now_us + for_us, ActionRefusal::Already)
            }
            Action::Submit { op, to, client, .. } => {
                to.iter().try_for_each(|id| server(*id).map(drop))?;
                let client = client.unwrap_or(ClientId::PERSON);
                let unknown = || ActionRefusal::Nonsense { why: say!("cannot-no-client", client) };
                let queued = match (self.client(client), client.local_server()) {
                    (Some(client), _) => client.queue.len(),
                    (None, Some(own)) => server(own).map(|_| 0)?,
                    (None, None) => return Err(unknown()),
                };
                require(queued < QUEUE_MAX, || say!("cannot-queue", queued))?;
                check_texts(op)
            }
        }
    }

    /// Applies an action now. A refused action also produces an event, which holds the reason.
    ///
    /// # Errors
    /// The reason why the action was refused.
    pub fn act<W: WorldObserver>(
        &mut self,
        action: &Action,
        observer: &mut W,
    ) -> Result<EventId, ActionRefusal> {
        let (id, done) = self.act_with_cause(action, None, observer);
        done.map(|()| id)
    }

    /// Like [`World::act`], with a cause for scheduled actions. Returns the event's id even if the action is
    /// refused.
    pub(super) fn act_with_cause<W: WorldObserver>(
        &mut self,
        action: &Action,
        cause: Option<EventId>,
        observer: &mut W,
    ) -> (EventId, Result<(), ActionRefusal>) {
        let checked = self.check(action);
        let touched = checked.is_ok().then(|| self.touched_by(action)).flatten();
        let what = || EventKind::Acted { action: action.clone(), refused: None };
        let mut draft = self.begin_event(touched, [cause, None], what, observer);
        let id = draft.id;

        if checked.is_ok() {
            self.carry_out_action(action, &mut draft, observer);
            if let Action::SetLink { .. }
            | Action::SetOptions { .. }
            | Action::Boot { .. }
            | Action::Wipe { .. } = action
            {
                self.sites = SiteLayout::detect(&self.network, self.servers.len() as u8);
            }
            (0..self.servers.len()).for_each(|slot| self.reschedule(slot));
            self.event_queue.put_clients(&self.clients);
        }

        // A valid request may still be declined by the server. The event holds its rule checks.
        let declined = draft.refused.take().filter(|_| action.can_be_declined());
        let done = checked.and(match declined {
            Some((server, why)) => Err(ActionRefusal::Declined { server, why }),
            None => Ok(()),
        });
        if let Some(Event { what: EventKind::Acted { refused, .. }, .. }) = &mut self.current_event {
            *refused = done.clone().err();
        }

        draft.acted = done.is_ok() && !action.is_plain_request();
        self.finish_event(&draft, observer);
        if done.is_ok() {
            self.follow_up(action, id, observer);
            self.drop_stale_recoveries();
        }
        (id, done)
    }

    /// Returns the server that gets a membership change or a transfer: `at`, or else the active leader of the
    /// highest term.
    pub(super) fn admin_target(&self, at: Option<ServerId>) -> Result<ServerId, ActionRefusal> {
        let leaders = self.servers.iter().filter(|server| server.is_active() && server.node.is_leader());
        let id = match at {
            Some(id) => id,
            None => {
                leaders.max_by_key(|s| s.node.term()).map(|s| s.node.id()).ok_or(ActionRefusal::NoLeader)?
            }
        };
        self.active_server(id).map(|_| id)
    }

    fn existing(&self, id: ServerId) -> Result<&Server, ActionRefusal> {
        self.server(id).ok_or(ActionRefusal::NoSuchServer { server: id, servers: self.servers.len() as u8 })
    }

    /// A server that has not crashed.
    fn running_server(&self, id: ServerId) -> Result<&Server, ActionRefusal> {
        match self.existing(id)? {
            server if server.up => Ok(server),
            server if server.retired => Err(ActionRefusal::Retired { server: id }),
            _ => Err(ActionRefusal::Down { server: id }),
        }
    }

    /// A server that has neither crashed nor been paused.
    fn active_server(&self, id: ServerId) -> Result<&Server, ActionRefusal> {
        let server = self.running_server(id)?;
        if server.paused { Err(ActionRefusal::Paused { server: id }) } else { Ok(server) }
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
            Action::Change { at, .. } | Action::Transfer { at, .. } => self.admin_target(*at).ok(),
            _ => None,
        }
    }

    fn carry_out_action<W: WorldObserver>(
        &mut self,
        action: &Action,
        draft: &mut EventDraft,
        observer: &mut W,
    ) {
        match action {
            Action::Crash { server } => self.crash(*server),
            Action::Restart { server } => self.restart(*server, draft, observer),
            Action::Pause { server } => self.servers[server.slot()].paused = true,
            Action::Resume { server } => self.resume(*server),
            Action::StepDown { server } => self.on_server(*server, Input::SteppedDown, draft, observer),
            Action::Propose { server, op } => {
                let command = KvCommand { client: 0, serial: 0, session: false, op: op.clone() };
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
                    self.record_sent(copy);
                }
            }
            Action::Cut { .. }
            | Action::Mend { .. }
            | Action::Partition { .. }
            | Action::Heal
            | Action::LinkPreset { .. } => {
                self.network.set_cuts(self.cuts_after(action));
                if let Some(event) = &mut self.current_event {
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
                if let Ok(server) = self.admin_target(*at) {
                    self.on_server(server, Input::ChangeAsked(*change), draft, observer);
                }
            }
            Action::Transfer { to, at } => {
                if let Ok(server) = self.admin_target(*at) {
                    self.on_server(server, Input::TransferAsked(*to), draft, observer);
                }
            }
            Action::Snapshot { server } => self.take_snapshot(*server, draft, observer),
            Action::Tear { server } => {
                self.servers[server.slot()].disk.tear(self.now_us);
                self.crash(*server);
            }
            Action::Wipe { server } => self.wipe_disk(*server, draft, observer),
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
                let slot = self.find_or_add_client(client.unwrap_or(ClientId::PERSON));
                let reads = matches!(op, Op::Get { .. });
                let mode = mode.unwrap_or(self.options.reads);
                let mode = if reads { mode } else { ReadMode::Log };
                let follower = || self.clients[slot].follower(self.servers.len() as u8);
                let to = to.or(self.clients[slot].id.local_server());
                let to = to.or_else(|| (mode == ReadMode::Follower).then(follower));

                self.clients[slot].queue.push_back(QueuedRequest { op: op.clone(), to, mode });
                if self.clients[slot].begin(self.now_us, draft.id) {
                    self.send_request(slot, draft);
                }
            }
            // `follow_up` handles these as separate events.
            Action::Fire { .. } | Action::Deliver { .. } | Action::Drop { .. } => {}
        }
    }

    /// Processes the ordinary events that an action triggers, such as a timeout or a delivery.
    fn follow_up<W: WorldObserver>(&mut self, action: &Action, cause: EventId, observer: &mut W) {
        match action {
            Action::Fire { server, timer } => {
                self.fire(*server, *timer, Some(cause), observer);
            }
            Action::Resume { server } => {
                // Leases that ran out during the pause must expire before the server reads its waiting
                // messages.
                for timer in Timer::LEASES {
                    let over = |running: RunningTimer| running.fires_us <= self.now_us;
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
            Action::Duplicate { message } => {
                if let Some(slot) = self.find_retrying_client(*message) {
                    self.wake(slot, observer);
                }
            }
            Action::Drop { message } => {
                if let Some(Packet { name, content, cause: sent_by, .. }) = self.network.take(*message) {
                    let what = || EventKind::Dropped { message: name, content, reason: DropReason::ByHand };
                    let draft = self.begin_event(None, [Some(sent_by), Some(cause)], what, observer);
                    self.finish_event(&draft, observer);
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
        let options = self.options.raft;
        let node = Node::new(id, options, &server.disk.durable, Rules::ALL_ON, &mut Unobserved);
        server.reset_volatile_state(node);
    }

    fn restart<W: WorldObserver>(&mut self, id: ServerId, draft: &mut EventDraft, observer: &mut W) {
        let options = self.options.raft;
        let server = &mut self.servers[id.slot()];
        draft.log_from = server.disk.durable.recover(self.rules, observer);
        let node = Node::new(id, options, &server.disk.durable, self.rules, observer);
        server.reset_volatile_state(node);

        server.up = true;
        draft.reborn = true;
        self.on_server(id, Input::Started, draft, observer);
    }

    /// A new server starts. It knows of no cluster until a leader sends it something.
    fn boot<W: WorldObserver>(&mut self, id: ServerId, draft: &mut EventDraft, observer: &mut W) {
        let durable = DurableState::new(Configuration::NOBODY);
        let node = Node::new(id, self.options.raft, &durable, self.rules, observer);
        self.servers.push(Server::new(node, Disk::new(self.setup.seed, id, durable)));
        let server = &mut self.servers[id.slot()];
        server.up = true;

        if draft.server.is_none() {
            draft.server = Some(id);
            if let Some(event) = &mut self.current_event {
                event.server = Some(id);
                event.change = observer
                    .compares()
                    .then(|| event::ServerStateChange::unchanged(server.refresh_summary()));
            }
            draft.reborn = true;
        }

        self.on_server(id, Input::Started, draft, observer);
    }

    /// Destroys a server's disk. Having forgotten its votes and entries, the server must not return under the
    /// same id (D3.8), so a new one boots. With that rule off, it restarts with an empty disk.
    fn wipe_disk<W: WorldObserver>(&mut self, id: ServerId, draft: &mut EventDraft, observer: &mut W) {
        self.crash(id);
        let first = self.setup.servers;
        let itself =
            rules::guard(self.rules, observer, Rule::FreshIdentity, false, Some(id), None::<ServerId>);
        let server = &mut self.servers[id.slot()];

        if itself {
            // An original member gets the initial configuration again.
            let known = id.number() <= first;
            let configuration = if known { Configuration::of_first(first) } else { Configuration::NOBODY };
            server.disk.replace(DurableState::new(configuration));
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
    fn cuts_after(&self, action: &Action) -> CutLinks {
        let mut cuts = *self.network.cuts();
        match action {
            Action::Cut { from, to } => cuts[from.slot()].insert(*to),
            Action::Mend { from, to } => cuts[from.slot()].remove(*to),
            Action::Partition { groups } => cuts = self.cuts_of(groups),
            Action::Heal => cuts = CutLinks::default(),
            Action::LinkPreset { preset } => cuts = preset.cuts(&self.preset_roles()).unwrap_or(cuts),
            _ => {}
        }
        cuts
    }

    /// Chooses the leader and hubs for a link preset. Active servers are preferred as hubs, and retired ones
    /// are left out.
    fn preset_roles(&self) -> LinkPresetServers {
        let leader = self.admin_target(None).ok();
        let here = || self.servers.iter().filter(|server| !server.retired);
        let id = |server: &Server| server.node.id();
        let hubs = || here().filter(|server| Some(id(server)) != leader);
        let end = |server: &&Server| {
            let log = server.node.log();
            (!server.is_active(), log.last_term(), log.last_index(), id(server))
        };

        LinkPresetServers {
            servers: here().map(id).collect(),
            leader,
            first: hubs().min_by_key(|server| (!server.is_active(), id(server))).map(id),
            last_in_log: hubs().min_by_key(end).map(id),
        }
    }

    fn cuts_of(&self, groups: &[ServerSet]) -> CutLinks {
        cuts_between(self.ids().collect(), groups)
    }

    fn set_options(&mut self, options: &SimOptions) {
        let old = std::mem::replace(&mut self.options, options.clone());
        if let Some(event) = &mut self.current_event {
            event.old_options = Some(Box::new(old));
        }

        self.network.default = options.link;
        for server in &mut self.servers {
            server.node.set_options(options.raft);
        }
        self.schedule_workload();
    }
}

impl Action {
    /// Whether the action is ordinary use of the cluster, as opposed to a fault or a change of settings.
    fn is_plain_request(&self) -> bool {
        matches!(self, Action::Submit { .. } | Action::Propose { .. } | Action::Snapshot { .. })
    }

    /// Whether the action asks a server for something that it may decline.
    fn can_be_declined(&self) -> bool {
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
fn require(held: bool, why: impl FnOnce() -> LocalizedText) -> Result<(), ActionRefusal> {
    if held { Ok(()) } else { Err(ActionRefusal::Nonsense { why: why() }) }
}

/// Checks that `node` can send a heartbeat to `to`.
fn check_heartbeat(node: &Node, to: ServerId) -> Result<(), ActionRefusal> {
    let from = node.id();
    let why = if !node.is_leader() {
        say!("cannot-send-heartbeat", server = from)
    } else if node.heartbeat_for(to).is_none() {
        say!("cannot-send-before-snapshot", leader = from, follower = to)
    } else {
        return Ok(());
    };
    Err(ActionRefusal::Nonsense { why })
}

/// Returns the servers that must exist for a membership change.
fn named_by(change: &ConfigChange) -> ServerSet {
    match change {
        ConfigChange::Add(id) | ConfigChange::Learner(id) => [*id].into_iter().collect(),
        ConfigChange::Joint { voters, learners, .. } => voters.or(*learners),
        ConfigChange::Remove(_) | ConfigChange::Leave => ServerSet::EMPTY,
    }
}

/// Whether the texts of an operation are short enough.
fn check_texts(op: &Op) -> Result<(), ActionRefusal> {
    let longest = keys_and_values(op).iter().map(|text| text.len()).max().unwrap_or(0);
    if longest <= TEXT_MAX {
        return Ok(());
    }
    Err(ActionRefusal::Nonsense { why: say!("cannot-text-too-long", bytes = longest, most = TEXT_MAX) })
}

/// Returns the keys and values in an operation.
fn keys_and_values(op: &Op) -> Vec<&str> {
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
