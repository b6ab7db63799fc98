// The log editor in the page (web/programs/editor.cpp).

import { give } from './instance.mjs';

let lastTable = ''; // the link of the table that was edited last in this visit

/**
 * Returns the module to show, and a function that pastes into it.
 * @param {string | Uint8Array} table its text or its link
 * @param {import('./aside.mjs').ViewHost} host
 */
export async function openEditor(table, { start, tell, wake }) {
  const paste = (text) => {
    give(module, text);
    module._paste_table();
    wake();
  };
  const module = await start({
    edited: (link) => (lastTable = link),
    // Pages loaded over http from another machine have no navigator.clipboard.
    requestPaste: () => (navigator.clipboard?.readText?.() ?? Promise.reject())
      .then(paste, () => tell('The browser did not allow reading the clipboard. Paste with the keyboard instead.')),
  });
  give(module, lastTable);
  module._set_earlier_table();
  give(module, table);
  module._open_table();
  return { module, end() {}, paste };
}
