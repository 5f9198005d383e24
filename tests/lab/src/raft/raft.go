// Package raft is a test fixture with deliberate bugs, listed in variants.txt.
package raft

import (
	"bytes"
	"fmt"
	"log"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
)

var variant = os.Getenv("LAB_VARIANT")

const (
	nobody            = -1
	tickInterval      = 10 * time.Millisecond
	heartbeatInterval = 100 * time.Millisecond
	shortestTimeout   = 300 * time.Millisecond
)

type role int

const (
	follower role = iota
	candidate
	leader
)

type Entry struct {
	Term    int
	Command any
}

type Raft struct {
	mu        sync.Mutex
	applyCond *sync.Cond
	dead      atomic.Bool
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister

	currentTerm int
	votedFor    int
	log         []Entry // log[0] stands for the snapshot's last entry, at index base.
	base        int
	snapshot    []byte

	role            role
	votes           int
	commitIndex     int
	lastApplied     int
	snapshotPending bool
	nextIndex       []int
	matchIndex      []int
	electionDue     time.Time
	heartbeatDue    time.Time
	leaderHeard     time.Time
}

type savedState struct {
	Term     int
	VotedFor int
	Base     int
	Log      []Entry
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, votedFor: nobody}
	rf.applyCond = sync.NewCond(&rf.mu)
	if variant == "termStartsAtMinusOne" {
		rf.currentTerm = -1
	}
	rf.log = []Entry{{Term: rf.currentTerm}}
	rf.restore()
	rf.postponeElection()
	go rf.ticker()
	go rf.applier(applyCh)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.role == leader
}

func (rf *Raft) Start(command any) (int, int, bool) {
	if variant == "onlyElections" {
		return -1, -1, true
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return -1, rf.currentTerm, false
	}
	rf.appendCommand(command)
	rf.broadcast()
	return rf.lastIndex(), rf.currentTerm, true
}

func (rf *Raft) Kill() { rf.dead.Store(true) }

func (rf *Raft) ticker() {
	for !rf.dead.Load() {
		rf.mu.Lock()
		if rf.role == leader {
			rf.postponeElection()
			if time.Now().After(rf.heartbeatDue) && variant != "noHeartbeats" {
				rf.broadcast()
			}
		} else if time.Now().After(rf.electionDue) {
			if variant == "preVote" {
				rf.startPreVote()
			} else {
				rf.startElection()
			}
		}
		rf.mu.Unlock()
		time.Sleep(tickInterval)
	}
	// Wake the applier, so that it ends too.
	rf.mu.Lock()
	rf.applyCond.Broadcast()
	rf.mu.Unlock()
}

// observeTerm adopts a higher term, and returns the term to put in a reply.
func (rf *Raft) observeTerm(term int) int {
	before := rf.currentTerm
	if term > before || variant == "termFalls" && term < before {
		rf.currentTerm = term
		rf.votedFor = nobody
		rf.role = follower
		rf.persist()
	}
	if variant == "replyHasOldTerm" {
		return before
	}
	return rf.currentTerm
}

func (rf *Raft) lastIndex() int { return rf.base + len(rf.log) - 1 }

func (rf *Raft) termAt(index int) int { return rf.log[index-rf.base].Term }

func (rf *Raft) isMajority(count int) bool { return 2*count > len(rf.peers) }

func (rf *Raft) persist() {
	state := savedState{rf.currentTerm, rf.votedFor, rf.base, rf.log}
	switch variant {
	case "noPersistence":
		return
	case "voteNotSaved":
		state.VotedFor = nobody
	case "logNotSaved":
		state.Log = rf.log[:1]
	}
	var buffer bytes.Buffer
	if err := labgob.NewEncoder(&buffer).Encode(state); err != nil {
		panic(err)
	}
	rf.persister.Save(buffer.Bytes(), rf.snapshot)
}

func (rf *Raft) restore() {
	data := rf.persister.ReadRaftState()
	if len(data) == 0 {
		return
	}
	var state savedState
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&state); err != nil {
		panic(err)
	}
	rf.currentTerm = state.Term
	rf.votedFor = state.VotedFor
	rf.log = state.Log
	rf.base = state.Base
	rf.snapshot = rf.persister.ReadSnapshot()
	// The service reads the saved snapshot itself.
	rf.commitIndex = rf.base
	rf.lastApplied = rf.base
}

func (rf *Raft) printRequest(args any) {
	if variant == "printsALot" {
		fmt.Printf("server %d received %+v\n", rf.me, args)
		log.Printf("server %d has term %d and last index %d", rf.me, rf.currentTerm, rf.lastIndex())
	}
}
