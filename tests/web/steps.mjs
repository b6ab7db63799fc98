// Steps in the laboratory that several test files share.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { small, watchedContext } from './browser.mjs';
import { Lab } from './lab.mjs';

const folder = fileURLToPath(new URL('fixtures/logs/', import.meta.url));
/** @type {[string, string][]} */
export const logs = readdirSync(folder).sort().map((file) => [file, readFileSync(folder + file, 'utf8')]);

/**
 * Drops the files on the page.
 * @param {{ page: import('playwright-core').Page }} lab
 * @param {[string, string][]} files name and content
 */
export function drop(lab, files) {
  return lab.page.evaluate((given) => {
    const dataTransfer = new DataTransfer();
    for (const [file, text] of given) {
      const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
      dataTransfer.items.add(new File([bytes], file));
    }
    document.getElementById('stage').dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  }, files.map(([file, content]) => [file, Buffer.from(content).toString('base64')]));
}

export function paste(lab, text) {
  return lab.page.evaluate((given) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', given);
    dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, text);
}

// Waits until the runs have ended, and returns the table for screen readers.
export async function figures(page) {
  const table = page.getByRole('table', { name: 'The chart as a table' });
  await table.waitFor({ state: 'attached', timeout: 60_000 });
  return table.evaluate(({ rows }) => [...rows].map(({ cells }) => [...cells].map((cell) => cell.textContent)));
}

export const rulesQuery = '?scenario=first_election&v=8&tab=rules&paused';

export async function runToVote(lab) {
  await lab.click('rules.section.request_vote');
  await lab.click('rule.vote');
  return lab.until('a server votes', ({ frame }) => frame.rules?.fired.find(({ rule }) => rule === 'vote'));
}

async function openSource(lab) {
  await runToVote(lab);
  await lab.click('rules.source');
  await lab.place('code.deciding');
}

// A search, an export, a rule, an experiment, the editor, an old link, an answer, an exercise and the log reader.
export async function useEveryPart(lab) {
  const { page } = lab;
  await lab.click('more');
  await lab.click('more.search');
  await lab.click('card.choice.1');
  await lab.until('a find', ({ view }) => view.card?.title.startsWith('Found'));
  await lab.click('share');
  await lab.click('share.film');
  await page.getByText('1600 × 900 pixels').waitFor();
  await lab.open(rulesQuery);
  await openSource(lab);
  await lab.open('?experiment=three_sites');
  assert.equal((await figures(page)).length, 4);
  await lab.open('?logs=figure_8');
  await page.waitForFunction(() => window.raftarium?.regions()['table.history']);
  await lab.open('?scenario=split_brain&t=2800000&paused');
  assert.equal((await lab.view()).scenario, 'split_brain');
  await lab.open('?answer=longest-log&step=2');
  assert.equal((await lab.view()).answer, 'longest-log');
  await lab.open('?exercise=split_vote');
  await page.waitForFunction(() => window.raftarium?.regions()['card.next']);
  await drop({ page }, logs);
  await page.waitForFunction(() => window.raftarium.regions()['incident.reproduce']);
}

export function noClipboard() {
  const writeText = async () => { throw new DOMException('not here', 'NotAllowedError'); };
  Object.defineProperty(navigator, 'clipboard', { value: { writeText } });
}

export const sheet = (lab, subject = 'this moment') => lab.page.getByRole('dialog', { name: `Link to ${subject}` });

// Checks that the dialog has this link and offers no file.
export async function offersNoFile(lab, subject, link) {
  await sheet(lab, subject).waitFor();
  assert.match(await lab.page.getByRole('textbox', { name: 'Link' }).inputValue(), link);
  assert.equal(await lab.page.getByRole('button', { name: 'Save a file' }).isVisible(), false);
  await sheet(lab, subject).getByRole('button', { name: 'Close' }).click();
}

// A first visit, a crash, typed text and a reload.
export async function visit(browser, origin) {
  const { context, complaints } = await watchedContext(browser, origin, { ...small, pixels: true, allControls: false });
  const lab = await new Lab(await context.newPage(), origin).open();
  assert.ok((await lab.regions())['welcome.purpose'], 'newcomers are welcomed');
  await lab.open('?t=600000&paused');
  const { id, term } = await lab.leader();
  await lab.click(`member.${id}`);
  await lab.press('c');
  await lab.play();
  await lab.leader(term);
  await lab.pause();
  await lab.press('/');
  await lab.until('the actions are there', ({ regions }) => regions['palette.field']);
  await lab.page.keyboard.type('light');
  await lab.until('it looks for that', ({ view }) => view.filter === 'light');
  await lab.press('Escape');
  await lab.until('they are gone', ({ view }) => !view.popup);
  const { digest } = await lab.frame();
  await lab.page.reload();
  await lab.ready();
  assert.equal((await lab.frame()).digest, digest);
  assert.deepEqual(complaints, []);
  await context.close();
}
