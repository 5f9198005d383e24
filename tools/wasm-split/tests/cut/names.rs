//! Names that module and glue share get shorter in both alike.

use std::collections::BTreeSet;
use wasm_split::module::Module;
use wasm_split::names::{bare, short, shortened, unhashed};

fn module() -> Module {
    let text = "(module
        (import \"./glue_bg.js\" \"__wbg_now_1\" (func))
        (import \"./glue_bg.js\" \"__wbindgen_cast_2\" (func))
        (import \"./own.js\" \"__wbg_now_1\" (func))
        (import \"./glue_bg.js\" \"plain\" (func))
        (import \"./glue_bg.js\" \"__wbg_a b\" (func))
        (table (export \"__wbindgen_export_0\") 1 funcref)
        (func (export \"wasm_bindgen__closure_3\"))
        (func (export \"main\")))";
    Module::read(&wat::parse_str(text).expect("text")).expect("a module")
}

const GLUE: &str = r#"const imports = { "./glue_bg.js": {
  __wbg_now_1: () => wasm.wasm_bindgen__closure_3(), "__wbindgen_cast_2": x => x, plain: main, "__wbg_a b": 0,
  __wbg_now_10: 1, a__wbg_now_1: `${wasm.__wbindgen_export_0}__wbg_now_1` }, "./own.js": own };"#;

#[test]
fn names_that_the_module_and_its_glue_share_change_in_both() {
    let mut module = module();
    let glue = shortened(&mut module, GLUE);
    let import = |place: usize| (module.imports[place].module.as_str(), module.imports[place].name.as_str());
    let now = import(0).1;
    assert!(now.starts_with("w$"), "{now}");
    // What is imported from a file of the page's own has the name that it has there, which is replaced as well.
    assert_eq!([import(0).0, import(2).0], ["./w", "./own.js"]);
    assert_eq!([import(3), import(4)], [("./w", "plain"), ("./w", "__wbg_a b")]);
    let exports: Vec<&str> = module.exports.iter().map(|export| export.name.as_str()).collect();
    let [table, closure, "main"] = exports[..] else { panic!("{exports:?}") };
    let cast = import(1).1;
    assert_eq!(
        glue,
        format!(
            "const imports = {{ \"./w\": {{\n  {now}: () => wasm.{closure}(), \"{cast}\": x => x, plain: main, \
             \"__wbg_a b\": 0,\n  __wbg_now_10: 1, a__wbg_now_1: `${{wasm.{table}}}{now}` }}, \"./own.js\": own }};"
        )
    );
    let all: BTreeSet<&str> = [now, cast, table, closure].into();
    assert_eq!(all.len(), 4, "names stay different");
}

#[test]
fn short_names_are_all_different_and_begin_with_a_letter_where_there_are_few() {
    let names: BTreeSet<String> = (0..10_000).map(short).collect();
    assert_eq!(names.len(), 10_000);
    assert_eq!([0, 61, 62, 63, 3906].map(short), ["a", "9", "aa", "ab", "aaa"]);
}

#[test]
fn names_of_functions_lose_what_tells_copies_apart() {
    for (name, bare_name) in [
        (
            "<alloc[0123456789abcdef]::vec::Vec<T> as core[0123456789abcdef]::clone::Clone>::clone",
            "alloc::vec::Vec as core::clone::Clone>::clone",
        ),
        ("a::b::<fn(u8) -> u16>::c", "a::b::::c"),
        ("<[u8] as A>::b", "[u8] as A>::b"),
        ("", ""),
    ] {
        assert_eq!(bare(name), bare_name, "{name}");
    }
    for (name, plain) in [
        ("yew[0123456789abcdef]::html", "yew::html"),
        ("<[u8; 12345678] as A>::b", "<[u8; 12345678] as A>::b"),
        ("[", "["),
        ("a[12345678", "a[12345678"),
    ] {
        assert_eq!(unhashed(name), plain, "{name}");
    }
}
