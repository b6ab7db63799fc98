// The canvas of a figure and the program that draws on it (web/programs/figure.cpp). It draws only while it is in sight
// and something moves.

import { pixelRatio } from '../page/pixels.mjs';
import { Pointers } from '../page/pointers.mjs';
import { InputQueue } from '../page/queue.mjs';
import { demand, give, startProgram } from '../page/instance.mjs';

/**
 * Where a figure gets its program and its scenarios. Figures of one page share it.
 * @typedef {object} Source
 * @property {() => Promise<(settings: object) => Promise<any>>} script em++'s function
 * @property {() => Promise<WebAssembly.Module>} binary
 * @property {(name: string, former?: number) => Promise<string>} scenario a built-in one, at a formerVersion()
 * @property {string} [laboratory] the address of the page
 */

const usualGapS = 1 / 60;
const longestGapS = 0.25;
const moveAgainMs = 2000; // figures that take the last context from each other must not keep the processor busy

export class Stage {
  #holder;
  #source;
  #tell;
  #canvas;
  #module; // undefined while the program starts
  #turn = Promise.resolve(); // calls take turns
  #opened; // what open() got last
  #colours = [true, -1, -1];
  #queue = new InputQueue();
  #size = '';
  #visible = false;
  #lost = false;
  #movedAt = -Infinity;
  #requested = 0;
  #last = 0; // time of the last picture, or 0 after a pause
  state; // Figure::state_json(); undefined before open()
  pictures = 0;

  /**
   * @param {HTMLElement} holder gets the canvas
   * @param {Source} source
   * @param {{ changed: () => void, failed: (error: Error) => void }} tell
   */
  constructor(holder, source, tell) {
    this.#holder = holder;
    this.#source = source;
    this.#tell = tell;
    // The wheel scrolls the article.
    holder.addEventListener('wheel', (event) => event.stopPropagation(), { capture: true, passive: true });
    new ResizeObserver(() => this.#draw(performance.now())).observe(holder);
  }

  set visible(visible) {
    this.#visible = visible;
    this.#last = 0;
    this.wake();
  }

  // Calls `use` with em++'s module after all earlier calls.
  call(use) {
    const done = this.#turn.then(async () => {
      if (!this.#module) await this.#start();
      this.#use(use);
      this.#tell.changed();
      this.wake();
    });
    this.#turn = done.catch(() => {});
    return done;
  }

  /** @param {{ name: string, text: string, query: string, speed: number }} given */
  open(given) {
    return this.call((module) => {
      open(module, given);
      this.#opened = given;
    });
  }

  // Numbers are 0xRRGGBB, or -1 for the theme's own.
  setColours(dark, ground, accent) {
    this.#colours = [dark, ground, accent];
    return this.#module ? this.call((module) => module._figure_colours(...this.#colours)) : Promise.resolve();
  }

  // Calls a function that returns a text, at once. REQUIRES: open() has succeeded.
  read(name) {
    return this.#module.UTF8ToString(this.#module[name]());
  }

  // For tests and automation.
  async inspect() {
    let seen;
    await this.call(() => {
      seen = { frame: JSON.parse(this.read('_frame_json')), regions: JSON.parse(this.read('_regions_json')) };
    });
    return seen;
  }

  wake() {
    if (this.#requested || !this.#visible || !this.#opened) return;
    this.#requested = requestAnimationFrame((now) => {
      this.#requested = 0;
      this.#draw(now);
    });
  }

  #use(use) {
    use(this.#module);
    if (this.#opened) this.state = JSON.parse(this.read('_figure_state'));
  }

  async #start() {
    const [create, binary] = await Promise.all([this.#source.script(), this.#source.binary()]);
    const page = { cursor: (shape) => (this.#canvas.style.cursor = shape === 7 ? 'pointer' : '') };
    const module = await startProgram(create, binary, { page });
    this.#newCanvas(module);
    if (!module._start()) throw new Error('This figure needs a browser with WebGL 2.');
    module._prefer(true, matchMedia('(prefers-reduced-motion: reduce)').matches);
    module._figure_colours(...this.#colours);
    this.#module = module;
  }

  #newCanvas(module) {
    const canvas = document.createElement('canvas');
    canvas.addEventListener('webglcontextlost', () => {
      if (canvas !== this.#canvas) return;
      this.#lost = true;
      this.wake();
    });
    const program = {
      pointerMove: (...place) => this.#module._pointer_move(...place),
      pointerButton: (...button) => this.#module._pointer_button(...button),
      fingerDrags: () => true, // unless the browser scrolls the article, see touch-action
    };
    const wake = () => {
      this.#module?._wake();
      this.wake();
    };
    const screen = { addSource() {}, wake, answer() {} };
    new Pointers({ program, screen, canvas, queue: this.#queue, tapped() {} });
    this.#canvas = module.specialHTMLTargets['#stage'] = canvas;
    this.#size = '';
    this.#lost = false;
  }

  // Browsers keep about 16 contexts, and take the oldest away for a new one. Returns false if it must wait.
  #moveOn(now) {
    if (now - this.#movedAt < moveAgainMs) return false;
    this.#movedAt = now;
    this.#newCanvas(this.#module);
    this.#lost = !this.#module._figure_move();
    return !this.#lost;
  }

  #draw(now) {
    const { clientWidth: width, clientHeight: height } = this.#holder;
    if (!this.#module || !this.#opened || !this.#visible || width < 1 || height < 1) return;
    let due = true;
    try {
      this.#use((module) => {
        if (this.#lost && !this.#moveOn(now)) return;
        this.#fit(width, height);
        const waits = this.#queue.feed();
        const gapS = this.#last ? Math.min(Math.max(0.001, (now - this.#last) / 1000), longestGapS) : usualGapS;
        due = module._draw(gapS) || waits;
        this.pictures += 1;
      });
    } catch (error) {
      this.#tell.failed(error);
      return;
    }
    this.#last = due ? now : 0;
    if (due) this.wake();
    this.#tell.changed();
  }

  #fit(width, height) {
    const ratio = pixelRatio(this.#holder);
    const size = [width, height, Math.round(width * ratio), Math.round(height * ratio)];
    if (this.#size === size.join()) return;
    this.#size = size.join();
    [, , this.#canvas.width, this.#canvas.height] = size;
    this.#module._resize(...size);
    // Only now, because a canvas is black until its first picture.
    if (!this.#canvas.parentNode) this.#holder.replaceChildren(this.#canvas);
  }
}

function open(module, { name, text, query, speed }) {
  give(module, `${name}\n${query}\n${text}`);
  demand(module, module._figure_open());
  module._figure_speed(speed);
}
