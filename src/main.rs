//! Mounts the page.

fn main() {
    wavetank::ui::start_page();
}
