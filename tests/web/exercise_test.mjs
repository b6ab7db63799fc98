// Exercises: done by pointer, handed in as a file, and graded.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

import { drop, noClipboard, offersNoFile, paste, sheet } from './steps.mjs';
import { cli, suite } from './suite.mjs';

const test = suite('exercise');

const graded = (file) => {
  const out = execFileSync(cli, ['grade', file, '--out', 'json'], { encoding: 'utf8' });
  return JSON.parse(out).grades;
};

const ours = (exercise) => readFileSync(new URL(`../../assets/exercises/${exercise}`, import.meta.url), 'utf8');

test('an exercise is done, handed in and graded', async ({ open, picture }) => {
  const lab = await open('?exercise=returning_server&set=returning_server+four_servers');
  // An assignment's exercise asks for the student's id first, because a hand-in needs it.
  await lab.until('who it is', ({ view, regions }) => view.card && regions['hand_in.student']);
  await lab.page.keyboard.type('Ada@example.org');
  await picture(lab, 'page-who-are-you');
  await lab.click('hand_in.me');
  await lab.until('the exercise', ({ view }) => view.card && !view.popup);

  // Cut one server off until its term has grown, then heal the network.
  await lab.press('Space');
  const follower = await lab.until('somebody leads', ({ frame }) =>
    frame.members.some(({ role }) => role === 'leader') && frame.members.find(({ role }) => role === 'follower')?.id);
  await lab.click(`member.${follower}`);
  await lab.click('offer.isolate');
  await lab.until('its term has grown', ({ frame, wanted }) =>
    frame.members.find(({ id }) => id === wanted).term >= 2, follower);
  await lab.press('h');
  const card = await lab.until('it is solved', ({ view }) => view.card?.button === 'Next item' && view.card);
  assert.ok(card);
  await picture(lab, 'page-exercise-solved');
  await lab.click('card.hint');
  await lab.until('the hand-in', ({ regions }) => regions['hand_in.file']);
  const coming = lab.page.waitForEvent('download');
  await lab.click('hand_in.file');
  const file = await coming;
  assert.equal(file.suggestedFilename(), 'exercises_of_ada_example_org.json');
  await lab.page.evaluate(noClipboard);
  await lab.click('hand_in.link');
  const submission = await lab.page.getByRole('textbox', { name: 'Link' }).inputValue();
  await offersNoFile(lab, 'the submission', /#h=/);
  assert.ok(existsSync(cli), `${cli} grades it: ./raftarium build release`);
  const [grade] = graded(await file.path());
  assert.deepEqual([grade.student, grade.exercise, grade.solved], ['ada@example.org', 'returning_server', true]);

  await lab.page.reload();
  await lab.ready();
  await lab.until('it is solved still, and nobody is asked again', ({ view }) =>
    view.card?.button === 'Next item' && view.settled && !view.popup && !view.notice);
  await lab.press('g');
  await lab.until('it is still known', ({ regions }) => regions['exercise.returning_server']);
  await picture(lab, 'page-exercise-done');

  const teacher = await open('?gallery');
  await paste(teacher, submission);
  await teacher.until('the submission', ({ view }) => JSON.stringify(view.card ?? '').includes('ada@example.org'));
});

test('two tabs share one student, and an idle one shows what the other has won', async ({ context, lab, origin }) => {
  const device = await context({ reducedMotion: 'reduce', viewport: { width: 900, height: 600 } });
  const assignment = 'set=chapter%3Ainvent_raft+four_servers&title=Week+3&turns=points';
  const enterId = async (/** @type {import('./lab.mjs').Lab} */ tab, /** @type {string} */ id) => {
    await tab.click('gallery.student');
    await tab.click('hand_in.student');
    await tab.page.keyboard.type(id);
    await tab.click('hand_in.me');
    await tab.place('hand_in.file');
  };
  const shows = (/** @type {import('./lab.mjs').Lab} */ tab, /** @type {string} */ words) =>
    tab.page.getByRole('dialog').getByText(words).waitFor({ state: 'attached' });

  // The first tab has no ID, and waits at the first turn.
  const first = await lab(device, origin, `?lesson=chapter%3Ainvent_raft&${assignment}&moves=`);
  await first.place('card.move');
  const second = await lab(device, origin, `?${assignment}`);
  await enterId(second, 'cy');
  await first.until('it follows without any input', ({ view }) => view.card.verdict.includes('You play as cy'));
  await second.settled();

  for (const [made, move] of ['crash', 'restart'].entries()) {
    await first.until(`it waits after ${made} moves`, ({ regions, wanted }) => regions['card.move'] &&
      Object.keys(regions).filter((name) => name.startsWith('card.made.')).length === wanted, made);
    await first.click('card.move');
    await first.click(`card.move.${move}.S1`);
  }
  await shows(second, 'Challenges solved without Show me: 1 of 10');
  const coming = second.page.waitForEvent('download');
  await second.click('hand_in.file');
  const { student, turns } = JSON.parse(readFileSync(await (await coming).path(), 'utf8'));
  assert.deepEqual([student, turns.length], ['cy', 1]);

  await second.click('hand_in.close');
  await enterId(second, 'dee');
  await shows(second, 'Challenges solved without Show me: 0 of 10');
  await first.until('the round begins again', ({ view }) => view.notice?.includes('changed to dee'));
});

test('a teacher\'s set is one link, and is there again after a reload', async ({ open, picture }) => {
  const teacher = await open('?scenario=first_election&v=8&t=600000&paused');
  await teacher.press('g');
  await teacher.click('gallery.make_set');
  await teacher.until('the set', ({ view, regions }) => view.settled && regions['set.copy']);
  await teacher.choose('terms', 'lesson.elections');
  await teacher.choose('figure 7', 'exercise.votes_in_figure_7');
  await teacher.click('set.title');
  await teacher.page.keyboard.type('Week 3');
  await picture(teacher, 'page-making-set');
  await teacher.click('set.copy');
  const link = '?set=elections+votes_in_figure_7&title=Week+3&count=first';
  await teacher.page.waitForURL(`**/${link}`);
  await teacher.page.waitForSelector('#share-why >> text=It works only on this computer');
  await sheet(teacher, 'the assignment').waitFor();

  const student = await open(link, { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });
  const tasks = await student.until('the tasks', ({ regions }) => regions['lesson.elections'] &&
    Object.keys(regions).filter((region) => /^(lesson|exercise|scenario)\./.test(region)).length);
  assert.equal(tasks, 2);
  await picture(student, 'page-set-telephone');
  await student.tap('exercise.votes_in_figure_7');
  await student.until('who it is', ({ regions }) => regions['hand_in.student']);
  await picture(student, 'page-who-are-you-telephone');
  await student.tap('hand_in.nobody');
  await student.until('it is open', ({ view }) => view.card && view.scenario === 'votes_in_figure_7');
  await student.page.reload();
  await student.ready();
  await student.until('it is open again', ({ view }) => view.card && view.scenario === 'votes_in_figure_7');
  assert.match(await student.page.evaluate(() => location.search), /set=elections/);
});

test('a teacher\'s own exercise is dropped, and its link opens it anywhere', async ({ open, picture }) => {
  const teacher = await open('?scenario=first_election&v=8&t=600000&paused');
  const built = JSON.parse(ours('votes_in_figure_7.json'));
  await drop(teacher, [['quiz 1.json', JSON.stringify({ ...built, title: 'Who can count to four?' })]]);
  await teacher.click('hand_in.nobody');
  await teacher.until('the exercise', ({ view }) => view.card?.title === 'Who can count to four?');
  const link = await teacher.page.evaluate(() => location.search + location.hash);
  assert.match(link, /^\?exercise=quiz_1#t=/);
  await teacher.page.setInputFiles('#files', fileURLToPath(new URL('../grading/files/canvas.csv', import.meta.url)));
  assert.ok((await teacher.page.inputValue('#grading-set')).endsWith(link), 'the grader knows the exercise');

  const student = await open(link, { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });
  await student.until('who it is', ({ regions }) => regions['hand_in.student']);
  await student.tap('hand_in.nobody');
  await student.until('it is open', ({ view }) => view.card?.title === 'Who can count to four?' && !view.popup);
  await picture(student, 'page-own-exercise-telephone');
  await student.page.reload();
  await student.ready();
  await student.until('it is open again', ({ view }) => view.card?.title === 'Who can count to four?');
  await student.press('g');
  await student.until('it is offered', ({ regions }) => regions['exercise.quiz_1']);
  await student.choose('first election', 'scenario.first_election');
  await student.until('something else', ({ view }) => view.scenario === 'first_election');
  await student.page.goBack();
  await student.until('the way back leads to it', ({ view }) => view.card?.title === 'Who can count to four?');
});

test('a browser that forgets its storage says so with the first work, and offers the file', async ({ context, origin,
  lab }) => {
  const watched = await context();
  await watched.context.addInitScript(() => Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer' }));
  const page = await lab(watched, origin, '?exercise=longest_log');
  await page.click('card.choice.0');
  await page.page.getByRole('alert').getByText('after seven days').waitFor();
  await page.page.getByRole('button', { name: 'Save as a file' }).click();
  await page.until('the hand-in', ({ regions }) => regions.hand_in);
});

test('it also says so with the first turn', async ({ context, origin, lab }) => {
  const watched = await context();
  await watched.context.addInitScript(() => Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer' }));
  const page = await lab(watched, origin, '?answer=invent-commit&moves=');
  await page.click('card.show');
  await page.page.getByRole('alert').getByText('after seven days').waitFor();
});

test('several tasks are opened at once, and a link inside a text', async ({ open }) => {
  const lab = await open('?scenario=first_election&v=8&t=600000&paused');
  await drop(lab, [
    ['four_servers.json', ours('four_servers.json')],
    ['longest_log.json', ours('longest_log.json')],
  ]);
  await lab.click('hand_in.nobody');
  await lab.press('g');
  await lab.until('both are offered', ({ regions }) =>
    regions['exercise.four_servers_own'] && regions['exercise.longest_log_own']);
  await lab.press('Escape');
  await lab.page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, 'https://raft.example/?set=elections+split_vote by Friday, please');
  await lab.until('the set', ({ regions }) => regions['lesson.elections'] && regions['exercise.split_vote']);
});
