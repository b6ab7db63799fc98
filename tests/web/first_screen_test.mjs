// What visitors, search engines and link previews get before the laboratory runs, or without it.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { scratch, script } from './published.mjs';
import { cli, suite } from './suite.mjs';

const test = suite('first screen');

const obstacles = {
  'while loading': { prepare: (page) => page.route('**/*.wasm', () => {}), says: 'Loading the laboratory' },
  'without WebGL': {
    prepare: (page) => page.addInitScript(() => (HTMLCanvasElement.prototype.getContext = () => null)),
    says: 'The laboratory and its search need it',
  },
  'without JavaScript': { settings: { javaScriptEnabled: false }, says: 'Please turn JavaScript on' },
};
const screens = [[1280, 800, 'dark'], [1366, 650, 'light'], [390, 664, 'dark']];

for (const [when, obstacle] of Object.entries(obstacles)) {
  test(`${when}, it has a description, a picture and a link to the chapters`, async ({ context, origin, picture }) => {
    const watched = await context(obstacle.settings);
    const page = await watched.context.newPage();
    await obstacle.prepare?.(page);
    await page.goto(origin, { waitUntil: 'commit' });
    const link = page.getByRole('link', { name: 'Read the chapters' });
    const parts = [page.locator('#splash p', { hasText: obstacle.says }),
      page.getByText('Raft keeps servers in agreement'), page.getByRole('img', { name: 'Five servers' }), link];
    for (const [width, height, colorScheme] of screens) {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme });
      for (const part of parts) {
        await part.waitFor();
        const box = await part.boundingBox();
        assert.ok(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height, `${part}`);
      }
      await picture({ page }, `first-screen-${when.replace(' ', '-')}-${width}`);
    }
    assert.equal(await page.getByRole('progressbar').isVisible(), when === 'while loading');
    await link.click();
    await page.getByRole('heading', { name: 'Raft, question by question' }).waitFor();
    watched.complaints.length = 0; // the preloaded program was not used
  });
}

test('a way in that is pressed while the program loads opens when it has arrived', async ({ context, origin }) => {
  const page = await (await context()).context.newPage();
  const waiting = new Promise((resolve) => page.route('**/raftarium.wasm', resolve));
  await page.goto(origin, { waitUntil: 'commit' });
  const route = await waiting;
  assert.equal(await page.getByRole('navigation', { name: 'Ways in' }).getByRole('link').count(), 3);
  await page.getByRole('link', { name: 'Can you break Raft?' }).click();
  await route.continue();
  await page.waitForFunction(() => document.title.startsWith('Can you break'));
});

test('it names the version of the programs', async ({ folder }) => {
  const version = execFileSync(cli, ['--version'], { encoding: 'utf8' }).trim().split(' ')[1];
  assert.ok(readFileSync(join(folder, 'index.html'), 'utf8').includes(`<footer>Raftarium ${version} `), version);
});

test('it makes way for the laboratory, also for the keyboard', async ({ open }) => {
  const { page } = await open('?paused');
  await page.locator('#splash a').first().waitFor({ state: 'hidden' });
});

test('a release with its address has a sitemap and link previews', async ({ folder }) => {
  const out = scratch();
  const site = 'https://example.org/a&#38;b/';
  const release = (url = 'https://example.org/a&b') =>
    script('release.mjs', '--page', folder, '--out', out, '--url', url);
  const read = (path) => readFileSync(join(out, path), 'utf8');
  for (const time of ['first', 'again']) assert.equal((await release()).status, 0, time);
  const paths = [...read('sitemap.xml').matchAll(/<loc>(.*)<\/loc>/g)].map((match) => match[1].replace(site, ''));
  assert.ok(['', 'answers/index.html', 'answers/safe_writes.html'].every((path) => paths.includes(path)), paths.join());
  for (const path of paths) {
    const file = path || 'index.html';
    assert.deepEqual(read(file).match(/(?<="canonical" href=")[^"]*/g), path ? [site + path] : null);
    assert.match(read(file), /"og:title" content="[^"]/);
    assert.ok(existsSync(join(out, /"og:image" content="([^"]*)/.exec(read(file))[1].replace(site, ''))));
    assert.equal(gunzipSync(readFileSync(join(out, `${file}.gz`))).toString(), read(file));
  }
  assert.equal(JSON.parse(/ld\+json">([^<]*)/.exec(read('index.html'))[1]).name, 'Raftarium');

  writeFileSync(join(out, 'sitemap.xml'), 'mine');
  assert.match((await release()).stderr, /sitemap\.xml is your own/);
  assert.equal(read('sitemap.xml'), 'mine');
  assert.match((await release('example.org')).stderr, /--url: expected the page's address/);
});
