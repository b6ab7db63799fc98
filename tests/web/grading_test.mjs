// Grading in the page: a teacher drops a roster and the LMS's archive, and saves the table.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { suite } from './suite.mjs';

const test = suite('grading');

const given = (name) => fileURLToPath(new URL(`../grading/files/${name}`, import.meta.url));
const loaded = (lab) => lab.page.evaluate(() =>
  performance.getEntriesByType('resource').map(({ name }) => name).join());

async function saved(page, button) {
  const coming = page.waitForEvent('download');
  await page.click(button);
  return readFileSync(await (await coming).path(), 'utf8');
}

test('a roster and an archive become a table', async ({ open, picture }) => {
  const lab = await open('?set=longest_log+split_vote+four_servers&title=Week+3');
  const { page } = lab;
  assert.doesNotMatch(await loaded(lab), /grader|former/, 'students do not load the grader');
  await page.setInputFiles('#files', [given('canvas.csv'), given('same_file_two_folders.zip')]);
  const table = await page.textContent('#grading-table');
  assert.match(table, /Okri, Ben0 of 3the file of Okri, Ben is the work of Lovelace/);
  assert.match(table, /is the work of Lovelace.*0 of 3No submission/s, 'doubts come before missing submissions');
  assert.match(table, /=HYPERLINK/, 'names stay text');
  await page.selectOption('#grading-column', 'Week 3 Raft');
  await page.waitForSelector('#grading-told >> text=Week 3 Raft (90344)');
  await picture(lab, 'page-grading');
  assert.match(await saved(page, '#grading-save'), /"Lovelace, Ada",8813,0012002,[^,]*,CS 440-01,3,/);
  await page.type('#grading-points', '2,5');
  await page.press('#grading-points', 'Enter');
  await page.waitForSelector('#grading-told >> text=has the grades: 2.50');

  await page.fill('#grading-set', '?set=longest_lgo');
  await page.press('#grading-set', 'Enter');
  await page.waitForSelector('#grading-told >> text=did you mean "longest_log"');
  assert.ok(await page.isHidden('#grading-save'));
  await page.click('#grading-close');
  await page.waitForSelector('#grading', { state: 'detached' });
});

test('a link opens the dialog, and files are added one by one', async ({ open }) => {
  const { page } = await open('?grade');
  await page.waitForSelector('#grading-told >> text=Add the submissions');
  await page.setInputFiles('#grading-files', given('week_3_ben.docx'));
  await page.waitForSelector('#grading-told >> text=Add the roster');
  await page.setInputFiles('#grading-files', given('brightspace_orgid.csv'));
  assert.match(await saved(page, '#grading-details'), /#0012345,Okri,Ben,1,1,1,3,/);

  // Two students' files may have one name.
  for (const name of ['ada.json', 'siobhan_types_her_email.json']) {
    const file = { name: 'exercises.json', mimeType: 'application/json', buffer: readFileSync(given(name)) };
    await page.setInputFiles('#grading-files', file);
  }
  await page.waitForSelector('#grading >> text=Submission files: 3.');
});

// Ben's late file earns two thirds of the maximum.
async function lateFile(open, roster, options) {
  const lab = await open('?set=longest_log+split_vote+four_servers&title=Week+3', options);
  await lab.page.setInputFiles('#files', [{ name: 'export.csv', mimeType: 'text/csv', buffer: Buffer.from(roster) },
    { name: 'ben.json', mimeType: 'application/json', buffer: readFileSync(given('ben_0012345.json')) }]);
  return lab;
}

test('a late file lowers no grade unless the teacher asks', async ({ open, picture }) => {
  const lab = await lateFile(open, 'Student,ID,SIS Login ID,Section,Week 3 (7)\nPoints Possible,,,,6\n' +
    'Ada,1,ada,A,5.5\nBen,2,0012345,A,5\nCy,3,cy,A,\n');
  const { page } = lab;
  const grades = async () => (await saved(page, '#grading-save')).match(/(?<=,A,)[^,]*/g) ?? [];
  assert.deepEqual(await grades(), []);
  await page.waitForSelector('#grading >> text=Ben: keeps 5, although the submission earns 4');
  await picture(lab, 'page-grading-conflicts');
  // Leaving the field starts a new grading, which changes the dialog's height while the button is still down.
  await page.fill('#grading-points', 'six');
  await page.press('#grading-points', 'Enter');
  await page.waitForSelector('#grading-told >> text=got "six"');
  await page.fill('#grading-points', '6');
  await page.hover('#grading-save');
  await page.mouse.down();
  await page.waitForSelector('#grading-table');
  await Promise.all([page.waitForEvent('download'), page.mouse.up()]);
  await page.check('#grading-zero');
  assert.deepEqual(await grades(), ['0']);
  await page.uncheck('#grading-zero');
  await page.check('#grading-lower');
  assert.deepEqual(await grades(), ['4']);
  await page.setInputFiles('#grading-files', given('ada.json'));
  assert.ok(!await page.isChecked('#grading-lower'), 'the teacher has not seen the new conflicts');
});

test('the maximum is asked for, takes a comma, and can be saved at once', async ({ open, picture }) => {
  const lab = await lateFile(open, 'First name,ID number,Assignment: Week 3 (Real)\nBen,0012345,-\n',
    { viewport: { width: 390, height: 664 } });
  const { page } = lab;
  const type = async (text) => {
    await page.fill('#grading-points', '');
    await page.type('#grading-points', text);
  };
  await page.waitForSelector('#grading-told >> text=does not tell the maximum points');
  assert.ok(await page.isHidden('#grading-save'));
  for (const [text, grade] of [['4,5', '3'], ['1.5', '1'], [' 30 ', '20'], [',75', '0.50']]) {
    await type(text);
    assert.equal(/0012345,([^,]*)/.exec(await saved(page, '#grading-save'))[1], grade, text);
  }
  await picture(lab, 'page-grading-telephone');
  for (const text of ['1,000', '0', '-3', '20000', 'ten']) {
    await type(text);
    await page.click('#grading-save');
    await page.waitForSelector(`#grading-told >> text=got "${text}"`);
  }
});

test('a roster alone asks for the submissions', async ({ open }) => {
  const { page } = await open('?scenario=first_election');
  const buffer = Buffer.from('id,name\n1,Ada\n');
  await page.setInputFiles('#files', { name: 'class.csv', mimeType: 'text/csv', buffer });
  await page.waitForSelector('#grading-told >> text=Add the submissions');
});

test('a submission of an earlier release is shown with its exercise of that time', async ({ open }) => {
  const lab = await open('?scenario=first_election');
  await lab.page.setInputFiles('#files', given('siobhan_types_her_email.json'));
  await lab.until('it is judged', ({ view }) => /^(Solved|.*Right\.)/.test(view.card?.verdict));
});
