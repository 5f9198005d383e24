//! Puts a round into words: a headline, and then details. Where the sentence of its one event says enough, that is used.

use super::entry_names::EntryNames;
use super::{client_words, election_words, ending_words, replication_words, shortfall_words};
use crate::account::{ClusterProgressObstacle, Deed, Importance, Round, Topic};
use crate::sentences::{
    EventCategory, EventDescriptionContext, EventSentence, describe_crashed_sender, join_sentences,
    list_sentences, sentence, span,
};
use crate::why_questions::{RunHeadline, RunQuestion, ask_about};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::{Action, Event, EventId, EventKind};
use wavetank_timeline::Run;

/// One line of a run's story.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StoryLine {
    /// The events that the line tells, oldest first.
    pub events: Vec<EventId>,
    /// The time of the last event.
    pub at_us: u64,
    /// The whole text, with the claims of all the events.
    pub sentence: EventSentence,
    /// The headline, and then each detail. Empty if the line is its event's own sentence.
    pub words: Vec<LocalizedText>,
    /// Whether the line only repeats something, or is the work of background clients.
    pub is_routine: bool,
    /// The question that explains the line.
    question: RunQuestion,
}

impl StoryLine {
    /// Returns the headline, and the sentence after it.
    #[must_use]
    pub fn headline(&self, run: &Run) -> RunHeadline {
        match self.words.first() {
            Some(headline) => RunHeadline::new(headline, self.words.get(1), self.question),
            None => RunHeadline::of_event(run, &self.sentence),
        }
    }

    /// Returns the headline, and then each detail.
    #[must_use]
    pub fn list_sentences(&self, run: &Run) -> Vec<String> {
        let RunHeadline { text, detail, .. } = self.headline(run);
        let further = self.words.iter().skip(2).map(ToString::to_string);
        [text, detail].into_iter().chain(further).filter(|it| !it.is_empty()).collect()
    }

    /// Returns the sentences of the whole text, which may say more than a caption has room for.
    #[must_use]
    pub fn list_all_sentences(&self) -> Vec<String> {
        if self.words.is_empty() {
            return list_sentences(&self.sentence.text);
        }
        self.words.iter().map(ToString::to_string).collect()
    }
}

pub(super) fn tell(round: &Round, run: &Run, scene: EventDescriptionContext) -> StoryLine {
    let last = round.last();
    let mut told = sentence(&round.events()[0], scene);
    for event in &round.events()[1..] {
        let more = sentence(event, scene);
        told.claims.extend(more.claims);
        told.servers = told.servers.or(more.servers);
        told.about = more.about;
    }

    let names = EntryNames { run, scene, event: last, is_sound: round.is_sound };
    let mut words = describe(round, &told, names).unwrap_or_default();
    if !words.is_empty()
        && !round.topic.is_state()
        && let Some(crash) = describe_crashed_sender(last, scene)
    {
        // A caption shows only the first detail, and a major deed needs it for its own reason.
        words.insert(if round.importance() == Importance::Major { words.len() } else { 1 }, crash);
    }
    if let Some(text) = words.iter().cloned().reduce(join_sentences) {
        told.text = text;
    }

    let question = match (round.topic, &round.cluster) {
        (Topic::Condition(condition), _) => ask_about(condition),
        (Topic::Ending(ending), Some(cluster)) => ending_words::ask_about(ending, cluster),
        (Topic::Shortfall(shortfall), Some(cluster)) => shortfall_words::ask_about(shortfall, cluster),
        (Topic::Deed(Deed::Replicates(replication)), _) => {
            replication_words::ask_about(replication, round, scene)
        }
        _ => RunQuestion::Event(last.id),
    };
    if round.topic.is_state() {
        (told.kind, told.sections) = match round.topic {
            Topic::Condition(
                ClusterProgressObstacle::StuckWrite { .. } | ClusterProgressObstacle::LeaderCutOff { .. },
            ) => (EventCategory::Commit, vec!["§5.3"]),
            Topic::Condition(_) => (EventCategory::Election, vec!["§5.2"]),
            _ => (EventCategory::Replication, Vec::new()),
        };
        told.claims.clear();
    }
    StoryLine {
        events: round.events().iter().map(|event| event.id).collect(),
        at_us: last.at_us,
        is_routine: round.importance() == Importance::Routine,
        sentence: told,
        words,
        question,
    }
}

/// Returns the words that replace `own`, the sentence of the round's first event.
fn describe(round: &Round, own: &EventSentence, names: EntryNames) -> Option<Vec<LocalizedText>> {
    let EntryNames { run, scene, event, .. } = names;
    match round.topic {
        Topic::Event => client_words::describe_opening(event, run).or_else(|| describe_disk(event)),
        Topic::Drop => {
            (round.events().len() > 1).then(|| vec![say!("story-drops", count = round.events().len())])
        }
        Topic::Link => describe_links(round, run, scene),
        Topic::Deed(deed) => describe_deed(deed, round, own, names),
        Topic::Timeout(cause) => election_words::describe_timeout(cause, event),
        Topic::Read => client_words::describe_read(event, own),
        Topic::Crossing { client, to } => {
            Some(vec![say!("story-crosses", client, to), say!("story-no-side")])
        }
        Topic::Replacement(new) => {
            let server = event.server?;
            Some(vec![say!("story-wiped", server), say!("story-replacement", new)])
        }
        Topic::Shortfall(shortfall) => {
            Some(shortfall_words::describe(shortfall, round.cluster.as_ref()?, names))
        }
        Topic::Condition(condition) => {
            let cluster = round.cluster.as_ref()?;
            let (headline, detail) = condition
                .describe(cluster, true, &|leader, index| names.by_id((index, cluster.state(leader).term)));
            Some([headline].into_iter().chain(detail).collect())
        }
        Topic::Ending(ending) => Some(ending_words::describe(ending, round.cluster.as_ref()?, names)),
    }
}

fn describe_deed(
    deed: Deed,
    round: &Round,
    own: &EventSentence,
    names: EntryNames,
) -> Option<Vec<LocalizedText>> {
    let servers = round.servers();
    let count = servers.len();
    match deed {
        Deed::Campaigns(prompt) => election_words::describe_campaign(prompt, round.last()),
        Deed::Votes(ballot) => election_words::describe_votes(ballot, round),
        Deed::Yields(_) => election_words::describe_yielding(round.last(), own),
        Deed::Wins => election_words::describe_guest_role(round.last()),
        Deed::RejectsTerm { leader, term } => {
            Some(vec![say!("story-old-leader", count, servers, leader, term)])
        }
        Deed::Appends(span) => replication_words::describe_append(span, names),
        Deed::Replicates(replication) => Some(replication_words::describe(replication, round, own, names)),
        Deed::Commits(span) => replication_words::describe_commit(span, own, names),
        Deed::Installs(leader) => replication_words::describe_install(leader, round, names),
        Deed::Compacts(upto) => {
            Some(vec![say!("story-compacts", count, servers, upto), say!("story-snapshot-holds")])
        }
        Deed::Finishes => client_words::describe_result(round, names),
        Deed::Crashes
        | Deed::Starts
        | Deed::Pauses
        | Deed::Resumes
        | Deed::RejectsLog { .. }
        | Deed::Changes
        | Deed::Applies(_)
        | Deed::Follows(_)
        | Deed::AdoptsTerm(_) => None,
    }
}

fn describe_disk(event: &Event) -> Option<Vec<LocalizedText>> {
    let EventKind::Acted {
        action: Action::SetDisk { server, lies: false, fsync: Some(time) },
        refused: None,
    } = event.what
    else {
        return None;
    };
    Some(vec![say!("story-disk-speed", server, time = span(time))])
}

fn describe_links(round: &Round, run: &Run, scene: EventDescriptionContext) -> Option<Vec<LocalizedText>> {
    // The world shows only the links as they are now.
    let mut later = run.actions().iter().rev().take_while(|done| done.when.at_us > round.last().at_us);
    let is_current =
        !later.any(|done| matches!(done.action, Action::SetLink { .. } | Action::SetOptions { .. }));

    match (round.events(), run.world().sites().cloned()) {
        ([_], _) => None,
        (_, Some(sites)) if is_current => {
            Some(vec![say!("story-sites", count = sites.groups().len()), sites.describe_round_trips()])
        }
        ([one, other], _) => Some(vec![sentence(one, scene).text, sentence(other, scene).text]),
        (links, _) => Some(vec![say!("story-links", count = links.len())]),
    }
}
