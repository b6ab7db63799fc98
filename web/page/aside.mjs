// Views that take the laboratory's place on the canvas for a while: the log reader, experiments and the log editor.
// Each runs in an instance of its own, so the laboratory stays unchanged behind it, and leaving frees its memory.

import { openEditor } from './editor.mjs';
import { openExperiment } from './experiments.mjs';
import { startLaboratory } from './load.mjs';

/**
 * @typedef {object} ViewHost
 * @property {(calls: object) => Promise<any>} start starts an instance that can call these functions too
 * @property {(refused: string) => void} tell
 * @property {() => void} wake
 */

export class Aside {
  #parts;
  #end; // of the program that is shown; undefined while the laboratory is
  #visit = 0;
  /** @type {((text: string) => void) | undefined} takes pasted text while the log editor is shown */
  paste;

  /**
   * @param {object} parts
   * @param {import('./program.mjs').Program} parts.shown draws on the canvas
   * @param {object} parts.laboratory em++'s module
   * @param {import('./screen.mjs').Screen} parts.screen
   * @param {import('./preferences.mjs').Preferences} parts.preferences
   * @param {import('./link.mjs').Link} parts.link
   * @param {object} parts.calls functions for the program: `reproduce`, and some that the laboratory has too
   */
  constructor(parts) {
    this.#parts = parts;
    this.calls = { ...parts.calls, left: () => (this.leave(), parts.link.leftAside()) };
    this.onleave = () => {};
  }

  /**
   * @param {object} module em++'s
   * @param {() => void} end called when something else is shown
   */
  show(module, end = () => {}) {
    const { shown, screen, link, preferences: { dark, reducedMotion, mac } } = this.#parts;
    if (!this.#end) {
      // The laboratory will not see the release of pressed keys, so take its focus away.
      shown.focus(false);
      shown.draw(0);
    }
    this.#end?.();
    this.#end = end;
    this.paste = undefined;
    link.showsAside();
    shown.become(module);
    module._show_view(dark, reducedMotion, mac);
    screen.wake();
  }

  // Returns to the laboratory, and gives up what is being loaded.
  leave() {
    this.#visit += 1;
    this.onleave();
    if (!this.#end) return;
    this.#end();
    this.#end = this.paste = undefined;
    const { shown, screen, laboratory, preferences } = this.#parts;
    shown.become(laboratory);
    shown.prefer(preferences.dark, preferences.reducedMotion);
    shown.renewGraphics();
    screen.wake();
  }

  /**
   * Shows an experiment, or says why it cannot.
   * @param {string[]} request the fields of a viz::ExperimentRequest
   */
  measure(request) {
    performance.mark('raftarium:experiment');
    return this.#open(openExperiment, request, (address) => this.#parts.link.measures(address, request[3]));
  }

  /**
   * Shows a table of logs in the editor.
   * @param {string} table its text or its link
   */
  edit(table) {
    if (this.paste) return this.paste(table);
    return this.#open(openEditor, table, (address) => this.#parts.link.edits(address));
  }

  async #open(open, request, changed) {
    const { shown, screen } = this.#parts;
    const visit = (this.#visit += 1);
    const tell = (refused) => shown.say(refused, true);
    const opened = await open(request, {
      start: (calls) => startLaboratory({ page: { ...this.calls, ...calls, changed } }),
      tell,
      wake: () => screen.wake(),
    });
    if (typeof opened === 'string') return tell(opened);
    if (visit !== this.#visit) return opened.end();
    this.show(opened.module, opened.end);
    this.paste = opened.paste;
  }
}
