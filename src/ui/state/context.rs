//! Hooks that give components the application's state, and re-render them when it changes.

use super::page::Page;
use crate::ui::state::store::{Signal, StoreRef, Subscriber};
use crate::ui::state::tank::Tank;
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the run store of the open screen. Panics outside the root component.
#[hook]
pub fn use_tank() -> Tank {
    use_context::<Tank>().expect("components live inside the page, which provides its tank")
}

/// Returns the page, with its current state. Panics outside the root component.
#[hook]
pub fn use_page() -> Page {
    use_context::<Page>().expect("components live inside the page, which provides its state")
}

/// Renders the component again after each notification.
#[hook]
pub fn use_signal(signal: &Signal) {
    let update = use_force_update();
    let subscriber: Subscriber = Rc::new(move || update.force_update());
    signal.subscribe(&subscriber);
    *use_mut_ref(|| None).borrow_mut() = Some(subscriber);
}

/// Renders the component again after each update of the store.
#[hook]
pub fn use_store<T: 'static>(store: StoreRef<T>) -> StoreRef<T> {
    use_signal(&store.changed);
    store
}

/// Computes a value from the run store, and re-renders the component when that value changes. It is checked
/// at most once per frame.
#[hook]
pub fn use_view<T: PartialEq + 'static>(compute: impl Fn(&Tank) -> T + 'static) -> Rc<T> {
    let tank = use_tank();
    use_view_of(tank, (), move |tank, ()| compute(tank))
}

/// Like [`use_view`], for a value that also depends on the page.
#[hook]
pub fn use_page_view<T: PartialEq + 'static>(compute: impl Fn(&Tank, &Page) -> T + 'static) -> Rc<T> {
    let tank = use_tank();
    let page = use_page();
    use_view_of(tank, page, compute)
}

/// Like [`use_view`], for a value that also depends on `with`.
#[hook]
pub fn use_view_of<T: PartialEq + 'static, D: 'static>(
    tank: Tank,
    with: D,
    compute: impl Fn(&Tank, &D) -> T + 'static,
) -> Rc<T> {
    let shown = use_shown(&tank);
    let now = compute(&tank, &with);
    let before = shown.borrow().value.clone().and_then(|value| value.downcast::<T>().ok());
    let value = before.filter(|before| **before == now).unwrap_or_else(|| Rc::new(now));
    let compared = Rc::clone(&value);
    *shown.borrow_mut() = Shown {
        value: Some(Rc::clone(&value) as Rc<dyn Any>),
        differs: Some(Rc::new(move |tank| compute(tank, &with) != *compared)),
    };
    value
}

type Differs = Rc<dyn Fn(&Tank) -> bool>;

/// The value that a component last rendered. Its type is erased, since one non-generic hook keeps the page
/// small.
#[derive(Default)]
struct Shown {
    value: Option<Rc<dyn Any>>,
    /// Recomputes the value, and returns whether it has changed.
    differs: Option<Differs>,
}

/// Returns a component's cached value, and re-renders the component when that becomes stale.
#[hook]
fn use_shown(tank: &Tank) -> Rc<RefCell<Shown>> {
    let update = use_force_update();
    let shown = use_mut_ref(Shown::default);
    let looked = Rc::clone(&shown);
    use_effect_with(tank.clone(), move |tank| {
        let own = tank.clone();
        let subscription = tank.subscribe(move || {
            let differs = looked.borrow().differs.clone();
            if differs.is_some_and(|differs| differs(&own)) {
                update.force_update();
            }
        });
        move || drop(subscription)
    });
    shown
}
