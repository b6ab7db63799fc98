// The folder that `./raftarium web --release DIR` writes, with nginx set up as it says.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { small } from './browser.mjs';
import { figureOf, until } from './figure_test.mjs';
import { nginx } from './hosts.mjs';

export const name = 'release';

const writer = fileURLToPath(new URL('../../web/release.mjs', import.meta.url));

const inFolder = (test) => async (tools) => {
  const out = mkdtempSync(join(tmpdir(), 'raftarium release '));
  const release = () =>
    spawnSync(process.execPath, [writer, '--page', tools.folder, '--out', out], { encoding: 'utf8' });
  await test(tools, out, release).finally(() => rmSync(out, { recursive: true }));
};

export const tests = {
  'the page, a figure and the article run under its policy': inFolder(async ({ context, lab }, out, release) => {
    assert.equal(release().status, 0);
    const { stdout } = release(); // over itself
    const ofOthers = 'location ~ \\.js$ { return 404; }'; // many sites have such a rule
    const site = await nginx(out, `${/location .*/.exec(stdout)[0]} ${ofOthers}`);
    try {
      const url = `${site.url}raft/`;
      const { headers } = await fetch(url, { headers: { 'Accept-Encoding': 'gzip' } });
      assert.match(headers.get('Content-Security-Policy'), /^default-src 'none'; script-src 'self' 'wasm-unsafe-eval'/);
      assert.doesNotMatch(headers.get('Content-Security-Policy'), /'unsafe-(inline|eval)'/);
      assert.equal(headers.get('Content-Encoding'), existsSync(join(out, 'index.html.gz')) ? 'gzip' : null);
      assert.equal(headers.get('Cache-Control'), 'no-cache');
      const [program] = /\w{16}\/raftarium.wasm/.exec(readFileSync(join(out, 'index.html'), 'utf8'));
      assert.match((await fetch(url + program, { method: 'HEAD' })).headers.get('Cache-Control'), /max-age=\d{8}/);
      const { page } = await lab(await context(small, site.url), url, '?scenario=first_election&paused');
      await page.goto(`${url}?embed=1&scenario=first_election&v=7&t=900000`);
      await until(page, 'it is drawn', (figure) => figure.pictures > 0);
      await page.goto(`${url}article.html`);
      await figureOf(page, 'one');
      await page.close();
    } finally {
      await site.stop();
    }
  }),

  'another site is not replaced': inFolder(async (_, out, release) => {
    for (const file of ['index.html', 'article.html', 'sw.js', '.htaccess']) {
      writeFileSync(join(out, file), 'mine');
      const { status, stderr } = release();
      assert.deepEqual([status, readFileSync(join(out, file), 'utf8')], [2, 'mine']);
      assert.ok(stderr.includes(`${file} belongs to another site`), stderr);
      rmSync(join(out, file));
    }
  }),
};
