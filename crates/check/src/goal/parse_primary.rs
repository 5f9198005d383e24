//! Parses the primary expressions of the goal language: literals, variables and function calls.

use super::builtins::{GoalBuiltin, words};
use super::client_result::RequestStatus;
use super::expr_type::GoalExprType;
use super::lexer::GoalTokenKind;
use super::parser::{GoalParseResult, GoalParser, count_bindings, looks_like_server_id};
use super::syntax::{GoalExpr, GoalMemoryBitRange, QuantifiedVariable, QuantifierDomain, role_name};
use super::{GoalParseError, MEMORY_MAX};
use crate::Property;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_base::spelling::nearest;
use wavetank_raft::{MAX_SERVERS, RoleName, ServerId};
use wavetank_sim::{ClientId, notation};

impl GoalParser {
    pub(super) fn primary(&mut self) -> GoalParseResult {
        match self.peek().clone() {
            GoalTokenKind::Digits(digits) => {
                let number = self.number(&digits)?;
                self.advance();
                Ok(GoalExpr::Number(number))
            }
            GoalTokenKind::Dotted(digits) => match notation::read_terms(&digits) {
                Some(terms) => {
                    self.advance();
                    Ok(GoalExpr::Log(terms))
                }
                None => self.fail(say!("goal-no-log", found = self.describe_token())),
            },
            GoalTokenKind::Symbol("(") => {
                self.advance();
                let inside = self.parse_expression()?;
                self.expect_symbol(")", say!("goal-close-parenthesis"))?;
                Ok(inside)
            }
            GoalTokenKind::Word(word) => self.parse_identifier(&word),
            GoalTokenKind::Quoted(text) => self.consume_as(GoalExpr::Text(Some(text))),
            GoalTokenKind::End => self.fail(say!("goal-no-condition")),
            GoalTokenKind::Symbol(_) => self.fail(say!("goal-unexpected", found = self.describe_token())),
        }
    }

    fn parse_identifier(&mut self, word: &str) -> GoalParseResult {
        let is_call = self.is_call();
        if looks_like_server_id(word) {
            let unknown = |_: String| {
                self.fail(say!(
                    "goal-no-server",
                    found = self.describe_token(),
                    most = MAX_SERVERS.to_string()
                ))
            };
            let id: ServerId = word.parse().or_else(unknown)?;
            self.facts.highest = self.facts.highest.max(Some(id));
            self.advance();
            return Ok(GoalExpr::Server(id));
        }

        // A variable may have the name of a function.
        if is_call && let Some(known) = GoalBuiltin::from_name(word) {
            return self.parse_call(known);
        }
        if let Some(variable) = self.scope.iter().find(|known| known.name.eq_ignore_ascii_case(word)) {
            let variable = variable.clone();
            self.advance();
            return Ok(GoalExpr::Variable(variable));
        }

        let lower = word.to_ascii_lowercase();
        let roles = [RoleName::Follower, RoleName::PreCandidate, RoleName::Candidate, RoleName::Leader];
        if let Some(role) =
            roles.into_iter().find(|&role| !is_call && role_name(role).eq_ignore_ascii_case(word))
        {
            self.advance();
            return Ok(GoalExpr::Role(role));
        }
        if let Some(status) = RequestStatus::ALL.into_iter().find(|status| status.name() == lower) {
            return if is_call {
                self.fail(say!("goal-write", example = format!("result(C1) = {lower}")))
            } else {
                self.consume_as(GoalExpr::Status(Some(status)))
            };
        }

        match lower.as_str() {
            "none" => self.consume_as(GoalExpr::NoServer),
            "empty" => self.consume_as(GoalExpr::Log(Vec::new())),
            "violated" if !is_call => self.consume_as(GoalExpr::Violated(None)),
            "count" | "once" | "committed" | "lost" | "violated" => {
                self.advance();
                self.expect_symbol("(", say!("goal-takes-parentheses", word))?;
                let whole = self.parse_special_form(&lower)?;
                self.expect_symbol(")", say!("goal-close-parenthesis"))?;
                Ok(whole)
            }
            _ => match GoalBuiltin::from_name(word) {
                Some(known) => self.parse_call(known),
                None => self.unknown_name_error(word),
            },
        }
    }

    fn consume_as(&mut self, expr: GoalExpr) -> GoalParseResult {
        self.advance();
        Ok(expr)
    }

    fn unknown_name_error(&self, word: &str) -> GoalParseResult {
        let mut known: Vec<&str> = words().collect();
        known.extend(self.scope.iter().map(|variable| variable.name.as_str()));
        match nearest(word, known.into_iter()) {
            Some(near) if near == word => self.fail(say!("goal-unexpected", found = self.describe_token())),
            Some(near) => self.fail(say!("goal-misspelled", found = self.describe_token(), near)),
            None if word.len() == 1 => self.fail(say!(
                "goal-unknown-variable",
                found = self.describe_token(),
                most = MAX_SERVERS.to_string(),
                word
            )),
            None => self.fail(say!("goal-unknown", found = self.describe_token())),
        }
    }

    /// Parses a built-in function and its arguments.
    fn parse_call(&mut self, word: GoalBuiltin) -> GoalParseResult {
        self.advance();
        let kinds = word.arguments();
        if kinds.is_empty() {
            return Ok(GoalExpr::Word(word, Vec::new()));
        }
        if kinds == [GoalExprType::Client] && *self.peek() != GoalTokenKind::Symbol("(") {
            return Ok(GoalExpr::Word(word, vec![GoalExpr::Client(ClientId::PERSON)]));
        }

        let example = match kinds {
            [GoalExprType::Client] => "(C1)",
            [_, GoalExprType::Value] => "(S1, x)",
            [GoalExprType::Server] => "(S1)",
            [GoalExprType::Server, GoalExprType::Server] => "(S1, S2)",
            [GoalExprType::Server, _] => "(S1, 2)",
            _ => "(2)",
        };
        let example = say!("goal-write", example = format!("{}{example}", word.name()));

        self.expect_symbol("(", example.clone())?;
        let mut arguments = Vec::new();
        for (number, &kind) in kinds.iter().enumerate() {
            if number > 0 {
                self.expect_symbol(",", example.clone())?;
            }
            arguments.push(match kind {
                GoalExprType::Value => self.key(&example)?,
                GoalExprType::Client => self.client()?,
                _ if word == GoalBuiltin::Value => {
                    self.parse_typed(kind, GoalParser::argument).or_else(|_| self.fail(example.clone()))?
                }
                _ => self.parse_typed(kind, GoalParser::argument)?,
            });
        }
        self.expect_symbol(")", example)?;
        Ok(GoalExpr::Word(word, arguments))
    }

    /// Parses a key, which is never a variable or a word of the language.
    fn key(&mut self, usage: &LocalizedText) -> GoalParseResult {
        match self.peek().clone() {
            GoalTokenKind::Word(key) | GoalTokenKind::Digits(key) | GoalTokenKind::Quoted(key) => {
                self.consume_as(GoalExpr::Text(Some(key)))
            }
            _ => self.fail(usage.clone()),
        }
    }

    /// Parses a client's name, or the server of a local client.
    fn client(&mut self) -> GoalParseResult {
        if let GoalTokenKind::Word(word) = self.peek()
            && let Ok(id) = word.parse()
        {
            return self.consume_as(GoalExpr::Client(id));
        }
        let column = self.column();
        self.parse_typed(GoalExprType::Server, GoalParser::argument).map_err(|error| {
            if error.column == column {
                GoalParseError { column, what: say!("goal-no-client") }
            } else {
                error
            }
        })
    }

    fn argument(&mut self) -> GoalParseResult {
        self.nested(GoalParser::sum)
    }

    /// Parses the arguments of a function with its own syntax, such as `count` or `committed`.
    fn parse_special_form(&mut self, word: &str) -> GoalParseResult {
        match word {
            "count" => {
                let (variables, part) = self.parse_quantifier()?;
                Ok(GoalExpr::Count(variables, Box::new(part)))
            }
            "once" => {
                let column = self.column();
                let part = self.condition()?;
                let recall = self.allocate_memory(&[&part], column)?;
                Ok(GoalExpr::Once(Box::new(part), recall))
            }
            "committed" => {
                let index = Box::new(self.parse_typed(GoalExprType::Number, GoalParser::argument)?);
                let of =
                    if self.take_word("of") { Some(Box::new(self.parse_term_qualifier()?)) } else { None };
                let within =
                    if self.take_word("in") { Some(Box::new(self.parse_term_qualifier()?)) } else { None };
                Ok(GoalExpr::Committed { index, of, within })
            }
            "lost" => {
                let column = self.column();
                let index = self.parse_typed(GoalExprType::Number, GoalParser::argument)?;
                if !self.take_word("of") {
                    return self.fail(say!("goal-lost-needs-term"));
                }
                let of = self.parse_term_qualifier()?;
                let recall = self.allocate_memory(&[&index, &of], column)?;
                Ok(GoalExpr::Lost { index: Box::new(index), of: Box::new(of), recall })
            }
            _ => self.property(),
        }
    }

    /// Parses `term 3` after `of` or `in`.
    fn parse_term_qualifier(&mut self) -> GoalParseResult {
        if !self.take_word("term") {
            return self.fail(say!("goal-needs-term"));
        }
        self.parse_typed(GoalExprType::Number, GoalParser::argument)
    }

    fn property(&mut self) -> GoalParseResult {
        let names = || Property::ALL.into_iter().map(|property| (property.word(), property));
        let GoalTokenKind::Word(word) = self.peek() else {
            return self.fail(say!("goal-needs-property", found = self.describe_token()));
        };

        if let Some((_, property)) = names().find(|(name, _)| name.eq_ignore_ascii_case(word)) {
            self.advance();
            return Ok(GoalExpr::Violated(Some(property)));
        }

        let known: Vec<String> = names().map(|(name, _)| name).collect();
        match nearest(word, known.iter().map(String::as_str)) {
            Some(near) => self.fail(say!("goal-property-misspelled", found = self.describe_token(), near)),
            None => self.fail(say!("goal-no-property", found = self.describe_token(), known = all(known))),
        }
    }

    /// Reserves memory for a `once` or `lost` expression: one bit for each combination of values of its free
    /// variables.
    fn allocate_memory(
        &mut self,
        parts: &[&GoalExpr],
        column: usize,
    ) -> Result<GoalMemoryBitRange, GoalParseError> {
        let used = |variable: &&QuantifiedVariable| parts.iter().any(|part| uses_variable(part, variable));
        let axes: Vec<QuantifiedVariable> = self.scope.iter().filter(used).cloned().collect();
        let bits = u64::from(self.facts.bits).saturating_add(count_bindings(&axes));
        if bits > u64::from(MEMORY_MAX) {
            let what = say!("goal-remembers-too-much", bits, most = MEMORY_MAX);
            return Err(GoalParseError { column, what });
        }

        let recall = GoalMemoryBitRange { first: self.facts.bits, axes };
        self.facts.bits = bits as u32;
        self.facts.remembers_servers |=
            recall.axes.iter().any(|axis| axis.domain == QuantifierDomain::Servers);
        Ok(recall)
    }
}

/// Whether `variable` occurs in `expr`.
fn uses_variable(expr: &GoalExpr, variable: &QuantifiedVariable) -> bool {
    matches!(expr, GoalExpr::Variable(used) if used.slot == variable.slot)
        || expr.children().into_iter().any(|part| uses_variable(part, variable))
}
