// The first stage of the page has only the laboratory. This module waits for the other programs, which
// `./raftarium web` builds meanwhile (serve_first.mjs). The finished page does not contain it.

import { showDialog, status } from './dialog.mjs';

const pollMs = 1000;
const advice = {
  running: 'It is still being built, and opens here when it is ready. The terminal shows the progress.',
  failed: 'Its build has failed. The terminal of ./raftarium web says why.',
  stopped: 'The server has stopped. Run ./raftarium web again to finish the build.',
};

/** @type {string | undefined} the address of the finished version's folder */
let finished;

// Returns a key of `advice`, or undefined once the page is finished.
async function buildState() {
  if (finished) return undefined;
  try {
    // HEAD, because sw.js answers a GET from its cache while the server is down.
    const { headers } = await fetch('index.html', { method: 'HEAD', cache: 'no-store' });
    if (headers.has('Raftarium-Build')) return headers.get('Raftarium-Build');
    const index = await (await fetch('index.html', { cache: 'no-store' })).text();
    finished = new URL(/[0-9a-f]{16}\//.exec(index)[0], location.href).href;
    return undefined;
  } catch {
    return 'stopped';
  }
}

/**
 * Returns true once the page is finished, or false if `report` gives up.
 * @param {(advice: string) => boolean} report shows why it is not finished, and returns whether to keep waiting
 */
export async function waitForBuild(report) {
  for (let state = await buildState(); state; state = await buildState()) {
    if (!report(advice[state])) return false;
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
  return true;
}

/**
 * Shows a dialog until a program is built. Returns an error message if the user has closed the dialog, or else an
 * empty text.
 * @param {string} name
 */
export async function waitForTool(name) {
  const line = status();
  /** @type {HTMLDialogElement} */
  let dialog;
  await waitForBuild((text) => {
    if (line.textContent !== text) line.textContent = text; // screen readers repeat every change
    dialog ??= showDialog(`The ${name} is not ready yet`, [], line);
    return dialog.open;
  });
  const isWanted = dialog?.open ?? true;
  dialog?.close();
  return isWanted ? '' : `The ${name} is not ready yet.`;
}

// The service worker stores only a finished version. It never has this stage's script for workers, so that script goes
// into the browser's own cache.
export async function waitForOfflineCopy() {
  await (await fetch(new URL('worker.js', import.meta.url))).blob();
  await waitForBuild(() => true);
}

/**
 * Returns the address of a file of the finished version. REQUIRES: the page is finished.
 * @param {string} name
 */
export const finishedFile = (name) => finished + name;
