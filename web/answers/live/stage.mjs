// The figure of a player. Its frame exists only near the window, which saves memory and WebGL contexts, so a long page
// stays light. The section has the class "live" unless the figure has failed to start.

import { make } from './elements.mjs';

const figurePage = new URL('../figure.html', import.meta.url); // from the bundle, in the version's folder
const settleMs = 200; // a figure that only scrolls past is not loaded
const patienceMs = 5000; // for a frame that stays empty

/**
 * @typedef {'running' | 'stopped' | 'detour'} Phase
 * @typedef {{ scenario: string, answer_step: string }} Scene as viz/figure/figure_step.h reads it
 */

export class Stage {
  element = make('div', { className: 'stage' });
  #section;
  #report;
  /** @type {Scene} */
  #scene;
  /** @type {HTMLIFrameElement | undefined} */
  #frame;
  #request = 0; // number of the last scene that the frame was given
  #confirmed = 0;
  #loadTimer = 0;

  /**
   * @param {HTMLElement} figure
   * @param {(phase: Phase | 'unloaded', caption?: string) => void} report
   */
  constructor(figure, report) {
    this.#section = figure.closest('section');
    this.#report = report;
    this.#section.classList.add('live');
    new IntersectionObserver((entries) => this.#seen(entries[entries.length - 1].isIntersecting),
      { rootMargin: '200px' }).observe(figure);
    addEventListener('message', ({ source, data }) => {
      if (this.#frame && source === this.#frame.contentWindow) this.#hear(data);
    });
  }

  /** @param {Scene} scene */
  show(scene) {
    this.#scene = scene;
    this.#frame?.contentWindow.postMessage({ raftarium: 'load', id: ++this.#request, ...scene }, '*');
  }

  /** @param {boolean} isNear */
  #seen(isNear) {
    clearTimeout(this.#loadTimer);
    if (isNear) {
      this.#loadTimer = window.setTimeout(() => this.#load(), settleMs);
    } else if (this.#frame) {
      this.#frame.remove();
      this.#frame = undefined;
      this.#report('unloaded');
    }
  }

  #load() {
    if (this.#frame) return;
    const { textContent: title } = this.#section.querySelector('h2');
    const frame = make('iframe', { src: figurePage + this.#scene.scenario, title });
    this.#frame = frame;
    this.element.append(frame);
    this.#watch(frame);
  }

  // Offline, the frame gets the browser's error page, which has another origin. Firefox fires no event for that, and
  // WebKit leaves the frame empty. If it was only slow, #hear() brings the figure back.
  /** @param {HTMLIFrameElement} frame */
  #watch(frame, waitedMs = 0) {
    if (frame !== this.#frame || frame.className === 'ready') return;
    const content = frame.contentDocument;
    const isEmpty = content?.readyState === 'complete' && !content.querySelector('raft-lab');
    if (!content || (isEmpty && waitedMs >= patienceMs)) this.#section.classList.remove('live');
    if (this.#section.classList.contains('live')) setTimeout(() => this.#watch(frame, waitedMs + settleMs), settleMs);
  }

  // The pictures return if the figure cannot start, for example without WebGL 2.
  /** @param {{ raftarium?: string, id?: number, playing?: boolean, touched?: boolean, what?: string }} event */
  #hear({ raftarium: name, id, playing, touched, what }) {
    if (name === 'listening') this.show(this.#scene);
    if (id !== undefined) this.#section.classList.toggle('live', name === 'done');
    if (name === 'done') this.#confirmed = id;
    if (this.#confirmed !== this.#request || playing === undefined) return;
    this.#frame.className = 'ready';
    this.#report(touched ? 'detour' : playing ? 'running' : 'stopped', what);
  }
}
