// The fonts of the page have the letters of other alphabets.

import assert from 'node:assert/strict';
import { suite } from './suite.mjs';

const test = suite('fonts');

// The palette's field with this text in it.
async function pictureOf(lab, text, shown) {
  await lab.press('/');
  await lab.until('the actions are there', ({ regions }) => regions['palette.field']);
  await lab.page.locator('#typed:focus').waitFor({ state: 'attached' });
  await lab.page.keyboard.insertText(text);
  await lab.until('it is typed', ({ view, wanted }) => view.filter === wanted, text);
  await lab.page.waitForTimeout(1000);
  const [x, y, , height] = (await lab.regions())['palette.field'];
  const picture = await lab.page.screenshot({ clip: { x, y, width: 80, height } }); // without the caret
  await shown?.();
  await lab.press('Escape');
  await lab.until('they are gone', ({ view }) => !view.popup);
  return picture;
}

test('other alphabets are drawn', async ({ open, picture }) => {
  const page = await open('?t=600000&paused', { pixels: true });
  await page.settled();
  // Missing characters would all be the same box.
  assert.notDeepEqual(await pictureOf(page, 'ж'.repeat(20)),
    await pictureOf(page, 'ф'.repeat(20), () => picture(page, 'page-fonts')));
});
