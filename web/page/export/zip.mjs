// Writes a zip archive without compression (PKWARE's APPNOTE.TXT, section 4.3).

/** @param {Uint8Array} bytes */
function crc32(bytes) {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc;
}

// Numbers of 16 and 32 bits, as little-endian bytes.
const u16 = (/** @type {number[]} */ ...values) => values.flatMap((value) => [value & 255, (value >>> 8) & 255]);
const u32 = (/** @type {number[]} */ ...values) => values.flatMap((value) => u16(value, value >>> 16));

/**
 * @param {{ name: string, content: BlobPart }[]} files less than 4 GiB in all
 * @returns {Promise<Blob>}
 */
export async function zip(files) {
  const [version, utf8Names, uncompressed] = [20, 0x800, 0];
  // Info-ZIP's unzip converts names from a DOS code page, despite `utf8Names`, unless Unix has made the archive.
  const [madeByUnix, fileMode] = [0x300, 0o100644];
  const now = new Date();
  const time = (now.getHours() << 11) | (now.getMinutes() << 5);
  const date = ((now.getFullYear() - 1980) << 9) | ((now.getMonth() + 1) << 5) | now.getDate();
  const entries = [];
  const directory = [];
  let offset = 0;
  for (const { name, content } of files) {
    const path = new TextEncoder().encode(name);
    const bytes = new Uint8Array(await new Blob([content]).arrayBuffer());
    const fields = [...u16(version, utf8Names, uncompressed, time, date),
      ...u32(crc32(bytes), bytes.length, bytes.length), ...u16(path.length, 0)];
    const header = Uint8Array.of(...u32(0x04034b50), ...fields, ...path);
    directory.push(...u32(0x02014b50), ...u16(madeByUnix | version), ...fields, ...u16(0, 0, 0),
      ...u32(fileMode << 16, offset), ...path);
    entries.push(header, bytes);
    offset += header.length + bytes.length;
  }
  const end = [...u32(0x06054b50), ...u16(0, 0, files.length, files.length), ...u32(directory.length, offset), 0, 0];
  return new Blob([...entries, Uint8Array.from([...directory, ...end])]);
}
