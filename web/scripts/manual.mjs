// Builds the manual as a site, with MkDocs (manual/mkdocs.yml):
//     node manual.mjs --page build/wasm/page    as manual/ of the assembled page, whose help then links to it
//     node manual.mjs --out FOLDER              by itself, to be opened from that folder

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { writeCompressed } from './compress.mjs';
import { filesIn } from './files_in.mjs';

const settings = fileURLToPath(new URL('../manual/mkdocs.yml', import.meta.url));
const helpLink = '<link rel="help" href="manual/">\n'; // page/page.mjs looks for it

/**
 * Builds beside `out` and then renames, so that a failed build leaves the previous manual in place.
 * @param {string} out
 * @param {boolean} compress
 */
function build(out, compress) {
  if (existsSync(out) && readdirSync(out).length > 0 && !existsSync(join(out, 'search/sections.js'))) {
    throw new Error(`${out} has other files, which would be deleted: choose a folder of its own`);
  }
  const aside = `${out}.${process.pid}.new`;
  try {
    const { error, status } = spawnSync('mkdocs', ['build', '--config-file', settings, '--site-dir', aside],
      { stdio: ['ignore', 'inherit', 'inherit'], env: { ...process.env, PYTHONDONTWRITEBYTECODE: '1' } });
    if (error) throw new Error(`MkDocs could not be started; is it installed? ${error.message}`);
    if (status !== 0) throw new Error('MkDocs failed. It needs version 1.4 or newer, markdown-it-py and Pygments');
    for (const file of compress ? filesIn(aside).map((path) => join(aside, path)) : []) {
      if (/\.(html|js|css|svg)$/.test(file)) writeCompressed(file, readFileSync(file), 9);
    }
    rmSync(out, { recursive: true, force: true });
    renameSync(aside, out);
  } finally {
    rmSync(aside, { recursive: true, force: true });
  }
}

/** @param {string} page */
function addTo(page) {
  const index = join(page, 'index.html');
  if (!existsSync(index)) throw new Error(`${page}: expected the assembled page, with an index.html`);
  build(join(page, 'manual'), true);
  const html = readFileSync(index, 'utf8');
  if (html.includes(helpLink)) return;
  writeCompressed(index, Buffer.from(html.replace('</head>', `${helpLink}</head>`)));
}

try {
  const { values: { page, out } } = parseArgs({ options: { page: { type: 'string' }, out: { type: 'string' } } });
  if (!page === !out) throw new Error('usage: node manual.mjs --page FOLDER | --out FOLDER');
  if (page) addTo(resolve(page));
  else build(resolve(out), false);
} catch (error) {
  console.error(`manual.mjs: ${error.message}`);
  process.exitCode = 2;
}
