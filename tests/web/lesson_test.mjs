// The first lesson, as new visitors see it.

import assert from 'node:assert/strict';
import { small } from './browser.mjs';

export const name = 'lesson';

export const tests = {
  'a new visitor gets the first lesson, and is not asked again after leaving it': async ({ open, picture }) => {
    const lab = await open('', small);
    const { scenario, playing, card } = await lab.view();
    assert.deepEqual([scenario, playing], ['first_steps', false]);
    await picture(lab, 'page-first-visit');
    await lab.press('Enter');
    await lab.until('the second card', ({ view, wanted }) => view.card.title !== wanted && !view.playing, card.title);
    await lab.click('card.leave');
    await lab.until('the card is gone', ({ view }) => !view.card);
    await lab.page.reload();
    await lab.ready();
    assert.notEqual((await lab.view()).card?.title, card.title);
    await lab.open();
    assert.notEqual((await lab.view()).card?.title, card.title);
  },

  'a link to a moment says where that is, and leads to the first lesson': async ({ context, origin, lab }) => {
    const page = await lab(await context(small), origin);
    await page.open('?scenario=first_election&v=7&t=900000', { stops: true });
    await page.until('the card', ({ view }) => view.card?.button === 'Play' && !view.playing);
    await page.told('leads. What happens next?');
    await page.click('card.hint');
    await page.until('the lesson', ({ view }) => view.scenario === 'first_steps');
  },
};
