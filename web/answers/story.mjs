// Invent Raft as one page. As written here it is an essay with pictures; live/rounds.mjs makes its rounds playable.

import { findAnswer, linkAddress, questionLinks } from './course.mjs';
import { figure2Boxes, figure2Id } from './figure_2.mjs';
import { escaped, figureOf, pictureList, plain, prose, splitBefore, together } from './html.mjs';
import { wholePage } from './layout.mjs';

/**
 * @typedef {import('./course.mjs').Answer} Answer
 * @typedef {import('./course.mjs').Course} Course
 * @typedef {import('./course.mjs').ProtocolLine} ProtocolLine
 */

const root = '../';

/**
 * @param {'before' | 'after' | 'added'} kind
 * @param {ProtocolLine[]} lines
 * @param {ProtocolLine[]} added those to mark
 */
function sheet(kind, lines, added = []) {
  const title = kind === 'added' ? 'Added to your protocol' : 'Your protocol';
  const item = (/** @type {ProtocolLine} */ { id, round, says }) =>
    `<dd${added.some((line) => line.id === id) ? ' class="new"' : ''}><a href="#${round}">${escaped(says)}</a></dd>`;
  const roles = splitBefore(lines, (line, before) => line.role !== before.role)
    .map((group) => `<dt>${escaped(group[0].role)}</dt>${group.map(item).join('')}`);
  return `<aside class="protocol ${kind}" aria-label="${title}"><h3>${title}</h3>
<dl>\n${roles.join('\n')}\n</dl></aside>`;
}

// An answer to the second question of a choice makes sense only after that question.
/** @type {(run: import('./course.mjs').Run, option: import('./course.mjs').Variant) => string} */
const wordsOf = (run, { name, first, second }) => escaped(first ? `${first}. ${run.second} ${second}` : name);

// The failure, the question, and each option with the right one last. The pictures load lazily, so a reader who plays
// the rounds never downloads them.
/** @param {Answer} answer */
function essay({ id, run, round }) {
  const pictures = (/** @type {number} */ variant) => pictureList(id, run, variant, root, 'loading="lazy"');
  const isRight = (/** @type {number[]} */ [first]) => run.variants[first].name === round.right;
  const options = splitBefore([...run.variants.keys()].filter((number) => number !== run.usual),
    (number) => !run.variants[number].is_sequel).sort((one, other) => Number(isRight(one)) - Number(isRight(other)));
  const [firstOption, ...otherOptions] = options.map((option) => {
    const variant = run.variants[option[0]];
    const { verdict, shared } = variant;
    return `<div class="option ${isRight(option) ? 'right' : 'wrong'}"><h4>${wordsOf(run, variant)}</h4>
${shared ? `<p class="note">The run is the same up to step ${shared}.</p>` : ''}
${option.map(pictures).join('\n<p class="note">Another run with the same rule:</p>\n')}
<p class="verdict">${isRight(option) ? '' : 'This fails: '}${escaped(verdict)}</p></div>`;
  });
  return [`<div class="steps">${pictures(run.usual)}`,
    together(run.has_choice && `<h3 class="question">${escaped(run.control)}</h3>`, firstOption), ...otherOptions,
    run.has_choice && sheet('added', round.added), '</div>'].filter(Boolean).join('\n');
}

/**
 * @param {Course} course
 * @param {Answer} answer
 * @param {Answer | undefined} next
 */
function roundParts(course, answer, next) {
  const { id, run, round, related, source } = answer;
  const laboratory = `${root}index.html?answer=${id}`;
  const right = run.variants.find(({ name }) => name === round.right);
  const onward = next && `<a href="#${next.id}"${right ? ' class="next"' : ''}>` +
    `${next.run?.has_choice ? 'Next round' : 'Continue'}</a>`;
  const ending = right ? [
    `<p class="solution" tabindex="-1"><b>${wordsOf(run, right)}.</b> ${escaped(right.verdict)}</p>`,
    sheet('before', round.before), sheet('after', round.after, round.added),
    onward && `<p class="ways onward">${onward}</p>`,
  ] : [
    `<p class="ways"><a class="attack" href="${laboratory}&#38;moves=">Attack it in the laboratory</a></p>`,
    sheet('after', round.after),
  ];
  const turn = round.task &&
    `<p class="ways"><a class="turn" href="${laboratory}&#38;moves=">Your turn: ${escaped(round.task)}</a></p>`;
  return [turn, figureOf(run, essay(answer)), ...ending,
    `<p class="source"><span>Sources: ${escaped(source)}</span>
<a class="laboratory" href="${laboratory}">Open in the laboratory</a></p>`,
    related.length > 0 &&
      `<ul class="related" aria-label="Related questions">\n${questionLinks(course, related, root)}\n</ul>`];
}

/** @param {Course} course */
export function storyPage(course) {
  const { title, text } = course.story;
  const answers = course.first_path.map(({ name }) => findAnswer(course, name).answer);
  const addressOf = (/** @type {string} */ url) => {
    const here = answers.find(({ id }) => url === `?answer=${id}`);
    return here ? `#${here.id}` : linkAddress(course, url, root);
  };
  const sections = answers.map((answer, at) => [
    `<section id="${answer.id}"${answer.run?.has_choice ? ' class="round"' : ''}>`,
    together(answer.round?.place && `<p class="place">${answer.round.place}</p>`,
      `<h2><a href="#${answer.id}">${escaped(answer.question)}</a></h2>`,
      `<p class="lead">${escaped(answer.lead)}</p>`),
    answer.id === figure2Id ? figure2Boxes(answer, addressOf, root) : prose(answer.text, addressOf),
    ...answer.round ? roundParts(course, answer, answers[at + 1]) : [],
    '</section>'].filter(Boolean).join('\n'));
  return wholePage(root, {
    title,
    description: plain(text.slice(0, 1)),
    kind: 'story',
    body: `<h1>${escaped(title)}</h1>
<div class="introduction">${prose(text, addressOf)}</div>
${sections.join('\n')}`,
  });
}
