// Writes a file of the site with its compressed copies, for servers that send these.
// `node compress.mjs PAGE` compresses the programs and scripts of a site again, as well as possible.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import { isMain } from '../serve.mjs';
import { filesIn } from './files_in.mjs';

/**
 * Writes FILE, FILE.gz and FILE.br. A copy that saves nothing is left out.
 * @param {string} file
 * @param {Buffer} bytes
 * @param {number} quality brotli's, up to 11; the default is a hundred times faster
 */
export function writeCompressed(file, bytes, quality = 4) {
  const gzip = gzipSync(bytes, { level: Math.min(quality, 9) });
  const brotli = brotliCompressSync(bytes, {
    params: {
      [constants.BROTLI_PARAM_QUALITY]: quality,
      [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
      [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,  // the default is smaller than a program
    },
  });
  writeFileSync(file, bytes);
  if (gzip.length < bytes.length) writeFileSync(`${file}.gz`, gzip);
  if (brotli.length < bytes.length) writeFileSync(`${file}.br`, brotli);
}

if (await isMain(import.meta.url)) {
  const page = process.argv[2];
  for (const name of filesIn(page).filter((one) => /\.(wasm|js|css)$/.test(one))) {
    writeCompressed(join(page, name), readFileSync(join(page, name)), 11);
  }
}
