//! Grading for the npm package's program. It is no part of the package's interface.

use super::{
    ClassGrades, CourseGrader, CourseOutline, FileReadResult, GradeReportFormat, MarkSheet, SubmittedFile,
    workbook,
};
use js_sys::{Function, Uint8Array};
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};
use wavetank_base::i18n::say;
use wavetank_interop::import;
use wavetank_js::bridge::{JsResult, plain};
use wavetank_lessons::edits::{CarriedWork, Decisions};
use wavetank_lessons::{ShownLesson, TEXT_MAX};

/// See [`CourseOutline::parse_in`].
#[wasm_bindgen(js_name = readOutline)]
pub fn read_outline(text: &str, exists: &Function) -> JsResult {
    plain(&CourseOutline::parse_in(text, &|name| call_with(exists, name).is_truthy()))
}

/// A teacher's decisions about changed questions.
#[wasm_bindgen]
pub struct DecisionFile(Decisions);

#[wasm_bindgen]
impl DecisionFile {
    /// See [`Decisions::parse`]. It throws a text when it fails.
    #[wasm_bindgen(constructor)]
    pub fn new(file: &str, bytes: &[u8], assumes_same: bool) -> Result<DecisionFile, String> {
        let text = import::text(bytes, TEXT_MAX).map_err(|why| say!("grade-refused", file, why))?;
        Ok(DecisionFile(Decisions { assumes_same, ..Decisions::parse(file, &text)? }))
    }

    /// The decisions without the teacher's comments.
    pub fn print(&self) -> String {
        self.0.lines.iter().map(|line| format!("{line}\n")).collect()
    }

    /// Asks about each edit of a published lesson that is not decided yet.
    #[wasm_bindgen(js_name = askAboutEdits)]
    pub fn ask_about_edits(&self, published: &str, now: &str) -> Vec<String> {
        let published = ShownLesson::of(published);
        let work =
            CarriedWork::of(&[(&Default::default(), Some(&published))], &ShownLesson::of(now), &self.0);
        let open = work.edits.iter().filter(|edit| edit.change.is_open());
        open.map(|edit| edit.summarise() + &edit.print_options(&self.0)).collect()
    }
}

/// A class that is being graded. Its methods throw a text when they fail.
#[wasm_bindgen]
pub struct Grader(ClassGrades);

#[wasm_bindgen]
impl Grader {
    /// See [`ClassGrades::new`] and [`ClassGrades::set_address`].
    #[wasm_bindgen(constructor)]
    pub fn new(
        file: &str,
        lesson: &[u8],
        address: Option<String>,
        decisions: &DecisionFile,
    ) -> Result<Grader, String> {
        let mut class = ClassGrades::new(file, &import::text(lesson, TEXT_MAX)?)?;
        address.iter().for_each(|address| class.set_address(address));
        class.set_decisions(decisions.0.clone());
        Ok(Grader(class))
    }

    /// See [`ClassGrades::add_files`]. `files` is JSON. `read` returns a file's bytes, or else why it can't be read.
    #[wasm_bindgen(js_name = addFiles)]
    pub fn add_files(&mut self, files: &str, read: &Function) -> Result<(), String> {
        Ok(self.0.add_files(&parse_files(files)?, &|at| call_read(read, at), &|_| ())?)
    }

    /// See [`ClassGrades::report`].
    pub fn report(&self, format: &str, lesson: &str) -> JsResult {
        plain(&self.0.report(parse_format(format)?, lesson))
    }

    /// The bytes of an `.xlsx` file.
    pub fn workbook(&self) -> Vec<u8> {
        workbook(&self.0.table())
    }
}

/// Like [`Grader`], for the assignments of a course.
#[wasm_bindgen]
pub struct WholeCourseGrader(CourseGrader, MarkSheet);

#[wasm_bindgen]
impl WholeCourseGrader {
    /// See [`CourseGrader::with_built_in`].
    #[wasm_bindgen(constructor)]
    pub fn new(
        paths: Vec<String>,
        read: &Function,
        read_built_in: &Function,
        only: Vec<String>,
        decisions: &DecisionFile,
    ) -> Result<WholeCourseGrader, String> {
        let read_built_in = |name: &str| call_with(read_built_in, name).as_string();
        let mut course =
            CourseGrader::with_built_in(&paths, &|at| call_read(read, at), &read_built_in, &only, None)?;
        course.set_decisions(&decisions.0);
        Ok(WholeCourseGrader(course, MarkSheet::default()))
    }

    /// See [`CourseGrader::grade`].
    #[wasm_bindgen(js_name = addFiles)]
    pub fn add_files(&mut self, files: &str, read: &Function) -> Result<(), String> {
        self.1 = self.0.grade(&parse_files(files)?, &|at| call_read(read, at), &|_| ())?;
        Ok(())
    }

    /// See [`CourseGrader::report`].
    pub fn report(&self, format: &str) -> JsResult {
        plain(&self.0.report(&self.1, parse_format(format)?))
    }

    /// The bytes of an `.xlsx` file.
    pub fn workbook(&self) -> Vec<u8> {
        workbook(&self.1.table())
    }
}

fn parse_files(json: &str) -> Result<Vec<SubmittedFile>, String> {
    serde_json::from_str(json).map_err(|why| why.to_string())
}

fn parse_format(format: &str) -> Result<GradeReportFormat, String> {
    serde_json::from_value(format.into()).map_err(|why| format!("--format: {why}."))
}

/// Returns `undefined` if the function throws.
fn call_with(function: &Function, name: &str) -> JsValue {
    function.call1(&JsValue::UNDEFINED, &name.into()).unwrap_or(JsValue::UNDEFINED)
}

fn call_read(read: &Function, at: usize) -> FileReadResult {
    match read.call1(&JsValue::UNDEFINED, &at.into()).and_then(JsCast::dyn_into::<Uint8Array>) {
        Ok(bytes) => Ok(bytes.to_vec()),
        Err(why) => Err(say!("grade-unreadable", why = why.as_string().unwrap_or_default())),
    }
}
