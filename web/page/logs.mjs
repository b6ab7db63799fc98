// Logs of real clusters. A separate program (web/programs/logs.cpp) reads them on this device and shows the result in
// place of the laboratory. It reads in pieces, so that the page stays responsive.
/* global FIRST_STAGE */

import { waitForTool } from './first_stage.mjs';
import { loadTool } from './load.mjs';
import { Program } from './program.mjs';
import { Trouble } from './splash.mjs';

const pieceBytes = 1 << 20;
const maxBytes = 2 ** 31; // of all files together, also after unpacking
const patienceMs = 250; // quicker reading shows no dialog
const elsewhere = 'Choose fewer files, or read them with ./raftarium logs.';

/** @typedef {{ name: string, file: Blob }} Given a file and its path */

export class Logs {
  #shown;
  #aside;
  /** @type {Given[]} */
  #files = [];
  #reading = { stopped: true, remarks: [] };
  #sheet = /** @type {HTMLDialogElement} */ (document.getElementById('reading'));
  #what = document.getElementById('reading-what');
  #share = /** @type {HTMLProgressElement} */ (document.getElementById('reading-share'));

  /**
   * @param {Program} shown draws on the canvas
   * @param {import('./aside.mjs').Aside} aside
   */
  constructor(shown, aside) {
    this.#shown = shown;
    this.#aside = aside;
    const stop = () => this.#stop();
    aside.onleave = stop;
    document.getElementById('reading-stop').addEventListener('click', stop);
    this.#sheet.addEventListener('cancel', stop); // Escape
  }

  /**
   * Reads the files and shows what happened.
   * @param {Given[]} files
   * @returns {Promise<string>} an error; empty if they are shown or the user stopped it
   */
  async open(files) {
    const unready = FIRST_STAGE && (await waitForTool('log reader'));
    if (unready) return unready;
    this.#stop();
    this.#files = files;
    const reading = (this.#reading = { stopped: false, remarks: [] });
    this.#tell('Loading the log reader');
    const patience = setTimeout(() => this.#sheet.showModal(), patienceMs);
    try {
      const start = await loadTool('logs');
      const module = await start({ page: this.#aside.calls });
      const refused = await this.#read(module, files, reading);
      if (reading.stopped || refused) return refused;
      this.#aside.show(module);
      if (reading.remarks.length > 0) this.#shown.say(reading.remarks.join('\n'), true);
      return '';
    } catch (error) {
      if (error instanceof Trouble) return `${error.message} ${error.advice}`;
      if (error instanceof WebAssembly.RuntimeError) return `There is not enough memory for these logs. ${elsewhere}`;
      throw error;
    } finally {
      clearTimeout(patience);
      if (!reading.stopped) this.#stop();
    }
  }

  // Shows the last logs again when the user returns to their history entry. After a reload the files are unknown, so
  // this goes back.
  async openAgain() {
    if (this.#files.length > 0) return this.open(this.#files);
    history.back();
    return '';
  }

  #stop() {
    this.#reading.stopped = true;
    this.#sheet.close();
  }

  // `share`: part of the bytes that has been read, 0..1; undefined if the duration is unknown.
  #tell(what, share) {
    this.#what.textContent = what;
    if (share === undefined) this.#share.removeAttribute('value');
    else this.#share.value = share;
  }

  // Returns an error message if nothing can be shown. If only some files are faulty, their errors become remarks.
  async #read(module, files, reading) {
    const total = files.reduce((sum, { file }) => sum + file.size, 0);
    if (total > maxBytes) return tooLarge(total);
    const reader = new Program(module);
    const wrong = [];
    const tried = (answer) => {
      const refused = module.UTF8ToString(answer);
      if (refused) wrong.push(refused);
      return !refused;
    };
    let before = 0;
    for (const { name, file } of files) {
      reader.hand(name);
      module._begin_file();
      let good = true;
      for (let at = 0; good && at < file.size; at += pieceBytes) {
        this.#tell(`Reading ${name}`, (before + at) / total);
        const piece = await file.slice(at, at + pieceBytes).arrayBuffer().catch(() => undefined);
        if (reading.stopped) return '';
        if (!piece) wrong.push(`${name}: the browser could not read this file`);
        else reader.hand(new Uint8Array(piece));
        good = Boolean(piece) && tried(module._read_bytes());
        if (module._bytes_read() > maxBytes) return tooLarge(module._bytes_read());
      }
      if (good) tried(module._end_file());
      before += file.size;
    }
    this.#tell('Analysing the logs');
    await new Promise((resolve) => setTimeout(resolve, 30)); // lets the browser show the text
    if (reading.stopped) return '';
    if (!module._understand()) {
      if (wrong.length > 0) return wrong.join('\n');
      return `${files[0].name}: this is neither a scenario nor a log that mentions Raft`;
    }
    reading.remarks = wrong;
    return '';
  }
}

function tooLarge(bytes) {
  const gigabytes = (count) => `${(count / 2 ** 30).toFixed(1)} GB`;
  return `These logs total ${gigabytes(bytes)}, but the page reads at most ${gigabytes(maxBytes)}. ${elsewhere}`;
}
