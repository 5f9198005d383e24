//! Parses the primary expressions of the goal language: literals, variables and function calls.

use super::kind::Kind;
use super::lexer::{Piece, Token};
use super::parser::{Parsed, Parser, is_like_server, values};
use super::syntax::{Domain, Expr, Recall, Variable, role_name};
use super::words::{CONNECTING, ROLES, SPECIAL, Word};
use super::{GoalError, MEMORY_MAX};
use crate::check::Property;
use crate::i18n::{all, say};
use crate::raft::{MAX_SERVERS, RoleName, ServerId};
use crate::sim::notation;
use crate::spelling::nearest;

impl Parser {
    pub(super) fn primary(&mut self) -> Parsed {
        match self.peek().clone() {
            Piece::Digits(digits) => {
                let number = self.number(&digits)?;
                self.next();
                Ok(Expr::Number(number))
            }
            Piece::Dotted(digits) => match notation::read_terms(&digits) {
                Some(terms) => {
                    self.next();
                    Ok(Expr::Log(terms))
                }
                None => self.fail(say!("goal-no-log", found = self.shown())),
            },
            Piece::Sign("(") => {
                self.next();
                let inside = self.anything()?;
                self.need_sign(")", say!("goal-close-parenthesis"))?;
                Ok(inside)
            }
            Piece::Word(word) => self.word(&word),
            Piece::End => self.fail(say!("goal-no-condition")),
            Piece::Sign(_) => self.fail(say!("goal-unexpected", found = self.shown())),
        }
    }

    fn word(&mut self, word: &str) -> Parsed {
        let is_call = matches!(self.tokens.get(self.at + 1), Some(Token { piece: Piece::Sign("("), .. }));
        if is_like_server(word) {
            let unknown = |_: String| {
                self.fail(say!("goal-no-server", found = self.shown(), most = MAX_SERVERS.to_string()))
            };
            let id: ServerId = word.parse().or_else(unknown)?;
            self.facts.highest = self.facts.highest.max(Some(id));
            self.next();
            return Ok(Expr::Server(id));
        }

        if let Some(variable) = self.scope.iter().find(|known| known.name.eq_ignore_ascii_case(word)) {
            let variable = variable.clone();
            self.next();
            return Ok(Expr::Variable(variable));
        }

        let lower = word.to_ascii_lowercase();
        let roles = [RoleName::Follower, RoleName::PreCandidate, RoleName::Candidate, RoleName::Leader];
        if let Some(role) =
            roles.into_iter().find(|&role| !is_call && role_name(role).eq_ignore_ascii_case(word))
        {
            self.next();
            return Ok(Expr::Role(role));
        }

        match lower.as_str() {
            "none" => self.alone(Expr::Nobody),
            "empty" => self.alone(Expr::Log(Vec::new())),
            "violated" if !is_call => self.alone(Expr::Violated(None)),
            "count" | "once" | "committed" | "lost" | "violated" => {
                self.next();
                self.need_sign("(", say!("goal-takes-parentheses", word))?;
                let whole = self.special(&lower)?;
                self.need_sign(")", say!("goal-close-parenthesis"))?;
                Ok(whole)
            }
            _ => match Word::of(word) {
                Some(known) => self.call(known),
                None => self.unknown(word),
            },
        }
    }

    fn alone(&mut self, expr: Expr) -> Parsed {
        self.next();
        Ok(expr)
    }

    fn unknown(&self, word: &str) -> Parsed {
        let words = Word::ALL.iter().map(|word| word.name());
        let words = words.chain(ROLES).chain(SPECIAL).chain(CONNECTING);
        let words = words.chain(self.scope.iter().map(|variable| variable.name.as_str()));
        match nearest(word, words) {
            Some(near) => self.fail(say!("goal-misspelled", found = self.shown(), near)),
            None if word.len() == 1 => self.fail(say!(
                "goal-unknown-variable",
                found = self.shown(),
                most = MAX_SERVERS.to_string(),
                word
            )),
            None => self.fail(say!("goal-unknown", found = self.shown())),
        }
    }

    /// Parses a built-in function and its arguments.
    fn call(&mut self, word: Word) -> Parsed {
        self.next();
        let kinds = word.arguments();
        if kinds.is_empty() {
            return Ok(Expr::Word(word, Vec::new()));
        }

        let example = match kinds {
            [Kind::Server] => "(S1)",
            [Kind::Server, Kind::Server] => "(S1, S2)",
            [Kind::Server, _] => "(S1, 2)",
            _ => "(2)",
        };
        let example = say!("goal-write", example = format!("{}{example}", word.name()));

        self.need_sign("(", example.clone())?;
        let mut arguments = Vec::new();
        for (number, &kind) in kinds.iter().enumerate() {
            if number > 0 {
                self.need_sign(",", example.clone())?;
            }
            arguments.push(self.of_kind(kind, Parser::argument)?);
        }
        self.need_sign(")", example)?;
        Ok(Expr::Word(word, arguments))
    }

    fn argument(&mut self) -> Parsed {
        self.deeper(Parser::sum)
    }

    /// Parses the arguments of a function with its own syntax, such as `count` or `committed`.
    fn special(&mut self, word: &str) -> Parsed {
        match word {
            "count" => {
                let (variables, part) = self.quantified()?;
                Ok(Expr::Count(variables, Box::new(part)))
            }
            "once" => {
                let column = self.column();
                let part = self.condition()?;
                let recall = self.recall(&[&part], column)?;
                Ok(Expr::Once(Box::new(part), recall))
            }
            "committed" => {
                let index = Box::new(self.of_kind(Kind::Number, Parser::argument)?);
                let of = if self.take_word("of") { Some(Box::new(self.term()?)) } else { None };
                let within = if self.take_word("in") { Some(Box::new(self.term()?)) } else { None };
                Ok(Expr::Committed { index, of, within })
            }
            "lost" => {
                let column = self.column();
                let index = self.of_kind(Kind::Number, Parser::argument)?;
                if !self.take_word("of") {
                    return self.fail(say!("goal-lost-needs-term"));
                }
                let of = self.term()?;
                let recall = self.recall(&[&index, &of], column)?;
                Ok(Expr::Lost { index: Box::new(index), of: Box::new(of), recall })
            }
            _ => self.property(),
        }
    }

    /// Parses `term 3` after `of` or `in`.
    fn term(&mut self) -> Parsed {
        if !self.take_word("term") {
            return self.fail(say!("goal-needs-term"));
        }
        self.of_kind(Kind::Number, Parser::argument)
    }

    fn property(&mut self) -> Parsed {
        let names = || Property::ALL.into_iter().map(|property| (property.word(), property));
        let Piece::Word(word) = self.peek() else {
            return self.fail(say!("goal-needs-property", found = self.shown()));
        };

        if let Some((_, property)) = names().find(|(name, _)| name.eq_ignore_ascii_case(word)) {
            self.next();
            return Ok(Expr::Violated(Some(property)));
        }

        let known: Vec<String> = names().map(|(name, _)| name).collect();
        match nearest(word, known.iter().map(String::as_str)) {
            Some(near) => self.fail(say!("goal-property-misspelled", found = self.shown(), near)),
            None => self.fail(say!("goal-no-property", found = self.shown(), known = all(known))),
        }
    }

    /// Reserves memory for a `once` or `lost` expression: one bit for each combination of values of its free
    /// variables.
    fn recall(&mut self, parts: &[&Expr], column: usize) -> Result<Recall, GoalError> {
        let used = |variable: &&Variable| parts.iter().any(|part| uses(part, variable));
        let axes: Vec<Variable> = self.scope.iter().filter(used).cloned().collect();
        let bits = u64::from(self.facts.bits).saturating_add(values(&axes));
        if bits > u64::from(MEMORY_MAX) {
            let what = say!("goal-remembers-too-much", bits, most = MEMORY_MAX);
            return Err(GoalError { column, what });
        }

        let recall = Recall { first: self.facts.bits, axes };
        self.facts.bits = bits as u32;
        self.facts.remembers_servers |= recall.axes.iter().any(|axis| axis.domain == Domain::Servers);
        Ok(recall)
    }
}

/// Whether `variable` occurs in `expr`.
fn uses(expr: &Expr, variable: &Variable) -> bool {
    matches!(expr, Expr::Variable(used) if used.slot == variable.slot)
        || expr.parts().into_iter().any(|part| uses(part, variable))
}
