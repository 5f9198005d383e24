//! Tests how bytes become text.

use super::real_systems::{files, import_cluster, opened, sentences, unpacked};
use wavetank::import;

const TEXT: &str = "city = Łódź\nx = 红色 😀\n";

fn decode(bytes: &[u8]) -> Result<String, String> {
    import::text(bytes, 1 << 20).map_err(String::from)
}

fn utf16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(to_bytes).collect()
}

#[test]
fn utf_8_and_text_with_a_byte_order_mark_are_read() {
    let marked = format!("\u{feff}{}", TEXT.replace('\n', "\r\n"));
    let forms =
        [TEXT.into(), utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes), marked.into()];
    for bytes in forms {
        assert_eq!(decode(&bytes).as_deref(), Ok(TEXT));
    }
}

#[test]
fn no_other_encoding_is_guessed() {
    let marked = utf16("\u{feff}x = 😀", u16::to_le_bytes);
    let forms = [
        ("Windows-1250", b"city = \xa3\xf3d\x9f\n".to_vec()),
        ("Windows-1252", b"x = caf\xe9\n".to_vec()),
        ("GBK", b"x = \xba\xec\xc9\xab\n".to_vec()),
        ("UTF-16 without a mark", utf16("x = 1\ny = 2\n", u16::to_le_bytes)),
        ("the same, big-endian", utf16("x = 1\ny = 2\n", u16::to_be_bytes)),
        ("the same, with bytes that are all ASCII", utf16("x=上", u16::to_le_bytes)),
        ("UTF-32", "\u{feff}x = 😀".chars().flat_map(|letter| u32::from(letter).to_le_bytes()).collect()),
        ("UTF-16 that ends in half a unit", marked[..marked.len() - 3].to_vec()),
        ("UTF-16 with half a pair", [&marked[..marked.len() - 2], b"y\0"].concat()),
    ];
    for (form, bytes) in forms {
        let refusal = decode(&bytes).expect_err(form);
        assert!(refusal.contains("ave it as UTF-8"), "{form}: {refusal}");
    }
}

#[test]
fn a_log_with_damaged_bytes_is_still_read() {
    let clean = unpacked(files("etcd-3.5.1/rejoined", &[".log.gz"]));
    let mut damaged = clean.clone();
    for (_, bytes) in &mut damaged {
        let at = bytes.windows(9).position(|part| part == br#""caller":"#).unwrap();
        bytes[at + 10..at + 13].copy_from_slice(b"\xa3\xf3\x9f");
    }
    assert_eq!(sentences(&import_cluster(&damaged)), sentences(&import_cluster(&clean)));
}

#[test]
fn a_gzipped_log_that_is_cut_off_is_read_as_far_as_it_goes_but_a_corrupt_one_is_refused() {
    let (name, bytes) = files("etcd-3.5.1/rejoined", &[".log.gz"]).remove(0);
    let cut = bytes[..bytes.len() * 3 / 4].to_vec();
    assert!(decode(&cut).unwrap_err().contains("gzip file is damaged"));
    let cluster_log = import_cluster(&vec![(name.clone(), cut)]);
    assert!(!cluster_log.facts.is_empty());
    assert!(
        cluster_log.files[0].damage.iter().any(|it| it.what.to_string().contains("gzip file is missing"))
    );

    let mut corrupt = bytes;
    let checksum = corrupt.len() - 8;
    corrupt[checksum] ^= 1;
    assert!(opened(&vec![(name, corrupt)], 1 << 16).unwrap_err().contains("gzip file is damaged"));
}
