// Package builder turns a student's Raft package into a program that speaks the kit's protocol.
package builder

import (
	"fmt"
	"go/version"
	"os"
	"path/filepath"
	"strings"

	"wavetank/lab/rewrite"
)

// The parts of the kit that are compiled with the solution.
var runtimePackages = []string{"cluster", "cmd/server", "labgob", "labrpc", "process", "protocol", "sim", "trace"}

// Build makes the programs "server" and "worker" in out, from the solution in
// or under dir. Its errors are written for the student.
func Build(kit, dir, out string) error {
	raftDir, err := findRaft(dir)
	if err != nil {
		return err
	}
	s, err := prepare(kit, raftDir, out)
	if err != nil {
		return err
	}
	main, snapshots, err := workerMain(s.raft().types)
	if err != nil {
		return err
	}
	return s.compile(main, snapshots)
}

// prepare checks the package in raftDir, and writes a module with the kit and the rewritten solution.
func prepare(kit, raftDir, out string) (*solution, error) {
	out, err := filepath.Abs(out)
	if err != nil {
		return nil, err
	}
	s, err := load(raftDir)
	if err != nil {
		return nil, err
	}
	s.workspace = workspace(filepath.Join(out, workspaceName))
	if err := s.writeKit(kit); err != nil {
		return nil, err
	}
	if err := s.check(); err != nil {
		return nil, err
	}
	for _, p := range s.packages {
		for _, f := range p.files {
			// Go would not compile a test file whose declarations the solution needs.
			name := strings.Replace(filepath.Base(f.name), "_test.go", "_test_part.go", 1)
			if err := s.workspace.write(p.path+"/"+name, rewrite.File(s.fileSet, f.syntax, f.text, p.info)); err != nil {
				return nil, err
			}
		}
	}
	return s, nil
}

// writeKit makes the solution a module of its own, so that it keeps its language version.
func (s *solution) writeKit(kit string) error {
	if err := os.RemoveAll(string(s.workspace)); err != nil {
		return err
	}
	for _, name := range runtimePackages {
		if err := s.workspace.copyPackage(kit, name); err != nil {
			return err
		}
	}
	const kitModule = "module wavetank/lab\n\ngo %s\n\nrequire solution v0.0.0\n\nreplace solution => ./solution\n"
	if err := s.workspace.write("go.mod", fmt.Sprintf(kitModule, later(s.module.version, "go1.23")[2:])); err != nil {
		return err
	}
	return s.workspace.write("solution/go.mod", fmt.Sprintf("module solution\n\ngo %s\n", s.module.version[2:]))
}

func (s *solution) compile(workerMain string, snapshots bool) error {
	if err := s.workspace.write("cmd/worker/main.go", workerMain); err != nil {
		return err
	}
	staleTimers := version.Compare(s.module.version, "go1.23") < 0
	flags := fmt.Sprintf("-ldflags=-s -w -X main.snapshots=%t -X wavetank/lab/sim.staleTimers=%t", snapshots, staleTimers)
	_, err := s.workspace.runGo("build", "-trimpath", "-buildvcs=false", flags, "-o", "..", "./cmd/server", "./cmd/worker")
	if err != nil {
		return fmt.Errorf("The solution passed Go's type check, but wavetank could not compile its copy:\n%w", err)
	}
	return nil
}
