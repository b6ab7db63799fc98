// The three ways in from the first screen: Back, Forward, a reload and Continue all lead to the same work.

import assert from 'node:assert/strict';
import { suite } from './suite.mjs';

const test = suite('ways in');

const hasMoves = ({ regions, wanted }) => regions['card.move'] &&
  Object.keys(regions).filter((name) => name.startsWith('card.made.')).length === wanted;

/** @param {import('./lab.mjs').Lab} lab */
async function move(lab, before, offer) {
  await lab.until(`it waits after ${before} moves`, hasMoves, before);
  await lab.click('member.1');
  await lab.click(offer);
}

// Each does some work, and returns a function that waits until that work is on the screen.
/** @type {Record<string, (lab: import('./lab.mjs').Lab) => Promise<(after: string) => Promise<unknown>>>} */
const ways = {
  'Play freely': async (lab) => {
    await lab.click('card.leave');
    await lab.place('panel.top_bar');
    await lab.pause();
    await lab.press('2');
    await lab.press('c');
    const digest = await lab.until('S2 is down', ({ frame }) => frame.members[1].process === 'crashed' && frame.digest);
    return (after) => lab.until(`the run is there after ${after}`, ({ frame, wanted }) =>
      frame?.digest === wanted, digest);
  },
  'Can you break Raft?': async (lab) => {
    await lab.click('welcome.break');
    await lab.until('the board', ({ view }) => view.answer === 'invent-attack');
    await lab.click('card.next');
    await move(lab, 0, 'offer.isolate');
    await move(lab, 1, 'offer.put');
    return (after) => lab.until(`two moves are there after ${after}`, hasMoves, 2);
  },
  'Invent Raft': async (lab) => {
    await lab.click('welcome.invent');
    await lab.until('the first round', ({ view }) => view.answer === 'invent-copies');
    await lab.click('card.next');
    await move(lab, 0, 'offer.crash');
    return (after) => lab.until(`the move is there after ${after}`, hasMoves, 1);
  },
};

for (const [way, work] of Object.entries(ways)) {
  test(`${way}, with Back, Forward and a reload`, async ({ context, origin, lab: openIn }) => {
    const watched = await context({ reducedMotion: 'reduce' });
    const lab = await openIn(watched, origin, '');
    const isThere = await work(lab);
    const reload = () => lab.page.reload().then(() => lab.ready());
    await isThere('the work');

    await lab.page.goBack();
    await lab.place('welcome.purpose');
    await lab.page.goForward();
    await isThere('Back and Forward');
    await reload();
    await isThere('a reload');

    await lab.page.goBack();
    await lab.place('welcome.purpose');
    await lab.click('card.next');
    await isThere('Back and Continue');

    await lab.click('home');
    await lab.place('welcome.purpose');
    await reload();
    await lab.click('course');
    await lab.place('course.close');
    await lab.press('Escape');
    await lab.until('the first screen', ({ regions }) => regions['welcome.purpose'] && !regions['course.close']);
    await lab.click('card.next');
    await isThere('the logo, a reload, a dialog and Continue');
    const sessions = await lab.page.evaluate(() => Object.keys(localStorage).filter((key) => /\.session /.test(key)));
    assert.equal(sessions.length, way === 'Play freely' ? 1 : 0);
  });
}
