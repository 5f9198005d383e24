//! Links to the page's own screens.

use yew::prelude::*;

/// Returns a link's handler, which calls `open` instead of loading the page again. A click that asks for another tab or
/// window is left to the browser.
pub fn follow_in_page(open: impl Fn() + 'static) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        if event.button() == 0
            && !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key())
        {
            event.prevent_default();
            open();
        }
    })
}
