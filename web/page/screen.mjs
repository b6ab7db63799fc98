// The canvas: keeps its size in device pixels, and draws only when a picture is due.

import { pixelRatio } from './pixels.mjs';

const usualGapS = 1 / 60;
const mostAnswers = 6; // a tap takes four: the finger arrives, presses, releases, leaves
const graphicsPatienceMs = 5000;

// Requests the context early, because the graphics card takes about as long to answer as the program to arrive. The
// program gets this context when it asks for one (surface.cpp). The size is set first, since changing it later
// would mean waiting again.
export function askForGraphics(canvas) {
  canvas.width = Math.round(canvas.clientWidth * devicePixelRatio);
  canvas.height = Math.round(canvas.clientHeight * devicePixelRatio);
  canvas.getContext('webgl2', { alpha: false, depth: false, antialias: false });
}

export class Screen {
  #canvas;
  #program;
  #sources = []; // called before each picture with the seconds since the last; true asks for another
  #size = ''; // of the canvas, as the program knows it
  #requested = 0;
  #last = 0; // time of the last picture, or 0 after a pause
  #lost = 0; // timer that waits for a lost context; 0 if none is lost
  #graphicsGone;

  // `graphicsGone(true)` is called if the browser does not restore a lost context in time, `graphicsGone(false)` once
  // it does.
  constructor(canvas, program, graphicsGone) {
    this.#canvas = canvas;
    this.#program = program;
    this.#graphicsGone = graphicsGone;
    program.noticed = () => this.wake();
  }

  // Adds a function that feeds the program before each picture.
  addSource(source) {
    this.#sources.push(source);
  }

  // Draws one picture at once. No other one follows before start().
  drawFirst() {
    this.#fit(this.#canvas.clientWidth, this.#canvas.clientHeight);
    this.#program.draw(usualGapS);
  }

  start() {
    const observer = new ResizeObserver((entries) => this.#resized(entries.at(-1)));
    this.#observe(observer);
    this.#canvas.addEventListener('webglcontextlost', (event) => {
      event.preventDefault(); // allows the browser to restore it
      this.#waitForGraphics();
    });
    this.#canvas.addEventListener('webglcontextrestored', () => {
      clearTimeout(this.#lost);
      this.#lost = 0;
      this.#graphicsGone(false);
      this.#program.renewGraphics();
      this.wake();
    });
    // No pictures are drawn while the page is hidden, and the program must not count that time.
    document.addEventListener('visibilitychange', () => (this.#last = 0));
    // WebKit has emptied the canvas of a page that Back returns to.
    addEventListener('pageshow', ({ persisted }) => persisted && this.wake());
    this.#request();
  }

  // Draws after input, until the program has settled.
  wake() {
    this.#program.wake();
    this.#request();
  }

  // Draws within the input event itself, because Safari allows access to the clipboard and to files only there, not
  // in an animation frame.
  answer() {
    for (let pictures = 0; pictures < mostAnswers && this.#draw(performance.now()); pictures += 1);
  }

  // Phones take the context from hidden pages, so only time while the page is visible counts.
  #waitForGraphics() {
    clearTimeout(this.#lost);
    this.#lost = setTimeout(() => {
      if (document.hidden) this.#waitForGraphics();
      else this.#graphicsGone(true);
    }, graphicsPatienceMs);
  }

  #request() {
    if (this.#requested) return;
    this.#requested = requestAnimationFrame((now) => {
      this.#requested = 0;
      this.#draw(now);
    });
  }

  // Returns true if the input needs another picture.
  #draw(now) {
    if (this.#lost) return false;
    const gapS = this.#last ? Math.max(0.001, (now - this.#last) / 1000) : usualGapS;
    let more = false;
    for (const source of this.#sources) more = source(gapS) || more;
    const due = this.#program.draw(gapS);
    this.#last = due || more ? now : 0;
    if (due || more) this.#request();
    return more;
  }

  #observe(observer) {
    try {
      observer.observe(this.#canvas, { box: 'device-pixel-content-box' });
    } catch {
      observer.observe(this.#canvas); // Safari lacks that box
    }
    // Without the exact box, the observer does not see a change of zoom.
    const watch = () => {
      matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', () => {
        this.#resizedTo(this.#canvas.clientWidth, this.#canvas.clientHeight);
        watch();
      }, { once: true });
    };
    watch();
  }

  #resized(entry) {
    const { width, height } = entry.contentRect;
    const { inlineSize, blockSize } = entry.devicePixelContentBoxSize?.[0] ?? {};
    // Browsers that emulate another screen report the box of the real one.
    const real = Math.abs(inlineSize - width * devicePixelRatio) < 2;
    this.#resizedTo(width, height, real ? inlineSize : undefined, real ? blockSize : undefined);
  }

  #resizedTo(width, height, pixelWidth, pixelHeight) {
    if (!this.#fit(width, height, pixelWidth, pixelHeight)) return;
    // Draw at once, because resizing a canvas clears it.
    this.#program.wake();
    this.#draw(performance.now());
  }

  // Returns true if the size changed.
  #fit(width, height, pixelWidth, pixelHeight) {
    if (width < 1 || height < 1) return false;
    const canvas = this.#canvas;
    pixelWidth ??= Math.round(width * pixelRatio(canvas));
    pixelHeight ??= Math.round(height * pixelRatio(canvas));
    const size = [width, height, pixelWidth, pixelHeight].join();
    if (this.#size === size) return false;
    this.#size = size;
    if (canvas.width !== pixelWidth) canvas.width = pixelWidth;
    if (canvas.height !== pixelHeight) canvas.height = pixelHeight;
    this.#program.resize(width, height, pixelWidth, pixelHeight);
    return true;
  }
}
