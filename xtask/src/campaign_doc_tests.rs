//! Tests the examples of distributed fuzzing in docs/campaigns.md. Those for GNU parallel and Slurm run
//! locally, and must give the same totals as one run over the same seeds. Those for Kubernetes and GitHub
//! Actions are only validated.

use crate::subprocess::{TaskResult, cargo, command, output, run, run_timed_step};
use crate::system_packages::{self, may_install};
use crate::{repo_files, setup};
use std::env;
use std::fs;
use std::path::{Path, PathBuf};

const DOCUMENT: &str = "docs/campaigns.md";

/// Text replacements that reduce the examples' seeds and shards to about half a minute of work.
const SIZE_REDUCTIONS: [(&str, &str); 4] = [
    ("0..1000000", "0..2000"),
    ("64", "6"),
    ("--finds-ok", "--finds-ok --save-every 1s"),
    ("--workdir wavetank", "--workdir \"$PWD/remote\""),
];

/// Programs that run shards, with their packages on Debian.
const JOB_RUNNERS: [(&str, &str); 4] =
    [("parallel", "parallel"), ("rsync", "rsync"), ("sshd", "openssh-server"), ("sbatch", "slurm-wlm")];

/// The version of kubernetes-validate, which bundles the schemas of the Kubernetes release of the same
/// number.
const KUBERNETES_VALIDATE: &str = "1.37.0";

/// The heading above an example in the docs, and the function that tests it.
type CampaignDocExample = (&'static str, fn(&str) -> TaskResult);

/// Tests every example, and returns how many passed and how many failed.
pub fn test() -> TaskResult<(u64, u64)> {
    let examples: [CampaignDocExample; 4] = [
        ("GNU parallel", |example| run_campaign("parallel", example)),
        ("Slurm", |example| run_campaign("slurm", example)),
        ("Kubernetes", validate_manifest),
        ("GitHub Actions", lint_workflow),
    ];
    let text = repo_files::read(DOCUMENT)?;
    let (mut passed, mut failed) = (0, 0);
    for (heading, look) in examples {
        let came = code_block_under(&text, heading).and_then(|example| look(&example));
        match came {
            Ok(()) => passed += 1,
            Err(_) => failed += 1,
        }
        println!("xtask: {heading}: {}", came.err().unwrap_or_else(|| "as it should be.".into()));
    }
    Ok((passed, failed))
}

/// Returns the first code block below a Markdown heading.
fn code_block_under(text: &str, heading: &str) -> TaskResult<String> {
    let below = text.split_once(&format!("\n## {heading}\n")).map(|(_, below)| below);
    let block = below.and_then(|below| below.split_once("\n```")?.1.split_once('\n')?.1.split_once("\n```"));
    let missing = || format!("{DOCUMENT} has no example below `{heading}`.");
    block.map(|(block, _)| format!("{block}\n")).ok_or_else(missing)
}

/// Creates an empty working folder for an example.
fn create_work_folder(name: &str) -> TaskResult<PathBuf> {
    let folder = repo_files::target_dir().join("xtask").join("engines").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).map_err(|why| format!("{} cannot be made: {why}.", folder.display()))?;
    Ok(folder)
}

/// Runs a scaled-down example under the named script, which interrupts and resumes it.
fn run_campaign(name: &str, example: &str) -> TaskResult {
    let there = |program: &str| {
        setup::on_path(Path::new(program)).is_some() || Path::new("/usr/sbin").join(program).exists()
    };
    let missing: Vec<&str> =
        JOB_RUNNERS.iter().filter(|(program, _)| !there(program)).map(|(_, package)| *package).collect();
    if !missing.is_empty() && !may_install() {
        return Err(format!("install {} and try again.", missing.join(", ")));
    }
    if !missing.is_empty() {
        let what = format!("installing {} from the distribution", missing.join(", "));
        run_timed_step(&what, "1 minute", || system_packages::install(&missing))?;
    }
    run(cargo().args(["build", "--release", "--features", "cli", "--bin", "wavetank"]))?;
    let folder = create_work_folder(name)?;
    let small =
        SIZE_REDUCTIONS.iter().fold(example.to_owned(), |text, (large, small)| text.replace(large, small));
    repo_files::write(&folder.join("example.sh"), &small)?;
    let programs = repo_files::target_dir().join("release");
    let usual = env::var_os("PATH").unwrap_or_default();
    let path =
        env::join_paths([programs.clone()].into_iter().chain(env::split_paths(&usual))).unwrap_or(usual);
    let script = repo_files::root().join("tests").join("engines").join(format!("{name}.sh"));
    run(command("sh").arg(script).current_dir(&folder).env("PATH", path))?;
    let wavetank = |arguments: &str| {
        let mut wavetank = command(programs.join("wavetank"));
        output(wavetank.args(arguments.split(' ')).current_dir(&folder)).as_deref().and_then(extract_totals)
    };
    let merged =
        wavetank("merge campaign --json").ok_or("the shards can't be added up, or some are missing.")?;
    let alone = wavetank("fuzz --seeds 0..2000 --plan all --json").ok_or("fuzz failed.")?;
    if merged == alone { Ok(()) } else { Err(format!("the shards come to {merged}, one run to {alone}.")) }
}

/// Extracts the totals from a line of JSON that `wavetank fuzz` or `wavetank merge` printed.
fn extract_totals(line: &str) -> Option<String> {
    let (_, sums) = line.split_once("\"runs\":")?;
    Some(sums.split_once('}')?.0.to_owned())
}

/// Validates a Kubernetes manifest against its schema.
fn validate_manifest(example: &str) -> TaskResult {
    let file = create_work_folder("kubernetes")?.join("job.yaml");
    repo_files::write(&file, example)?;
    let program = setup::from_pypi("kubernetes-validate", KUBERNETES_VALIDATE)?;
    run(command(program).arg("--strict").arg(file))
}

/// Checks a GitHub workflow with actionlint.
fn lint_workflow(example: &str) -> TaskResult {
    let file = create_work_folder("github")?.join("campaign.yml");
    repo_files::write(&file, example)?;
    if setup::on_path(Path::new("actionlint")).is_some() {
        return run(command("actionlint").arg(file));
    }
    let tool = setup::ensure_conda_packages(&["actionlint=1.7"])?;
    run(command(tool.join("bin").join("actionlint")).arg(file))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_example_is_found_and_made_smaller() {
        let text = repo_files::read(DOCUMENT).unwrap();
        let examples = ["GNU parallel", "Slurm"].map(|heading| code_block_under(&text, heading).unwrap());
        for (large, _) in SIZE_REDUCTIONS {
            assert!(examples.iter().any(|example| example.contains(large)), "{large}");
        }
        assert!(code_block_under(&text, "Kubernetes").unwrap().starts_with("apiVersion: "));
        assert!(
            code_block_under(&text, "GitHub Actions").unwrap().ends_with("run: wavetank merge campaign\n")
        );
        assert!(code_block_under(&text, "Nomad").is_err());
    }

    #[test]
    fn sums_are_those_of_runs_and_not_of_finds() {
        let fuzz = r#"{"paper":false,"runs":3,"simulatedUs":7,"counts":{"crashes":2},"hits":0}"#;
        let merge = r#"{"missing":[],"runs":3,"simulatedUs":7,"counts":{"crashes":2},"finds":[{"runs":1}]}"#;
        assert_eq!(extract_totals(fuzz).as_deref(), Some(r#"3,"simulatedUs":7,"counts":{"crashes":2"#));
        assert_eq!(extract_totals(fuzz), extract_totals(merge));
    }
}
