//! Names the folders that `include_dir!` compiles in. Without this, Cargo wouldn't notice a new file in them.

fn main() {
    println!("cargo::rerun-if-changed=../../static/lessons/en");
    println!("cargo::rerun-if-changed=../../static/earlier-lessons/en");
    println!("cargo::rerun-if-changed=../../static/figures");
    println!("cargo::rerun-if-changed=../../static/broken");
    println!("cargo::rerun-if-changed=../guest/kits/go");
}
