//! Tests the marks on servers and mistakes that a model wrote without having seen the tracer (`unseen/`).

mod slow {
    use crate::solution_patches::{read, write_server};
    use crate::{LIMIT, is_long, process, sample, stage};
    use std::collections::BTreeSet;
    use wavetank_guest::{GuestTestSuite, JAVASCRIPT, MarkedLine, PYTHON, StepLines};

    /// The result of one mistake: whether a marked line is faulty, and the share of the file that is marked.
    type Marked = (bool, f64);

    /// Returns the lines of the innermost function around a line, judging by their indentation.
    fn find_function(lines: &[&str], inside: usize, depth: usize) -> BTreeSet<usize> {
        let indent = |line: &str| line.len() - line.trim_start().len();
        let is_header = |line: &str| {
            let line = line.trim();
            let is_block = ["if ", "for ", "while ", "} ", "else", "try", "switch "]
                .iter()
                .any(|it| line.starts_with(it));
            line.starts_with("def ") || !is_block && (line.ends_with(") {") || line.ends_with("=> {"))
        };
        let header = (0..inside).rfind(|at| indent(lines[*at]) < depth && is_header(lines[*at])).unwrap();
        let is_inside = |at: &usize| lines[*at].is_empty() || indent(lines[*at]) > indent(lines[header]);
        (header + 1..lines.len()).take_while(is_inside).map(|at| at + 1).collect()
    }

    /// Returns the numbers of the new lines of a hunk, or for an omission those of its function.
    fn find_faulty_lines(
        base: &str,
        code: &str,
        (old, new): &(String, String),
        is_omitted: bool,
    ) -> BTreeSet<usize> {
        let before = base[..=base.find(&format!("\n{old}")).unwrap()].lines().count();
        let differs = |one: &str, other: &str| !other.lines().any(|line| line == one);
        if is_omitted {
            let (kept, deleted) = old.lines().enumerate().find(|(_, line)| differs(line, new)).unwrap();
            let depth = deleted.len() - deleted.trim_start().len();
            return find_function(&Vec::from_iter(code.lines()), before + kept, depth);
        }
        let is_reordered = !new.lines().any(|line| differs(line, old));
        (before + 1..)
            .zip(new.lines())
            .filter(|(_, line)| is_reordered || differs(line, old))
            .map(|it| it.0)
            .collect()
    }

    /// Fails unless the text of a line could do what its note says.
    fn assert_plausible(mark: &MarkedLine, text: &str) {
        let is_code =
            !text.is_empty() && !text.starts_with("# ") && !text.starts_with(['/', '*']) && text != "}";
        let calls = [
            ("sends to", "send"),
            ("replies to", "reply"),
            ("the timer", "imer"),
            ("saves", "save"),
            ("applies", "apply"),
        ];
        let can_call = calls.iter().all(|(note, call)| !mark.note.contains(note) || text.contains(call));
        let changes = [
            " = ", "+=", "-=", "++", "del ", ".add(", ".set(", ".assign(", ".push(", ".append(", ".extend(",
            ".splice(", ".clear(",
        ];
        let can_change = !mark.note.contains(['=', '→']) || changes.iter().any(|it| text.contains(it));
        assert!(is_code && can_call && can_change, "{mark:?}: {text}");
    }

    fn test_mistakes(kit: [(&str, &str); 2], base: &str, mistakes: &str) -> Vec<Marked> {
        let test = |mistake: &crate::solution_patches::SolutionPatch| {
            let code = mistake.apply_to(base);
            let start = process(&write_server(kit, &mistake.name, &code));
            let (suite, one) =
                (GuestTestSuite::new(&start, LIMIT, 1).stopping_early(), mistake.stage.unwrap());
            let early = if is_long() { None } else { sample(&suite, one, 0, 0).failure };
            let failure = early.or_else(|| stage(&suite, one, 0).failure).expect(&mistake.name);

            let mut marked = BTreeSet::new();
            for step in &failure.steps {
                let StepLines::Ran(marks, _) = &step.lines else { panic!("{}: {step:?}", mistake.name) };
                for mark in marks {
                    assert_plausible(mark, code.lines().nth(mark.line as usize - 1).unwrap().trim());
                    marked.insert(mark.line as usize);
                }
            }
            let faulty = find_faulty_lines(base, &code, &mistake.hunks[0], mistake.checks == ["omitted"]);
            let is_found = !marked.is_disjoint(&faulty);
            let fact = failure.line_fact.map(|fact| fact.text).unwrap_or_default();
            println!(
                "{}: {is_found}, {faulty:?}; {} marks; {}: {fact}",
                mistake.name,
                marked.len(),
                failure.verdict.check
            );
            (is_found, marked.len() as f64 / code.lines().count() as f64)
        };
        read(mistakes).iter().step_by(if is_long() { 1 } else { 10 }).map(test).collect()
    }

    #[test]
    #[ignore = "slow"]
    fn nine_in_ten_mistakes_are_marked_and_most_of_the_file_is_not() {
        let mut all = test_mistakes(
            PYTHON,
            include_str!("unseen/server.py"),
            include_str!("unseen/mistakes-python.txt"),
        );
        all.extend(test_mistakes(
            JAVASCRIPT,
            include_str!("unseen/server.mjs"),
            include_str!("unseen/mistakes-javascript.txt"),
        ));

        let found = all.iter().filter(|(is_found, _)| *is_found).count();
        all.sort_by(|one, other| one.1.total_cmp(&other.1));
        let median = all[all.len() / 2].1;
        println!(
            "{found} of {} are marked; the median verdict marks {:.0}% of its file",
            all.len(),
            100.0 * median
        );
        assert!(10 * found >= 9 * all.len() && median <= 1.0 / 3.0);
    }
}
