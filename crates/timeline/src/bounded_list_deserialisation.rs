//! Deserialises lists with a length limit, so that an oversized file fails before it fills the memory.

use serde::de::{Deserialize, Deserializer, Error, SeqAccess, Visitor};
use std::fmt;
use std::marker::PhantomData;
use wavetank_base::i18n::{LocalizedText, say};

/// An element of a list whose size is limited.
pub(super) trait BoundedListItem: Sized {
    /// Returns an error message if `list` exceeds the limit.
    fn too_many(list: &[Self]) -> Option<LocalizedText>;
}

/// Deserialises a list, and fails at the first element above the limit.
pub(super) fn bounded<'de, D, T>(deserializer: D) -> Result<Vec<T>, D::Error>
where
    D: Deserializer<'de>,
    T: Deserialize<'de> + BoundedListItem,
{
    deserializer.deserialize_seq(BoundedListVisitor(PhantomData))
}

struct BoundedListVisitor<T>(PhantomData<T>);

impl<'de, T: Deserialize<'de> + BoundedListItem> Visitor<'de> for BoundedListVisitor<T> {
    type Value = Vec<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", say!("error-expects-list"))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut seq: A) -> Result<Vec<T>, A::Error> {
        let mut list = Vec::new();
        while let Some(element) = seq.next_element()? {
            list.push(element);
            if let Some(why) = T::too_many(&list) {
                return Err(A::Error::custom(why));
            }
        }
        Ok(list)
    }
}
