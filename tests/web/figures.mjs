// Drives figures (<raft-lab>) and the example article.

import assert from 'node:assert/strict';
import { picturePath } from './suite.mjs';

const patienceMs = 60_000;

// Asks from outside, because the figure's policy forbids waitForFunction().
export async function until(frame, what, holds, wanted) {
  for (const end = Date.now() + patienceMs; Date.now() < end; await new Promise((later) => setTimeout(later, 40))) {
    const found = await frame.evaluate(`((figure, wanted) => figure?.state && (${holds})(figure, wanted))(
      document.querySelector('raft-lab'), ${JSON.stringify(wanted ?? null)})`).catch(() => false); // it may navigate
    if (found) return found;
  }
  const said = await frame.locator('.story').first().textContent();
  throw new Error(`waited in vain until ${what}; the figure says: ${said}`);
}
export const drawn = (frame) => until(frame, 'it is drawn', (figure) => figure.pictures > 0 && figure.state);
export const inspect = (frame) => frame.evaluate("document.querySelector('raft-lab').inspect()");

// Scrolls to a figure of the article, and returns its frame once it is drawn.
export async function figureOf(page, id) {
  const frame = page.locator(`#${id} iframe`);
  await frame.scrollIntoViewIfNeeded();
  const content = await (await frame.elementHandle()).contentFrame();
  await drawn(content);
  return content;
}

// The second figure's buttons give different leaders and different entries.
export async function steerArticle(page) {
  const frame = await figureOf(page, 'two');
  for (const [button, leader, text] of [['Let S3 ask', 3, '–'], ['Let S2 ask', 2, 'y=2']]) {
    await page.getByRole('button', { name: button }).click();
    await frame.locator('canvas').scrollIntoViewIfNeeded();
    await until(frame, `S${leader} commits`, async (figure, id) =>
      (await figure.inspect()).frame.members.some((one) => one.id === id && one.role === 'leader' && one.commit >= 3),
    leader);
    const { log } = (await inspect(frame)).frame.members[Number(leader) - 1];
    assert.equal(log.find((entry) => entry.index === 3).text, text);
  }
}

// Pictures of each figure, wide and narrow, for people to look at.
export async function pictureArticle(browser, origin, title) {
  for (const width of [1280, 390]) {
    const colorScheme = width > 600 ? 'light' : 'dark';
    const page = await browser.newPage({ viewport: { width, height: 844 }, colorScheme });
    await page.goto(`${origin}article.html`);
    for (const id of ['one', 'two', 'three', 'four']) {
      const frame = await figureOf(page, id);
      assert.notEqual((await drawn(frame)).moment, '');
      await page.screenshot({ path: picturePath(`article-${title}-${width}-${id}.png`) });
    }
    await page.close();
  }
}
