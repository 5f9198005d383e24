package builder

import (
	"go/build"
	"go/version"
	"os"
	"path/filepath"
	"regexp"
)

// Rewritten code calls generic functions. Up to this version, older code means the same.
const oldestVersion = "go1.21"

var (
	moduleLine = regexp.MustCompile(`(?m)^\W*module\s+"?([^\s"]+)`)
	goLine     = regexp.MustCompile(`(?m)^\s*go\s+(\d+\.\d+)`)
)

// A module describes the student's go.mod. Without one, it has only a version.
type module struct {
	dir     string
	path    string
	version string
}

func findModule(dir string) module {
	m := module{version: oldestVersion}
	for _, parent := range ancestors(dir) {
		text, err := os.ReadFile(filepath.Join(parent, "go.mod"))
		if err != nil {
			continue
		}
		if match := moduleLine.FindSubmatch(text); match != nil {
			m.dir = parent
			m.path = string(match[1])
		}
		if match := goLine.FindSubmatch(text); match != nil {
			m.version = later(oldestVersion, "go"+string(match[1]))
		}
		break
	}
	// A solution seldom needs the newest Go just because its go.mod names it.
	if installed := build.Default.ReleaseTags[len(build.Default.ReleaseTags)-1]; later(m.version, installed) != installed {
		m.version = installed
	}
	return m
}

func later(a, b string) string {
	if version.Compare(a, b) > 0 {
		return a
	}
	return b
}

// ancestors returns dir and the folders above it.
func ancestors(dir string) []string {
	if parent := filepath.Dir(dir); parent != dir {
		return append([]string{dir}, ancestors(parent)...)
	}
	return []string{dir}
}
