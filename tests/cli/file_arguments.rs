//! In every command, `-` is standard input or output, and no output overwrites an input.

use super::grade_platform_downloads::{typed, write};
use super::new_and_test_server::in_folder;
use super::{BROKEN, command, decode_output, file, folder};
use std::fs::{self, File};
use std::path::PathBuf;

/// Creates a folder with an input for each command.
pub fn create_inputs(name: &str) -> PathBuf {
    let folder = folder(name);
    assert_eq!(in_folder(&folder, "new python").code, 0);
    fs::copy(file(BROKEN), folder.join("run.json")).unwrap();
    write(
        &folder,
        "history.json",
        r#"[{"client":1,"key":"x","op":"put","value":"1","ok":true,"call":1,"ret":2}]"#,
    );
    write(&folder, "class/ada_11_901_work.json", typed("export.json"));
    write(&folder, "week5.md", typed("week5.md"));
    write(&folder, "state.txt", "S1: 1 2\nS2: 1 2\nS3: 1");
    write(&folder, "facts.ndjson", "");
    folder
}

#[test]
fn a_dash_writes_only_the_file_to_standard_output() {
    let folder = create_inputs("dash-out");
    for line in [
        "test --stage 1 --junit @ -- python3 server.py",
        "test --stage 1 -o @ -- python3 server.py",
        "grade class --assignment week5.md --xlsx @",
        "grade class --assignment week5.md --format canvas --out @",
        "together facts.ndjson --sets 0 -o @",
        "check-history history.json --svg @",
        "measure commit --trials 2 --csv @",
        "search --goal leaders=1 -o @",
        "export run.json --to trace -o @",
        "shrink run.json -o @",
    ] {
        let code = in_folder(&folder, &line.replace('@', "out")).code;
        let piped = line.replace('@', "-").replace("python3", crate::interpreter::PYTHON);
        let output = command(&Vec::from_iter(piped.split(' '))).current_dir(&folder).output().unwrap();
        let written = fs::read(folder.join("out")).expect(line);
        assert!(output.stdout.trim_ascii_end() == written.trim_ascii_end(), "{line}");
        assert_eq!(output.status.code(), Some(code), "{line}");
    }
    for line in ["new python -", "fuzz --seeds 0..1 --out-dir -", "test --junit - -o - -- python3 server.py"]
    {
        assert_eq!(in_folder(&folder, line).code, 2, "{line}");
    }
    assert!(!folder.join("-").exists());
}

#[test]
fn a_dash_reads_standard_input() {
    let folder = create_inputs("dash-in");
    for (line, input, expected) in [
        ("reach -", "state.txt", "Reached in"),
        ("sheet -", "state.txt", "can win"),
        ("search --goal leaders=1 --state -", "state.txt", "Found in"),
        ("lesson check -", "week5.md", "-: good"),
        ("grade - --assignment week5.md", "class/ada_11_901_work.json", "Graded: 1 of 1"),
        ("together - --sets 0", "state.txt", "-: line 1"),
        ("shrink - -o run.json", "run.json", "this is the input file"),
    ] {
        let mut command = command(&Vec::from_iter(line.split(' ')));
        command.current_dir(&folder).stdin(File::open(folder.join(input)).unwrap());
        let output = decode_output(command.output().unwrap());
        let text = output.out + &output.err;
        assert!(text.contains(expected), "{line}: {text}");
    }
}

#[cfg(unix)]
#[test]
fn no_spelling_of_an_input_is_accepted_as_an_output() {
    let folder = create_inputs("overwrite");
    write(&folder, "lab/go.mod", "module lab");
    write(&folder, "script", "import server");
    for (line, input) in [
        ("run run.json --trace @", "run.json"),
        ("search --goal leaders=1 --from run.json -o @", "run.json"),
        ("check-history history.json --svg @", "history.json"),
        ("together facts.ndjson --sets 0 -o @", "facts.ndjson"),
        ("grade class --assignment week5.md --xlsx @", "week5.md"),
        ("grade class --assignment week5.md --xlsx @", "class/ada_11_901_work.json"),
        ("grade class --assignment week5.md --out @", "class/ada_11_901_work.json"),
        ("test --junit @ -- python3 server.py", "server.py"),
        ("test --junit @ -- python3 script", "script"),
        ("test -o @ -- python3 server.py", "wavetank.py"),
        ("test -o @ -- python3 server.py", "history.json"),
        ("test --junit @ --lab lab", "lab/go.mod"),
    ] {
        let path = folder.join(input);
        let before = fs::read(&path).unwrap();
        std::os::unix::fs::symlink(input, folder.join("link")).unwrap();
        for spelling in [input, "link", &format!("class/../{input}")] {
            let output = in_folder(&folder, &line.replace('@', spelling));
            assert!(
                output.code == 2 && output.err.contains("another path for the output"),
                "{line}: {}",
                output.err
            );
            assert_eq!(fs::read(&path).unwrap(), before, "{line}");
        }
        fs::remove_file(folder.join("link")).unwrap();
    }

    fs::hard_link(folder.join("run.json"), folder.join("hard")).unwrap();
    assert!(in_folder(&folder, "shrink run.json -o hard").err.contains("this is the input file"));
    assert!(in_folder(&folder, "measure commit --csv a --svg ./a").err.contains("two results"));
}

#[test]
fn an_earlier_workbook_in_the_graded_folder_is_replaced() {
    let folder = create_inputs("workbook-again");
    for _ in 0..2 {
        assert_eq!(in_folder(&folder, "grade class --assignment week5.md --xlsx class/grades.xlsx").code, 0);
    }
}
