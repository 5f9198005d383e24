---- MODULE forgetful ----
(* Elections in which a server forgets its vote when it restarts: one term gets two leaders, and two entries at one index are committed. The
   variables are called as in Ongaro's raft.tla. *)
EXTENDS Naturals, FiniteSets, Sequences
CONSTANTS Server, Follower, Candidate, Leader, Nil
VARIABLES currentTerm, state, votedFor, log, commitIndex, votesGranted
vars == <<currentTerm, state, votedFor, log, commitIndex, votesGranted>>

Init == /\ currentTerm = [i \in Server |-> 1]
        /\ state = [i \in Server |-> Follower]
        /\ votedFor = [i \in Server |-> Nil]
        /\ log = [i \in Server |-> << >>]
        /\ commitIndex = [i \in Server |-> 0]
        /\ votesGranted = [i \in Server |-> {}]

Timeout(i) == /\ state[i] = Follower /\ currentTerm[i] < 2
              /\ currentTerm' = [currentTerm EXCEPT ![i] = @ + 1]
              /\ state' = [state EXCEPT ![i] = Candidate]
              /\ votedFor' = [votedFor EXCEPT ![i] = i]
              /\ votesGranted' = [votesGranted EXCEPT ![i] = {i}]
              /\ UNCHANGED <<log, commitIndex>>

Vote(i, j) == /\ i /= j /\ state[j] = Candidate /\ currentTerm[i] <= currentTerm[j]
              /\ votedFor[i] = Nil \/ currentTerm[i] < currentTerm[j]
              /\ currentTerm' = [currentTerm EXCEPT ![i] = currentTerm[j]]
              /\ state' = [state EXCEPT ![i] = Follower]
              /\ votedFor' = [votedFor EXCEPT ![i] = j]
              /\ votesGranted' = [votesGranted EXCEPT ![j] = @ \cup {i}]
              /\ UNCHANGED <<log, commitIndex>>

Lead(i) == /\ state[i] = Candidate /\ 2 * Cardinality(votesGranted[i]) > Cardinality(Server)
           /\ state' = [state EXCEPT ![i] = Leader]
           /\ log' = [log EXCEPT ![i] = Append(@, [term |-> currentTerm[i], value |-> i])]
           /\ UNCHANGED <<currentTerm, votedFor, commitIndex, votesGranted>>

Restart(i) == /\ votedFor[i] /= Nil /\ state[i] = Follower
              /\ votedFor' = [votedFor EXCEPT ![i] = Nil]
              /\ UNCHANGED <<currentTerm, state, log, commitIndex, votesGranted>>

Next == \E i, j \in Server : Timeout(i) \/ Vote(i, j) \/ Lead(i) \/ Restart(i)
Spec == Init /\ [][Next]_vars

OneLeader == \A i, j \in Server :
    state[i] = Leader /\ state[j] = Leader /\ currentTerm[i] = currentTerm[j] => i = j
====
