package builder

import (
	"go/ast"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	courseNames = []string{"config.go", "proxy.go", "server.go", "test.go"}
	// Students use these file names too, so the text must look like the tester's.
	courseText = regexp.MustCompile(`"testing"|\brfsrv\b|\btester\.\w*(Config|Clnt|Server|Service|Daemon)`)
	raftMethod = regexp.MustCompile(`(?m)^func \(\w+ \*Raft\) [A-Z]\w*\(.*,.*\*.*\) \{`)
)

// isCourseFile is true for a file of the course's tester.
func isCourseFile(path string, text []byte) bool {
	if isTester(filepath.Dir(path)) {
		return filepath.Base(path) != "persister.go"
	}
	return isTest(path) || slices.Contains(courseNames, filepath.Base(path)) && courseText.Match(text) && !raftMethod.Match(text)
}

// isTester is true for the package that has held the Persister since 2025.
func isTester(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "persister.go"))
	return err == nil && strings.HasPrefix(filepath.Base(dir), "tester")
}

// mentions holds the names that some code uses.
type mentions struct {
	names     map[string]bool
	selectors map[string]bool
}

// prune blanks the declarations of the course's files that the student's files
// do not need, and returns the files that have any left. It goes by names
// alone, so it may keep too much.
func (s *solution) prune(p *sourcePackage, course []*sourceFile) (remaining []*sourceFile) {
	if len(p.files) == 0 {
		return nil
	}
	course = slices.DeleteFunc(course, func(f *sourceFile) bool {
		return f.syntax.Name.Name != p.files[0].syntax.Name.Name
	})
	used := s.ownMentions(p)
	kept := map[ast.Decl]bool{}
	for count := -1; count != len(kept); {
		count = len(kept)
		for _, f := range course {
			for _, decl := range f.syntax.Decls {
				if kept[decl] {
					continue
				}
				if isTester(p.dir) && isAnnotation(decl) {
					s.emptyBody(f, decl.(*ast.FuncDecl))
				} else if !used.needs(decl) {
					continue
				}
				kept[decl] = true
				used.add(decl)
			}
		}
	}
	for _, f := range course {
		if s.blankUnused(f, kept) {
			remaining = append(remaining, f)
		}
	}
	return remaining
}

// ownMentions returns what the student's files may need from elsewhere in the package.
func (s *solution) ownMentions(p *sourcePackage) mentions {
	used := mentions{map[string]bool{}, map[string]bool{}}
	for _, f := range p.files {
		for _, name := range f.syntax.Unresolved {
			used.names[name.Name] = true
		}
		// The course's files may have methods of the student's types.
		for name := range f.syntax.Scope.Objects {
			used.names[name] = true
		}
		ast.Inspect(f.syntax, func(node ast.Node) bool {
			if selector, ok := node.(*ast.SelectorExpr); ok {
				used.selectors[selector.Sel.Name] = true
				if x, ok := selector.X.(*ast.Ident); ok && strings.HasPrefix(x.Name, "tester") {
					s.selected[selector.Sel.Name] = true
				}
			}
			return true
		})
	}
	if isTester(p.dir) {
		for name := range s.selected {
			used.names[name] = true
		}
	}
	return used
}

func (m mentions) add(root ast.Node) {
	ast.Inspect(root, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.SelectorExpr:
			m.selectors[n.Sel.Name] = true
			m.add(n.X)
			return false
		case *ast.Field:
			m.add(n.Type)
			return false
		case *ast.Ident:
			m.names[n.Name] = true
		}
		return true
	})
}

func (m mentions) needs(decl ast.Decl) bool {
	isUsed := func(name *ast.Ident) bool { return name.Name != "_" && m.names[name.Name] }
	switch d := decl.(type) {
	case *ast.FuncDecl:
		if d.Recv == nil || len(d.Recv.List) == 0 {
			return isUsed(d.Name)
		}
		receiver := d.Recv.List[0].Type
		if pointer, ok := receiver.(*ast.StarExpr); ok {
			receiver = pointer.X
		}
		name, ok := receiver.(*ast.Ident)
		return ok && isUsed(name) && m.selectors[d.Name.Name]
	case *ast.GenDecl:
		return slices.ContainsFunc(d.Specs, func(spec ast.Spec) bool {
			if value, ok := spec.(*ast.ValueSpec); ok {
				return slices.ContainsFunc(value.Names, isUsed)
			}
			named, ok := spec.(*ast.TypeSpec)
			return ok && isUsed(named.Name)
		})
	}
	return false
}

// isAnnotation is true for a function that only draws on the tester's timeline.
func isAnnotation(decl ast.Decl) bool {
	f, ok := decl.(*ast.FuncDecl)
	return ok && f.Recv == nil && f.Body != nil && f.Type.Results == nil && strings.HasPrefix(f.Name.Name, "Annotate")
}

func (s *solution) emptyBody(f *sourceFile, function *ast.FuncDecl) {
	s.blank(f, function.Body.Lbrace+1, function.Body.Rbrace)
	function.Body.List = nil
}

// blankUnused blanks what is not kept, with its imports. It returns whether anything is left.
func (s *solution) blankUnused(f *sourceFile, kept map[ast.Decl]bool) bool {
	used := mentions{map[string]bool{}, map[string]bool{}}
	for _, decl := range f.syntax.Decls {
		if kept[decl] {
			used.add(decl)
		}
	}
	for _, decl := range f.syntax.Decls {
		if group, ok := decl.(*ast.GenDecl); ok && group.Tok == token.IMPORT {
			for _, spec := range group.Specs {
				if isImportUsed(spec.(*ast.ImportSpec), used) {
					kept[decl] = true
				} else {
					s.blank(f, spec.Pos(), spec.End())
				}
			}
		}
		if !kept[decl] {
			s.blank(f, decl.Pos(), decl.End())
		}
	}
	f.pruned = true
	return len(used.names) > 0
}

func isImportUsed(spec *ast.ImportSpec, used mentions) bool {
	if spec.Name != nil {
		return spec.Name.Name != "_" && used.names[spec.Name.Name]
	}
	// The folder "tester1" holds the package "tester".
	name := path.Base(strings.TrimSuffix(importPath(spec), "/v2"))
	return used.names[name] || used.names[strings.TrimSuffix(name, "1")]
}

// blank also takes a semicolon that follows. It keeps the line ends, and so the line numbers.
func (s *solution) blank(f *sourceFile, from, to token.Pos) {
	lines := s.fileSet.File(from)
	end := lines.Offset(to)
	if end < len(f.text) && f.text[end] == ';' {
		end++
	}
	for i := lines.Offset(from); i < end; i++ {
		if f.text[i] != '\n' {
			f.text[i] = ' '
		}
	}
}
