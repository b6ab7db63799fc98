// `./raftarium web` serves the page before its programs that are loaded on demand are built (web/serve_first.mjs).

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { serveFirst } from '../../web/serve_first.mjs';
import { small } from './browser.mjs';
import { drop, logs } from './logs_test.mjs';

export const name = 'building';

const root = fileURLToPath(new URL('../../', import.meta.url));
const paused = '?scenario=first_election&v=8&t=600000&paused';

/**
 * Assembles a partial page from the laboratory's program alone, as before the others are built. Returns its version.
 * @param {string} complete
 * @param {string} scratch
 */
function assemblePartial(complete, scratch) {
  const bin = join(scratch, 'bin');
  rmSync(bin, { recursive: true, force: true });
  mkdirSync(bin);
  for (const file of ['raftarium.js', 'raftarium.wasm']) symlinkSync(join(complete, '../bin', file), join(bin, file));
  execFileSync(process.execPath, ['web/assemble.mjs', '--partial', '--uncompressed', '--page', 'web/page',
    '--program', bin, '--out', join(scratch, 'partial'), '--former', 'assets/former',
    '--scenarios', 'assets/scenarios', '--article', 'assets/article'], { cwd: root, stdio: 'pipe' });
  return readdirSync(join(scratch, 'partial')).find((entry) => /^[0-9a-f]{16}$/.test(entry));
}

/** @param {(tools: any, site: { url: string, version: string, scratch: string, built: Function }) => Promise} test */
const whileBuilding = (test) => async (/** @type {any} */ tools) => {
  const scratch = mkdtempSync(join(tmpdir(), 'raftarium-building-'));
  const version = assemblePartial(tools.folder, scratch);
  const server = await serveFirst(join(scratch, 'partial'), tools.folder, 0);
  try {
    await test(tools, { url: server.url, version, scratch, built: server.built });
  } finally {
    server.closeAllConnections();
    server.close();
    rmSync(scratch, { recursive: true });
  }
};

const notice = (lab, text) => lab.page.locator('#building', { hasText: text }).waitFor();
const logsAreShown = (lab) => lab.until('the logs are shown', ({ view }) => view.logs);

export const tests = {
  'the log reader starts by itself once it is built, and then works offline': whileBuilding(async (tools, site) => {
    const watched = await tools.context(small, site.url);
    const lab = await tools.lab(watched, site.url, paused);
    await lab.page.evaluate(() => navigator.serviceWorker.ready);
    await lab.page.reload(); // from here on, requests pass through the service worker
    await lab.ready();
    await drop(lab, logs);
    await notice(lab, 'The log reader is still being built');
    await tools.picture(lab, 'page-building');
    await site.built(true);
    await logsAreShown(lab);
    assert.equal(await lab.page.textContent('#building'), '');

    const isCached = () => lab.page.evaluate((version) => Promise.all(['js', 'wasm'].map((ending) =>
      caches.match(`${version}/logs.${ending}`))).then((found) => found.every((one) => one?.ok)), site.version);
    while (!await isCached()) await lab.page.waitForTimeout(50);

    await lab.open(paused);
    assert.ok(!(await lab.page.content()).includes(site.version), 'the next visit gets the complete page');
    await drop(lab, logs);
    await logsAreShown(lab);
  }),

  'the search, the export and the grader wait too': whileBuilding(async (tools, site) => {
    const watched = await tools.context(undefined, site.url);
    const searching = await tools.lab(watched, site.url, paused);
    for (const region of ['more', 'more.search', 'card.choice.1']) await searching.click(region);
    await notice(searching, 'The search is still being built');
    const exporting = await tools.lab(watched, site.url, paused);
    for (const region of ['export', 'exports.film']) await exporting.click(region);
    await notice(exporting, 'The export');
    const grading = await tools.lab(watched, site.url, paused);
    await grading.page.setInputFiles('#files',
      ['canvas.csv', 'same_file_two_folders.zip'].map((file) => join(root, 'tests/grading/files', file)));
    await notice(grading, 'The grader is still being built');

    await site.built(true);
    await grading.page.waitForSelector('#grading-table');
    await exporting.page.waitForSelector('dialog.take');
    await searching.until('the search has a result', ({ view }) => /^Found/.test(view.card?.title));
  }),

  'a figure appears by itself, at the same address': whileBuilding(async (tools, site) => {
    const page = await (await tools.context(small, site.url)).context.newPage();
    const address = `${site.url}figure.html?scenario=split_brain#end`;
    await page.goto(address);
    assert.match(await page.textContent('p'), /still being built/);
    await site.built(true);
    await page.waitForSelector('raft-lab');
    assert.equal(page.url(), address);
  }),

  'a failed build is reported, and the laboratory stays': whileBuilding(async (tools, site) => {
    const watched = await tools.context(small, site.url);
    const lab = await tools.lab(watched, site.url, paused);
    await drop(lab, logs);
    await notice(lab, 'still being built');
    await site.built(false);
    await notice(lab, 'The log reader could not be built');
    await lab.open(paused);
    watched.complaints = watched.complaints.filter((line) => !line.includes('status of 500'));
  }),

  'no cache keeps a missing program, or that of an earlier build': whileBuilding(async (tools, site) => {
    const early = await fetch(`${site.url}${site.version}/logs.wasm`);
    assert.deepEqual([early.status, early.headers.get('Cache-Control')], [503, 'no-store']);
    assert.notEqual(assemblePartial(tools.folder, site.scratch), site.version);
  }),

  'the server answers before the build ends, and ending it ends the build': whileBuilding(async (tools, site) => {
    const build = ['sh', '-c', 'echo started >&2; sleep 600; :'];
    const server = spawn(process.execPath,
      [join(root, 'web/serve_first.mjs'), '0', join(site.scratch, 'partial'), tools.folder, ...build]);
    // The build inherits standard error, so that stays open for as long as any of its processes lives.
    const closed = once(server, 'close');
    try {
      const [[said]] = await Promise.all([once(server.stdout, 'data'), once(server.stderr, 'data')]);
      const [url] = /http:\S+/.exec(String(said));
      assert.equal((await fetch(url)).status, 200);
      assert.equal((await fetch(`${url}${site.version}/built`)).status, 202);
    } finally {
      server.kill();
    }
    assert.deepEqual(await closed, [null, 'SIGTERM']);
  }),
};
