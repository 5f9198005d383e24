//! Checksums for verifying imported files, and a hash for comparing the payloads of log entries.

use crc::{CRC_32_ISCSI, Crc};
use serde_json::Value;

/// Returns the SHA-1 hash, with which OVSDB checks its records.
pub(super) fn sha1(data: &[u8]) -> [u8; 20] {
    sha1_smol::Sha1::from(data).digest().bytes()
}

/// A CRC-32 algorithm that can continue from a stored checksum.
pub(super) struct ResumableCrc(Crc<u32>);

/// CRC-32C, with which etcd checks its write-ahead log.
pub(super) static CASTAGNOLI: ResumableCrc = ResumableCrc(Crc::<u32>::new(&CRC_32_ISCSI));

impl ResumableCrc {
    /// Extends the checksum `before` with `data`. The checksum of no data is 0.
    pub(super) fn extend(&self, before: u32, data: &[u8]) -> u32 {
        // The algorithm reflects and inverts its result, so undo that to get the state back.
        let mut digest = self.0.digest_with_initial(!before.reverse_bits());
        digest.update(data);
        digest.finalize()
    }
}

/// Hashes a payload with 64-bit FNV-1a.
pub(super) fn hash_bytes(data: &[u8]) -> u64 {
    extend_hash(0xcbf2_9ce4_8422_2325, data)
}

fn extend_hash(before: u64, data: &[u8]) -> u64 {
    data.iter().fold(before, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3))
}

/// Hashes a JSON value regardless of the order of object fields, which differs between servers.
pub(super) fn hash_json(json: &Value) -> u64 {
    match json {
        Value::Object(fields) => {
            // Squared, or two fields that exchange their values would often have the same sum.
            let field = |(name, inner): (&String, &Value)| extend_hash(hash_json(inner), name.as_bytes());
            fields
                .iter()
                .map(field)
                .fold(hash_bytes(b"{"), |all, one| all.wrapping_add(one.wrapping_mul(one | 1)))
        }
        Value::Array(items) => {
            items.iter().fold(hash_bytes(b"["), |all, one| extend_hash(all, &hash_json(one).to_le_bytes()))
        }
        plain => hash_bytes(plain.to_string().as_bytes()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hex(bytes: &[u8]) -> String {
        bytes.iter().map(|byte| format!("{byte:02x}")).collect()
    }

    #[test]
    fn sha_1_is_that_of_its_standard() {
        // RFC 3174, section 7.3; the lengths around a block's end are from `sha1sum`.
        let table = [
            (String::new(), "da39a3ee5e6b4b0d3255bfef95601890afd80709"),
            ("abc".into(), "a9993e364706816aba3e25717850c26c9cd0d89d"),
            (
                "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq".into(),
                "84983e441c3bd26ebaae4aa1f95129e5e54670f1",
            ),
            (
                "0123456701234567012345670123456701234567012345670123456701234567".repeat(10),
                "dea356a2cddd90c7a7ecedc5ebb563934f460452",
            ),
        ];
        for (text, hash) in table {
            assert_eq!(hex(&sha1(text.as_bytes())), hash, "{text}");
        }
    }

    #[test]
    fn cyclic_checks_are_those_of_their_catalogue_and_go_on_where_they_stopped() {
        // The check value of CRC-32/ISCSI.
        assert_eq!(CASTAGNOLI.extend(0, b"123456789"), 0xe306_9283);
        assert_eq!(CASTAGNOLI.extend(CASTAGNOLI.extend(0, b"1234"), b"56789"), 0xe306_9283);
    }

    #[test]
    fn values_are_equal_in_any_order_of_their_fields() {
        let number = |text: &str| hash_json(&serde_json::from_str(text).unwrap());
        assert_eq!(
            number(r#"{"a":1,"b":{"c":[1,2],"d":null}}"#),
            number(r#"{"b":{"d":null,"c":[1,2]},"a":1}"#)
        );
        let different = [
            "1",
            "\"1\"",
            "[]",
            "{}",
            "[1,2]",
            "[2,1]",
            r#"{"a":1,"b":2}"#,
            r#"{"a":2,"b":1}"#,
            r#"{"a":1}"#,
        ];
        let numbers: std::collections::BTreeSet<u64> = different.into_iter().map(number).collect();
        assert_eq!(numbers.len(), different.len());
    }
}
