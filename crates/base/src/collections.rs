//! Order among few things. The standard library sorts any number of them fast, with three kilobytes of code
//! for each type of thing; here one sort puts places in order, and the things follow. Its maps and sets cost as
//! much for each type of key; those here are for few keys, or for keys that come in order.

pub use map::{Map, Set};

use std::cmp::Ordering;

mod map;

/// Sorts things; those that compare equal stay as they were.
#[doc(hidden)]
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let exchanges = exchanges(items.len(), &|one, other| compare(&items[one], &items[other]));
    for (place, other) in exchanges.into_iter().enumerate() {
        items.swap(place, other);
    }
}

/// Sorts things by their keys; those of equal keys stay as they were.
#[doc(hidden)]
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    sort_by(items, |one, other| key(one).cmp(&key(other)));
}

/// Sorts things.
#[doc(hidden)]
pub fn sort<T: Ord>(items: &mut [T]) {
    sort_by(items, T::cmp);
}

/// A map or set of the standard library with these items. Its `collect` sorts them first, with code of its own for each type.
#[doc(hidden)]
pub fn gathered<C: Default + Extend<T>, T>(items: impl IntoIterator<Item = T>) -> C {
    let mut collection = C::default();
    collection.extend(items);
    collection
}

/// With which other place each place changes its thing, one after the other, so that all are in order.
fn exchanges(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut from: Vec<usize> = (0..count).collect();
    from.sort_by(|one, other| compare(*one, *other));
    for place in 0..count {
        // What stood at an earlier place has been exchanged away from there.
        let mut now = from[place];
        while now < place {
            now = from[now];
        }
        from[place] = now;
    }
    from
}

/// Things in the order of their keys; those of equal keys stay as they were.
#[doc(hidden)]
pub fn by_key<T, K: Ord>(items: impl IntoIterator<Item = T>, key: impl Fn(&T) -> K) -> Vec<T> {
    let mut sorted: Vec<T> = Vec::new();
    for item in items {
        let own = key(&item);
        sorted.insert(sorted.partition_point(|other| key(other) <= own), item);
    }
    sorted
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn things_of_equal_keys_stay_as_they_were() {
        let items = [(2, 'a'), (1, 'b'), (2, 'c'), (1, 'd'), (0, 'e')];
        let mut expected = items;
        expected.sort_by_key(|&(key, _)| key);
        assert_eq!(by_key(items, |&(key, _)| key), expected);
        assert_eq!(by_key([(); 0], |()| 0), []);
    }

    proptest! {
        #[test]
        fn any_things_come_into_the_order_that_a_stable_sort_gives(mut items: Vec<(u8, u32)>) {
            let mut expected = items.clone();
            expected.sort_by_key(|&(key, _)| key);
            sort_by_key(&mut items, |&(key, _)| key);
            prop_assert_eq!(&items, &expected);
            expected.sort();
            sort(&mut items);
            prop_assert_eq!(items, expected);
        }
    }
}
