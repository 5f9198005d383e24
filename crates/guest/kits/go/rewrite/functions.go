package rewrite

import (
	"go/ast"
	"go/types"
	"regexp"
	"strings"
)

var saveMethod = regexp.MustCompile(`\.Persister\)\.(?i:\w*save|persist|store|write|set|append)\w*$`)

func (r *rewriter) isSave(n *ast.FuncDecl) bool {
	function, ok := r.info.Defs[n.Name].(*types.Func)
	return ok && saveMethod.MatchString(function.FullName())
}

// functionBody declares the counters of loops at the top, where no goto can jump over them.
func (r *rewriter) functionBody(n *ast.BlockStmt) string {
	saves, isBody := r.bodies[n]
	if !isBody {
		return ""
	}
	outer := r.counters
	r.counters = nil
	statements := r.span(n.Lbrace+1, n.End(), nodes(n.List)...)
	start := "{"
	if len(r.counters) > 0 {
		start += "var " + strings.Join(r.counters, ", ") + " _sim.Loop;"
	}
	if saves {
		start += "_sim.Saving();"
	}
	r.counters = outer
	return start + statements
}
