// The manual's site, and the links to it on the screen.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { filesIn } from '../../web/scripts/files_in.mjs';
import { small } from './browser.mjs';
import { host } from './hosts.mjs';
import { pageWithManual, scratch, script } from './published.mjs';
import { suite } from './suite.mjs';

const test = suite('manual');

const root = fileURLToPath(new URL('../../', import.meta.url));
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const phone = { viewport: { width: 390, height: 664 }, colorScheme: 'light' };
const helpTopics = [...readFileSync(join(root, 'viz/panels/dialogs/manual_links.h'), 'utf8')
  .matchAll(/ManualTopic k\w+\{"[^"]+", "([^"]+)"\}/g)].map((match) => match[1]);
const pagesIn = (manual) => filesIn(manual).filter((path) => path.endsWith('.html'));

const served = (test) => async (tools) => {
  const site = await pageWithManual(tools.folder);
  const server = await host(site, () => false);
  await test({ ...tools, site, url: server.url }).finally(server.stop);
};

// Types into the search field, and returns the first result once it has this title.
async function search(page, words, title) {
  await page.getByRole('searchbox').fill(words);
  const first = page.locator('.results li:first-child a', { hasText: title });
  await first.waitFor();
  return first;
}

test('every link and anchor exists, and nothing comes from other hosts', served(async ({ context, site, url }) => {
  const page = await (await context(small, url)).context.newPage();
  const paths = pagesIn(join(site, 'manual'));
  // The browser's own parser reads each page.
  const pages = new Map(await page.evaluate((texts) => texts.map(([address, html]) => {
    const parsed = new DOMParser().parseFromString(html, 'text/html');
    const all = (selector, attribute) =>
      [...parsed.querySelectorAll(selector)].map((one) => new URL(one.getAttribute(attribute), address).href);
    return [address, { ids: [...parsed.querySelectorAll('[id]')].map(({ id }) => id), links: all('a[href]', 'href'),
      loads: [...all('[src]', 'src'), ...all('link', 'href')] }];
  }), paths.map((path) => [`${url}manual/${path}`, readFileSync(join(site, 'manual', path), 'utf8')])));
  assert.ok(helpTopics.length >= 10 && pages.size > 100);
  pages.set('the screen', { links: helpTopics.map((topic) => `${url}manual/${topic}`), loads: [] });
  const mistakes = [];
  for (const [address, { links, loads }] of pages) {
    for (const target of [...links.filter((link) => link.startsWith(url)), ...loads]) {
      const { pathname, hash } = new URL(target);
      const found = target.startsWith(url) && existsSync(join(site, decodeURIComponent(pathname))) &&
        (!hash || pages.get(target.split('#')[0])?.ids.includes(decodeURIComponent(hash.slice(1))));
      if (!found) mistakes.push(`${address}: ${target}`);
    }
  }
  assert.deepEqual(mistakes, []);
  assert.deepEqual(filesIn(join(root, 'assets/docs')).filter((path) => path.endsWith('.md'))
    .map((path) => path.replace('README.md', 'index.md').replace(/md$/, 'html'))
    .filter((path) => !paths.includes(path)), [], 'documents that no link from the index reaches');
}));

test('its pages fit a phone, show their pictures and pass axe', served(async ({ context, picture, url }) => {
  const page = await (await context(phone, url)).context.newPage();
  await page.goto(`${url}manual/`);
  const listed = await page.locator('.pages a').evaluateAll((links) => links.map((link) => link.href));
  assert.ok(listed.length > 30);
  for (const address of listed) {
    await page.goto(address);
    const widthAndBrokenImages = await page.evaluate(() => [document.documentElement.scrollWidth,
      [...document.images].filter((image) => image.naturalWidth === 0).map((image) => image.src)]);
    assert.deepEqual(widthAndBrokenImages, [390, []], address);
  }
  for (const [width, height, colorScheme] of [[390, 664, 'light'], [1280, 800, 'dark']]) {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    await page.goto(`${url}manual/authors/sharing.html`);
    await picture({ page }, `manual-${width}`);
    await page.evaluate(axe);
    const { violations } = await page.evaluate('axe.run({ preload: false })');
    assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html)}`), []);
  }
}));

test('the search is loaded on demand, and leads to sections', served(async ({ context, url }) => {
  const page = await (await context({}, url)).context.newPage();
  const loaded = [];
  page.on('request', (request) => loaded.push(request.url()));
  await page.goto(`${url}manual/students/screen.html`);
  assert.deepEqual(loaded.filter((address) => address.includes('/search/')), []);
  await search(page, 'pre-vote', 'Glossary › pre-vote');
  await page.getByRole('searchbox').fill('<b>zzyzx (*');
  await page.getByRole('status').getByText('No results').waitFor();
  await search(page, 'kubernetes sshlogin', 'Finding counterexamples › Many machines');
  await page.keyboard.press('Enter');
  await page.waitForURL(`${url}manual/engineers/hunting.html#many-machines`);
}));

test('it works from a folder, as in the packages', async ({ context }) => {
  const out = join(scratch(), 'Handbuch für #1');
  assert.equal((await script('manual.mjs', '--out', out)).status, 0);
  const home = `${pathToFileURL(out).href}/`;
  const page = await (await context({}, home)).context.newPage();
  await page.goto(`${home}students/screen.html#lessons`);
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).backgroundColor), 'rgb(14, 18, 23)');
  assert.equal(await page.getByText('Open the laboratory').count(), 0);
  await (await search(page, 'sshlogin', 'Finding counterexamples › Many machines')).click();
  await page.waitForURL(`${home}engineers/hunting.html#many-machines`);
});

test('help on the screen opens it', served(async ({ context, lab, url }) => {
  const watched = await context(undefined, url);
  const follow = async (screen, link) => {
    const [opened] = await Promise.all([watched.context.waitForEvent('page'), screen.click(link)]);
    await opened.waitForURL(/manual/);
    const address = opened.url();
    await opened.close();
    return address.slice(url.length);
  };
  const screen = await lab(watched, url, '?scenario=first_election&paused');
  assert.doesNotMatch(await screen.page.evaluate(() =>
    performance.getEntriesByType('resource').map((entry) => entry.name).join()), /manual/);
  await screen.press('F1');
  assert.equal(await follow(screen, 'help.glossary'), 'manual/students/glossary.html');
  await screen.click('help.close');
  await screen.click('view.measure');
  await screen.click('help');
  assert.equal(await follow(screen, 'help.topic'), 'manual/engineers/experiments.html');
}));

test('a broken link fails the build, and other files are not replaced', async () => {
  const copy = scratch();
  for (const folder of ['web', 'assets/docs']) mkdirSync(join(copy, folder), { recursive: true });
  for (const path of ['manual', 'scripts', 'serve.mjs']) {
    cpSync(join(root, 'web', path), join(copy, 'web', path), { recursive: true });
  }
  writeFileSync(join(copy, 'assets/docs/README.md'), '# Contents\n\n[One](one.md#tow) [Gone](gone.md)\n');
  writeFileSync(join(copy, 'assets/docs/one.md'), '# One\n\n## Two\n');
  const { status, stdout, stderr } = spawnSync(process.execPath,
    [join(copy, 'web/scripts/manual.mjs'), '--out', join(copy, 'out')], { encoding: 'utf8' });
  assert.deepEqual([status, existsSync(join(copy, 'out'))], [2, false]);
  assert.match(stdout + stderr, /one\.md#tow: .* has no such heading[^]*gone\.md: there is no/);
  const refused = await script('manual.mjs', '--out', copy);
  assert.deepEqual([refused.status, existsSync(join(copy, 'assets/docs/one.md'))], [2, true]);
  assert.match(refused.stderr, /has other files/);
});
