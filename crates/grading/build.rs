//! Names the folder that `include_dir!` compiles in. Without this, Cargo wouldn't notice a new file in it.

fn main() {
    println!("cargo::rerun-if-changed=../../static/archived-lessons/en");
}
