//! A table as CSV.

/// Formats rows of equal length.
pub(super) fn write(table: &[Vec<String>]) -> String {
    let mut writer = ::csv::Writer::from_writer(Vec::new());
    for row in table {
        writer.write_record(row).expect("all rows have the same length");
    }
    let bytes = writer.into_inner().expect("writing to memory never fails");
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Prefixes an apostrophe to a text that a spreadsheet would run as a formula.
pub(super) fn escape_formula(text: &str) -> String {
    let formula = text.starts_with(['=', '+', '-', '@', '\t', '\r']);
    if formula { format!("'{text}") } else { text.to_owned() }
}
