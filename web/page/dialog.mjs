// Makes dialogs and their elements.

// Children that are strings stay text. The property `css` is the element's style.
export function element(tag, properties = {}, ...children) {
  const { css = '', ...others } = properties;
  const made = Object.assign(document.createElement(tag), others);
  made.style.cssText = css;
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

// Closes those of showDialog().
export function closeDialogs() {
  for (const dialog of document.querySelectorAll('dialog')) if (dialog.matches('.take')) dialog.close();
}
