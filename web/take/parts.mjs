// Elements and styles of the dialogs that are loaded on demand.

const rules = [
  '.take { width: min(720px, calc(100vw - 32px)) }',
  '.take .fields { display: grid; grid-template-columns: repeat(auto-fill, minmax(140px, 1fr)); gap: 8px 12px }',
  '.take label { color: var(--muted) }',
  '.take :is(select, input, textarea) { display: block; box-sizing: border-box; width: 100%; min-height: 44px; ' +
    'margin-top: 2px; padding: 0 10px; border: 1px solid var(--line); border-radius: 6px; ' +
    'background: var(--ground); color: var(--text); font: inherit; font-size: 16px }',
  '.take textarea { padding: 10px; font-family: monospace; word-break: break-all }',
  '.take canvas { position: static; display: block; width: auto; max-width: 100%; height: auto; max-height: 38vh; ' +
    'margin: 12px auto; border: 1px solid var(--line) }',
  '.take [role=status] { min-height: 1.5em; margin: 8px 0 0 }',
  '.take [hidden] { display: none }',
  '#offer { position: fixed; top: 56px; right: 12px; white-space: nowrap }',
];
let styled = false;

// Children that are strings stay text.
export function element(tag, properties = {}, ...children) {
  // The page's policy forbids new style sheets.
  const [sheet] = document.styleSheets;
  for (const rule of styled ? [] : rules) sheet.insertRule(rule, sheet.cssRules.length);
  styled = true;
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

export const button = (label, onclick, className = '') =>
  element('button', { type: 'button', onclick, className }, label);

export function status() {
  const line = element('p');
  line.setAttribute('role', 'status');
  return line;
}

// Shows a dialog, which is removed when it closes.
export function showDialog(title, buttons, ...content) {
  const dialog = element('dialog', { className: 'take' }, element('h2', {}, title), ...content,
    element('div', { className: 'buttons' }, ...buttons, button('Close', () => dialog.close(), 'second')));
  dialog.setAttribute('aria-label', title);
  dialog.addEventListener('close', () => dialog.remove());
  dialog.addEventListener('paste', (event) => event.stopPropagation()); // the page would open it
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}
