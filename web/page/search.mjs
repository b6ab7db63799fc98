// Runs the search of "Break this" in a worker.

import { laboratoryBinary, newWorker } from './load.mjs';

let worker;

/**
 * Ends the search that runs, and begins this one unless `request` is empty.
 * @param {string} request
 * @param {(text: string, done: boolean) => void} report
 */
export function search(request, report) {
  worker?.terminate();
  worker = undefined;
  if (!request) return;
  const mine = (worker = newWorker());
  const tell = (text, done) => {
    if (mine !== worker) return;
    if (done) search('', report);
    report(text, done);
  };
  mine.addEventListener('message', ({ data: [text, done] }) => tell(text, done));
  mine.addEventListener('error', () => tell('The search could not be loaded. Check your network.', true));
  mine.postMessage([laboratoryBinary, 'search', request]);
}
