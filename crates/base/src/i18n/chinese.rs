//! The Chinese that a page under development brings along, so that it can switch without fetching. The published page fetches
//! the catalogue of a language when somebody chooses it.

/// Every file of `static/words/zh`; `cargo xtask check` sees to it.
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
    include_str!("../../../../static/words/zh/learn.ftl"),
    include_str!("../../../../static/words/zh/measure.ftl"),
    include_str!("../../../../static/words/zh/panels.ftl"),
    include_str!("../../../../static/words/zh/properties.ftl"),
    include_str!("../../../../static/words/zh/questions.ftl"),
    include_str!("../../../../static/words/zh/rules.ftl"),
    include_str!("../../../../static/words/zh/stage.ftl"),
    include_str!("../../../../static/words/zh/teaching.ftl"),
    include_str!("../../../../static/words/zh/verdicts.ftl"),
    include_str!("../../../../static/words/zh/write.ftl"),
];
