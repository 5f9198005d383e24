// Package rewrite redirects a file's concurrency, time and chance to package sim.
// It edits the text, and restores the original positions with line directives.
package rewrite

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"wavetank/lab/trace"
)

type rewriter struct {
	name   string
	source []byte
	lines  *token.File
	info   *types.Info

	bodies      map[*ast.BlockStmt]bool // of functions; true if the function saves
	labelled    map[ast.Stmt]bool
	keys        map[ast.Node]bool // map keys that may hold addresses
	usedImports map[importName]bool
	counters    []string // of the loops in the function being rewritten
}

// NewInfo returns the type information that File needs, to be filled by the type checker.
func NewInfo() *types.Info {
	return &types.Info{
		Types:      map[ast.Expr]types.TypeAndValue{},
		Defs:       map[*ast.Ident]types.Object{},
		Uses:       map[*ast.Ident]types.Object{},
		Implicits:  map[ast.Node]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{},
	}
}

// File returns the rewritten text of a file. Reports will use the name that it was parsed under.
func File(fileSet *token.FileSet, file *ast.File, source []byte, info *types.Info) string {
	lines := fileSet.File(file.Package)
	r := &rewriter{
		name:        lines.Name(),
		source:      source,
		lines:       lines,
		info:        info,
		bodies:      map[*ast.BlockStmt]bool{},
		labelled:    map[ast.Stmt]bool{},
		keys:        map[ast.Node]bool{},
		usedImports: map[importName]bool{},
	}
	ast.Inspect(file, r.survey)
	return r.original(file.FileStart, file.Name.End()) + `; import _sim "wavetank/lab/sim"` +
		r.span(file.Name.End(), file.FileEnd, nodes(file.Decls)...) + "\nvar _ _sim.Loop\n"
}

// survey records what cannot be seen from a node alone.
func (r *rewriter) survey(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.FuncDecl:
		r.bodies[n.Body] = r.isSave(n)
	case *ast.FuncLit:
		r.bodies[n.Body] = false
	case *ast.LabeledStmt:
		r.labelled[n.Stmt] = true
	case *ast.IndexExpr:
		r.surveyKey(n.X, n.Index)
	case *ast.CompositeLit:
		for _, element := range n.Elts {
			if pair, ok := element.(*ast.KeyValueExpr); ok {
				r.surveyKey(n, pair.Key)
			}
		}
	case *ast.SelectorExpr:
		if qualifier := r.qualifier(n); qualifier != "" {
			r.surveyUse(qualifier, n.Sel)
			return false
		}
	case *ast.Ident:
		r.surveyUse(".", n)
	}
	return true
}

// replace returns the new text of a node, or "" if only its children can change.
func (r *rewriter) replace(node ast.Node) string {
	if r.keys[node] {
		delete(r.keys, node)
		return "_sim.Key(" + r.text(node) + ")"
	}
	switch n := node.(type) {
	case *ast.ImportSpec:
		return r.importSpec(n)
	case *ast.Ident:
		return replacement(r.info.Uses[n])
	case *ast.SelectorExpr:
		return r.selector(n)
	case *ast.BlockStmt:
		return r.functionBody(n)
	case *ast.GoStmt:
		return r.goStatement(n)
	case *ast.SendStmt:
		return fmt.Sprintf("_sim.To(%s).Send(%s)", r.text(n.Chan), r.text(n.Value))
	case *ast.UnaryExpr:
		return r.receive(n)
	case *ast.SelectStmt:
		return r.selectStatement(n)
	case *ast.ForStmt:
		return r.forStatement(n)
	case *ast.RangeStmt:
		return r.rangeStatement(n)
	case *ast.BranchStmt:
		return r.gotoStatement(n)
	}
	return ""
}

// text returns the rewritten text of a node.
func (r *rewriter) text(node ast.Node) string {
	return r.span(node.Pos(), node.End(), node)
}

// span returns a part of the source, in which the given nodes are rewritten.
func (r *rewriter) span(from, to token.Pos, roots ...ast.Node) string {
	type edit struct {
		node ast.Node
		text string
	}
	var edits []edit
	for _, root := range roots {
		if root == nil {
			continue
		}
		ast.Inspect(root, func(node ast.Node) bool {
			text := r.replace(node)
			if text != "" {
				edits = append(edits, edit{node, text})
			}
			return text == ""
		})
	}
	slices.SortFunc(edits, func(a, b edit) int { return cmp.Compare(a.node.Pos(), b.node.Pos()) })
	var result strings.Builder
	for _, e := range edits {
		result.WriteString(r.directive(from) + r.original(from, e.node.Pos()) + e.text)
		from = e.node.End()
	}
	return result.String() + r.directive(from) + r.original(from, to)
}

func (r *rewriter) original(from, to token.Pos) string {
	return string(r.source[r.lines.Offset(from):r.lines.Offset(to)])
}

func (r *rewriter) line(pos token.Pos) int {
	return r.lines.PositionFor(pos, false).Line
}

// directive starts with a space, since it may follow a division sign.
func (r *rewriter) directive(pos token.Pos) string {
	return fmt.Sprintf(" /*line %s:%d*/", trace.FileName(r.name), r.line(pos))
}

// variable returns a new name that belongs to a node.
func (r *rewriter) variable(prefix string, node ast.Node) string {
	return fmt.Sprintf("_%s%d", prefix, r.lines.Offset(node.Pos()))
}

func nodes[N ast.Node](list []N) (all []ast.Node) {
	for _, node := range list {
		all = append(all, node)
	}
	return all
}
