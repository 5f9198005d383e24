//! The English catalogue, as users of the library and the command line have it built in.

/// The files of the catalogue.
pub(super) const ENGLISH: &[&str] = &[
    include_str!("../../../../static/words/en/acts.ftl"),
    include_str!("../../../../static/words/en/author.ftl"),
    include_str!("../../../../static/words/en/common.ftl"),
    include_str!("../../../../static/words/en/console.ftl"),
    include_str!("../../../../static/words/en/course.ftl"),
    include_str!("../../../../static/words/en/deeds.ftl"),
    include_str!("../../../../static/words/en/errors.ftl"),
    include_str!("../../../../static/words/en/events.ftl"),
    include_str!("../../../../static/words/en/foreign.ftl"),
    include_str!("../../../../static/words/en/glossary.ftl"),
    include_str!("../../../../static/words/en/histories.ftl"),
    include_str!("../../../../static/words/en/lab.ftl"),
    include_str!("../../../../static/words/en/learn.ftl"),
    include_str!("../../../../static/words/en/measure.ftl"),
    include_str!("../../../../static/words/en/panels.ftl"),
    include_str!("../../../../static/words/en/plot.ftl"),
    include_str!("../../../../static/words/en/properties.ftl"),
    include_str!("../../../../static/words/en/questions.ftl"),
    include_str!("../../../../static/words/en/rules.ftl"),
    include_str!("../../../../static/words/en/stage.ftl"),
    include_str!("../../../../static/words/en/story.ftl"),
    include_str!("../../../../static/words/en/teaching.ftl"),
    include_str!("../../../../static/words/en/verdicts.ftl"),
    include_str!("../../../../static/words/en/write.ftl"),
];
