// Measures how fast the page loads on a phone: node measure.mjs [--json] [--runs N] PAGE
//
// Chromium limits its network to 10 Mb/s with 40 ms round trip, and its processor to a quarter. Each run is a first
// visit, in a window that has finished opening; the median counts. These times depend on the machine and on its load,
// which is printed. So a missed goal is reported, and is not a regression (Figure::floor() in tests/bench/bench.h).
//
// An experiment is measured without those limits, from the click on "Measure". That includes starting its workers.
//
// The frames of a playing scenario are measured in processor time of the page's thread.

import { cpus, loadavg } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { serve } from '../../web/serve.mjs';
import { launch, watchedContext } from './browser.mjs';
import { Lab } from './lab.mjs';

const network = { offline: false, latency: 40, downloadThroughput: 10e6 / 8, uploadThroughput: 10e6 / 8 };
const slower = 4;
// In ms.
const goals = { 'first screen': 500, 'takes input': 2000, 'first dots': 300, '1,000 failovers': 2000 };
const marks = {
  'first paint': 'first-paint',
  'first screen': 'first-contentful-paint', // its text, picture and link are all in index.html
  'program there': 'raftarium:program',
  'world there': 'raftarium:world',
  'first picture': 'raftarium:first-picture',
  'takes input': 'raftarium:ready',
  'a leader': 'raftarium:leader',
};

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { json: { type: 'boolean' }, runs: { type: 'string', default: '5' } },
});
if (positionals.length !== 1 || !(Number(options.runs) > 0)) {
  console.error('usage: node measure.mjs [--json] [--runs N] PAGE');
  process.exit(2);
}

const browser = await launch();
const site = await serve(resolve(positionals[0]), 0);
const runs = [];
for (let run = 0; run < Number(options.runs); run += 1) runs.push({ ...await visit(), ...await experiment() });
const frameMs = await frames();
await browser.close();
site.closeAllConnections();
site.close();

const result = {};
for (const name of Object.keys(runs[0])) result[name] = Math.round(median(runs.map((run) => run[name])));
const missed = Object.entries(goals).filter(([name, ms]) => result[name] > ms);
if (options.json) {
  console.log(JSON.stringify({
    ...result, runs: runs.length, goals_missed: missed.map(([name]) => name), frame: { ms: frameMs },
  }));
} else {
  for (const [name, value] of Object.entries(result)) {
    const unit = name.startsWith('bytes') ? 'B ' : 'ms';
    const goal = goals[name] ? `   goal: ${goals[name]} ${unit}${value > goals[name] ? ', missed' : ''}` : '';
    console.log(`${name.padEnd(28)}${String(value).padStart(8)} ${unit}${goal}`);
  }
  console.log(`${'a frame'.padEnd(28)}${frameMs.toFixed(2).padStart(8)} ms`);
  console.log(`load of the machine: ${loadavg()[0].toFixed(1)} on ${cpus().length} processors`);
}

function median(values) {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];
}

// A new window loads pages of the browser's own, which take most of a core for a second. They are no part of a visit.
async function browserAtRest() {
  const session = await browser.newBrowserCDPSession();
  const usedS = async () => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
  };
  for (const end = Date.now() + 10_000; Date.now() < end;) {
    const before = await usedS();
    await new Promise((later) => setTimeout(later, 250));
    if (Math.abs(await usedS() - before) < 0.03) break;
  }
  await session.detach();
}

// Times are in ms since the start of the navigation.
async function visit() {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, deviceScaleFactor: 2 });
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await browserAtRest();
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', network);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: slower });
  const ended = [];
  devtools.on('Network.loadingFinished', (event) => ended.push(event));
  await page.goto(site.url, { waitUntil: 'commit' });
  // Not with waitForFunction(), because its script would delay the first picture.
  const until = async (what, expression) => {
    for (const end = Date.now() + 60_000; ; await new Promise((later) => setTimeout(later, 250))) {
      if ((await devtools.send('Runtime.evaluate', { expression })).result.value) return;
      if (Date.now() > end) throw new Error(`no ${what} within a minute`);
    }
  };
  await until('program', 'window.raftarium !== undefined');
  await until('leader', "performance.getEntriesByName('raftarium:leader').length > 0");
  const times = await page.evaluate((names) => Object.fromEntries(Object.entries(names).map(([name, entry]) =>
    [name, performance.getEntriesByName(entry)[0]?.startTime ?? NaN])), marks);
  const bytes = (entries) => entries.reduce((sum, entry) => sum + entry.encodedDataLength, 0);
  const first = await page.evaluate(() => {
    const at = performance.getEntriesByName('raftarium:first-picture')[0].startTime;
    const loaded = /** @type {PerformanceResourceTiming[]} */ (performance.getEntriesByType('resource'));
    return loaded.filter((entry) => entry.responseEnd <= at).reduce((sum, entry) => sum + entry.transferSize, 0);
  });
  await context.close();
  return { ...times, 'bytes to the first picture': first, 'bytes in all': bytes(ended) };
}

async function experiment() {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  const lab = await new Lab(await context.newPage(), site.url).open('?scenario=first_election&paused&controls=all');
  await browserAtRest();
  await lab.click('view.measure');
  await lab.page.locator('#figures').waitFor({ state: 'attached' });
  const [asked, first, all] = await lab.page.evaluate(() => ['experiment', 'first-runs', 'all-runs']
    .map((name) => performance.getEntriesByName(`raftarium:${name}`)[0].startTime));
  await context.close();
  return { 'first dots': first - asked, '1,000 failovers': all - asked };
}

// Runs in the page. Takes over its clock, so that every machine draws the same frames. Its result draws one.
function takeOverFrames() {
  let due = [];
  let now = performance.now();
  window.requestAnimationFrame = (draw) => due.push(draw);
  return () => {
    now += 1000 / 60;
    const requested = due;
    if (requested.length === 0) throw new Error('the page has stopped drawing');
    due = [];
    for (const draw of requested) draw(now);
  };
}

// Returns the median time of a frame.
async function frames() {
  const [warmUpRounds, rounds, calls] = [6, 9, 100];
  const { context } = await watchedContext(browser, site.url);
  const lab = await new Lab(await context.newPage(), site.url).open('?scenario=nemesis&t=2s&paused');
  await lab.settled();
  const devtools = await context.newCDPSession(lab.page);
  await devtools.send('Performance.enable');
  const threadMs = async () =>
    1000 * (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime').value;
  const work = await lab.page.evaluateHandle(takeOverFrames);
  await lab.press('Space');
  const times = [];
  for (let round = 0; round < warmUpRounds + rounds; round += 1) {
    const before = await threadMs();
    await work.evaluate((draw, count) => {
      for (let call = 0; call < count; call += 1) draw();
    }, calls);
    times.push((await threadMs() - before) / calls);
  }
  if (!(await lab.view()).playing) throw new Error('the scenario has ended during the measurement');
  await context.close();
  return median(times.slice(warmUpRounds));
}
