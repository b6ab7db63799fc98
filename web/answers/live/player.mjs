// The player of an answer, like the laboratory's (viz/app/activities/answer_activity.cpp). Where its buttons and its
// control lead is looked up in the run's tables (course.mjs).

import { make, setText } from './elements.mjs';
import { progress } from './progress.mjs';
import { Stage } from './stage.mjs';

/**
 * @typedef {import('../course.mjs').Stop} Stop
 * @typedef {import('./stage.mjs').Phase} Phase
 */

export class Player {
  /** @type {import('../course.mjs').Run} */
  run;
  element = make('div', { className: 'player', onkeydown: (event) => this.#press(event) });
  /** @type {() => void} called whenever the player has moved */
  onmove = () => {};
  #section;
  #stage;
  #ownCaption = '';
  /** @type {Stop} */
  #stop;
  /** @type {Phase} */
  #phase = 'stopped';
  /** @type {HTMLAnchorElement} */
  #laboratory;
  #query;
  #sentence = make('span', {});
  #cue = make('small', {});
  #caption = make('p', {}, this.#sentence, this.#cue);
  #control = make('input', { oninput: () => this.choose(this.#position) });
  #value = make('b', { ariaHidden: 'true' });
  #back = make('button', { onclick: () => this.#go(this.#backStop) }, 'Back');
  #next = make('button', { className: 'next', onclick: () => this.#forward() });
  #replay = make('button', { onclick: () => this.#go(this.variant.replay, 'running') }, 'Replay');
  #count = make('span', {});

  /** @param {HTMLElement} figure */
  constructor(figure) {
    this.#section = figure.closest('section');
    this.#laboratory = this.#section.querySelector('.laboratory');
    this.#query = this.#laboratory.search;
    this.#stage = new Stage(figure, (phase, caption) => this.#hear(phase, caption));
    this.run = JSON.parse(figure.querySelector('script').textContent);
    const { control, has_slider: hasSlider, has_choice: hasChoice, start, variants } = this.run;
    Object.assign(this.#control, hasSlider ? { type: 'range', max: variants.length - 1 } : { type: 'checkbox' });
    this.#control.setAttribute('role', hasSlider ? 'slider' : 'switch');
    this.#caption.setAttribute('aria-live', 'polite');
    this.#stage.element.style.setProperty('--height', `${Math.max(...variants.map(({ height }) => height))}px`);
    this.element.append(
      control && !hasChoice ? make('label', {}, make('span', {}, control), this.#control, this.#value) : '',
      this.#stage.element, this.#caption,
      make('p', { className: 'buttons' }, this.#back, this.#next, this.#replay, this.#count));
    figure.prepend(this.element,
      make('p', { className: 'failure' }, 'The live figure could not be loaded. Open it in the laboratory instead.'));
    const [variant, step] = history.state?.[this.#section.id] ?? [];
    this.#stop = variants[variant]?.steps[step] ? [variant, step] : start;
    this.#show();
    this.#send();
  }

  get variant() {
    return this.run.variants[this.#stop[0]];
  }

  // The kind of the move that comes next. It is undefined while a step plays, and during a detour.
  get awaits() {
    return this.#phase === 'stopped' ? this.#step.next.kind : undefined;
  }

  get #step() {
    return this.variant.steps[this.#stop[1]] ?? this.variant.opening;
  }

  get #backStop() {
    return this.#phase === 'detour' ? this.#stop : this.#step.back;
  }

  // The variant that the switch or slider points at.
  get #position() {
    return Number(this.run.has_slider ? this.#control.value : !this.#control.checked);
  }

  /** @param {number} variant */
  choose(variant) {
    const seen = this.#stop[1] + (this.#phase === 'running' ? 0 : 1);
    this.#go(this.variant.choices[seen][variant], 'running');
  }

  #forward() {
    if (this.#phase === 'stopped') this.#go(this.#step.next.to, 'running');
    else this.#go(this.#stop);
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const button = { ArrowLeft: this.#back, ArrowRight: this.#next }[event.key];
    if (!button || event.altKey || event.metaKey || (event.target === this.#control && this.run.has_slider)) return;
    event.preventDefault();
    button.click();
  }

  /**
   * Also takes back what the reader has done.
   * @param {Stop | undefined} stop undefined if the button leads nowhere
   * @param {Phase} phase
   */
  #go(stop, phase = 'stopped') {
    if (!stop) return;
    this.#stop = stop;
    this.#enter(phase);
    this.#send();
    history.replaceState({ ...history.state, [this.#section.id]: stop }, '');
  }

  /** @param {Phase} phase */
  #enter(phase) {
    this.#phase = phase;
    if (this.awaits === 'finish') progress(`answer:${this.#section.id}`);
    this.#show();
    this.onmove();
  }

  /**
   * @param {Phase | 'unloaded'} phase
   * @param {string} caption of the figure, which takes the place of the steps' sentences once the reader has acted
   */
  #hear(phase, caption = '') {
    this.#ownCaption = caption;
    if (phase === 'unloaded') this.#go(this.#stop);
    else if (phase !== this.#phase) this.#enter(phase);
    else if (phase === 'detour') this.#show();
  }

  #show() {
    const { name, harms, steps, opening } = this.variant;
    const { says, link, next } = this.#step;
    const [variant, step] = this.#stop;
    const isDetour = this.#phase === 'detour';
    const isStopped = this.#phase === 'stopped';
    const isOpening = this.#step === opening;
    setText(this.#sentence, isDetour ? this.#ownCaption : says || 'Your protocol so far is ready to run.');
    setText(this.#cue, isStopped ? next.cue : '');
    const isHarm = harms && isStopped && step === steps.length - 1;
    this.#caption.className = `sentence ${this.#phase}${isHarm ? ' harm' : ''}${isOpening ? ' opening' : ''}`;
    this.#next.textContent = isDetour ? 'Back to the steps' : (isStopped && next.label) || 'Next';
    // A disabled button would lose the focus.
    this.#next.setAttribute('aria-disabled', String(isStopped && !next.to));
    this.#back.setAttribute('aria-disabled', String(!this.#backStop));
    this.#replay.hidden = isOpening;
    this.#count.textContent = isOpening ? '' : `${step + 1} of ${steps.length}`;
    this.#value.textContent = name;
    Object.assign(this.#control,
      this.run.has_slider ? { value: variant, ariaValueText: name } : { checked: variant === 0 });
    this.#laboratory.search = this.#query + link;
  }

  #send() {
    const { query, says: say } = this.#step;
    const plays = this.#phase === 'running' ? '&plays' : '';
    const { scenario } = this.variant;
    this.#stage.show({ scenario, answer_step: `${query}&${new URLSearchParams({ say })}${plays}` });
  }
}
