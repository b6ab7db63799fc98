// The page in WebKit, the engine of Safari, if WebKitGTK is installed. No test exports WebM, because
// VideoEncoder.isConfigSupported() crashes WebKitGTK 2.50 in GStreamer.

import assert from 'node:assert/strict';
import { small } from './browser.mjs';
import { host } from './hosts.mjs';
import { Lab } from './lab.mjs';
import { suite } from './suite.mjs';
import { missing, webkit } from './webkit.mjs';

const test = suite('webkit', { skip: missing.length > 0 && `there is no ${missing.join(', no ')}`, timeout: 300_000 });

const moment = '?scenario=split_brain&v=8&t=2800000&paused';
const figure = "document.querySelector('#longest-log.live iframe.ready')?.contentDocument.querySelector('raft-lab')";

test('a visit: the same run as in Chromium, keys, a reload, a link, and a search', async ({ open, origin, t }) => {
  const chromium = await open(moment, small);
  const { digest } = await chromium.frame();
  await chromium.page.close();
  const page = await webkit(t);
  const lab = await new Lab(page, origin).open();
  await lab.place('welcome.purpose');

  await lab.open('?t=600000&paused');
  const { id } = await lab.leader();
  await lab.click(`member.${id}`);
  await lab.press('c');
  await lab.until('it has crashed', ({ frame, wanted }) => frame.members[wanted - 1].process === 'crashed', id);
  await lab.pause();
  await lab.press('/');
  await lab.place('palette.field');
  await page.keyboard.type('light');
  await lab.until('it looks for that', ({ view }) => view.filter === 'light');
  await lab.press('Escape');
  const before = await lab.until('they are gone', ({ frame, view }) => !view.popup && frame.digest);
  await page.reload();
  await lab.ready();
  assert.equal((await lab.frame()).digest, before);

  await lab.open(moment);
  assert.equal((await lab.frame()).digest, digest);
  await lab.click('share');
  await lab.click('share.share');
  await lab.until('the link is copied', ({ view }) => view.notice?.startsWith('Link copied'));
  await lab.open('?scenario=first_election&v=8&t=600000&paused');
  for (const region of ['more', 'more.search', 'card.choice.1']) await lab.click(region);
  await lab.until('a worker has found a run', ({ view }) => view.card?.title.startsWith('Found'));
  await lab.press('Control+v');
  await lab.until('the link is open', ({ frame, wanted }) => frame.digest === wanted, digest);
  assert.deepEqual(await page.complaints(), []);
});

test('Back and the zoom redraw a canvas, and a figure that cannot load says so', async ({ folder, t }) => {
  let isOffline = false;
  const server = await host(folder, (path, response) =>
    isOffline && path === '/figure.html' && Boolean(response.destroy()));
  t.after(server.stop);
  const page = await webkit(t);
  const chapter = `${server.url}answers/elections.html#longest-log`;
  // `count` gives the number of frames drawn so far.
  const leaveAndReturn = async (count) => {
    for (let before; before !== (before = await page.evaluate(count));) await page.waitForTimeout(1000);
    await page.evaluate(`addEventListener('pagehide', () => (window.drawn = ${count}))`);
    await page.goto(`${server.url}licences.txt`);
    await page.goBack();
    await page.until(`${count} > window.drawn`);
  };
  // WebDriver cannot zoom. The property has the same effect on the layout, and none on devicePixelRatio either.
  const zoom = async (canvas) => {
    await page.evaluate("document.documentElement.style.zoom = '2'");
    await page.until(`Math.abs(${canvas}.width - 2 * ${canvas}.clientWidth) < 3`);
  };

  const lab = await new Lab(page, server.url).open(moment);
  await lab.settled();
  await leaveAndReturn('raftarium.frame().view.pictures');
  await zoom("document.getElementById('stage')");
  await page.goto(`${server.url}figure.html?scenario=split_brain`);
  await page.until("document.querySelector('raft-lab').pictures");
  await zoom("document.querySelector('raft-lab').shadowRoot.querySelector('canvas')");
  await page.goto(chapter);
  await page.until(`${figure}?.pictures`);
  await leaveAndReturn(`${figure}.pictures`);
  assert.deepEqual(await page.complaints(), []);

  isOffline = true;
  await page.goto(`${server.url}answers/safe_writes.html#on-two-servers`);
  await page.until("document.getElementById('on-two-servers').innerText.includes('could not be loaded')");
});
