package builder

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
)

// A solution is the Raft package and the student's packages that it imports.
type solution struct {
	raftDir   string
	module    module
	goRoot    string
	workspace workspace
	fileSet   *token.FileSet
	packages  []*sourcePackage // each after those that it imports
	byDir     map[string]*sourcePackage
	external  map[string]bool // the paths of the standard and kit packages in use
	selected  map[string]bool // every Name in a tester.Name so far
}

type sourcePackage struct {
	dir     string
	path    string // in the workspace
	files   []*sourceFile
	imports map[string]string // from the path as written to the path in the workspace
	loaded  bool
	types   *types.Package
	info    *types.Info
}

type sourceFile struct {
	name   string // relative to the Raft package
	text   []byte
	syntax *ast.File
	pruned bool // it is a file of the course, with parts left out
}

func load(raftDir string) (*solution, error) {
	goRoot, err := workspace(os.TempDir()).runGo("env", "GOROOT")
	if err != nil {
		return nil, err
	}
	s := &solution{
		raftDir:  raftDir,
		module:   findModule(raftDir),
		goRoot:   goRoot,
		fileSet:  token.NewFileSet(),
		byDir:    map[string]*sourcePackage{},
		external: map[string]bool{},
		selected: map[string]bool{},
	}
	_, err = s.loadPackage(raftDir)
	return s, err
}

func (s *solution) raft() *sourcePackage { return s.byDir[s.raftDir] }

func (s *solution) loadPackage(dir string) (*sourcePackage, error) {
	if p := s.byDir[dir]; p != nil {
		return p, nil
	}
	// The copies get plain names, since the student's folders may have any.
	p := &sourcePackage{dir: dir, path: fmt.Sprintf("solution/package%d", len(s.byDir)), imports: map[string]string{}}
	s.byDir[dir] = p
	if err := s.readFiles(p); err != nil {
		return nil, err
	}
	for _, f := range p.files {
		for _, spec := range f.syntax.Imports {
			if err := s.resolve(p, spec); err != nil {
				return nil, err
			}
		}
	}
	p.loaded = true
	s.packages = append(s.packages, p)
	return p, nil
}

// readFiles reads the student's files, and what they need of the course's.
func (s *solution) readFiles(p *sourcePackage) error {
	paths, err := goFiles(p.dir)
	if err != nil {
		return err
	}
	var course []*sourceFile
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		name, err := filepath.Rel(s.raftDir, path)
		if err != nil {
			return err
		}
		f := &sourceFile{name: filepath.ToSlash(name), text: text}
		err = s.parse(f)
		if isCourseFile(path, text) && (p == s.raft() || isTester(p.dir)) {
			if err == nil {
				course = append(course, f)
			}
		} else if !isTest(path) {
			if err != nil {
				return err
			}
			p.files = append(p.files, f)
		}
	}
	for _, f := range s.prune(p, course) {
		if err := s.parse(f); err != nil {
			return err
		}
		p.files = append(p.files, f)
	}
	return nil
}

func (s *solution) parse(f *sourceFile) (err error) {
	f.syntax, err = parser.ParseFile(s.fileSet, f.name, f.text, 0)
	var list scanner.ErrorList
	if errors.As(err, &list) {
		// Later syntax errors mostly follow from the first.
		return compileError([]string{list[0].Error()})
	}
	return err
}
