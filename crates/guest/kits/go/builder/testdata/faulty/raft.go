// Package raft is no Raft: each command makes it show one behaviour.
package raft

import (
	"fmt"
	"log"
	"sync"
	"sync/atomic"

	"labrpc"
)

type ApplyMsg struct {
	CommandValid, SnapshotValid               bool
	Command                                   any
	CommandIndex, SnapshotTerm, SnapshotIndex int
	Snapshot                                  []byte
}

type Persister struct{ snapshot []byte }

func MakePersister() *Persister           { return &Persister{} }
func (p *Persister) Copy() *Persister     { return &Persister{p.snapshot} }
func (p *Persister) Save(snapshot []byte) { p.snapshot = snapshot }
func (p *Persister) ReadSnapshot() []byte { return p.snapshot }

type Raft struct {
	mu        sync.RWMutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	applyCh   chan ApplyMsg
}

var starts atomic.Int32

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	fmt.Println("start", starts.Add(1))
	return &Raft{peers: peers, persister: persister, applyCh: applyCh}
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return int(starts.Load()), false
}

func (rf *Raft) persist(snapshot []byte) { rf.persister.Save(snapshot) }

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.persist(snapshot)
}

type Entry struct {
	Term    int
	Command any
}

type Args struct {
	Term, Pre_log_index, hidden int
	Entries                     []Entry
}

type Reply struct{ Success bool }

func (rf *Raft) Append(args *Args, reply *Reply) {
	rf.mu.RLock()
	defer rf.mu.RUnlock()
	reply.Success = args.hidden == 0
}

func (rf *Raft) apply(index int, command any) {
	rf.applyCh <- ApplyMsg{CommandValid: true, CommandIndex: index, Command: command}
}

func recurse() int { return recurse() + 1 }

func (rf *Raft) Start(command any) (int, int, bool) {
	switch command {
	case 1:
		var reply Reply
		if rf.peers[1].Call("Raft.Append", &Args{2, 3, 4, []Entry{{2, 1}, {2, -1}}}, &reply) && reply.Success {
			rf.apply(1, command)
		} else {
			rf.apply(1, nil)
		}
	case 2:
		rf.mu.Lock()
		rf.apply(1, command)
		rf.apply(2, command)
	case 3:
		rf.mu.Lock()
		for rf.peers != nil {
			rf.mu.Unlock()
			rf.mu.Lock()
		}
	case 4:
		rf.mu.RLock()
	case 5:
		_ = rf.peers[5]
	case 6:
		log.Fatalf("at %p", rf)
	case 7:
		recurse()
	case 8:
		for kept := [][]byte{}; ; {
			kept = append(kept, make([]byte, 64<<20))
		}
	}
	return 0, 0, false
}
