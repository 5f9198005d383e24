package rewrite

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// A loop is busy after this many turns in which no time passes. One that counts
// towards a bound is probably just long.
const (
	openLoopLimit    = 10_000
	countedLoopLimit = 2_000_000
)

// turn returns the statement that counts a turn of a loop.
func (r *rewriter) turn(loop ast.Stmt, limit int) string {
	counter := r.variable("loop", loop)
	r.counters = append(r.counters, counter)
	return fmt.Sprintf("%s.Turn(%q, %d);", counter, fmt.Sprintf("%s:%d", r.name, r.line(loop.Pos())), limit)
}

// restart returns the statement that goes before a loop, unless its label must stay there.
func (r *rewriter) restart(loop ast.Stmt) string {
	if r.labelled[loop] {
		return ""
	}
	return r.variable("loop", loop) + " = _sim.Loop{};"
}

func (r *rewriter) forStatement(n *ast.ForStmt) string {
	limit := openLoopLimit
	if _, compares := n.Cond.(*ast.BinaryExpr); compares && n.Post != nil {
		limit = countedLoopLimit
	}
	header := r.span(n.Pos(), n.Body.Pos(), n.Init, n.Cond, n.Post)
	return r.restart(n) + header + "{" + r.turn(n, limit) + r.text(n.Body) + "}"
}

func (r *rewriter) gotoStatement(n *ast.BranchStmt) string {
	if n.Tok != token.GOTO || r.info.Uses[n.Label].Pos() > n.Pos() {
		return ""
	}
	return "{" + r.turn(n, openLoopLimit) + "goto " + n.Label.Name + "}"
}

// rangeStatement makes a three-clause loop, whose variables are shared or not
// under the same Go versions as those of a range loop.
func (r *rewriter) rangeStatement(n *ast.RangeStmt) string {
	switch coreType(r.info.TypeOf(n.X)).(type) {
	case *types.Chan:
		return r.restart(n) + r.iterate(n, "RangeChannel", r.turn(n, openLoopLimit), "Value")
	case *types.Map:
		return r.iterate(n, "RangeMap", "", "Key", "Value")
	}
	return ""
}

func (r *rewriter) iterate(n *ast.RangeStmt, start, prologue string, fields ...string) string {
	iterator := r.variable("range", n)
	declared := []string{iterator}
	var targets, values []string
	for i, target := range []ast.Expr{n.Key, n.Value}[:len(fields)] {
		name := "_"
		if target != nil {
			text := r.text(target)
			targets = append(targets, text)
			values = append(values, iterator+"."+fields[i])
			if n.Tok == token.DEFINE {
				name = text
			}
		}
		declared = append(declared, name)
	}
	if len(targets) > 0 {
		prologue += strings.Join(targets, ", ") + " = " + strings.Join(values, ", ") + ";"
	}
	return fmt.Sprintf("for %s := _sim.%s(%s); %s.Next(); { %s%s }",
		strings.Join(declared, ", "), start, r.text(n.X), iterator, prologue, r.text(n.Body))
}

// surveyKey notes a map's key if it may hold an address, which sim must see to order it.
func (r *rewriter) surveyKey(container, key ast.Expr) {
	if _, isMap := coreType(r.info.TypeOf(container)).(*types.Map); !isMap {
		return
	}
	literal, isLiteral := key.(*ast.CompositeLit)
	_, isBasic := coreType(r.info.TypeOf(key)).(*types.Basic)
	if !isBasic && !r.info.Types[key].IsNil() && !(isLiteral && literal.Type == nil) {
		r.keys[key] = true
	}
}

// coreType is like Underlying, but also looks into a constraint such as ~map[K]V.
func coreType(t types.Type) types.Type {
	switch t := t.(type) {
	case nil:
		return nil
	case *types.Union:
		return coreType(t.Term(0).Type())
	}
	if constraint, ok := t.Underlying().(*types.Interface); ok && constraint.NumEmbeddeds() > 0 {
		return coreType(constraint.EmbeddedType(0))
	}
	return t.Underlying()
}
