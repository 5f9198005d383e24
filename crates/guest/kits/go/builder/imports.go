package builder

import (
	"fmt"
	"go/ast"
	"go/build"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// These reach outside the simulation, or need files that are not copied.
var refusedPackages = []string{"embed", "log/syslog", "net", "os/exec", "os/signal", "plugin", "syscall"}

// resolve finds, and if need be loads, the package that p imports.
func (s *solution) resolve(p *sourcePackage, spec *ast.ImportSpec) error {
	imported := importPath(spec)
	position := s.fileSet.Position(spec.Pos())
	refuse := func(reason string) error {
		return fmt.Errorf("%s:%d: the import of %q is not supported: %s.", position.Filename, position.Line, imported, reason)
	}
	switch base := path.Base(imported); {
	case imported == "C":
		return refuse("wavetank cannot simulate cgo")
	case slices.Contains(refusedPackages, imported) || strings.HasPrefix(imported, "net/"):
		return refuse("it reaches outside the simulation")
	case base == "labrpc" || base == "labgob":
		p.imports[imported] = "wavetank/lab/" + base
		s.external[p.imports[imported]] = true
	case !build.IsLocalImport(imported) && hasGoFiles(filepath.Join(s.goRoot, "src", imported)):
		p.imports[imported] = imported
		s.external[imported] = true
	default:
		dir := s.findPackage(p, imported)
		if dir == "" && base == "go-deadlock" {
			return refuse(suggestSync(spec))
		}
		if dir == "" {
			return refuse("it is neither in Go's standard library nor in your folders")
		}
		other, err := s.loadPackage(dir)
		if err != nil {
			return err
		}
		if !other.loaded {
			return compileError([]string{fmt.Sprintf("%v: import cycle not allowed", position)})
		}
		p.imports[imported] = other.path
	}
	return nil
}

// suggestSync says how to replace go-deadlock, whose locks stand in for those of sync.
func suggestSync(spec *ast.ImportSpec) string {
	name := "deadlock"
	if spec.Name != nil {
		name = spec.Name.Name
	}
	return fmt.Sprintf(`wavetank finds deadlocks itself, so write import %s "sync" instead, and remove any use of its Opts`, name)
}

// findPackage returns the folder of one of the student's packages, or "".
func (s *solution) findPackage(from *sourcePackage, imported string) string {
	var candidates []string
	if build.IsLocalImport(imported) {
		candidates = append(candidates, filepath.Join(from.dir, imported))
	}
	if rest, ok := strings.CutPrefix(imported+"/", s.module.path+"/"); ok {
		candidates = append(candidates, filepath.Join(s.module.dir, rest))
	}
	// If go.mod is missing, the import of labrpc shows the module's name.
	for _, f := range s.raft().files {
		for _, spec := range f.syntax.Imports {
			prefix, isLabRPC := strings.CutSuffix(importPath(spec), "labrpc")
			if rest, ok := strings.CutPrefix(imported, prefix); ok && isLabRPC && !isThirdParty(rest) {
				candidates = append(candidates, filepath.Join(s.raftDir, "..", rest))
			}
		}
	}
	if found := slices.IndexFunc(candidates, hasGoFiles); found >= 0 {
		return candidates[found]
	}
	return ""
}

// isThirdParty is true for a path that starts with a host's name.
func isThirdParty(imported string) bool {
	first, _, _ := strings.Cut(imported, "/")
	return strings.Contains(first, ".")
}

func hasGoFiles(dir string) bool {
	files, _ := goFiles(dir)
	return len(files) > 0
}

func importPath(spec *ast.ImportSpec) string {
	// The parser has checked the quotes.
	unquoted, _ := strconv.Unquote(spec.Path.Value)
	return unquoted
}
