// Writes a file of the site with its compressed copies, for servers that send these.

import { writeFileSync } from 'node:fs';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';

/**
 * Writes FILE, FILE.gz and FILE.br. A copy that saves nothing is left out. Returns the sizes.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {number} quality brotli's, up to 11; 9 is many times faster
 */
export function writeCompressed(file, bytes, quality = 11) {
  const gzip = gzipSync(bytes, { level: 9 });
  const brotli = brotliCompressSync(bytes, {
    params: { [constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length },
  });
  writeFileSync(file, bytes);
  if (gzip.length < bytes.length) writeFileSync(`${file}.gz`, gzip);
  if (brotli.length < bytes.length) writeFileSync(`${file}.br`, brotli);
  return { raw: bytes.length, gzip: gzip.length, brotli: brotli.length };
}
