// The welcome screen and the first lesson, as new visitors see them.

import assert from 'node:assert/strict';
import { small } from './browser.mjs';
import { drop } from './steps.mjs';
import { suite } from './suite.mjs';

const test = suite('lesson');

test('a new visitor sees an election, takes the tour, and is not asked again after it', async ({ open, picture }) => {
  const lab = await open('', small);
  assert.equal((await lab.view()).playing, true);
  await lab.leader();
  await picture(lab, 'page-first-visit');
  await lab.open('?lesson=first_steps');
  const first = await lab.until('the tour', ({ view }) => view.scenario === 'first_steps' && view.card.title);
  await lab.press('Enter');
  await lab.until('the second card', ({ view, wanted }) => view.card.title !== wanted && !view.playing, first);
  await lab.click('card.leave');
  await lab.until('the card is gone', ({ view }) => !view.card);
  await lab.page.reload();
  await lab.ready();
  assert.notEqual((await lab.view()).card?.title, first);
  await lab.open();
  assert.equal((await lab.regions())['welcome.purpose'], undefined);
});

test('with reduced motion the election waits, and free play and its controls survive a reload', async ({ open }) => {
  const lab = await open('', { ...small, reducedMotion: 'reduce', allControls: false });
  const shown = async () => {
    await lab.place('try.crash');
    const regions = await lab.regions();
    return ['settings.all', 'tab.story', 'tab.logs'].filter((name) => regions[name]);
  };
  assert.equal((await lab.view()).playing, false);
  await lab.click('transport.play');
  await lab.leader();
  await lab.click('card.leave');
  assert.deepEqual(await shown(), []);
  await lab.click('controls');
  await lab.place('settings.all');
  await lab.page.reload();
  await lab.ready();
  const { scenario, notice } = await lab.view();
  assert.deepEqual([scenario, notice], ['new_cluster', '']);
  assert.deepEqual(await shown(), ['settings.all', 'tab.story', 'tab.logs']);
  await lab.open('?scenario=split_brain&paused&controls=few');
  assert.deepEqual(await shown(), []);
  assert.equal(await lab.page.evaluate("localStorage.getItem('raftarium.controls')"), 'all');
});

test('a link to a moment says where that is, and leads to the first lesson', async ({ context, origin, lab }) => {
  const page = await lab(await context(small), origin);
  await page.open('?scenario=first_election&v=8&t=900000', { stops: true });
  await page.until('the card', ({ view }) => view.card?.button === 'Play' && !view.playing);
  await page.told('leads. What happens next?');
  await page.click('card.hint');
  await page.until('the lesson', ({ view }) => view.scenario === 'first_steps');
});

test('a link on a card opens in a new tab', async ({ open, origin }) => {
  const lab = await open('?scenario=first_election', small);
  const url = new URL('/notes', origin).href;
  await lab.page.context().route(url, (route) => route.fulfill({ body: 'Notes' }));
  const lesson = `# A\n## B\n[Notes](${url})\n~~~raftarium\n{"open": "first_steps", "button": "Go"}\n~~~\n`;
  await drop(lab, [['a.md', lesson]]);
  await lab.place('link.1');
  const [tab] = await Promise.all([lab.page.context().waitForEvent('page'), lab.click('link.1')]);
  await tab.waitForURL(url);
  assert.equal(await tab.evaluate('opener'), null);
});

test('a reader of the course returns to the welcome screen, which offers to continue', async ({ open }) => {
  const lab = await open('', { ...small, allControls: false });
  await lab.click('card.leave'); // stores a session, which must not hide the course
  await lab.click('stage.write');
  await lab.click('course');
  await lab.click('course.path');
  await lab.until('the first round', ({ view }) => view.answer === 'invent-copies');
  await lab.open('?answer=invent-done');
  // The ending's link changes no record. The first round is finished as in the story's own page.
  await lab.page.evaluate(() => localStorage.setItem('raftarium.lessons', 'answer:invent-copies'));
  await lab.open();
  await lab.place('card.next');
  assert.equal((await lab.view()).card.button, 'Continue');
  await lab.press('Enter');
  await lab.until('the next round', ({ view }) => view.answer === 'invent-commit');
});
