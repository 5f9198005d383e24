//! The commands that act on single messages.

use super::executor::ConsoleActionExecutor;
use super::output::{ConsoleOutput, error};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_sim::{Action, Endpoint, PacketName};
use wavetank_timeline::Run;

/// An action on a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InFlightMessageAction {
    /// Delivers the message now.
    Deliver,
    /// Drops the message.
    Drop,
    /// Holds the message back.
    Hold,
    /// Releases a held message.
    Release,
    /// Sends a copy of the message.
    Duplicate,
}

impl InFlightMessageAction {
    /// Acts on the oldest message from `from` to `to`.
    pub(super) fn execute(
        self,
        executor: &mut ConsoleActionExecutor,
        from: Endpoint,
        to: Endpoint,
    ) -> ConsoleOutput {
        let message = match first_in_flight(executor.run.run(), from, to, self == Self::Release) {
            Ok(message) => message,
            Err(why) => return error(why),
        };
        let action = match self {
            Self::Deliver => Action::Deliver { message },
            Self::Drop => Action::Drop { message },
            Self::Hold => Action::Hold { message },
            Self::Release => Action::Release { message },
            Self::Duplicate => Action::Duplicate { message },
        };
        executor.act_and_describe(action, 0)
    }
}

pub(super) fn exchange(
    executor: &mut ConsoleActionExecutor,
    from: Endpoint,
    to: Endpoint,
) -> Vec<ConsoleOutput> {
    match InFlightMessageAction::Deliver.execute(executor, from, to) {
        failure @ ConsoleOutput::Error(_) => vec![failure],
        request => vec![request, InFlightMessageAction::Deliver.execute(executor, to, from)],
    }
}

/// Returns the oldest message in flight from `from` to `to`. Prefers held messages if `held` is set, and the
/// others if not.
fn first_in_flight(run: &Run, from: Endpoint, to: Endpoint, held: bool) -> Result<PacketName, LocalizedText> {
    let network = run.world().network();
    let between = network.between(from, to);
    let first = between.map(|packet| (packet.held != held, packet.name)).min();
    first.map(|(_, name)| name).ok_or_else(|| {
        let ways = network.packets().map(|packet| format!("{}>{}", packet.name.from, packet.name.to));
        say!("lesson-no-message", from, to, count = network.packets().count(), ways = all(ways))
    })
}
