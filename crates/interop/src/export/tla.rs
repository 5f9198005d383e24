//! Exports a run of Figure 2 as a TLA+ module that replays it with the actions of Ongaro's `raft.tla`
//! (github.com/ongardie/raft.tla). TLC then confirms that the specification allows the run, or shows the
//! first step that it forbids.
//!
//! - The specification's terms begin at 1 and ours at 0, so all terms are incremented.
//! - A vote for oneself is a message to oneself.
//! - A reply to AppendEntries that our leader ignores as outdated counts as lost. In the specification, every
//!   refusal and every old success would move nextIndex back.
//! - A follower's commitIndex is not compared, since an old AppendEntries can lower it in the specification.
//! - The terms of a log's entries are compared after each change of that log.

use super::ReplayListener;
use super::durable_transition_order::{
    DurableTransitionExporter, ExportedMessageReceipt, ExportedTransition, SpecTransitionWriter,
};
use std::fmt::Write as _;
use std::io::{self, Write};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{AppendOutcome, Message, MessageBody, RoleName, ServerId, Term};
use wavetank_sim::{ServerSummary, World};
use wavetank_timeline::{Recording, StartState};

/// The name of the exported file, which TLA+ requires to match the module's name.
pub const FILE: &str = "RaftTrace.tla";
/// The number of steps in one sequence of the module; a longer run has several sequences.
const STEPS_PER_PART: usize = 500;

/// Returns the reason why a run can't be exported to TLA+, if there is one.
#[must_use]
pub fn objection(recording: &Recording) -> Option<LocalizedText> {
    match (&recording.start, recording.setup.options.paper) {
        (StartState::Empty, true) => None,
        (StartState::Empty, false) => Some(say!("format-tla-paper")),
        _ => Some(say!("format-tla-start")),
    }
}

/// Returns a replay listener that writes the TLA+ module. The run must be restricted to Figure 2.
pub fn tla<W: Write>(out: W) -> impl ReplayListener {
    DurableTransitionExporter::new(TlaModuleWriter { out, count: 0, values: 0, servers: Vec::new() })
}

#[derive(Debug)]
struct TlaModuleWriter<W> {
    out: W,
    /// The number of steps written so far.
    count: usize,
    /// The number of client requests so far. Each uses its number as its value.
    values: usize,
    /// Each server's state after its last transition.
    servers: Vec<ServerSummary>,
}

impl<W: Write> TlaModuleWriter<W> {
    fn step(&mut self, step: &str) -> io::Result<()> {
        let part = self.count / STEPS_PER_PART + 1;
        let place = self.count % STEPS_PER_PART;
        match place {
            0 if part > 1 => write!(self.out, ">>\n\nPart{part} == <<\n  {step}")?,
            0 => write!(self.out, "Part{part} == <<\n  {step}")?,
            _ => write!(self.out, ",\n  {step}")?,
        }
        self.count += 1;
        Ok(())
    }

    fn write_action(&mut self, action: &str, server: ServerId) -> io::Result<()> {
        self.step(&format!(r#"[do |-> "{action}", i |-> "{server}"]"#))
    }

    fn write_peer_action(&mut self, action: &str, from: ServerId, to: ServerId) -> io::Result<()> {
        self.step(&format!(r#"[do |-> "{action}", i |-> "{from}", j |-> "{to}"]"#))
    }

    /// Writes a step that receives or duplicates a message. `rest` holds the fields specific to its kind.
    fn write_delivery(
        &mut self,
        what: &str,
        kind: &str,
        [from, to]: [ServerId; 2],
        term: Term,
        rest: &str,
    ) -> io::Result<()> {
        self.step(&format!(
            r#"[do |-> "{what}", type |-> "{kind}", from |-> "{from}", to |-> "{to}", term |-> {}{rest}]"#,
            term.0 + 1
        ))
    }

    fn message(&mut self, what: &str, Message { from, to, term, body }: &Message) -> io::Result<()> {
        let (kind, rest) = match body {
            MessageBody::RequestVote { last_index, .. } => {
                ("RequestVoteRequest", format!(", last |-> {}", last_index.0))
            }
            MessageBody::RequestVoteReply { granted, .. } => {
                ("RequestVoteResponse", format!(", ok |-> {}", tla_boolean(*granted)))
            }
            MessageBody::AppendEntries { prev_index, entries, .. } => {
                ("AppendEntriesRequest", format!(", prev |-> {}, count |-> {}", prev_index.0, entries.len()))
            }
            MessageBody::AppendEntriesReply { prev_index, count, outcome, .. } => {
                let ok = *outcome == AppendOutcome::Success;
                let index = if ok { prev_index.0 + count } else { 0 };
                ("AppendEntriesResponse", format!(", ok |-> {}, match |-> {index}", tla_boolean(ok)))
            }
            // Figure 2 has no other messages.
            _ => return Ok(()),
        };
        self.write_delivery(what, kind, [*from, *to], *term, &rest)
    }

    /// Writes a step which asserts that the specification has reached the server's state `after`.
    fn write_state_check(
        &mut self,
        server: ServerId,
        before: &ServerSummary,
        after: &ServerSummary,
        terms: Option<&[Term]>,
    ) -> io::Result<()> {
        if before == after {
            return Ok(());
        }

        let role = match after.role {
            RoleName::Leader => "Leader",
            RoleName::Candidate | RoleName::PreCandidate => "Candidate",
            RoleName::Follower => "Follower",
        };
        let vote = after.voted_for.map_or("Nil".into(), |id| id.to_string());
        let mut log = format!("length |-> {}", after.last_index.0);
        if let Some(terms) = terms {
            log.push_str(", log |-> <<");
            for (at, term) in terms.iter().enumerate() {
                let _ = write!(log, "{}{}", if at > 0 { ", " } else { "" }, term.0 + 1);
            }
            log.push_str(">>");
        }

        self.step(&format!(
            r#"[do |-> "Compare", i |-> "{server}", term |-> {}, role |-> "{role}", vote |-> "{vote}", {log}]"#,
            after.term.0 + 1
        ))
    }
}

fn tla_boolean(flag: bool) -> &'static str {
    if flag { "TRUE" } else { "FALSE" }
}

impl<W: Write> SpecTransitionWriter for TlaModuleWriter<W> {
    const LISTS_LOGS: bool = true;

    fn begin(&mut self, _: &Recording, world: &World) -> io::Result<()> {
        self.servers = world.servers().iter().map(wavetank_sim::Server::summary).collect();
        let servers: Vec<String> = world.ids().map(|id| format!("\"{id}\"")).collect();
        write!(self.out, "{}", HEAD.replace("SERVERS", &servers.join(", ")))
    }

    fn write_transition(&mut self, deed: &ExportedTransition) -> io::Result<()> {
        let id = deed.server;
        let after = &deed.after;
        let before = std::mem::replace(&mut self.servers[id.slot()], *after);
        if deed.restarted {
            self.write_action("Restart", id)?;
            return self.write_state_check(id, &before, after, None);
        }

        let tells = |received: &&ExportedMessageReceipt| {
            let reply = matches!(received.message.body, MessageBody::AppendEntriesReply { .. });
            !reply || received.changed_progress || before.term != after.term
        };
        if let Some(received) = deed.received.as_ref().filter(tells) {
            if received.has_duplicate {
                self.message("Duplicate", &received.message)?;
            }
            self.message("Receive", &received.message)?;
        }

        if after.role == RoleName::Candidate
            && (before.role != RoleName::Candidate || before.term != after.term)
        {
            self.write_action("Timeout", id)?;
            self.write_peer_action("RequestVote", id, id)?;
            let last = format!(", last |-> {}", after.last_index.0);
            self.write_delivery("Receive", "RequestVoteRequest", [id, id], after.term, &last)?;
            self.write_delivery("Receive", "RequestVoteResponse", [id, id], after.term, ", ok |-> TRUE")?;
        }
        if after.role == RoleName::Leader && before.role != RoleName::Leader {
            self.write_action("BecomeLeader", id)?;
        }

        for _ in &deed.appended {
            self.values += 1;
            let value = self.values;
            self.step(&format!(r#"[do |-> "ClientRequest", i |-> "{id}", value |-> {value}]"#))?;
        }
        if after.role == RoleName::Leader && after.commit > before.commit {
            let commit = after.commit.0;
            self.step(&format!(r#"[do |-> "AdvanceCommitIndex", i |-> "{id}", commit |-> {commit}]"#))?;
        }

        for message in &deed.created {
            match message.body {
                MessageBody::RequestVote { .. } => self.write_peer_action("RequestVote", id, message.to)?,
                MessageBody::AppendEntries { .. } => {
                    self.write_peer_action("AppendEntries", id, message.to)?
                }
                // The specification sends replies as part of `Receive`.
                _ => {}
            }
        }
        self.write_state_check(id, &before, after, deed.log.as_deref())
    }

    fn end(&mut self) -> io::Result<()> {
        if self.count == 0 {
            self.out.write_all(b"Part1 == <<")?;
        }
        let parts: Vec<String> =
            (1..=self.count.div_ceil(STEPS_PER_PART).max(1)).map(|part| format!("Part{part}")).collect();
        write!(self.out, ">>\n\nSteps == {}\n{TAIL}", parts.join(" \\o "))
    }
}

const HEAD: &str = r#"------------------------------ MODULE RaftTrace ------------------------------
\* A run of Wavetank, done again with the actions of Ongaro's specification. Save this file as RaftTrace.tla, put raft.tla
\* beside it (github.com/ongardie/raft.tla), and a file RaftTrace.cfg with the two lines
\*   INIT TraceInit
\*   NEXT TraceNext
\* TLC ends without an error if the specification allows every step. A deadlock shows the first one that it forbids: number
\* `at` of Steps. Terms are greater by one than Wavetank's, since those of the specification begin with 1.
EXTENDS Naturals, FiniteSets, Sequences, TLC

VARIABLES messages, elections, allLogs, currentTerm, state, votedFor, log, commitIndex,
          votesResponded, votesGranted, voterLog, nextIndex, matchIndex

INSTANCE raft WITH
    Server <- {SERVERS}, Value <- Nat, Nil <- "Nil",
    Follower <- "Follower", Candidate <- "Candidate", Leader <- "Leader",
    RequestVoteRequest <- "RequestVoteRequest", RequestVoteResponse <- "RequestVoteResponse",
    AppendEntriesRequest <- "AppendEntriesRequest", AppendEntriesResponse <- "AppendEntriesResponse"

"#;

const TAIL: &str = r#"
\* The number of the step that comes next.
VARIABLE at

step == Steps[at]

all == <<messages, elections, currentTerm, state, votedFor, log, commitIndex, votesResponded, votesGranted, voterLog,
         nextIndex, matchIndex>>

\* Whether a message is the one that arrives.
Is(m) ==
    /\ m.mtype = step.type /\ m.msource = step.from /\ m.mdest = step.to /\ m.mterm = step.term
    /\ CASE m.mtype = "RequestVoteRequest" -> m.mlastLogIndex = step.last
         [] m.mtype = "RequestVoteResponse" -> m.mvoteGranted = step.ok
         [] m.mtype = "AppendEntriesRequest" -> m.mprevLogIndex = step.prev /\ Len(m.mentries) = step.count
         [] m.mtype = "AppendEntriesResponse" -> m.msuccess = step.ok /\ m.mmatchIndex = step.match

\* A candidate may ask a server again that has refused: as if the network had kept a copy of its first request.
AskAgain(i, j) ==
    /\ j \in votesResponded[i]
    /\ Send([mtype |-> "RequestVoteRequest", mterm |-> currentTerm[i], mlastLogTerm |-> LastTerm(log[i]),
             mlastLogIndex |-> Len(log[i]), msource |-> i, mdest |-> j])
    /\ UNCHANGED <<elections, currentTerm, state, votedFor, log, commitIndex, votesResponded, votesGranted, voterLog,
                   nextIndex, matchIndex>>

Duplicate == \E m \in DOMAIN messages : Is(m) /\ DuplicateMessage(m)

\* A server takes several steps for one message: it adopts the term, changes its log, and replies.
Arrive ==
    /\ \E m \in DOMAIN messages : Is(m)
    /\ LET m == CHOOSE m \in DOMAIN messages : Is(m)
       IN /\ Receive(m)
          /\ at' = IF m \in DOMAIN messages' /\ messages'[m] = messages[m] THEN at ELSE at + 1

Compare ==
    /\ currentTerm[step.i] = step.term
    /\ state[step.i] = step.role
    /\ votedFor[step.i] = step.vote
    /\ Len(log[step.i]) = step.length
    /\ "log" \in DOMAIN step => \A n \in 1..step.length : log[step.i][n].term = step.log[n]
    /\ UNCHANGED all

TraceInit == Init /\ at = 1

TraceNext ==
    \/ /\ at <= Len(Steps)
       /\ \/ step.do = "Receive" /\ Arrive
          \/ /\ at' = at + 1
             /\ \/ step.do = "Duplicate" /\ Duplicate
                \/ step.do = "Restart" /\ Restart(step.i)
                \/ step.do = "Timeout" /\ Timeout(step.i)
                \/ step.do = "RequestVote" /\ (RequestVote(step.i, step.j) \/ AskAgain(step.i, step.j))
                \/ step.do = "BecomeLeader" /\ BecomeLeader(step.i)
                \/ step.do = "ClientRequest" /\ ClientRequest(step.i, step.value)
                \/ step.do = "AppendEntries" /\ AppendEntries(step.i, step.j)
                \/ /\ step.do = "AdvanceCommitIndex" /\ AdvanceCommitIndex(step.i)
                   /\ commitIndex'[step.i] = step.commit
                \/ step.do = "Compare" /\ Compare
       \* Nothing here needs every log that there ever was.
       /\ UNCHANGED allLogs
    \/ at > Len(Steps) /\ UNCHANGED <<all, allLogs, at>>

==============================================================================
"#;
