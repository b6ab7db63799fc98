// The loading screen, and the errors that replace the program.

// An error that the user can understand and perhaps fix: a message, and advice.
export class Trouble extends Error {
  /**
   * @param {string} message
   * @param {string} advice
   */
  constructor(message, advice) {
    super(message);
    this.advice = advice;
  }
}

/**
 * Shows the error on the first screen (trouble.js).
 * @param {unknown} error
 * @param {() => void} [again] called before the page is loaded again
 */
export function tellTrouble(error, again) {
  const known = error instanceof Trouble;
  if (!known) console.error(error);
  const what = known ? error.message : 'Raftarium could not start.';
  const advice = known ? error.advice : String(error instanceof Error ? error.message : error);
  dispatchEvent(new CustomEvent('raftarium:trouble', { detail: { what, advice, again } }));
}

// Hides the error, because it no longer applies.
export function takeTroubleBack() {
  dispatchEvent(new CustomEvent('raftarium:trouble'));
}

export class Splash {
  #splash = document.getElementById('splash');
  #bar = document.getElementById('bar');
  #progress = document.getElementById('progress');
  #state = document.getElementById('state');
  #shown = performance.now();

  // Starting WebGL blocks the page, so the first screen goes first. A hidden tab paints nothing, hence the time limit.
  painted() {
    return new Promise((resolve) => {
      requestAnimationFrame(() => setTimeout(resolve, 100));
      setTimeout(resolve, 400);
    });
  }

  // `share`: part of the program's bytes that has arrived, 0..1. Updated at most three times a second, because each
  // update is painted, and the program needs the processor.
  progress(share) {
    if (performance.now() - this.#shown < 333) return;
    this.#shown = performance.now();
    const percent = Math.floor(share * 100);
    this.#bar.style.transform = `scaleX(${share})`;
    this.#progress.setAttribute('aria-valuenow', percent);
    this.#state.textContent = share < 1 ? `Loading the laboratory: ${percent} %` : 'Starting';
  }

  say(state) {
    this.#state.textContent = state;
  }

  done() {
    this.#splash.classList.add('done');
  }
}
