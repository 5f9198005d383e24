// Writes a zip archive as a learning platform does: with deflated files and names in UTF-8. Also reads a workbook.

import { crc32, deflateRawSync, inflateRawSync } from "node:zlib";

function numbers(bytes, ...values) {
  const buffer = Buffer.alloc(bytes * values.length);
  for (const [at, value] of values.entries()) buffer.writeUIntLE(value, at * bytes, bytes);
  return buffer;
}

/**
 * The XML of a workbook's sheet, which is inflated without knowing its size, as a streaming reader does.
 * @param {Buffer} workbook
 */
export function readSheet(workbook) {
  const path = "xl/worksheets/sheet1.xml";
  const at = workbook.indexOf(path);
  const extraLength = workbook.readUInt16LE(at - 2);
  return String(inflateRawSync(workbook.subarray(at + path.length + extraLength)));
}

/** `files` has the contents by path. */
export function zip(files) {
  const [bodies, directory] = [[], []];
  let offset = 0;
  for (const [path, content] of Object.entries(files)) {
    const [name, data, packed] = [Buffer.from(path), Buffer.from(content), deflateRawSync(content)];
    const header = Buffer.concat([numbers(2, 20, 0x800, 8, 0, 0x21), numbers(4, crc32(data), packed.length, data.length), numbers(2, name.length, 0)]);
    directory.push(Buffer.concat([numbers(4, 0x02_01_4b_50), numbers(2, 20), header, Buffer.alloc(10), numbers(4, offset), name]));
    bodies.push(Buffer.concat([numbers(4, 0x04_03_4b_50), header, name, packed]));
    offset += bodies.at(-1).length;
  }
  const listed = Buffer.concat(directory);
  return Buffer.concat([...bodies, listed, numbers(4, 0x06_05_4b_50, 0), numbers(2, bodies.length, bodies.length), numbers(4, listed.length, offset), numbers(2, 0)]);
}
