//! Checks that all servers send the same commands on `applyCh`, each index once and in order.

use crate::go_lab::protocol::command_conversion::{command_payload, empty_disk, unsigned};
use crate::go_lab::protocol::kit_protocol::ApplyMessage;
use crate::judge::GuestTestFinding;
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::say;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::{Entry, Index, Log, ServerId};
use wavetank_sim::guest_values::UNKNOWN_TERM;

/// The first command that was applied at each index, and each server's progress in applying.
pub struct AppliedCommandsChecker {
    first: Vec<(Option<u64>, ServerId)>,
    services: Vec<ApplyChannelReader>,
    /// The index at which two servers have applied different commands.
    pub conflict: Option<Index>,
}

/// The reader of one server's `applyCh`, since the server's start.
#[derive(Clone)]
struct ApplyChannelReader {
    /// The commands applied. They are shown as the server's log if the real one can't be read.
    log: Log,
    /// The index of the last snapshot that the server gave to the service, or that it started with.
    restored: u64,
    /// The highest index of a snapshot that either has given to the other.
    snapshot: u64,
    /// Whether the server had applied anything before its start.
    is_restarted: bool,
}

fn describe(command: Option<u64>) -> LocalizedText {
    say!("lab-command", is_known = command.is_some(), number = command.unwrap_or_default())
}

fn to_entry(command: Option<u64>) -> Entry {
    Entry { term: UNKNOWN_TERM, payload: command_payload(command) }
}

impl AppliedCommandsChecker {
    pub fn new(servers: u8) -> AppliedCommandsChecker {
        let log = empty_disk(servers).log;
        let service = ApplyChannelReader { log, restored: 0, snapshot: 0, is_restarted: false };
        AppliedCommandsChecker { first: Vec::new(), services: vec![service; servers.into()], conflict: None }
    }

    pub fn restart(&mut self, server: ServerId) {
        let service = &mut self.services[server.slot()];
        service.is_restarted |= service.log.last_index() > Index(0);
        service.restored = 0;
        service.snapshot = 0;
        service.log.truncate_after(Index(0));
    }

    pub fn log(&self, server: ServerId) -> &Log {
        &self.services[server.slot()].log
    }

    pub fn last_index(&self, server: ServerId) -> Index {
        self.log(server).last_index()
    }

    /// The index of the newest snapshot that the server and its service have exchanged.
    pub fn snapshot_index(&self, server: ServerId) -> Index {
        Index(self.services[server.slot()].snapshot)
    }

    /// The command that was first applied at this index.
    pub fn command_at(&self, index: Index) -> Option<u64> {
        self.first.get(index.0.checked_sub(1)? as usize)?.0
    }

    /// Whether the server has applied a command of at least this number.
    pub fn has_reached(&self, server: ServerId, number: u64) -> bool {
        let applied = self.first.iter().take(self.last_index(server).0 as usize);
        applied.rev().any(|(command, _)| *command >= Some(number))
    }

    /// Records a message from `applyCh`, and returns a finding if it is wrong.
    pub fn add(&mut self, server: ServerId, message: &ApplyMessage) -> Option<GuestTestFinding> {
        let index = unsigned(message.index);
        let (check, sentence) = match &message.restore {
            _ if message.calls_snapshot => {
                let service = &mut self.services[server.slot()];
                service.snapshot = service.snapshot.max(index);
                None
            }
            // Some solutions apply their placeholder entry, or an empty snapshot in its place.
            _ if index == 0 && message.command.is_none() => None,
            Some(commands) => self.restore(server, index, commands.as_deref(), &message.at),
            None => self.apply(server, index, message.command, &message.at),
        }?;
        Some(GuestTestFinding::new(check, server, sentence.into()))
    }

    fn restore(
        &mut self,
        server: ServerId,
        index: u64,
        commands: Option<&[Option<u64>]>,
        at: &str,
    ) -> Option<(JudgeCheck, LocalizedText)> {
        let last = self.last_index(server);
        let Some(commands) = commands else {
            return Some((JudgeCheck::RestoreSnapshot, say!("lab-snapshot-foreign", server, at, index)));
        };
        if commands.len() as u64 != index {
            let sentence = say!("lab-snapshot-mislabelled", server, at, index, real = commands.len());
            return Some((JudgeCheck::RestoreSnapshot, sentence));
        }
        if index < last.0 {
            return Some((JudgeCheck::ApplyOnce, say!("lab-snapshot-applied-late", server, at, index, last)));
        }

        let service = &mut self.services[server.slot()];
        service.restored = index;
        service.snapshot = service.snapshot.max(index);
        service.log.extend(&commands[last.0 as usize..].iter().copied().map(to_entry).collect::<Vec<_>>());
        None
    }

    fn apply(
        &mut self,
        server: ServerId,
        index: u64,
        command: Option<u64>,
        at: &str,
    ) -> Option<(JudgeCheck, LocalizedText)> {
        let service = &mut self.services[server.slot()];
        let last = service.log.last_index().0;
        if index == 0 || index > last + 1 {
            let is_first = service.is_restarted && last == 0;
            let sentence = say!("lab-applied-out-of-order", server, at, index, next = last + 1, is_first);
            return Some((JudgeCheck::ApplyInOrder, sentence));
        }
        if index <= service.restored {
            let sentence = say!("lab-applied-after-snapshot", server, at, index, snapshot = service.restored);
            return Some((JudgeCheck::ApplyOnce, sentence));
        }
        if index <= last {
            return Some((JudgeCheck::ApplyOnce, say!("lab-applied-again", server, at, index, last)));
        }

        service.log.push(to_entry(command));
        let Some(&(first, by)) = self.first.get(last as usize) else {
            self.first.push((command, server));
            return None;
        };
        if first == command {
            return None;
        }

        self.conflict = Some(Index(index));
        let command = describe(command);
        let first = describe(first);
        let sentence =
            say!("lab-commands-differ", server, at, command, index, by, first, is_same = by == server);
        Some((JudgeCheck::Property, sentence))
    }
}
