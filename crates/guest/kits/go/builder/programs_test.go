package builder

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"wavetank/lab/protocol"
)

const realMain = `package main

import (
	"fmt"

	"example/programs"
)

func main() { fmt.Print(programs.Run()) }
`

const simulatedMain = `package main

import (
	"fmt"
	"time"

	programs "solution/package0"
	"wavetank/lab/process"
	"wavetank/lab/sim"
)

func main() {
	s := sim.NewScheduler(0, 0)
	s.Go(func() { fmt.Fprint(process.Stdout, programs.Run()) })
	s.Advance(time.Minute)
}
`

// The two versions differ in loop variables and in timers.
func TestProgramsBehaveAsInRealGo(t *testing.T) {
	for _, version := range []string{"1.21", "1.23"} {
		t.Run(version, func(t *testing.T) {
			dir := writeTree(t, map[string]string{
				"go.mod":               "module example\n\ngo " + version + "\n",
				"main.go":              realMain,
				"programs/programs.go": readFile(t, "testdata/programs/programs.go"),
			})
			want, err := workspace(dir).runGo("run", "-trimpath", ".")
			must(t, err)

			out := t.TempDir()
			s, err := prepare("..", filepath.Join(dir, "programs"), out)
			must(t, err)
			must(t, s.compile(simulatedMain, false))
			for seed := range 30 {
				worker := exec.Command(filepath.Join(out, "worker"))
				worker.Env = append(os.Environ(), fmt.Sprintf(`%s={"seed":%d}`, protocol.RunVariable, seed))
				if got, err := worker.CombinedOutput(); err != nil || string(got) != want+"\n" {
					t.Fatalf("seed %d: %v\ngot:\n%s\nwant:\n%s", seed, err, got, want)
				}
			}
		})
	}
}
