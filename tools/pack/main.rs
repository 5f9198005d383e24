//! Packs a file of the page as xz, from standard input to standard output. `static/unpack.js` is the other end.

use lzma_rust2::{CheckType, XzOptions, XzWriter};
use std::io::{self, Write};

fn main() -> io::Result<()> {
    // Higher presets have only a larger dictionary, which each visitor would have to allocate.
    let mut options = XzOptions::with_preset(6);
    options.check_type = CheckType::Crc32;

    // WebAssembly is not aligned, so a byte depends on the one before it and not on its position.
    options.lzma_options.pb = 0;
    options.lzma_options.lc = 4;

    // Search as long as `xz --extreme` does.
    options.lzma_options.nice_len = 273;
    options.lzma_options.depth_limit = 512;

    let mut writer = XzWriter::new(io::stdout().lock(), options)?;
    io::copy(&mut io::stdin().lock(), &mut writer)?;
    writer.finish()?.flush()
}
