// WebKitGTK, which has Safari's layout, JavaScript and WebAssembly, on a virtual screen. Playwright needs a patched
// WebKit, so this speaks WebDriver (https://w3.org/TR/webdriver2), and offers the part of Playwright's Page that
// Lab uses.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from './hosts.mjs';

const driverProgram = process.env.RAFTARIUM_WEBKIT ?? '/usr/bin/WebKitWebDriver';
const screenProgram = '/usr/bin/Xvfb';
export const missing = [driverProgram, screenProgram].filter((program) => !existsSync(program));
const patienceMs = 60_000;
const keyCodes = { Escape: '\uE00C', Control: '\uE009' };

/** @type {(what: string, get: () => Promise<any>) => Promise<any>} */
async function poll(what, get) {
  for (const end = Date.now() + patienceMs; Date.now() < end; await sleep(100)) {
    const value = await get();
    if (value) return value;
  }
  throw new Error(`waited in vain for ${what}`);
}

// Under WebDriver the browser prints no console, so the page collects its errors, from its load event on.
function listen() {
  const heard = (window['heard'] = []);
  addEventListener('error', (event) => heard.push(event.message));
  addEventListener('unhandledrejection', (event) => heard.push(String(event.reason)));
  addEventListener('securitypolicyviolation', (event) => heard.push(`${event.violatedDirective} ${event.blockedURI}`));
  for (const name of ['error', 'warn']) console[name] = (...words) => heard.push(words.join(' '));
}

class Page {
  #address;
  #complaints = [];
  waitForTimeout = sleep;
  mouse = {
    click: (x, y) => this.#act('pointer', [{ type: 'pointerMove', x: Math.round(x), y: Math.round(y) },
      { type: 'pointerDown', button: 0 }, { type: 'pointerUp', button: 0 }]),
  };
  keyboard = {
    press: (names) => {
      const keys = names.split('+').map((name) => keyCodes[name] ?? name);
      return this.#act('key', [...keys.map((value) => ({ type: 'keyDown', value })),
        ...keys.reverse().map((value) => ({ type: 'keyUp', value }))]);
    },
    type: async (text) => {
      for (const letter of text) await this.keyboard.press(letter);
    },
  };

  async start(port) {
    this.#address = `http://127.0.0.1:${port}`;
    await poll('the driver', () => this.#ask('/status').catch(() => false));
    this.#address += `/session/${(await this.#ask('/session', { capabilities: {} })).sessionId}`;
    await this.#ask('/window/rect', { width: 960, height: 640 });
  }

  evaluate(code) {
    return this.#ask('/execute/sync', { script: `return (${code})${typeof code === 'string' ? '' : '()'}`, args: [] });
  }

  until(code) {
    return poll(String(code), () => this.evaluate(code));
  }

  goto(url) {
    return this.#navigate('/url', { url });
  }

  reload() {
    return this.#navigate('/refresh', {});
  }

  goBack() {
    return this.#navigate('/back', {});
  }

  // The errors and warnings of all pages so far.
  async complaints() {
    this.#complaints.push(...await this.evaluate('window.heard?.splice(0) ?? []'));
    return this.#complaints;
  }

  async #navigate(command, body) {
    await this.complaints();
    await this.#ask(command, body);
    await this.evaluate(listen);
  }

  #act(type, actions) {
    return this.#ask('/actions', { actions: [{ type, id: type, actions }] });
  }

  async #ask(path, body) {
    const response = await fetch(this.#address + path,
      { method: body ? 'POST' : 'GET', body: JSON.stringify(body), signal: AbortSignal.timeout(patienceMs) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error} ${value.message}`);
    return value;
  }
}

/**
 * Starts the browser with a fresh profile. It ends with the test.
 * @param {import('node:test').TestContext} t
 */
export async function webkit(t) {
  const home = mkdtempSync(join(tmpdir(), 'raftarium-webkit-'));
  const screen = spawn(screenProgram, ['-displayfd', '3', '-screen', '0', '1280x1024x24', '-nolisten', 'tcp'],
    { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
  /** @type {import('node:child_process').ChildProcess} */
  let driver;
  const end = () => {
    if (driver?.exitCode === null) process.kill(-driver.pid, 'SIGKILL'); // its process group has the browser
    driver = undefined;
    screen.kill();
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  t.after(end);
  // Signals to the test's process group do not reach the driver's.
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => (end(), process.exit(1)));
  const [display] = await once(screen.stdio[3], 'data');
  const port = await freePort();
  const env = { PATH: process.env.PATH, HOME: home, DISPLAY: `:${String(display).trim()}`, LANG: 'C.UTF-8' };
  driver = spawn(driverProgram, [`--port=${port}`, '--host=127.0.0.1'], { env, detached: true, stdio: 'ignore' });
  const page = new Page();
  await page.start(port);
  return page;
}
