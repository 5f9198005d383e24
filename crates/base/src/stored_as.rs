//! Ties a type to its stored form.

/// Serialises the first type as the second, with their `From` and `TryFrom`. Unlike serde's attributes, this stands
/// beside the stored form, so that the model doesn't import it.
#[macro_export]
macro_rules! stored_as {
    ($model:ty, $stored:ty) => {
        impl serde::Serialize for $model {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                <$stored>::from(self.clone()).serialize(serializer)
            }
        }

        impl<'de> serde::Deserialize<'de> for $model {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                <$stored>::deserialize(deserializer)?.try_into().map_err(serde::de::Error::custom)
            }
        }
    };
}
