package builder

import (
	"errors"
	"go/ast"
	"go/importer"
	"go/types"
	"io"
	"maps"
	"os"
	"runtime"
	"slices"
	"strings"

	"wavetank/lab/rewrite"
)

const maxErrors = 10

// check finds the types of the original source, and reports its compile errors.
func (s *solution) check() error {
	external, err := s.externalImporter()
	if err != nil {
		return err
	}
	checked := map[string]*types.Package{}
	for _, p := range s.packages {
		var problems []string
		config := types.Config{
			GoVersion: s.module.version,
			Sizes:     types.SizesFor("gc", runtime.GOARCH),
			Importer: importFunc(func(path string) (*types.Package, error) {
				if own := checked[p.imports[path]]; own != nil {
					return own, nil
				}
				return external.Import(p.imports[path])
			}),
			Error: func(err error) {
				if !s.isLeftoverImport(p, err) {
					problems = append(problems, err.Error())
				}
			},
		}
		var files []*ast.File
		for _, f := range p.files {
			files = append(files, f.syntax)
		}
		p.info = rewrite.NewInfo()
		// Errors arrive through config.Error.
		p.types, _ = config.Check(p.path, s.fileSet, files, p.info)
		if len(problems) > 0 {
			return compileError(problems)
		}
		checked[p.path] = p.types
	}
	return nil
}

// isLeftoverImport is true if pruning kept an import that nothing uses. The rewriter removes it.
func (s *solution) isLeftoverImport(p *sourcePackage, err error) bool {
	var problem types.Error
	if !errors.As(err, &problem) || !strings.HasSuffix(problem.Msg, "and not used") {
		return false
	}
	return slices.ContainsFunc(p.files, func(f *sourceFile) bool {
		return f.pruned && f.syntax.FileStart <= problem.Pos && problem.Pos < f.syntax.FileEnd
	})
}

// externalImporter reads the standard and kit packages from Go's build cache.
func (s *solution) externalImporter() (types.Importer, error) {
	args := []string{"list", "-trimpath", "-export", "-f", "{{.ImportPath}} {{.Export}}", "wavetank/lab/labrpc"}
	output, err := s.workspace.runGo(append(args, slices.Sorted(maps.Keys(s.external))...)...)
	if err != nil {
		return nil, err
	}
	exports := map[string]string{}
	for _, line := range strings.Split(output, "\n") {
		path, file, _ := strings.Cut(line, " ")
		exports[path] = file
	}
	return importer.ForCompiler(s.fileSet, "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(exports[path])
	}), nil
}

type importFunc func(path string) (*types.Package, error)

func (f importFunc) Import(path string) (*types.Package, error) { return f(path) }

func compileError(problems []string) error {
	if len(problems) > maxErrors {
		problems = append(problems[:maxErrors], "too many errors")
	}
	return errors.New("The solution does not compile:\n" + strings.Join(problems, "\n"))
}
