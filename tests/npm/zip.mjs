// Writes a zip archive as a learning platform does: with deflated files and names in UTF-8.

import { crc32, deflateRawSync, inflateRawSync } from "node:zlib";

function numbers(bytes, ...values) {
  const buffer = Buffer.alloc(bytes * values.length);
  for (const [at, value] of values.entries()) buffer.writeUIntLE(value, at * bytes, bytes);
  return buffer;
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

/** The text of all files in an archive that deflates them, such as a workbook. */
export function unzipText(bytes) {
  let text = "";
  // The archive ends with the position of its directory, whose entries point to the files' headers.
  for (let at = bytes.readUInt32LE(bytes.length - 6); bytes.readUInt32LE(at) === 0x02_01_4b_50; ) {
    const header = bytes.readUInt32LE(at + 42);
    const start = header + 30 + bytes.readUInt16LE(header + 26) + bytes.readUInt16LE(header + 28);
    text += inflateRawSync(bytes.subarray(start)).toString();
    at += 46 + bytes.readUInt16LE(at + 28) + bytes.readUInt16LE(at + 30) + bytes.readUInt16LE(at + 32);
  }
  return text;
}
