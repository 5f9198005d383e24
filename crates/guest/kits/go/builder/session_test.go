package builder

import (
	"bufio"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the answers into the session's file")

// The file has comments, inputs, and after each input its answer, indented.
func TestSession(t *testing.T) {
	const path = "testdata/faulty/session.txt"
	out := filepath.Join(t.TempDir(), "my öut")
	must(t, Build("..", writeTree(t, map[string]string{"raft.go": readFile(t, "testdata/faulty/raft.go")}), out))
	server := exec.Command(filepath.Join(out, "server"))
	stdin, err := server.StdinPipe()
	must(t, err)
	stdout, err := server.StdoutPipe()
	must(t, err)
	must(t, server.Start())

	answers := bufio.NewScanner(stdout)
	want := readFile(t, path)
	var got string
	for _, line := range strings.Split(want, "\n") {
		if strings.HasPrefix(line, "#") {
			got += line + "\n"
		} else if strings.HasPrefix(line, "{") {
			fmt.Fprintln(stdin, line)
			answers.Scan()
			got += line + "\n  " + answers.Text() + "\n"
		}
	}
	must(t, stdin.Close())
	must(t, server.Wait())
	if *update {
		must(t, os.WriteFile(path, []byte(got), 0o666))
	} else if got != want {
		t.Errorf("the answers differ from %s:\n%s", path, got)
	}
}
