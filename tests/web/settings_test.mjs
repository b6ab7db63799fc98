// Settings and comparisons as a new user finds them, with nothing but the page.

import assert from 'node:assert/strict';
import { suite } from './suite.mjs';

const test = suite('settings');

const laptop = { viewport: { width: 1280, height: 800 } };
const phone = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

async function keepPicture(tools, page, file) {
  await page.settled();
  await tools.picture(page, file);
}

test('seven servers, PreVote on, a new server and a short timeout take two clicks each', async (tools) => {
  const page = await tools.lab(await tools.context(laptop), tools.origin, '?scenario=first_election&v=8&t=1s&paused');
  for (const count of [6, 7]) {
    await page.click('settings.more');
    await page.until(`${count} servers`, ({ frame, wanted }) => frame.members.length === wanted, count);
  }
  const preVote = (checked) => page.page.getByRole('switch', { name: 'PreVote', checked });
  await preVote(false).waitFor({ state: 'attached' });
  await page.click('settings.pre_vote');
  await preVote(true).waitFor({ state: 'attached' });
  assert.equal((await page.frame()).time_us, 1_000_000);

  await page.click('settings.members');
  await page.click('settings.add_server');
  await page.until('an eighth server', ({ frame }) => frame.members.length === 8);

  await page.click('settings.election_timeout');
  await page.until('the slider', ({ regions }) => regions['setting.slider']);
  const [x, y, , height] = (await page.regions())['setting.slider'];
  await page.page.mouse.click(x + 14, y + height / 2, { delay: 100 });
  await page.until('a warning, and no leader', ({ frame, regions }) =>
    regions['setting.remark'] && frame.members.every((member) => member.role !== 'leader'));
  await keepPicture(tools, page, 'settings_timeout');
});

test('the returning server with and without PreVote, on a laptop and on a phone', async (tools) => {
  const { origin, context, lab } = tools;
  const query = '?scenario=disruptive_returner&v=8&t=5.1s&paused';
  const wide = await lab(await context(laptop), origin, query);
  await wide.click('view.compare');
  await wide.until('two runs', ({ regions }) => regions['b.stage'] && regions.first_difference);
  await keepPicture(tools, wide, 'side_by_side_wide');

  const narrow = await lab(await context(phone), origin, `${query}&compare=pre_vote%3Dtrue`);
  await narrow.until('runs side by side', ({ regions }) => regions['b.stage']?.[0] > regions.stage[0]);
  await keepPicture(tools, narrow, 'side_by_side_narrow');
});
