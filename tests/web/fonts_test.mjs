// The page draws other scripts, with its own fonts or the browser's.

import assert from 'node:assert/strict';
import { drop } from './steps.mjs';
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

// Needs a font with these scripts, such as fonts-wqy-microhei.
test('Chinese, Japanese and Korean are drawn with the browser\'s fonts', async ({ open }) => {
  const page = await open('?t=600000&paused', { pixels: true });
  await page.settled();
  const pictures = new Set();
  for (const letter of '北京な서') pictures.add((await pictureOf(page, letter.repeat(12))).toString('base64'));
  assert.equal(pictures.size, 4);
});

test('a file keeps its Korean name, and an input method writes at the caret', async ({ open }) => {
  const lab = await open('?paused');
  await drop(lab, [['선거.json'.normalize('NFD'), '{ "raftarium": 8, "title": "选举", "duration": "1s" }']]);
  await lab.until('it is open', ({ view }) => view.scenario === '선거');
  await lab.press('/');
  await lab.page.locator('#typed:focus').waitFor({ state: 'attached' });
  const browser = await lab.page.context().newCDPSession(lab.page);
  // On macOS, the key that begins a composition has its letter.
  await browser.send('Input.dispatchKeyEvent',
    { type: 'rawKeyDown', key: 'ㅎ', code: 'KeyG', windowsVirtualKeyCode: 229 });
  for (const stages of [['ㅎ', '하', '한'], ['ㄱ', '그', '글'], ['よし', '𠮷']]) {
    for (const text of stages) {
      await browser.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
    }
    await browser.send('Input.insertText', { text: stages.at(-1) });
  }
  await lab.until('it is written', ({ view }) => view.filter === '한글𠮷');
  const [x, y, width, height] = (await lab.regions())['palette.field'];
  const field = await lab.page.locator('#typed').boundingBox();
  assert.ok(field.x > x && field.x < x + width && field.y > y && field.y < y + height, JSON.stringify(field));
});
