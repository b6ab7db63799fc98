// Random use of the four views, with Undo, Redo, reload, Back and the address. document_test.cpp has the long version.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { scratch } from './published.mjs';
import { paste } from './steps.mjs';
import { cli, suite } from './suite.mjs';

const test = suite('document', { timeout: 300_000 });

const views = ['watch', 'compare', 'measure', 'logs'];

// What is shown, once the program has nothing more to do.
async function shown(lab) {
  await lab.page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  return lab.until('it is drawn', ({ frame, view, regions }) => frame && view.drawn &&
    !/^Seeking/.test(view.notice) && {
    digest: frame.digest,
    branches: frame.branches.length,
    view: view.view,
    other: view.other_run,
    cells: Object.keys(regions).filter((name) => name.startsWith('table.cell.')).length,
  });
}

const showView = async (lab, name) => {
  await lab.click(`view.${name}`);
  await lab.until(`${name} is shown`, ({ view, wanted }) => view.view === wanted, name);
};

// Returns when the address has followed.
async function edit(lab, does) {
  const before = lab.page.url();
  await does();
  await lab.until('the address follows', ({ wanted }) => location.href !== wanted, before);
}

async function opened(lab, link) {
  await lab.page.goto(link);
  await lab.ready();
  const seen = await shown(lab);
  await lab.page.goto('about:blank');
  return seen;
}

async function sharedLink(lab) {
  await lab.page.evaluate(() => {
    window.copied = '';
    navigator.clipboard.writeText = async (text) => { window.copied = text; };
  });
  await lab.click('share');
  await lab.click(await lab.until('the menu', ({ regions }) =>
    ['share.moment', 'share.share'].find((name) => regions[name])));
  return lab.until('the link is copied', () => window.copied);
}

test('after each random step, Undo and Redo, a reload, Back and its links restore the document', async (tools) => {
  const lab = await tools.open('?scenario=first_election&v=8&t=700000&paused');
  const friend = await tools.open('?gallery');
  await friend.page.goto('about:blank');
  let seed = 71;
  const oneOf = (items) => items[(seed = (seed * 48271) % 2147483647) % items.length];
  const edits = {
    watch: ['settings.more', 'client'],
    compare: ['settings.fewer', 'settings.pre_vote'],
    measure: ['settings.check_quorum', 'settings.more'],
    logs: ['table.add', 'table.crash'],
  };
  for (const [step, former] of views.entries()) {
    const name = views[(step + 1) % views.length];
    await showView(lab, name);
    await lab.page.goBack();
    await lab.until('the view before', ({ view, wanted }) => view.view === wanted, former);
    await lab.page.goForward();
    await lab.until('the view again', ({ view, wanted }) => view.view === wanted, name);
    await edit(lab, () => lab.click(oneOf(edits[name])));
    const now = await shown(lab);
    await edit(lab, () => lab.press('Control+z'));
    await edit(lab, () => lab.press('Control+Shift+z'));
    assert.deepEqual(await shown(lab), now, `step ${step}: Undo and Redo`);
    // The address has the document, but not always the time.
    assert.deepEqual({ ...await opened(friend, lab.page.url()), digest: now.digest }, now, `step ${step}: the address`);
    assert.deepEqual(await opened(friend, await sharedLink(lab)), now, `step ${step}: the link`);
    await lab.page.reload();
    await lab.ready();
    assert.deepEqual(await shown(lab), now, `step ${step}: a reload`);
  }
});

test('a counterexample survives a reload with both runs', async ({ open }) => {
  const lab = await open('?scenario=first_election&v=8&tab=rules&paused');
  for (const name of ['rules.section.leaders', 'rule.no_op', 'rules.switch', 'rules.breaks.no_own_entry']) {
    await lab.click(name);
  }
  await lab.place('b.stage');
  const before = await shown(lab);
  await lab.page.reload();
  await lab.ready();
  assert.deepEqual(await shown(lab), before);
  assert.equal((await lab.view()).notice, '');
});

// What busyLink(600) would be, which `share` refuses.
const tooLong = readFileSync(new URL('../support/too_long_link.txt', import.meta.url), 'utf8').trim();

// The link to a document whose only branch has many events in each second.
function busyLink(seconds) {
  const file = join(scratch(), 'busy.json');
  const end = seconds * 1_000_000;
  const scenario = { raftarium: 8, title: 'Busy', duration: '600s', cluster: { members: 15, tick: '1ms' } };
  writeFileSync(file, JSON.stringify({ session: 1, name: 'busy', scenario, at: 0, time_us: end, event: 0, digest: '0',
    branches: [{ parent: 0, name: 'main', end_us: end, end_event: 0, acts: [] }] }));
  return /#d=\S+/.exec(execFileSync(cli, ['share', file], { encoding: 'utf8' }))[0];
}

// Follows the link, and calls `meanwhile` in the page as soon as that says that it is busy with it.
const whileOpening = (lab, link, meanwhile) => lab.page.evaluate(`new Promise((resolve) => {
  const look = () => {
    const { scenario } = raftarium.frame().view;
    if (raftarium.regions()['opening.progress']) resolve(((${meanwhile})(), scenario));
    else setTimeout(look);
  };
  location.hash = ${JSON.stringify(link)};
  look();
})`);

test('the page responds while a long link opens, and Back ends that', async ({ open }) => {
  const long = busyLink(10);
  const lab = await open('?scenario=split_brain&paused');
  assert.equal(await whileOpening(lab, tooLong, () => history.back()), 'split_brain');
  await lab.until('the stage is back', ({ regions }) => !regions['opening.progress']);
  assert.equal((await lab.view()).scenario, 'split_brain');

  await paste(lab, lab.origin + tooLong);
  await lab.until('it is refused', ({ view }) => /at most 2,000,000 events/.test(view.notice), null, 200_000);
  assert.equal((await lab.view()).scenario, 'split_brain');

  assert.equal(await whileOpening(lab, long, () => {}), 'split_brain');
  await lab.until('it is open', ({ frame }) => frame.title === 'Busy' && frame.time_us === 10_000_000);
  const friend = await open(long);
  assert.equal((await friend.frame()).digest, (await lab.frame()).digest);
});

test('the page responds while a link leads to a late step of a long lesson or chapter', async ({ open }) => {
  const block = (json) => `\`\`\`raftarium\n${JSON.stringify(json)}\n\`\`\`\n`;
  const scenario = block({ raftarium: 8, title: 'Busy', duration: '90s', cluster: { members: 15 } });
  const steps = [{ until: 'time >= 40s', say: 'Early.' }, { until: 'time >= 85s', say: 'Late.' }]
    .map((step) => ({ ...step, check: 'leaders == 1' }));
  const slides = steps.map(({ until }) => `## Wait\nSo.\n${block({ button: 'Go', until })}`).join('');
  for (const { name, step, text } of [
    { name: 'lesson', step: 4, text: `# Busy\n## One\nSo.\n${scenario}${slides}## Late.\nSo.\n` },
    { name: 'chapter', step: 2, text: `# Busy\n## Does it last?\n**It does.**\n${scenario}${block({ steps })}` },
  ]) {
    const file = join(scratch(), `${name}.md`);
    writeFileSync(file, text);
    const [fragment] = /#t=\S+/.exec(execFileSync(cli, ['share', file], { encoding: 'utf8', stdio: 'pipe' }));
    const lab = await open('?answer=figure-8&paused');
    const seen = await lab.page.evaluate((link) => new Promise((resolve) => {
      let waits = 0;
      const look = () => {
        const { view, frame } = window.raftarium.frame();
        if (/^Preparing/.test(view.notice)) waits += 1;
        else if (frame.time_us >= 85e6) return resolve({ waits, title: view.card.title });
        return requestAnimationFrame(look);
      };
      history.pushState(null, '', link);
      dispatchEvent(new PopStateEvent('popstate'));
      look();
    }), `?lesson=${name}&step=${step}${fragment}`);
    assert.ok(seen.waits > 0, `no script ran while the ${name} was prepared`);
    assert.equal(seen.title, 'Late.');
  }
});

test('a link that replaces another while the page is loading is the one that opens', async ({ open }) => {
  const short = busyLink(1);
  const lab = await open('?scenario=split_brain&paused');
  await lab.page.goto(lab.origin + tooLong);
  await lab.page.waitForFunction(() => performance.getEntriesByName('raftarium:ready').length > 0);
  await lab.page.goto(lab.origin + short);
  await lab.ready();
  await lab.until('it is open', ({ frame, regions }) => frame?.title === 'Busy' && !regions['opening.progress']);
  const { title, time_us } = await lab.frame();
  assert.deepEqual([title, time_us], ['Busy', 1_000_000]);
  assert.doesNotMatch((await lab.view()).notice, /at most/);
});
