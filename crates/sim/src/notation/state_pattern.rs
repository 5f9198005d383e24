//! A partly specified cluster state, as a user typed it. Course material gives logs, but seldom terms or
//! commit indexes, so omitted values count as unknown.

use super::example_logs::with_example_logs;
use super::pasted::{PastedLine, PastedState, StateRefusal, TYPED};
use super::server_pattern::ServerPattern;
use super::unreachability_proofs::{OmittedNotationFields, objections_despite};
use super::{ServerShorthand, UnreachableReason, pasted, shorthand_parser};
use wavetank_base::i18n::{LocalizedText, NameSpellingStyle, say};
use wavetank_base::spelling::shortened;
use wavetank_raft::{MAX_SERVERS, RoleName, ServerId, ServerSet, Term};

/// The most combinations of terms that are tried for leaders whose term was omitted.
const CHOICES_MAX: usize = 256;

/// A cluster state that may omit values, and so matches a set of complete states.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ClusterStatePattern {
    /// The servers, in the order in which they were typed.
    pub servers: Vec<ServerPattern>,
    /// Whether the cluster may have more servers. It may if a term was left out, unless three or more logs were typed and nothing
    /// else, or [`ClusterStatePattern::of_size`] says how many there are.
    pub may_be_part: bool,
    notes: Vec<LocalizedText>,
    lines: Vec<PastedLine>,
}

/// Spells each server with the name that was typed for it.
impl NameSpellingStyle for ClusterStatePattern {
    fn spell_argument(&self, name: &str, _starts_sentence: bool) -> Option<String> {
        let typed = self.servers.iter().find(|typed| typed.server.to_string() == name)?;
        Some(typed.label().into())
    }
}

impl ClusterStatePattern {
    /// Reads a state in shorthand, or as slides and homework write it.
    ///
    /// # Errors
    /// A sentence that says where parsing failed, and what was expected there.
    pub fn parse(text: &str) -> Result<ClusterStatePattern, String> {
        ClusterStatePattern::read(text).map_err(|refusal| refusal.why)
    }

    /// Like [`ClusterStatePattern::parse`], with all that is known of a refusal.
    pub fn read(text: &str) -> Result<ClusterStatePattern, StateRefusal> {
        let pattern = ClusterStatePattern::read_lenient(text)?;
        pattern.servers.iter().try_for_each(ServerPattern::check).map_err(String::from)?;
        Ok(pattern)
    }

    /// Like [`ClusterStatePattern::parse`], but accepts impossible servers, such as one whose log has decreasing terms.
    /// [`ClusterStatePattern::objections`] reports them.
    ///
    /// # Errors
    /// As for [`ClusterStatePattern::parse`].
    pub fn parse_lenient(text: &str) -> Result<ClusterStatePattern, String> {
        ClusterStatePattern::read_lenient(text).map_err(|refusal| refusal.why)
    }

    /// Like [`ClusterStatePattern::parse_lenient`], with all that is known of a refusal.
    pub fn read_lenient(text: &str) -> Result<ClusterStatePattern, StateRefusal> {
        let Some((shorthand, typed)) = text.split_once(TYPED) else {
            return ClusterStatePattern::parse_pasted(text);
        };

        // A run starts in the stored shorthand. The typed text only counts while it still reads as that state.
        let stored = ClusterStatePattern::parse_pasted(shorthand)?;
        let typed = ClusterStatePattern::parse_pasted(typed).ok();
        Ok(typed.filter(|typed| typed.fits(&stored.filled())).unwrap_or(stored))
    }

    fn parse_pasted(text: &str) -> Result<ClusterStatePattern, StateRefusal> {
        let PastedState { servers, lines, notes } = pasted::parse_pasted_text(text)?;
        Ok(ClusterStatePattern { notes, lines, ..ClusterStatePattern::new(servers) })
    }

    /// Parses only the shorthand notation, which needs far less code than pasted course material.
    ///
    /// # Errors
    /// As for [`ClusterStatePattern::parse`].
    pub fn parse_shorthand(text: &str) -> Result<ClusterStatePattern, String> {
        shorthand_parser::read(text).map(ClusterStatePattern::new).map_err(|why| shortened(why.into()))
    }

    fn new(servers: Vec<ServerPattern>) -> ClusterStatePattern {
        let is_bare = |server: &ServerPattern| server.term.is_none() && server.commit.is_none();
        let is_whole = servers.len() >= 3 && servers.iter().all(is_bare);
        let may_be_part = !is_whole && servers.iter().any(|server| server.term.is_none());
        ClusterStatePattern { servers, may_be_part, notes: Vec::new(), lines: Vec::new() }
    }

    /// What became of each line of the text that is not blank.
    #[must_use]
    pub fn lines(&self) -> &[PastedLine] {
        &self.lines
    }

    /// Notes on the parts of the text that were ignored, and on how ambiguous parts were read.
    #[must_use]
    pub fn notes(&self) -> &[LocalizedText] {
        &self.notes
    }

    /// Whether each server can exist, taken alone.
    #[must_use]
    pub fn is_well_formed(&self) -> bool {
        self.servers.iter().all(|server| server.check().is_ok())
    }

    /// Formats an objection with the server names that were typed.
    #[must_use]
    pub fn describe_objection(&self, objection: &UnreachableReason) -> String {
        say!("error-objection", why = objection.why.clone(), section = objection.section).format_with(self)
    }

    /// Pads the cluster to exactly `size` servers; the added ones may have any log. `None` if it already has
    /// more, or `size` is above the limit.
    #[must_use]
    pub fn of_size(&self, size: u8) -> Option<ClusterStatePattern> {
        let others = ServerId::first(size.min(MAX_SERVERS)).skip(self.servers.len()).map(ServerPattern::any);
        let servers: Vec<ServerPattern> = self.servers.iter().cloned().chain(others).collect();
        (servers.len() == usize::from(size)).then(|| ClusterStatePattern {
            servers,
            may_be_part: false,
            ..self.clone()
        })
    }

    /// Returns a complete state to start a run from. An omitted term becomes that of the server's last entry,
    /// and an omitted commitIndex 0.
    #[must_use]
    pub fn filled(&self) -> Vec<ServerShorthand> {
        with_example_logs(&self.servers).iter().map(ServerPattern::filled).collect()
    }

    /// Returns one of the patterns that have a whole log where this one has only the last entry.
    #[must_use]
    pub fn with_example_logs(&self) -> ClusterStatePattern {
        ClusterStatePattern { servers: with_example_logs(&self.servers), ..self.clone() }
    }

    /// Whether a complete state matches this pattern. A server that was typed as crashed may still be up in
    /// it.
    #[must_use]
    pub fn fits(&self, states: &[ServerShorthand]) -> bool {
        states.len() == self.servers.len()
            && self.servers.iter().zip(states).all(|(server, state)| server.fits(state))
    }

    /// The highest term of a server. An omitted term counts as that of the server's last entry.
    #[must_use]
    pub fn highest_term(&self) -> Term {
        self.servers.iter().map(|server| server.term.unwrap_or(server.last_term())).max().unwrap_or_default()
    }

    /// Returns a pattern for each distinct way to fill in the leaders' omitted terms, and whether that list
    /// is complete.
    ///
    /// A leader is in the term of its last entry, or in a later one of which nobody has entries. Beyond the highest term, all that
    /// matters is the leaders' order, and whether there is a term between two of them.
    #[must_use]
    pub fn with_leader_terms(&self) -> (Vec<ClusterStatePattern>, bool) {
        let open = || self.servers.iter().filter(|server| server.leads() && server.term.is_none());
        let highest = self.highest_term().0 + 2 * open().count() as u64;
        let is_used = |term: &u64| {
            self.servers.iter().flat_map(|server| server.entries.iter().flatten()).any(|own| own.0 == *term)
        };

        let (mut patterns, mut are_all) = (vec![self.clone()], true);
        for leader in open() {
            let own = leader.last_term().0;
            let later = (own + 1..=highest).filter(|term| !is_used(term));
            let terms: Vec<u64> =
                Some(own).filter(|own| *own > 0).into_iter().chain(later).take(CHOICES_MAX + 1).collect();

            let with = |pattern: &ClusterStatePattern, term: u64| {
                let mut pattern = pattern.clone();
                pattern.servers[leader.server.slot()].term = Some(Term(term));
                pattern
            };
            let all = patterns.iter().flat_map(|pattern| terms.iter().map(move |term| with(pattern, *term)));
            patterns = all.take(CHOICES_MAX + 1).collect();
            are_all &= patterns.len() <= CHOICES_MAX;
        }
        (patterns, are_all)
    }

    /// Returns the reasons why Raft can reach no state that matches. Empty if none is known.
    #[must_use]
    pub fn objections(&self) -> Vec<UnreachableReason> {
        if !self.is_well_formed() {
            let faults = self.servers.iter().filter_map(|server| server.check().err());
            return faults.map(|why| UnreachableReason { why, section: "§5.3" }).collect();
        }

        let whoever_leads = self.objections_whatever_terms();
        let (patterns, are_all) = self.with_leader_terms();
        if !whoever_leads.is_empty() || !are_all {
            return whoever_leads;
        }

        let each = patterns.iter().map(ClusterStatePattern::objections_whatever_terms);
        let found: Option<Vec<_>> = each.map(|found| Some(found).filter(|found| !found.is_empty())).collect();
        found.and_then(|mut all| all.pop()).unwrap_or_default()
    }

    /// Like [`ClusterStatePattern::objections`], but empty if the cluster may have more servers and adding them removes
    /// all objections.
    #[must_use]
    pub fn objections_at_any_size(&self) -> Vec<UnreachableReason> {
        let largest = self.of_size(MAX_SERVERS).filter(|_| self.may_be_part);
        if largest.is_some_and(|largest| largest.objections().is_empty()) {
            Vec::new()
        } else {
            self.objections()
        }
    }

    /// Returns the objections that hold whatever the omitted terms are. A higher term never adds one, so each
    /// omitted term is set above all others.
    fn objections_whatever_terms(&self) -> Vec<UnreachableReason> {
        let term = Term(self.highest_term().0 + 2);
        let least_telling = |server: &ServerPattern| match server.term {
            Some(_) => server.filled(),
            // No objection depends on the role of a pre-candidate.
            None => {
                ServerShorthand { term, role: server.role.map(|_| RoleName::PreCandidate), ..server.filled() }
            }
        };
        let states: Vec<ServerShorthand> = self.servers.iter().map(least_telling).collect();

        let those = |lacks: fn(&ServerPattern) -> bool| -> ServerSet {
            self.servers.iter().filter(|server| lacks(server)).map(|server| server.server).collect()
        };
        let unknown = OmittedNotationFields {
            commits: those(|server| server.commit.is_none() || server.last_entry.is_some()),
            logs: those(|server| server.entries.is_none()),
        };
        objections_despite(&states, unknown)
    }
}
