// Checks the scripts of the page and of its tests with eslint.config.mjs and tsconfig.json, which editors read too.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { ESLint } from 'eslint';

const root = fileURLToPath(new URL('../../', import.meta.url));

test('ESLint', async () => {
  const eslint = new ESLint({ cwd: root });
  const results = await eslint.lintFiles(['web', 'tests/web/*.mjs']);
  const report = await (await eslint.loadFormatter()).format(results);
  assert.ok(results.every(({ messages }) => messages.length === 0), report);
});

// tsc also checks the excluded scripts if others import them, so their findings are left out.
test('TypeScript', () => {
  const tsc = (...words) => spawnSync(process.execPath, ['tests/web/node_modules/typescript/bin/tsc', ...words],
    { cwd: root, encoding: 'utf8' });
  const { exclude } = JSON.parse(tsc('--showConfig').stdout);
  const { stdout, stderr } = tsc('--pretty', 'false');
  const findings = stdout.split(/^(?=\S)/m).filter((one) => one && !exclude.includes(one.split('(')[0]));
  assert.equal(findings.join('') + stderr, '');
});
