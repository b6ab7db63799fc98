// Random use of the four views, with Undo, Redo, reload, Back and the address. document_test.cpp has the long version.

import assert from 'node:assert/strict';
import { suite } from './suite.mjs';

const test = suite('document');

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
  await lab.click('share.share');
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
