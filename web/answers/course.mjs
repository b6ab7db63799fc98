// The course as main.cpp prints it, and the addresses of its answers.

import { spawnSync } from 'node:child_process';
import { closeSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { escaped } from './html.mjs';

/**
 * A run, with the player's rules (classroom/answers/answer_moves.h) as tables.
 * @typedef {[variant: number, step: number]} Stop step -1 is the variant's `opening`
 * @typedef {{ kind: 'play' | 'choose' | 'finish', label: string, cue: string, to?: Stop }} Move
 * @typedef {{ says: string, query: string, link: string, next: Move, back?: Stop, svg?: string }} Step
 * @typedef {{ name: string, shared: number, harms: boolean, is_sequel: boolean, verdict: string, scenario: string,
 *   width: number, height: number, opening?: Step, steps: Step[], replay: Stop, choices: Stop[][], first?: string,
 *   second?: string }} Variant `choices` is indexed by the number of steps seen, and then by the chosen variant.
 *   `first` and `second` answer the two questions of a choice
 * @typedef {{ control: string, second?: string, has_slider: boolean, has_choice: boolean, usual: number, start: Stop,
 *   variants: Variant[] }} Run
 */
/**
 * @typedef {{ list: string, continues: boolean, quoted: boolean,
 *   phrases: { text: string, tag: string, url: string }[] }} Paragraph
 * @typedef {{ id: string, role: string, says: string, round: string }} ProtocolLine
 * @typedef {{ place: string, right?: string, task?: string, before: ProtocolLine[], added: ProtocolLine[],
 *   after: ProtocolLine[] }} Round `right` is the name of the right option, and `task` that of the reader's turn
 * @typedef {{ id: string, former_ids: string[], former_chapter: string, question: string, lead: string,
 *   text: Paragraph[], source: string, rule: string, code: string, related: string[], run?: Run,
 *   round?: Round }} Answer
 * @typedef {{ kind: 'answer' | 'lesson' | 'exercise', name: string, key: string, title?: string }} Item
 * @typedef {{ name: string, title: string, is_in_handbook: boolean, text: Paragraph[], items: Item[],
 *   answers: Answer[] }} Chapter
 * @typedef {{ chapters: Chapter[], story: Chapter, worksheet: Chapter, first_path: Item[] }} Course
 */

export const sourcePath = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));

/**
 * @param {string} program the folder build/PRESET/bin
 * @returns {Course}
 */
export function readCourse(program) {
  // Through a file, because Emscripten's output fails when a pipe is full.
  const file = join(program, `answers.${process.pid}.json`);
  const output = openSync(file, 'w');
  try {
    const done = spawnSync(process.execPath,
      [join(program, 'raftarium-answers.js'), sourcePath('../../assets/answers/worksheet.md')],
      { stdio: ['ignore', output, 'inherit'] });
    if (done.status !== 0) throw new Error('raftarium-answers.js could not play the answers');
    return JSON.parse(readFileSync(file, 'utf8'));
  } finally {
    closeSync(output);
    rmSync(file);
  }
}

/**
 * @param {Course} course
 * @param {string} id
 */
export function findAnswer(course, id) {
  for (const chapter of [...course.chapters, course.story]) {
    const answer = chapter.answers.find((one) => one.id === id);
    if (answer) return { chapter, answer };
  }
  throw new Error(`unknown answer "${id}"`);
}

/**
 * Where a link in an answer's text leads. An answer is on its page; any other query opens the laboratory.
 * @param {Course} course
 * @param {string} url
 * @param {string} root the way from this page to the laboratory
 */
export function linkAddress(course, url, root) {
  const id = /^\?answer=([^&]*)$/.exec(url)?.[1];
  if (id) return `${root}answers/${findAnswer(course, id).chapter.name}.html#${id}`;
  return url.startsWith('?') ? `${root}index.html${url}` : url;
}

/** @type {(course: Course, id: string, root: string) => string} */
export const questionLink = (course, id, root) =>
  `<a href="${linkAddress(course, `?answer=${id}`, root)}">${escaped(findAnswer(course, id).answer.question)}</a>`;

/** @type {(course: Course, ids: string[], root: string) => string} */
export const questionLinks = (course, ids, root) =>
  ids.map((id) => `<li>${questionLink(course, id, root)}</li>`).join('\n');
