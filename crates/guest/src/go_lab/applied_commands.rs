//! Checks that all servers send the same commands on `applyCh`, in index order.

use super::kit_protocol::ApplyMessage;
use super::rpc_and_command_conversion::{command_payload, empty_disk, unsigned};
use crate::i18n::LocalizedTextArgument;
use crate::judge::GuestTestFinding;
use crate::raft::{Entry, GuestEntryTerm, Index, Log, ServerId};
use crate::stages_and_checks::{JudgeCheck, MistakeConsequence};
use crate::verdict_text::concat_text;

/// The first command that was applied at each index, and each server's progress in applying.
pub struct AppliedCommandsChecker {
    first: Vec<(Option<u64>, ServerId)>,
    services: Vec<ApplyChannelReader>,
}

/// The reader of one server's `applyCh`.
#[derive(Clone)]
struct ApplyChannelReader {
    /// The last index applied since the server's start. A snapshot may lower it.
    last: u64,
    /// The highest index ever applied, across restarts.
    highest: u64,
    /// The commands applied since the server's start. They are shown as its log if the real one can't be
    /// read.
    log: Log,
}

fn describe(command: Option<u64>) -> String {
    command.map_or_else(|| "a value that Start never got".into(), |number| format!("command {number}"))
}

impl AppliedCommandsChecker {
    pub fn new(servers: u8) -> AppliedCommandsChecker {
        let service = ApplyChannelReader { last: 0, highest: 0, log: empty_disk(servers).log };
        AppliedCommandsChecker { first: Vec::new(), services: vec![service; servers.into()] }
    }

    pub fn restart(&mut self, server: ServerId) {
        let service = &mut self.services[server.slot()];
        service.last = 0;
        service.log.truncate_after(Index(0));
    }

    pub fn log(&self, server: ServerId) -> Log {
        self.services[server.slot()].log.clone()
    }

    pub fn last_index(&self, server: ServerId) -> Index {
        Index(self.services[server.slot()].last)
    }

    /// The first index at which any server has applied a command of at least this number.
    pub fn find_from(&self, number: u64) -> Option<Index> {
        let position = self.first.iter().position(|(command, _)| *command >= Some(number))?;
        Some(Index(position as u64 + 1))
    }

    /// Records a message from `applyCh`, and returns a finding if it is wrong.
    pub fn add(&mut self, server: ServerId, message: &ApplyMessage) -> Option<GuestTestFinding> {
        let (index, at) = (unsigned(message.index), &message.at);
        let sends = if at.is_empty() {
            concat_text!(server, " restarts with")
        } else {
            concat_text!(format!("At {at}, "), server, " applies")
        };

        match &message.restore {
            // Ignore index 0: some solutions apply their placeholder entry, or an empty snapshot in its
            // place.
            _ if index == 0 && message.command.is_none() => None,
            Some(commands) => self.restore(server, index, commands.as_deref(), &sends),
            None => self.apply(server, index, message.command, &sends),
        }
    }

    fn restore(
        &mut self,
        server: ServerId,
        index: u64,
        commands: Option<&[Option<u64>]>,
        sends: &LocalizedTextArgument,
    ) -> Option<GuestTestFinding> {
        let wrong = |what: String| {
            Some(GuestTestFinding::new(
                JudgeCheck::RestoreSnapshot,
                server,
                concat_text!(sends.clone(), " a snapshot ", what),
            ))
        };
        let Some(commands) = commands else {
            return wrong("whose bytes no call of Snapshot has given".into());
        };
        if commands.len() as u64 != index {
            return wrong(format!(
                "with SnapshotIndex {index}, but its bytes are the state at index {}",
                commands.len()
            ));
        }
        self.advance(server, index);
        None
    }

    fn apply(
        &mut self,
        server: ServerId,
        index: u64,
        command: Option<u64>,
        sends: &LocalizedTextArgument,
    ) -> Option<GuestTestFinding> {
        let ApplyChannelReader { last, highest, .. } = self.services[server.slot()];
        let finding = |check, what: String| {
            GuestTestFinding::new(check, server, concat_text!(sends.clone(), " ", what))
        };
        // A server that saves lastApplied goes on from there after a restart.
        let may_follow = if last == 0 { highest } else { last };
        if index == 0 || index > may_follow + 1 {
            return Some(finding(
                JudgeCheck::ApplyInOrder,
                format!("index {index}, but the next index is {}", last + 1),
            ));
        }

        match self.first.get(index as usize - 1).copied() {
            None => self.first.push((command, server)),
            Some((first, by)) if first != command => {
                self.advance(server, index - 1);
                let log = &mut self.services[server.slot()].log;
                log.truncate_after(Index(index - 1));
                log.extend(&[Entry {
                    term: GuestEntryTerm::Unknown.to_term(),
                    payload: command_payload(command),
                }]);
                let earlier = if by == server { "it had".into() } else { concat_text!(by, " has") };
                let sentence = concat_text!(
                    "State Machine Safety is violated. ",
                    sends.clone(),
                    format!(" {} at index {index}, where ", describe(command)),
                    earlier,
                    format!(" applied {}", describe(first))
                );
                return Some(GuestTestFinding::new(JudgeCheck::Property, server, sentence));
            }
            Some(_) => {}
        }

        self.advance(server, index.max(last));
        (index <= last).then(|| {
            finding(JudgeCheck::ApplyOnce, format!("index {index} again"))
                .into_habit(MistakeConsequence::NoHarmSeen)
        })
    }

    fn advance(&mut self, server: ServerId, index: u64) {
        let service = &mut self.services[server.slot()];
        (service.last, service.highest) = (index, service.highest.max(index));
        let new = self.first.get(service.log.last_index().0 as usize..index as usize).unwrap_or_default();
        let entry = |(command, _): &(Option<u64>, _)| Entry {
            term: GuestEntryTerm::Unknown.to_term(),
            payload: command_payload(*command),
        };
        service.log.extend(&new.iter().map(entry).collect::<Vec<_>>());
    }
}
