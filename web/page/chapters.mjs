// The text of the answers, which is not part of the laboratory's program (programs/chapters.cpp).

import { laboratoryBinary, newWorker } from './load.mjs';

const retryMs = 3000;

// Only a hint for loading: the program reads the link.
export const mayNeedChapters = (/** @type {string} */ link) =>
  /[?&](answer|q|course)\b|\b(answer|chapter)(:|%3A)/i.test(link);

/** @returns {Promise<string[]>} */
async function download() {
  const embedded = document.getElementById('chapters.json'); // in the single file
  if (embedded) return JSON.parse(embedded.textContent);
  return (await fetch(new URL('chapters.json', import.meta.url))).json();
}

export class Chapters {
  isLoaded = false;
  /** @type {Promise<string[]> | undefined} */
  #download;
  /** @type {{ worker?: Worker }} */
  #check = {};

  // Returns no chapters after a failure, and tries again a little later.
  fetch() {
    return (this.#download ??= download().catch(() => {
      setTimeout(() => (this.#download = undefined), retryMs);
      return [];
    }));
  }

  /**
   * Returns true if this call has given the program its chapters.
   * @param {import('./program.mjs').Program} program
   */
  async load(program) {
    const files = await this.fetch();
    if (this.isLoaded) return false;
    for (const file of files) program.addChapter(file);
    return (this.isLoaded = files.length > 0);
  }

  /**
   * Ends the check that runs, without a report. Then checks a teacher's chapter in a worker, unless `request` is empty
   * (viz::Host::check).
   * @param {string} request
   * @param {(result: string) => void} report gets the result, or why there is none
   */
  async check(request, report) {
    this.#check.worker?.terminate();
    const mine = (this.#check = { worker: undefined });
    if (!request) return;
    const unloaded = 'A part of the page could not be loaded. Check your network.';
    const files = await this.fetch();
    if (mine !== this.#check) return;
    const result = files.length === 0 ? unloaded : await new Promise((resolve, reject) => {
      mine.worker = Object.assign(newWorker(), { onmessage: ({ data }) => resolve(data[0]), onerror: reject });
      mine.worker.postMessage([laboratoryBinary, 'check', '', files, request]);
    }).catch(() => unloaded);
    mine.worker?.terminate();
    if (mine === this.#check) report(result);
  }
}
