package raft

import (
	"math/rand"
	"time"
)

type RequestVoteArgs struct {
	Term         int
	CandidateId  int
	LastLogIndex int
	LastLogTerm  int
	PreVote      bool
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock() // variant: forgetsUnlock
	if variant == "forgetsUnlock" && args.Term < rf.currentTerm {
		reply.Term = rf.currentTerm
		return
	}
	defer rf.mu.Unlock()
	rf.printRequest(args)

	lastTerm := rf.termAt(rf.lastIndex())
	upToDate := args.LastLogTerm > lastTerm ||
		args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex() ||
		variant == "ignoresLogInVote"
	newTerm := args.Term > rf.currentTerm
	if args.PreVote {
		reply.Term = rf.currentTerm
		reply.VoteGranted = newTerm && upToDate && !rf.hasLeader()
		return
	}
	reply.Term = rf.observeTerm(args.Term)
	free := rf.votedFor == nobody || rf.votedFor == args.CandidateId
	if args.Term < rf.currentTerm || !free || !upToDate {
		return
	}
	rf.votedFor = args.CandidateId
	if newTerm || variant != "voteSavedOnlyOnNewTerm" {
		rf.persist()
	}
	rf.postponeElection()
	reply.VoteGranted = true
}

func (rf *Raft) hasLeader() bool {
	return rf.role == leader || time.Since(rf.leaderHeard) < shortestTimeout
}

func (rf *Raft) postponeElection() {
	shortest := shortestTimeout
	if variant == "slowTimeouts" {
		shortest = time.Second
	}
	rf.electionDue = time.Now().Add(shortest + time.Duration(rand.Int63n(int64(shortest))))
}

// requestVotes asks every peer, and calls onGrant with the lock held for each vote.
func (rf *Raft) requestVotes(term int, preVote bool, onGrant func()) {
	args := RequestVoteArgs{term, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex()), preVote}
	for peer, end := range rf.peers {
		if peer == rf.me {
			continue
		}
		go func() {
			var reply RequestVoteReply
			if !end.Call("Raft.RequestVote", &args, &reply) {
				return
			}
			rf.mu.Lock()
			defer rf.mu.Unlock()
			if variant == "ignoresLateVoteReply" && rf.role != candidate {
				return
			}
			rf.observeTerm(reply.Term)
			if reply.VoteGranted {
				onGrant()
			}
		}()
	}
}

func (rf *Raft) startPreVote() {
	rf.postponeElection()
	term := rf.currentTerm
	grants := 0
	countGrant := func() {
		grants++
		if rf.isMajority(grants) && rf.currentTerm == term && !rf.hasLeader() {
			rf.startElection()
		}
	}
	rf.requestVotes(term+1, true, countGrant)
	countGrant()
}

func (rf *Raft) startElection() {
	rf.currentTerm++
	rf.role = candidate
	rf.votedFor = rf.me
	rf.votes = 1
	rf.persist()
	rf.postponeElection()
	term := rf.currentTerm
	rf.requestVotes(term, false, func() {
		if rf.currentTerm != term && variant != "staleVotesCounted" {
			return
		}
		rf.votes++
		if variant != "countsVotesByPolling" {
			rf.leadIfElected()
		}
	})
	if variant == "countsVotesByPolling" {
		go rf.pollVotes(term)
	} else if len(rf.peers) == 1 {
		rf.leadIfElected()
	}
}

func (rf *Raft) pollVotes(term int) {
	for open := true; open && !rf.dead.Load(); {
		time.Sleep(25 * time.Millisecond)
		rf.mu.Lock()
		open = rf.role == candidate && rf.currentTerm == term
		if open {
			rf.leadIfElected()
		}
		rf.mu.Unlock()
	}
}

func (rf *Raft) leadIfElected() {
	elected := rf.isMajority(rf.votes)
	if variant == "halfTheVotesWin" {
		elected = rf.votes >= len(rf.peers)/2
	}
	if rf.role != candidate || !elected {
		return
	}
	rf.role = leader
	rf.matchIndex = make([]int, len(rf.peers))
	rf.nextIndex = make([]int, len(rf.peers))
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.lastIndex() + 1
	}
	if variant == "noopOnElection" {
		rf.appendCommand(nil)
	}
	rf.broadcast()
}
