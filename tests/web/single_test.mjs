// The whole laboratory in one file, opened without a server.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { small } from './browser.mjs';
import { Lab } from './lab.mjs';
import { drop, figures, logs, openSource, rulesQuery } from './steps.mjs';
import { suite } from './suite.mjs';

const test = suite('single');

const writer = fileURLToPath(new URL('../../web/single.mjs', import.meta.url));

test('one file is enough, without a server', async ({ context, folder }) => {
  const aside = mkdtempSync(join(tmpdir(), 'raftarium-'));
  const file = join(aside, 'a lab.html');
  execFileSync(process.execPath, [writer, '--page', folder, '--out', file]);
  const page = await (await context({ ...small, offline: true }, '')).context.newPage();
  await page.goto(`${pathToFileURL(file)}?scenario=first_election&nonstop`);
  await page.waitForFunction(() => performance.getEntriesByName('raftarium:leader')[0]);
  // The search runs in a worker, which has no file to load either.
  const lab = new Lab(page, '');
  await lab.click('more');
  await lab.click('more.search');
  await lab.click('card.choice.1');
  await lab.until('a find', ({ view }) => view.card?.title.startsWith('Found'));
  await lab.click('more');
  await lab.click('more.export.film');
  await page.getByText('1600 × 900 pixels').waitFor();
  await page.goto(`${pathToFileURL(file)}${rulesQuery}`);
  await lab.ready();
  await openSource(lab);
  await page.goto(`${pathToFileURL(file)}?experiment=three_sites`);
  assert.equal((await figures(page)).length, 4);
  await page.goto(`${pathToFileURL(file)}?logs=figure_8`);
  await page.waitForFunction(() => window.raftarium?.regions()['table.history']);
  await page.goto(`${pathToFileURL(file)}?exercise=split_vote`);
  await page.waitForFunction(() => window.raftarium?.regions()['card.next']);
  await drop({ page }, logs);
  await page.waitForFunction(() => window.raftarium.regions()['incident.reproduce']);
  rmSync(aside, { recursive: true });
});
