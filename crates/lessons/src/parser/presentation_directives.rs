//! Parses the header lines and directives that format 2 of lesson files adds.

use super::super::format::LessonFormat;
use super::super::markdown_line_parser::{HEAD_2, INSIDE_PARTS, LAYERS, VIEWS};
use super::super::{InlineReferenceTarget, LessonButtonOrSlider, LessonStep, StepScene};
use super::LessonParser;
use wavetank_base::i18n::say;
use wavetank_raft::{Index, ServerSet, Term};

/// Reads `2 of term 3 is x = 1`.
fn read_value(item: &str) -> Option<(Index, Term, String)> {
    let (entry, value) = item.split_once(" is ")?;
    let (index, term) = entry.split_once(" of term ")?;
    Some((Index(index.parse().ok()?), Term(term.parse().ok()?), value.trim().into()))
}

impl LessonParser<'_> {
    pub(super) fn head_of_format_2(&mut self, name: &str, value: &str) {
        let lesson = &mut self.lesson;
        match (name, value.to_lowercase().as_str()) {
            ("format", number) if LessonFormat::parse(number) == Some(self.format) => {}
            ("format", _) => self.report(self.line, say!("lesson-other-format", found = value)),
            ("layout", "tour") => lesson.is_tour = true,
            ("layout", _) => self.report(self.line, say!("lesson-move-usage", usage = "layout: tour")),
            ("extra", "rule") => lesson.asks_rule = true,
            ("extra", _) => self.report(self.line, say!("lesson-move-usage", usage = "extra: rule")),
            _ => self.unknown("head", name, &HEAD_2),
        }
    }

    pub(super) fn directive_of_format_2(&mut self, word: &str, rest: &str, step: &mut LessonStep) {
        let items = rest.split(',').map(str::trim).filter(|item| !item.is_empty());
        match word {
            "show" if rest.eq_ignore_ascii_case("none") => self.scene.hides_picture = true,
            "show" => self.show(items),
            "focus" => {
                let server = |item| match InlineReferenceTarget::read(item) {
                    Some(InlineReferenceTarget::Server(server)) => Some(server),
                    _ => None,
                };
                let servers = items.map(server).collect::<Option<ServerSet>>().filter(|it| !it.is_empty());
                let usage = || say!("lesson-move-usage", usage = "focus: S1, S3");
                self.scene.focus = self.ok_or_report(servers.ok_or_else(usage));
            }
            "inserted" if !self.format.has_inserted_steps() => {
                self.report(self.line, say!("lesson-no-inserted"))
            }
            "inserted" => {
                let usage = |_| say!("lesson-move-usage", usage = "inserted: 7");
                step.inserted_as = self.ok_or_report(rest.parse().map_err(usage));
            }
            "point" => items.for_each(|item| match InlineReferenceTarget::read(item) {
                Some(InlineReferenceTarget::Entry(server, index)) => self.scene.cells.push((server, index)),
                _ => self.report(self.line, say!("lesson-move-usage", usage = "point: S1:2, S3:2")),
            }),
            "values" => items.for_each(|item| match read_value(item) {
                Some(value) => self.scene.values.push(value),
                None => {
                    self.report(self.line, say!("lesson-move-usage", usage = "values: 2 of term 3 is x = 1"))
                }
            }),
            _ => {
                let control = LessonButtonOrSlider::parse(rest, word == "slider", self.format);
                let control = self.ok_or_report(control);
                for command in control.iter().flat_map(|it| it.fill_commands(it.first_value())) {
                    self.compare_with_script(self.line, &command, &command);
                }
                step.controls.extend(control);
            }
        }
    }

    fn show<'a>(&mut self, names: impl Iterator<Item = &'a str>) {
        self.scene.inside = None;
        let layers: Vec<&str> = names.filter_map(|name| self.layer(name)).collect();

        let view_of = |name: &'static str| if INSIDE_PARTS.contains(&name) { "inside" } else { name };
        let mut views = layers.iter().copied().filter(|name| VIEWS.contains(&view_of(name)));
        if let Some(one) = views.next()
            && let Some(other) = views.find(|name| view_of(name) != view_of(one))
        {
            self.report(self.line, say!("lesson-two-views", one, other));
        }
        self.scene.layers = Some(layers);
    }

    fn layer(&mut self, name: &str) -> Option<&'static str> {
        if let Some((view, server)) = name.split_once(' ')
            && view.eq_ignore_ascii_case("inside")
        {
            match InlineReferenceTarget::read(server.trim()) {
                Some(InlineReferenceTarget::Server(id)) => self.scene.inside = Some(id),
                _ => {
                    self.report(self.line, say!("lesson-move-usage", usage = "show: inside S2, memory, disk"))
                }
            }
            return Some("inside");
        }

        let known = [&LAYERS[..], &VIEWS, &INSIDE_PARTS].concat();
        let layer = known.iter().copied().find(|layer| layer.eq_ignore_ascii_case(name));
        if layer.is_none() {
            self.unknown("layer", name, &known);
        }
        layer
    }

    pub(super) fn end_scene(&mut self, ended: &mut LessonStep) {
        if ended.plays && (ended.question.is_some() || !ended.goals.is_empty() || ended.solutions.len() > 1) {
            self.report(ended.line, say!("lesson-play-not-alone"));
        }

        let has_drawing = self.scene.measure.is_some() || self.scene.majorities.is_some();
        if self.scene.hides_picture && (!ended.goals.is_empty() || ended.plays || has_drawing) {
            self.report(ended.line, say!("lesson-needs-picture"));
        }

        let next = StepScene {
            inside: self.scene.inside,
            layers: self.scene.layers.clone(),
            ..StepScene::default()
        };
        ended.scene = std::mem::replace(&mut self.scene, next);
        if let Some(before) = self.lesson.steps.last().filter(|_| ended.opening.is_none()) {
            ended.scene.values.extend_from_slice(&before.scene.values);
        }
    }
}
