// The log reader takes the laboratory's place on the canvas for a while. It is a program of its own, so the laboratory
// stays unchanged behind it, and leaving frees its memory.

export class Aside {
  #parts;
  #isShown = false;

  /**
   * @param {object} parts
   * @param {import('./program.mjs').Program} parts.shown draws on the canvas
   * @param {object} parts.laboratory em++'s module
   * @param {import('./screen.mjs').Screen} parts.screen
   * @param {import('./preferences.mjs').Preferences} parts.preferences
   * @param {import('./link.mjs').Link} parts.link
   * @param {object} parts.calls functions for the program: `reproduce`, and some that the laboratory has too
   */
  constructor(parts) {
    this.#parts = parts;
    this.calls = { ...parts.calls, left: () => (this.leave(), parts.link.leftAside()) };
    this.onleave = () => {};
  }

  /** @param {any} module em++'s */
  show(module) {
    const { shown, screen, link, preferences: { dark, reducedMotion, mac } } = this.#parts;
    if (!this.#isShown) {
      // The laboratory will not see the release of pressed keys, so take its focus away.
      shown.focus(false);
      shown.draw(0);
    }
    this.#isShown = true;
    link.showsAside();
    shown.become(module);
    module._show_view(dark, reducedMotion, mac);
    screen.wake();
  }

  // Returns to the laboratory, and gives up what is being loaded.
  leave() {
    this.onleave();
    if (!this.#isShown) return;
    this.#isShown = false;
    const { shown, screen, laboratory, preferences } = this.#parts;
    shown.become(laboratory);
    shown.prefer(preferences.dark, preferences.reducedMotion);
    shown.renewGraphics();
    screen.wake();
  }
}
