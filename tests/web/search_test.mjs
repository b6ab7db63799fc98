// "Break this" and the verdict on a changed rule in the page: both run in workers.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';

import { cli, suite } from './suite.mjs';

const test = suite('search');

const card = (lab, what, pattern) => lab.until(what, ({ view, wanted }) =>
  new RegExp(wanted).test(`${view.card?.title}|${view.card?.button}`), pattern);

test('a search is cancelled, and the next one finds two leaders on a new branch', async ({ open, picture }) => {
  const lab = await open('?scenario=first_election&v=8&t=600000&paused');
  await lab.click('more');
  await lab.click('more.search');
  await card(lab, 'the goals', '^Break this');
  await picture(lab, 'page-search');

  const started = lab.page.waitForEvent('worker');
  await lab.click('card.choice.0');
  const ended = (await started).waitForEvent('close');
  await card(lab, 'the search runs', '^Any safety violation');
  await lab.click('card.back');
  await ended;

  await card(lab, 'the goals again', '^Break this');
  await lab.click('card.choice.1');
  await card(lab, 'a find', '^Found.*Show me');
  await lab.click('card.next');
  await card(lab, 'it is shown', 'Replay');
  await lab.click('card.hint');
  await lab.until('two leaders on a second branch', ({ frame }) =>
    frame.branches.length === 2 && frame.members.filter(({ role }) => role === 'leader').length === 2);
  await picture(lab, 'page-search-found');
});

test('a typed rule gets its verdict, whose run loses a committed entry', async ({ open, picture }) => {
  const lab = await open('?scenario=first_election&v=8&t=600000&paused&tab=rules');
  await lab.click('rules.change');
  await lab.place('rules.editor.field');
  await lab.page.keyboard.type('lastLogIndex >= myLastIndex', { delay: 20 });
  await lab.page.keyboard.press('Enter');
  await lab.click('rules.verdict.replay');
  await lab.until('the run', ({ frame }) => frame.members.length === 3);
  await lab.click('rules.verdict.compare');
  await card(lab, 'the comparison', '^Unsafe: a committed entry is lost');
  await picture(lab, 'page-changed-rule');
});

test('one worker and three give the verdict of the command line', async ({ context, origin, lab }) => {
  const change = 'wins_election=votes >= 2';
  const expected = JSON.parse(execFileSync(cli, ['whatif', change, '--json'], { encoding: 'utf8' }));
  for (const cores of [1, 3]) {
    const watched = await context();
    await watched.context.addInitScript((value) => {
      Object.defineProperties(navigator, { hardwareConcurrency: { value }, deviceMemory: { value: 8 } });
      const seen = (window['seen'] = { workers: 0, verdict: '' });
      window.Worker = class extends Worker {
        constructor(url, options) {
          super(url, options);
          ++seen.workers;
        }

        postMessage(job) {
          if (job[1].startsWith('summary')) this.addEventListener('message', ({ data }) => ([seen.verdict] = data));
          super.postMessage(job);
        }
      };
    }, cores);
    const { page } = await lab(watched, origin, `?scenario=first_election&paused&with=${encodeURIComponent(change)}`);
    await page.waitForFunction(() => window['seen'].verdict);
    const seen = await page.evaluate(() => window['seen']);
    assert.equal(seen.workers, cores);
    assert.deepEqual(JSON.parse(seen.verdict), expected);
  }
});
