package rewrite

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// goStatement evaluates the function and its arguments first, as Go does.
func (r *rewriter) goStatement(n *ast.GoStmt) string {
	var bindings string
	function := r.text(n.Call.Fun)
	if !r.isDeclaredFunction(n.Call.Fun) {
		bindings = fmt.Sprintf("%s := %s; ", r.variable("f", n), function)
		function = r.variable("f", n)
	}
	var args []string
	for _, arg := range n.Call.Args {
		value := r.info.Types[arg]
		if value.Value != nil || value.IsNil() {
			// A variable would give an untyped constant the wrong type.
			args = append(args, r.text(arg))
			continue
		}
		names := r.variable("a", arg)
		if tuple, ok := value.Type.(*types.Tuple); ok {
			for i := 1; i < tuple.Len(); i++ {
				names += fmt.Sprintf(", %s_%d", r.variable("a", arg), i)
			}
		}
		bindings += fmt.Sprintf("%s := %s; ", names, r.typedText(arg))
		args = append(args, names)
	}
	list := strings.Join(args, ", ")
	if n.Call.Ellipsis.IsValid() {
		list += "..."
	}
	return fmt.Sprintf("{ %s%s_sim.Go(func() { %s(%s) }) }", bindings, r.directive(n.Pos()), function, list)
}

// typedText keeps the type that an expression such as 1<<n took from its context.
func (r *rewriter) typedText(n ast.Expr) string {
	operation, isBinary := ast.Unparen(n).(*ast.BinaryExpr)
	basic, isBasic := r.info.TypeOf(n).(*types.Basic)
	if isBinary && isBasic && (operation.Op == token.SHL || operation.Op == token.SHR) {
		return basic.Name() + "(" + r.text(n) + ")"
	}
	return r.text(n)
}

// isDeclaredFunction is true for what may be generic or built in, and so cannot be put in a variable.
func (r *rewriter) isDeclaredFunction(n ast.Expr) bool {
	switch n := ast.Unparen(n).(type) {
	case *ast.IndexExpr:
		return r.isDeclaredFunction(n.X)
	case *ast.IndexListExpr:
		return r.isDeclaredFunction(n.X)
	case *ast.SelectorExpr:
		return r.qualifier(n) != "" && r.isDeclaredFunction(n.Sel)
	case *ast.Ident:
		switch r.info.Uses[n].(type) {
		case *types.Func, *types.Builtin:
			return true
		}
	}
	return false
}

func (r *rewriter) receive(n *ast.UnaryExpr) string {
	if n.Op != token.ARROW {
		return ""
	}
	if _, hasOK := r.info.TypeOf(n).(*types.Tuple); hasOK {
		return "_sim.ReceiveOK(" + r.text(n.X) + ")"
	}
	return "_sim.Receive(" + r.text(n.X) + ")"
}

// selectStatement makes a switch, in which break and labels mean the same.
func (r *rewriter) selectStatement(n *ast.SelectStmt) string {
	var names, values, operations []string
	var clauses string
	hasDefault := false
	for _, statement := range n.Body.List {
		clause := statement.(*ast.CommClause)
		body := r.span(clause.Colon+1, clause.End(), nodes(clause.Body)...) + "\n"
		if clause.Comm == nil {
			hasDefault = true
			clauses += "default:" + body
			continue
		}
		name := r.variable("case", clause)
		value, operation, assignment := r.communication(clause.Comm, name)
		clauses += fmt.Sprintf("case %d: %s%s", len(names), assignment, body)
		names = append(names, name)
		values = append(values, r.directive(clause.Pos())+value)
		operations = append(operations, operation)
	}
	if !hasDefault {
		// Without this, a function could not end with the switch.
		clauses += `default: panic("unreachable")`
	}
	var setup string
	if len(names) > 0 {
		setup = strings.Join(names, ", ") + " := " + strings.Join(values, ", ") + ";"
	}
	return fmt.Sprintf("switch %s%s_sim.Select(%t, %s) { %s }",
		setup, r.directive(n.Pos()), hasDefault, strings.Join(operations, ", "), clauses)
}

// communication returns the value of a case's variable, its argument to
// Select, and the statement that stores what was received.
func (r *rewriter) communication(n ast.Stmt, name string) (value, operation, assignment string) {
	var receive ast.Expr
	switch n := n.(type) {
	case *ast.SendStmt:
		return fmt.Sprintf("_sim.To(%s).Case(%s)", r.text(n.Chan), r.text(n.Value)), name, ""
	case *ast.ExprStmt:
		receive = n.X
	case *ast.AssignStmt:
		receive = n.Rhs[0]
		if len(n.Lhs) == 1 {
			assignment = fmt.Sprintf("%s %s %s.Value;", r.text(n.Lhs[0]), n.Tok, name)
		} else {
			assignment = fmt.Sprintf("%s, %s %s %s.Value, %[4]s.OK;", r.text(n.Lhs[0]), r.text(n.Lhs[1]), n.Tok, name)
		}
	}
	channel := ast.Unparen(receive).(*ast.UnaryExpr).X
	return "_sim.From(" + r.text(channel) + ")", "&" + name + ".Operation", assignment
}
