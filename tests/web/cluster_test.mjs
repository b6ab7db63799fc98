// The pointer: clicks of both buttons, the wheel, and drags.

import assert from 'node:assert/strict';
import { small } from './browser.mjs';
import { suite } from './suite.mjs';

const test = suite('cluster');

test('clicks, the wheel, and a step back to the old leader', async ({ open, picture }) => {
  const lab = await open('?scenario=first_election&v=8&t=600000&paused');
  const before = await lab.frame();
  const leader = before.members.find((m) => m.role === 'leader');
  assert.ok(leader, 'the first election is over at 600 ms');

  await lab.click(`member.${leader.id}`, { button: 'right' });
  await lab.until('the menu is open', ({ view }) => view.popup);
  await lab.settled();
  await picture(lab, 'page-menu');
  await lab.click('menu.crash');
  await lab.until('it has crashed', ({ frame, wanted }) =>
    frame.members[wanted - 1].process === 'crashed', leader.id);
  await lab.play();
  const next = await lab.leader(leader.term);
  await lab.pause();
  assert.notEqual(next.id, leader.id);
  await picture(lab, 'page-new-term');

  // The story line about the crash leads to the moment after it; one event back is before it.
  await clickStory(lab, (line) => new RegExp(`S${leader.id}\\b.*crash`, 'i').test(line.what));
  await lab.until('it is just after the crash', ({ frame, wanted }) => frame.event === wanted + 1, before.event);
  await lab.press('Shift+Comma');
  await lab.until('it is before the crash', ({ frame, wanted }) => frame.event === wanted, before.event);
  assert.equal((await lab.frame()).digest, before.digest);
  await lab.click('transport.back');
  await lab.until('it is at an earlier change', ({ frame, wanted }) => frame.event < wanted, before.event);
});

test('a stroke partitions the cluster, and with Shift a drag moves the stage', async ({ open, picture }) => {
  const lab = await open('?t=600000&paused');
  await lab.draw(await lab.strokeAround([4, 5]));
  const islands = await lab.until('there are two islands', ({ frame }) =>
    frame.islands.length === 2 && frame.islands);
  assert.deepEqual(islands.map((island) => [...island].sort()).sort(), [[1, 2, 3], [4, 5]]);
  await lab.page.mouse.move(20, 20);
  await picture(lab, 'page-partition');
  await lab.click('cut.0');
  await lab.until('there is one island', ({ frame }) => frame.islands.length === 1);

  const { x, y } = await lab.place('stage');
  await lab.page.mouse.move(x, y);
  await lab.page.mouse.wheel(0, -200);
  const before = await lab.until('the wheel enlarges', ({ view }) => view.zoom > 1.2 && view.pan);
  await lab.page.keyboard.down('Shift');
  await lab.draw([{ x, y: y + 20 }, { x: x - 30, y }]);
  await lab.page.keyboard.up('Shift');
  await lab.until('Shift and a drag move', ({ view, wanted }) => `${view.pan}` !== `${wanted}`, before);
});

test('a second click at the same place goes to what is there now', async ({ open }) => {
  const lab = await open('?scenario=first_election&v=8&t=600000&paused', small);
  await lab.press('2');
  await lab.click('act.crash');
  await lab.until('it has crashed', ({ frame }) => frame.members[1].process === 'crashed');
  await lab.settled(); // and nothing is drawn until the next click
  await lab.click('act.restart');
  await lab.until('it runs', ({ frame }) => frame.members[1].process === 'running');
});

// Turns the wheel over the story until the line is in view, and clicks it.
async function clickStory(lab, is) {
  const { story } = await lab.frame();
  const at = story.findIndex(is);
  assert.notEqual(at, -1, `the story tells of it: ${story.map((line) => line.what).join(' | ')}`);
  await lab.click('tab.story');
  const [left, top, width, height] = await lab.until('the story', ({ regions }) => regions['panel.story']);
  const bottom = top + height;
  await lab.page.mouse.move(left + width / 2, bottom - 60);
  for (let turns = 0; turns < 40; ++turns) {
    await lab.settled();  // the story scrolls one frame after it opens or the wheel turns
    // The top of the story fades out, so the line must be well below it.
    const row = (await lab.regions())[`story.${at}`];
    if (row && row[1] > top + 60) break;
    const { pictures } = await lab.view();
    await lab.page.mouse.wheel(0, -240);
    await lab.until('the wheel has been seen', ({ view, wanted }) => view.pictures > wanted, pictures + 1);
  }
  await lab.click(`story.${at}`);
}
