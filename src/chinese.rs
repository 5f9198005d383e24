//! The Chinese catalogue, for users of the library. It is in the top crate, so that rewording it compiles no other.

/// The files of the Chinese catalogue. Join them, and pass them to [`set_catalogue`](crate::i18n::set_catalogue).
pub const CHINESE: &[&str] = &[
    include_str!("../static/words/zh/acts.ftl"),
    include_str!("../static/words/zh/author.ftl"),
    include_str!("../static/words/zh/common.ftl"),
    include_str!("../static/words/zh/console.ftl"),
    include_str!("../static/words/zh/course.ftl"),
    include_str!("../static/words/zh/deeds.ftl"),
    include_str!("../static/words/zh/errors.ftl"),
    include_str!("../static/words/zh/events.ftl"),
    include_str!("../static/words/zh/foreign.ftl"),
    include_str!("../static/words/zh/glossary.ftl"),
    include_str!("../static/words/zh/histories.ftl"),
    include_str!("../static/words/zh/lab.ftl"),
    include_str!("../static/words/zh/learn.ftl"),
    include_str!("../static/words/zh/measure.ftl"),
    include_str!("../static/words/zh/panels.ftl"),
    include_str!("../static/words/zh/plot.ftl"),
    include_str!("../static/words/zh/properties.ftl"),
    include_str!("../static/words/zh/questions.ftl"),
    include_str!("../static/words/zh/rules.ftl"),
    include_str!("../static/words/zh/stage.ftl"),
    include_str!("../static/words/zh/story.ftl"),
    include_str!("../static/words/zh/teaching.ftl"),
    include_str!("../static/words/zh/verdicts.ftl"),
    include_str!("../static/words/zh/write.ftl"),
];
