// Drives figures (<raft-lab>) and the chapters of answers.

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

// Scrolls to the figure in the element `id`, and returns its frame once it is drawn.
export async function figureOf(page, id) {
  await page.locator(`#${id} :is(figure, iframe)`).first().scrollIntoViewIfNeeded();
  const frame = page.locator(`#${id} iframe`);
  const content = await (await frame.elementHandle()).contentFrame();
  await drawn(content);
  await page.locator(`#${id} .player iframe:not(.ready)`).waitFor({ state: 'detached' });
  return content;
}

// A figure of a chapter begins at its first step. Its buttons play the next one, and go back.
export async function steerChapter(page) {
  const section = page.locator('#on-two-servers');
  const frame = await figureOf(page, 'on-two-servers');
  const { variants, usual } = JSON.parse(await section.locator('script').textContent());
  const standsAt = async (step) => {
    const { says, query } = variants[usual].steps[step];
    await section.locator('.sentence.stopped', { hasText: says }).waitFor();
    await until(frame, says, ({ state }, us) => !state.playing && state.time_us === us,
      Number(new URLSearchParams(query).get('end')));
  };
  await standsAt(0);
  await section.getByRole('button', { name: 'Next' }).click();
  await until(frame, 'it plays', ({ state }) => state.playing);
  await standsAt(1);
  await page.keyboard.press('ArrowLeft');
  await standsAt(0);
}

// Pictures of each figure, wide and narrow, for people to look at.
export async function pictureChapter(browser, origin, title) {
  for (const width of [1280, 390]) {
    const colorScheme = width > 600 ? 'light' : 'dark';
    const page = await browser.newPage({ viewport: { width, height: 664 }, colorScheme });
    await page.goto(`${origin}answers/safe_writes.html`);
    for (const id of await page.locator('section:has(figure)').evaluateAll((all) => all.map((one) => one.id))) {
      const frame = await figureOf(page, id);
      assert.ok((await inspect(frame)).regions.stage);
      await page.screenshot({ path: picturePath(`chapter-${title}-${width}-${id}.png`) });
    }
    await page.close();
  }
}
