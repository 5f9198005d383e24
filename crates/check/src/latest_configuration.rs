//! Latest Configuration (§6): a server uses the latest configuration in its log, committed or not. If the log
//! has none, it uses its snapshot's (§7).

use super::ViolationDraft;
use super::server_before_and_after::ServerBeforeAndAfter;
use super::violation::configuration_label;
use wavetank_base::i18n::say;
use wavetank_raft::{Configuration, Index, Payload};

pub(super) fn check(look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
    let (was, is) = (&look.before, &look.now);
    let touched = look.log_from.is_some() || look.restarted || is.base != was.base;
    if !touched && is.configuration == was.configuration {
        return None;
    }

    let (log, goes_by) = (look.node.log(), is.configuration);
    let (index, latest) = find_latest(look);
    (goes_by != latest).then(|| {
        let id = look.id;
        let in_snapshot = index <= log.base_index();
        let sentence =
            say!("property-old-configuration", server = id, used = goes_by, latest, index, in_snapshot);
        let finding = ViolationDraft::new([id], sentence).at(index);
        finding
            .value(configuration_label(id), goes_by)
            .value(say!("property-fact-latest-configuration"), latest)
    })
}

/// Returns the latest configuration and its index. Scans the entries written in this step, and trusts the
/// log's cache for older ones.
fn find_latest(look: &ServerBeforeAndAfter) -> (Index, Configuration) {
    let log = look.node.log();
    let mut index = log.last_index();
    while let Some(from) = look.log_from
        && index >= from
        && let Some(entry) = log.get(index)
    {
        if let Payload::Configuration(configuration) = entry.payload {
            return (index, configuration);
        }
        index = index.prev();
    }

    let carried = look.node.snapshot().filter(|snapshot| log.configuration_index() == snapshot.index);
    let configuration = carried.map_or(log.configuration(), |snapshot| &snapshot.configuration);
    (log.configuration_index(), *configuration)
}
