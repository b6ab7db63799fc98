import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns the paths of all files below a folder, relative to it and sorted.
 * @param {string} folder
 * @returns {string[]}
 */
export function filesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    (entry.isDirectory() ? filesIn(join(folder, entry.name)).map((path) => `${entry.name}/${path}`) : [entry.name]))
    .sort();
}
