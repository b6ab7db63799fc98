// The page on a phone: 390x664, which Safari's bars leave on an iPhone, three device pixels per pixel, touch.

import assert from 'node:assert/strict';
import { suite } from './suite.mjs';

const test = suite('touch');

const telephone = { viewport: { width: 390, height: 664 }, deviceScaleFactor: 3, hasTouch: true, isMobile: true };

test('a swipe across a table shows its later indexes', async ({ open }) => {
  const lab = await open('?logs=figure_7', { ...telephone, deviceScaleFactor: 1 });
  const at = await lab.place('table.cell.3.5');
  const touch = await fingers(lab);
  const swipe = () => [40, 120, 200].map((by) => touch('touchMove', { x: at.x - by, y: at.y }));
  await Promise.all([touch('touchStart', at), ...swipe()]);
  await touch('touchEnd');
  await lab.place('table.cell.1.9');
  assert.equal((await lab.regions())['table.cell.1.1'], undefined);
});

test('a tap presses once, a long press opens the menu', async ({ open, picture }) => {
  const lab = await open('?t=600000&paused', telephone);
  assert.deepEqual(await size(lab), { css: [390, 664], pixels: [1170, 1992] });
  await picture(lab, 'page-telephone');
  const { event } = await lab.frame();
  const twin = await open('?t=600000&paused', telephone);
  await twin.press('ArrowRight');
  const next = await twin.until('a key has made one step', ({ frame, wanted }) =>
    frame.event > wanted && frame.event, event);
  await twin.page.close();
  await lab.tap('transport.step');
  await lab.until('it is one step on', ({ frame, wanted }) => frame.event === wanted, next);
  await lab.settled();
  assert.equal((await lab.frame()).event, next);

  await lab.tap('member.5');
  await lab.until('it is selected', ({ view }) => view.selected === 5);
  await picture(lab, 'page-telephone-member');
  await lab.tap('offer.crash');
  await lab.until('it has crashed', ({ frame }) => frame.members[4].process === 'crashed');

  const touch = await fingers(lab);
  await touch('touchStart', await lab.place('member.2'));
  await lab.until('the menu is open', ({ view }) => view.popup);
  await touch('touchEnd');
  await lab.settled();
  assert.equal((await lab.view()).popup, true);
  await picture(lab, 'page-telephone-menu');
  await lab.tap('menu.isolate');
  await lab.until('it is isolated', ({ frame }) => frame.islands.length === 2);
});

test('a tap on a field shows the keyboard, and its text arrives', async ({ open, picture }) => {
  const lab = await open('?t=600000&paused', { ...telephone, deviceScaleFactor: 1 });
  await lab.tap('more');
  await lab.until('the sheet is there', ({ regions }) => regions['more.palette']);
  await lab.tap('more.palette');
  await lab.until('the actions are there', ({ regions }) => regions['palette.field']);
  const focused = () => lab.page.evaluate(() => document.activeElement?.id);
  assert.notEqual(await focused(), 'typed');
  await lab.tap('palette.field');
  assert.equal(await focused(), 'typed');
  // On-screen keyboards send text without keys, and some complete words.
  await lab.page.keyboard.insertText('l');
  const browser = await lab.page.context().newCDPSession(lab.page);
  await browser.send('Input.imeSetComposition', { text: 'ihgt', selectionStart: 4, selectionEnd: 4 });
  await lab.until('it looks for that', ({ view }) => view.filter === 'lihgt');
  await lab.page.keyboard.insertText('ight');
  await lab.until('the word is right', ({ view }) => view.filter === 'light');
  await picture(lab, 'page-telephone-palette');
  await lab.until('the colours are offered', ({ regions }) => regions['palette.theme']);
  await lab.tap('palette.theme');
  await lab.until('it is light', ({ view }) => !view.dark);
  assert.notEqual(await focused(), 'typed');
});

test('a finger scrolls the story and drags the playhead', async ({ open, picture }) => {
  const lab = await open('?t=1500000&paused', { ...telephone, deviceScaleFactor: 1 });
  await lab.tap('tab.story');
  await lab.settled();
  // Find the first fully visible line. Regions are clipped to their surroundings, so a hidden part makes them
  // lower.
  const [line, before] = Object.entries(await lab.regions())
    .filter(([name, [, , , height]]) => /^story\.\d+$/.test(name) && height > 34)
    .sort(([, a], [, b]) => a[1] - b[1])[0];
  await picture(lab, 'page-telephone-story');
  const touch = await fingers(lab);
  const { safety, playhead, timeline } = await lab.regions();
  const at = { x: 195, y: safety[1] - 100 };
  const steps = [20, 40, 60, 80].map((by) => touch.bind(null, 'touchMove', { x: at.x, y: at.y + by }));
  // No pause between the moves, which would open the menu. The finger stays down, so the content must not keep
  // gliding.
  await Promise.all([touch('touchStart', at), ...steps.map((step) => step())]);
  await lab.until('it has moved with the finger', ({ regions, wanted }) =>
    regions[wanted.line]?.[1] > wanted.y + 60, { line, y: before[1] });
  await touch('touchEnd');

  const time = (await lab.frame()).time_us;
  const y = timeline[1] + timeline[3] / 2;
  await Promise.all([
    touch('touchStart', { x: playhead[0] + 3, y }),
    touch('touchMove', { x: playhead[0] - 60, y }),
    touch('touchMove', { x: playhead[0] - 90, y }),
  ]);
  await lab.until('time goes back', ({ frame, wanted }) => frame.time_us < wanted - 100000, time);
  await touch('touchEnd');
});

test('two fingers enlarge the page, and make it small again', async ({ open }) => {
  const lab = await open('?t=600000&paused', { ...telephone, deviceScaleFactor: 1 });
  const { digest } = await lab.frame();
  const touch = await fingers(lab);
  const pinch = async (...distances) => {
    for (const [at, by] of distances.entries()) {
      await touch(at === 0 ? 'touchStart' : 'touchMove', ...[-by, by].map((x, id) => ({ x: 150 + x, y: 200, id })));
    }
    await touch('touchEnd');
  };
  await pinch(20, 40, 60, 80, 100);
  await lab.until('it is large', () => visualViewport.scale > 1.5);
  await pinch(140, 100, 60, 30, 10);
  await lab.until('it is small', () => visualViewport.scale < 1.01);
  assert.equal((await lab.frame()).digest, digest);
});

test('the magnifier shows the keyboard, whose field is where the user types', async ({ open }) => {
  const lab = await open('?t=600000&paused', { ...telephone, deviceScaleFactor: 1 });
  const typed = lab.page.locator('#typed:focus');
  await lab.tap('ask_raft');
  assert.ok((await typed.boundingBox()).y < 100);
  const { y } = await lab.place('palette.field');
  await lab.until('it takes text', ({ view }) => view.settled);
  await lab.page.keyboard.insertText('vote');
  await lab.until('it looks for that', ({ view }) => view.filter === 'vote');
  await lab.tap('palette.field');
  assert.ok(Math.abs((await typed.boundingBox()).y - y) < 5);
});

test('the home screen gets an icon that is no SVG', async ({ origin }) => {
  const [, name] = /rel="apple-touch-icon" href="(.*?)"/.exec(await (await fetch(origin)).text());
  const png = Buffer.from(await (await fetch(origin + name)).arrayBuffer());
  assert.deepEqual([png.toString('latin1', 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)], ['PNG', 180, 180]);
});

function size(lab) {
  return lab.page.evaluate(() => {
    const canvas = document.getElementById('stage');
    return { css: [canvas.clientWidth, canvas.clientHeight], pixels: [canvas.width, canvas.height] };
  });
}

async function fingers(lab) {
  const browser = await lab.page.context().newCDPSession(lab.page);
  return (type, ...touchPoints) => browser.send('Input.dispatchTouchEvent', { type, touchPoints });
}
