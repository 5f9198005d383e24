//! Converts a Go solution's commands and entries into the simulator's types.

use super::kit_protocol::GoKitLogEntry;
use wavetank_raft::{Configuration, DurableState, Entry, Payload, Term};
use wavetank_sim::kv::{KvCommand, Op};

/// Returns the operation for a command, which is a plain number as in MIT's tests.
pub fn command_op(number: u64) -> Op {
    Op::Submit { text: number.to_string() }
}

pub fn command_payload(number: Option<u64>) -> Payload {
    let encode = |number| KvCommand { client: 0, serial: 0, session: false, op: command_op(number) }.encode();
    number.map_or(Payload::Noop, |number| Payload::Command(encode(number)))
}

pub fn command_number(payload: &Payload) -> Option<u64> {
    let Payload::Command(bytes) = payload else { return None };
    KvCommand::decode(bytes)?.op.to_string().parse().ok()
}

pub fn empty_disk(servers: u8) -> DurableState {
    DurableState::new(Configuration::of_first(servers))
}

/// Maps negative numbers to 0, since some solutions write -1 where the paper has 0.
pub fn unsigned(number: i64) -> u64 {
    number.try_into().unwrap_or(0)
}

pub fn read_entry(entry: &GoKitLogEntry) -> Entry {
    let payload = command_payload(Some(entry.command).filter(|number| *number > 0));
    Entry { term: Term(unsigned(entry.term)), payload }
}
