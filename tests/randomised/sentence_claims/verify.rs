//! Verifies a sentence's claim against its event, the messages sent, and the servers before and after.

use super::claim_checker::{ServerStateBeforeEvent, counted};
use std::collections::BTreeMap;
use wavetank::explain::{DiskWriteKind, LogEntriesChange, RoleChangeCause, SentenceClaim};
use wavetank::i18n::{LocalizedText, LocalizedTextArgument};
use wavetank::kv::{KvCommand, Op};
use wavetank::raft::{
    AppendOutcome, Configuration, Index, Message, MessageBody, Node, Payload, ReadMode, RoleName, Rule,
    ServerId, ServerSet, Term, Timer,
};
use wavetank::sim::{Action, Endpoint, Event, EventKind, PacketContent, Server, World};

/// An event, with the context needed to verify claims about it.
pub struct SentenceClaimContext<'a> {
    /// The world after the event.
    pub world: &'a World,
    pub event: &'a Event,
    /// The servers before the event.
    pub before: &'a BTreeMap<ServerId, ServerStateBeforeEvent>,
    /// Those of a candidate's votes that answered a request of an older term.
    pub stale: ServerSet,
    pub text: &'a str,
}

type ClaimVerificationResult = Result<(), String>;

fn ensure(holds: bool, why: impl FnOnce() -> String) -> ClaimVerificationResult {
    if holds { Ok(()) } else { Err(why()) }
}

impl SentenceClaimContext<'_> {
    fn now(&self, id: ServerId) -> Result<&Server, String> {
        self.world.server(id).ok_or_else(|| format!("there is no {id}"))
    }

    fn was(&self, id: ServerId) -> Result<&ServerStateBeforeEvent, String> {
        self.before.get(&id).ok_or_else(|| format!("there was no {id}"))
    }

    fn both(&self, id: ServerId) -> Result<(&Node, &Node), String> {
        Ok((&self.was(id)?.node, &self.now(id)?.node))
    }

    fn arrived(&self) -> Option<&Message> {
        match &self.event.what {
            EventKind::Delivered { content: PacketContent::Raft(message), .. } => Some(message),
            _ => None,
        }
    }

    /// The messages that a server sent in this event, or that wait for its disk since.
    fn messages_from(&self, id: ServerId) -> Vec<&Message> {
        let packets = self.event.sent.iter().filter_map(|name| self.world.network().packet(*name));
        let sent = packets.filter_map(|packet| match &packet.content {
            PacketContent::Raft(message) if message.from == id => Some(message),
            _ => None,
        });
        let waiting = self.world.server(id).into_iter().flat_map(|server| &server.waiting);
        sent.chain(waiting.filter(|one| one.cause == self.event.id).map(|one| &one.message)).collect()
    }

    fn is_on(&self, rule: Rule) -> bool {
        self.world.rules().is_on(rule)
    }

    /// The term of the entry that an AppendEntries has for that index, at the place where the server puts it.
    fn brought(&self, before: &Node, index: Index) -> Option<Term> {
        let Some(Message { body: MessageBody::AppendEntries { prev_index, entries, .. }, .. }) =
            self.arrived()
        else {
            return None;
        };
        let first = (*prev_index).min(before.log().last_index()).next();
        entries.get(index.0.checked_sub(first.0)? as usize).map(|entry| entry.term)
    }
}

/// Returns whether `of` is a majority of the voters, and in joint consensus also of the old voters.
fn is_majority(configuration: &Configuration, of: ServerSet) -> bool {
    let enough =
        |voters: ServerSet| 2 * voters.iter().filter(|&id| of.contains(id)).count() > voters.iter().count();
    enough(configuration.voters) && (configuration.outgoing.is_empty() || enough(configuration.outgoing))
}

pub fn verify_claim(moment: &SentenceClaimContext, claim: &SentenceClaim) -> ClaimVerificationResult {
    named(moment, claim)?;
    match *claim {
        SentenceClaim::Role { server, role, term, because } => {
            let (before, after) = moment.both(server)?;
            let changed = (before.role().name(), before.term()) != (role, term);
            let is = (after.role().name(), after.term()) == (role, term);
            ensure(changed && is, || format!("it was {:?} in {}", before.role().name(), before.term()))?;
            is_because(moment, server, because)
        }
        SentenceClaim::Term { server, from, to } => {
            let (before, after) = moment.both(server)?;
            ensure((before.term(), after.term()) == (from, to) && from < to, || {
                format!("{} to {}", before.term(), after.term())
            })
        }
        SentenceClaim::Vote { voter, candidate, asked, granted, pre } => {
            vote(moment, voter, candidate, (asked, granted, pre))
        }
        SentenceClaim::Votes { candidate, .. } => votes(moment, candidate, claim),
        SentenceClaim::Append { follower, leader, accepted } => {
            let answer = |message: &&Message| {
                message.to == leader
                    && matches!(
                        (&message.body, accepted),
                        (MessageBody::AppendEntriesReply { outcome: AppendOutcome::Success, .. }, true)
                            | (
                                MessageBody::AppendEntriesReply {
                                    outcome: AppendOutcome::Mismatch { .. },
                                    ..
                                },
                                false
                            )
                    )
            };
            ensure(moment.messages_from(follower).iter().any(answer), || {
                format!("it says {:?}", moment.messages_from(follower))
            })
        }
        SentenceClaim::Entries { server, from, to, fate } => entries(moment, server, (from, to), fate),
        SentenceClaim::Commit { server, from, to } => {
            let (before, after) = moment.both(server)?;
            let was_and_is = (before.commit(), after.commit());
            ensure(was_and_is == (from, to) && from < to, || format!("{was_and_is:?}"))
        }
        SentenceClaim::Copies { leader, index, on, majority } => copies(moment, leader, index, on, majority),
        SentenceClaim::Heard { leader, heard, majority } => {
            let (before, _) = moment.both(leader)?;
            let known = before.leadership().map(|leading| leading.heard).unwrap_or_default();
            let configuration = before.configuration();
            let expected = known.or([leader].into_iter().collect()).and(configuration.all_voters());
            ensure(expected == heard && is_majority(configuration, heard) == majority, || {
                format!("it heard {expected}")
            })
        }
        SentenceClaim::Retries { leader, follower, lowered } => {
            let (before, after) = moment.both(leader)?;
            let next = |node: &Node| node.progress(follower).map(|progress| progress.next);
            ensure((next(after) < next(before)) == lowered, || {
                format!("nextIndex {:?}, then {:?}", next(before), next(after))
            })
        }
        SentenceClaim::ElectionTimer { server } => {
            let timer = moment.now(server)?.timer(Timer::Election);
            ensure(timer.is_some_and(|timer| timer.cause == moment.event.id), || format!("{timer:?}"))
        }
        SentenceClaim::Unchanged { server } => {
            let (before, after) = moment.both(server)?;
            let silent = moment.event.sent.is_empty() && moment.event.waiting == 0;
            let timer = moment.now(server)?.timer(Timer::Election);
            let runs_on = timer.is_none_or(|timer| timer.cause != moment.event.id);
            ensure(before == after && silent && runs_on, || "something changed, or left".into())
        }
        SentenceClaim::Waits { server } => {
            let waits = moment.now(server)?.waiting.iter().any(|one| one.cause == moment.event.id);
            ensure(waits, || "nothing waits".into())
        }
        SentenceClaim::Sends { server, to } => {
            let ours = moment.event.sent.iter().filter(|name| name.from == Endpoint::Server(server));
            let to_all: ServerSet = ours.filter_map(|name| name.to.server()).collect();
            ensure(to_all == to && !to.is_empty(), || format!("it sent to {to_all}"))
        }
        SentenceClaim::Durable { server, what, lies } => durable(moment.now(server)?, what, lies),
        SentenceClaim::Configuration { server, configuration, committed } => {
            let (before, after) = moment.both(server)?;
            let place = after.log().configuration_index();
            let is_new = if committed {
                place > before.commit() && place <= after.commit()
            } else {
                before.configuration() != after.configuration()
            };
            ensure(*after.configuration() == configuration && is_new, || {
                format!("{} at {place}", after.configuration())
            })
        }
        SentenceClaim::Snapshot { server, upto, installed } => snapshot(moment, server, upto, installed),
        SentenceClaim::Transfer { leader, to, caught_up } => {
            let after = &moment.now(leader)?.node;
            let has = after.progress(to).is_some_and(|progress| progress.matched >= after.log().last_index());
            ensure(after.transferring() == Some(to) && has == caught_up, || format!("caught up: {has}"))
        }
        SentenceClaim::Read { server, client, confirmed } => {
            let answered = moment.event.sent.iter().any(|name| name.to == Endpoint::Client(client));
            let (before, after) = moment.both(server)?;
            let reads = before.leadership().map(|leading| &leading.reads[..]).unwrap_or_default();
            let read =
                reads.iter().find(|read| read.follower.is_none() && read.id.0 >> 32 == u64::from(client.0));
            // A round that began with this event has a number that none had before.
            let next = before.leadership().map_or(0, |leading| leading.round.0) + 1;
            let confirmed_now = after.leadership().map_or(0, |leading| leading.confirmed.0);
            let by_round = read.is_some_and(|read| read.round.map_or(next, |round| round.0) <= confirmed_now);
            let by_lease = read.is_some_and(|read| read.mode == ReadMode::Lease);
            let right = if confirmed { by_round } else { by_lease || !moment.is_on(Rule::ReadConfirmed) };
            ensure(answered && right, || format!("{read:?}"))
        }
        SentenceClaim::Asks { client, server, .. } => {
            let ends = (Endpoint::Client(client), Endpoint::Server(server));
            ensure(moment.event.sent.iter().any(|name| (name.from, name.to) == ends), || "it does not".into())
        }
        SentenceClaim::Up { server, up } => {
            ensure(moment.was(server)?.up != up && moment.now(server)?.up == up, || "it is not".into())
        }
    }
}

/// Commands that a sentence gives for entries, and that the server's log did not hold there before the event.
pub fn wrong_commands(moment: &SentenceClaimContext, text: &LocalizedText) -> Vec<String> {
    let arg = |wanted: &str| text.args().iter().find(|(name, _)| *name == wanted).map(|(_, arg)| arg);
    if !["event-command-at", "event-discards-command"].contains(&text.name()) {
        let inner = text.args().iter().flat_map(|(_, arg)| match arg {
            LocalizedTextArgument::All(all) => all.as_slice(),
            one => std::slice::from_ref(one),
        });
        let inner = inner
            .filter_map(|arg| if let LocalizedTextArgument::Said(text) = arg { Some(text) } else { None });
        return inner.flat_map(|text| wrong_commands(moment, text)).collect();
    }
    let index = Index(arg("index").unwrap().to_string().replace(',', "").parse().unwrap());
    let entry = moment.before[&moment.event.server.unwrap()].node.log().get(index);
    let is_right = entry.is_some_and(|entry| {
        let Payload::Command(bytes) = &entry.payload else { return false };
        let typed: String = match KvCommand::decode(bytes).unwrap().op {
            Op::Register { .. } => "a request for a session".into(),
            op => op.as_typed().chars().take(40).collect(),
        };
        arg("command").unwrap().to_string().contains(&typed)
            && arg("term").is_none_or(|term| *term == entry.term.into())
    });
    if is_right { Vec::new() } else { vec![format!("entry {index} was {entry:?}")] }
}

/// Checks that the sentence's text mentions the servers and numbers of its claim.
fn named(moment: &SentenceClaimContext, claim: &SentenceClaim) -> ClaimVerificationResult {
    let (servers, numbers): (Vec<ServerId>, Vec<u64>) = match *claim {
        SentenceClaim::Role { server, because, .. } => match because {
            RoleChangeCause::HigherTerm { saw, .. } => (vec![server], vec![saw.0]),
            RoleChangeCause::Leader { leader, .. } => (vec![server, leader], vec![]),
            RoleChangeCause::Voted { candidate } => (vec![server, candidate], vec![]),
            RoleChangeCause::Asked { leader } => (vec![server, leader], vec![]),
            _ => (vec![server], vec![]),
        },
        SentenceClaim::Term { server, to, .. } => (vec![server], vec![to.0]),
        SentenceClaim::Vote { voter, candidate, asked, .. } => (vec![voter, candidate], vec![asked.0]),
        SentenceClaim::Votes { candidate, voters, .. } => {
            (voters.or([candidate].into_iter().collect()).iter().collect(), vec![])
        }
        SentenceClaim::Append { follower, leader, .. } => (vec![follower, leader], vec![]),
        SentenceClaim::Entries { server, from, to, .. } => (vec![server], vec![from.0, to.0]),
        SentenceClaim::Commit { server, to, .. } => (vec![server], vec![to.0]),
        SentenceClaim::Copies { leader, index, on, .. } => {
            (on.or([leader].into_iter().collect()).iter().collect(), vec![index.0])
        }
        SentenceClaim::Heard { leader, heard, .. } => {
            (heard.or([leader].into_iter().collect()).iter().collect(), vec![])
        }
        SentenceClaim::Sends { server, to } => {
            (to.or([server].into_iter().collect()).iter().collect(), vec![])
        }
        SentenceClaim::Snapshot { server, upto, .. } => (vec![server], vec![upto.0]),
        SentenceClaim::Transfer { leader, to, .. } | SentenceClaim::Retries { leader, follower: to, .. } => {
            (vec![leader, to], vec![])
        }
        SentenceClaim::ElectionTimer { server }
        | SentenceClaim::Unchanged { server }
        | SentenceClaim::Waits { server }
        | SentenceClaim::Durable { server, .. }
        | SentenceClaim::Configuration { server, .. }
        | SentenceClaim::Read { server, .. }
        | SentenceClaim::Asks { server, .. }
        | SentenceClaim::Up { server, .. } => (vec![server], vec![]),
    };
    // Numbers are written in groups of digits: "1,234".
    let text = moment.text.replace(',', "");
    let words: Vec<&str> = text.split(|letter: char| !letter.is_ascii_alphanumeric()).collect();
    let of_servers = servers.iter().map(ToString::to_string);
    let missing = of_servers
        .chain(numbers.iter().map(ToString::to_string))
        .find(|word| !words.contains(&word.as_str()));
    missing.map_or(Ok(()), |word| Err(format!("the words do not name {word}")))
}

fn is_because(
    moment: &SentenceClaimContext,
    server: ServerId,
    because: RoleChangeCause,
) -> ClaimVerificationResult {
    let (before, after) = moment.both(server)?;
    let (what, arrived) = (&moment.event.what, moment.arrived());
    let holds = match because {
        RoleChangeCause::HigherTerm { saw, own } => {
            own == before.term() && saw > own && arrived.is_some_and(|message| message.term == saw)
        }
        RoleChangeCause::Leader { leader, term } => arrived.is_some_and(|message| {
            let from_leader = matches!(
                message.body,
                MessageBody::AppendEntries { .. } | MessageBody::InstallSnapshot { .. }
            );
            from_leader && (message.from, message.term) == (leader, term) && term <= before.term()
        }),
        RoleChangeCause::Votes => match (before.role().name(), after.role().name()) {
            (RoleName::Candidate, RoleName::Leader) => true,
            (RoleName::PreCandidate, RoleName::Candidate) => arrived.is_some(),
            _ => false,
        },
        RoleChangeCause::Voted { candidate } => moment.messages_from(server).iter().any(|message| {
            message.to == candidate
                && matches!(message.body, MessageBody::RequestVoteReply { granted: true, .. })
        }),
        RoleChangeCause::Timeout => matches!(what, EventKind::Fired { timer: Timer::Election }),
        RoleChangeCause::Asked { leader } => {
            arrived.is_some_and(|message| message.from == leader && message.body == MessageBody::TimeoutNow)
        }
        RoleChangeCause::NoQuorum => {
            let heard = before.leadership().map(|leading| leading.heard).unwrap_or_default();
            let heard = heard.or([server].into_iter().collect());
            matches!(what, EventKind::Fired { timer: Timer::Quorum })
                && !is_majority(before.configuration(), heard)
        }
        RoleChangeCause::Removed => !after.configuration().all_voters().contains(server),
        RoleChangeCause::Hand => matches!(what, EventKind::Acted { .. }),
    };
    ensure(holds, || format!("that is not why: {what:?}"))
}

fn vote(
    moment: &SentenceClaimContext,
    voter: ServerId,
    candidate: ServerId,
    answer: (Term, bool, bool),
) -> ClaimVerificationResult {
    let sent = moment.messages_from(voter);
    let answers =
        sent.iter().filter(|message| message.to == candidate).filter_map(|message| match message.body {
            MessageBody::RequestVoteReply { asked, granted } => Some((asked, granted, false)),
            MessageBody::PreVoteReply { asked, granted } => Some((asked, granted, true)),
            _ => None,
        });
    ensure(answers.clone().any(|one| one == answer), || {
        format!("it answers {:?}", answers.collect::<Vec<_>>())
    })?;
    let (before, after) = moment.both(voter)?;
    let (_, granted, pre) = answer;
    ensure(!pre || before == after, || "the question has changed something".into())?;
    ensure(!granted || pre || after.voted_for() == Some(candidate), || {
        format!("its vote is {:?}", after.voted_for())
    })
}

/// Verifies a claim about the votes that a candidate has, or had when it won.
fn votes(
    moment: &SentenceClaimContext,
    candidate: ServerId,
    claim: &SentenceClaim,
) -> ClaimVerificationResult {
    let SentenceClaim::Votes { voters, stale, counted: number, majority, pre, .. } = *claim else {
        return Ok(());
    };
    let (before, after) = moment.both(candidate)?;
    let role = if pre { RoleName::PreCandidate } else { RoleName::Candidate };
    let (now, mut have, mut again) = counted(after);
    if now != role {
        let (was, granted, copies) = counted(before);
        ensure(was == role, || format!("it was {was:?}"))?;
        (have, again) = (granted, copies);
        let new = match moment.arrived() {
            Some(message) => matches!(
                message.body,
                MessageBody::RequestVoteReply { granted: true, .. }
                    | MessageBody::PreVoteReply { granted: true, .. }
            )
            .then_some(message.from),
            None => Some(candidate),
        };
        again += u32::from(new.is_some_and(|new| have.contains(new)));
        have = have.or(new.into_iter().collect());
    }
    let right = (have, have.len() + again, moment.stale) == (voters, number, stale);
    ensure(right, || format!("it counts {have}, {again} again, of older terms {}", moment.stale))?;
    ensure(is_majority(before.configuration(), voters) == majority, || {
        format!("of {}", before.configuration())
    })
}

fn entries(
    moment: &SentenceClaimContext,
    server: ServerId,
    (from, to): (Index, Index),
    fate: LogEntriesChange,
) -> ClaimVerificationResult {
    let (before, after) = moment.both(server)?;
    let (was, is) = (before.log(), after.log());
    let follower =
        moment.arrived().is_some_and(|message| matches!(message.body, MessageBody::AppendEntries { .. }));
    for index in (from.0..=to.0).map(Index) {
        let (was_term, is_term, brought) =
            (was.term_at(index), is.term_at(index), moment.brought(before, index));
        let holds = match fate {
            LogEntriesChange::Stored if follower => is_term.is_some() && is_term == brought,
            LogEntriesChange::Stored => index > was.last_index() && is_term == Some(after.term()),
            LogEntriesChange::Present => {
                brought.is_some() && (index <= is.base_index() || (is_term == brought && was_term == is_term))
            }
            LogEntriesChange::Deleted => index <= was.last_index() && (index > from || is_term != was_term),
            LogEntriesChange::Cut => index <= was.last_index() && !moment.is_on(Rule::TruncateOnlyOnConflict),
            LogEntriesChange::Kept => was_term == is_term && (index > from || is_term != brought),
            LogEntriesChange::Lost => index <= was.last_index() && index > is.last_index(),
        };
        ensure(holds, || format!("{index}: was {was_term:?}, is {is_term:?}, brought {brought:?}"))?;
    }
    let written = moment.event.change.as_ref().and_then(|change| change.log_from);
    let ends = match fate {
        LogEntriesChange::Stored => written.is_some_and(|first| first <= from),
        LogEntriesChange::Deleted | LogEntriesChange::Cut => {
            let spared = !moment.is_on(Rule::NewTailReplacesSuffix);
            spared || to == was.last_index()
        }
        LogEntriesChange::Lost => to == was.last_index(),
        LogEntriesChange::Present => written.is_none(),
        LogEntriesChange::Kept => !moment.is_on(Rule::DeleteConflicts),
    };
    ensure(ends, || format!("written from {written:?}, the log ended at {}", was.last_index()))
}

fn copies(
    moment: &SentenceClaimContext,
    leader: ServerId,
    index: Index,
    on: ServerSet,
    majority: bool,
) -> ClaimVerificationResult {
    let (before, after) = moment.both(leader)?;
    let configuration = before.configuration();
    ensure(is_majority(configuration, on) == majority, || format!("of {configuration}"))?;
    let itself: ServerSet = [leader].into_iter().collect();
    let mut counted = configuration.all_voters();
    if !moment.is_on(Rule::LeaderOutsideNotCounted) {
        counted = counted.or(itself);
    }
    if !moment.is_on(Rule::LearnersNotCounted) {
        counted = counted.or(configuration.members());
    }
    let in_memory = !moment.is_on(Rule::LeaderCountsSelfWhenDurable);
    // A leader that stepped down in this event has lost its matchIndex, so use the earlier value and this
    // reply.
    let answers = |id: ServerId| moment.arrived().is_some_and(|message| message.from == id);
    let has = |id: ServerId| match after.progress(id).or(before.progress(id)) {
        Some(progress) => progress.matched >= index || (after.leadership().is_none() && answers(id)),
        None => in_memory || after.durable_index() >= index,
    };
    let expected: ServerSet = counted.iter().filter(|&id| has(id)).collect();
    ensure(expected == on, || format!("it counts {expected}"))
}

fn durable(server: &Server, what: DiskWriteKind, lies: bool) -> ClaimVerificationResult {
    ensure(server.disk.lies == lies, || format!("the disk lies: {}", server.disk.lies))?;
    let disk = &server.disk.durable;
    let holds = match what {
        _ if lies => true,
        // With a rule off a server may write what its disk's snapshot covers already.
        DiskWriteKind::Log { upto } => disk.log.last_index() == upto || upto <= disk.log.base_index(),
        DiskWriteKind::Term { term, vote } => (disk.hard.term, disk.hard.voted_for) == (term, vote),
        DiskWriteKind::Snapshot { upto } => {
            disk.snapshot.as_ref().is_some_and(|snapshot| snapshot.index == upto)
        }
        DiskWriteKind::Other => true,
    };
    ensure(holds, || format!("on the disk: {:?}, the log up to {}", disk.hard, disk.log.last_index()))
}

fn snapshot(
    moment: &SentenceClaimContext,
    server: ServerId,
    upto: Index,
    installed: bool,
) -> ClaimVerificationResult {
    let (before, after) = moment.both(server)?;
    if installed {
        let is = after.snapshot().map(|snapshot| snapshot.index);
        return ensure(is == Some(upto) && after.applied() >= upto, || {
            format!("{is:?}, applied {}", after.applied())
        });
    }
    let queue = &moment.now(server)?.disk.queue;
    let writes = queue.iter().filter(|pending| pending.cause == moment.event.id);
    let under_way = writes.filter_map(|pending| pending.write.snapshot.as_ref());
    let taken = under_way.into_iter().any(|one| one.snapshot.index == upto && one.keep);
    let covers = after.log().base_index() == upto && before.log().base_index() < upto;
    ensure(taken || covers, || "no snapshot is taken, and none takes the log's place".into())
}

/// Returns the changes to a running server that no claim mentions.
pub fn unmentioned_changes(moment: &SentenceClaimContext, claims: &[SentenceClaim]) -> Vec<String> {
    let Some((server, change)) = moment.event.server.zip(moment.event.change.as_ref()) else {
        return Vec::new();
    };
    let restarted = matches!(
        moment.event.what,
        EventKind::Acted {
            action: Action::Restart { .. }
                | Action::Wipe { .. }
                | Action::Boot { .. }
                | Action::Crash { .. }
                | Action::Tear { .. },
            ..
        }
    );
    if restarted || !change.before.up || !change.after.up {
        return Vec::new();
    }
    let (before, after) = (*change.before, *change.after);
    let says = |of: fn(&SentenceClaim) -> bool| claims.iter().any(of);
    let installed = says(|claim| matches!(claim, SentenceClaim::Snapshot { installed: true, .. }));
    let mut lacking = Vec::new();
    if before.role != after.role && !says(|claim| matches!(claim, SentenceClaim::Role { .. })) {
        lacking.push(format!("{server} is {:?} now, and nothing says so", after.role));
    }
    let is_delivery_or_sync =
        matches!(moment.event.what, EventKind::Delivered { .. } | EventKind::Synced { .. });
    if is_delivery_or_sync
        && before.commit < after.commit
        && !installed
        && !says(|claim| matches!(claim, SentenceClaim::Commit { .. }))
    {
        lacking.push(format!("commitIndex of {server} rises to {}, and nothing says so", after.commit));
    }
    let follows =
        moment.arrived().is_some_and(|message| matches!(message.body, MessageBody::AppendEntries { .. }));
    if follows && change.log_from.is_some() && !says(|claim| matches!(claim, SentenceClaim::Entries { .. })) {
        lacking.push(format!("the log of {server} changes, and nothing says so"));
    }
    lacking
}
