// A program that has stopped says why, and a reload brings the user's work back.

import assert from 'node:assert/strict';
import { small } from './browser.mjs';
import { drop } from './steps.mjs';
import { suite } from './suite.mjs';

const test = suite('stop');

const stored = (page) => page.evaluate(() => localStorage.getItem('raftarium.session 1'));
const shows = (page, reason) =>
  page.getByRole('alert').filter({ hasText: 'Raftarium has stopped.' }).getByText(reason).waitFor();

async function crash(lab, server) {
  await lab.press(String(server));
  await lab.press('c');
  return lab.until('it is down', ({ frame, wanted }) =>
    frame.members[wanted - 1].process === 'crashed' && frame.digest, server);
}

async function reload({ page }) {
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload' }).click()]);
}

test('a failed CHECK, an abort, a trap and a lack of memory', async ({ context, lab, origin, picture }) => {
  const watched = await context({ viewport: { width: 390, height: 664 } });
  const user = await lab(watched, origin, '?scenario=first_election&v=8&t=900000&paused');
  const { page } = user;
  const fail = (how) => () => page.evaluate((one) => void setTimeout(() => window.raftarium.fail(one)), how);
  const exhaustMemory = async () => {
    await page.evaluate(() => {
      WebAssembly.Memory.prototype.grow = () => { throw new RangeError('refused'); };
    });
    await drop(user, [['large.json', `{"raftarium": 8, "actions": [${'"a",'.repeat(900_000)}0]}`]]);
  };
  /** @type {[() => Promise<void>, RegExp][]} */
  const stops = [[fail('check'), /main\.cpp:\d+: CHECK\(how != 0\) failed: a test has asked for it/],
    [fail('abort'), /Reason: abort\(\) was called/], [fail('trap'), /Reason: unreachable/],
    [exhaustMemory, /Reason: out of memory/]];
  for (const [at, [stop, reason]] of stops.entries()) {
    const digest = await crash(user, at + 1);
    const session = await stored(page);
    await stop();
    await shows(page, reason);
    await picture(user, `page-stopped-${at}`);
    // A page stores its session when it is hidden, but this program's may be damaged.
    await page.evaluate(() => {
      Object.defineProperty(document, 'hidden', { value: true });
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
    });
    assert.equal(await stored(page), session);
    await reload(user);
    await user.ready();
    assert.equal((await user.frame()).digest, digest);
  }
  watched.complaints.length = 0; // the console has the same errors
});

test('a session that stops the program again can be left, and stays stored', async ({ context, lab, origin }) => {
  const watched = await context(small);
  // Overflows the stack in the middle of each frame of a session in which S1 was crashed.
  await watched.context.addInitScript(() => {
    const { prototype } = WebGL2RenderingContext;
    const { viewport } = prototype;
    const overflow = () => overflow() + 1;
    prototype.viewport = function (...area) {
      if (history.state?.session && !sessionStorage.getItem('fixed')) overflow();
      viewport.apply(this, area);
    };
  });
  const user = await lab(watched, origin, '?scenario=first_election&v=8&t=900000&paused');
  const { page } = user;
  await user.press('1');
  await user.press('c');
  await shows(page, /call stack/);
  await reload(user);
  await shows(page, /call stack/);
  await Promise.all([page.waitForEvent('load'), page.getByRole('link', { name: 'Open something else' }).click()]);
  await user.ready();
  await page.evaluate(() => sessionStorage.setItem('fixed', 'yes'));
  await user.click('kept.1');
  await user.until('the work is there', ({ frame }) => frame?.members[0].process === 'crashed');
  watched.complaints.length = 0;
});
