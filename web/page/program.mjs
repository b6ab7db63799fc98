// The program's functions (main.cpp and surface.cpp in web/programs) for JavaScript. Texts are converted; everything
// else is passed on.

const encoder = new TextEncoder();

export class Program {
  #module;
  #keys = new Map();
  #size; // arguments of the last resize()

  constructor(module) {
    this.become(module);
  }

  // Switches to another program that draws on the same canvas and gets all input from now on (aside.mjs).
  become(module) {
    this.#module = module;
    this.close = module._close_all;
    this.saveWork = module._save_work;
    this.showSessions = module._show_sessions;
    this.prefer = module._prefer;
    this.wheel = module._wheel;
    this.key = module._key;
    this.modifiers = module._modifiers;
    this.character = module._character;
    this.writes = module._writes;
    this.caret = () => ({ x: module._caret_x(), y: module._caret_y() });
    this.focus = module._focus;
    this.wake = module._wake;
    this.draw = module._draw;
    this.pointerMove = module._pointer_move;
    this.pointerButton = module._pointer_button;
    this.fingerDrags = module._finger_drags;
    this.fingerWrites = module._finger_writes;
    this.fingerScrolls = module._finger_scrolls;
    this.renewGraphics = module._renew_graphics;
    this.share = module._share;
    this.reportCopy = module._report_copy;
    this.keepSession = module._keep_session;
    this.saveSession = module._save_session;
    if (this.#size) module._resize(...this.#size);
  }

  resize(...size) {
    this.#size = size;
    this.#module._resize(...size);
  }

  start(dark, reducedMotion, mac, canEmbed) {
    return Boolean(this.#module._start(dark, reducedMotion, mac, canEmbed));
  }

  // Opens a file or a link: as text, or as bytes in any encoding. Returns an error message, or an empty text.
  open(name, given) {
    this.#give(name, given);
    return this.#module.UTF8ToString(this.#module._open_text(encoder.encode(name).length));
  }

  // The same, and says where a linked moment is.
  openLink(link) {
    this.#give(link);
    return this.#module.UTF8ToString(this.#module._open_link());
  }

  // Shows an entry of the history (viz::HistoryEntry).
  visit(link, { session = -1, lostSession, hasFile, welcomes, greets }) {
    this.#give(link);
    this.#module._visit(session, lostSession, hasFile, welcomes, greets);
  }

  // The outcome of the last visit().
  get visited() {
    return ['opened', 'resumed', 'welcomed'][this.#module._visited()];
  }

  // After open(), openLink() and visit(), a long document takes several frames.
  get isOpening() {
    return Boolean(this.#module._is_opening());
  }

  // Waits for that. Returns false if it has failed or was cancelled, which the program has said itself.
  async hasOpened() {
    while (this.isOpening) await new Promise(requestAnimationFrame);
    return Boolean(this.#module._has_opened());
  }

  // Returns an empty text if there is no link of ours.
  linkInPasted(text) {
    this.#give(text);
    return this.#module.UTF8ToString(this.#module._link_in_pasted());
  }

  addChapter(file) {
    this.#give(file);
    this.#module._add_chapter();
  }

  // Returns to a view of the open document, as the program has named it.
  showAgain(view) {
    this.#give(view);
    this.#module._show_again();
  }

  pasteTable(text) {
    this.#give(text);
    this.#module._paste_table();
  }

  // Passes on a batch of an experiment's runs.
  addRuns(first, packed) {
    this.#give(packed);
    this.#module._add_runs(first);
  }

  // Gives the program a text that it has asked for.
  hand(text) {
    this.#give(text);
  }

  // Passes on a report of the search.
  searched(report, done) {
    this.#give(report);
    this.#module._searched(done);
  }

  // Passes on the result of a chapter's check.
  checked(result) {
    this.#give(result);
    this.#module._checked();
  }

  // Shows a notice to the user.
  say(notice, bad) {
    this.#give(notice);
    this.#module._say(bad);
    this.noticed?.();
  }

  // Returns the number of the key with this name in Dear ImGui, or 0 if there is none.
  keyCode(name) {
    let code = this.#keys.get(name);
    if (code === undefined) {
      code = this.#module._key_code(this.#give(name));
      this.#keys.set(name, code);
    }
    return code;
  }

  copied() {
    return this.#module.UTF8ToString(this.#module._copied());
  }

  frame() {
    return JSON.parse(this.#module.UTF8ToString(this.#module._frame_json()));
  }

  // Everything that the last picture has to read or to do (viz/drawing/listing.h).
  listing() {
    return JSON.parse(this.#module.UTF8ToString(this.#module._listing()));
  }

  // Focuses or presses an element of the listing, or writes into it.
  use(id, how, text) {
    this.#give(id, text);
    this.#module._use(encoder.encode(id).length, how);
  }

  regions() {
    return JSON.parse(this.#module.UTF8ToString(this.#module._regions_json()));
  }

  #give(...parts) {
    const bytes = parts.map((part) => (typeof part === 'string' ? encoder.encode(part) : part));
    const length = bytes.reduce((sum, part) => sum + part.length, 0);
    let at = this.#module._text_in(length);
    for (const part of bytes) {
      this.#module.HEAPU8.set(part, at);
      at += part.length;
    }
    return length;
  }
}
