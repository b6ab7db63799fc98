// Logs of a real cluster in the page: read, shown, and reproduced.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { small } from './browser.mjs';
import { drop, logs } from './steps.mjs';
import { suite } from './suite.mjs';

const test = suite('logs');

const shown = (lab) => lab.until('what the logs tell', ({ view, regions }) =>
  view.logs && regions['incident.why.0'] && regions['incident.story.1'] && view.story);
const loaded = (lab) => lab.page.evaluate(() => performance.getEntriesByType('resource')
  .map((entry) => entry.name.split('/').pop()));

test('three files show the leaders and the reasons, and the incident is reproduced', async ({ open, picture }) => {
  const lab = await open('?scenario=first_election&v=8&t=600000&paused');
  const { digest } = await lab.frame();
  assert.ok(!(await loaded(lab)).includes('logs.wasm'), 'nobody needs it who has no logs');
  await drop(lab, logs);
  const story = await shown(lab);
  assert.match(story, /^3 members/m);
  assert.match(story, /S3 leads in term 2/);
  assert.match(story, /S2 leads in term 3/);
  await picture(lab, 'page-logs');
  await lab.press('Escape');
  await lab.until('the laboratory is as it was', ({ frame, wanted }) => frame?.digest === wanted, digest);
  await drop(lab, logs);
  await shown(lab);
  await lab.click('incident.reproduce');
  await lab.until('the scenario is open', ({ frame, view }) =>
    frame?.members.length === 3 && view.scenario === 'incident' && view.playing);
  await lab.leader();
});

test('a recording of a program opens at its verdict, and steps back', async ({ open, picture }) => {
  const lab = await open('?scenario=first_election&v=8&t=600000&paused');
  const recording = new URL('../fuzz/corpus/recording/vote_not_saved.ndjson', import.meta.url);
  await drop(lab, [['run.ndjson', readFileSync(recording, 'utf8')]]);
  const story = await lab.until('the stage', ({ view, regions }) =>
    regions['watch.title'] && regions['member.3'] && view.story);
  assert.match(story, /^Broken: one vote a term/);
  await picture(lab, 'page-recording');
  await lab.click('transport.start');
  await lab.click('watch.close');
  await lab.until('the laboratory', ({ frame }) => frame?.members.length > 0);
});

test('on a phone, compressed, by the menu', async ({ open, picture }) => {
  const lab = await open('?t=600000&paused', {
    viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true,
  });
  const choosing = lab.page.waitForEvent('filechooser');
  await lab.tap('more');
  await lab.tap('more.open');
  await (await choosing).setFiles(logs.map(([file, text]) => ({
    name: `${file}.gz`, mimeType: 'application/gzip', buffer: gzipSync(text),
  })));
  assert.match(await shown(lab), /S2 leads in term 3/);
  await picture(lab, 'page-logs-telephone');
  await lab.tap('incident.close');
  await lab.until('the laboratory', ({ frame }) => frame?.members.length > 0);
});

test('pasted logs, scenarios, and other texts', async ({ open }) => {
  const lab = await open('?t=600000&paused', small);
  const paste = (text) => lab.page.evaluate((pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, text);
  const says = (wanted) => lab.until(`it says ${wanted}`, ({ view, wanted: what }) =>
    view.notice.includes(what), wanted);
  await drop(lab, [['mine.json', '{ "raftarium": 1, "seed": true }']]);
  await says('mine.json');
  await paste('Milk\nbread\n');
  await says('neither a scenario nor a log that mentions Raft');
  await drop(lab, [['a.bz2', 'BZh91AY'], ['b.txt', 'nothing']]);
  await says('a.bz2: is packed as bzip2');
  await paste(logs.map(([, text]) => text).join(''));
  await shown(lab);
  // Opening a scenario closes the logs.
  await drop(lab, [['other.json', JSON.stringify({
    raftarium: 1, title: 'Another', seed: 3, duration_ms: 1000, cluster: { members: 5 },
  })]]);
  await lab.until('it is open', ({ frame }) => frame?.title === 'Another');
});
