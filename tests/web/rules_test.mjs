// The Rules tab in the page. Its sources and counterexamples are loaded on demand.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { serve } from '../../web/serve.mjs';
import { small } from './browser.mjs';

export const name = 'rules';

export const query = '?scenario=first_election&v=8&tab=rules&paused';
const hasLoaded = (lab) => lab.page.evaluate(() =>
  performance.getEntriesByType('resource').some((entry) => entry.name.endsWith('/rules.txt')));

async function runToVote(lab) {
  await lab.click('rules.section.request_vote');
  await lab.click('rule.vote');
  return lab.until('a server votes', ({ frame }) => frame.rules?.fired.find(({ rule }) => rule === 'vote'));
}

export async function openSource(lab) {
  await runToVote(lab);
  await lab.click('rules.source');
  await lab.place('source.close');
}

export const tests = {
  'a rule shows its values, its source and what breaks without it': async ({ open, picture }) => {
    const lab = await open(query, { permissions: ['clipboard-read', 'clipboard-write'] });
    const vote = await runToVote(lab);
    assert.match(vote.outcome, /^Votes for S\d\.$/);
    assert.deepEqual(vote.lines.map(({ holds }) => holds), [true, true, undefined, undefined]);
    assert.equal(vote.lines[0].value, 'votedFor none');
    assert.equal(await hasLoaded(lab), false);

    await lab.click('rules.source');
    await lab.click('source.copy');
    await lab.told('Code copied.');
    const code = await lab.page.evaluate(() => navigator.clipboard.readText());
    assert.match(code, / Core::on_vote_request\(/);
    assert.ok(readFileSync(new URL('../../engine/core/raft/core.cpp', import.meta.url), 'utf8').includes(code));
    await lab.click('source.close');

    await lab.click('rules.switch');
    await lab.click('rules.off.second_vote');
    await lab.click('rules.breaks.second_vote');
    await lab.until('two runs side by side', ({ view, regions }) => view.compares && regions['b.stage']);
    await picture(lab, 'page-rules-counterexample');
  },

  'the source is kept for offline use once it was shown': async ({ folder, context, lab }) => {
    const server = await serve(folder, 0);
    const watched = await context(small, server.url);
    const page = await lab(watched, server.url, query);
    await openSource(page);
    while (!await page.page.evaluate(async () => {
      await navigator.serviceWorker.ready;
      const cache = await caches.open((await caches.keys())[0]);
      return (await cache.keys()).some(({ url }) => url.endsWith('/rules.txt'));
    })) await page.page.waitForTimeout(100);
    server.closeAllConnections();
    await new Promise((closed) => server.close(closed));

    await openSource(await lab(watched, server.url, query));
    // The browser itself reports the requests that failed.
    const expected = /ERR_CONNECTION_REFUSED|ERR_FAILED|fetching the script/;
    watched.complaints = watched.complaints.filter((line) => !expected.test(line));
  },
};
