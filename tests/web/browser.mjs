// Chromium or Chrome with a fresh profile and software rendering. Pages are watched: a console message, an error, or a
// request to any server but the test's own fails the test.

import { spawnSync } from 'node:child_process';
import { chromium } from 'playwright-core';

const places = [
  '/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome', '/Applications/Chromium.app/Contents/MacOS/Chromium',
];
const flags = [
  '--no-sandbox', '--use-angle=swiftshader', '--enable-unsafe-swiftshader', '--disable-quic', '--no-first-run',
  '--disable-background-networking', '--disable-component-update', '--disable-sync',
];

// Software rendering draws a quarter of the pixels three times as fast, and most pictures are never looked at.
// RAFTARIUM_SHARP=1 draws all pixels.
export const sharp = Boolean(process.env.RAFTARIUM_SHARP);
const deviceScaleFactor = sharp ? 1 : 0.5;

// For tests that need no large window.
export const small = { viewport: { width: 960, height: 600 } };

export class NoBrowser extends Error {}

// Returns the first program that answers --version. On Ubuntu without snaps, chromium-browser exists but only fails.
export function findBrowser(programs = places) {
  const found = programs.find((program) => spawnSync(program, ['--version'], { timeout: 60_000 }).status === 0);
  if (found) return found;
  throw new NoBrowser(`none of ${programs.join(', ')} answers --version: install Chromium or Chrome, or set ` +
    'RAFTARIUM_CHROMIUM');
}

const launchOptions = (moreFlags) => ({
  executablePath: process.env.RAFTARIUM_CHROMIUM ?? findBrowser(), headless: true, args: [...flags, ...moreFlags],
});

export const launch = (moreFlags = []) => chromium.launch(launchOptions(moreFlags));

// Each context opens a window, for which Chromium would load the pages of its address bar and start a spare process.
// Only the last --disable-features counts, so this one extends Playwright's, which only a started browser reveals.
export async function launchLean() {
  const probe = await chromium.launchServer({ ...launchOptions([]), host: '127.0.0.1' });
  const disabled = probe.process().spawnargs.find((flag) => flag.startsWith('--disable-features='));
  await probe.kill();
  return launch(['--disable-gpu-rasterization', [disabled, 'WebUIOmniboxPopup', 'WebUIOmniboxAimPopup',
    'WebUIOmniboxFullPopup', 'PreloadTopChromeWebUI', 'SpareRendererForSitePerProcess'].join()]);
}

// Software rendering would use both cores. Ten pictures a second are enough, and leave time for other tests.
function drawSeldom() {
  const ask = window.requestAnimationFrame.bind(window);
  let last = 0;
  window.requestAnimationFrame = (draw) => {
    const rest = last + 100 - performance.now();
    const go = () => ask((now) => draw(last = now));
    return rest > 4 ? setTimeout(go, rest) : go();
  };
}

// Much of a test's processor time would go to filling and compositing pixels that nothing reads. So the laboratory
// draws into a framebuffer of one pixel. WebGL still validates each call, and its warnings still fail the test.
function discardPixels() {
  const { prototype } = WebGL2RenderingContext;
  const redirected = new WeakSet();
  const { clear } = prototype;
  prototype.clear = function (mask) {
    if (!redirected.has(this) && this.canvas === document.getElementById('stage')) {
      redirected.add(this);
      const pixel = this.createRenderbuffer();
      this.bindRenderbuffer(this.RENDERBUFFER, pixel);
      this.renderbufferStorage(this.RENDERBUFFER, this.RGBA8, 1, 1);
      this.bindFramebuffer(this.FRAMEBUFFER, this.createFramebuffer());
      this.framebufferRenderbuffer(this.FRAMEBUFFER, this.COLOR_ATTACHMENT0, this.RENDERBUFFER, pixel);
      this.enable(this.RASTERIZER_DISCARD);
    }
    clear.call(this, mask);
  };
}

// As if the user had pressed "All controls" on an earlier visit.
function rememberAllControls() {
  try {
    localStorage['raftarium.controls'] ??= 'all';
  } catch {
    // A blank page and a sandboxed frame have no storage.
  }
}

// Opens a context whose pages are watched. `complaints` collects their errors, warnings and requests to other hosts.
// The laboratory's canvas stays black unless `pixels` is set. Without `allControls`, free play opens as on a new
// device. The other settings are Playwright's.
export async function watchedContext(browser, origin, { pixels = sharp, allControls = true, ...settings } = {}) {
  const viewport = { width: 1280, height: 800 };
  const context = await browser.newContext({ viewport, deviceScaleFactor, colorScheme: 'dark', ...settings });
  context.setDefaultNavigationTimeout(60_000);
  await context.addInitScript(drawSeldom);
  if (allControls) await context.addInitScript(rememberAllControls);
  if (!pixels) {
    await context.addInitScript(discardPixels);
    // Two black screenshots would be equal, and pass a comparison.
    const screenshot = () => Promise.reject(new Error('a screenshot needs the setting `pixels: true`'));
    context.on('page', (page) => Object.assign(page, { screenshot }));
  }
  const complaints = [];
  // Chromium may fetch a tab's icon after a test has left for about:blank. It then refuses its own request, in two
  // messages.
  let lateIcons = 0;
  context.on('console', (message) => {
    if (/\/icon\.svg' from origin 'null' has been blocked/.test(message.text())) {
      lateIcons += 1;
      return;
    }
    if (lateIcons > 0 && message.text().endsWith('net::ERR_FAILED')) {
      lateIcons -= 1;
      return;
    }
    if (['error', 'warning'].includes(message.type())) complaints.push(`console ${message.type()}: ${message.text()}`);
  });
  context.on('weberror', (error) => complaints.push(`uncaught: ${error.error().stack}`));
  context.on('request', (request) => {
    const url = request.url();
    if (!url.replace(/^blob:/, '').startsWith(origin)) complaints.push(`request to elsewhere: ${url}`);
  });
  return { context, complaints };
}
