// `./raftarium web` serves the page before the programs that are loaded on demand are built (serve_first.mjs).

import { isPartial } from './build.mjs';

const pollMs = 1000;

let isComplete = !isPartial;

/**
 * Waits until all programs can be loaded, and meanwhile tells the user why. Call it before any import(), because
 * browsers do not repeat an import that has failed.
 * @param {string} what the feature that waits, as the subject of a sentence
 */
export async function untilBuilt(what) {
  if (isComplete) return;
  const notice = document.getElementById('building');
  const waiting = `${what} is still being built, and starts by itself in a minute or two.`;
  let status;
  while ((status = await statusOfBuild()) === 202) {
    if (notice.textContent === '') notice.textContent = waiting;
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
  isComplete = status === 204;
  notice.textContent = status === 500 ? `${what} could not be built. The terminal shows why.` : '';
}

// 202: building; 204: done; 500: failed; undefined: the server is gone, which the caller's own request reports next.
function statusOfBuild() {
  return fetch(new URL('built', import.meta.url), { cache: 'no-store' }).then(({ status }) => status, () => undefined);
}
