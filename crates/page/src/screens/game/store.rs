//! Keeps the open game in step with the student's stored progress, which files and other tabs change too.

use super::state::{Game, Input, Origin};
use crate::screens::learn::state::lesson_progress_store;
use crate::state::page_handle::PageHandle;
use crate::state::setup::screen_route::ScreenRoute;
use std::cell::RefCell;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_game::{Card, GameProgress};

/// Comes before a round's number in its address.
pub const ROUND_PREFIX: &str = "round-";

/// Returns `None` if the stored game cannot be read.
fn read_progress(page: &PageHandle) -> Option<GameProgress> {
    lesson_progress_store::get(page).read().saved().game().ok().map(Option::unwrap_or_default)
}

/// Opens the attack or the round in the address, or else the student's own game.
pub fn open(page: &PageHandle) -> Game {
    if let ScreenRoute::Game(Some(text)) = &page.latest().screen {
        let linked = text
            .strip_prefix(ROUND_PREFIX)
            .map_or_else(|| Game::open_shared(text), |it| open_round(page, it));
        match linked {
            Ok(game) => return game,
            Err(why) => page.warn(say!("game-bad-link", why)),
        }
    }
    let progress = read_progress(page).unwrap_or_else(|| {
        page.warn(say!("game-unread"));
        GameProgress::default()
    });
    Game::resume(progress, Origin::Own)
}

/// A linked round is only kept in the tab, so that it survives a reload but leaves the student's own game alone.
fn name_round(round: usize) -> String {
    format!("game.{ROUND_PREFIX}{round}")
}

fn open_round(page: &PageHandle, number: &str) -> Result<Game, LocalizedText> {
    let round = number.parse().unwrap_or(0);
    let start =
        GameProgress::at_round(round).ok_or_else(|| say!("game-no-round", rounds = Card::ALL.len()))?;
    let kept =
        page.platform().tab_storage.get(&name_round(round)).and_then(|it| GameProgress::parse(&it).ok());
    Ok(Game::resume(kept.unwrap_or(start), Origin::Round(round)))
}

/// Takes over progress that was stored elsewhere.
pub fn follow_storage(page: &PageHandle, game: &mut Game) {
    let Some(stored) = read_progress(page).filter(|it| game.origin == Origin::Own && *it != game.progress())
    else {
        return;
    };
    // Moves after a win are not replayed, so a stored game may differ only in those.
    let resumed = Game::resume(stored, Origin::Own);
    if resumed.progress() != game.progress() {
        *game = resumed;
    }
}

/// Stores the student's own game.
fn save(page: &PageHandle, progress: GameProgress) {
    let has_failed = lesson_progress_store::get(page).update(|store| {
        let was_saved = store.is_saved();
        !store.edit(move |saved| saved.set_game(&progress)) && was_saved
    });
    if has_failed {
        page.warn(say!("learn-record-not-kept"));
    }
}

/// Applies an input. Where a friend's attack is answered, the student's own game follows.
pub fn handle(page: &PageHandle, game: &RefCell<Game>, input: Input) {
    let before = game.borrow().progress();
    game.borrow_mut().handle(input);
    let after = game.borrow().progress();
    if after == before {
        return;
    }
    let origin = game.borrow().origin;
    match origin {
        Origin::Own => save(page, after),
        Origin::Friend => page.show(ScreenRoute::Game(None)),
        Origin::Round(round) => _ = page.platform().tab_storage.set(&name_round(round), &after.to_string()),
    }
}
