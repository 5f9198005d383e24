//! The page's long jobs as a module of their own, for its worker (`static/worker.js`). So no visitor waits for
//! their code.

fn main() {
    wavetank::ui::start_worker();
}
