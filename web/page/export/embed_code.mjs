// The code that embeds a moment or a replay in a web page.

import { button, element, showDialog, status } from '../dialog.mjs';
import { copy } from '../share.mjs';

/** @param {string} address the link that was shared */
export function embedCode(address) {
  const url = new URL(address);
  const query = new URLSearchParams({ embed: '1' });
  for (const name of ['scenario', 'v', 't', 'event', 'replay', 'from', 'stage', 'theme']) {
    if (url.searchParams.has(name)) query.set(name, url.searchParams.get(name));
  }
  const title = (query.get('replay') || 'A Raft cluster').replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  url.search = query.toString();
  return `<iframe src="${url.href.replaceAll('&', '&amp;')}"\n` +
    `  title="${title}" width="100%" height="480" loading="lazy" style="border: 0"></iframe>`;
}

export function showEmbedCode(address) {
  const field = element('textarea', { readOnly: true, rows: 5, value: embedCode(address), ariaLabel: 'Embed code' });
  const told = status();
  const copyCode = async () => {
    field.select();
    const copied = await copy(field.value);
    told.textContent = copied ? 'Code copied.' : 'The code is selected. Copy it with the keyboard.';
  };
  const isLocal = /^(localhost|127\.[\d.]+|\[::1])$/.test(location.hostname);
  showDialog('Embed this run', [button('Copy code', copyCode)],
    element('p', {}, 'Paste this code into your page. Readers can play the cluster and inject faults.',
      isLocal ? ' The code works only on this computer until you host Raftarium on a server.' : ''), field, told);
  field.select();
}
