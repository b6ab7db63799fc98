// The worksheet's solutions, which a release has only on request.

import { cpSync, existsSync, readdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';

const ofSolutions = { answers: /^solutions\.html(\.gz|\.br)?$/, 'answers/steps': /^task-\d+\./ };

/**
 * The folder in which they are assembled. It is outside the page, so that a copy of the page does not have them.
 * @param {string} page
 */
export const solutionsOf = (page) => `${resolve(page)}-solutions`;

/**
 * Removes those of an earlier release from the folder `out`, and adds the page's if they are wanted.
 * @param {string} page
 * @param {string} out
 * @param {boolean} areWanted
 */
export function releaseSolutions(page, out, areWanted) {
  for (const [folder, pattern] of Object.entries(ofSolutions)) {
    const names = existsSync(join(out, folder)) ? readdirSync(join(out, folder)) : [];
    for (const name of names.filter((one) => pattern.test(one))) rmSync(join(out, folder, name));
  }
  if (areWanted) cpSync(solutionsOf(page), out, { recursive: true });
}
