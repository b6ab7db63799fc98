// The page: loads the program, gives it a canvas and input, opens what the link asks for, and removes the loading
// screen.
/* global FIRST_STAGE */

import { Aside } from './aside.mjs';
import { Beside } from './beside.mjs';
import { Chapters, mayNeedChapters } from './chapters.mjs';
import { closeDialogs } from './dialog.mjs';
import { tabulate, Workers } from './experiments.mjs';
import { showCapture } from './export/capture.mjs';
import { showEmbedCode } from './export/embed_code.mjs';
import { connectFiles, download } from './files.mjs';
import { waitForOfflineCopy } from './first_stage.mjs';
import { Keys } from './keys.mjs';
import { Link } from './link.mjs';
import { loadLaboratory, startLaboratory } from './load.mjs';
import { Logs } from './logs.mjs';
import { recall, remember } from './memory.mjs';
import { Pointers } from './pointers.mjs';
import { Preferences } from './preferences.mjs';
import { Program } from './program.mjs';
import { InputQueue } from './queue.mjs';
import { askForGraphics, Screen } from './screen.mjs';
import { search } from './search.mjs';
import { copy, Sharing } from './share.mjs';
import { Splash, takeTroubleBack, tellTrouble, Trouble } from './splash.mjs';
import { StorageWarning } from './storage_warning.mjs';
import { Teller } from './teller.mjs';
import { Typing } from './typing.mjs';

// Indexed by ImGuiMouseCursor.
const cursorNames = [
  'default', 'text', 'move', 'ns-resize', 'ew-resize', 'nesw-resize', 'nwse-resize', 'pointer', 'wait', 'progress',
  'not-allowed',
];
const canvas = document.getElementById('stage');
const splash = new Splash();

try {
  if (window.WebAssembly) await run(); // otherwise trouble.js has reported it
} catch (error) {
  if (error instanceof WebAssembly.RuntimeError) throw error; // trouble.js reports it, as it does after the start
  tellTrouble(error);
}

async function run() {
  const link = new Link();
  const chapters = new Chapters();
  const lacksChapters = (address) => !chapters.isLoaded && mayNeedChapters(address);
  const loadChapters = async () => (await chapters.load(program)) && screen?.wake();
  const preferences = new Preferences(link.theme);
  const teller = new Teller(document.getElementById('told'));
  const reportCopy = (succeeded) => (program.reportCopy(succeeded), screen.wake());
  const sharing = new Sharing({ link, reportCopy, saveFile: (whole) => (program.saveSession(whole), screen.wake()) });
  /** @type {Program} */
  let program; // the laboratory's
  /** @type {Program} */
  let shown; // draws on the canvas: the laboratory, or a program in its place
  /** @type {Screen} */
  let screen;
  const storage = new StorageWarning({
    say: (notice) => (program.say(notice, true), screen?.wake()),
    pressed: (button) => {
      if (button === 'keeping-save') program.saveWork();
      if (button === 'keeping-manage') program.showSessions();
      canvas.focus();
      screen.wake();
      screen.answer();
    },
  });
  const keep = (name, text) => {
    const isStored = storage.store(name, text);
    if (text) link.kept(name, isStored);
  };
  // manual.mjs adds this link to a page that has the manual beside it.
  const manual = document.querySelector('link[rel=help]')?.getAttribute('href');
  const answers = document.querySelector('link[rel=index]')?.getAttribute('href');
  const calls = {
    chapter: answers && ((page) => open(answers.replace('index.html', page), '_blank', 'noopener')),
    manual: manual && ((page) => open(manual + page, '_blank', 'noopener')),
    cursor: (shape) => (canvas.style.cursor = cursorNames[shape] ?? 'default'),
    tell: (news) => teller.tell(news),
    share: (query) => sharing.share(query),
    save: download,
    requestChapters: loadChapters,
    copy: (text) => copy(text).then(reportCopy),
  };
  const complain = (notice) => (program.say(notice, true), screen.wake());
  const workers = new Workers((news) => {
    if (typeof news === 'string') return complain(news);
    for (const [first, packed] of news) program.addRuns(first, packed);
    screen.wake();
  });
  const module = {
    // Functions that the program calls (web/programs/page_calls.h).
    page: {
      ...calls,
      film: (name, session, moment) => showCapture(name, session, moment, { dark: preferences.dark, download })
        .catch((error) => program.say(`The dialog could not be opened: ${error.message}`, true)),
      theme: (dark) => preferences.choose(dark),
      opened: (...now) => link.opened(...now),
      presents: (isOn) => link.presents(isOn),
      unkept: (moment) => link.unkept(moment),
      lessonLeft: () => remember('met', 'yes'),
      keep,
      recall: (name) => program.hand(recall(name) ?? ''),
      search: (request) => search(request, (...report) => (program.searched(...report), screen.wake())),
      check: (request) => chapters.check(request, (result) => (program.checked(result), screen?.wake())),
      changed: (address, view, title) => {
        link.changed(address, view);
        link.setTitle(title);
        if (!view.startsWith('measure')) workers.end();
      },
      embed: (query) => showEmbedCode(link.whole(query)),
      run: (experiment) => workers.run(experiment),
      tabulate,
      // Pages loaded over http from another machine have no navigator.clipboard.
      requestPaste: () => (navigator.clipboard?.readText?.() ?? Promise.reject()).then(
        (text) => (program.pasteTable(text), screen.wake()),
        () => complain('The browser did not allow reading the clipboard. Paste with the keyboard instead.')),
      chooseFiles: () => document.getElementById('files').click(),
      mark: (name) => performance.mark(`raftarium:${name}`),
    },
  };
  if (lacksChapters(link.at)) chapters.fetch();
  await splash.painted();
  canvas.hidden = false;
  askForGraphics(canvas);

  await loadLaboratory((share) => splash.progress(share));
  const laboratory = await startLaboratory(module);
  program = new Program(laboratory);
  shown = new Program(laboratory);
  performance.mark('raftarium:program');
  const canEmbed = !document.documentElement.hasAttribute('data-whole'); // a single file has no figure
  if (!program.start(preferences.dark, preferences.reducedMotion, preferences.mac, canEmbed)) {
    throw new Trouble(
      'This browser does not support WebGL 2.',
      'The laboratory and its search need it. Turn on hardware acceleration in the settings, or try another browser.',
    );
  }
  for (let address = ''; address !== location.href;) {
    address = location.href;
    link.catchUp();
    if (lacksChapters(link.at)) await loadChapters();
  }
  const followed = link.follow(program);
  performance.mark('raftarium:world');
  screen = new Screen(canvas, shown, (gone) => (gone ? tellGraphicsGone(program, sharing) : takeTroubleBack()));
  screen.drawFirst();
  performance.mark('raftarium:first-picture');
  splash.done();

  const wake = () => screen.wake();
  const queue = new InputQueue();
  screen.addSource(() => queue.feed());
  const input = { program: shown, screen, canvas, queue, field: document.getElementById('typed') };
  const typing = new Typing(input);
  new Pointers({ ...input, tapped: (place) => typing.tapped(place) });
  new Keys(input);
  new Beside({ ...input, teller, root: document.getElementById('beside') });
  const reproduce = (name, scenario) => {
    link.bring(program, name, scenario);
    aside.leave();
  };
  const aside = new Aside({ shown, laboratory, screen, preferences, link, calls: { ...calls, reproduce } });
  const logs = new Logs(shown, aside);
  const tell = (refused) => refused && shown.say(refused, true);
  const prepare = async (address) => {
    if (lacksChapters(address)) await loadChapters();
  };
  connectFiles({ program, link, logs, aside, typing, tell, wake, prepare });
  const travel = async () => {
    aside.leave();
    sharing.close();
    closeDialogs();
    await prepare(location.search);
    const arrived = link.travel(program);
    wake();
    await arrived;
    if (link.aside) tell(await logs.openAgain());
  };
  addEventListener('popstate', travel);
  addEventListener('visibilitychange', () => document.hidden && program.keepSession());
  // Each frame looks for what other tabs have stored. A tab that the browser has frozen may get no storage event.
  addEventListener('storage', ({ key }) => /^raftarium\.(student|record of|lessons)/.test(key ?? '') && wake());
  addEventListener('visibilitychange', () => document.hidden || wake());
  preferences.changed = () => {
    shown.prefer(preferences.dark, preferences.reducedMotion);
    wake();
  };
  screen.start();
  performance.mark('raftarium:ready');
  if (history.state) travel(); // the user may have gone back before the listener was there
  if (window === window.top) canvas.focus({ preventScroll: true });
  await followed;
  // For tests and automation: see README.md.
  window.raftarium = Object.freeze({
    frame: () => shown.frame(),
    regions: () => shown.regions(),
    fail: (how) => laboratory._fail_on_purpose(['check', 'abort', 'trap'].indexOf(how)),
  });
  takeTroubleBack(); // the page runs, so the error did not matter
  loadChapters().then(keepForOffline);
}

// The program still runs, so its session goes into the address before the reload.
function tellGraphicsGone(program, sharing) {
  const advice = 'Reloading the page, or else restarting the browser, may restore them. The page then tries to ' +
    'reopen your session.';
  tellTrouble(new Trouble('The browser has reset the graphics of this page.', advice), () => sharing.keep(program));
}

// Makes the page work offline after the first visit (sw.js). Frames and private windows may refuse, some by throwing;
// the page then needs a network.
async function keepForOffline() {
  try {
    FIRST_STAGE && (await waitForOfflineCopy());
    const registration = await navigator.serviceWorker.register('sw.js');
    const announce = () => (registration.installing ?? registration.waiting)?.postMessage(import.meta.url);
    registration.addEventListener('updatefound', announce);
    announce();
  } catch {
    // The page then needs a network.
  }
}
