package builder

import (
	"bytes"
	"cmp"
	"errors"
	"go/build"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"wavetank/lab/trace"
)

const workspaceName = "wavetank-module"

// A workspace is the folder of the module that is compiled.
type workspace string

func (w workspace) write(name, text string) error {
	path := filepath.Join(string(w), name)
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(text), 0o666)
}

func (w workspace) copyPackage(kit, name string) error {
	files, err := goFiles(filepath.Join(kit, name))
	if err != nil {
		return err
	}
	for _, path := range files {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		if err := w.write(name+"/"+filepath.Base(path), string(text)); err != nil {
			return err
		}
	}
	return nil
}

// runGo returns the output of a go command, which cannot use the network.
func (w workspace) runGo(args ...string) (string, error) {
	program := "go"
	if root := build.Default.GOROOT; root != "" {
		program = filepath.Join(root, "bin", "go")
	}
	var stderr bytes.Buffer
	command := exec.Command(program, args...)
	command.Dir = string(w)
	command.Env = append(command.Environ(),
		"GO111MODULE=on", "GOPROXY=off", "GOTOOLCHAIN=local", "GOWORK=off", "GOFLAGS=-mod=mod", "CGO_ENABLED=0")
	command.Stderr = &stderr
	output, err := command.Output()
	if err != nil {
		message := strings.ReplaceAll(strings.TrimSpace(stderr.String()), trace.FileName(""), "")
		return "", errors.New(cmp.Or(message, err.Error()))
	}
	return strings.TrimSpace(string(output)), nil
}
