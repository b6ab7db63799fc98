// Runs the scripts that publish the page, for the tests of releases and of the manual.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { chmodSync, cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

// Runs a script of web/scripts. It does not block, because the script may call a server in this process.
export function script(name, ...words) {
  const path = fileURLToPath(new URL(`../../web/scripts/${name}`, import.meta.url));
  return new Promise((ended) => {
    execFile(process.execPath, ['--dns-result-order=ipv4first', path, ...words], (error, stdout, stderr) =>
      ended({ status: error?.code ?? 0, stdout, stderr }));
  });
}

// Returns a new folder with a space in its name, which is removed when the run ends.
const folders = [];
process.on('exit', () => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));
export function scratch() {
  folders.push(mkdtempSync(join(tmpdir(), 'raftarium release ')));
  chmodSync(folders.at(-1), 0o755); // Apache reads it as another user
  return folders.at(-1);
}

// Returns a copy of the page with the manual. It is made once for all tests.
let made;
export function pageWithManual(page) {
  made ??= (async () => {
    const copy = scratch();
    cpSync(page, copy, { recursive: true });
    const { status, stderr } = await script('manual.mjs', '--page', copy);
    assert.equal(status, 0, stderr);
    return copy;
  })();
  return made;
}
