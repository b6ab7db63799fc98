// Loads the page's tests into node:test: node run.mjs [--only PATTERN] PAGE [FILE_test.mjs...]
//
// PAGE is the folder of the site. `node --test` would count each file without a selected test as a passed test.

import { readdirSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { declared, selection } from './suite.mjs';

function fail(status, message) {
  console.error(message);
  process.exit(status);
}

const { values: { only = '' }, positionals: [page, ...files] } =
  parseArgs({ allowPositionals: true, options: { only: { type: 'string' } } });
if (!page) fail(2, 'usage: run.sh [--only PATTERN] PAGE [FILE_test.mjs...]');
Object.assign(selection, { folder: resolve(page), only });

const all = readdirSync(new URL('.', import.meta.url)).filter((file) => file.endsWith('_test.mjs'));
for (const file of files.length > 0 ? files : all) {
  await import(`./${basename(file)}`).catch((error) => fail(1, `${file}: ${error.stack}`));
}
if (declared.length === 0) fail(1, `No test matches "${only}".`);
await Promise.all(declared);
setTimeout(fail, 30_000, 1, 'A test has left a server or a process running.').unref();
