//! A recursive-descent parser and type checker for the goal language.

use super::builtins::{GoalBuiltin, KEYWORDS, ROLES, SPECIAL_FORMS};
use super::expr_type::GoalExprType;
use super::lexer::{GoalToken, GoalTokenKind, tokenize};
use super::syntax::{ComparisonOperator, GoalExpr, QuantifiedVariable, QuantifierDomain};
use super::{GoalMetadata, GoalParseError};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::shortened_to;
use wavetank_raft::MAX_SERVERS;
use wavetank_sim::notation;

/// The maximum nesting depth of expressions.
const DEPTH_MAX: u32 = 32;
/// The maximum number of variables in scope.
pub(super) const VARIABLES_MAX: usize = 8;
/// The maximum number of digits in a number.
const DIGITS_MAX: usize = 15;
/// The maximum cost of evaluating a goal once: its subexpressions times the assignments of their variables.
const COST_MAX: u64 = 100_000;

/// The cost of `safe`, `open` and `doomed`, which examine all logs.
const FATE_COST: u64 = 100;

pub(super) type GoalParseResult = Result<GoalExpr, GoalParseError>;

/// Parses an expression of type `kind`.
pub(super) fn parse(text: &str, kind: GoalExprType) -> Result<(GoalExpr, GoalMetadata), GoalParseError> {
    let mut parser = GoalParser {
        tokens: tokenize(text)?,
        at: 0,
        scope: Vec::new(),
        depth: 0,
        facts: GoalMetadata::default(),
    };
    let column = parser.column();
    let condition = parser.parse_expression()?;
    if kind != GoalExprType::Number || !is_numeric(&condition) {
        require_type(kind, &condition, column)?;
    }

    match parser.peek() {
        GoalTokenKind::End => {}
        GoalTokenKind::Symbol(")") => return parser.fail(say!("goal-closes-nothing")),
        _ => {
            return parser.fail(say!("goal-needs-connection", found = parser.describe_token()));
        }
    }

    if evaluation_cost(&condition) > COST_MAX {
        return Err(GoalParseError { column: 1, what: say!("goal-too-many-values") });
    }
    parser.facts.needs_world = condition.needs_world();
    Ok((condition, parser.facts))
}

/// Returns an upper bound on the number of subexpressions that one evaluation visits.
fn evaluation_cost(expr: &GoalExpr) -> u64 {
    let parts = expr.children().into_iter().map(evaluation_cost).fold(1_u64, u64::saturating_add);
    let times = match expr {
        GoalExpr::Any(variables, _) | GoalExpr::All(variables, _) | GoalExpr::Count(variables, _) => {
            count_bindings(variables)
        }
        GoalExpr::Once(_, recall) | GoalExpr::Lost { recall, .. } => {
            count_bindings(&recall.axes).saturating_add(1)
        }
        GoalExpr::Word(GoalBuiltin::Safe | GoalBuiltin::Open | GoalBuiltin::Doomed, _) => FATE_COST,
        _ => 1,
    };
    parts.saturating_mul(times)
}

/// Returns the number of possible assignments of `variables`.
pub(super) fn count_bindings(variables: &[QuantifiedVariable]) -> u64 {
    let each = variables.iter().map(|variable| match variable.domain {
        QuantifierDomain::Servers => u64::from(MAX_SERVERS),
        QuantifierDomain::Numbers(from, to) => to.saturating_sub(from).saturating_add(1),
    });
    each.fold(1, u64::saturating_mul)
}

/// The state of parsing one goal.
pub(super) struct GoalParser {
    pub(super) tokens: Vec<GoalToken>,
    pub(super) at: usize,
    /// The variables in scope, outermost first.
    pub(super) scope: Vec<QuantifiedVariable>,
    depth: u32,
    pub(super) facts: GoalMetadata,
}

// Reading tokens.
impl GoalParser {
    pub(super) fn peek(&self) -> &GoalTokenKind {
        &self.tokens[self.at].kind
    }

    pub(super) fn column(&self) -> usize {
        self.tokens[self.at].column
    }

    /// Advances to the next token, but never past the end token.
    pub(super) fn advance(&mut self) {
        self.at = (self.at + 1).min(self.tokens.len() - 1);
    }

    pub(super) fn take_symbol(&mut self, sign: &str) -> bool {
        let is = matches!(self.peek(), GoalTokenKind::Symbol(here) if *here == sign);
        if is {
            self.advance();
        }
        is
    }

    /// Whether a parenthesis follows the current token.
    pub(super) fn is_call(&self) -> bool {
        self.tokens.get(self.at + 1).is_some_and(|next| next.kind == GoalTokenKind::Symbol("("))
    }

    fn is_word(&self, word: &str) -> bool {
        matches!(self.peek(), GoalTokenKind::Word(here) if here.eq_ignore_ascii_case(word))
    }

    pub(super) fn take_word(&mut self, word: &str) -> bool {
        let is = self.is_word(word);
        if is {
            self.advance();
        }
        is
    }

    pub(super) fn expect_symbol(&mut self, sign: &str, why: LocalizedText) -> Result<(), GoalParseError> {
        if self.take_symbol(sign) { Ok(()) } else { self.fail(say!("goal-needs-sign", sign, why)) }
    }

    /// Describes the current token for an error message.
    pub(super) fn describe_token(&self) -> LocalizedText {
        match self.peek() {
            GoalTokenKind::Word(text)
            | GoalTokenKind::Digits(text)
            | GoalTokenKind::Dotted(text)
            | GoalTokenKind::Quoted(text) => {
                let cut: String = text.chars().take(30).collect();
                let more = if cut.len() < text.len() { "…" } else { "" };
                say!("goal-found", text = cut + more)
            }
            GoalTokenKind::Symbol(sign) => say!("goal-found", text = *sign),
            GoalTokenKind::End => say!("goal-end"),
        }
    }

    pub(super) fn fail<T>(&self, what: LocalizedText) -> Result<T, GoalParseError> {
        Err(GoalParseError { column: self.column(), what })
    }

    /// Runs `inside` one nesting level deeper, or fails at the depth limit.
    pub(super) fn nested(
        &mut self,
        inside: impl FnOnce(&mut GoalParser) -> GoalParseResult,
    ) -> GoalParseResult {
        if self.depth >= DEPTH_MAX {
            return self.fail(say!("goal-too-deep", most = DEPTH_MAX));
        }
        self.depth += 1;
        let result = inside(self);
        self.depth -= 1;
        result
    }
}

// The grammar, from the lowest precedence to the highest.
impl GoalParser {
    pub(super) fn condition(&mut self) -> GoalParseResult {
        self.parse_typed(GoalExprType::Truth, GoalParser::parse_expression)
    }

    /// Parses an expression of any type.
    pub(super) fn parse_expression(&mut self) -> GoalParseResult {
        self.nested(|parser| {
            let column = parser.column();
            let premise = parser.disjunction()?;
            if !parser.take_word("implies") {
                return Ok(premise);
            }
            require_type(GoalExprType::Truth, &premise, column)?;
            let conclusion = parser.condition()?;
            Ok(GoalExpr::Implies(Box::new(premise), Box::new(conclusion)))
        })
    }

    fn disjunction(&mut self) -> GoalParseResult {
        self.joined("or", |parser| parser.joined("and", GoalParser::negation, GoalExpr::And), GoalExpr::Or)
    }

    fn joined(
        &mut self,
        by: &str,
        mut part: impl FnMut(&mut GoalParser) -> GoalParseResult,
        whole: impl FnOnce(Vec<GoalExpr>) -> GoalExpr,
    ) -> GoalParseResult {
        let column = self.column();
        let first = part(self)?;
        if !self.is_word(by) {
            return Ok(first);
        }

        require_type(GoalExprType::Truth, &first, column)?;
        let mut parts = vec![first];
        while self.take_word(by) {
            parts.push(self.parse_typed(GoalExprType::Truth, &mut part)?);
        }
        Ok(whole(parts))
    }

    fn negation(&mut self) -> GoalParseResult {
        if self.take_word("not") {
            let part = self.nested(|parser| parser.parse_typed(GoalExprType::Truth, GoalParser::negation))?;
            return Ok(GoalExpr::Not(Box::new(part)));
        }

        let quantifier = match self.peek() {
            GoalTokenKind::Word(word) if word.eq_ignore_ascii_case("any") => GoalExpr::Any,
            GoalTokenKind::Word(word) if word.eq_ignore_ascii_case("all") => GoalExpr::All,
            _ => return self.comparison(),
        };
        self.advance();
        let (variables, part) = self.parse_quantifier()?;
        Ok(quantifier(variables, Box::new(part)))
    }

    /// Parses the rest of a quantifier: variables, a colon and a condition.
    pub(super) fn parse_quantifier(&mut self) -> Result<(Vec<QuantifiedVariable>, GoalExpr), GoalParseError> {
        let outer = self.scope.len();
        loop {
            let variable = self.new_variable()?;
            self.scope.push(variable);
            if !self.take_symbol(",") {
                break;
            }
        }

        self.expect_symbol(":", say!("goal-needs-colon"))?;
        let part = self.condition()?;
        Ok((self.scope.split_off(outer), part))
    }

    fn new_variable(&mut self) -> Result<QuantifiedVariable, GoalParseError> {
        let GoalTokenKind::Word(word) = self.peek() else {
            return self.fail(say!("goal-needs-variable", found = self.describe_token()));
        };

        let name = word.to_ascii_lowercase();
        let reserved = || {
            SPECIAL_FORMS.iter().chain(&KEYWORDS).chain(&ROLES).any(|word| word.eq_ignore_ascii_case(&name))
        };
        if looks_like_server_id(&name) || GoalBuiltin::is_reserved(&name) || reserved() {
            return self.fail(say!("goal-reserved", found = self.describe_token()));
        }
        if self.scope.iter().any(|known| known.name == name) {
            return self.fail(say!("goal-variable-twice", found = self.describe_token()));
        }
        if self.scope.len() >= VARIABLES_MAX {
            return self.fail(say!("goal-too-many-variables", most = VARIABLES_MAX));
        }

        self.advance();
        let domain = if self.take_word("in") { self.range()? } else { QuantifierDomain::Servers };
        Ok(QuantifiedVariable { name, slot: self.scope.len(), domain })
    }

    fn range(&mut self) -> Result<QuantifierDomain, GoalParseError> {
        let column = self.column();
        let from = self.plain_number()?;
        self.expect_symbol("..", say!("goal-needs-range"))?;
        let to = self.plain_number()?;
        if from > to {
            return Err(GoalParseError {
                column,
                what: say!("goal-range-reversed", range = format!("{from}..{to}")),
            });
        }
        Ok(QuantifierDomain::Numbers(from, to))
    }

    fn plain_number(&mut self) -> Result<u64, GoalParseError> {
        match self.peek() {
            GoalTokenKind::Digits(digits) => {
                let number = self.number(digits)?;
                self.advance();
                Ok(number)
            }
            _ => self.fail(say!("goal-needs-number", found = self.describe_token())),
        }
    }

    pub(super) fn number(&self, digits: &str) -> Result<u64, GoalParseError> {
        let number =
            Some(digits).filter(|digits| digits.len() <= DIGITS_MAX).and_then(|digits| digits.parse().ok());
        number.map_or_else(
            || self.fail(say!("goal-number-too-large", found = self.describe_token(), most = DIGITS_MAX)),
            Ok,
        )
    }

    fn comparison(&mut self) -> GoalParseResult {
        let column = self.column();
        let left = self.sum()?;
        let Some(relation) = self.take_relation() else { return Ok(left) };
        let right_column = self.column();
        let right = self.right_operand(left.kind())?;

        let left = convert_literal(left, right.kind(), column)?;
        let right = convert_literal(right, left.kind(), right_column)?;
        if left.kind() == GoalExprType::Truth {
            return Err(GoalParseError { column, what: say!("goal-condition-compared") });
        }
        let are_numeric = is_numeric(&left) && is_numeric(&right);
        if !are_numeric {
            require_type(left.kind(), &right, right_column)?;
        }
        if relation.is_ordering() && !are_numeric {
            let what = say!("goal-no-order", kind = left.kind());
            return Err(GoalParseError { column, what });
        }

        if self.take_relation().is_some() {
            self.at -= 1;
            return self.fail(say!("goal-compares-two"));
        }
        Ok(GoalExpr::Compare(relation, Box::new(left), Box::new(right)))
    }

    fn take_relation(&mut self) -> Option<ComparisonOperator> {
        let GoalTokenKind::Symbol(sign) = *self.peek() else { return None };
        let (_, relation) = ComparisonOperator::ALL.into_iter().find(|(known, _)| *known == sign)?;
        self.advance();
        Some(relation)
    }

    /// Parses what an expression of type `kind` is compared with. An unknown word there was meant as a literal.
    fn right_operand(&mut self, kind: GoalExprType) -> GoalParseResult {
        let column = self.column();
        let is_call = self.is_call();
        self.sum().or_else(|error| match (kind, self.peek()) {
            _ if is_call || error.column != column => Err(error),
            (GoalExprType::Value, GoalTokenKind::Word(word)) => {
                self.fail(say!("goal-needs-quotes", word = shortened_to(60, word.clone())))
            }
            (GoalExprType::Result, _) => self.fail(say!("goal-no-result")),
            _ => Err(error),
        })
    }

    pub(super) fn sum(&mut self) -> GoalParseResult {
        let column = self.column();
        let first = self.primary()?;
        let mut parts = vec![(false, first)];
        loop {
            let minus = match self.peek() {
                GoalTokenKind::Symbol("+") => false,
                GoalTokenKind::Symbol("-") => true,
                _ => break,
            };
            require_type(GoalExprType::Number, &parts[0].1, column)?;
            self.advance();
            parts.push((minus, self.parse_typed(GoalExprType::Number, GoalParser::primary)?));
        }
        Ok(if parts.len() > 1 { GoalExpr::Sum(parts) } else { parts.swap_remove(0).1 })
    }

    /// Runs `parse`, and checks that the expression has type `kind`.
    pub(super) fn parse_typed(
        &mut self,
        kind: GoalExprType,
        parse: impl FnOnce(&mut GoalParser) -> GoalParseResult,
    ) -> GoalParseResult {
        let column = self.column();
        let expr = parse(self)?;
        require_type(kind, &expr, column)?;
        Ok(expr)
    }
}

/// Reinterprets a literal for the type that it is compared with. The digits of a number are the terms of a log.
fn convert_literal(expr: GoalExpr, kind: GoalExprType, column: usize) -> GoalParseResult {
    match (expr, kind) {
        (GoalExpr::Number(number), GoalExprType::Log) => {
            let terms = notation::read_terms(&number.to_string());
            let what = say!("goal-number-no-log", number = number.to_string());
            terms.map(GoalExpr::Log).ok_or(GoalParseError { column, what })
        }
        (GoalExpr::NoServer, GoalExprType::Value) => Ok(GoalExpr::Text(None)),
        (GoalExpr::NoServer, GoalExprType::Result) => Ok(GoalExpr::Status(None)),
        (other, _) => Ok(other),
    }
}

/// Whether an expression can be compared as a number. A key's value may be one.
fn is_numeric(expr: &GoalExpr) -> bool {
    matches!(expr.kind(), GoalExprType::Number | GoalExprType::Value) && !matches!(expr, GoalExpr::Text(_))
}

/// Returns a type error, with a hint if possible, unless `expr` has type `kind`.
fn require_type(kind: GoalExprType, expr: &GoalExpr, column: usize) -> Result<(), GoalParseError> {
    if expr.kind() == kind {
        return Ok(());
    }

    let help = match (kind, expr.kind()) {
        (GoalExprType::Truth, GoalExprType::Number) => Some("term(S1) > 2"),
        (GoalExprType::Truth, GoalExprType::Role) => Some("role(S1) = leader"),
        (GoalExprType::Truth, GoalExprType::Server) => Some("vote(S2) = S1"),
        (GoalExprType::Truth, GoalExprType::Log) => Some("log(S1) = 1122"),
        (GoalExprType::Truth, GoalExprType::Value) => Some("value(S1, x) = 5"),
        (GoalExprType::Truth, GoalExprType::Result) => Some("result(C1) = done"),
        _ => None,
    };

    let is = expr.kind();
    let found = say!("goal-kind", found = is);
    let what = match help {
        Some(example) => say!("goal-needs-comparison", found, example),
        None if (kind, is) == (GoalExprType::Server, GoalExprType::Number) => say!("goal-number-no-server"),
        None if kind == GoalExprType::Result => say!("goal-no-result"),
        None => say!("goal-wrong-kind", wanted = kind, found),
    };
    Err(GoalParseError { column, what })
}

/// Whether `word` starts like a server ID, such as `S1`. Variables can't have such names.
pub(super) fn looks_like_server_id(word: &str) -> bool {
    word.strip_prefix(['S', 's']).is_some_and(|rest| rest.starts_with(|letter: char| letter.is_ascii_digit()))
}
