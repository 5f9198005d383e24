// Package protocol defines the JSON lines that wavetank and the kit exchange.
package protocol

// An Input is a line from wavetank. In says which of the other fields count.
type Input struct {
	In string `json:"in"`

	Servers       int    `json:"servers"`
	Seed          uint64 `json:"seed"`
	SnapshotEvery int    `json:"snapshotEvery"`
	SlowReader    bool   `json:"slowReader"`
	ReadsMemory   bool   `json:"readsMemory"`
	ReadsDisk     bool   `json:"readsDisk"`
	// The paths of fields that the kit does not find by their names.
	Fields map[string]string `json:"fields"`

	To      int   `json:"to"`
	NowUs   int64 `json:"nowUs"`
	ID      int   `json:"id"`
	Command int   `json:"command"`
	Lost    []int `json:"lost"`
}

// Hello is the answer to "hello".
type Hello struct {
	Protocol  int  `json:"protocol"`
	Snapshots bool `json:"snapshots"`
}

// An Answer is the answer to any other input.
type Answer struct {
	State     *State    `json:"state,omitempty"`
	IsBlocked bool      `json:"isBlocked,omitempty"` // GetState waits, so State is from an earlier call
	WakeUs    int64     `json:"wakeUs,omitempty"`
	Sent      []Message `json:"sent,omitempty"`
	Applied   []any     `json:"applied,omitempty"` // each a Command or a Restore
	Saved     string    `json:"saved,omitempty"`
	Busy      string    `json:"busy,omitempty"`
	Memory    *Memory   `json:"memory,omitempty"`
	Disk      *Memory   `json:"disk,omitempty"`
	Missing   []string  `json:"missing,omitempty"` // the fields of a Memory that were not found
	Deadlock  *Deadlock `json:"deadlock,omitempty"`
	Error     *Error    `json:"error,omitempty"`
}

// State is what GetState returned.
type State struct {
	Term     int  `json:"term"`
	IsLeader bool `json:"isLeader"`
}

// A Message is a request, or the reply to the request that Answers names.
type Message struct {
	ID      int            `json:"id"`
	To      int            `json:"to"`
	Answers int            `json:"answers,omitempty"`
	Method  string         `json:"method"`
	At      string         `json:"at,omitempty"`
	Fields  map[string]any `json:"fields,omitempty"`
	Flags   bool           `json:"flags,omitempty"` // the request could be a pre-vote
}

// Memory is the paper's state. Its log is the first Kept entries of the last report, and then Entries.
type Memory struct {
	CurrentTerm int64   `json:"currentTerm"`
	VotedFor    int64   `json:"votedFor"`
	CommitIndex int64   `json:"commitIndex"`
	NextIndex   []int64 `json:"nextIndex,omitempty"`
	MatchIndex  []int64 `json:"matchIndex,omitempty"`
	Kept        int     `json:"kept"`
	Entries     []Entry `json:"entries,omitempty"`
}

// An Entry is a log entry. Its command is 0 if it was not given to Start.
type Entry struct {
	Term    int64 `json:"term"`
	Command int   `json:"command"`
}

// A Command reports that the service read a command from applyCh.
type Command struct {
	Index   int    `json:"index"`
	Command *int   `json:"command"`
	At      string `json:"at,omitempty"`
}

// A Restore reports that the service took its state from a snapshot.
type Restore struct {
	Commands []*int `json:"restore"` // nil if the service did not write these bytes
	Index    int    `json:"index"`
	At       string `json:"at,omitempty"`
}

// A Deadlock explains the longest wait for a lock.
type Deadlock struct {
	SinceUs int64    `json:"sinceUs"`
	Lines   []string `json:"lines"`
}

// An Error has the kind "panic" if the solution failed, and "input" if the line was wrong.
type Error struct {
	Kind  string   `json:"kind"`
	Text  string   `json:"text"`
	Trace []string `json:"trace"`
}

// InputError returns the answer to a line that the kit cannot follow.
func InputError(err error) Answer {
	return Answer{Error: &Error{Kind: "input", Text: err.Error(), Trace: []string{}}}
}
