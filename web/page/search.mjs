// Runs the search of "Break this" in a worker (hunter.js). Its program is loaded by the first search.

import { untilBuilt } from './building.mjs';
import { keepLate } from './load.mjs';

let worker;
let binary;
let searches = 0; // counts cancellations too

/**
 * Ends the search that runs, and begins this one unless `request` is empty.
 * @param {string} request
 * @param {(text: string, done: boolean) => void} report
 */
export async function search(request, report) {
  worker?.terminate();
  worker = undefined;
  const number = (searches += 1);
  if (!request) return;
  await untilBuilt('The search');
  if (number !== searches) return;
  const mine = (worker = new Worker(new URL('hunt.js', import.meta.url)));
  const tell = (text, done) => {
    if (mine !== worker) return;
    if (done) search('', report);
    report(text, done);
  };
  const fail = () => tell('The search could not be loaded. It needs a network the first time.', true);
  mine.addEventListener('message', ({ data: [text, done] }) => tell(text, done));
  mine.addEventListener('error', fail);
  try {
    binary = binary ?? await window.raftariumFetch(new URL('hunt.wasm', import.meta.url).href).module;
    mine.postMessage([binary, request]);
    keepLate('hunt');
  } catch {
    fail();
  }
}
