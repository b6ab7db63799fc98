// Make an exercise in the page: the verdicts, the link, and a student's reload.

import assert from 'node:assert/strict';
import { suite } from './suite.mjs';

const test = suite('maker');

test('a moment becomes an exercise whose link opens that moment, also after a reload', async ({ open, picture }) => {
  const lab = await open('?scenario=split_brain');
  await lab.until('a leader', ({ frame }) => frame.time_us > 600_000);
  await lab.pause();
  await lab.settled();
  const moment = await lab.frame();
  await lab.click('share');
  await lab.click('share.edit.exercise');
  await lab.place('maker.task');
  await picture(lab, 'page-maker');
  await lab.click('maker.link');
  await lab.page.locator('#share[open]').waitFor();
  await lab.page.goto(await lab.page.locator('#share-link').inputValue());
  for (const visit of ['link', 'reload']) {
    if (visit === 'reload') await lab.page.reload();
    await lab.ready();
    await lab.place('card.choice.0');
    const frame = await lab.frame();
    assert.deepEqual([frame.time_us, frame.event], [moment.time_us, moment.event], visit);
  }
});
