// The complete fonts are loaded only for a character that the first ones lack.

import assert from 'node:assert/strict';
import { suite } from './suite.mjs';

const test = suite('fonts');

const hasLoaded = (lab) => lab.page.evaluate(() =>
  performance.getEntriesByType('resource').some((file) => file.name.endsWith('/all.fonts')));

// The palette's field with this text in it.
async function pictureOf(lab, text, shown) {
  await lab.press('/');
  await lab.until('the actions are there', ({ regions }) => regions['palette.field']);
  await lab.page.locator('#typed:focus').waitFor({ state: 'attached' });
  await lab.page.keyboard.insertText(text);
  await lab.until('it is typed', ({ view, wanted }) => view.filter === wanted, text);
  await lab.until('the fonts are there', () =>
    performance.getEntriesByType('resource').some((file) => file.name.endsWith('/all.fonts')));
  await lab.page.waitForTimeout(1000);
  const [x, y, , height] = (await lab.regions())['palette.field'];
  const picture = await lab.page.screenshot({ clip: { x, y, width: 80, height } }); // without the caret
  await shown?.();
  await lab.press('Escape');
  await lab.until('they are gone', ({ view }) => !view.popup);
  return picture;
}

test('other alphabets are loaded when a text needs them', async ({ open, picture }) => {
  const page = await open('', { pixels: true });
  assert.equal(await hasLoaded(page), false);
  await page.open('?t=600000&paused');
  await page.settled();
  assert.equal(await hasLoaded(page), false);
  // Missing characters would all be the same box.
  assert.notDeepEqual(await pictureOf(page, 'ж'.repeat(20)),
    await pictureOf(page, 'ф'.repeat(20), () => picture(page, 'page-fonts')));
});
