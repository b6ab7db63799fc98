// Everything that takes a moment out of the laboratory, loaded on demand (page/share.mjs). assemble.mjs puts it after
// em++'s script for web/take.cpp.

import { showFilm } from './film.mjs';
import { offerLines } from './lines.mjs';

let opening = false; // a slow network tempts users to ask twice

export default {
  lines: offerLines,
  async film(name, session, moment, page) {
    if (opening || document.querySelector('dialog.take')) return;
    opening = true;
    await showFilm(name, session, moment, page).finally(() => (opening = false));
    // For offline use, as keepLate() in page/load.mjs does.
    const keep = async () => (await navigator.serviceWorker.ready).active.postMessage('take');
    keep().catch(() => {});
  },
};
