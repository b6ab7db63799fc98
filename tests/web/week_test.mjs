// A teacher's week: an assignment of a scenario, a table and a level; three submissions; the grade table.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

import { answersTo } from './figure_2.mjs';
import { drop } from './steps.mjs';
import { cli, suite } from './suite.mjs';

const test = suite('week', { timeout: 400_000 });

const phone = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const scenario = JSON.stringify({ raftarium: 8, title: 'Monday', description: 'Watch who votes.', duration: '150ms',
  cluster: { members: 3, dialect: 'paper' }, actions: [{ at: '20ms', do: 'timeout', node: 'S1' }],
  moments: [{ at: '100ms', name: 'Stop and think', say: 'Who voted for S1?' }] });
const roster = 'Student,ID,SIS Login ID,Section,Week 3 (101)\n    Points Possible,,,,10\n' +
  'Ada,1,ada,A,\nBen,2,ben,A,\nCleo,3,cleo,A,\n';

const cardOf = (lab) => lab.page.getByRole('region', { name: 'Card' });

// As a screen reader does it.
async function press(lab, name) {
  await cardOf(lab).getByRole('button', { name, exact: true, disabled: false }).focus();
  await lab.press('Enter');
}

async function saved(lab, click) {
  const [download] = await Promise.all([lab.page.waitForEvent('download'), click()]);
  return download.path();
}

async function makeAssignment(teacher) {
  await teacher.click('table.exercise');
  await teacher.click('maker.draft.1');
  await teacher.click('maker.link');
  await teacher.page.locator('#share[open]').getByRole('button', { name: 'Close' }).click();
  await drop(teacher, [['monday.json', scenario]]);
  await teacher.until('the scenario', ({ frame }) => frame.members.length === 3);
  await teacher.pause();
  await teacher.press('/');
  await teacher.place('palette.field');
  await teacher.page.keyboard.type('add this scenario to an assignment');
  await teacher.until('it is found', ({ view }) => view.filter.endsWith('assignment') && view.settled);
  await teacher.press('Enter');
  const table = await teacher.until('the table is offered', ({ regions }) =>
    regions['set.copy'] && Object.keys(regions).find((name) => /^exercise\.\w+_[0-9a-f]{6}$/.test(name)));
  await teacher.click(table);
  await teacher.choose('be the server everything', 'exercise.play_everything');
  await teacher.click('set.title');
  await teacher.page.keyboard.type('Week 3');
  await teacher.click('set.copy');
  await teacher.page.locator('#share[open]').waitFor();
  const { search, hash } = new URL(await teacher.page.locator('#share-link').inputValue());
  return { link: search + hash, table };
}

async function enterId(lab, id) {
  await lab.place('hand_in.student');
  await lab.click('hand_in.student');
  await lab.page.keyboard.type(id);
  await lab.click('hand_in.me');
  await lab.until('the exercise', ({ view }) => view.card && !view.popup);
}

async function answerTable(lab, servers) {
  for (const server of servers) await press(lab, server);
  await lab.until('no verdict', ({ view }) => !view.card.verdict && view.settled);
  await press(lab, 'Check');
  return lab.until('a verdict', ({ view }) => view.card.verdict);
}

// `answer` may change what Figure 2 says. Returns the heading of the verdict.
async function takeTurn(lab, number, answer = (right) => right) {
  await press(lab, number === 1 ? 'Start' : 'Continue');
  const title = await lab.until('a turn', ({ view }) => view.card.button === 'Decide' && view.card.title);
  await cardOf(lab).getByRole('heading', { name: `Decision ${number} of 10: ${title}` }).waitFor({ state: 'attached' });
  await cardOf(lab).getByRole('button', { name: 'Decide' }).waitFor({ state: 'attached' });
  const answers = answer(answersTo(title, await cardOf(lab).locator('p').allTextContents()));
  const names = await cardOf(lab).getByRole('button').allTextContents();
  const steppedDown = answers['You are now'] === 'Follower' && /your request/.test(title);
  for (const [question, value] of Object.entries(answers)) {
    const isNeedless = steppedDown || (answers['Your reply'] === 'Reject' && /sends/.test(title));
    if (!names.includes(`${question}: ${value}`) || (isNeedless && /commitIndex/.test(question))) continue;
    await press(lab, `${question}: ${value}`);
  }
  await press(lab, 'Decide');
  return lab.until('the verdict', ({ view }) => view.card.finding);
}

async function submit(lab) {
  await lab.click('card.hint');
  return saved(lab, () => lab.click('hand_in.file'));
}

test('an assignment is made, done by three students, and graded', async ({ open, picture }) => {
  const teacher = await open('?logs=figure_7');
  const { link, table } = await makeAssignment(teacher);
  assert.match(link, /^\?set=monday_scenario\+\w+\+play_everything&title=Week\+3&count=first#t=/);
  const elected = ['Leader', 'a', 'c', 'd'];

  const ada = await open(link, { stops: true });
  await ada.page.goto(ada.origin + link);
  await ada.ready();
  await ada.click('lesson.monday_scenario');
  await ada.click('card.next');
  await ada.until('the moment',
    ({ view, frame }) => view.card?.title === 'Stop and think' && frame.time_us === 100_000);
  await ada.click('card.next');
  await ada.until('the end', ({ view }) => view.card?.button === 'Next item');
  await ada.click('card.next');
  await enterId(ada, 'ada');
  assert.match(await answerTable(ada, elected), /^Right/);
  await ada.click('card.next');
  for (let number = 1; number <= 10; number += 1) assert.equal(await takeTurn(ada, number), 'Right.');
  await picture(ada, 'page-game');
  await press(ada, 'Continue');
  await ada.until('the end', ({ view }) => view.card.title === '10 of 10 decisions right');
  const files = [await submit(ada)];

  // Ben tries the table twice, and makes a mistake in the level.
  const ben = await open(link, phone);
  await ben.tap(table);
  await enterId(ben, 'ben');
  assert.doesNotMatch(await answerTable(ben, ['Leader']), /^Right/);
  assert.match(await answerTable(ben, elected.slice(1)), /earns no point/);
  await ben.tap('card.next');
  await ben.until('the level', ({ view }) => view.card?.button === 'Start');
  const agree = (right) => ({ ...right, 'Your vote': 'Grant' });
  for (let number = 1; await takeTurn(ben, number, agree) === 'Right.';) number += 1;
  await picture(ben, 'page-game-mistake-telephone');
  await press(ben, 'See what it breaks');
  await ben.until('harm', ({ view, frame }) => view.card.button === 'Back to the game' && frame.broken.length > 0);
  await picture(ben, 'page-game-harm-telephone');
  await ben.press('g');
  await ben.tap(table);
  await answerTable(ben, elected);
  files.push(await submit(ben));

  const cleo = await open(link);
  await cleo.click(table);
  await enterId(cleo, 'cleo');
  await answerTable(cleo, elected);
  files.push(await submit(cleo));

  const { page } = await open('?grade');
  const given = files.map((path, i) => ({ name: `${i}.json`, mimeType: 'text/plain', buffer: readFileSync(path) }));
  await page.setInputFiles('#grading-files',
    [...given, { name: 'r.csv', mimeType: 'text/csv', buffer: Buffer.from(roster) }]);
  await page.waitForSelector("#grading-told >> text=Paste the assignment's link");
  assert.ok(await page.isHidden('#grading-save'));
  await page.fill('#grading-set', link);
  await page.press('#grading-set', 'Enter');
  const grades = readFileSync(await saved({ page }, () => page.click('#grading-save')), 'utf8');
  assert.match(grades, /Ada,1,ada,A,10,.*\r\nBen,2,ben,A,0,.*\r\nCleo,3,cleo,A,5,/);

  // The native program makes the same games.
  const native = JSON.parse(
    execFileSync(cli, ['grade', ...files, '--set', link, '--out', 'json'], { encoding: 'utf8' }));
  assert.deepEqual(native.grades.map(({ solved }) => solved), [true, true, false, false, true]);
});
