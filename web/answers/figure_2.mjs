// The answer "figure-2" as boxes, like the figure in the paper, and its own page for printing.

import { findAnswer, linkAddress } from './course.mjs';
import { escaped, prose, splitBefore } from './html.mjs';
import { wholePage } from './layout.mjs';

export const figure2Id = 'figure-2';

/** @param {import('./course.mjs').Paragraph} paragraph */
const isHeading = ({ list, phrases }) => !list && phrases.length === 1 && phrases[0].tag === 'strong';

/**
 * Each bold paragraph begins a box.
 * @param {import('./course.mjs').Answer} answer
 * @param {(url: string) => string} addressOf
 * @param {'h2' | 'h3'} tag of the boxes' headings
 */
function boxes({ text }, addressOf, tag) {
  const all = splitBefore(text, isHeading).map(([first, ...rest]) => (isHeading(first) ?
    `<div class="box"><${tag}>${escaped(first.phrases[0].text)}</${tag}>\n${prose(rest, addressOf)}</div>` :
    prose([first, ...rest], addressOf)));
  // WebKit ignores `columns` in print, so the boxes are also divided here, into halves with similar amounts of text.
  const letters = (/** @type {string[]} */ some) => some.join('').replace(/<[^>]*>/g, '').length;
  const differences = all.map((_, at) => Math.abs(letters(all.slice(0, at)) - letters(all.slice(at))));
  const middle = differences.indexOf(Math.min(...differences));
  const halves = [all.slice(0, middle), all.slice(middle)].map((half) => `<div>\n${half.join('\n')}\n</div>`);
  return `<div class="boxes">${halves.join('').replaceAll('</a> <a', '</a>&nbsp;<a')}</div>`; // why and code
}

/**
 * For a section of another page.
 * @param {import('./course.mjs').Answer} answer
 * @param {(url: string) => string} addressOf
 * @param {string} root
 */
export const figure2Boxes = (answer, addressOf, root) => `${boxes(answer, addressOf, 'h3')}
<p class="ways"><a href="${root}answers/${figure2Id}.html">Open as one page for printing</a></p>`;

/** @param {import('./course.mjs').Course} course */
export function figure2Page(course) {
  const { answer } = findAnswer(course, figure2Id);
  const title = 'Raft on one page';
  return wholePage('../', {
    title: `${title}: Figure 2`,
    description: answer.lead,
    kind: 'one-page',
    body: `<p class="origin">Raftarium
<a class="address" href="${figure2Id}.html"><span>answers/${figure2Id}.html</span></a></p>
<h1>${title}</h1>
<p class="summary">${escaped(answer.lead)}</p>
<p class="tip">Beside each line, "why?" leads to the failure in
<a href="${course.story.name}.html">${escaped(course.story.title)}</a> that demands it, and "code" to its code.</p>
${boxes(answer, (url) => linkAddress(course, url, '../'), 'h2')}
<p class="source">Sources: ${escaped(answer.source)}</p>`,
  });
}
