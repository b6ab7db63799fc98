// Stores the program's texts, and offers a file while the user's work can still be saved. Nothing is deleted to make
// room: if the storage is full, the user chooses what goes.

import { recall, remember, threat } from './memory.mjs';

// A student's record with an attempt, or the bookmark of a session that the user has changed
// (viz/app/document/bookmark.cpp).
const isWork = (name, text) => (name.startsWith('record of ') && /"(revision|moves)":/.test(text)) ||
  (name.startsWith('continue of ') && /^place=[1-9]/.test(text));

export class StorageWarning {
  #box = document.getElementById('keeping');
  #say;
  #refused = new Set(); // the names whose last store has failed
  #hasAskedToPersist = false;

  /**
   * @param {object} actions
   * @param {(notice: string) => void} actions.say shows an error
   * @param {(button: string) => void} actions.pressed gets the id of the box's button
   */
  constructor({ say, pressed }) {
    this.#say = say;
    this.#box.addEventListener('click', (/** @type {any} */ { target }) => {
      if (!target.matches('button')) return;
      this.#box.hidden = true;
      pressed(target.id);
    });
  }

  /**
   * Returns whether the text was stored.
   * @param {string} name
   * @param {string} text an empty one deletes a session
   */
  store(name, text) {
    const obstacle = remember(name, name.startsWith('session ') ? text || undefined : text);
    if (name.startsWith('visit ') || !text) return !obstacle;
    if (isWork(name, text)) this.#protect(obstacle);
    if (name.startsWith('continue of ')) return !obstacle; // it may fit where the work itself did not
    if (obstacle && this.#refused.size === 0) {
      // After this call, because the program is still busy with it.
      queueMicrotask(() => this.#say(`${obstacle}, so your work is lost when you reload. Save it as a file.`));
      if (obstacle.endsWith('full')) this.#show(obstacle);
    }
    // A session's place may change, but a record is tried again under its name.
    const kind = name.startsWith('record of ') ? name : 'other';
    if (obstacle) this.#refused.add(kind);
    else this.#refused.delete(kind);
    return !obstacle;
  }

  // Each reason is given once in a visit.
  /** @param {string} obstacle */
  #protect(obstacle) {
    // Pages loaded over http from another machine have no navigator.storage. A refusal leaves the storage as it is.
    if (!this.#hasAskedToPersist) navigator.storage?.persist?.().catch(() => {});
    this.#hasAskedToPersist = true;
    const reason = obstacle || threat();
    if (!reason || recall('visit warned') === reason) return;
    remember('visit warned', reason);
    this.#show(reason);
  }

  /** @param {string} reason */
  #show(reason) {
    const isFull = reason.endsWith('full');
    this.#box.hidden = false;
    this.#box.firstElementChild.textContent =
      `${reason}. Save your work as a file${isFull ? ', or delete sessions that you no longer need' : ''}.`;
    document.getElementById('keeping-manage').hidden = !isFull;
  }
}
