// Everything that takes a moment out of the laboratory, loaded on demand (page/share.mjs). assemble.mjs puts it after
// em++'s script for web/take.cpp, and exports `take`.

import { showFilm } from './film.mjs';
import { offerLines } from './lines.mjs';

export const take = {
  lines: offerLines,
  async film(name, session, moment, page) {
    await showFilm(name, session, moment, page);
    // For offline use, as keepLate() in page/load.mjs does.
    const keep = async () => (await navigator.serviceWorker.ready).active.postMessage('take');
    keep().catch(() => {});
  },
};
