//! Python servers made from solution.py by the patches in variants.txt, habits.txt and mistakes.txt.

use std::ffi::OsString;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::LazyLock;
use wavetank_guest::CourseStage;

/// The interpreter itself. `python3` may be a version manager's script, which takes longer to start than most servers run.
static PYTHON: LazyLock<OsString> = LazyLock::new(|| {
    let output =
        Command::new(crate::interpreter::PYTHON).args(["-c", "import sys; print(sys.executable)"]).output();
    String::from_utf8(output.expect("Python is on the PATH").stdout).unwrap().trim_end().into()
});

/// How a server keeps time: all its timers take `factor` times as long, and it may poll deadlines instead.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ServerTimerStyle {
    pub factor: f64,
    pub polls: bool,
}

pub const PLAIN: ServerTimerStyle = ServerTimerStyle { factor: 1.0, polls: false };
/// The timer styles besides the default. Their election timeouts are 50 to 100 ms, the paper's, or 2.4 to 4.8
/// s.
pub const OTHER_STYLES: [ServerTimerStyle; 5] = [
    ServerTimerStyle { factor: 1.0, polls: true },
    ServerTimerStyle { factor: 16.0, polls: false },
    ServerTimerStyle { factor: 0.334, polls: true },
    ServerTimerStyle { factor: 0.334, polls: false },
    ServerTimerStyle { factor: 16.0, polls: true },
];

#[derive(Default)]
pub struct SolutionPatch {
    pub name: String,
    /// The checks that are accepted as a diagnosis of the planted mistake.
    pub checks: Vec<String>,
    /// The stage that must detect the mistake, or that a legal variant affects most.
    pub stage: Option<CourseStage>,
    /// The stage whose text the mistake goes against, and the number of the rule in that text.
    pub rule: Option<(CourseStage, usize)>,
    /// Pairs of whole source lines and their replacements.
    pub hunks: Vec<(String, String)>,
}

pub fn read(text: &str) -> Vec<SolutionPatch> {
    let patch = |block: &str| {
        let (head, body) = block.split_once('\n').unwrap();
        let (name, checks) = head.split_once(": ").unwrap_or((head, ""));
        let lines = |hunk: &str, sign| {
            hunk.lines()
                .filter_map(|line| line.strip_prefix(sign))
                .fold(String::new(), |all, line| all + line + "\n")
        };
        let hunks = body.split("\n@\n").map(|hunk| (lines(hunk, '-'), lines(hunk, '+'))).collect();
        let value = |key| body.lines().find_map(|line| line.strip_prefix(key));
        let to_stage = |number: &str| CourseStage::ALL[number.parse::<usize>().unwrap() - 1];
        let rule = value("rule ").and_then(|rule| rule.split_once('.'));
        SolutionPatch {
            name: name.into(),
            checks: checks.split('|').map(String::from).collect(),
            stage: value("stage ").map(to_stage),
            rule: rule.map(|(stage, nth)| (to_stage(stage), nth.parse().unwrap())),
            hunks,
        }
    };
    text.split("\n## ").skip(1).map(patch).collect()
}

impl SolutionPatch {
    pub fn source(&self) -> String {
        self.apply_to(include_str!("solution.py"))
    }

    pub fn apply_to(&self, source: &str) -> String {
        self.hunks.iter().fold(source.to_owned(), |source, (old, new)| {
            let old = format!("\n{old}");
            assert_eq!(source.matches(&old).count(), 1, "{}: {old}", self.name);
            source.replace(&old, &format!("\n{new}"))
        })
    }

    pub fn command(&self) -> Vec<OsString> {
        self.styled_command(PLAIN)
    }

    /// Writes the patched server beside `wavetank.py`, and returns the command that runs it with this timer
    /// style.
    pub fn styled_command(&self, style: ServerTimerStyle) -> Vec<OsString> {
        let command = write_server(wavetank_guest::PYTHON, &self.name, &self.source());
        if style == PLAIN {
            return command;
        }
        let styles = Path::new(&command[1]).with_file_name("styles.py");
        fs::write(&styles, include_str!("styles.py")).unwrap();
        let [factor, polls] = [style.factor.to_string(), style.polls.to_string()].map(OsString::from);
        vec![PYTHON.clone(), styles.into(), command[1].clone(), factor, polls]
    }
}

/// Writes a server beside its kit, and returns the command that runs it.
pub fn write_server(
    [(server, _), (kit, kit_source)]: [(&str, &str); 2],
    name: &str,
    code: &str,
) -> Vec<OsString> {
    // Tests run at the same time, and must not rewrite each other's files.
    let test = std::thread::current().name().unwrap_or_default().replace(':', "-");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("patched").join(test).join(name);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join(kit), kit_source).unwrap();
    fs::write(folder.join(server), code).unwrap();
    vec![if server.ends_with(".py") { PYTHON.clone() } else { "node".into() }, folder.join(server).into()]
}
