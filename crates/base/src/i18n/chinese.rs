//! The Chinese catalogue, built in so that the development page can switch language without a fetch. The
//! published page fetches a catalogue when its language is chosen.

/// The text of every file in `static/words/zh`. `cargo xtask check` verifies that none is missing.
pub const CHINESE: &[&str] = &[
    include_str!("../../../../static/words/zh/acts.ftl"),
    include_str!("../../../../static/words/zh/author.ftl"),
    include_str!("../../../../static/words/zh/common.ftl"),
    include_str!("../../../../static/words/zh/console.ftl"),
    include_str!("../../../../static/words/zh/course.ftl"),
    include_str!("../../../../static/words/zh/deeds.ftl"),
    include_str!("../../../../static/words/zh/errors.ftl"),
    include_str!("../../../../static/words/zh/events.ftl"),
    include_str!("../../../../static/words/zh/foreign.ftl"),
    include_str!("../../../../static/words/zh/glossary.ftl"),
    include_str!("../../../../static/words/zh/histories.ftl"),
    include_str!("../../../../static/words/zh/lab.ftl"),
    include_str!("../../../../static/words/zh/learn.ftl"),
    include_str!("../../../../static/words/zh/measure.ftl"),
    include_str!("../../../../static/words/zh/panels.ftl"),
    include_str!("../../../../static/words/zh/plot.ftl"),
    include_str!("../../../../static/words/zh/properties.ftl"),
    include_str!("../../../../static/words/zh/questions.ftl"),
    include_str!("../../../../static/words/zh/rules.ftl"),
    include_str!("../../../../static/words/zh/stage.ftl"),
    include_str!("../../../../static/words/zh/teaching.ftl"),
    include_str!("../../../../static/words/zh/verdicts.ftl"),
    include_str!("../../../../static/words/zh/write.ftl"),
];
