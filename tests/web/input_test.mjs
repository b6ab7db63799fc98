// Keys, wheel, clipboard and files.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { small } from './browser.mjs';
import { suite } from './suite.mjs';

const test = suite('input');

const scenario = (title) => JSON.stringify({
  raftarium: 1, title, description: 'Three.', seed: 3, duration_ms: 1000, cluster: { members: 3 },
});

test('text is pasted into a field, and copied out of it', async ({ open }) => {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const lab = await open('?paused', { ...small, permissions });
  await lab.press('g');
  const clipboard = (text) => lab.page.evaluate(async (given) => {
    if (given) await navigator.clipboard.writeText(given);
    return navigator.clipboard.readText();
  }, text);
  await lab.click('gallery.field');
  await clipboard('split brain');
  await lab.press('Control+v');
  await lab.until('it is there', ({ view }) => view.search === 'split brain');
  await clipboard('something else');
  await lab.press('Control+a');
  await lab.press('Control+c');
  assert.equal(await clipboard(), 'split brain');
  await lab.press('Control+x');
  await lab.until('it is cut out', ({ view }) => view.search === '');
  await lab.press('Control+v');
  await lab.until('it is there once', ({ view }) => view.search === 'split brain');
});

test('composed letters arrive: accents, and other scripts', async ({ open }) => {
  const lab = await open('?paused', small);
  const browser = await lab.page.context().newCDPSession(lab.page);
  const compose = (text) => browser.send('Input.imeSetComposition',
    { text, selectionStart: text.length, selectionEnd: text.length });
  const insert = (text) => browser.send('Input.insertText', { text });
  const written = (text) => lab.until(`it is ${text}`, ({ view, wanted }) => view.filter === wanted, text);
  await lab.press('Control+k');
  await lab.until('the program writes', ({ regions }) => regions['palette.field']);
  await lab.page.locator('#typed:focus').waitFor({ state: 'attached' });
  // Chromium ends the composition with the letter. Firefox ends it with nothing and then inserts the letter.
  await compose('´');
  await written('´');
  await insert('é');
  await written('é');
  await compose('´');
  await compose('');
  await insert('á');
  await written('éá');
  await lab.page.keyboard.type('b');
  await compose('ni');
  await compose('nih');
  await written('éábnih');
  await insert('日');
  await written('éáb日');
  await lab.press('Backspace');
  await written('éáb');
  await lab.press('Escape');
  await lab.page.locator('#stage:focus').waitFor({ state: 'attached' });
  await lab.press('4');
  await lab.until('keys are the cluster\'s again', ({ view }) => view.selected === 4);
});

test('keys of every kind, of other layouts too', async ({ open, picture }) => {
  const lab = await open('?t=600000&paused');
  await lab.press('Space');
  await lab.until('it plays', ({ view }) => view.playing);
  await lab.press('Space');
  await lab.until('it is paused', ({ view }) => !view.playing);
  const { event } = await lab.frame();
  await lab.press('Shift+Period');
  await lab.until('it is one event on', ({ frame, wanted }) => frame.event === wanted, event + 1);
  await lab.press('ArrowRight');
  await lab.until('it is at the next change', ({ frame, wanted }) => frame.event > wanted, event + 1);
  await lab.press('4');
  await lab.press('ContextMenu');
  await lab.until('the menu of S4', ({ view, regions }) => view.selected === 4 && regions['menu.crash']);
  await lab.press('ArrowDown');
  await lab.press('Enter');
  await lab.until('S4 has crashed', ({ frame }) => frame.members[3].process === 'crashed');
  // The key that writes R counts, wherever it is. If a key writes no Latin letter, its position counts.
  await type(lab, 'r', 'KeyP');
  await lab.until('S4 is back', ({ frame }) => frame.members[3].process === 'running');
  await type(lab, 'с', 'KeyC');
  await lab.until('S4 has crashed again', ({ frame }) => frame.members[3].process === 'crashed');
  await type(lab, '?', 'Minus');
  await lab.until('the keys are shown', ({ view }) => view.popup);
  await lab.settled();
  await picture(lab, 'page-help');
  await lab.press('Escape');
  await lab.until('they are gone', ({ view }) => !view.popup);
  await lab.press('PageUp');
  await lab.press('Control+ArrowRight');
  await lab.until('the stage is enlarged and moved', ({ view }) => view.zoom > 1 && view.pan[0] < 0);
});

test('Tab moves through the controls; after Escape it leaves the page', async ({ open }) => {
  const lab = await open('?paused', small);
  await lab.press('Tab');
  const first = await lab.until('something has the focus', ({ view }) => view.focus);
  await lab.press('Tab');
  await lab.until('the focus moves on', ({ view, wanted }) => view.focus && view.focus !== wanted, first);
  await lab.press('Shift+Tab');
  await lab.until('it comes back', ({ view, wanted }) => view.focus === wanted, first);
  const prevented = await lab.page.evaluate(() => {
    const press = (key) => {
      const event = new KeyboardEvent('keydown', { key, code: key, bubbles: true, cancelable: true });
      document.getElementById('stage').dispatchEvent(event);
      return event.defaultPrevented;
    };
    return [press('Tab'), press('Escape'), press('Tab')];
  });
  assert.deepEqual(prevented, [true, true, false]);
});

test('no letter is lost when typing without waiting for the screen', async ({ open, picture }) => {
  const lab = await open('?t=700000&paused', small);
  await lab.page.keyboard.type('/all links jitter');
  await lab.press('Enter');
  await lab.page.keyboard.type('25');
  await lab.press('Tab');
  await lab.press('Tab');
  await lab.page.keyboard.type('12.5');
  await lab.until('it is written', ({ view }) => view.form?.latency === '25' && view.form.loss === '12.5');
  await picture(lab, 'page-form');
  await lab.press('Enter');
  await lab.until('every link is as written', ({ frame, view }) => !view.popup
    && frame.links.every((link) => link.latency_min_us === 25000 && link.loss_per_million === 125000));
});

test('a link is copied with its moment and its actions, and opens there', async ({ open }) => {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const lab = await open('?scenario=first_election&v=8&t=1000000&paused&theme=light', { ...small, permissions });
  const share = async (item = 'share.share') => {
    await lab.page.evaluate(() => navigator.clipboard.writeText(''));
    await lab.click('share');
    await lab.click(item);
    return lab.until('it is copied', () => navigator.clipboard.readText());
  };
  const moment = await share();
  assert.equal(moment, `${lab.origin}?scenario=first_election&v=8&t=1000000&paused&theme=light`);
  assert.equal(lab.page.url(), moment);
  const leader = await lab.leader();
  await lab.page.keyboard.press(`${leader.id}`);
  await lab.until('it is selected', ({ view, wanted }) => view.selected === wanted, leader.id);
  await lab.page.keyboard.press('c');
  await lab.until('it has crashed', ({ frame, wanted }) =>
    frame.members[wanted - 1].process === 'crashed', leader.id);
  for (let i = 0; i < 5; i += 1) await lab.page.keyboard.press('ArrowRight');
  await lab.settled();
  const copied = await share('share.moment');
  assert.match(copied, /#s=[\w-]+$/);
  assert.ok(copied.length < 2000, `${copied.length} characters`);
  const { digest, event, time_us: time } = await lab.frame();

  const friend = await open(copied.slice(lab.origin.length), small);
  await friend.until('it is where it was shared', ({ frame, wanted }) => frame.event === wanted, event);
  const theirs = await friend.frame();
  assert.deepEqual([theirs.digest, theirs.time_us], [digest, time]);
  assert.equal((await friend.view()).playing, false);
  await friend.page.keyboard.press('Shift+Comma');
  await friend.until('they step back', ({ frame, wanted }) => frame.event === wanted - 1, event);

  // Open the link in a page that is already open: in the address bar, truncated, and pasted.
  const fragment = copied.slice(copied.indexOf('#'));
  await friend.page.evaluate(() => { location.hash = '#s=AAAA'; });
  await friend.until('a bad one is told', ({ view }) => /link:/.test(view.notice));
  assert.equal((await friend.frame()).event, event - 1);
  await friend.page.evaluate((shared) => { location.hash = shared; }, fragment);
  await friend.until('the address is followed', ({ frame, wanted }) => frame.event === wanted, event);
  const other = await open('?scenario=split_brain&paused', small);
  await other.page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, `${copied}\n`);
  await other.until('a pasted link opens', ({ frame, wanted }) => frame.digest === wanted, digest);
  assert.equal(await other.page.evaluate(() => location.hash), fragment);
  const earlier = await open(`?t=500000&paused${fragment}`, small);
  await earlier.until('a time beside it counts', ({ frame }) => frame.time_us === 500000);

  const broken = await open(`${copied.slice(lab.origin.length, -9)}`, small);
  await broken.until('a link that was cut is told', ({ view }) => /link:/.test(view.notice));
});

test('files are downloaded, and a session goes on when it is dropped', async ({ open }) => {
  const lab = await open('?scenario=leader_crash&v=8&t=900000&paused');
  const download = async (choice) => {
    const coming = lab.page.waitForEvent('download');
    await lab.click('share');
    await lab.click('share.exports');
    await lab.click(`exports.${choice}`);
    const file = await coming;
    return [file.suggestedFilename(), await readFile(await file.path(), 'utf8')];
  };
  const [diagramName, diagram] = await download('svg');
  assert.equal(diagramName, 'leader_crash.svg');
  assert.match(diagram, /^<svg[^]*leads term[^]*<\/svg>\s*$/);
  await lab.until('it says so', ({ view }) => view.notice === 'Started the download of leader_crash.svg');
  const [sessionName, session] = await download('session');
  assert.equal(sessionName, 'leader_crash.json');
  const { digest } = await lab.frame();
  await lab.press('Home');
  await lab.until('the beginning', ({ frame }) => frame.event === 0);
  await drop(lab, 'session.json', session);
  await lab.until('the session is where it was', ({ frame, wanted }) => frame.digest === wanted, digest);
});

test('a dropped file is opened, and its text stays text', async ({ open }) => {
  const lab = await open('?paused', small);
  const title = '<img src=x onerror="document.title=`taken over`">';
  await drop(lab, 'mine.json', scenario(title));
  await lab.until('it is open', ({ frame, wanted }) => frame.title === wanted, title);
  assert.equal((await lab.frame()).members.length, 3);
  await lab.told(title);
  assert.equal(await lab.page.locator('#told img').count(), 0);
  assert.equal(await lab.page.title(), `${title} · Raftarium`);
  assert.equal(await lab.page.locator('#drop').isVisible(), false);

  await drop(lab, 'broken.json', '{"raftarium": 1,\n"title"');
  await lab.until('it says what is wrong', ({ view }) => /broken\.json:2/.test(view.notice));
  await drop(lab, 'large.json', ' '.repeat(2_000_000));
  await lab.until('it says how large', ({ view }) => /large\.json.*2000000/.test(view.notice));
  assert.equal((await lab.frame()).title, title);
});

// Presses a key of another layout: `key` is what it writes, `code` its position.
function type(lab, key, code) {
  return lab.page.evaluate(([written, place]) => {
    for (const kind of ['keydown', 'keyup']) {
      window.dispatchEvent(new KeyboardEvent(kind, { key: written, code: place, bubbles: true, cancelable: true }));
    }
  }, [key, code]);
}

function drop(lab, name, text) {
  return lab.page.evaluate(([fileName, content]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], fileName, { type: 'application/json' }));
    for (const kind of ['dragenter', 'dragover', 'drop']) {
      const event = new DragEvent(kind, { dataTransfer, bubbles: true, cancelable: true });
      document.getElementById('stage').dispatchEvent(event);
    }
  }, [name, text]);
}
