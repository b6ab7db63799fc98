// The keyboard. Shortcuts go by the letter that a key writes, so that they are right on every layout. If a key writes
// no Latin letter or digit, its position counts.

// Names on the left are the browser's (KeyboardEvent.code), those on the right Dear ImGui's.
const byPlace = {
  Tab: 'Tab', ArrowLeft: 'LeftArrow', ArrowRight: 'RightArrow', ArrowUp: 'UpArrow', ArrowDown: 'DownArrow',
  PageUp: 'PageUp', PageDown: 'PageDown', Home: 'Home', End: 'End', Insert: 'Insert', Delete: 'Delete',
  Backspace: 'Backspace', Space: 'Space', Enter: 'Enter', Escape: 'Escape', F1: 'F1', NumpadEnter: 'KeypadEnter',
  ContextMenu: 'Menu', NumpadAdd: 'KeypadAdd', NumpadSubtract: 'KeypadSubtract',
  ShiftLeft: 'LeftShift', ShiftRight: 'RightShift', ControlLeft: 'LeftCtrl', ControlRight: 'RightCtrl',
  AltLeft: 'LeftAlt', AltRight: 'RightAlt', MetaLeft: 'LeftSuper', MetaRight: 'RightSuper',
};
const signs = '.[]-+=?'; // the program takes these as characters, not by position

export class Keys {
  #program;
  #screen;
  #queue;
  #down = new Map(); // code -> the program's code
  #mayLeave = false; // after Escape, Tab leaves the canvas

  constructor({ program, screen, canvas, field, queue }) {
    this.#program = program;
    this.#screen = screen;
    this.#queue = queue;
    addEventListener('keydown', (event) => this.#press(event));
    addEventListener('keyup', (event) => this.#release(event));
    addEventListener('blur', () => this.#forget());
    const both = [canvas, field]; // the focus alternates between them: see typing.mjs
    for (const element of both) {
      element.addEventListener('focus', () => this.#tellFocus(true));
      element.addEventListener('blur', ({ relatedTarget }) => both.includes(relatedTarget) || this.#forget());
    }
  }

  #press(event) {
    // The start button of many presenters' remotes sends F5.
    if (event.key === 'F5' && !event.ctrlKey && this.#program.frame().view?.presenting) event.preventDefault();
    if (belongsToInputMethod(event) || belongsToElement(event) || document.querySelector('dialog[open]')) return;
    const leaves = this.#mayLeave && event.key === 'Tab';
    if (!event.key.startsWith('Shift')) this.#mayLeave = event.key === 'Escape';
    if (leaves) return;
    const code = this.#program.keyCode(nameOf(event));
    const commands = (event.ctrlKey || event.metaKey) && !event.getModifierState('AltGraph');
    const writes = [...event.key].length === 1 && !commands;
    const first = code !== 0 && !this.#down.has(event.code); // the program repeats keys itself
    if (first) this.#down.set(event.code, code);
    this.#tell(event, code, () => {
      if (first) this.#program.key(code, true);
      if (writes) this.#program.character(event.key.codePointAt(0));
    });
    if (writes || isOurs(event)) event.preventDefault();
    this.#screen.answer();
  }

  #release(event) {
    const code = this.#down.get(event.code);
    this.#down.delete(event.code);
    this.#tell(event, code, () => code && this.#program.key(code, false));
    // While Command is down, macOS does not report the release of other keys.
    if (event.key === 'Meta') this.#releaseAll();
  }

  #releaseAll() {
    for (const code of this.#down.values()) this.#queue.push('key', code, () => this.#program.key(code, false));
    this.#down.clear();
  }

  #forget() {
    this.#releaseAll();
    this.#tellFocus(false);
  }

  #tellFocus(focused) {
    this.#queue.push('key', 'focus', () => this.#program.focus(focused));
    this.#screen.wake();
  }

  #tell({ shiftKey, ctrlKey, altKey, metaKey }, code, send) {
    this.#queue.push('key', code, () => {
      this.#program.modifiers(shiftKey, ctrlKey, altKey, metaKey);
      send();
    });
    this.#screen.wake();
  }
}

// The key that begins a composition comes before it, and in Safari the Enter that ends it comes after it. Only their
// keyCode shows that the input method has taken them.
function belongsToInputMethod({ isComposing, keyCode }) {
  return isComposing || keyCode === 229;
}

// Elements beside the canvas (beside.mjs) keep the keys that they need. The other keys work there as on the canvas.
function belongsToElement({ target, key }) {
  if (!target.closest?.('#beside')) return Boolean(target.closest?.('button'));
  return target.matches('input') ? !/^(Escape|ArrowUp|ArrowDown)$/.test(key) : ['Tab', 'Enter', ' '].includes(key);
}

// Returns Dear ImGui's name for the key, or an empty text if it has none.
function nameOf({ key, code }) {
  if (/^[a-z0-9]$/i.test(key) && !code.startsWith('Numpad')) return key.toUpperCase();
  const place = /^(?:Key([A-Z])|Digit([0-9])|Numpad([0-9]))$/.exec(code);
  if (place?.[3]) return `Keypad${place[3]}`;
  const aboveNought = place?.[2] === '0' && key === '='; // Shift + 0 on many keyboards
  if (place && (aboveNought || !signs.includes(key))) return place[1] ?? place[2];
  return byPlace[code] ?? '';
}

// Shortcuts that the browser must not handle as well.
function isOurs(event) {
  if (event.altKey) return false;
  if (event.ctrlKey || event.metaKey) return /^[kz]$/i.test(event.key);
  return event.code in byPlace;
}
