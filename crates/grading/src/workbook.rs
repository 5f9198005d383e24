//! Writes a table as an Office Open XML workbook (ECMA-376). Unlike CSV, it opens alike in every locale, and its texts stay texts: neither
//! formulas nor numbers without their leading zeros.
//!
//! It is five small files in a zip. The XML is our own, because with rust_xlsxwriter the page
//! exceeds its bound of 2.5 MB.

use super::zip_writer::write_zip;
use wavetank_explain::layout::escape_xml;

const SCHEMAS: &str = "http://schemas.openxmlformats.org";
/// The columns before this one are names.
const FIRST_NUMBER: usize = 2;
/// The longest text in a cell that Excel opens.
const CELL_CHARS_MAX: usize = 32_767;

/// Returns the bytes of an `.xlsx` file with one sheet.
#[must_use]
pub fn workbook(table: &[Vec<String>]) -> Vec<u8> {
    let office = format!("{SCHEMAS}/officeDocument/2006/relationships");
    let relation = |kind: &str, target: &str| {
        format!(
            r#"<Relationships xmlns="{SCHEMAS}/package/2006/relationships"><Relationship Id="rId1" Type="{office}/{kind}" Target="{target}"/></Relationships>"#
        )
    };
    let kind = "application/vnd.openxmlformats";
    let types = format!(
        r#"<Types xmlns="{SCHEMAS}/package/2006/content-types"><Default Extension="rels" ContentType="{kind}-package.relationships+xml"/><Override PartName="/xl/workbook.xml" ContentType="{kind}-officedocument.spreadsheetml.sheet.main+xml"/><Override PartName="/xl/worksheets/sheet1.xml" ContentType="{kind}-officedocument.spreadsheetml.worksheet+xml"/></Types>"#
    );
    let book = format!(
        r#"<workbook xmlns="{SCHEMAS}/spreadsheetml/2006/main" xmlns:r="{office}"><sheets><sheet name="Wavetank" sheetId="1" r:id="rId1"/></sheets></workbook>"#
    );
    let files = [
        ("[Content_Types].xml", types),
        ("_rels/.rels", relation("officeDocument", "xl/workbook.xml")),
        ("xl/workbook.xml", book),
        ("xl/_rels/workbook.xml.rels", relation("worksheet", "worksheets/sheet1.xml")),
        ("xl/worksheets/sheet1.xml", write_sheet(table)),
    ];
    let declare =
        |(name, xml)| (name, format!(r#"<?xml version="1.0" encoding="UTF-8" standalone="yes"?>{xml}"#));
    write_zip(&files.map(declare))
}

fn write_sheet(table: &[Vec<String>]) -> String {
    let columns = table.first().map_or(1, Vec::len);
    let mut xml = format!(
        r#"<worksheet xmlns="{SCHEMAS}/spreadsheetml/2006/main"><cols><col min="1" max="1" width="48" customWidth="1"/><col min="2" max="{columns}" width="22" customWidth="1"/></cols><sheetData>"#
    );
    for (row, line) in (1..).zip(table) {
        xml += &format!(r#"<row r="{row}">"#);
        for (column, text) in line.iter().enumerate().filter(|(_, text)| !text.is_empty()) {
            let place = format!("{}{row}", column_name(column));
            xml += &match text.parse::<u32>() {
                Ok(number) if column >= FIRST_NUMBER => format!(r#"<c r="{place}"><v>{number}</v></c>"#),
                _ => {
                    let text: String = text.chars().take(CELL_CHARS_MAX).collect();
                    // `_x` begins an escape of the format's own.
                    let text = escape_xml(&text).replace("_x", "_x005F_x");
                    format!(r#"<c r="{place}" t="inlineStr"><is><t xml:space="preserve">{text}</t></is></c>"#)
                }
            };
        }
        xml += "</row>";
    }
    xml + "</sheetData></worksheet>"
}

/// A to Z, then AA.
fn column_name(column: usize) -> String {
    let before = (column / 26).checked_sub(1).map(column_name).unwrap_or_default();
    format!("{before}{}", char::from(b'A' + (column % 26) as u8))
}
