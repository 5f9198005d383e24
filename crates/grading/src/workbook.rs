//! Writes a table as an Excel workbook. Unlike CSV, it opens alike in every locale, and its texts become neither formulas nor
//! numbers without their leading zeros.

use rust_xlsxwriter::{DocProperties, ExcelDateTime, Workbook, XlsxError};

/// The columns before this one are names.
const FIRST_NUMBER: u16 = 2;
/// The widths of the first column and of the others, in characters.
const FILE_WIDTH: u8 = 48;
const OTHER_WIDTH: u8 = 22;

// Excel's limits.
const ROWS_MAX: u32 = 1_048_576;
const COLUMNS_MAX: u16 = 16_384;
const CELL_CHARS_MAX: usize = 32_767;

/// Returns the bytes of an `.xlsx` file with one sheet. Whatever exceeds Excel's limits is cut off.
#[must_use]
pub fn workbook(table: &[Vec<String>]) -> Vec<u8> {
    build_workbook(table).expect("all cells are within the limits, and writing to memory never fails")
}

fn build_workbook(table: &[Vec<String>]) -> Result<Vec<u8>, XlsxError> {
    let mut book = Workbook::new();
    // With a fixed date, the same grades give the same file.
    book.set_properties(&DocProperties::new().set_creation_datetime(&ExcelDateTime::from_ymd(1980, 1, 1)?));
    let sheet = book.add_worksheet().set_name("Wavetank")?;
    for column in (0..COLUMNS_MAX).take(table.first().map_or(0, Vec::len)) {
        sheet.set_column_width(column, if column == 0 { FILE_WIDTH } else { OTHER_WIDTH })?;
    }

    for (row, cells) in (0..ROWS_MAX).zip(table) {
        for (column, text) in (0..COLUMNS_MAX).zip(cells) {
            match text.parse::<u32>() {
                Ok(number) if column >= FIRST_NUMBER => sheet.write_number(row, column, number)?,
                _ => sheet.write_string(row, column, to_cell_text(text))?,
            };
        }
    }
    book.save_to_buffer()
}

/// Shortens a text to fit a cell, and drops the two noncharacters that XML forbids.
fn to_cell_text(text: &str) -> String {
    text.chars().filter(|letter| !matches!(letter, '\u{fffe}' | '\u{ffff}')).take(CELL_CHARS_MAX).collect()
}
