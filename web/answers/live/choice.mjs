// The question of a round with its options, and the verdict of the right one (viz/app/round_activity.cpp).

import { make, setText } from './elements.mjs';

/**
 * @param {import('./player.mjs').Player} player of a run with a choice
 * @param {() => void} onSolved
 */
export function addChoice(player, onSolved) {
  const { control, second: secondQuestion, usual, variants } = player.run;
  /** @type {HTMLElement} */
  const next = player.element.querySelector('button.next');
  const options = [...variants.entries()].filter(([number, { is_sequel: isSequel }]) => number !== usual && !isSequel)
    .map(([number, { name, verdict, first = '', second = name }]) => {
      const note = make('small', {});
      const button = make('button', { onclick: () => player.choose(number) }, make('span', {}, second), note);
      return { name, verdict, first, note, button };
    });
  const question = make('div', { className: 'choice', tabIndex: -1 });
  question.setAttribute('role', 'group');
  // Options that share their first answer have one button, which leads to the second question.
  const ask = (/** @type {string} */ answered) => {
    const buttons = options.flatMap(({ first, button }, at) => {
      if (first === answered) return button;
      if (answered || options.findIndex((other) => other.first === first) < at) return [];
      const onclick = () => {
        ask(first);
        question.focus({ preventScroll: true });
      };
      return make('button', { onclick }, make('span', {}, first));
    });
    const words = answered ? secondQuestion : control;
    question.setAttribute('aria-label', words);
    question.replaceChildren(make('p', {}, words), ...buttons);
  };
  const trying = make('p', { className: 'trying' });
  const verdict = make('p', { className: 'verdict', tabIndex: -1 });
  player.element.querySelector('.sentence').after(trying, question, verdict);

  // The figure and the options should be in the window together. A reader who has scrolled on is left alone.
  const reveal = () => {
    const { top, bottom } = player.element.getBoundingClientRect();
    if (bottom > 0 && top < innerHeight) player.element.scrollIntoView({ block: 'nearest' });
  };
  player.element.addEventListener('click', reveal);

  const update = () => {
    const { awaits } = player;
    const option = options.find(({ name }) => name === player.variant.name);
    const hadFocus = [next, question, verdict].some((part) => part.contains(document.activeElement));
    setText(trying, option && awaits !== 'choose' ? `Your choice: ${option.name}` : '');
    ask(option?.first ?? '');
    question.hidden = awaits !== 'choose';
    verdict.hidden = awaits !== 'finish';
    if (option && awaits === 'choose') {
      option.button.className = 'tried';
      setText(option.note, `You tried this: ${option.verdict}`);
    }
    if (awaits === 'finish') {
      setText(verdict, option.verdict);
      onSolved();
    }
    // Only one of the three is visible. The focus does not go to an option, which one more key press would choose.
    const shown = [question, verdict].find(({ hidden }) => !hidden);
    if (hadFocus) (shown ?? next).focus({ preventScroll: true });
    return shown;
  };
  player.onmove = () => update() && reveal();
  update();
}
