//! Compares committed files with what the code generates. `WAVETANK_GOLDEN=write` rewrites them.

use std::fs;

#[track_caller]
pub fn check_file(file: &str, now: &str) {
    if std::env::var("WAVETANK_GOLDEN").is_ok_and(|value| value == "write") {
        fs::write(file, now).expect("the file can be written");
    }
    let golden = fs::read_to_string(file).unwrap_or_default();
    for (line, (golden, now)) in (1..).zip(golden.lines().zip(now.lines())) {
        assert_eq!(golden, now, "{file}:{line} is stale; WAVETANK_GOLDEN=write rewrites it");
    }
    assert!(golden == now, "{file} ends too early or too late");
}

/// Checks all parts between `<!-- generated: NAME -->` and `<!-- end -->` in a page of the manual.
#[track_caller]
pub fn check_page(page: &str, parts: &[(&str, String)]) {
    let file = format!("{}/docs/{page}", env!("CARGO_MANIFEST_DIR"));
    let mut text = fs::read_to_string(&file).expect(page);
    for (name, part) in parts {
        let mark = format!("<!-- generated: {name} -->\n");
        let begin = text.find(&mark).unwrap_or_else(|| panic!("{page} lacks {mark}")) + mark.len();
        let end = begin + text[begin..].find("<!-- end -->").expect(name);
        text.replace_range(begin..end, &format!("\n{part}\n"));
    }
    assert_eq!(text.matches("<!-- generated").count(), parts.len(), "nothing generates a part of {page}");
    check_file(&file, &text);
}
