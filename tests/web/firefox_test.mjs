// The page in Firefox, if it is installed. Firefox needs a screen for WebGL, so it gets a virtual one (Xvfb).
// package.json stays at Playwright 1.64, because later ones send a command that Firefox ESR 153 does not know.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { firefox } from 'playwright-core';
import { pictureChapter, steerChapter } from './figures.mjs';
import { host } from './hosts.mjs';
import { visit } from './steps.mjs';
import { suite } from './suite.mjs';

const executablePath = process.env.RAFTARIUM_FIREFOX ?? '/usr/bin/firefox-esr';
const screen = '/usr/bin/Xvfb';
const missing = [executablePath, screen].filter((program) => !existsSync(program));
const skip = missing.length > 0 && `there is no ${missing.join(', no ')}`;
const test = suite('firefox', { skip });

const firefoxUserPrefs = {
  'webgl.force-enabled': true, // drawn by the processor
  // Requests that Firefox makes by itself go to a proxy that does not exist.
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': 9,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': 9,
  'network.proxy.failover_direct': false,
};

async function withFirefox(use) {
  const xvfb = spawn(screen, ['-displayfd', '3', '-screen', '0', '1280x1024x24'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  try {
    const [display] = await once(xvfb.stdio[3], 'data');
    const env = { ...process.env, DISPLAY: `:${String(display).trim()}` };
    const browser = await firefox.launch({
      channel: 'moz-firefox', executablePath, headless: false, env, firefoxUserPrefs,
    });
    await use(browser).finally(() => browser.close());
  } finally {
    xvfb.kill();
  }
}

test('a first visit, a crash, typed text and a reload', ({ origin }) =>
  withFirefox((browser) => visit(browser, origin)));

test('a chapter says that its figure cannot be loaded', async ({ folder }) => {
  const server = await host(folder, (path, response) => path === '/figure.html' && Boolean(response.destroy()));
  await withFirefox(async (browser) => {
    const page = await browser.newPage();
    await page.goto(`${server.url}answers/elections.html#longest-log`);
    await page.locator('#longest-log').getByText('could not be loaded').waitFor();
  }).finally(server.stop);
});

if (process.env.RAFTARIUM_LONG) {
  test('a chapter, as pictures', ({ origin }) =>
    withFirefox((browser) => pictureChapter(browser, origin, 'firefox')));
  test('the buttons of a chapter', ({ origin }) => withFirefox(async (browser) => {
    const page = await browser.newPage();
    await page.goto(`${origin}answers/safe_writes.html`);
    await steerChapter(page);
  }));
}
