// The browser's back and forward buttons.

import assert from 'node:assert/strict';
import { small } from './browser.mjs';
import { drop, logs } from './steps.mjs';
import { suite } from './suite.mjs';

const test = suite('history');

const entries = (lab) => lab.page.evaluate(() => history.length);
const address = (lab) => lab.page.evaluate(() => location.search);

// Searches the gallery for these words and opens the result.
async function choose(lab, words, card) {
  if (!(await lab.regions())['gallery.field']) await lab.press('g');
  await lab.choose(words, card);
  await lab.until('it is open', ({ frame, view, regions }) => frame && view.drawn && !regions['gallery.field']);
}

test('back leads to what was there before, and forward goes on', async ({ open }) => {
  const lab = await open('?gallery', small);
  const before = await entries(lab);
  await choose(lab, 'split brain', 'scenario.split_brain');
  await lab.press('1');
  await lab.press('c');
  await lab.until('S1 is down', ({ frame }) => frame.members[0].process === 'crashed');
  await lab.pause();
  await lab.press('ArrowLeft');
  await lab.press('ArrowRight');
  assert.equal(await entries(lab), before + 1, 'what is done there is no place');
  const { digest } = await lab.frame();
  await choose(lab, 'the disruptive server', 'exercise.returning_server');
  await choose(lab, 'first steps', 'lesson.first_steps');
  const first = (await lab.view()).card.title;
  await lab.click('card.next');
  const second = await lab.until('the second step', ({ view, wanted }) =>
    !view.playing && view.card.title !== wanted && view.card.title, first);
  assert.equal(await entries(lab), before + 3);

  await lab.page.goBack();
  await lab.until('the exercise', ({ view }) => view.scenario === 'returning_server' && view.card);
  assert.equal(await address(lab), '?exercise=returning_server');
  await lab.page.goBack();
  await lab.until('the scenario as it was', ({ frame, wanted }) => frame?.digest === wanted, digest);
  assert.equal(await lab.page.title(), `${(await lab.frame()).title} · Raftarium`);
  await lab.page.reload();
  await lab.ready();
  assert.equal((await lab.frame()).digest, digest);
  await lab.page.goBack();
  await lab.until('the gallery', ({ frame, regions }) => !frame && regions['gallery.field']);
  await lab.page.evaluate(() => history.go(3));
  await lab.until('the lesson at its step', ({ view, wanted }) => view.card?.title === wanted, second);
  await lab.page.evaluate(() => history.go(-3));
  await lab.until('the gallery again', ({ frame }) => !frame);
  await lab.page.goBack();
  assert.equal(lab.page.url(), 'about:blank');
});

test('a teacher\'s tasks are there again, and a moment at which nothing was done', async ({ open }) => {
  const lab = await open('?set=votes_in_figure_7+elections&title=Week+3', small);
  await lab.click('lesson.elections');
  await lab.until('the lesson', ({ view }) => view.card);
  await lab.page.goBack();
  await lab.until('the tasks', ({ frame, regions }) => !frame && regions['exercise.votes_in_figure_7']);

  await lab.open('?scenario=split_brain&v=8&paused&t=900000');
  await lab.press('ArrowRight');
  await lab.click('tab.disk');
  const { time_us: time } = await lab.until('it is one step on', ({ frame, view }) =>
    view.tab === 'disk' && frame.time_us > 900_000 && frame);
  const isThere = async (what) => {
    await lab.until(what, ({ frame, view, wanted }) =>
      frame?.time_us === wanted && view.scenario === 'split_brain' && view.tab === 'disk' && !view.playing &&
      !view.popup, time);
  };
  await lab.page.reload();
  await lab.ready();
  await isThere('a reload stays there');
  await choose(lab, 'the disruptive server', 'exercise.returning_server');
  await lab.press('g');
  await lab.until('a list is open', ({ view }) => view.popup);
  await lab.page.goBack();
  await isThere('and so does the way back, without the list');
});

test('back from the first round is the welcome screen', async ({ open }) => {
  const lab = await open('', small);
  await lab.click('welcome.invent');
  await lab.until('the first round', ({ view }) => view.answer === 'invent-copies');
  await lab.page.goBack();
  await lab.place('welcome.purpose');
  await lab.page.goForward();
  await lab.until('the round again', ({ view }) => view.answer === 'invent-copies');
});

test('the logo leads to the first screen, and Continue back to the cluster', async ({ open }) => {
  const lab = await open('?scenario=first_election&t=600000&paused');
  await lab.press('p');
  await lab.click('home');
  await lab.place('welcome.purpose');
  assert.equal(new URL(lab.page.url()).search, '');
  await lab.click('card.next');
  await lab.until('the write', ({ frame, view }) => view.scenario === 'first_election' && frame.requests.length === 1);
});

test('files and logs have history entries too', async ({ open }) => {
  const lab = await open('?scenario=first_election&v=8&t=600000&paused', small);
  const scenario = { raftarium: 1, title: 'Mine', seed: 3, duration_ms: 1000, cluster: { members: 4 } };
  await drop(lab, [['mine.json', JSON.stringify(scenario)]]);
  await lab.until('the file', ({ frame }) => frame.title === 'Mine');
  await lab.page.reload();
  await lab.ready();
  assert.equal((await lab.frame()).title, 'Mine');
  await lab.pause();
  const { digest } = await lab.frame();
  await drop(lab, logs);
  await lab.until('what the logs tell', ({ view, regions }) => view.logs && regions['incident.why.0']);
  await lab.page.goBack();
  await lab.until('the file as it was', ({ frame, wanted }) => frame?.digest === wanted, digest);
  await lab.page.goBack();
  await lab.until('what was before it', ({ frame }) => frame?.time_us === 600_000);
  await lab.page.goForward();
  await lab.until('the file again', ({ frame }) => frame?.title === 'Mine');
  await lab.page.goForward();
  await lab.until('the logs again', ({ view, regions }) => view.logs && regions['incident.why.0']);
  await lab.page.reload();
  await lab.ready();
  await lab.until('the logs are gone, and the file is there', ({ frame }) =>
    frame?.title === 'Mine' && !history.state.aside);
  await lab.page.goBack();
  await lab.until('one step back', ({ frame }) => frame?.time_us === 600_000);
});

test('going back while the page is loading loses nothing', async ({ open }) => {
  const lab = await open('?scenario=split_brain&v=8&paused&t=900000', small);
  await lab.press('1');
  await lab.press('c');
  await lab.until('S1 is down', ({ frame }) => frame.members[0].process === 'crashed');
  await lab.pause();
  const { digest } = await lab.frame();
  await choose(lab, 'the disruptive server', 'exercise.returning_server');
  // At this event the page has read its address and hardly begun to load.
  await lab.page.addInitScript(() => addEventListener('DOMContentLoaded', () => history.back(), { once: true }));
  await lab.page.reload();
  await lab.ready();
  await lab.until('the scenario as it was', ({ frame, wanted }) => frame?.digest === wanted, digest);
  await lab.page.goForward();
  await lab.until('the exercise', ({ view }) => view.scenario === 'returning_server' && view.card);
});

test('a deleted session is not confused with its successor: its address opens, or a notice tells', async ({ open }) => {
  const lab = await open('?scenario=split_brain&paused', small);
  const crash = async (key) => {
    await lab.press(key);
    await lab.press('c');
    await lab.until(`S${key} is down`, ({ frame, wanted }) => frame.members[wanted - 1].process === 'crashed', key);
  };
  await crash('1');
  await choose(lab, 'the disruptive server', 'exercise.returning_server');
  await choose(lab, 'split brain', 'scenario.split_brain');
  await crash('2');
  await lab.page.evaluate(() => { // as if no other place were free
    localStorage.setItem('raftarium.session 1', localStorage.getItem('raftarium.session 2'));
    localStorage.removeItem('raftarium.session 2');
  });
  await lab.page.evaluate(() => history.go(-2));
  await lab.until('the address has the first crash', ({ frame, view }) =>
    !view.notice && frame.members[0].process === 'crashed' && frame.members[1].process === 'running');
  await lab.page.evaluate(() => {
    const at = '?scenario=split_brain&paused';
    history.replaceState({ ...history.state, at, session: '9 deleted' }, '', at);
  });
  await lab.page.reload();
  await lab.ready();
  await lab.until('it begins anew, with a word', ({ frame, view }) =>
    view.notice.includes('no longer stored') && view.scenario === 'split_brain' &&
    frame.members.every(({ process }) => process === 'running'));
});

test('an unanswered question is asked again, once in each tab', async ({ open, lab: openIn }) => {
  const set = '&set=returning_server+four_servers';
  const lab = await open(`?exercise=returning_server${set}`, small);
  const asked = ({ regions }) => regions['hand_in.student'];
  await lab.until('who it is', asked);
  await lab.page.reload();
  await lab.ready();
  await lab.until('who it is, again', asked);
  await lab.click('hand_in.nobody');
  await lab.open(`?exercise=four_servers${set}`, { stops: true });
  await lab.until('the next one', ({ view, regions }) => view.card && !regions['hand_in.student']);
  const other = await openIn({ context: lab.page.context() }, lab.origin, `?exercise=four_servers${set}`);
  await other.until('who it is, for whoever comes next', asked);
});

test('the address names the step of a lesson, even if the browser refuses it at first', async ({ open }) => {
  const lab = await open('?lesson=first_steps&step=2', small);
  const before = await entries(lab);
  await lab.page.evaluate(() => {
    history.pushState = () => {};
    history.replaceState = () => {
      throw new DOMException('too many calls', 'SecurityError');
    };
  });
  await choose(lab, 'split brain', 'scenario.split_brain');
  assert.match(await address(lab), /^\?lesson=first_steps&step=2/);
  await lab.page.evaluate(() => {
    delete history.pushState;
    delete history.replaceState;
  });
  await lab.page.waitForFunction(() => location.search.startsWith('?scenario=split_brain'));
  assert.equal(await entries(lab), before + 1);
  await lab.page.goBack();
  await lab.until('the second step', ({ view, regions }) => view.card && regions['card.back']);
  await lab.click('card.back');
  await lab.page.waitForFunction(() => location.search === '?lesson=first_steps');
});
