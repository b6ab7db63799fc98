// The elements beside the canvas: lessons and exercises as a screen reader takes them, by roles and names alone.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

import { small } from './browser.mjs';
import { suite } from './suite.mjs';

const test = suite('beside');

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

// Uses roles, names and the keyboard, and no position.
function listener(page) {
  const button = (words, within = page) => within.getByRole('button', { name: words, disabled: false }).first();
  const card = page.getByRole('region', { name: 'Card' });
  const press = async (words) => {
    await button(words).focus();
    await page.keyboard.press('Enter');
  };
  return {
    button,
    card,
    press,
    hears: (words) => page.getByRole('main').getByText(words).first().waitFor({ state: 'attached' }),
    async act(thing, what) {
      await press(thing);
      await button(what, page.getByRole('dialog')).focus();
      await page.keyboard.press('Enter');
      await card.waitFor({ state: 'attached' });
    },
    async hurry() {
      await press(/^Speed and automatic pauses/);
      await page.getByRole('dialog').getByRole('button', { name: 'More' }).focus();
      for (let i = 0; i < 4; i += 1) await page.keyboard.press('Enter', { delay: 50 });
      await press('Back to the cluster');
      await card.waitFor({ state: 'attached' });
    },
    async passesAxe() {
      await page.evaluate(axe);
      const { violations } = await page.evaluate('axe.run()');
      assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html)}`), []);
    },
  };
}

test('three lessons are taken by roles and names', async ({ open }) => {
  const { page } = await open('?lesson=agreement', small);
  const { act, button, card, hears, passesAxe, press } = listener(page);
  const step = async (title, ...buttons) => {
    await card.getByRole('heading', { name: title }).waitFor({ state: 'attached' });
    for (const words of buttons) await press(words);
  };
  await step('One server', 'Write x = 1');
  await step('A single point of failure', 'x = 1');
  await hears('The only server that knows the value is down.');
  await page.getByRole('log').getByText('that knows the value is down.').waitFor({ state: 'attached' });
  await button('No reply (right)').waitFor({ state: 'attached' });
  await passesAxe();
  await press(/^Next$/);
  await step('Three replicas', 'Elect a leader');
  await step('Two writes at once', 'All the same value', 'Continue');
  await hears('Both writes have reached S1.');
  await press('Continue');
  await press(/^Next$/);
  await step('One order for everyone', 'Next lesson');

  await step('Three roles');
  await press(/^Play$/);
  await step('An election', 'Count the votes');
  await button(/^S\d: candidate, term 1, 1 of 3 votes/).waitFor({ state: 'attached' });
  await button(/^Message S\d to S\d: You have my vote/).waitFor({ state: 'attached' });
  await press('Continue');
  await step('A majority', 'Until an election timer runs out', /^Next$/);
  await step('Restart the old leader');
  await act(/^S\d: crashed/, 'Restart');
  await step('The higher term wins');
  await act(/^S2: follower/, 'Time out');
  await step('Who led when', 'Next: who may win');
  await step('The up-to-date rule', 'No, its last term is older', 'Continue', /^Next$/);
  await step('Why the rule matters', 'Next lesson');

  await step('Four servers');
  await step('Four servers', 'Neither', 'Continue', /^Next$/);
  await step('No winner', 'A server times out', /^Next$/);
  await step('Take the randomness away');
});

test('three exercises are solved and submitted by roles and names', async ({ open }) => {
  const { page } = await open('?set=longest_log+refused_requests+split_vote', small);
  const { act, button, card, hears, hurry, passesAxe, press } = listener(page);
  await button('The longest log').waitFor({ state: 'attached' });
  await passesAxe();
  await press('The longest log');
  await page.getByRole('textbox', { name: 'Student ID' }).focus();
  await passesAxe();
  await page.keyboard.type('ada');
  await page.keyboard.press('Enter');
  await hears('Who votes for');
  // Each student has another variant, so try the answers in their order.
  const answer = async () => {
    const judged = button(/\((right|wrong)\)$/);
    for (let at = 0; await button('Next item').count() === 0; at += 1) {
      await hurry();
      await card.getByRole('button').nth(at).focus();
      await page.keyboard.press('Enter');
      await card.getByRole('button').nth(at).and(judged).waitFor({ state: 'attached' });
    }
  };
  await answer();
  await press('Next item');
  await card.getByRole('heading').filter({ hasNotText: 'The longest log' }).waitFor({ state: 'attached' });
  await answer();
  await press('Next item');
  await hears('There are three servers and no leader.');
  for (const server of [/^S1:/, /^S2:/, /^S3:/]) await act(server, 'Time out');
  await press('Play time');
  await hears('Reached: ');
  await press('Submit');
  await hears(/Solved: .*, .*, /);
  const coming = page.waitForEvent('download');
  await press('Save file');
  const handIn = JSON.parse(readFileSync(await (await coming).path(), 'utf8'));
  assert.equal(handIn.exercises.length, 3);
});

test('after a move, the focus waits at the next one, which is announced', async ({ open }) => {
  const lab = await open('?answer=invent-commit&moves=', { ...small, reducedMotion: 'reduce' });
  const { button, card, passesAxe, press } = listener(lab.page);
  const isThere = (locator) => locator.waitFor({ state: 'attached' });
  await isThere(card.getByRole('heading', { name: 'Your turn' }));
  await isThere(card.getByRole('button', { name: 'Choose move 1 of 3', expanded: false }));
  await press('Choose move 1 of 3');
  await isThere(card.getByRole('button', { name: 'Choose move 1 of 3', expanded: true }));
  assert.equal(await button('Choose move').getAttribute('aria-current'), null);
  await passesAxe();
  await press(/^Write/);
  await isThere(button('Choose move 2 of 3').and(lab.page.locator(':focus')));
  await lab.told('Move 2 of 3 is next.');
});

test('the elements come before the canvas, and both have the same focus', async ({ open }) => {
  const lab = await open('?lesson=elections', { ...small, forcedColors: 'active' });
  const { page } = lab;
  const { button, passesAxe } = listener(page);
  await button(/^Play$/).waitFor({ state: 'attached' });
  await passesAxe();
  await lab.press('Tab');
  await page.locator('#stage[aria-activedescendant="the-card.next"]').waitFor({ state: 'attached' });
  await lab.press('Escape');
  await lab.press('Shift+Tab');
  await page.locator('#beside button:focus').waitFor({ state: 'attached' });
  await button(/^S3:/).focus();
  await lab.until('S3 is selected', ({ view }) => view.selected === 3 && view.focus === 'stage.members');
  await lab.press('c');
  await button(/^S3: crashed/).waitFor({ state: 'attached' });
});
