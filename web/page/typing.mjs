// Phone keyboards, and letters composed of several keys: accents and other scripts. Browsers support both only in an
// input field, so the page has an invisible one and passes its text to the program. Also handles the clipboard for
// the program's text fields.

export class Typing {
  #program;
  #screen;
  #queue;
  #canvas;
  #field;
  #byFinger = matchMedia('(hover: none)').matches; // the last press was by touch
  #unfinished = []; // letters in the program that may still change

  constructor({ program, screen, canvas, field, queue }) {
    this.#program = program;
    this.#screen = screen;
    this.#queue = queue;
    this.#canvas = canvas;
    this.#field = field;
    canvas.addEventListener('pointerdown', ({ pointerType }) => (this.#byFinger = pointerType === 'touch'));
    screen.addSource(() => this.#follow());
    // Browsers send an emulated mouse press after a tap, which would give the focus back to the canvas.
    canvas.addEventListener('mousedown', (event) => {
      if (document.activeElement === field) event.preventDefault();
    });
    field.addEventListener('beforeinput', (event) => this.#written(event));
    // An input method shows its candidates at the field. Phones show them above the keyboard, and would scroll.
    field.addEventListener('compositionstart', () => this.#byFinger || this.#moveTo(program.caret()));
    field.addEventListener('compositionupdate', ({ data }) => this.#compose([...data]));
    field.addEventListener('compositionend', ({ data }) => {
      this.#compose([...data]);
      this.#unfinished = [];
      field.value = '';
    });
    field.addEventListener('paste', (event) => event.preventDefault()); // paste() has it
    field.addEventListener('keydown', (event) => this.#entered(event));
    for (const name of ['copy', 'cut']) addEventListener(name, (event) => this.#copied(event));
  }

  // Pastes into the program's text field, if it has the focus. The page's own fields paste by themselves.
  paste(text) {
    if (document.activeElement.matches('input:not(#typed), textarea') || !this.#program.writes()) return;
    this.#push('pasted', () => {
      this.#program.modifiers(false, false, false, false); // with Control they would be shortcuts
      for (const letter of text) this.#program.character(letter.codePointAt(0));
    });
  }

  // Moves the focus to the invisible field while a text field of the program is active. Not for touch, because a
  // keyboard on the screen would cover the picture; tapped() shows it on request.
  #follow() {
    const [from, to] = this.#program.writes() ? [this.#canvas, this.#field] : [this.#field, this.#canvas];
    if (!this.#byFinger && document.activeElement === from) to.focus({ preventScroll: true });
  }

  // The program has handled the key already, so its text is ready.
  #copied(event) {
    const text = this.#program.copied();
    if (!text) return;
    event.clipboardData.setData('text/plain', text);
    event.preventDefault();
  }

  // Shows the phone's keyboard after a tap on a text field, or on the button that opens the search. Browsers allow
  // that only within the tap's event. iOS may pan to the focused field, so it goes where the finger is.
  tapped({ x, y }) {
    const [left, top, width, height] = this.#program.regions().ask_raft ?? [];
    const asks = x >= left && x < left + width && y >= top && y < top + height && !this.#program.frame().view.popup;
    if (!asks && !this.#program.fingerWrites(x, y)) return this.#field.blur();
    this.#moveTo({ x, y: asks ? 0 : y });
    this.#field.focus({ preventScroll: true });
  }

  #written(event) {
    if (event.inputType.includes('Composition')) return; // compose() has it
    event.preventDefault();
    this.#write([...event.data ?? '']);
    if (event.inputType.startsWith('delete')) this.#press('Backspace');
  }

  #moveTo({ x, y }) {
    const { left, top } = this.#canvas.getBoundingClientRect();
    Object.assign(this.#field.style, { position: 'fixed', left: `${left + x}px`, top: `${top + y}px`, height: '20px' });
  }

  // Shows letters while they are being composed, and rewrites the part that has changed.
  #compose(letters) {
    const before = this.#unfinished;
    let same = 0;
    while (same < letters.length && letters[same] === before[same]) same += 1;
    before.slice(same).forEach(() => this.#press('Backspace'));
    this.#write(letters.slice(same));
    this.#unfinished = letters;
  }

  #write(letters) {
    for (const letter of letters) this.#push(letter, () => this.#program.character(letter.codePointAt(0)));
  }

  // On-screen keyboards often send no key code. Keys with a code are handled in keys.mjs.
  #entered(event) {
    if (event.code !== '' || event.key !== 'Enter') return;
    event.preventDefault();
    this.#press('Enter');
    this.#canvas.focus({ preventScroll: true });
  }

  #press(name) {
    const code = this.#program.keyCode(name);
    this.#push(code, () => this.#program.key(code, true));
    this.#push(code, () => this.#program.key(code, false));
  }

  #push(what, send) {
    this.#queue.push('key', what, send);
    this.#screen.wake();
  }
}
