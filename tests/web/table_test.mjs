// The log editor in the page: its table is in the address.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { suite } from './suite.mjs';

const test = suite('table');

const paste = (lab, table) => lab.page.evaluate((text) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', text);
  dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
}, table);
const addressIs = (lab, query) =>
  lab.until(`the address is ${query}`, ({ wanted }) => location.search === wanted, query);

test('the button opens the editor, typed logs are played, and Back returns to them', async ({ open }) => {
  const lab = await open('?scenario=first_election&paused');
  await lab.place('view.logs');
  await lab.click('view.logs');
  await lab.place('table.clear');
  await paste(lab, '-; -; -');
  await lab.page.keyboard.type('1 1 3; 1 2 3');
  await lab.place('table.wrong.2.3');
  await lab.press('Backspace');
  await addressIs(lab, '?scenario=first_election&logs=1.1.3-1.2-empty');
  await lab.click('table.history');
  await lab.click('run.back');
  await lab.click('table.play');
  await lab.until('the laboratory has the cluster',
    ({ frame, view }) => view.view === 'watch' && frame.members.length === 3);
  await lab.page.goBack();
  await lab.place('table.history');
  await addressIs(lab, '?scenario=first_election&logs=1.1.3-1.2-empty');
});

test('a link survives a reload, and three clicks make an exercise of it', async ({ open, picture }) => {
  const lab = await open('?logs=figure_7');
  await lab.place('table.history');
  await picture(lab, 'page-table');
  await lab.page.reload();
  await lab.ready();
  await lab.place('table.cell.7.11');
  await lab.click('table.exercise');
  await lab.click('maker.draft.1');
  const [file] = await Promise.all([lab.page.waitForEvent('download'), lab.click('maker.save')]);
  assert.equal(JSON.parse(await readFile(await file.path(), 'utf8')).solution.answer, 'Leader, a, c, d');
  await lab.click('maker.link');
  await lab.page.locator('#share[open]').waitFor();
  await lab.page.goto(await lab.page.locator('#share-link').inputValue());
  await lab.ready();
  await lab.until('the exercise is open', ({ frame }) => frame?.members.length === 7);
});

test('on a phone, terms are typed with the keypad', async ({ open, picture }) => {
  const lab = await open('?logs=1.1-1-1', { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });
  await lab.tap('table.cell.2.2');
  await lab.tap('table.key.2');
  await addressIs(lab, '?logs=1.1-1.2-1');
  await lab.page.getByRole('button', { name: 'Can this occur? Yes' }).waitFor({ state: 'attached' });
  await lab.settled();
  await picture(lab, 'page-table-telephone');
});

test('a table that is pasted into the laboratory opens the editor', async ({ open }) => {
  const lab = await open('?scenario=first_election&paused');
  await paste(lab, '1 1 2; 1 1; 1 3');
  await addressIs(lab, '?scenario=first_election&logs=1.1.2-1.1-1.3');
  await lab.click('view.watch');
  await lab.until('the laboratory is back',
    ({ view }) => view.view === 'watch' && location.search.includes('first_election'));
});
