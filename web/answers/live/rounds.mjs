// Makes the story's page (story.mjs) playable. Whatever follows an unsolved round is folded away, and the sheet beside
// the text is that of the round in the window.

import { addChoice } from './choice.mjs';
import { make } from './elements.mjs';
import { Player } from './player.mjs';
import { progress } from './progress.mjs';

const sections = [...document.querySelectorAll('section')];
const isRound = (/** @type {Element} */ section) => section.matches('.round');
const after = (/** @type {HTMLElement} */ section) => sections[sections.indexOf(section) + 1];
const readOn = make('button', { className: 'read-on' }, 'Read on without solving it');
const fold = make('p', { className: 'fold' }, 'The story goes on when you have found the repair. ', readOn);
/** @type {HTMLElement | undefined} the last one that is unfolded */
let lastRound;

// Unfolds the story up to the first round from this section on. Nothing is ever folded again.
/** @param {HTMLElement | undefined} section undefined for the end of the story */
function unfoldTo(section) {
  const from = section ? sections.indexOf(section) : sections.length;
  if (fold.hidden || from <= sections.indexOf(lastRound)) return;
  lastRound = sections.slice(from).find(isRound);
  const end = lastRound ? sections.indexOf(lastRound) : sections.length;
  for (const [at, one] of sections.entries()) one.hidden = at > end;
  fold.hidden = !lastRound;
  lastRound?.querySelector('figure').after(fold);
}

/** @param {HTMLElement} round */
function markSolved(round) {
  round.classList.add('solved');
  // A sheet that is higher than the window scrolls to its new lines.
  /** @type {HTMLElement} */
  const line = round.querySelector('.protocol.after .new');
  line.closest('aside').scrollTop = line.offsetTop - innerHeight / 2;
  unfoldTo(after(round));
}

// The address names the next section, so that a reload does not fold it again.
function skipRound() {
  const round = lastRound;
  round.classList.add('skipped');
  markSolved(round);
  /** @type {HTMLElement} */ (round.querySelector('.solution')).focus({ preventScroll: true });
  if (after(round)) history.replaceState(history.state, '', `#${after(round).id}`);
}

function followAnchor() {
  const section = sections.find(({ id }) => `#${id}` === location.hash);
  const wasFolded = section?.hidden;
  if (section) unfoldTo(section);
  if (wasFolded) section.scrollIntoView();
}

function markCurrent() {
  const withSheet = sections.filter((section) => !section.hidden && section.querySelector('.protocol'));
  const current = withSheet.filter((one) => one.getBoundingClientRect().top < innerHeight / 2).pop() ?? withSheet[0];
  for (const section of withSheet) section.classList.toggle('current', section === current);
}

// A reader may come back from the laboratory with more rounds solved.
function followProgress() {
  const done = progress();
  const solved = sections.filter((section) => isRound(section) && done.includes(`answer:${section.id}`));
  solved.forEach(markSolved);
  return solved.length > 0;
}

// A section without a run is done once the reader has seen its end.
function noteReading() {
  const observer = new IntersectionObserver((entries) => {
    for (const { isIntersecting, target } of entries) {
      if (isIntersecting) progress(`answer:${target.closest('section').id}`);
    }
  });
  for (const section of sections) {
    if (!section.querySelector('figure')) observer.observe(section.lastElementChild);
  }
}

// The pictures load lazily, and Safari prints only those that have loaded. Only our own button can wait for them.
function offerPrinting() {
  const loadPictures = () => Promise.allSettled([...document.querySelector('main').querySelectorAll('img')]
    .map((image) => Object.assign(image, { loading: 'eager' }).decode()));
  addEventListener('beforeprint', loadPictures);
  const onclick = () => loadPictures().then(() => print());
  document.querySelector('.introduction').append(make('p', { className: 'print' },
    make('button', { className: 'read-on', onclick }, 'Print the whole story, with its solutions')));
}

export function playStory() {
  document.body.classList.add('playable');
  unfoldTo(sections[0]);
  for (const figure of document.querySelectorAll('figure')) {
    const player = new Player(figure);
    if (player.run.has_choice) addChoice(player, () => markSolved(figure.closest('section')));
  }
  if (followProgress() && lastRound) {
    const place = lastRound.querySelector('.place').textContent.toLowerCase();
    document.querySelector('.introduction').after(make('p', { className: 'ways' },
      make('a', { className: 'next', href: `#${lastRound.id}` }, `Continue with ${place}`)));
  }
  readOn.onclick = skipRound;
  followAnchor();
  markCurrent();
  noteReading();
  offerPrinting();
  addEventListener('hashchange', followAnchor);
  addEventListener('pageshow', followProgress);
  addEventListener('scroll', markCurrent, { passive: true });
}
