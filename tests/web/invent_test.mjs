// Invent Raft as one page, its turns in the laboratory, and Figure 2 on one sheet. What they should say is read from
// the chapters' files.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { figureOf, until } from './figures.mjs';
import { picturePath, suite } from './suite.mjs';

const test = suite('invent', { timeout: 600_000 });

const chapter = (name) => readFileSync(new URL(`../../assets/answers/${name}.md`, import.meta.url), 'utf8');
const parts = [...chapter('00_invent_raft').matchAll(/^```raftarium\n(.*?)\n```/gms)]
  .map((block) => JSON.parse(block[1])).filter(({ id }) => id);
const rounds = parts.filter(({ choice }) => choice);
const attack = parts.find((part) => part.board);
const ending = parts[parts.indexOf(attack) + 1];
const roundOf = (name) => rounds.find(({ id }) => id === name);
const rightOf = (round) => round.choice.options.find(({ adds }) => adds);
const wrongFirst = (round) => [...round.choice.options.filter(({ adds }) => !adds), rightOf(round)];
const firstAnswersOf = (round) => [...new Set(round.choice.options.map(({ first, value }) => first ?? value))];
const sentencesOf = ({ steps = [], then = undefined }) => [...steps, ...then?.steps ?? []].map(({ say }) => say);
const wordsOf = (round, { first = '', value }) => (first ? [first, round.choice.second, value] : [value]);
const phone = { viewport: { width: 390, height: 664 } };

async function openStory({ context, origin }, settings = {}, anchor = '') {
  const page = await (await context({ reducedMotion: 'reduce', ...settings })).context.newPage();
  await page.goto(`${origin}answers/invent_raft.html${anchor}`);
  return page;
}

const unfolded = (page) => page.locator('section:visible').evaluateAll((all) => all.map(({ id }) => id));
const sheetOf = async (place) => (await place.locator('.protocol:visible dd').allTextContents()).sort();
const widthOf = (page) => page.evaluate('document.documentElement.scrollWidth');

// Follows the blue button through these sentences. The first is already playing.
async function watch(section, sentences) {
  for (const [at, says] of sentences.entries()) {
    if (at > 0) await section.locator('button.next').click();
    await section.locator('.sentence.stopped').getByText(says, { exact: true }).waitFor();
  }
}

async function watchFailure(page, round) {
  const section = page.locator(`#${round.id}`);
  await figureOf(page, round.id);
  assert.ok(!await section.locator('.choice').isVisible(), round.id);
  await section.getByRole('button', { name: 'Watch' }).click();
  await watch(section, sentencesOf(round));
  return section;
}

async function tryOption(section, round, option) {
  const choice = section.locator('.choice');
  const { second, options } = round.choice;
  if (option.first) {
    if (await choice.getAttribute('aria-label') !== second) {
      await choice.getByText(option.first, { exact: true }).click();
    }
    assert.equal(await choice.locator('p').innerText(), second);
    assert.deepEqual(await choice.locator('button span').allTextContents(),
      options.filter(({ first }) => first === option.first).map(({ value }) => value));
  }
  await choice.getByText(option.value, { exact: true }).click();
  await watch(section, sentencesOf(option));
}

async function followToLaboratory(tools, page, link) {
  await link.click();
  await page.waitForURL((url) => !url.pathname.includes('/answers/'));
  const lab = await tools.lab({ page }, tools.origin);
  await lab.ready();
  return lab;
}

const awaitsMove = (lab, made) => lab.until(`it waits after ${made} moves`, ({ regions, wanted }) =>
  regions['card.move'] && Object.keys(regions).filter((name) => name.startsWith('card.made.')).length === wanted, made);
const showsTitle = (lab, title) => lab.until(`the card says: ${title}`, ({ view, wanted }) =>
  view.card?.title === wanted && view.settled && !view.playing, title);

// The reader has won the turn. `press` is 'click' or 'tap'.
async function repair(lab, round, press) {
  await showsTitle(lab, `You broke it. ${round.turn.goal.says}`);
  const { options } = round.choice;
  const right = rightOf(round);
  await lab[press](`card.choice.${firstAnswersOf(round).indexOf(right.first ?? right.value)}`);
  if (right.first) {
    await showsTitle(lab, `You chose: ${right.first}.`);
    await lab[press](`card.choice.${options.filter(({ first }) => first === right.first).indexOf(right)}`);
  }
  for (const [at, says] of sentencesOf({ ...round.turn.stopped, then: right.then }).entries()) {
    if (at > 0) await lab[press]('card.next');
    await showsTitle(lab, says);
  }
  assert.equal((await lab.view()).card.finding, 'Solved');
}

test('the whole story, with every wrong choice', async (tools) => {
  assert.ok(rounds.length >= 10);
  const page = await openStory(tools);
  const pictures = [];
  page.on('request', (request) => request.url().includes('/steps/') && pictures.push(request.url()));
  const lines = new Map();
  for (const round of rounds) {
    assert.equal((await unfolded(page)).at(-1), round.id);
    const section = await watchFailure(page, round);
    for (const { id, say } of round.adds ?? []) lines.set(id, say);
    assert.deepEqual(await section.locator('.choice button').allTextContents(), firstAnswersOf(round));
    // Once the second question is asked, it stays.
    for (const option of wrongFirst(round).sort((a, b) => Number('first' in a) - Number('first' in b))) {
      assert.equal((await unfolded(page)).at(-1), round.id);
      await section.locator('.protocol.before').waitFor();
      assert.deepEqual(await sheetOf(page), [...lines.values()].sort());
      await tryOption(section, round, option);
      assert.equal(await section.locator('.sentence.harm').count(), option.adds ? 0 : 1, option.value);
      if (!option.adds) await section.locator('.tried').getByText(`You tried this: ${option.verdict}`).waitFor();
    }
    assert.equal(await section.locator('.player .verdict').innerText(), rightOf(round).verdict);
    for (const { id, say } of rightOf(round).adds) {
      lines.set(id, say);
      const line = section.locator('.protocol.after .new').getByText(say, { exact: true });
      assert.equal(await line.getAttribute('href'), `#${round.id}`);
    }
    await section.locator('.protocol.after').waitFor();
    assert.deepEqual(await sheetOf(page), [...lines.values()].sort());
  }
  assert.deepEqual(await unfolded(page), parts.flatMap((one) => (one === ending ? [one.id, 'figure-2'] : one.id)));
  assert.deepEqual(pictures, []);
  await page.goto(`${tools.origin}answers/`);
  for (const { id } of rounds) await page.locator(`#first-path .done[data-key="answer:${id}"]`).waitFor();
});

test('on a phone, the keys lead back to the opening, and a reader who returns can continue', async (tools) => {
  const page = await openStory(tools, phone);
  const [first, second] = rounds;
  const section = await watchFailure(page, first);
  await page.locator('.choice:focus').waitFor();
  for (let steps = first.steps.length; steps > 0; steps--) await page.keyboard.press('ArrowLeft');
  await section.getByRole('button', { name: 'Watch' }).click();
  await watch(section, sentencesOf(first));
  await tryOption(section, first, rightOf(first));
  const sheet = await section.locator('.protocol.after').boundingBox();
  const player = await section.locator('.player').boundingBox();
  assert.ok(sheet.y >= player.y + player.height);
  assert.equal(await widthOf(page), 390);

  await page.goto(`${tools.origin}answers/`);
  await page.locator('#first-path').getByRole('link', { name: 'Start here' }).click();
  await page.getByRole('link', { name: 'Continue with round 2' }).click();
  assert.equal((await unfolded(page)).at(-1), second.id);
  await until(await figureOf(page, second.id), 'it waits at its beginning',
    ({ state }, us) => !state.playing && state.time_us === us, parseFloat(second.from) * 1000);
});

test('reading on and an anchor unfold later rounds, but do not count as solving', async (tools) => {
  const page = await openStory(tools);
  await page.getByRole('button', { name: 'Read on without solving' }).click();
  assert.ok((await page.locator('.solution:visible').innerText()).includes(rightOf(rounds[0]).verdict));
  await page.reload();
  assert.equal((await unfolded(page)).at(-1), rounds[1].id);
  await page.goto(`${tools.origin}answers/figure-2.html`);
  await page.locator('.box a[href$="#invent-own-term"]').first().click();
  await page.locator('#invent-own-term.current').waitFor();
  assert.equal((await unfolded(page)).at(-1), 'invent-own-term');
  assert.ok(Math.abs((await page.locator('#invent-own-term').boundingBox()).y) < 50);
  assert.equal(await page.evaluate("localStorage.getItem('raftarium.record of ')"), null);
});

test('the open board is in the laboratory, and can be won with a rule off', async (tools) => {
  const page = await openStory(tools, {}, `#${attack.id}`);
  const lab = await followToLaboratory(tools, page, page.getByRole('link', { name: 'Attack it in the laboratory' }));
  await lab.until('the board is open', ({ view, wanted }) => view.answer === wanted, attack.id);
  await lab.click('switch.2');
  for (const [made, [server, offer]] of [[1, 'isolate'], [1, 'put'], [2, 'timeout']].entries()) {
    await awaitsMove(lab, made);
    await lab.click(`member.${server}`);
    await lab.click(`offer.${offer}`);
  }
  await lab.until('it is won', ({ view }) => view.card.title.startsWith('You broke it in 3 moves'));
  await tools.picture(lab, 'page-open-board');
});

test('a round links to its turn, which clicks win, and the repair stops that attack', async (tools) => {
  const round = roundOf('invent-better-log');
  const page = await openStory(tools, {}, `#${round.id}`);
  const lab = await followToLaboratory(tools, page, page.locator(`#${round.id} .turn`));
  await showsTitle(lab, `Your turn: ${round.turn.task}`);
  await lab.place('promise');
  for (const [made, offer] of ['offer.heal', 'offer.timeout'].entries()) {
    await awaitsMove(lab, made);
    await lab.click('member.1');
    await lab.click(offer);
  }
  await repair(lab, round, 'click');
});

test('on a phone, a turn is played by touch: a line fails, and Undo allows another', async ({ open }) => {
  const round = roundOf('invent-copies');
  const lab = await open(`?answer=${round.id}`, { ...phone, hasTouch: true, isMobile: true });
  await lab.tap('card.next');
  for (const [made, offer] of ['offer.put', 'offer.crash'].entries()) {
    await awaitsMove(lab, made);
    await lab.tap('member.1');
    await lab.tap(offer);
  }
  await lab.until('it says why the line has failed', ({ view, wanted }) => view.card.verdict.includes(wanted),
    round.turn.advice[0].says);
  for (const made of [1, 0]) {
    await lab.tap('card.back');
    await awaitsMove(lab, made);
  }
  await lab.tap('member.1');
  await lab.tap('offer.crash');
  await awaitsMove(lab, 1);
  await lab.tap('card.move');
  await lab.tap('card.move.restart.S1');
  await repair(lab, round, 'tap');
});

test('a challenge\'s link hides the attack from a friend', async (tools) => {
  const round = roundOf('invent-better-log');
  const friend = await tools.open(`?answer=${round.id}&challenge=aGVhbC5TMS10aW1lb3V0LlMx`);
  await showsTitle(friend, `A friend dares you to ${round.turn.task}`);
  await awaitsMove(friend, 0);
  await friend.click('card.show');
  await showsTitle(friend, round.turn.goal.says);
});

test('without JavaScript it is an essay with every sentence, and the wrong options first', async (tools) => {
  const page = await openStory(tools, { javaScriptEnabled: false, ...phone });
  assert.equal(await page.locator('section:visible').count(), parts.length + 1);
  for (const round of rounds) {
    assert.deepEqual(await page.locator(`#${round.id} a[href="../index.html?answer=${round.id}&moves="]`)
      .allTextContents(), round.turn ? [`Your turn: ${round.turn.task}`] : []);
    const expected = [...sentencesOf(round), round.choice.label,
      ...wrongFirst(round).flatMap((option) => [...wordsOf(round, option), ...sentencesOf(option), option.verdict]),
      'Added to your protocol'];
    let rest = await page.locator(`#${round.id}`).innerText();
    for (const words of expected) {
      assert.ok(rest.includes(words), `${round.id}: ${words}`);
      rest = rest.slice(rest.indexOf(words) + words.length);
    }
    assert.deepEqual(await sheetOf(page.locator(`#${round.id}`)), rightOf(round).adds.map(({ say }) => say).sort());
    assert.equal(await page.locator(`#${round.id} .option:has(img)`).count(), round.choice.options.length);
  }
  const picture = new URL(await page.locator('.harm img').first().getAttribute('src'), page.url());
  assert.match(await (await fetch(picture)).text(), />S1<\/text>/);
  assert.equal(await widthOf(page), 390);
});

test('a new reader prints the whole story, with its pictures', async (tools) => {
  const page = await openStory(tools);
  await page.evaluate(() => {
    const missing = () => [...document.images].filter((image) => !image.naturalWidth).length;
    window.print = () => (document.body.dataset.printed = `${missing()} missing`);
  });
  await page.getByRole('button', { name: 'Print the whole story' }).click();
  assert.equal(await page.locator('body[data-printed]').getAttribute('data-printed'), '0 missing');
  await page.emulateMedia({ media: 'print' });
  assert.equal((await unfolded(page)).length, parts.length + 1);
  assert.equal(await page.locator('.option:visible:has(img)').count(),
    rounds.flatMap(({ choice }) => choice.options).length);
  // Only Chromium knows `break-after: avoid`, so a heading must be in one block with what follows it.
  const loose = await page.locator('.place, section > h2, section > * > h2, .question').evaluateAll((all) => all
    .filter((one) => getComputedStyle(one.parentElement).breakInside !== 'avoid' || !one.nextElementSibling));
  assert.equal(loose.length, 0);
});

test('the links of the sheet are large enough to hit (WCAG 2.5.8)', async (tools) => {
  const page = await openStory(tools, {}, `#${rounds.at(-1).id}`);
  await page.locator('.protocol a:visible').first().waitFor();
  const heights = await page.locator('.protocol a:visible').evaluateAll((all) => all.map((one) => one.clientHeight));
  assert.ok(Math.min(...heights) >= 24, heights.join());
});

test('a round whose figure cannot start is an essay, and the reader can read on', async (tools) => {
  const { context } = await tools.context();
  await context.addInitScript(() => { HTMLCanvasElement.prototype.getContext = () => null; });
  const page = await context.newPage();
  await page.goto(`${tools.origin}answers/invent_raft.html#${rounds[0].id}`);
  await page.locator(`#${rounds[0].id} .option.right img`).first().waitFor();
  await page.getByRole('button', { name: 'Read on without solving' }).click();
  assert.equal((await unfolded(page)).at(-1), rounds[1].id);
});

test('Figure 2 has its boxes and their links, and prints on one page', async ({ context, origin }) => {
  const markdown = chapter('05_terms_and_votes').split(/^## /m).find((text) => text.includes('"id": "figure-2"'));
  const page = await (await context()).context.newPage();
  await page.goto(`${origin}answers/figure-2.html`);
  assert.deepEqual(await page.locator('.box h2').allTextContents(),
    [...markdown.matchAll(/^\*\*([^*\n]+)\*\*$/gm)].map((match) => match[1]));
  assert.equal(await page.locator('.box li:visible').count(), markdown.match(/^(-|\d\.) /gm).length);
  const addressOf = (name) => page.locator('.box').getByRole('link', { name }).first().getAttribute('href');
  assert.match(await addressOf('why'), /^\.\.\/answers\/invent_raft\.html#invent-/);
  assert.match(await addressOf('code'), /^\.\.\/index\.html\?answer=figure-2&code=\w+$/);
  await page.emulateMedia({ media: 'print' });
  assert.match(await page.locator('.origin:visible').innerText(), /^Raftarium\s/);
  assert.equal(await page.locator('.origin span:visible').innerText(), page.url());
  await page.locator('.boxes').evaluate(({ style }) => (style.columns = 'auto')); // WebKit ignores them in print
  for (const format of ['A4', 'Letter']) {
    const pdf = await page.pdf({ format, path: picturePath(`figure-2-${format}.pdf`) });
    assert.equal(pdf.toString('latin1').match(/\/Type \/Page\b/g).length, 1, format);
  }
});
