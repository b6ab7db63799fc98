// The page on different hosts and browsers. Anything that keeps it from starting must be reported in a sentence.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { small } from './browser.mjs';
import { host, nginx, sendsIndexOn } from './hosts.mjs';
import { suite } from './suite.mjs';

const test = suite('hosts');

const ends = (path, name, response, status, type, body) => {
  if (!path.endsWith(`/${name}`)) return false;
  response.writeHead(status, { 'Content-Type': type }).end(body);
  return true;
};
function allowsNoWebAssembly(path, response) {
  response.setHeader('Content-Security-Policy', "script-src 'self' 'unsafe-inline'");
}
const errorPage = '<!doctype html><title>Not here</title>';

// Behaviour of the host -> error message of the page.
/** @type {Record<string, [Parameters<typeof host>[1], RegExp]>} */
const refusals = {
  'a script of a wrong type': [(path, response) =>
    ends(path, 'page.js', response, 200, 'application/octet-stream', ''), /page\.js: .*"application\/octet-stream"/],
  'no such script': [(path, response) =>
    ends(path, 'page.js', response, 404, 'text/html', errorPage), /page\.js: the server answered 404/],
  'an error page in place of a script': [(path, response) =>
    ends(path, 'raftarium.js', response, 200, 'text/html', errorPage), /raftarium\.js: .*"text\/html"/],
  'no style sheet': [(path, response) =>
    ends(path, 'style.css', response, 404, 'text/html', errorPage), /style\.css: the server answered 404/],
  'no program': [(path, response) =>
    ends(path, 'raftarium.wasm', response, 404, 'text/html', errorPage), /could not be loaded.*answered: 404/],
  'an error page in place of the program': [(path, response) =>
    ends(path, 'raftarium.wasm', response, 200, 'text/html', errorPage), /sent a different file instead/],
  'half a program': [(path, response) =>
    ends(path, 'raftarium.wasm', response, 200, 'application/wasm', '\0asm\x01\0\0\0\x01'),
  /Only a part of the program was loaded/],
  'no scripts allowed': [(path, response) => {
    response.setHeader('Content-Security-Policy', "script-src 'none'");
  }, /scripts of this page are blocked/],
  'no WebAssembly allowed': [allowsNoWebAssembly, /could not start.*WebAssembly/],
};

for (const [what, [answer, words]] of Object.entries(refusals)) {
  test(`told: ${what}`, async ({ folder, context }) => {
    const server = await host(folder, answer);
    try {
      const watched = await context(small, server.url);
      const page = await watched.context.newPage();
      await page.goto(server.url);
      await says(page, words);
      watched.complaints.length = 0; // the browser reports the same error
    } finally {
      await server.stop();
    }
  });
}

test('a stock nginx', async ({ folder, context, lab }) => {
  const server = await nginx(folder);
  try {
    const watched = await context(small, server.url);
    const page = await lab(watched, server.url, '?t=600000&paused');
    assert.equal((await page.frame()).members.length, 5);
    await page.page.evaluate(() => navigator.serviceWorker.ready);
  } finally {
    await server.stop();
  }
});

test('a host that redirects index.html to ./, and then no network', async ({ folder, context, lab }) => {
  const server = await host(folder, sendsIndexOn);
  const watched = await context(small, server.url);
  const page = await lab(watched, server.url, '?paused');
  await page.page.evaluate(() => navigator.serviceWorker.ready);
  await server.stop();
  await page.open('?scenario=leader_crash&paused');
  assert.equal((await page.view()).scenario, 'leader_crash');
  forget(watched, /ERR_CONNECTION_REFUSED|ERR_FAILED|fetching the script/);
});

test('a chapter opens offline at the address that Cloudflare Pages gives it', async ({ folder, context, lab }) => {
  const server = await host(folder, sendsIndexOn);
  const watched = await context(small, server.url);
  const { page } = await lab(watched, server.url, '?paused');
  await page.evaluate(() => navigator.serviceWorker.ready);
  await server.stop();
  await page.goto(`${server.url}answers/elections`);
  await page.locator('#longest-log h2').waitFor();
  await page.close();
  forget(watched, /ERR_CONNECTION_REFUSED|ERR_FAILED|fetching the script/);
});

test('the program may have any type', async ({ folder, context, lab }) => {
  const bytes = await readFile(await programOf(folder));
  const server = await host(folder, (path, response) =>
    ends(path, 'raftarium.wasm', response, 200, 'application/octet-stream', bytes));
  try {
    await lab(await context(small, server.url), server.url, '?paused');
  } finally {
    await server.stop();
  }
});

test('a page opened as a file says what it needs', async ({ folder, context, picture }) => {
  const watched = await context(small, 'file://');
  const page = await watched.context.newPage();
  await page.goto(pathToFileURL(`${folder}/index.html`).href);
  await says(page, /needs a web server.*python3 -m http\.server/);
  await picture({ page }, 'page-file');
  watched.complaints.length = 0;
});

test('without JavaScript', async ({ origin, context }) => {
  const without = await context({ ...small, javaScriptEnabled: false });
  const page = await without.context.newPage();
  await page.goto(origin);
  await page.locator('noscript p', { hasText: 'Please turn JavaScript on.' }).waitFor();
  without.complaints.length = 0; // the preloaded program was not used
});

// These browsers do not know 'wasm-unsafe-eval', so the page's policy forbids WebAssembly there.
for (const [old, lacks] of [['Chrome 96', 'font-synthesis'], ['Safari 15', 'overscroll-behavior']]) {
  test(`a browser that is too old: ${old}`, async ({ folder, context }) => {
    const server = await host(folder, allowsNoWebAssembly);
    try {
      const watched = await context(small, server.url);
      await watched.context.addInitScript((unknown) => {
        const supports = CSS.supports.bind(CSS);
        CSS.supports = (...asked) => asked[0] !== unknown && supports(...asked);
      }, lacks);
      const page = await watched.context.newPage();
      await page.goto(server.url);
      await says(page, /too old.*needs Chrome or Edge 97, Firefox 98, Safari 16, or a newer version\. .* iOS 16\./);
      watched.complaints.length = 0; // the browser reports the same error
    } finally {
      await server.stop();
    }
  });
}

test('what fails in scripts of others is not the page\'s trouble', async ({ origin, context, lab }) => {
  const watched = await context(small);
  await watched.context.addInitScript(() => {
    const told = [];
    Object.assign(window, { told });
    document.addEventListener('readystatechange', () => {
      const trouble = document.getElementById('trouble');
      new MutationObserver(() => told.push(trouble.innerText)).observe(trouble, { attributes: true });
      document.head.append(Object.assign(document.createElement('script'), { src: '/not_ours.js' }));
      Promise.reject(new Error('not ours'));
      throw new Error('not ours');
    }, { once: true });
  });
  const page = await lab(watched, origin, '?paused');
  assert.deepEqual(await page.page.evaluate('told'), []);
  forget(watched, /not ours|not_ours|404/);
});

test('a page that has started hides earlier errors', async ({ origin, context, lab }) => {
  const watched = await context(small);
  await watched.context.addInitScript(() => {
    document.addEventListener('readystatechange', () => {
      const detail = { what: 'Raftarium could not start.', advice: 'It does.' };
      dispatchEvent(new CustomEvent('raftarium:trouble', { detail }));
    }, { once: true });
  });
  const page = await lab(watched, origin, '?paused');
  assert.equal(await page.page.locator('#trouble').isVisible(), false);
});

test('it works without storage', async ({ origin, context, lab }) => {
  const watched = await context(small);
  await watched.context.addInitScript(() => {
    const refuse = { get: () => { throw new DOMException('not here', 'SecurityError'); } };
    Object.defineProperty(window, 'localStorage', refuse);
    Object.defineProperty(window, 'caches', refuse);
    Object.defineProperty(Navigator.prototype, 'serviceWorker', refuse);
  });
  const page = await lab(watched, origin, '?t=600000&paused');
  await page.click('controls');
  await page.click('theme');
  await page.until('it is light', ({ view }) => !view.dark);
  assert.equal(await page.page.locator('#trouble').isVisible(), false);
});

async function says(page, words) {
  const text = () => page.evaluate(() => document.body.innerText.replace(/\s+/g, ' '));
  for (let tries = 0; tries < 100; tries += 1) {
    if (words.test(await text())) return;
    await page.waitForTimeout(50);
  }
  assert.fail(`expected ${words}, the page says: ${await text()}`);
}

// Drops the browser's own messages about an error that the test caused.
function forget(watched, expected) {
  watched.complaints = watched.complaints.filter((line) => !expected.test(line));
}

async function programOf(folder) {
  const version = /[0-9a-f]{16}/.exec(await readFile(`${folder}/index.html`, 'utf8'))[0];
  return `${folder}/${version}/raftarium.wasm`;
}
