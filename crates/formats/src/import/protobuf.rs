//! Decodes the fields of a protobuf message without a schema, for etcd's write-ahead log.
//!
//! `prost` would change results on damaged files. It rejects a whole record if one field has an unexpected
//! wire type, whereas the reader still needs that record's CRC to check the next one.

// The wire types, which are the lowest three bits of a field's key.
const VARINT: u64 = 0;
const FIXED_64: u64 = 1;
const LENGTH_DELIMITED: u64 = 2;
const FIXED_32: u64 = 5;

/// The value of a protobuf field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ProtobufField<'a> {
    Number(u64),
    Bytes(&'a [u8]),
}

impl<'a> ProtobufField<'a> {
    pub(super) fn number(self) -> u64 {
        if let ProtobufField::Number(number) = self { number } else { 0 }
    }

    pub(super) fn bytes(self) -> &'a [u8] {
        if let ProtobufField::Bytes(bytes) = self { bytes } else { &[] }
    }
}

/// Decodes a message into pairs of field number and value. Returns `None` if the bytes are not a valid
/// message.
pub(super) fn decode_fields(mut bytes: &[u8]) -> Option<Vec<(u64, ProtobufField<'_>)>> {
    let mut found = Vec::new();
    while !bytes.is_empty() {
        let key = read_varint(&mut bytes)?;
        let field = match key & 7 {
            VARINT => ProtobufField::Number(read_varint(&mut bytes)?),
            FIXED_64 => ProtobufField::Number(fixed(&mut bytes, 8)?),
            LENGTH_DELIMITED => {
                let length = usize::try_from(read_varint(&mut bytes)?).ok()?;
                let (inner, rest) = bytes.split_at_checked(length)?;
                bytes = rest;
                ProtobufField::Bytes(inner)
            }
            FIXED_32 => ProtobufField::Number(fixed(&mut bytes, 4)?),
            _ => return None,
        };
        found.push((key >> 3, field));
    }
    Some(found)
}

/// Returns the integer fields 1 to `N`, with 0 for a missing one. Returns `None` if the bytes are not a valid
/// message.
pub(super) fn integer_fields<const N: usize>(bytes: &[u8]) -> Option<[u64; N]> {
    let mut numbers = [0; N];
    for (key, field) in decode_fields(bytes)? {
        if let Some(number) = (key as usize).checked_sub(1).and_then(|place| numbers.get_mut(place)) {
            *number = field.number();
        }
    }
    Some(numbers)
}

/// Consumes a varint: seven bits per byte, lowest first, with the top bit set if more bytes follow.
fn read_varint(bytes: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for shift in (0..64).step_by(7) {
        let (byte, rest) = bytes.split_first()?;
        *bytes = rest;
        number |= u64::from(byte & 127) << shift;
        if *byte < 128 {
            return Some(number);
        }
    }
    None
}

fn fixed(bytes: &mut &[u8], length: usize) -> Option<u64> {
    let (number, rest) = bytes.split_at_checked(length)?;
    *bytes = rest;
    Some(number.iter().rev().fold(0, |number, byte| number << 8 | u64::from(*byte)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_read_and_nonsense_is_none() {
        // The first two examples of Protocol Buffers' own description of its encoding.
        assert_eq!(decode_fields(&[0x08, 0x96, 0x01]), Some(vec![(1, ProtobufField::Number(150))]));
        assert_eq!(decode_fields(b"\x12\x07testing"), Some(vec![(2, ProtobufField::Bytes(b"testing"))]));
        assert_eq!(integer_fields(&[0x08, 0x96, 0x01, 0x18, 7, 0x78, 1]), Some([150, 0, 7]));
        for nonsense in [
            &b"\x08"[..],
            b"\x08\x96",
            b"\x12\x08testing",
            b"\x0b",
            &[8, 255, 255, 255, 255, 255, 255, 255, 255, 255, 255, 1],
        ] {
            assert_eq!(decode_fields(nonsense), None, "{nonsense:?}");
        }
    }
}
