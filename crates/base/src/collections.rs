//! Sorts that share one implementation for all element types.
//!
//! The standard library's sorts are compiled again for every call, which would add 26 kB to the page's download. Its budget
//! (`tests/page/loading.test.mjs`) needs that room for features.

use std::cmp::Ordering;

/// Sorts stably with a comparison function.
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let exchanges = sorting_swaps(items.len(), &|one, other| compare(&items[one], &items[other]));
    for (place, other) in exchanges.into_iter().enumerate() {
        items.swap(place, other);
    }
}

/// Sorts stably by a key.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    sort_by(items, |one, other| key(one).cmp(&key(other)));
}

/// Sorts stably in ascending order.
pub fn sort<T: Ord>(items: &mut [T]) {
    sort_by(items, T::cmp);
}

/// Collects items by inserting them one by one. `collect` into a B-tree would compile another sort for each
/// item type.
pub fn collect_by_insertion<C: Default + Extend<T>, T>(items: impl IntoIterator<Item = T>) -> C {
    let mut collection = C::default();
    collection.extend(items);
    collection
}

/// Returns the swaps that sort `count` items: position `i` is swapped with the result's element `i`, in
/// ascending order of `i`.
fn sorting_swaps(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut from: Vec<usize> = (0..count).collect();
    from.sort_by(|one, other| compare(*one, *other));
    for place in 0..count {
        // An item from an earlier position has been swapped away already, so follow it.
        let mut now = from[place];
        while now < place {
            now = from[now];
        }
        from[place] = now;
    }
    from
}

/// Collects items into a vector, sorted stably by a key.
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
