//! A recursive-descent parser and type checker for the goal language.

use super::kind::Kind;
use super::lexer::{Piece, Token, tokens};
use super::syntax::{Domain, Expr, Relation, Variable};
use super::words::{CONNECTING, ROLES, SPECIAL, Word};
use super::{Facts, GoalError};
use crate::i18n::{Said, say};
use crate::raft::MAX_SERVERS;
use crate::sim::notation;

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

pub(super) type Parsed = Result<Expr, GoalError>;

/// Parses an expression of type `kind`.
pub(super) fn parse(text: &str, kind: Kind) -> Result<(Expr, Facts), GoalError> {
    let mut parser =
        Parser { tokens: tokens(text)?, at: 0, scope: Vec::new(), depth: 0, facts: Facts::default() };
    let condition = parser.of_kind(kind, Parser::anything)?;

    match parser.peek() {
        Piece::End => {}
        Piece::Sign(")") => return parser.fail(say!("goal-closes-nothing")),
        _ => {
            return parser.fail(say!("goal-needs-connection", found = parser.shown()));
        }
    }

    if cost(&condition) > COST_MAX {
        return Err(GoalError { column: 1, what: say!("goal-too-many-values") });
    }
    Ok((condition, parser.facts))
}

/// Returns an upper bound on the number of subexpressions that one evaluation visits.
fn cost(expr: &Expr) -> u64 {
    let parts = expr.parts().into_iter().map(cost).fold(1_u64, u64::saturating_add);
    let times = match expr {
        Expr::Any(variables, _) | Expr::All(variables, _) | Expr::Count(variables, _) => values(variables),
        Expr::Once(_, recall) | Expr::Lost { recall, .. } => values(&recall.axes).saturating_add(1),
        Expr::Word(Word::Safe | Word::Open | Word::Doomed, _) => FATE_COST,
        _ => 1,
    };
    parts.saturating_mul(times)
}

/// Returns the number of possible assignments of `variables`.
pub(super) fn values(variables: &[Variable]) -> u64 {
    let each = variables.iter().map(|variable| match variable.domain {
        Domain::Servers => u64::from(MAX_SERVERS),
        Domain::Numbers(from, to) => to.saturating_sub(from).saturating_add(1),
    });
    each.fold(1, u64::saturating_mul)
}

/// The state of parsing one goal.
pub(super) struct Parser {
    pub(super) tokens: Vec<Token>,
    pub(super) at: usize,
    /// The variables in scope, outermost first.
    pub(super) scope: Vec<Variable>,
    depth: u32,
    pub(super) facts: Facts,
}

// Reading tokens.
impl Parser {
    pub(super) fn peek(&self) -> &Piece {
        &self.tokens[self.at].piece
    }

    pub(super) fn column(&self) -> usize {
        self.tokens[self.at].column
    }

    /// Advances to the next token, but never past the end token.
    pub(super) fn next(&mut self) {
        self.at = (self.at + 1).min(self.tokens.len() - 1);
    }

    pub(super) fn take_sign(&mut self, sign: &str) -> bool {
        let is = matches!(self.peek(), Piece::Sign(here) if *here == sign);
        if is {
            self.next();
        }
        is
    }

    fn is_word(&self, word: &str) -> bool {
        matches!(self.peek(), Piece::Word(here) if here.eq_ignore_ascii_case(word))
    }

    pub(super) fn take_word(&mut self, word: &str) -> bool {
        let is = self.is_word(word);
        if is {
            self.next();
        }
        is
    }

    pub(super) fn need_sign(&mut self, sign: &str, why: Said) -> Result<(), GoalError> {
        if self.take_sign(sign) { Ok(()) } else { self.fail(say!("goal-needs-sign", sign, why)) }
    }

    /// Describes the current token for an error message.
    pub(super) fn shown(&self) -> Said {
        match self.peek() {
            Piece::Word(text) | Piece::Digits(text) | Piece::Dotted(text) => {
                let cut: String = text.chars().take(30).collect();
                let more = if cut.len() < text.len() { "…" } else { "" };
                say!("goal-found", text = cut + more)
            }
            Piece::Sign(sign) => say!("goal-found", text = *sign),
            Piece::End => say!("goal-end"),
        }
    }

    pub(super) fn fail<T>(&self, what: Said) -> Result<T, GoalError> {
        Err(GoalError { column: self.column(), what })
    }

    /// Runs `inside` one nesting level deeper, or fails at the depth limit.
    pub(super) fn deeper(&mut self, inside: impl FnOnce(&mut Parser) -> Parsed) -> Parsed {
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
impl Parser {
    pub(super) fn condition(&mut self) -> Parsed {
        self.of_kind(Kind::Truth, Parser::anything)
    }

    /// Parses an expression of any type.
    pub(super) fn anything(&mut self) -> Parsed {
        self.deeper(|parser| {
            let column = parser.column();
            let premise = parser.either()?;
            if !parser.take_word("implies") {
                return Ok(premise);
            }
            require(Kind::Truth, &premise, column)?;
            let conclusion = parser.condition()?;
            Ok(Expr::Implies(Box::new(premise), Box::new(conclusion)))
        })
    }

    fn either(&mut self) -> Parsed {
        self.joined("or", |parser| parser.joined("and", Parser::negated, Expr::And), Expr::Or)
    }

    fn joined(
        &mut self,
        by: &str,
        mut part: impl FnMut(&mut Parser) -> Parsed,
        whole: impl FnOnce(Vec<Expr>) -> Expr,
    ) -> Parsed {
        let column = self.column();
        let first = part(self)?;
        if !self.is_word(by) {
            return Ok(first);
        }

        require(Kind::Truth, &first, column)?;
        let mut parts = vec![first];
        while self.take_word(by) {
            parts.push(self.of_kind(Kind::Truth, &mut part)?);
        }
        Ok(whole(parts))
    }

    fn negated(&mut self) -> Parsed {
        if self.take_word("not") {
            let part = self.deeper(|parser| parser.of_kind(Kind::Truth, Parser::negated))?;
            return Ok(Expr::Not(Box::new(part)));
        }

        let quantifier = match self.peek() {
            Piece::Word(word) if word.eq_ignore_ascii_case("any") => Expr::Any,
            Piece::Word(word) if word.eq_ignore_ascii_case("all") => Expr::All,
            _ => return self.compared(),
        };
        self.next();
        let (variables, part) = self.quantified()?;
        Ok(quantifier(variables, Box::new(part)))
    }

    /// Parses the rest of a quantifier: variables, a colon and a condition.
    pub(super) fn quantified(&mut self) -> Result<(Vec<Variable>, Expr), GoalError> {
        let outer = self.scope.len();
        loop {
            let variable = self.new_variable()?;
            self.scope.push(variable);
            if !self.take_sign(",") {
                break;
            }
        }

        self.need_sign(":", say!("goal-needs-colon"))?;
        let part = self.condition()?;
        Ok((self.scope.split_off(outer), part))
    }

    fn new_variable(&mut self) -> Result<Variable, GoalError> {
        let Piece::Word(word) = self.peek() else {
            return self.fail(say!("goal-needs-variable", found = self.shown()));
        };

        let name = word.to_ascii_lowercase();
        let reserved =
            || SPECIAL.iter().chain(&CONNECTING).chain(&ROLES).any(|word| word.eq_ignore_ascii_case(&name));
        if is_like_server(&name) || Word::of(&name).is_some_and(Word::is_reserved) || reserved() {
            return self.fail(say!("goal-reserved", found = self.shown()));
        }
        if self.scope.iter().any(|known| known.name == name) {
            return self.fail(say!("goal-variable-twice", found = self.shown()));
        }
        if self.scope.len() >= VARIABLES_MAX {
            return self.fail(say!("goal-too-many-variables", most = VARIABLES_MAX));
        }

        self.next();
        let domain = if self.take_word("in") { self.range()? } else { Domain::Servers };
        Ok(Variable { name, slot: self.scope.len(), domain })
    }

    fn range(&mut self) -> Result<Domain, GoalError> {
        let column = self.column();
        let from = self.plain_number()?;
        self.need_sign("..", say!("goal-needs-range"))?;
        let to = self.plain_number()?;
        if from > to {
            return Err(GoalError {
                column,
                what: say!("goal-range-reversed", range = format!("{from}..{to}")),
            });
        }
        Ok(Domain::Numbers(from, to))
    }

    fn plain_number(&mut self) -> Result<u64, GoalError> {
        match self.peek() {
            Piece::Digits(digits) => {
                let number = self.number(digits)?;
                self.next();
                Ok(number)
            }
            _ => self.fail(say!("goal-needs-number", found = self.shown())),
        }
    }

    pub(super) fn number(&self, digits: &str) -> Result<u64, GoalError> {
        let number =
            Some(digits).filter(|digits| digits.len() <= DIGITS_MAX).and_then(|digits| digits.parse().ok());
        number.map_or_else(
            || self.fail(say!("goal-number-too-large", found = self.shown(), most = DIGITS_MAX)),
            Ok,
        )
    }

    fn compared(&mut self) -> Parsed {
        let column = self.column();
        let left = self.sum()?;
        let Some(relation) = self.take_relation() else { return Ok(left) };
        let right_column = self.column();
        let right = self.sum()?;

        let left = if right.kind() == Kind::Log { self.as_log(left, column)? } else { left };
        let right = if left.kind() == Kind::Log { self.as_log(right, right_column)? } else { right };
        if left.kind() == Kind::Truth {
            return Err(GoalError { column, what: say!("goal-condition-compared") });
        }
        require(left.kind(), &right, right_column)?;
        if relation.orders() && left.kind() != Kind::Number {
            let what = say!("goal-no-order", kind = left.kind());
            return Err(GoalError { column, what });
        }

        if self.take_relation().is_some() {
            self.at -= 1;
            return self.fail(say!("goal-compares-two"));
        }
        Ok(Expr::Compare(relation, Box::new(left), Box::new(right)))
    }

    fn take_relation(&mut self) -> Option<Relation> {
        let Piece::Sign(sign) = *self.peek() else { return None };
        let (_, relation) = Relation::ALL.into_iter().find(|(known, _)| *known == sign)?;
        self.next();
        Some(relation)
    }

    /// Reinterprets a number that is compared with a log: each digit is the term of an entry.
    fn as_log(&self, expr: Expr, column: usize) -> Parsed {
        match expr {
            Expr::Number(number) => {
                let terms = notation::read_terms(&number.to_string());
                let what = say!("goal-number-no-log", number = number.to_string());
                terms.map(Expr::Log).ok_or(GoalError { column, what })
            }
            other => Ok(other),
        }
    }

    pub(super) fn sum(&mut self) -> Parsed {
        let column = self.column();
        let first = self.primary()?;
        let mut parts = vec![(false, first)];
        loop {
            let minus = match self.peek() {
                Piece::Sign("+") => false,
                Piece::Sign("-") => true,
                _ => break,
            };
            require(Kind::Number, &parts[0].1, column)?;
            self.next();
            parts.push((minus, self.of_kind(Kind::Number, Parser::primary)?));
        }
        Ok(if parts.len() > 1 { Expr::Sum(parts) } else { parts.swap_remove(0).1 })
    }

    /// Runs `parse`, and checks that the expression has type `kind`.
    pub(super) fn of_kind(&mut self, kind: Kind, parse: impl FnOnce(&mut Parser) -> Parsed) -> Parsed {
        let column = self.column();
        let expr = parse(self)?;
        require(kind, &expr, column)?;
        Ok(expr)
    }
}

/// Returns a type error, with a hint if possible, unless `expr` has type `kind`.
fn require(kind: Kind, expr: &Expr, column: usize) -> Result<(), GoalError> {
    if expr.kind() == kind {
        return Ok(());
    }

    let help = match (kind, expr.kind()) {
        (Kind::Truth, Kind::Number) => Some("term(S1) > 2"),
        (Kind::Truth, Kind::Role) => Some("role(S1) = leader"),
        (Kind::Truth, Kind::Server) => Some("vote(S2) = S1"),
        (Kind::Truth, Kind::Log) => Some("log(S1) = 1122"),
        _ => None,
    };

    let is = expr.kind();
    let found = say!("goal-kind", found = is);
    let what = match help {
        Some(example) => say!("goal-needs-comparison", found, example),
        None if (kind, is) == (Kind::Server, Kind::Number) => say!("goal-number-no-server"),
        None => say!("goal-wrong-kind", wanted = kind, found),
    };
    Err(GoalError { column, what })
}

/// Whether `word` starts like a server ID, such as `S1`. Variables can't have such names.
pub(super) fn is_like_server(word: &str) -> bool {
    word.strip_prefix(['S', 's']).is_some_and(|rest| rest.starts_with(|letter: char| letter.is_ascii_digit()))
}
