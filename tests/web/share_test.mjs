// Sharing the link to this moment.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { small } from './browser.mjs';
import { noClipboard, offersNoFile, sheet } from './steps.mjs';
import { suite } from './suite.mjs';

const test = suite('share');

const telephone = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

// Imitates Safari's clipboard, which can be written only within the user's input event.
function onlyWithinAnEvent() {
  const writeText = async (text) => {
    if (!window.event) throw new DOMException('not within an event', 'NotAllowedError');
    window.copied = text;
  };
  Object.defineProperty(navigator, 'clipboard', { value: { writeText } });
}

const copied = (lab) => lab.page.waitForFunction(() => window.copied).then((text) => text.jsonValue());

/** @type {Record<string, [object, Function]>} */
const ways = {
  'a click': [small, async (page) => {
    await page.click('share');
    await page.click('share.share');
  }],
  'a key in the palette': [small, async (page) => {
    await page.press('/');
    await page.until('the palette', ({ regions }) => regions['palette.field']);
    await page.page.keyboard.type('copy a link');
    await page.until('it is found', ({ regions }) => regions['palette.share']);
    await page.press('Enter');
  }],
  'a tap': [telephone, async (page) => {
    await page.tap('more');
    await page.tap('more.sharing');
    await page.tap('share.share');
  }],
};

// The cluster plays, so a picture is already due before the event.
for (const [way, [settings, ask]] of Object.entries(ways)) {
  test(`copied within the event: ${way}`, async ({ origin, context, lab }) => {
    const watched = await context(settings);
    await watched.context.addInitScript(onlyWithinAnEvent);
    const page = await lab(watched, origin, '?scenario=first_election');
    await page.until('it plays', ({ view }) => view.playing);
    await ask(page);
    assert.match(await copied(page), /\?scenario=first_election&v=8&t=\d+$/);
    assert.equal(await sheet(page).isVisible(), false);
  });
}

test('sharing an exercise copies its link and stays on the page', async ({ origin, context, lab }) => {
  const watched = await context(small);
  await watched.context.addInitScript(onlyWithinAnEvent);
  const page = await lab(watched, origin, '?exercise=returning_server&set=returning_server+elections');
  await page.click('hand_in.nobody');
  await page.until('the exercise', ({ view }) => view.card && !view.popup);
  await page.press('2');
  await page.press('i');
  const { digest } = await page.frame();
  for (const region of ['more', 'more.sharing', 'share.share']) await page.click(region);
  const link = await copied(page);
  assert.equal(new URL(link).search, '?exercise=returning_server&set=returning_server+elections');
  await page.page.reload();
  await page.ready();
  assert.equal((await page.frame()).digest, digest);
  const friends = await lab(await context(small), link, '');
  await friends.until('the exercise, from its beginning', ({ frame, view }) =>
    view.card && view.scenario === 'returning_server' && frame.event === 0);
});

test('a run with actions is a replay, which stops at the shared moment', async ({ origin, context, lab }) => {
  const watched = await context(small);
  await watched.context.addInitScript(onlyWithinAnEvent);
  const page = await lab(watched, origin, '?scenario=first_election&v=8&t=900000&paused');
  await page.press('2');
  await page.press('c');
  const { digest } = await page.until('a crash', ({ frame }) => frame.members[1].process === 'crashed' && frame);
  for (const region of ['share', 'share.share']) await page.click(region);
  const link = await copied(page);
  assert.equal(new URL(link).search, '?replay=Crash+S2&from=899000');
  const friend = await lab(await context(small), link, '');
  await friend.until('its end', ({ view }) => view.card?.title === 'End of the replay');
  assert.equal((await friend.frame()).digest, digest);
  assert.equal(await friend.page.title(), 'Crash S2 · Raftarium');
  await friend.click('card.hint');
  await friend.until('free play', ({ view }) => !view.card && !view.playing);
});

test('links of the third release open the same run', async (tools) => {
  const links = JSON.parse(await readFile(new URL('../released/third/links.json', import.meta.url), 'utf8'));
  const lab = await tools.open('?scenario=split_brain&v=8&t=2800000&paused', small);
  for (const { link, digest, time_us: timeUs } of [links.moment, links.moment_in_figure_8]) {
    await lab.open(link);
    await lab.until('the shared moment', ({ frame, wanted }) => frame.time_us === wanted, timeUs);
    assert.equal(BigInt((await lab.frame()).digest), BigInt(`0x${digest}`));
  }
});

test('without a clipboard the link is shown, and a file offered', async ({ origin, context, lab, picture }) => {
  const watched = await context(small);
  await watched.context.addInitScript(noClipboard);
  const page = await lab(watched, origin, '?t=900000&paused');
  await page.click('share');
  await page.click('share.share');
  await sheet(page).getByText('did not allow copying').waitFor();
  assert.match((await page.until('a notice', ({ view }) => view.notice)), /^Link not copied/);
  const shown = await page.page.getByRole('textbox', { name: 'Link' }).inputValue();
  assert.equal(shown, `${origin}?scenario=first_election&v=8&t=900000&paused`);
  await picture(page, 'page-share');
  const { event, digest } = await page.frame();
  await page.press('ArrowRight'); // in the text, not in the cluster
  assert.equal((await page.frame()).event, event);
  const coming = page.page.waitForEvent('download');
  await page.page.getByRole('button', { name: 'Save a file' }).click();
  const file = JSON.parse(await readFile(await (await coming).path(), 'utf8'));
  assert.equal(String(BigInt(`0x${file.recording.digest}`)), String(digest));
  assert.equal(await sheet(page).isVisible(), false);
});

test('a link to an exercise offers no file, which would contain the session', async ({ origin, context, lab }) => {
  const watched = await context(small);
  await watched.context.addInitScript(noClipboard);
  const page = await lab(watched, origin, '?exercise=returning_server');
  await page.until('the exercise', ({ view }) => view.card && !view.popup);
  for (const region of ['more', 'more.sharing', 'share.share']) await page.click(region);
  await offersNoFile(page, 'the exercise', /\?exercise=returning_server$/);
});

test('a link that is too long for chats says so', async ({ origin, context, lab }) => {
  const watched = await context(small);
  await watched.context.addInitScript(onlyWithinAnEvent);
  const page = await lab(watched, origin, '?paused');
  await page.page.evaluate(() => {
    const noise = [...crypto.getRandomValues(new Uint8Array(1500))].map((byte) => byte.toString(36)).join('');
    const text = JSON.stringify({
      raftarium: 1, title: 'Long', description: noise, seed: 3, duration_ms: 1000, cluster: { members: 3 },
    });
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  });
  await page.until('it is open', ({ frame }) => frame.title === 'Long');
  await page.click('share');
  await page.click('share.share');
  const link = await copied(page);
  assert.ok(link.length > 2000);
  await sheet(page).getByText(`Link copied. It has ${link.length.toLocaleString('en')} characters`).waitFor();
  await sheet(page).getByRole('button', { name: 'Close' }).click();
  assert.equal(await sheet(page).isVisible(), false);
  await page.press('Home');
  await page.until('it stands at the beginning', ({ frame }) => frame.event === 0);
  await page.press('ArrowRight');
  await page.until('the keys are the cluster\'s again', ({ frame }) => frame.event > 0);
});
