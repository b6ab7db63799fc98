// Parts of the answers' pages: paragraphs, and the steps of a run as pictures.

/**
 * @typedef {import('./course.mjs').Paragraph} Paragraph
 * @typedef {import('./course.mjs').Run} Run
 */

/** @param {string | number} text */
export const escaped = (text) => String(text).replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {Paragraph[]} text */
export const plain = (text) => text.map(({ phrases }) => phrases.map((phrase) => phrase.text).join('')).join(' ');

/**
 * Splits a list before each item for which `begins` holds.
 * @template Item
 * @param {Item[]} items
 * @param {(item: Item, before: Item) => unknown} begins
 */
export function splitBefore(items, begins) {
  /** @type {Item[][]} */
  const groups = [];
  for (const [at, item] of items.entries()) {
    if (at === 0 || begins(item, items[at - 1])) groups.push([]);
    groups.at(-1).push(item);
  }
  return groups;
}

/**
 * @param {Paragraph[]} paragraphs
 * @param {(url: string) => string} addressOf where a link leads from this page
 */
export function prose(paragraphs, addressOf = (url) => url) {
  return splitBefore(paragraphs, (one, before) => one.quoted !== before.quoted).map((group) =>
    (group[0].quoted ? `<aside class="aside" role="note">\n${blocks(group, addressOf)}\n</aside>` :
      blocks(group, addressOf))).join('\n');
}

/**
 * @param {Paragraph[]} paragraphs
 * @param {(url: string) => string} addressOf
 */
function blocks(paragraphs, addressOf) {
  return paragraphs.map(({ list, continues, phrases }, at) => {
    // Each line of a block of code is a paragraph.
    if (!list && phrases.length === 1 && phrases[0].tag === 'code') {
      return `${continues ? '' : '<pre tabindex="0"><code>'}${escaped(phrases[0].text)}` +
        `${paragraphs[at + 1]?.continues ? '' : '</code></pre>'}`;
    }
    const html = phrases.map(({ text, tag, url }) => {
      const styled = tag ? `<${tag}>${escaped(text)}</${tag}>` : escaped(text);
      return url ? `<a href="${escaped(addressOf(url))}">${styled}</a>` : styled;
    }).join('');
    if (!list) return `<p>${html}</p>`;
    const begins = paragraphs[at - 1]?.list !== list;
    const ends = paragraphs[at + 1]?.list !== list;
    return `${begins ? `<${list}>\n` : ''}<li>${html}</li>${ends ? `\n</${list}>` : ''}`;
  }).join('\n');
}

// Keeps a heading on the printed page of what follows it. Firefox and WebKit ignore `break-after: avoid`.
export const together = (/** @type {(string | false)[]} */ ...parts) =>
  `<div class="together">${parts.filter(Boolean).join('\n')}</div>`;

// Writes the outlines of viz/video/vectors.cpp as steps in tenths of a pixel, which takes far fewer digits.
export const compactSvg = (/** @type {string} */ svg) => svg.replace(/ d="M([^"]*)Z"/g, (_, outlines) => {
  const relative = outlines.split('ZM').map((outline) => {
    const tenths = outline.split(/[ ,]/).map((number) => Math.round(number * 10));
    return `M${tenths[0]} ${tenths[1]}l${tenths.slice(2).map((number, at) => number - tenths[at]).join(' ')}z`;
  });
  return ` transform="scale(.1)" d="${relative.join('').replaceAll(' -', '-')}"`;
});

/** @type {(id: string, variant: number, step: number) => string} */
export const picturePath = (id, variant, step) => `answers/steps/${id}.${variant + 1}.${step + 1}.svg`;

/**
 * The steps of one variant, without those that it shares with the usual one. The sentence of a step without a picture
 * stands under the next picture.
 * @param {string} id
 * @param {Run} run
 * @param {number} number of the variant
 * @param {string} root
 * @param {string} loading an attribute of the images
 */
export function pictureList(id, run, number, root, loading) {
  const { shared, harms, width, height, steps } = run.variants[number];
  const groups = splitBefore([...steps.keys()].slice(shared), (_, before) => steps[before].svg);
  const items = groups.map((group) => `<li${harms && group === groups.at(-1) ? ' class="harm"' : ''}>` +
    `<img src="${root}${picturePath(id, number, group.at(-1))}" alt="" width="${width}" height="${height}" ` +
    `${loading}>${group.map((step) => `<p><b>${step + 1}</b> ${escaped(steps[step].says)}</p>`).join('')}</li>`);
  return `<ol>\n${items.join('\n')}\n</ol>`;
}

/**
 * A row of pictures for each position of the switch or slider. They do not load lazily, because browsers do not always
 * wait for that before they print.
 * @param {string} id
 * @param {Run} run
 * @param {string} root
 */
export function stepPictures(id, run, root) {
  const { control, usual, variants } = run;
  return [...new Set([usual, ...variants.keys()])].map((number) => {
    const { name, shared } = variants[number];
    const heading = control && `<h3>${escaped(`${control}: ${name}`)}${shared ? `, after step ${shared}` : ''}</h3>`;
    return `<div class="steps">${heading}${pictureList(id, run, number, root, 'fetchpriority="low"')}</div>`;
  }).join('\n');
}

/**
 * The run for live.js, and the pictures that its player replaces.
 * @param {Run} run
 * @param {string} pictures
 */
export function figureOf(run, pictures) {
  const json = JSON.stringify(run, (key, value) => (key === 'svg' ? undefined : value)).replaceAll('<', '\\u003c');
  return `<figure>\n<script type="application/json">${json}</script>\n${pictures}\n</figure>`;
}
