//! A row of the course map.

use yew::prelude::*;

#[derive(Default)]
pub struct MapEntry {
    pub title: String,
    /// The line below the title.
    pub facts: Html,
    /// The text in its circle.
    pub mark: String,
    pub class: Classes,
    /// The values of `data-do`, `data-lesson` and `data-state`.
    pub action: Option<&'static str>,
    pub lesson: Option<String>,
    pub state: Option<&'static str>,
    pub onclick: Callback<MouseEvent>,
}

impl MapEntry {
    pub fn draw(self) -> Html {
        html! {
            <li>
                <button type="button" class={classes!("course-entry", self.class)} data-do={self.action} data-lesson={self.lesson} data-state={self.state} onclick={self.onclick}>
                    <span class="course-mark">{ self.mark }</span><b>{ self.title }</b><span class="course-facts">{ self.facts }</span>
                </button>
            </li>
        }
    }
}
