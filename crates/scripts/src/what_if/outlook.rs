//! The answer sheet's verdict on the end of a script: which entries are still open, and who can win next.

use super::moves::{HEAL, win_election};
use crate::scenario::find_sent_entries;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::entry_fate::EntryFate;
use wavetank_explain::sentences::{end_sentence, format_command, op_of};
use wavetank_explain::story::tell_dead_end;
use wavetank_raft::{Entry, ReadMode, ServerId, ServerSet};
use wavetank_search::exam_questions::{self, EntryOutlook};
use wavetank_sim::World;
use wavetank_sim::kv::Op;
use wavetank_sim::notation::ClusterStatePattern;
use wavetank_timeline::Run;

/// What can still happen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScriptOutlook {
    /// The verdict on the entries that are not committed, or why there is none.
    pub sentences: Vec<String>,
    /// The servers that can win the next election, each with the lines by which it does.
    pub winners: Vec<(ServerId, Vec<String>)>,
    /// Says which of them need a restart or a healed network first.
    pub help: Vec<String>,
}

impl ScriptOutlook {
    /// Judges the run's present state.
    #[must_use]
    pub fn of(run: &Run) -> ScriptOutlook {
        let unknown = |why: &str| ScriptOutlook {
            sentences: vec![say!("script-no-verdict", why).into()],
            ..ScriptOutlook::default()
        };
        if let Some(words) = tell_dead_end(run).filter(|_| run.world().rules().off().next().is_none()) {
            return ScriptOutlook {
                sentences: words.iter().map(end_sentence).collect(),
                ..ScriptOutlook::default()
            };
        }
        if let Some(why) = find_unmet_assumption(run) {
            return unknown(why);
        }
        let Ok(pattern) = ClusterStatePattern::parse_shorthand(&run.shorthand()) else {
            return unknown("logs");
        };
        let (elections, mut entries) = exam_questions::look_ahead(&pattern);

        entries.retain(|it| run.checker().committed_at(it.index).is_none_or(|(term, _)| term != it.term));
        let groups = entries.chunk_by(|one, next| {
            (one.term, one.fate, one.index.next()) == (next.term, next.fate, next.index)
        });
        let mut sentences: Vec<String> =
            groups.filter_map(|group| describe(group, run.world())).map(String::from).collect();
        if entries.iter().any(|it| it.fate != EntryFate::Open) && find_sent_entries(run.world(), 0).is_some()
        {
            sentences.push(say!("script-verdict-if-lost").into());
        }
        let winners: Vec<_> = elections
            .iter()
            .filter(|it| it.can_win == Some(true))
            .filter_map(|it| Some((it.server, win_election(run, it.server)?)))
            .collect();
        ScriptOutlook { sentences, help: describe_help(&winners, run.world()), winners }
    }
}

/// Returns a sentence for each kind of help, with the winners that need it.
fn describe_help(winners: &[(ServerId, Vec<String>)], world: &World) -> Vec<String> {
    let find_need = |(id, lines): &(ServerId, Vec<String>)| {
        let heals = lines.iter().any(|line| line == HEAL);
        let wakes = lines.len() > 1 + usize::from(heals);
        match (wakes, heals) {
            (false, false) => "none",
            (false, true) => "heal",
            (true, true) => "both",
            (true, false) if world.server(*id).is_some_and(|it| it.is_active()) => "other",
            (true, false) => "restart",
        }
    };
    let describe = |need: &'static str| {
        let servers: ServerSet = winners.iter().filter(|it| find_need(it) == need).map(|it| it.0).collect();
        (!servers.is_empty()).then(|| say!("what-if-needs-help", servers, need).into())
    };
    ["restart", "other", "heal", "both"].into_iter().filter_map(describe).collect()
}

/// The sheet assumes that all rules are on, all servers vote, and disks keep what they are given.
fn find_unmet_assumption(run: &Run) -> Option<&'static str> {
    let world = run.world();
    let all: ServerSet = world.ids().collect();
    let has_other_voters = world
        .servers()
        .iter()
        .map(|server| server.node.configuration())
        .any(|it| it.is_joint() || it.all_voters() != all);
    if world.rules().off().next().is_some() || !run.violations().is_empty() {
        Some("rules")
    } else if has_other_voters {
        Some("members")
    } else {
        world.servers().iter().any(|server| server.disk.lies).then_some("disks")
    }
}

/// Describes neighbouring entries of one term and fate.
fn describe(group: &[EntryOutlook], world: &World) -> Option<LocalizedText> {
    let (first, last) = (group.first()?, group.last()?);
    let entry: Option<&Entry> =
        first.servers.iter().find_map(|id| world.server(id)?.node.log().get(first.index));
    let op =
        entry.and_then(|entry| op_of(&entry.payload)).filter(|op| group.len() == 1 && !op.is_placeholder());
    let is_shared = |op: &Op| {
        let mut logs = world.servers().iter().map(|server| server.node.log());
        logs.any(|log| {
            (log.first_index().0..).zip(log.iter()).any(|(index, entry)| {
                (index, entry.term) != (first.index.0, first.term)
                    && op_of(&entry.payload).as_ref() == Some(op)
            })
        })
    };
    let entries = match op {
        Some(op) if !is_shared(&op) => format_command(&op, ReadMode::Log),
        _ => say!(
            "script-entries",
            one = group.len() == 1,
            first = first.index,
            last = last.index,
            term = first.term
        ),
    };
    let fate = match first.fate {
        EntryFate::Safe => "safe",
        EntryFate::Open => "open",
        EntryFate::Doomed => "doomed",
        _ => "unknown",
    };
    Some(say!("script-verdict", entries, fate))
}
