// The page's address and the tab's history. Each scenario, lesson, exercise or file that the user opens gets a
// history entry, and so does each change of the view. Edits only update the address.
//
// The program reads links (viz/app/document/opener.cpp). This module only carries the assignment, the theme,
// presentation mode and the moment from one address to the next.

import { HistoryWriter } from './history_writer.mjs';
import { keepsSessions, recall, remember, sessionIn } from './memory.mjs';

/**
 * An entry of the history.
 * @typedef {object} Entry
 * @property {string} at its link, also in the address bar unless the frame forbids that
 * @property {number} id equal for entries that show views of the same document
 * @property {string} [session] the session with its actions, as sessionIn() names it
 * @property {{ name: string, given: string | Uint8Array }} [file] an opened file, which no link can contain
 * @property {string} [view] as the program names it: "measure"
 * @property {boolean} [aside] shows the logs of a real cluster; the laboratory is unchanged
 * @property {boolean} [came] opened by a link or a typed address, and not shown yet
 * @property {boolean} [welcomes] shows the welcome screen
 */

const hasContent = (fragment) => /^#\w=/.test(fragment);
const sessionOf = (entry) => entry.session ?? recall(`visit session ${entry.id}`);
const ofView = ['stage', 'tab', 'side', 'server', 'link', 'message', 'request', 'entry', 'answer', 'rule', 'setting',
  'q', 'course', 'disks', 'controls'];
const ofAssignment = ['set', 'title', 'id', 'count', 'turns', 'practice'];

export class Link {
  #title = document.title;
  #writer = new HistoryWriter();
  /** @type {Entry} */
  #here = history.state ?? entryOfAddress();
  #presents = this.#query.has('present');
  #follows = false; // opened() must add no entry: there is one, or the caller adds it
  #toOwn = ''; // the link to the task opened last, if it is a custom one
  #replaces = false; // changed() must add no entry: this one is new, or the user has just gone to it
  #isUnstored = false; // the last session that the program has tried to store
  #isInAddress = false; // the document as it is now
  /** @type {{ link?: string, view?: string, isNew?: boolean }} */
  #told = {}; // what the program has reported while #follows was set

  constructor() {
    this.#toMoment();
  }

  get at() {
    return this.#here.at;
  }

  setTitle(title) {
    document.title = title ? `${title} · Raftarium` : this.#title;
  }

  get theme() {
    const theme = this.#query.get('theme');
    return theme === 'light' || theme === 'dark' ? theme : undefined;
  }

  // Called when presentation mode begins or ends. The mode is in the address, so that a reload keeps it, but it is no
  // part of the history: going back changes the address and not the mode.
  presents(isOn = this.#presents) {
    this.#presents = isOn;
    if (this.#query.has('present') === isOn) return;
    const address = this.#address(this.#here.at);
    this.#here = { ...this.#here, at: address.slice(location.pathname.length) };
    this.#write('replaceState', address);
  }

  get #query() {
    return new URLSearchParams(this.#here.at.split('#')[0]);
  }

  // The teacher's set of tasks, as a part of a query.
  get #set() {
    const query = this.#query;
    return ofAssignment.filter((field) => query.has(field))
      .map((field) => `&${field}=${encodeURIComponent(query.get(field))}`).join('');
  }

  // The place of this entry's session, or undefined if it has none. 0 means the newest session: returning visitors
  // whose link asks for nothing continue there.
  get #session() {
    const { at, session, file, welcomes } = this.#here;
    const place = parseInt(session);
    if (place && sessionIn(place) === session) return place;
    return !at && !file && !welcomes && recall('met') && keepsSessions() ? 0 : undefined;
  }

  // Called before follow(), because the user may have gone to another entry while the page was loading.
  catchUp() {
    const { state } = history;
    if (state?.id === this.#here.id) return;
    this.#here = state ? { ...state, session: sessionOf(state) } : entryOfAddress();
    this.#toMoment();
  }

  // Until the next #beginFollowing(), what the program reports adds no entry. Returns a function that tells whether
  // the user has opened something else since.
  #beginFollowing() {
    this.#follows = true;
    const told = this.#told = {};
    return () => this.#told !== told;
  }

  // Does what the link says. Errors are reported, and the valid parts still apply.
  async follow(program) {
    const { at, id, file, view, came, welcomes } = this.#here;
    const isOutdated = this.#beginFollowing();
    const session = this.#session;
    const lostSession = session === undefined && Boolean(this.#here.session);
    const refused = file && session === undefined ? program.open(file.name, file.given) : undefined;
    let isWanted = !program.isOpening || await program.hasOpened();
    if (isWanted && !isOutdated()) {
      program.visit(at, { session, lostSession, hasFile: refused === '', welcomes: welcomes || !recall('met'),
        greets: came && !recall(`visit ${id}`) });
      isWanted = !program.isOpening || await program.hasOpened();
    }
    if (isOutdated()) return;
    if (isWanted && view && view !== this.#told.view) program.showAgain(view);
    if (refused) program.say(refused, true);
    this.#follows = false;
    if (!isWanted) return;
    this.#here = { ...this.#here, view: this.#told.view, came: false, welcomes: program.visited === 'welcomed' };
    // The session may have changed since this entry was written.
    this.#note(program.visited === 'resumed' && this.#told.link);
  }

  // Called after going back or forward, and after the address was edited or replaced by another link.
  async travel(program) {
    const { state } = history;
    this.#writer.cancel();
    if (state?.id === this.#here.id) {
      this.#here = { ...state, session: this.#here.session };
      this.presents();
      this.#replaces = true;
      if (state.view) program.showAgain(state.view);
      this.#replaces = false;
    } else if (state) {
      this.#follows = true;
      program.close();
      this.setTitle('');
      this.#here = { ...state, session: sessionOf(state) };
      this.presents();
      this.#toMoment();
      await this.follow(program);
    } else if (hasContent(location.hash)) {
      const isOutdated = this.#beginFollowing();
      const notice = program.openLink(location.search + location.hash);
      const hasOpened = !notice && (!program.isOpening || await program.hasOpened());
      if (isOutdated()) return;
      this.#follows = false;
      if (notice) program.say(notice, true);
      if (hasOpened) this.#here = { ...entryOfAddress(), view: this.#told.view };
      this.#note();
    }
  }

  // Called when a scenario, a task or the first screen was opened (viz::Opened). Sets the link for a reload.
  opened(kind, name, place, brings, stays) {
    if (kind === 'home') {
      this.#enter(this.#set.replace('&', '?'), { welcomes: true });
      this.#replaces = true;
      return;
    }
    const query = this.#query;
    const link = `?${kind}=${encodeURIComponent(name)}${this.#set}${brings}`;
    this.#toOwn = brings && link;
    // Somebody who was last reading the course returns to the welcome screen, and not to an older session.
    if (kind === 'answer' && !this.#follows) remember('met', '');
    const session = sessionIn(place);
    if (this.#follows) {
      this.#told.isNew = true;
      this.#here = { ...this.#here, at: this.#here.at || link, session };
    } else {
      const same = stays || (query.get(kind) === name && !this.#here.session && this.view === 'watch');
      this.#enter(link, { session }, same);
      this.#replaces = true;
    }
  }

  // Called after opened(), and whenever the document or its view has changed (viz::Host::changed).
  changed(link, view) {
    if (this.#follows) {
      Object.assign(this.#told, { link, view });
      return;
    }
    const isNew = !this.#replaces && view !== this.view;
    this.#replaces = false;
    this.#here = { ...this.#here, view };
    this.#isInAddress = Boolean(link);
    this.#preferAddress();
    if (isNew) this.#write('pushState');
    this.#note(link);
  }

  get view() {
    return this.#here.view ?? 'watch';
  }

  // Called when the program has tried to store a text under this name. If it is a session, this entry leads to it from
  // now on.
  kept(name, succeeded) {
    if (name.startsWith('session ')) this.#isUnstored = !succeeded;
    if (!succeeded) return this.#preferAddress();
    const session = sessionIn(/^session (\d+)$/.exec(name)?.[1]);
    if (this.#follows || !session || session === this.#here.session) return;
    this.#here = { ...this.#here, session };
    remember(`visit session ${this.#here.id}`, session); // for the entries of its other views
    this.#note();
  }

  // After a failed store, the address is newer than the stored session.
  #preferAddress() {
    if (!this.#isUnstored || !this.#isInAddress || !this.#here.session) return;
    this.#here = { ...this.#here, session: '' };
    this.#note();
  }

  // Called when something is left in which nothing was done. The view is remembered until the tab is closed.
  unkept(moment) {
    remember(`visit ${this.#here.id}`, moment);
  }

  #toMoment() {
    const moment = recall(`visit ${this.#here.id}`);
    if (!moment) return;
    const { at } = this.#here;
    const query = this.#query;
    for (const name of ['t', 'event', 'paused', ...ofView]) query.delete(name);
    // A link that was refused for its version has left the moment of another scenario.
    const rest = query.has('v') ? moment.replace(/^v=\d+&/, '') : moment;
    this.#here = { ...this.#here, at: `?${query}&${rest}${at.slice(at.split('#')[0].length)}` };
  }

  // Opens a file, or a pasted link, which is also its `address`. Returns an error message, or an empty text.
  async bring(program, name, given, address = '') {
    const isOutdated = this.#beginFollowing();
    this.#toOwn = '';
    const refused = program.open(name, given);
    const hasOpened = !program.isOpening || await program.hasOpened();
    if (isOutdated()) return '';
    this.#follows = false;
    if (!hasOpened) return '';
    const at = address || this.#toOwn;
    const { link, view, isNew } = this.#told;
    if (refused) return refused;
    if (at === '?course') return ''; // only a dialog has opened
    if (view === 'logs' && !isNew) this.changed(link, view); // a table joins the open document
    else this.#enter(at, at ? { view } : { view, file: { name, given } });
    return '';
  }

  // Puts the shared link into the address bar, unless it is a hand-in, which the teacher opens, or comes from an
  // experiment or a table, whose link is there already. Returns the whole address.
  remember(link) {
    if (!link.includes('#h=') && ['watch', 'compare'].includes(this.view)) this.#note(link, '');
    return this.whole(link);
  }

  whole(link) {
    return new URL(this.#address(link, false), location.href).href;
  }

  // True if this history entry shows the logs of a real cluster.
  get aside() {
    return Boolean(this.#here.aside);
  }

  // Adds a history entry, so that going back leads to the unchanged laboratory.
  showsAside() {
    if (this.aside) return;
    this.#here = { ...this.#here, aside: true };
    this.#write('pushState');
  }

  // Goes back if the entry was left by a button of the program, not by the browser's.
  leftAside() {
    if (history.state?.aside) history.back();
  }

  #enter(link, more, same = false) {
    const address = this.#address(link);
    const instead = same || this.#here.aside;
    this.#here = { ...more, at: address.slice(location.pathname.length), id: Math.random() };
    this.#write(instead ? 'replaceState' : 'pushState', address);
  }

  #address(link, presents = this.#presents) {
    const { theme } = this;
    const [query] = link.split('#');
    const next = new URLSearchParams(query);
    if (theme) next.set('theme', theme);
    if (presents) next.set('present', '');
    else next.delete('present');
    const text = next.toString().replace(/\b(paused|without|present)=/g, '$1');
    return location.pathname + (text && `?${text}`) + link.slice(query.length);
  }

  // Updates this history entry, and its address if there is a `link`, unless the user has gone to another entry while
  // the page was loading.
  #note(link = '', set = this.#set) {
    const [query] = link ? link.split('#') : [''];
    const address = link ? this.#address((query || '?') + set + link.slice(query.length)) : undefined;
    if (address) this.#here = { ...this.#here, at: address.slice(location.pathname.length), came: false };
    const isHere = !history.state || history.state.id === this.#here.id || this.#writer.waits;
    if (isHere) this.#write('replaceState', address);
  }

  #write(how, address) {
    this.#writer.write(how, this.#here, address);
  }
}

function entryOfAddress() {
  const { search, hash } = location;
  return { at: search + (hasContent(hash) ? hash : ''), id: Math.random(), came: true };
}
