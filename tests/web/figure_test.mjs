// Figures in an article: ?embed=1, and its messages.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { drawn, figureOf, inspect, until } from './figures.mjs';
import { host } from './hosts.mjs';
import { scratch } from './published.mjs';
import { cli, picturePath, suite } from './suite.mjs';

const test = suite('figure');

const narrow = { viewport: { width: 390, height: 640 }, hasTouch: true, isMobile: true };

// A page of another's with frames. `send` posts a message to the first one and returns its answer. `answer`: as
// for host().
async function article({ context, folder }, queries, settings, answer) {
  const frames = queries.map((query) => `<iframe src="./?embed=1&${query}" width="340" height="400"></iframe>`);
  const sent = []; // [path, bytes]
  const site = await host(folder, (path, response) => {
    response.on('finish', () => sent.push([path.split('/').pop(), Number(response.getHeader('Content-Length') ?? 0)]));
    if (path !== '/mine') return answer?.(path, response);
    response.writeHead(200, { 'Content-Type': 'text/html' }).end(`<link rel="icon" href="icon.svg">
      <meta name="viewport" content="width=device-width">
      <script>told = []; onmessage = ({ data }) => told.push(data)</script>
      ${frames.join('<p style="height: 200vh"></p>')}`);
    return true;
  });
  const page = await (await context(settings, site.url)).context.newPage();
  page.on('close', site.stop);
  await page.goto(`${site.url}mine`);
  const told = (test) => page.waitForFunction(`told.find((said) => ${test})`).then((found) => found.jsonValue());
  await told("said.raftarium === 'listening'");
  let messages = 0;
  const send = async (message) => {
    messages += 1;
    await page.evaluate((one) => window[0].postMessage(one, '*'), { ...message, id: messages });
    return told(`said.id === ${messages}`);
  };
  return { page, frames: page.mainFrame().childFrames(), sent, send, told };
}

test('is calm, shares its files, and costs nothing out of sight', async (tools) => {
  const { page, frames, sent, send, told } = await article(tools,
    ['scenario=split_brain&v=8&t=2700000&until=2800000&logs', 'scenario=snapshot_catch_up&v=8&t=2000000']);
  const { time_us: timeUs, playing } = await drawn(frames[0]);
  assert.deepEqual([timeUs, playing], [2_700_000, false]);
  await send({ raftarium: 'play' });
  assert.equal((await told("said.raftarium === 'end'")).time_us, 2_800_000);
  const names = () => sent.map(([file]) => file);
  assert.ok(!names().includes('snapshot_catch_up.json'), 'the second figure is out of sight');

  await send({ raftarium: 'load', scenario: 'split_brain', speed: 0.001 });
  await send({ raftarium: 'play' });
  await page.locator('iframe').last().scrollIntoViewIfNeeded();
  await drawn(frames[1]);
  const pictures = () => frames[0].evaluate("document.querySelector('raft-lab').pictures");
  const before = await pictures();
  await frames[1].getByRole('button', { name: 'Play', exact: true }).click();
  await until(frames[1], 'it has played', (figure) => figure.state.time_us > 2_100_000);
  assert.ok(await pictures() <= before + 1);
  assert.deepEqual(names().filter((file) => file.endsWith('.wasm')), ['figure.wasm']);
});

test('in the sandbox that the manual gives, the laboratory that it opens can save files', async (tools) => {
  const manual = readFileSync(new URL('../../assets/docs/authors/sharing.md', import.meta.url), 'utf8');
  const sandbox = /`(allow-scripts [^`]*)`/.exec(manual)[1];
  const site = await host(tools.folder, (path, response) => path === '/mine' &&
    Boolean(response.writeHead(200, { 'Content-Type': 'text/html' }).end(`<link rel="icon" href="icon.svg">
      <div id="one"><iframe src="./?embed=1&scenario=leader_crash&v=8&t=900ms" width="600" height="400"
        sandbox="${sandbox}"></iframe></div>`)));
  try {
    const watched = await tools.context({}, site.url);
    const page = await watched.context.newPage();
    await page.goto(`${site.url}mine`);
    const link = (await figureOf(page, 'one')).getByRole('link', { name: 'Open in the laboratory' });
    const [opened] = await Promise.all([watched.context.waitForEvent('page'), link.click()]);
    await opened.waitForURL(/scenario=/);
    const lab = await tools.lab({ page: opened }, site.url);
    await lab.ready();
    await lab.click('share');
    await lab.click('share.exports');
    const [file] = await Promise.all([opened.waitForEvent('download'), lab.click('exports.svg')]);
    assert.match(readFileSync(await file.path(), 'utf8'), /^<svg/);
    // Chromium warns that such a frame can remove its sandbox, which holds only for a frame of the page's own site.
    watched.complaints = watched.complaints.filter((line) => !line.includes('can escape its sandboxing'));
  } finally {
    await site.stop();
  }
});

test('shows two runs, and lets its reader change a named setting', async (tools) => {
  const { frames: [frame], send } = await article(tools,
    ['scenario=disruptive_returner&v=8&t=1s&compare=members%3D3&settings=pre_vote']);
  await drawn(frame);
  const { regions } = await inspect(frame);
  assert.ok(regions['b.member.3'] && !regions['b.member.4'] && !regions['settings.latency']);
  const [x, y, width, height] = regions['settings.pre_vote'];
  await frame.locator('canvas').click({ position: { x: x + width / 2, y: y + height / 2 }, delay: 100 });
  await until(frame, 'B has changed', (figure) => figure.state.touched);
  const refused = await send({ raftarium: 'load', scenario: 'split_brain', settings: 'pre_vot' });
  assert.match(JSON.stringify(refused), /settings: unknown setting/);
});

// The fragment of a link to four moves at time 0, of which the first is the setup, with a note after the second.
function movesByHand() {
  const at = { at: '0s' };
  const deliver = (from, to, type) => ({ ...at, do: 'deliver', from, to, type, at_once: true });
  const after = (actions) => ({ ...at, follows: { event: 'start', actions } });
  const file = join(scratch(), 'by_hand.json');
  writeFileSync(file, JSON.stringify({ raftarium: 8, title: 'One <b>vote</b> is enough', duration: '3s',
    cluster: { members: 3, dialect: 'paper' },
    actions: [{ ...at, do: 'crash', node: 'S3' }, { ...at, do: 'timeout', node: 'S1' },
      deliver('S1', 'S2', 'MsgVote'), deliver('S2', 'S1', 'MsgVoteResp')],
    start: after(1), moments: [{ ...after(3), say: 'Will <i>S1</i> win?' }],
    recording: { at: '0s', events: 4, digest: '0'.repeat(16) } }));
  return /#s=\S+/.exec(execFileSync(cli, ['share', file], { encoding: 'utf8', stdio: 'pipe' }))[0];
}

test('a replay of moves by hand stops at its note, on a page of another origin', async (tools) => {
  const site = await host(tools.folder, (path, response) => {
    response.writeHead(200, { 'Content-Type': 'text/html' }).end(`<link rel="icon" href="data:,">
      <iframe src="${tools.origin}?embed=1&replay${movesByHand()}" width="640" height="480"></iframe>`);
    return true;
  });
  tools.t.after(site.stop);
  const { context } = await tools.context({ pixels: true }, `http://${new URL(site.url).hostname}:`);
  const page = await context.newPage();
  await page.goto(site.url);
  const [frame] = page.mainFrame().childFrames();
  await drawn(frame);
  assert.notEqual(new URL(frame.url()).origin, new URL(page.url()).origin);
  assert.equal(await frame.locator('.title').textContent(), 'One <b>vote</b> is enough');
  assert.equal(await frame.getByRole('slider').getAttribute('aria-valuetext'), 'move 0 of 3');
  const playUntil = async (position) => {
    await frame.getByRole('button', { name: 'Play', exact: true }).click();
    await frame.locator(`[aria-valuetext="${position}"]`).waitFor({ timeout: 60_000 });
    await until(frame, 'it stops', ({ state }) => !state.playing);
    assert.equal(await frame.getByRole('slider').getAttribute('aria-valuetext'), position);
  };
  await playUntil('move 2 of 3');
  assert.equal(await frame.locator('.note').textContent(), 'Will <i>S1</i> win?');
  await page.screenshot({ path: picturePath('figure_note.png') });
  await playUntil('move 3 of 3');
  assert.match(await frame.locator('.story').textContent(), /S1 wins/);
});

test("each parameter in the manual's table has its effect", async (tools) => {
  const manual = readFileSync(new URL('../../assets/docs/authors/sharing.md', import.meta.url), 'utf8');
  const table = /^### URL parameters[^]*?^### /m.exec(manual)[0].match(/^\| `.*?\|/gm);
  const page = await (await tools.context({ viewport: { width: 700, height: 700 }, colorScheme: 'light' }))
    .context.newPage();
  const look = async (query) => {
    await page.goto(`${tools.origin}figure.html?scenario=split_brain&v=8${query}`);
    const state = await drawn(page);
    const colours = await page.locator('.figure').evaluate((figure) => figure.getAttribute('style') + figure.className);
    return { ...state, ...await inspect(page), colours };
  };
  const usual = await look('');
  const adds = (name) => ({ regions }) => [regions, usual.regions]
    .map((all) => Object.keys(all).some((one) => one.startsWith(name))).join() === 'true,false';
  const file = join(scratch(), 'recording.json');
  writeFileSync(file, JSON.stringify({ raftarium: 8, title: 'Recorded', duration: '3s',
    recording: { at: '1s', digest: '0'.repeat(16) } }));
  const [recording] = /#s=\S+/.exec(execFileSync(cli, ['share', file], { encoding: 'utf8', stdio: 'pipe' }));
  const recolours = ({ colours }) => colours !== usual.colours;
  // The first virtual millisecond takes a real second.
  const isSlow = async () => {
    await page.evaluate("document.querySelector('raft-lab').play()");
    return await until(page, 'it plays', ({ pictures, state }) => pictures > 8 && state.time_us) < 20_000;
  };
  /** @type {Record<string, [string, (seen: any) => boolean | Promise<boolean>]>} */
  const effects = {
    moment: ['=2', ({ moment, time_us: timeUs }) => Boolean(moment) && timeUs > usual.time_us],
    from: ['=1s&t=2s', ({ from_us: fromUs }) => fromUs === 1e6],
    until: ['=1.5s', ({ until_us: untilUs }) => untilUs === 1.5e6],
    event: [`=2&t=0${movesByHand()}`, ({ what }) => what.startsWith('S1 starts an election')],
    replay: [`&from=200ms${recording}`, ({ time_us: timeUs, until_us: untilUs }) => timeUs === 2e5 && untilUs === 1e6],
    speed: ['=0.001', isSlow],
    stage: ['=rows', ({ regions }) => regions['member.1'][0] === regions['member.2'][0]],
    disks: ['=on', adds('disk.')],
    logs: ['', ({ regions }) => regions['member.3'][1] < usual.regions['member.3'][1] - 30],
    settings: ['=pre_vote,latency', adds('settings.latency')],
    theme: ['=dark', recolours],
    ground: ['=fffdf8', recolours],
    accent: ['=b3401a', recolours],
  };
  assert.deepEqual(table.join().match(/(?<=`)\w+/g), Object.keys(effects));
  for (const [name, [value, holds]] of Object.entries(effects)) {
    assert.ok(await holds(await look(`&${name}${value}`)), name);
  }
});

test('says that a browser is too old for it', async ({ context, origin }) => {
  const watched = await context();
  // As iOS does before 16.4.
  await watched.context.addInitScript("CSSStyleSheet = function () { throw new TypeError('Illegal constructor'); }");
  const page = await watched.context.newPage();
  await page.goto(`${origin}figure.html?scenario=split_brain`);
  await page.getByText(/too old.*iOS 16\.4/).waitFor();
  watched.complaints.length = 0; // the browser reports that error
});

test('obeys messages, and says what is wrong with them', async (tools) => {
  const { frames: [frame], sent, send, told } = await article(tools, ['scenario=first_election&ground=fffdf8']);
  const ground = () => frame.locator('.figure').evaluate((figure) => getComputedStyle(figure).backgroundColor);
  assert.equal((await send({ raftarium: 'seek', t: '0.8s' })).time_us, 800_000);
  assert.equal((await send({ raftarium: 'seek', t: 900_000 })).time_us, 900_000);
  assert.equal(await ground(), 'rgb(255, 253, 248)');
  /** @type {[object, RegExp][]} */
  const refusals = [
    [{ raftarium: 'seek', t: 'late' }, /^t: expected a time in microseconds/],
    [{ raftarium: 'rewind' }, /^unknown command "rewind"; known: load, play/],
    [{ raftarium: 'colours', accent: 'red' }, /^accent: expected a colour/],
    [{ raftarium: 'load', scenario: 'split_brain', moment: 9 }, /^moment: expected the number of one of/],
    [{ raftarium: 'do', action: { do: 'crash', node: 'S9' } }, /node: expected S1 to S\d/],
    [{ raftarium: 'load', scenario: { raftarium: 2, title: 'T', duration: 1 } }, /duration: expected a time/],
  ];
  for (const [message, expected] of refusals) assert.match((await send(message)).message, expected);
  const { title, time_us: timeUs } = await send({ raftarium: 'colours', theme: 'dark' });
  assert.deepEqual([title, timeUs, await ground()], ['First election', 900_000, 'rgb(14, 18, 23)']);

  assert.equal((await send({ raftarium: 'do', action: { do: 'crash', node: 'leader' } })).touched, true);
  await told("said.raftarium === 'story' && /^S\\d crashes/.test(said.what)");
  const { moment } = await send({ raftarium: 'load', scenario: 'survives_on_some', moment: 2, logs: true });
  assert.equal(moment, 'S2 wins');
  assert.ok((await send({ raftarium: 'step' })).time_us > (await send({ raftarium: 'step', back: true })).time_us);
  // Letters of other languages need no further file.
  const requests = sent.length;
  await send({ raftarium: 'do', action: { do: 'put', key: 'ключ', value: 'é' } });
  await send({ raftarium: 'play' });
  await until(frame, 'time has passed', (figure) => figure.state.time_us > 1_950_000);
  assert.equal(sent.length, requests);
});

test('answers in order, and opens the links that Share gives', async (tools) => {
  const { page, send, told } = await article(tools, ['scenario=first_election']);
  await page.evaluate(() => [{ raftarium: 'seek', t: 4.35 * 1e5 }, { raftarium: 'colours', ground: 101010 },
    { raftarium: 'rewind' }].forEach((one) => window[0].postMessage({ ...one, id: one.raftarium }, '*')));
  await told("said.id === 'seek'");
  await told("said.id === 'rewind'");
  assert.deepEqual(await page.evaluate('told.filter((one) => one.id).map((one) => [one.id, one.time_us])'),
    [['seek', 435_000], ['colours', 435_000], ['rewind', undefined]]);
  const scenario = 'https://example.org/raft/?scenario=split_brain&v=8&t=2800000&paused';
  const { title, time_us: timeUs } = await send({ raftarium: 'load', scenario });
  assert.deepEqual([title, timeUs], ['Split brain', 2_800_000]);
  assert.equal((await send({ raftarium: 'load', scenario, t: 1.1 * 1e6 })).time_us, 1_100_000);
});

test('shows the same run as in the third release, unless its address is a new one', async (tools) => {
  const { moment } = JSON.parse(readFileSync(new URL('../released/third/links.json', import.meta.url), 'utf8'));
  const { frames: [frame], send } = await article(tools, [moment.link.slice(1)]);
  const isFormer = async () => BigInt((await inspect(frame)).frame.digest) === BigInt(`0x${moment.digest}`);
  await drawn(frame);
  assert.equal(await isFormer(), true);
  const scenes = new Map([[{ v: 7, t: 2_800_000 }, false], [{ t: '2.8s' }, false], [{ v: 6, t: '2.8s' }, true]]);
  for (const [parts, former] of scenes) {
    await send({ raftarium: 'load', scenario: 'split_brain', ...parts });
    assert.equal(await isFormer(), former, JSON.stringify(parts));
  }
});

for (const release of ['fourth', 'fifth', 'sixth']) {
  test(`shows the same run as in the ${release} release`, async (tools) => {
    const { moment } = JSON.parse(readFileSync(new URL(`../released/${release}/links.json`, import.meta.url), 'utf8'));
    const { frames: [frame] } = await article(tools, [moment.link.slice(1)]);
    await drawn(frame);
    assert.equal(BigInt((await inspect(frame)).frame.digest), BigInt(`0x${moment.digest}`));
  });
}

test('opens its scenario after a failure', async (tools) => {
  let fails = true;
  const { page, frames, told } = await article(tools, ['scenario=split_brain', 'scenario=leader_crash'], undefined,
    (path, response) => fails && path.endsWith('/split_brain.json') &&
      response.writeHead(200, { 'Content-Type': 'text/html' }).end('Log in to this network'));
  await told("said.raftarium === 'failed'");
  fails = false;
  await frames[0].getByRole('button', { name: 'Replay' }).click();
  await frames[0].getByText('Press play').waitFor();

  await frames[1].locator('raft-lab').waitFor();
  await page.evaluate(() => window[1].postMessage({ raftarium: 'load', scenario: '{', id: 'wrong' }, '*'));
  await told("said.id === 'wrong'");
  assert.equal(await frames[1].locator('canvas').count(), 0); // it would be black
  await page.locator('iframe').last().scrollIntoViewIfNeeded();
  assert.equal((await drawn(frames[1])).title, 'Leader crash');
});

test('is broken with a finger, survives the loss of its graphics, and goes on in the laboratory', async (tools) => {
  const { page, frames: [frame] } = await article(tools, ['scenario=first_election&v=8&t=900000'], narrow);
  await drawn(frame);
  await frame.locator('canvas').evaluate((canvas) => canvas.dispatchEvent(new Event('webglcontextlost')));
  const { pictures } = await until(frame, 'it draws', (figure) => ({ pictures: figure.pictures }));
  await until(frame, 'it draws again', (figure, before) => figure.pictures > before, pictures);
  const [x, y, width, height] = (await inspect(frame)).regions['member.2'];
  await frame.locator('canvas').tap({ position: { x: x + width / 2, y: y + height / 2 } });
  await frame.getByRole('button', { name: 'Crash' }).tap();
  await until(frame, 'it plays on', (figure) => figure.state.touched && figure.state.time_us > 900_000);
  await frame.getByRole('button', { name: 'Pause' }).tap();
  await until(frame, 'it is paused', (figure) => !figure.state.playing);
  const here = (await inspect(frame)).frame;
  assert.equal(here.members[1].process, 'crashed');
  const [opened] = await Promise.all([page.context().waitForEvent('page'),
    frame.getByRole('link', { name: 'Open in the laboratory' }).tap()]);
  const lab = await tools.lab({ page: opened }, tools.origin);
  await opened.waitForLoadState();
  await lab.ready();
  const there = await lab.frame();
  assert.deepEqual([there.time_us, there.digest], [here.time_us, here.digest]);
});
