package builder

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const persisterStub = `
type Persister struct{}

func MakePersister() *Persister       { return &Persister{} }
func (p *Persister) Copy() *Persister { return p }
`

const messageStub = `
type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}
`

const raftStub = `
type Raft struct{}

func (*Raft) GetState() (int, bool)              { return 0, false }
func (*Raft) Start(interface{}) (int, int, bool) { return 0, 0, false }
func Make(peers []*labrpc.ClientEnd, me int, p *Persister, c chan ApplyMsg) *Raft { return &Raft{} }
`

// raftFile returns a whole solution, with extra code on line 3.
func raftFile(labrpc, extra string) string {
	return fmt.Sprintf("package raft\nimport %q\n%s\n", labrpc, extra) + raftStub + messageStub + persisterStub
}

func TestLayouts(t *testing.T) {
	for name, files := range map[string]map[string]string{
		"GOPATH": {
			"src/raft/raft.go": raftFile("labrpc", `import "util"; var _ = util.N`),
			"src/util/util.go": "package util\nconst N = 1",
		},
		"relative imports, BOM and CRLF": {
			"src/raft/raft.go":    "\uFEFF" + strings.ReplaceAll(raftFile("../labrpc", ""), "\n", "\r\n"),
			"src/raft/ignored.go": "//go:build ignore\n\npackage main\nimport \"net\"",
		},
		"renamed module, and code that needs the tester": {
			"go.mod":       "module example.com/mine\ngo 1.15",
			"raft/raft.go": raftFile("example.com/mine/labrpc", "func show(c *config) int { return c.count() + limit }"),
			"raft/config.go": `package raft
				import ("net"; "testing"; "example.com/mine/labrpc")
				type config struct { t *testing.T; net *labrpc.Network }
				func (c *config) count() int { return c.net.GetTotalCount() }
				func (c *config) unused() net.Conn { return nil }`,
			"raft/test_test.go": "package raft\nconst limit = 1\nfunc unused() { undefined() }",
		},
		"2025": {
			"src/go.mod": "module 6.5840\ngo 1.22",
			"src/raft1/raft.go": `package raft
				import ("6.5840/labrpc"; "6.5840/raftapi"; "6.5840/tester1")
				type (Persister = tester.Persister; ApplyMsg = raftapi.ApplyMsg)
				func note() { tester.Annotate("text") }` + raftStub,
			"src/raft1/server.go":      "package raft\ntype rfsrv struct{ ts *Test }",
			"src/raftapi/raftapi.go":   "package raftapi" + messageStub,
			"src/tester1/persister.go": "package tester" + persisterStub,
			"src/tester1/annotation.go": `package tester
				import "example.com/other"
				func Annotate(text string) { other.Draw(text) }`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir, err := findRaft(writeTree(t, files))
			must(t, err)
			s, err := prepare("..", dir, t.TempDir())
			must(t, err)
			_, _, err = workerMain(s.raft().types)
			must(t, err)
			_, err = s.workspace.runGo("build", "-trimpath", s.raft().path)
			must(t, err)
		})
	}
}

func TestRefusals(t *testing.T) {
	with := func(extra string) map[string]string {
		return map[string]string{"raft/raft.go": raftFile("labrpc", extra)}
	}
	for want, files := range map[string]map[string]string{
		`raft.go:3: the import of "net/http"`:        with(`import "net/http"`),
		`raft.go:3: the import of "os/exec"`:         with(`import "os/exec"`),
		`raft.go:3: the import of "C"`:               with(`import "C"`),
		`raft.go:3: the import of "example.com/log"`: with(`import "example.com/log"`),
		`write import deadlock "sync"`:               with(`import "github.com/sasha-s/go-deadlock"`),
		`write import locks "sync"`:                  with(`import locks "github.com/sasha-s/go-deadlock"`),
		"raft.go:3:9: undefined: missing":            with("var _ = missing"),
		"raft.go:3:5: expected":                      with("var 1"),
		"No Raft package":                            {"main.go": "package main"},
		"several Raft packages":                      {"a/raft.go": raftFile("labrpc", ""), "b/raft.go": raftFile("labrpc", "")},
		"needs the method GetState":                  {"raft.go": strings.Replace(raftFile("labrpc", ""), "GetState", "State", 1)},
	} {
		if err := Build("..", writeTree(t, files), t.TempDir()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

// writeTree returns a folder with an awkward name that holds the files.
func writeTree(t *testing.T, files map[string]string) string {
	dir := filepath.Join(t.TempDir(), "my läb")
	for name, text := range files {
		must(t, workspace(dir).write(name, text))
	}
	return dir
}

func readFile(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	must(t, err)
	return string(text)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
