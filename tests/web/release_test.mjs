// The folder that `./raftarium web --release DIR` writes, with nginx and Apache set up as it says.

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from '../../web/scripts/files_in.mjs';
import { small } from './browser.mjs';
import { figureOf, until } from './figures.mjs';
import { apache, nginx } from './hosts.mjs';
import { pageWithManual, scratch, script } from './published.mjs';
import { suite } from './suite.mjs';

const test = suite('release');

const inFolder = (test) => async (tools) => {
  const page = await pageWithManual(tools.folder);
  const out = scratch();
  await test(tools, out, () => script('release.mjs', '--page', page, '--out', out));
};

test("the worksheet's solutions are released only on request", inFolder(async ({ folder }, out, release) => {
  const worksheet = readFileSync(new URL('../../assets/answers/worksheet.md', import.meta.url), 'utf8');
  const lead = /^\*\*([\w ,]{30,})/m.exec(worksheet)[1];
  const spoilers = () => filesIn(out).filter((path) => /solutions\.html|steps\/task-/.test(path) ||
    (/\.(html|js|json|txt)$/.test(path) && readFileSync(join(out, path), 'utf8').includes(lead)));
  assert.equal((await release()).status, 0);
  assert.deepEqual(spoilers(), []);
  assert.equal((await script('release.mjs', '--page', folder, '--out', out, '--solutions')).status, 0);
  const solutions = readFileSync(join(out, 'answers/solutions.html'), 'utf8');
  assert.ok(solutions.includes(lead));
  for (const picture of solutions.match(/answers\/steps\/[^"]*/g)) assert.ok(spoilers().includes(picture), picture);
  await release();
  assert.deepEqual(spoilers(), []);
}));

// Runs `test` with the address of the page on this server, and then stops the server.
async function on(starting, test) {
  const site = await starting;
  await test(`${site.url}raft/`).finally(site.stop);
}
const sharedHost = (out, allowed) =>
  apache(`Alias /raft "${out}"\n<Directory "${out}">\nOptions None\nAllowOverride ${allowed}\n</Directory>`);
const programIn = (out) => /\w{16}\/raftarium.wasm/.exec(readFileSync(join(out, 'index.html'), 'utf8'))[0];
const get = (url, encoding) => fetch(url, { headers: { 'Accept-Encoding': encoding } });

// `encodings`: those that the server must use if they are asked for.
async function checkHeaders(url, out, encodings) {
  const { headers } = await fetch(url);
  assert.match(headers.get('Content-Security-Policy'), /^default-src 'none'; script-src 'self' 'wasm-unsafe-eval'/);
  assert.doesNotMatch(headers.get('Content-Security-Policy'), /'unsafe-(inline|eval)'/);
  assert.equal(headers.get('Cache-Control'), 'no-cache');
  for (const encoding of [...encodings, 'identity']) {
    for (const [path, file, type] of [['', 'index.html', 'text/html'], [programIn(out), '', 'application/wasm']]) {
      const response = await get(url + path, encoding);
      assert.deepEqual([response.headers.get('Content-Encoding') ?? 'identity', response.headers.get('Content-Type')],
        [encoding, type]);
      assert.ok(readFileSync(join(out, file || path)).equals(Buffer.from(await response.arrayBuffer())), path);
      if (path) assert.match(response.headers.get('Cache-Control'), /max-age=\d{8}/);
    }
  }
  const oneOfEachKind = new Map(filesIn(join(out, 'manual')).map((path) => [path.split('.').pop(), path]));
  for (const [ending, path] of oneOfEachKind) {
    if (ending === 'gz' || ending === 'br') continue;
    const response = await fetch(`${url}manual/${path}`, { method: 'HEAD' });
    assert.match(response.headers.get('Content-Type'), /^(text|image)\//, path);
  }
}
// Only the published page is compressed.
const stored = (out, encodings) => (existsSync(join(out, 'index.html.gz')) ? encodings : []);

async function visit({ context, lab }, url) {
  const { page } = await lab(await context(small, new URL(url).origin), url, '?scenario=first_election&paused');
  await page.goto(`${url}?embed=1&scenario=first_election&v=8&t=900000`);
  await until(page, 'it is drawn', (figure) => figure.pictures > 0);
  await page.goto(`${url}article.html`);
  await figureOf(page, 'on-one-server');
  await page.goto(`${url}manual/students/screen.html`);
  await page.getByRole('searchbox').fill('quorum');
  await page.locator('.results a').first().waitFor();
  await page.close();
}

test('the page, a figure, the article and the manual run under its policy', inFolder(async (tools, out, release) => {
  assert.equal((await release()).status, 0);
  const { stdout } = await release(); // over itself
  const ofOthers = 'location ~ \\.js$ { return 404; }'; // many sites have such a rule
  await on(nginx(out, `${/location .*/.exec(stdout)[0]} ${ofOthers}`), async (url) => {
    await checkHeaders(url, out, stored(out, ['gzip']));
    await visit(tools, url);
  });
}));

test('Apache, set up as it says, where links are not followed', inFolder(async (tools, out, release) => {
  const lines = /Alias [^]*<\/Directory>/.exec((await release()).stdout)[0];
  await on(apache(`<Directory />\nOptions None\nRequire all denied\n</Directory>\n${lines}`), async (url) => {
    await checkHeaders(url, out, stored(out, ['br', 'gzip']));
    const response = await get(url + programIn(out), 'br');
    for (const ending of stored(out, ['.br'])) {
      const { length } = readFileSync(join(out, programIn(out) + ending));
      assert.equal(response.headers.get('Content-Length'), String(length), 'it sends the stored file');
    }
    await visit(tools, url);
  });
}));

test('Apache serves the folder whatever a shared host allows', inFolder(async (_, out, release) => {
  await release();
  for (const allowed of ['None', 'AuthConfig Limit', 'FileInfo', 'All']) {
    await on(sharedHost(out, allowed), async (url) => {
      for (const path of ['', programIn(out), 'manual/']) {
        assert.equal((await fetch(url + path, { method: 'HEAD' })).status, 200, `${allowed}: ${path}`);
      }
    });
  }
}));

test('its .htaccess needs only FileInfo, and is kept up to date', inFolder(async (_, out, release) => {
  await release();
  const text = readFileSync(join(out, 'htaccess.txt'), 'utf8');
  renameSync(join(out, 'htaccess.txt'), join(out, '.htaccess'));
  await on(sharedHost(out, 'FileInfo'), (url) => checkHeaders(url, out, ['br', 'gzip']));
  writeFileSync(join(out, '.htaccess'), `${text.split('\n')[0]}\nRewriteEngine on\n`); // of an earlier release
  await release();
  assert.equal(readFileSync(join(out, '.htaccess'), 'utf8'), text);
}));

test('another site is not replaced', inFolder(async (_, out, release) => {
  const refuses = async (file) => {
    writeFileSync(join(out, file), 'mine');
    const { status, stderr } = await release();
    assert.deepEqual([status, readFileSync(join(out, file), 'utf8')], [2, 'mine']);
    assert.ok(stderr.includes(`${file} belongs to another site`), stderr);
    rmSync(join(out, file));
  };
  for (const file of ['index.html', 'article.html', 'sw.js', 'apache.conf', 'versions.json']) await refuses(file);
  writeFileSync(join(out, 'index.html'), 'raftarium.wasm'); // an earlier release, which had no manual
  mkdirSync(join(out, 'manual'));
  await refuses('manual/index.html');
  writeFileSync(join(out, '.htaccess'), 'mine');
  assert.deepEqual([(await release()).status, readFileSync(join(out, '.htaccess'), 'utf8')], [0, 'mine']);
}));
