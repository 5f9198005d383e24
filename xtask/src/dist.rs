//! `cargo xtask dist`: the optimised page as a folder of files, split into parts (tools/wasm-split/README.md).

use crate::catalogue::{self, ENGLISH};
use crate::options::Options;
use crate::run::{Outcome, cargo, command, output, run, step};
use crate::setup::{self, Tools, WASM};
use crate::site::{PageModule, Site, copy};
use crate::{browser, project};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// What the linker leaves for the cut: where code and data point at data, and names that tell copies of one function apart.
/// Function pointers start at a number that code rarely has for another reason, since the splitter must take each for a pointer.
const RECORDS: &str =
    "-Clink-args=--emit-relocs -Clink-args=--table-base=23001 -Cstrip=none -Csymbol-mangling-version=v0";

/// The data begins after the stack. This size puts it beyond 0x110000, where `char` ends: much code has that number, and the
/// splitter would take it for the address of whatever lies there.
const STACK: &str = "-Clink-args=-zstack-size=1118208";

/// LLVM inlines a function that has one caller almost whatever its size, which would bring rare branches into the first load. With all
/// other costs 50 times as high, that fixed bonus covers only small functions.
const INLINING: &str = "-Cllvm-args=-inline-instr-cost=250 -Cllvm-args=-inline-call-penalty=1250 -Cllvm-args=-inline-threshold=250";

/// The parts after the first, in order, as `wasm-split` names them.
const LATER: [&str; 4] = ["late", "details", "tools", "measure"];

/// Builds dist/ and prints what is in it, with the bytes that go over the wire.
pub fn dist(options: &Options) -> Outcome {
    let tools = setup::site()?;
    build(&tools, options.value("--public-url"))?;
    print_sizes()
}

/// `cargo xtask weigh`: the sizes of the files in dist/.
pub fn print_sizes() -> Outcome {
    if !project::root().join("dist").is_dir() {
        return Err("there is no page in dist/ to weigh: `cargo xtask dist` builds it.".into());
    }
    setup::node()?;
    run(command("node").args(["tests/page/sizes.mjs", "dist"]))
}

/// Builds the optimised page into dist/. Without `public_url`, all paths are relative, so that the folder works anywhere.
pub fn build(tools: &Tools, public_url: Option<&str>) -> Outcome {
    step("building the optimised page into dist/", "7 minutes", || {
        let work = Work::new(tools, public_url)?;
        work.module()?;
        let whole = work.site("whole", &WHOLE)?;
        let pieces = match browser::chrome() {
            Ok(chrome) => work.parts(&whole, &chrome)?,
            Err(sentence) => {
                println!("xtask: the page ships whole, since its profile needs a browser: {sentence}");
                WHOLE
            }
        };
        work.site("site", &pieces)?.publish(&project::root().join("dist"))
    })
}

/// Builds the optimised page in one piece, for a look at it on this machine. The folder that it is in.
pub fn whole(tools: &Tools) -> Outcome<PathBuf> {
    let work = Work::new(tools, None)?;
    work.module()?;
    Ok(work.site("whole", &WHOLE)?.folder().to_path_buf())
}

/// The modules of a page, by the names of their files in [`Work`].
struct Pieces {
    first: &'static str,
    later: &'static [&'static str],
    glue: &'static str,
}

const WHOLE: Pieces = Pieces { first: "whole", later: &[], glue: "bound/glue.js" };

/// Everything on the way is in target/page/.
struct Work<'a> {
    tools: &'a Tools,
    public_url: Option<&'a str>,
    folder: PathBuf,
    esbuild: PathBuf,
}

impl<'a> Work<'a> {
    fn new(tools: &'a Tools, public_url: Option<&'a str>) -> Outcome<Work<'a>> {
        let folder = project::target().join("page");
        fs::create_dir_all(&folder)
            .map_err(|error| format!("{} cannot be made: {error}.", folder.display()))?;
        Ok(Work { tools, public_url, folder, esbuild: tools.find("esbuild")? })
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.join(name)
    }

    /// The whole module, with names and without, and what binds it to JavaScript.
    fn module(&self) -> Outcome {
        let mut build = cargo();
        build.args([
            "build",
            "--quiet",
            "--profile",
            "page",
            "--features",
            "external-catalog",
            "--bin",
            "page",
        ]);
        build.args(setup::FOR_WASM);
        run(setup::nameless(&mut build, &format!("{RECORDS} {STACK} {INLINING}")))?;
        let linked = project::target().join(WASM).join("page").join("page.wasm");
        copy(&linked, &self.path("linked.wasm"))?;
        let mut bind = command(self.tools.find("wasm-bindgen")?);
        bind.args(["--target", "web", "--no-typescript", "--out-name", "glue", "--out-dir"]);
        run(bind.arg(self.path("bound")).arg(&linked))?;
        // The linker's records are of no use to anybody from here on: they stand in linked.wasm.
        self.cut(&["plain", "bound/glue_bg.wasm", "plain.wasm"])?;
        // The far end of the stack lies at the lowest addresses (`--stack-first`), and nothing else does.
        let mut optimise = command(self.tools.find("wasm-opt")?);
        // A function goes into a part as a whole, with all that was inlined into it.
        optimise
            .args(["-g", "-Oz", "--low-memory-unused", "--one-caller-inline-max-function-size=40"])
            .arg("--reorder-functions-by-name")
            .env("PATH", self.tools.path());
        run(optimise.arg(self.path("plain.wasm")).arg("-o").arg(self.path("whole.named.wasm")))?;
        self.cut(&["bare", "whole.named.wasm", "whole.wasm"])?;
        setup::scripts()?;
        self.judge()
    }

    /// The module of the sandbox. A learner waits for its tests and not for its bytes, so it is built for speed, from the same
    /// crates as the npm package.
    fn judge(&self) -> Outcome {
        let mut build = cargo();
        build
            .args(["build", "--quiet", "--release", "--features", "judge", "--bin", "judge"])
            .args(setup::FOR_WASM);
        run(setup::nameless(&mut build, ""))?;
        let mut bind = command(self.tools.find("wasm-bindgen")?);
        bind.args(["--target", "no-modules", "--no-typescript", "--remove-name-section", "--out-dir"])
            .arg(self.path("bound"));
        run(bind.arg(project::target().join(WASM).join("release").join("judge.wasm")))?;
        copy(&self.path("bound/judge_bg.wasm"), &self.path("judge_bg.wasm"))?;
        let script = self.minified(&project::read(self.path("bound/judge.js"))?, "js")?;
        project::write(&self.path("judge.js"), &String::from_utf8_lossy(&script))
    }

    /// Our own tool, on files in the folder.
    fn cut(&self, words: &[&str]) -> Outcome {
        let mut cut = cargo();
        cut.args(["run", "--quiet", "--package", "wasm-split", "--", words[0]]);
        cut.args(words[1..].iter().map(|name| self.path(name)));
        run(&mut cut)
    }

    /// Runs the page to see what it needs when it is left alone, and cuts it accordingly.
    fn parts(&self, whole: &Site, chrome: &Path) -> Outcome<Pieces> {
        setup::node_modules("tests/page")?;
        self.cut(&["instrument", "whole.named.wasm", "told.wasm"])?;
        let mut profile = command("node");
        profile.arg("tests/page/profile.mjs").arg(whole.folder()).env("CHROME", chrome);
        run(profile.arg(self.path("told.wasm")).arg(self.path("profile.txt")))?;
        self.cut(&["parts", "whole.named.wasm", "linked.wasm", "profile.txt", "bound/glue.js", ""])?;
        Ok(Pieces { first: "first", later: &LATER, glue: "glue.js" })
    }

    /// Puts the module of a part into the site, and the words that it can name. The names of both files.
    fn put_part(&self, site: &Site, part: &str, messages: &mut Vec<String>) -> Outcome<[String; 2]> {
        let words = match part == WHOLE.first {
            true => std::mem::take(messages).concat(),
            false => catalogue::take_named(messages, &read(&self.path(&format!("{part}.memory")))?),
        };
        // One space indents as well as four.
        let words = words.replace("\n    ", "\n ").replace("\n   *", "\n *");
        let (module_stem, words_stem) = if LATER.contains(&part) { (part, part) } else { ("page", "words") };
        Ok([
            site.put(&format!("{module_stem}.wasm"), &read(&self.path(&format!("{part}.wasm")))?)?,
            site.put(&format!("{words_stem}.ftl"), words.as_bytes())?,
        ])
    }

    /// A folder with the page, of these modules.
    fn site(&self, name: &str, pieces: &Pieces) -> Outcome<Site> {
        let site = Site::new(self.path(name))?;
        let mut messages = catalogue::language(ENGLISH)?;
        let [first, words] = self.put_part(&site, pieces.first, &mut messages)?;
        let put_later = |part| self.put_part(&site, part, &mut messages);
        let later = pieces.later.iter().copied().map(put_later).collect::<Outcome<Vec<_>>>()?;
        let at = self.public_url.unwrap_or("./");
        let at = if at.ends_with('/') { at.to_string() } else { format!("{at}/") };
        // Each other language is one file, fetched by those who choose it.
        let mut languages = String::new();
        for code in catalogue::languages()?.iter().filter(|code| *code != ENGLISH) {
            let text = catalogue::language(code)?.concat();
            let file = site.put(&format!("language-{code}.ftl"), text.as_bytes())?;
            languages += &format!("<meta name=\"words-{code}\" content=\"{at}{file}\">");
        }
        site.assemble(&at, &self.folder, &|text, kind| self.minified(text, kind), |[late, tools]| {
            let files = [
                ("PARTS", format!("{later:?}")),
                ("STYLES", format!("{:?}", [late, String::new(), tools])),
                ("WORDS", format!("{words:?}")),
            ];
            let script = site.put("page.js", &self.loader(&self.path(pieces.glue), &files)?)?;
            let head = format!(
                "<link rel=\"preload\" href=\"{at}{first}\" as=\"fetch\" type=\"application/wasm\" crossorigin>\n\
                 <link rel=\"preload\" href=\"{at}{words}\" as=\"fetch\" crossorigin>\n\
                 <link rel=\"modulepreload\" href=\"{at}{script}\">{languages}",
            );
            Ok(PageModule { script, wasm: first, head })
        })?;
        site.put_as("offline.js", &self.minified(&offline(&site)?, "js")?)?;
        Ok(site)
    }

    /// wasm-bindgen's glue and the loader of the parts, as one script that knows the names of its files.
    fn loader(&self, glue: &Path, files: &[(&str, String)]) -> Outcome<Vec<u8>> {
        let source = self.path("loader");
        fs::create_dir_all(&source)
            .map_err(|error| format!("{} cannot be made: {error}.", source.display()))?;
        let glue = fs::read_to_string(glue).map_err(|error| format!("the glue cannot be read: {error}."))?;
        // What wasm-bindgen's own start is made of: ours goes between the two.
        let offered = "\nexport { __wbg_get_imports as imports, __wbg_finalize_init as begin };\n";
        if ["function __wbg_get_imports(", "function __wbg_finalize_init("]
            .iter()
            .any(|name| !glue.contains(name))
        {
            return Err("wasm-bindgen's glue has changed: static/late.js has to follow.".into());
        }
        project::write(&source.join("glue.js"), &(glue + offered))?;
        project::write(&source.join("late.js"), &project::read("static/late.js")?)?;
        let mut bundle = command(&self.esbuild);
        bundle.arg(source.join("late.js")).args([
            "--bundle",
            "--minify",
            "--format=esm",
            "--log-level=warning",
        ]);
        bundle.args(files.iter().map(|(name, value)| format!("--define:{name}={value}")));
        printed(&mut bundle)
    }

    fn minified(&self, text: &str, kind: &str) -> Outcome<Vec<u8>> {
        let source = self.path(&format!("minify.{kind}"));
        project::write(&source, text)?;
        printed(command(&self.esbuild).args(["--minify", "--log-level=warning"]).arg(source))
    }
}

fn read(path: &Path) -> Outcome<Vec<u8>> {
    fs::read(path).map_err(|error| format!("{} cannot be read: {error}.", path.display()))
}

/// The service worker, which keeps the site's files. A browser renews them when this script changes, so it has their digest.
fn offline(site: &Site) -> Outcome<String> {
    let digest = site.digest()?;
    let mut files = site.paths();
    files.retain(|path| path != "index.html");
    Ok(format!(
        "const FILES = {files:?};\nself.siteDigest = \"{digest:016x}\";\n{}",
        project::read("static/offline.js")?
    ))
}

/// What a program prints, or that it failed.
fn printed(command: &mut Command) -> Outcome<Vec<u8>> {
    let text = output(command).ok_or_else(|| format!("`{}` failed.", crate::run::line(command)))?;
    Ok(text.into_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_file_changes_the_name_of_its_folder_and_the_service_worker() {
        let folder = std::env::temp_dir().join(format!("wavetank-dist-{}", std::process::id()));
        let build = |judge: &str, lesson: &str| {
            let site = Site::new(folder.join("site")).unwrap();
            project::write(&folder.join("judge.js"), judge).unwrap();
            site.put_as("votes.md", lesson.as_bytes()).unwrap();
            (site.put_folder("write", &[folder.join("judge.js")]).unwrap(), offline(&site).unwrap())
        };
        let first = build("a", "a");
        assert!(first.1.starts_with(&format!(r#"const FILES = ["votes.md", "{}/judge.js"];"#, first.0)));
        assert_eq!(build("a", "a"), first);
        assert_ne!(build("b", "a").0, first.0);
        assert_ne!(build("a", "b").1, first.1);
        fs::remove_dir_all(folder).unwrap();
    }
}
