//! The visible way to the command palette, which needs no keyboard.

use crate::i18n::say;
use crate::ui::state::hooks::use_page;
use crate::ui::state::page_state::{DialogKind, PageStateChange};
use crate::ui::widgets::button::page_button;
use yew::prelude::*;

/// A button that looks like the input that it opens.
#[component]
pub fn SearchField() -> Html {
    page_button(&use_page(), "search-course", say!("palette"), "search-field", |page| {
        page.dispatch(PageStateChange::Open(DialogKind::Palette))
    })
}
