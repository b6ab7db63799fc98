// The fixtures of the page's tests, for node:test. The tests of one process share a server on a free port, and a
// browser with a temporary profile that starts on first use.

import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { serve } from '../../web/serve.mjs';
import { launchLean, NoBrowser, sharp, watchedContext } from './browser.mjs';
import { Lab } from './lab.mjs';

const build = fileURLToPath(new URL('../../build/', import.meta.url));
export const cli = resolve(process.env.RAFTARIUM_CLI || join(build, 'release/bin/raftarium-cli'));
// Set by run.mjs.
export const selection = { folder: join(build, 'wasm/page'), only: '' };
// One promise for each selected test.
export const declared = [];

let shared = {};
let unfinished = 0;
const browser = () => (shared.browser ??= launchLean());

// Returns a function that declares the test "NAME: title". `options` are those of node:test.
export function suite(name, options = {}) {
  return (title, body) => {
    const fullName = `${name}: ${title}`;
    // Not --test-name-pattern, because `declared` must count the selected tests.
    if (!fullName.includes(selection.only) && !new RegExp(selection.only).test(fullName)) return;
    unfinished += 1;
    declared.push(test(fullName, { timeout: 120_000, ...options }, (t) => withFixtures(t, body)).then(closeAfterLast));
  };
}

// Screenshots go to the folder "pictures" next to the page.
export function picturePath(file) {
  const folder = join(selection.folder, '../pictures');
  mkdirSync(folder, { recursive: true });
  return join(folder, file);
}

// Not a global after(), which runs only when nothing keeps the process alive.
async function closeAfterLast() {
  if (--unfinished > 0) return;
  const { site, browser: launched } = shared;
  shared = {};
  site?.closeAllConnections();
  site?.close();
  await launched?.then((one) => one.close(), () => {}); // a failed launch has already failed its tests
}

async function withFixtures(t, body) {
  const { folder } = selection;
  const { url } = (shared.site ??= await serve(folder, 0));
  const opened = [];
  let passed = false;
  t.after(() => Promise.all(opened.map(async ({ context }, number) => {
    if (!passed) {
      const path = picturePath(`failed-${t.name.replace(/\W+/g, '-')}-${number}.png`);
      const [page] = context.pages();
      delete page?.screenshot; // the guard of watchedContext(): the page around a black canvas is still of use
      await page?.screenshot({ path, timeout: 5000 }).catch(() => {});
    }
    await context.close();
  })));

  const context = async (settings, origin = url) => {
    const watched = await watchedContext(await browser(), origin, settings);
    opened.push(watched);
    return watched;
  };
  // Opens a page in an existing context, or in a frame.
  const lab = async (watched, origin, query) => {
    const one = new Lab(watched.page ?? (await watched.context.newPage()), origin);
    return query === undefined ? one : one.open(query);
  };
  // Opens a page of the site in its own context.
  const open = async (query, settings) => lab(await context(settings), url, query ?? '');
  // With RAFTARIUM_SHARP=1, saves a screenshot for people to look at.
  const picture = ({ page }, name) => sharp && page.screenshot({ path: picturePath(`${name}.png`) });

  try {
    await body({ browser, folder, origin: url, context, lab, open, picture, t });
  } catch (error) {
    // CI must not lose these tests unnoticed.
    if (!(error instanceof NoBrowser) || process.env.RAFTARIUM_STRICT) throw error;
    t.skip(error.message);
  }
  assert.deepEqual(opened.flatMap((one) => one.complaints), []);
  passed = true;
}
