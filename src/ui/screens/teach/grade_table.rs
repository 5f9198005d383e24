//! A table of grades, and the buttons that save it as a workbook or for a learning platform.

use crate::grading::{GradebookCsv, LearningPlatform, SUMMARY_COLUMNS, workbook};
use crate::i18n::say;
use crate::ui::browser::files;
use crate::ui::jobs::job_update::ClassGradeReport;
use crate::ui::widgets::button::button;
use crate::ui::widgets::html_builders::{join, list, table, wrap_in_element};
use js_sys::Uint8Array;
use yew::prelude::*;

/// Offers bytes as a download. Errors are ignored, because the browser reports a refused download itself.
fn save(bytes: &[u8], name: &str) {
    let _ = files::download_as(&Uint8Array::from(bytes), "application/octet-stream", name);
}

/// Draws the save buttons, the remarks and the table. The caller draws the summary.
pub fn draw_results(sheet: &ClassGradeReport) -> Html {
    let rows = sheet.rows.clone();
    let mut buttons = vec![button("grades-save", say!("grade-save"), "primary", move || {
        save(&workbook(&rows), "grades.xlsx")
    })];

    let mut remarks = Vec::new();

    for platform in LearningPlatform::ALL {
        let GradebookCsv { csv, students, left_out, .. } =
            GradebookCsv::new(platform, &sheet.title, sheet.most, &sheet.marks);
        if students > 0 {
            let (label, name) =
                (say!("grade-save-for", platform = platform.name()), format!("{}.csv", platform.name()));
            buttons.push(button("grades-platform", label, "", move || {
                save(csv.as_bytes(), &name.to_lowercase())
            }));
            remarks.extend(left_out.into_iter().map(String::from));
        }
    }

    remarks.extend(sheet.remarks.iter().skip(1).cloned());
    html! {
        <>
            { wrap_in_element("p", "group", join(buttons)) }
            { list("ul", &remarks) }
            <div class="grades-table" tabindex="0" role="group" aria-label={say!("grade-title").to_string()}>{ table(&sheet.rows, SUMMARY_COLUMNS) }</div>
        </>
    }
}
