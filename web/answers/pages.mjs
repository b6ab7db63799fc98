// The answers as plain HTML: a page for each chapter, their index, the worksheet and its solutions. All text is in the
// pages, with pictures of the steps in place of each figure. live.js adds the live figures.

import { readFileSync } from 'node:fs';
import { bundle } from '../scripts/esbuild.mjs';
import { findAnswer, linkAddress, questionLink, questionLinks, readCourse, sourcePath } from './course.mjs';
import { figure2Boxes, figure2Id, figure2Page } from './figure_2.mjs';
import { compactSvg, escaped, figureOf, picturePath, plain, prose, stepPictures, together } from './html.mjs';
import { wholePage } from './layout.mjs';
import { storyPage } from './story.mjs';

/**
 * @typedef {import('./course.mjs').Answer} Answer
 * @typedef {import('./course.mjs').Course} Course
 * @typedef {import('./course.mjs').Item} Item
 */

const courseTitle = 'Raft, question by question';
// Earlier releases had this chapter as an example article.
const formerAddresses = new Map([['safe_writes', 'article.html']]);

/** @type {(course: Course, items: Item[], root: string) => string} */
const itemLinks = (course, items, root) => items.map(({ kind, name, key, title }) => {
  const link = title ? `<a href="${root}index.html?${kind}=${name}">${escaped(title)}</a>` :
    questionLink(course, name, root);
  return `<li data-key="${key}">${link}${kind === 'answer' ? '' : ` <small>${kind}</small>`}</li>`;
}).join('\n');

/**
 * @param {Course} course
 * @param {Answer} answer
 * @param {string} root
 */
function answerSection(course, answer, root) {
  const laboratory = `${root}index.html?answer=${answer.id}`;
  const addressOf = (/** @type {string} */ url) => linkAddress(course, url, root);
  const ways = [
    answer.run && `<a class="laboratory" href="${laboratory}&#38;side=answer">Open in the laboratory</a>`,
    answer.code && `<a href="${laboratory}&amp;code">Show the code</a>`].filter(Boolean);
  return [`<section id="${answer.id}">`,
    ...answer.former_ids.map((id) => `<span id="${id}"></span>`),
    together(`<h2><a href="#${answer.id}">${escaped(answer.question)}</a></h2>`,
      `<p class="lead">${escaped(answer.lead)}</p>`),
    answer.run && figureOf(answer.run, stepPictures(answer.id, answer.run, root)),
    answer.id === figure2Id ? figure2Boxes(answer, addressOf, root) : prose(answer.text, addressOf),
    answer.rule && `<p class="rule"><b>The rule</b> ${escaped(answer.rule)}</p>`,
    ways.length > 0 && `<p class="ways">${ways.join('\n')}</p>`,
    `<p class="source">Sources: ${escaped(answer.source)}</p>`,
    `<ul class="related" aria-label="Related questions">\n${questionLinks(course, answer.related, root)}\n</ul>`,
    '</section>'].filter(Boolean).join('\n');
}

/**
 * @param {Course} course
 * @param {number} number of the chapter, from 0
 * @param {string} root
 */
function chapterPage(course, number, root) {
  const chapter = course.chapters[number];
  const turns = [['prev', 'Previous', course.chapters[number - 1]], ['next', 'Next', course.chapters[number + 1]]]
    .map(([rel, label, other]) => typeof other === 'object' && other.is_in_handbook === chapter.is_in_handbook &&
      `<a rel="${rel}" href="${root}answers/${other.name}.html"><small>${label}</small>${escaped(other.title)}</a>`);
  const tasks = itemLinks(course, chapter.items.filter(({ kind }) => kind !== 'answer'), root);
  const moved = course.chapters.flatMap(({ answers }) => answers).filter((one) => one.former_chapter === chapter.name)
    .flatMap(({ id, former_ids: former }) => [id, ...former].map((anchor) =>
      `<p class="moved" id="${anchor}">This answer has moved: ${questionLink(course, id, root)}</p>`));
  return wholePage(root, {
    title: `${chapter.title} · ${courseTitle}`,
    description: plain(chapter.text),
    canonical: root === '' ? `answers/${chapter.name}.html` : undefined,
    body: `${moved.join('\n')}
<p class="above">${chapter.is_in_handbook ? 'Handbook' : `Chapter ${number + 1}`}</p>
<h1>${escaped(chapter.title)}</h1>
<div class="introduction">${prose(chapter.text, (url) => linkAddress(course, url, root))}</div>
<nav aria-label="In this chapter"><ol>
${chapter.answers.map(({ id, question }) => `<li><a href="#${id}">${escaped(question)}</a></li>`).join('\n')}
</ol></nav>
${chapter.answers.map((answer) => answerSection(course, answer, root)).join('\n')}
${tasks && `<section class="contents tasks"><h2>Practice</h2><ul>\n${tasks}\n</ul></section>`}
<nav class="turns" aria-label="Other chapters">${turns.filter(Boolean).join('\n')}</nav>`,
  });
}

/** @param {Course} course */
function storyOffer(course) {
  const { name, title, text } = course.story;
  const parts = course.first_path.map(({ name: id, key }) =>
    `<li data-key="${key}"><a href="${name}.html#${id}">${escaped(findAnswer(course, id).answer.question)}</a></li>`);
  return `<section class="contents offer" id="first-path">
<h2><a href="${name}.html">${escaped(title)}</a></h2>
<p>${escaped(plain(text.slice(0, 1)))}</p>
<p class="ways"><a class="next" href="${name}.html">Start here</a>
<a href="${figure2Id}.html">Figure 2 on one page</a></p>
<ul>\n${parts.join('\n')}\n</ul>
</section>`;
}

/** @param {Course} course */
function indexPage(course) {
  const numbered = course.chapters.filter((chapter) => !chapter.is_in_handbook);
  const handbook = course.chapters.filter((chapter) => chapter.is_in_handbook);
  const count = numbered.flatMap(({ answers }) => answers).length;
  const description = `Short answers to ${count} questions about the Raft consensus algorithm. Read in order, they ` +
    'are a complete course. Most have a live cluster that shows the answer step by step.';
  return wholePage('../', {
    title: courseTitle,
    description,
    body: `<h1>${courseTitle}</h1>
<div class="introduction"><p>${description}</p></div>
<p class="ways"><a href="../index.html">Open the laboratory</a>
<a href="worksheet.html">A worksheet for a first hour</a>
<a href="#handbook">Handbook</a></p>
${storyOffer(course)}
${numbered.map((chapter, number) => `<section class="contents">
<h2><a href="${chapter.name}.html">${number + 1}. ${escaped(chapter.title)}</a></h2>
<ul>\n${itemLinks(course, chapter.items, '../')}\n</ul>
</section>`).join('\n')}
<section class="contents" id="handbook">
<h2>Handbook</h2>
<p>Beside the course, for looking up a symptom.</p>
${handbook.map(({ name, title, answers }) => `<h3><a href="${name}.html">${escaped(title)}</a></h3>
<ul>\n${questionLinks(course, answers.map(({ id }) => id), '../')}\n</ul>`).join('\n')}
</section>`,
  });
}

/**
 * @param {Course} course
 * @param {boolean} solved
 */
function worksheetPage(course, solved) {
  const { title, text, answers } = course.worksheet;
  const tasks = answers.map(({ id, question, lead, text: task, source, related, run }, number) => {
    const query = `?task=${number + 1}`;
    const parts = solved ?
      [`<p class="lead">${escaped(lead)}</p>`, stepPictures(id, run, '../'),
        `<p class="source">Sources: ${escaped(source)}</p>`,
        `<ul class="related" aria-label="Answers">\n${questionLinks(course, related, '../')}\n</ul>`] :
      [`<p><a class="address" href="../${escaped(query)}"><b>Open the cluster</b>` +
        `<span>${escaped(query)}</span></a></p>`,
        prose(task), '<div class="lines"></div>'];
    return [`<section class="task" id="${id}">`, `<h2>${number + 1}. ${escaped(question)}</h2>`, ...parts, '</section>']
      .join('\n');
  });
  const heading = solved ? `${title}: solutions` : title;
  const introduction = solved ? '<p>Each picture shows the cluster at the deciding moment.</p>' : prose(text);
  return wholePage('../', {
    title: heading,
    description: solved ? 'The solutions of the worksheet.' : 'Eight tasks for a first hour with Raft.',
    body: `<h1>${escaped(heading)}</h1>\n<div class="introduction">${introduction}</div>\n${tasks.join('\n')}`,
  });
}

// Returns name -> content, for the files that the pages load from the version's folder.
export function sharedFiles() {
  const read = (/** @type {string} */ path) => readFileSync(sourcePath(path), 'utf8');
  const styles = ['../page/colours.css', 'answers.css', 'story.css', 'figure_2.css'].map(read).join('');
  return new Map([['answers.css', styles], ['live.js', bundle(sourcePath('.'), 'live.js')]]);
}

// What the first stage of the page has in place of answerPages().
export function waitingPages() {
  const description = 'The chapters are still being built. They appear here when they are ready.';
  const page = wholePage('../',
    { title: courseTitle, description, body: `<h1>${courseTitle}</h1>\n<p>${description}</p>` });
  return new Map([['answers/index.html', page.replace('<title>', '<meta http-equiv="refresh" content="5">\n<title>')]]);
}

/** @type {(chapters: Course['chapters']) => [string, string][]} */
const picturesOf = (chapters) => chapters.flatMap(({ answers }) => answers).flatMap(({ id, run }) =>
  (run?.variants ?? []).flatMap(({ steps }, variant) =>
    steps.flatMap(({ svg }, step) => (svg ? [[picturePath(id, variant, step), compactSvg(svg)]] : []))));

/**
 * Returns path -> content twice: for all files of the answers on the site, and for the worksheet's solutions.
 * @param {string} program the folder build/PRESET/bin
 */
export function answerPages(program) {
  const course = readCourse(program);
  const files = new Map([
    ['answers/index.html', indexPage(course)],
    [`answers/${course.story.name}.html`, storyPage(course)],
    [`answers/${figure2Id}.html`, figure2Page(course)],
    ['answers/worksheet.html', worksheetPage(course, false)],
    ...picturesOf([...course.chapters, course.story]),
  ]);
  for (const [number, { name }] of course.chapters.entries()) {
    files.set(`answers/${name}.html`, chapterPage(course, number, '../'));
    const former = formerAddresses.get(name);
    if (former) files.set(former, chapterPage(course, number, ''));
  }
  const solutions = new Map(
    [['answers/solutions.html', worksheetPage(course, true)], ...picturesOf([course.worksheet])]);
  return [files, solutions];
}
