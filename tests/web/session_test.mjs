// Sessions survive a reload and are there on the next visit.

import assert from 'node:assert/strict';
import { small } from './browser.mjs';
import { suite } from './suite.mjs';

const test = suite('session');

// Crashes a server now and another one earlier, which makes two branches.
async function makeBranches(page) {
  await page.until('it stands there', ({ frame, view }) => frame.time_us === 900_000 && !view.playing);
  await page.press('1');
  await page.press('c');
  await page.until('S1 is down', ({ frame }) => frame.members[0].process === 'crashed');
  await page.press('Home');
  await page.until('it is the beginning', ({ frame }) => frame.event === 0);
  await page.press('2');
  await page.press('c');
  await page.until('S2 is down on a second branch', ({ frame }) =>
    frame.branches.length === 2 && frame.members[1].process === 'crashed');
}

const seen = ({ branches, branch, time_us: time, digest, members }) =>
  ({ branches, branch, time, digest, members: members.map((member) => member.process) });

test('a reload keeps all branches, and so does another visit', async ({ origin, context, lab }) => {
  const watched = await context(small);
  const page = await lab(watched, origin, '?scenario=first_election&v=8&t=900000&paused');
  await makeBranches(page);
  const before = seen(await page.frame());
  await page.page.reload();
  await page.ready();
  assert.deepEqual(seen(await page.frame()), before);

  // A link opens its own scenario; the session is in the list.
  await page.open('?scenario=split_brain&v=8&t=100000&paused&tab=disk&server=S3');
  const { scenario, tab, selected } = await page.view();
  assert.deepEqual([scenario, tab, selected], ['split_brain', 'disk', 3]);
  await page.press('g');
  await page.click('kept.1');
  await page.until('it is as it was', ({ frame }) => frame.branches.length === 2);
  assert.deepEqual(seen(await page.frame()), before);

  // Returning visitors whose link asks for nothing continue their last session.
  await page.page.evaluate(() => localStorage.setItem('raftarium.met', 'yes'));
  const later = await lab(watched, origin, '');
  assert.deepEqual(seen(await later.frame()), before);
});

const fill = () => {
  for (let size = 4_000_000; size > 0; size = Math.floor(size / 2)) {
    for (let full = false; !full;) {
      const name = `another page ${localStorage.length}`;
      try {
        localStorage.setItem(name, 'x'.repeat(size));
      } catch {
        full = true;
      }
    }
  }
};

test('a full storage is reported at once, and again only after something was kept', async ({
  origin, context, lab,
}) => {
  const page = await lab(await context(small), origin, '?scenario=first_election&v=8&t=900000&paused');
  const crash = async (server) => {
    await page.press(String(server));
    await page.press('c');
    await page.until('it is down', ({ frame, wanted }) => frame.members[wanted - 1].process === 'crashed', server);
  };
  const isTold = ({ view }) => /storage for .* is full, so your work is lost.*Save it as a file/.test(view.notice);
  await page.page.evaluate(fill);
  await crash(1);
  await page.until('it says so', isTold);
  const coming = page.page.waitForEvent('download');
  await page.page.getByRole('button', { name: 'Save as a file' }).click();
  assert.match((await coming).suggestedFilename(), /^first_election.*json$/);
  await page.page.evaluate(() => localStorage.clear());
  await crash(2);
  await page.until('it is kept', () => localStorage.getItem('raftarium.session 1') !== null);
  await page.page.evaluate(() => localStorage.clear());
  await page.page.evaluate(fill);
  await crash(3);
  await page.until('it says so again', isTold);
});

test('when the storage is full, the user chooses a session to save and delete', async ({ open, picture }) => {
  const start = '?scenario=first_election&v=8&t=900000&paused';
  const page = await open(start, small);
  await makeBranches(page);
  await page.open(start);
  const first = () => page.page.evaluate(() => localStorage.getItem('raftarium.session 1'));
  const before = await first();
  await page.page.evaluate(fill);
  await page.press('3');
  await page.press('c');
  await page.page.getByRole('alert').getByText('is full').waitFor();
  await picture(page, 'page-storage-full');
  await page.page.getByRole('button', { name: 'Manage sessions' }).click();
  const coming = page.page.waitForEvent('download');
  await page.click('sessions.save.1');
  assert.match((await coming).suggestedFilename(), /\.branches\.json$/);
  await page.click('sessions.delete.1');
  assert.equal(await first(), before);
  await page.click('sessions.confirm.1');
  await page.until('the open session has the room', ({ wanted }) =>
    ![null, wanted].includes(localStorage.getItem('raftarium.session 1')), before);
  await page.open('?gallery');
  await page.click('kept.1');
  await page.until('S3 is down', ({ frame }) => frame?.members[2].process === 'crashed');
});

test("watching a friend's link stores nothing, but an action does, and asks for persistent storage", async ({
  open, context, origin, lab,
}) => {
  const friend = await open('?scenario=first_election&v=8&t=900000&paused', small);
  await makeBranches(friend);
  const { search, hash } = new URL(friend.page.url());
  await friend.page.close();
  const watched = await context(small);
  await watched.context.addInitScript(() => {
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer' });
    if (!navigator.storage) return; // about:blank
    navigator.storage.persist = async () => (sessionStorage.setItem('asked', 'yes'), false);
  });
  const page = await lab(watched, origin, search + hash);
  const stored = () => page.page.evaluate(() => [Object.keys(localStorage).sort(), sessionStorage.getItem('asked')]);
  await page.page.reload();
  await page.ready();
  assert.equal((await page.frame()).branches.length, 2);
  assert.deepEqual(await stored(), [['raftarium.controls'], null]);
  await page.press('3');
  await page.press('c');
  await page.page.getByRole('alert').getByText('after seven days').waitFor();
  assert.deepEqual(await stored(), [['raftarium.continue of ', 'raftarium.controls', 'raftarium.session 1'], 'yes']);
});

test('after a failed store, a reload prefers the address to the older session', async ({ origin, context, lab }) => {
  const page = await lab(await context(small), origin, '?scenario=first_election&v=8&t=900000&paused');
  await page.press('p');
  await page.until('it is kept', () => localStorage.getItem('raftarium.session 1') !== null);
  await page.page.evaluate(fill);
  const address = page.page.url();
  await page.press('1');
  await page.press('c');
  await page.until('it is told', ({ view, wanted }) =>
    /is full/.test(view.notice) && location.href !== wanted, address);
  await page.page.reload();
  await page.ready();
  assert.equal((await page.frame()).members[0].process, 'crashed');
});
