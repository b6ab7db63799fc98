// The whole laboratory in one file, opened without a server.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { small } from './browser.mjs';
import { Lab } from './lab.mjs';
import { useEveryPart } from './steps.mjs';
import { suite } from './suite.mjs';

const test = suite('single');

const writer = fileURLToPath(new URL('../../web/scripts/single.mjs', import.meta.url));

test('one file is enough, without a server', async ({ context, folder }) => {
  const aside = mkdtempSync(join(tmpdir(), 'raftarium-'));
  const file = join(aside, 'a lab.html');
  execFileSync(process.execPath, [writer, '--page', folder, '--out', file]);
  const page = await (await context({ ...small, offline: true }, '')).context.newPage();
  await page.goto(`${pathToFileURL(file)}?scenario=first_election&nonstop`);
  await page.waitForFunction(() => performance.getEntriesByName('raftarium:leader')[0]);
  await useEveryPart(new Lab(page, pathToFileURL(file).href));
  rmSync(aside, { recursive: true });
});
