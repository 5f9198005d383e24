//! The settings of the export dialog, as plain data that needs no browser.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_interop::export::ExportFormat as Text;
use wavetank_interop::export::sequence::LINES_MAX;
use wavetank_interop::export::tla;
use wavetank_sim::Seed;

/// What can be exported.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ExportSubject {
    /// A picture of the cluster.
    #[default]
    Stage,
    /// A picture of the servers' logs.
    Logs,
    /// A picture of the cluster with the logs below it.
    StageAndLogs,
    /// The view *Messages*.
    Diagram,
    /// The recording, from which the run can be replayed.
    Recording,
    /// The run in one of the text formats.
    Text(Text),
}

impl ExportSubject {
    /// The subjects that are exported as images.
    pub const PICTURES: [ExportSubject; 4] =
        [ExportSubject::Stage, ExportSubject::Logs, ExportSubject::StageAndLogs, ExportSubject::Diagram];

    /// Returns the text formats in two groups: Wavetank's own, and those of other tools.
    #[must_use]
    pub fn text_formats() -> (Vec<ExportSubject>, Vec<ExportSubject>) {
        let (own, tools): (Vec<Text>, Vec<Text>) = Text::ALL
            .into_iter()
            .partition(|text| matches!(text, Text::Words(_) | Text::Trace | Text::History));
        let own = own.into_iter().map(ExportSubject::Text).chain([ExportSubject::Recording]);
        (own.collect(), tools.into_iter().map(ExportSubject::Text).collect())
    }

    /// Whether this is exported as an image.
    #[must_use]
    pub fn is_picture(self) -> bool {
        ExportSubject::PICTURES.contains(&self)
    }

    /// Whether the image includes the cluster.
    #[must_use]
    pub fn has_cluster_view(self) -> bool {
        matches!(self, ExportSubject::Stage | ExportSubject::StageAndLogs)
    }

    /// Whether the image includes the logs.
    #[must_use]
    pub fn has_logs(self) -> bool {
        matches!(self, ExportSubject::Logs | ExportSubject::StageAndLogs)
    }

    /// Returns the identifier used in the form, in file names and in translated messages.
    #[must_use]
    pub fn key(self) -> &'static str {
        match self {
            ExportSubject::Stage => "stage",
            ExportSubject::Logs => "logs",
            ExportSubject::StageAndLogs => "stage-and-logs",
            ExportSubject::Diagram => "space-time-diagram",
            ExportSubject::Recording => "recording",
            ExportSubject::Text(text) => text.file().0,
        }
    }

    /// Returns the display name.
    #[must_use]
    pub fn name(self) -> LocalizedText {
        say!("export-name", what = self.key())
    }

    /// Returns a one-sentence description.
    #[must_use]
    pub fn description(self) -> LocalizedText {
        say!("export-about", what = self.key(), lines = LINES_MAX)
    }
}

/// The file format of an exported picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImageFormat {
    /// A vector image.
    Svg,
    /// A bitmap, scaled by this factor.
    Png(u8),
}

impl ImageFormat {
    #[must_use]
    pub fn media_type(self) -> &'static str {
        match self {
            ImageFormat::Svg => "image/svg+xml",
            ImageFormat::Png(_) => "image/png",
        }
    }
}

/// The colour scheme of an exported picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ExportColourScheme {
    /// The page's current scheme.
    #[default]
    Screen,
    /// Dark on white.
    Light,
    /// Light on dark.
    Dark,
}

/// What is exported, and how.
#[derive(Clone, Debug, PartialEq)]
pub struct ExportSettings {
    pub subject: ExportSubject,
    pub image_format: ImageFormat,
    pub colours: ExportColourScheme,
    /// Whether a picture has no background.
    pub transparent: bool,
    /// Whether a picture's caption states the time, the seed and the number of servers.
    pub shows_run_details: bool,
    /// The title below a picture; may be empty.
    pub title: String,
    /// The first and the last log index to draw, if the user has set them.
    pub columns: (Option<u64>, Option<u64>),
    /// Whether the plain text has only the events that pass the event feed's filter.
    pub filtered: bool,
    /// Whether a text export continues past the current moment to the end of the run.
    pub includes_whole_run: bool,
}

impl Default for ExportSettings {
    fn default() -> ExportSettings {
        ExportSettings {
            subject: ExportSubject::default(),
            image_format: ImageFormat::Png(2),
            colours: ExportColourScheme::default(),
            transparent: false,
            shows_run_details: true,
            title: String::new(),
            columns: (None, None),
            filtered: false,
            includes_whole_run: false,
        }
    }
}

/// The most columns of logs in one picture: more can't be read.
pub const COLUMNS_MAX: u64 = 200;
/// How many of the last columns are exported by default.
const COLUMNS_USUAL: u64 = 20;

/// Clamps the requested range of log indexes to `last` and to [`COLUMNS_MAX`]. Also returns a warning if that
/// changed it.
#[must_use]
pub fn clamp_index_range(
    (from, to): (Option<u64>, Option<u64>),
    last: u64,
) -> ((u64, u64), Option<LocalizedText>) {
    let last = last.max(1);
    let end = to.unwrap_or(last).clamp(1, last);
    let begin = from.unwrap_or_else(|| (end + 1).saturating_sub(COLUMNS_USUAL)).clamp(1, end);
    let kept = begin.max((end + 1).saturating_sub(COLUMNS_MAX));

    let why = if kept > begin {
        Some(say!("export-columns-most", most = COLUMNS_MAX, first = kept, last = end))
    } else if from.is_some_and(|from| from != begin) || to.is_some_and(|to| to != end) {
        Some(say!("export-columns-there", known = last, first = begin, last = end))
    } else {
        None
    };
    ((kept, end), why)
}

/// Builds a file name from the seed, the time and the suffix `end`. A TLA+ file must keep its module's name.
#[must_use]
pub fn file_name(seed: Seed, at_us: u64, end: &str) -> String {
    if end == tla::FILE {
        return end.into();
    }
    format!("wavetank-seed{seed}-{}ms-{end}", at_us / 1000)
}

/// Returns the file name suffix for a picture.
#[must_use]
pub fn picture_suffix(what: ExportSubject, form: ImageFormat) -> String {
    let name = what.key();
    match form {
        ImageFormat::Svg => format!("{name}.svg"),
        ImageFormat::Png(_) => format!("{name}.png"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_columns_are_drawn_unless_the_person_says_which() {
        for (asked, last, drawn) in [
            ((None, None), 0, (1, 1)),
            ((None, None), 7, (1, 7)),
            ((None, None), 90, (71, 90)),
            ((Some(3), None), 90, (3, 90)),
            ((None, Some(30)), 90, (11, 30)),
            ((Some(5), Some(6)), 90, (5, 6)),
        ] {
            assert_eq!(clamp_index_range(asked, last), (drawn, None), "{asked:?}");
        }
    }

    #[test]
    fn columns_that_are_not_there_or_too_many_are_reported() {
        let (drawn, why) = clamp_index_range((Some(1), None), 1000);
        assert_eq!(drawn, (801, 1000));
        assert_eq!(why.unwrap().to_string(), "One picture holds up to 200 columns. Showing 801 to 1,000.");
        let (drawn, why) = clamp_index_range((Some(0), Some(99)), 9);
        assert_eq!(drawn, (1, 9));
        assert_eq!(
            why.unwrap().to_string(),
            "The range must go from low to high and lie between 1 and 9. Showing 1 to 9."
        );
        assert_eq!(clamp_index_range((Some(8), Some(3)), 9).0, (3, 3));
    }

    #[test]
    fn a_files_name_says_what_is_in_it() {
        let end = picture_suffix(ExportSubject::Stage, ImageFormat::Png(2));
        assert_eq!(file_name(Seed(7), 1_234_567, &end), "wavetank-seed7-1234ms-stage.png");
        assert_eq!(picture_suffix(ExportSubject::Diagram, ImageFormat::Svg), "space-time-diagram.svg");
        assert_eq!(file_name(Seed(7), 0, Text::Trace.file().1), "wavetank-seed7-0ms-trace.ndjson");
        assert_eq!(file_name(Seed(7), 0, Text::Tla.file().1), "RaftTrace.tla");
    }
}
