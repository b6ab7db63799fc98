// After a link to a moment was copied: offers the code that embeds this moment in a web page.

import { button, element, showDialog, status } from '../dialog.mjs';

const offeredMs = 10_000;

/** @param {string} address the link that was shared */
export function embedCode(address) {
  const url = new URL(address);
  const query = new URLSearchParams({ embed: '1' });
  for (const name of ['scenario', 'v', 't', 'theme']) {
    if (url.searchParams.has(name)) query.set(name, url.searchParams.get(name));
  }
  url.search = query.toString();
  return `<iframe src="${url.href.replaceAll('&', '&amp;')}"\n` +
    '  title="A Raft cluster" width="100%" height="480" loading="lazy" style="border: 0"></iframe>';
}

function showEmbedCode(address) {
  const field = element('textarea', { readOnly: true, rows: 5, value: embedCode(address), ariaLabel: 'Embed code' });
  const told = status();
  const copy = async () => {
    field.select();
    const copied = await navigator.clipboard?.writeText(field.value).then(() => true, () => false);
    told.textContent = copied ? 'Code copied.' : 'The code is selected. Copy it with the keyboard.';
  };
  const isLocal = /^(localhost|127\.[\d.]+|\[::1])$/.test(location.hostname);
  showDialog('Embed this moment', [button('Copy code', copy)],
    element('p', {}, 'Paste this code into your page. Readers can play the cluster and inject faults.',
      isLocal ? ' The code works only on this computer until you host Raftarium on a server.' : ''), field, told);
  field.select();
}

// The offer takes no focus and goes away by itself, because most users want only the link.
export function offerEmbedCode(address) {
  if (document.documentElement.hasAttribute('data-whole')) return; // a single file has no figure
  document.getElementById('offer')?.remove();
  const offer = button('Embed …', () => (offer.remove(), showEmbedCode(address)));
  offer.id = 'offer';
  // A dialog that is open would make it unreachable.
  const buttons = document.querySelector('#share[open] .buttons');
  if (buttons) {
    offer.style.position = 'static';
    buttons.append(offer);
    buttons.parentElement.addEventListener('close', () => offer.remove(), { once: true });
    return;
  }
  document.body.append(offer);
  setTimeout(() => offer.matches(':hover, :focus') || offer.remove(), offeredMs);
  document.getElementById('stage').addEventListener('pointerdown', () => offer.remove(), { once: true });
}
