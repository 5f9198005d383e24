package builder

import (
	"fmt"
	"go/build"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// This is matched as text, so that a package with a syntax error is still found.
var makeFunction = regexp.MustCompile(`(?m)^\s*func\s+Make\s*\([^{]*ClientEnd[^{]*chan\b`)

// findRaft returns the folder of the only Raft package in or under dir.
func findRaft(dir string) (string, error) {
	root, err := filepath.Abs(dir)
	if err == nil {
		root, err = filepath.EvalSymlinks(root)
	}
	if err != nil || !isDir(root) {
		return "", fmt.Errorf("%s is not a folder.", dir)
	}
	if isRaft(root) {
		return root, nil
	}
	var found []string
	// Folders that cannot be read are passed over, so the walk cannot fail.
	fs.WalkDir(os.DirFS(root), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || path == "." {
			return nil
		}
		if name := entry.Name(); name[0] == '.' || name[0] == '_' || slices.Contains(skippedFolders, name) {
			return fs.SkipDir
		}
		if isRaft(filepath.Join(root, path)) {
			found = append(found, path)
		}
		return nil
	})
	switch len(found) {
	case 0:
		return "", fmt.Errorf("No Raft package was found in %s: no Go file has the lab's func Make(peers, me, persister, applyCh).", dir)
	case 1:
		return filepath.Join(root, found[0]), nil
	}
	for i, path := range found {
		found[i] = filepath.Join(dir, path)
	}
	return "", fmt.Errorf("There are several Raft packages. Name one of these folders:\n  %s", strings.Join(found, "\n  "))
}

var skippedFolders = []string{"node_modules", "testdata", "vendor", workspaceName}

func isRaft(dir string) bool {
	files, _ := goFiles(dir)
	return slices.ContainsFunc(files, func(path string) bool {
		text, _ := os.ReadFile(path)
		return !isTest(path) && makeFunction.Match(text)
	})
}

// goFiles returns the Go files in dir whose build constraints hold.
func goFiles(dir string) (paths []string, err error) {
	context := build.Default
	context.CgoEnabled = false
	entries, err := os.ReadDir(dir)
	for _, entry := range entries {
		if entry.IsDir() || filepath.Ext(entry.Name()) != ".go" {
			continue
		}
		// A file with an error is kept, so that the parser reports it.
		if matches, err := context.MatchFile(dir, entry.Name()); matches || err != nil {
			paths = append(paths, filepath.Join(dir, entry.Name()))
		}
	}
	return paths, err
}

func isTest(path string) bool { return strings.HasSuffix(path, "_test.go") }

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
