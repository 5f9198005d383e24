//! A table as CSV.

use csv_core::Writer;

pub(super) fn write(table: &[Vec<String>]) -> String {
    let (mut writer, mut bytes) = (Writer::new(), Vec::new());
    for line in table {
        // Every byte may be a quote, and every field has two more and a comma.
        let mut buffer = vec![0; line.iter().map(|field| 2 * field.len() + 3).sum::<usize>() + 4];
        let mut end = 0;
        for (column, field) in line.iter().enumerate() {
            end += if column > 0 { writer.delimiter(&mut buffer[end..]).1 } else { 0 };
            end += writer.field(field.as_bytes(), &mut buffer[end..]).2;
        }
        end += writer.terminator(&mut buffer[end..]).1;
        bytes.extend(&buffer[..end]);
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Prefixes an apostrophe to a text that a spreadsheet would run as a formula.
pub(super) fn plain(text: &str) -> String {
    let formula = text.starts_with(['=', '+', '-', '@', '\t', '\r']);
    if formula { format!("'{text}") } else { text.to_owned() }
}
