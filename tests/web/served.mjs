// Uses a page that is already being served, for the suite `fresh`: node served.mjs URL SCREENSHOT.png

import assert from 'node:assert/strict';
import { launchLean, watchedContext } from './browser.mjs';
import { figureOf } from './figures.mjs';
import { Lab } from './lab.mjs';
import { drop, logs, visit } from './steps.mjs';

const [origin, screenshot] = process.argv.slice(2);
const browser = await launchLean();
try {
  await visit(browser, origin);
  const settings = { pixels: true, deviceScaleFactor: 1 };
  const { context, complaints } = await watchedContext(browser, origin, settings);
  const page = await context.newPage();
  const lab = await new Lab(page, origin).open('?scenario=split_brain&t=2.3s');
  await lab.play();
  await lab.leader(1); // the majority's, after the partition
  await lab.pause();
  await page.screenshot({ path: screenshot });

  await drop(lab, logs);
  await lab.until('the log reader runs', ({ regions }) => regions['incident.reproduce']);

  await page.goto(`${origin}answers/index.html`);
  await page.locator('h2 a[href="safe_writes.html"]').click();
  await figureOf(page, 'on-one-server');
  assert.deepEqual(complaints, []);
} finally {
  await browser.close();
}
