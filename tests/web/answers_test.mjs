// From a question to its answer in the page, and the chapters of answers as plain pages.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { small } from './browser.mjs';
import { drawn, figureOf, inspect, pictureChapter, steerChapter } from './figures.mjs';
import { drop, paste } from './steps.mjs';
import { picturePath, suite } from './suite.mjs';

const test = suite('answers');

const showsAnswer = (lab, id) => lab.until(`the answer ${id}`, ({ view, wanted }) => view.answer === wanted, id);

test("a worker checks a teacher's chapter, and a refusal stays on the first screen", async ({ open, picture }) => {
  const chapter = (until, check) => `# Mine\n## Who leads?\n**S2.**\n\`\`\`raftarium\n${JSON.stringify({
    open: 'first_steps', related: ['figure-8'], steps: [{ until, say: 'S2 leads.', check }] })}\n\`\`\`\n`;
  const lab = await open('');
  await drop(lab, [['mine.md', chapter('leaders == 3', 'S2.role == leader')]]);
  await lab.place('report.text');
  await picture(lab, 'page-chapter-refused');
  await drop(lab, [['mine.md', chapter('leaders == 1', 'S2.role == leader')]]);
  await lab.until('it passes', ({ view }) => view.notice === 'mine.md passes its check.');
  await drop(lab, [['mine.md', chapter('leaders == 1', 'S2.role == follower')]]);
  await lab.place('report.text');
  await showsAnswer(lab, '1');
  await picture(lab, 'page-chapter-check');
});

test("an empty request ends a chapter's check, without a report", async ({ context, origin }) => {
  // The module alone, with workers that the test answers for.
  const page = await (await context()).context.newPage();
  const files = {
    '': '<link rel="icon" href="../icon.svg">',
    'chapters.json': '["a chapter"]',
    'chapters.mjs': readFileSync(new URL('../../web/page/chapters.mjs', import.meta.url), 'utf8'),
    'load.mjs': `export const laboratoryBinary = 0; window.workers = [];
      export const newWorker = () => ({ postMessage() { workers.push(this); }, terminate() { this.ended = true; } });`,
  };
  await page.route('**/alone/*', (route) => {
    const name = route.request().url().split('/').pop();
    return route.fulfill({ body: files[name], contentType: name ? 'text/javascript' : 'text/html' });
  });
  await page.goto(`${origin}alone/`);
  const seen = await page.evaluate(`(async () => {
    const chapters = new (await import('./chapters.mjs')).Chapters();
    const reports = [];
    const check = async (request) => {
      chapters.check(request, (result) => reports.push(result));
      await chapters.fetch();
      await new Promise((later) => setTimeout(later));
    };
    await Promise.all([check('left before the chapters have arrived'), check('')]);
    await check('left while it runs');
    await check('');
    const ended = workers.map((worker) => worker.ended);
    await check('wanted');
    workers.forEach((worker, at) => worker.onmessage({ data: ['result ' + at] }));
    await new Promise((later) => setTimeout(later));
    return { ended, reports, isOver: workers.at(-1).ended };
  })()`);
  assert.deepEqual(seen, { ended: [true], reports: ['result 1'], isOver: true });
});

test("a remote's F5 does not reload a presentation", async ({ open }) => {
  const lab = await open('?answer=roles&present', small);
  const reloads = () => lab.page.evaluate(() =>
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'F5', bubbles: true, cancelable: true })));
  assert.equal(await reloads(), false);
  await lab.press('q');
  await lab.until('the presentation has ended', ({ view }) => !view.presenting);
  assert.equal(await reloads(), true);
});

test('a typed question opens its answer', async ({ open, picture }) => {
  const lab = await open('?scenario=first_election&paused');
  await lab.click('ask_raft');
  await lab.place('palette.field');
  await lab.page.keyboard.type('why not vote for the longest log');
  await lab.until('it is typed', ({ view }) => view.filter.endsWith('longest log'));
  await picture(lab, 'page-ask');
  await lab.press('Enter');
  await showsAnswer(lab, 'longest-log');
  await picture(lab, 'page-answer');
});

test('every link of the pages leads to a file and an anchor', async ({ folder }) => {
  const pages = readdirSync(join(folder, 'answers')).filter((name) => name.endsWith('.html'));
  assert.ok(pages.length >= 15);
  for (const path of [...pages.map((name) => `answers/${name}`), 'article.html']) {
    for (const [, address] of readFileSync(join(folder, path), 'utf8').matchAll(/(?:href|src)="([^"]*)"/g)) {
      const url = new URL(address.replaceAll('&#38;', '&'), `file://${folder}/${path}`);
      if (url.protocol !== 'file:') continue;
      assert.ok(existsSync(url.pathname), `${path}: ${address}`);
      if (url.hash) assert.ok(readFileSync(url.pathname, 'utf8').includes(`id="${url.hash.slice(1)}"`), address);
    }
  }
});

test('a chapter reads without JavaScript on a phone, with a picture of each step', async ({ context, origin }) => {
  const phone = await context({ javaScriptEnabled: false, viewport: { width: 390, height: 664 } });
  const page = await phone.context.newPage();
  await page.goto(`${origin}answers/elections.html#longest-log`);
  const answer = page.locator('#longest-log');
  assert.equal(await answer.locator('h2').textContent(), 'Why not just vote for the longest log?');
  assert.match(await answer.locator('.steps:has(.harm) h3').textContent(), /: off/);
  assert.ok(await answer.locator('.harm img').isVisible());
  const picture = new URL(await answer.locator('.harm img').getAttribute('src'), page.url());
  assert.match(await (await fetch(picture)).text(), />S1<\/text>/);
  assert.ok(!await page.getByRole('searchbox').isVisible());
  assert.equal(await page.locator('iframe').count(), 0);
  assert.ok((await page.locator('html').boundingBox()).width <= 390);
});

test('figures load when they come into view, and let go when they leave', async ({ context, origin }) => {
  const page = await (await context()).context.newPage();
  await page.goto(`${origin}answers/elections.html`);
  await figureOf(page, 'election');
  assert.equal(await page.locator('#timer-reset iframe').count(), 0);
  await figureOf(page, 'timer-reset');
  await page.locator('#election iframe').waitFor({ state: 'detached' });
  assert.ok(await page.locator('iframe').count() <= 2);
  assert.ok((await drawn(await figureOf(page, 'election'))).time_us > 0);
});

test('the address of the former article has its chapter, whose buttons steer the figures', async (tools) => {
  const page = await (await tools.context()).context.newPage();
  await page.goto(`${tools.origin}article.html#two`);
  assert.equal(await page.locator('#on-two-servers #two').count(), 1);
  await steerChapter(page);
});

test('a chapter leads to the laboratory, and so do its search and the worksheet', async (tools) => {
  const page = await (await tools.context()).context.newPage();
  const lab = await tools.lab({ page }, tools.origin);
  const follow = async (path, act) => {
    await page.goto(`${tools.origin}answers/${path}`);
    await act();
    await page.waitForURL((url) => !url.pathname.includes('/answers/'));
    await lab.ready();
  };
  await follow('elections.html', () => page.locator('#longest-log').getByText('Open in the laboratory').click());
  await showsAnswer(lab, 'longest-log');
  await follow('index.html', async () => {
    await page.getByRole('searchbox').fill('When is votedFor cleared?');
    await page.keyboard.press('Enter');
  });
  await lab.place('palette.answer.voted-for-cleared');
  await follow('worksheet.html', () => page.locator('#task-3 .address').click());
  assert.equal((await lab.frame()).time_us, 1_000_000);
  await follow('worksheet.html', () => page.locator('#task-7 .address').click());
  await page.reload();
  await lab.ready();
  const frame = await lab.frame();
  assert.equal(frame.members.length, 5);
  assert.doesNotMatch(JSON.stringify(frame) + await page.title(), /Lost despite|overwrit/i);
});

test('the blue button breaks the rule, and the laboratory and the way back keep the harm', async (tools) => {
  const page = await (await tools.context({ reducedMotion: 'reduce' })).context.newPage();
  await page.goto(`${tools.origin}answers/elections.html#longest-log`);
  const frame = await figureOf(page, 'longest-log');
  const section = page.locator('#longest-log');
  const pressUntil = async (goal) => {
    while (await section.locator(goal).count() === 0) {
      await section.locator('button.next').click();
      await section.locator('.sentence.stopped').waitFor();
    }
  };
  await pressUntil('button:text-is("Now break the rule")');
  assert.match(await section.locator('.sentence small').textContent(), /^What do you expect without/);
  assert.equal(await page.evaluate("localStorage.getItem('raftarium.lessons')"), null);
  await pressUntil('.sentence.harm');
  assert.ok(!await section.getByRole('switch').isChecked());
  const { digest } = (await inspect(frame)).frame;
  await frame.evaluate("document.querySelector('raft-lab').do({ do: 'isolate', node: 'S2' })");
  await section.getByRole('button', { name: 'Back to the steps' }).click();
  await section.getByText('Open in the laboratory').click();
  await page.waitForURL(/&without&step=/);
  const lab = await tools.lab({ page }, tools.origin);
  await lab.ready();
  await lab.place('transport.play');
  assert.equal((await lab.frame()).digest, digest);
  await page.goBack();
  await section.locator('.sentence.harm').waitFor();
  await page.emulateMedia({ media: 'print' });
  assert.ok(await section.locator('.harm img').isVisible());
  await page.goto(`${tools.origin}answers/`);
  await page.locator('.done[data-key="answer:longest-log"]').waitFor();
});

test('a link shows an answer\'s figure and Next at once, and its switch plays only one step', async (tools) => {
  const page = await (await tools.context({ reducedMotion: 'reduce' })).context.newPage();
  await page.clock.install();
  await page.goto(`${tools.origin}answers/safe_writes.html#figure-8`);
  const section = page.locator('#figure-8');
  await section.locator('iframe.ready').waitFor();
  const [heading, next] = await Promise.all(['h2', 'button.next'].map((part) => section.locator(part).boundingBox()));
  assert.ok(heading.y >= 0 && next.y + next.height <= 800, `from ${heading.y} to ${next.y + next.height}`);
  await section.getByRole('switch').press('Space');
  const sentence = await section.locator('.sentence.stopped').textContent();
  await page.clock.fastForward(60_000);
  assert.equal(await section.locator('.sentence.stopped').textContent(), sentence);
  assert.ok(!await section.getByRole('switch').isChecked());
});

test('a quotation in a chapter is an aside', async ({ context, origin }) => {
  const page = await (await context({ javaScriptEnabled: false })).context.newPage();
  await page.goto(`${origin}answers/elections.html`);
  const markdown = readFileSync(new URL('../../assets/answers/02_elections.md', import.meta.url), 'utf8');
  assert.equal(await page.locator('aside').count(), markdown.match(/\n\n> /g).length);
  assert.match(await page.locator('#heartbeats aside').textContent(), /etcd/);
});

test("a chapter loads its script and its styles from the version's folder", async ({ folder }) => {
  for (const name of ['answers/elections.html', 'article.html']) {
    const loaded = readFileSync(join(folder, name), 'utf8').match(/[^"]*\.(js|css)(?=">)/g);
    assert.deepEqual(loaded.map((path) => path.replace(/^(\.\.\/)?[0-9a-f]{16}\//, '')), ['answers.css', 'live.js']);
  }
});

test('the addresses of released answers lead to them, also in another chapter', async ({ folder, context, origin }) => {
  const released = ['sixth', 'seventh', 'eighth', 'ninth'].flatMap((release) =>
    Object.entries(JSON.parse(readFileSync(new URL(`../released/${release}/answers.json`, import.meta.url), 'utf8'))));
  const page = await (await context()).context.newPage();
  for (const [chapter, ids] of released) {
    const html = readFileSync(join(folder, `answers/${chapter}.html`), 'utf8');
    for (const id of ids) assert.ok(html.includes(` id="${id}"`), `${chapter}.html#${id}`);
    const moved = /class="moved" id="([^"]*)"/.exec(html)?.[1];
    if (!moved) continue;
    await page.goto(`${origin}answers/${chapter}.html#${moved}`, { waitUntil: 'commit' });
    await page.locator(`section#${moved}`).waitFor();
  }
});

test('the handbook is beside the course, with whole commands and links that lead on', async ({ context, origin }) => {
  const page = await (await context()).context.newPage();
  await page.goto(`${origin}answers/context.html`);
  assert.equal(await page.locator('[rel=next]').count(), 0);
  await page.goto(`${origin}answers/`);
  await page.locator('#handbook').getByRole('link', { name: 'Troubleshooting', exact: true }).click();
  assert.equal(await page.locator('.above').textContent(), 'Handbook');
  const markdown = readFileSync(new URL('../../assets/answers/14_troubleshooting.md', import.meta.url), 'utf8');
  await page.locator('footer').waitFor();
  assert.deepEqual(await page.locator('pre').allTextContents(),
    [...markdown.matchAll(/^```sh\n(.*?)\n```/gms)].map((match) => match[1]));
  const addressOf = (name) => page.getByRole('link', { name, exact: true }).getAttribute('href');
  assert.equal(await addressOf('must be replaced'), '../answers/disks.html#lost-disk');
  assert.equal(await addressOf('large messages'), '../index.html?scenario=narrow_link');
});

test('a reload keeps presentation mode, and a shared link does not have it', async ({ open }) => {
  const lab = await open('?answer=longest-log&step=2');
  const hasMode = (isOn) => lab.until(`presenting is ${isOn}`, ({ view, wanted }) => view.presenting === wanted.isOn &&
    view.card?.progress.startsWith('2 of') && /[?&]present(&|$)/.test(location.search) === wanted.isOn, { isOn });
  const reload = async () => (await lab.page.reload(), lab.ready());
  await lab.press('q');
  await hasMode(true);
  await reload();
  await hasMode(true);
  await lab.page.evaluate(() => Object.defineProperty(navigator, 'clipboard', {
    value: { writeText: async (text) => void (document.body.dataset.copied = text) },
  }));
  for (const region of ['more', 'more.sharing', 'share.share']) await lab.click(region);
  assert.match(await lab.page.locator('body[data-copied]').getAttribute('data-copied'), /\?answer=longest-log&step=2$/);
  await hasMode(true);
  await lab.press('q');
  await hasMode(false);
  await reload();
  await hasMode(false);
});

test('a pasted answer keeps its step and switch over a reload, and back from the laboratory', async ({ open }) => {
  const lab = await open('?course', small);
  await lab.place('course.path');
  await lab.press('Escape');
  await paste(lab, 'Seen this? https://raft.example/?answer=longest-log&without&step=3 Odd.');
  await lab.click('card.back');
  const isThere = () => lab.until('step 2', ({ view }) =>
    view.card?.progress.startsWith('2 of') && location.search === '?answer=longest-log&without&step=2');
  await isThere();
  await lab.page.reload();
  await lab.ready();
  await isThere();
  assert.equal(await lab.page.title(), 'Why not just vote for the longest log? · Raftarium');
  await lab.click('answer.laboratory');
  await lab.until('the laboratory', () => location.hash);
  await lab.page.reload();
  await lab.ready();
  await showsAnswer(lab, 'longest-log');
  await lab.page.goBack();
  await isThere();
});

test('no program has the chapters, and the search works before they arrive', async (tools) => {
  const version = readdirSync(tools.folder).find((name) => /^[0-9a-f]{16}$/.test(name));
  for (const name of ['raftarium.wasm', 'figure.wasm', 'logs.wasm']) {
    assert.ok(!readFileSync(join(tools.folder, version, name)).includes('## Why not just vote'), name);
  }
  const watched = await tools.context(small);
  const request = new Promise((resolve) => watched.context.route('**/chapters.json', resolve, { times: 1 }));
  const lab = await tools.lab(watched, tools.origin, '?scenario=first_election&paused');
  await lab.click('ask_raft');
  await lab.place('palette.notice');
  await lab.page.keyboard.type('longest log');
  await lab.place('palette.open.longest_log');
  await (await request).continue();
  await lab.place('palette.answer.longest-log');
});

if (process.env.RAFTARIUM_LONG) {
  test('a chapter, as pictures', async ({ browser, origin }) => pictureChapter(await browser(), origin, 'chromium'));
  test('the worksheet fits two pages', async ({ context, origin }) => {
    const page = await (await context()).context.newPage();
    await page.goto(`${origin}answers/worksheet.html`);
    const pdf = await page.pdf({ format: 'A4', path: picturePath('worksheet.pdf') });
    assert.equal(pdf.toString('latin1').match(/\/Type \/Page\b/g).length, 2);
  });
}
