// Experiments in the page: their runs are played by workers.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { figures } from './steps.mjs';
import { suite } from './suite.mjs';

const test = suite('experiment');

const inWatch = (lab) => lab.until('Watch is back', ({ frame, view }) => view.view === 'watch' && frame);

test('the open cluster is run 1,000 times, a dot opens its run, and Back returns', async ({ open, picture }) => {
  const lab = await open('?scenario=three_sites&paused');
  await lab.place('view.measure');
  await lab.click('view.measure');
  const [headings, row] = await figures(lab.page);
  assert.deepEqual(headings.slice(0, 4), ['Until elected', 'median', '90 %', '99 %']);
  assert.match(row[3], /^[\d.]+ m?s \(.+\)$/);
  await picture(lab, 'page-experiment');

  await lab.click('experiment.first_dot.0');
  await lab.place('run.title');
  await picture(lab, 'page-experiment-run');
  await lab.page.goBack();
  await lab.until('the chart alone', ({ view }) => view.view === 'measure' && !view.run);
  await lab.page.goBack();
  assert.equal((await inWatch(lab)).members.length, 3);
  assert.equal(await lab.page.locator('#figures').count(), 0);
  assert.match(lab.page.url(), /scenario=three_sites/);

  await lab.page.evaluate(() => history.go(2));
  await lab.click('run.open');
  await inWatch(lab);
  await lab.page.goBack();
  await lab.until('the chart', ({ view, regions }) => view.view === 'measure' && regions['experiment.chart']);
});

test('a changed experiment is in the address, and gives the same numbers after a reload', async ({ open }) => {
  const lab = await open('?experiment=random_timeouts');
  await lab.place('experiment.chart');
  const before = lab.page.url();
  await lab.click('settings.fewer');
  await lab.until('the address follows', ({ wanted }) => location.href !== wanted && location.hash, before);
  const first = await figures(lab.page);
  await lab.page.reload();
  await lab.ready();
  assert.deepEqual(await figures(lab.page), first);

  await lab.click('share');
  await lab.click('share.exports');
  const [file] = await Promise.all([lab.page.waitForEvent('download'), lab.click('exports.figures')]);
  const { variants } = JSON.parse(await readFile(await file.path(), 'utf8'));
  assert.deepEqual(variants.map(({ runs }) => runs), first.slice(1).map(() => 400));
  await lab.click('view.watch');
  assert.equal((await inWatch(lab)).members.length, 4);
});

test('Cancel ends the workers, and a pasted mistake is told', async ({ open }) => {
  const lab = await open('?scenario=first_election&paused');
  const paste = (experiment) => lab.page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, JSON.stringify(experiment));
  await paste({ experiment: 1, question: 'failovr' });
  await lab.until('it is refused', ({ view }) => /failovr/.test(view.notice + view.report));
  await lab.press('Escape');

  const started = lab.page.waitForEvent('worker');
  await paste({ experiment: 1, question: 'failover', runs: 1_000_000 });
  const ended = (await started).waitForEvent('close');
  await lab.place('experiment.first_dot.0');
  await lab.click('experiment.cancel');
  await ended;
  assert.equal((await figures(lab.page)).length, 2);
  await lab.place('experiment.restart');
});
