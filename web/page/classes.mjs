// Recognises the files of a class, and loads the grader for them.
/* global FIRST_STAGE */

import { waitForTool } from './first_stage.mjs';
import { showGrading } from './grading.mjs';
import { loadTool } from './load.mjs';

// Signs in a file's name and first bytes: the header of a roster, and names in the archives of an LMS.
const ofRoster = /^.*\.(csv|tsv|xls)\n.*(student|(first|last|vor|full).?name|e-?mail|definedid|end-of-l)/i;
const ofArchive = /_assignsubmission_|_attempt_\d|submission_\d+\/|exercises(_of_|\.json)/;

/**
 * True for a roster, an archive of submissions, or several submissions.
 * @param {import('./logs.mjs').Given[]} files
 */
export async function areOfClass(files) {
  for (const { name, file } of files.slice(0, 20)) {
    const isZip = /\.zip$/i.test(name); // its names are at its end
    const text = `${name}\n${await (isZip ? file.slice(-9000) : file.slice(0, 2000)).text().catch(() => '')}`;
    if (isZip ? ofArchive.test(text) : ofRoster.test(text.replaceAll('\0', ''))) return true;
    if (files.length > 1 && /"exercises":|#h=/.test(text)) return true;
  }
  return false;
}

// For a table that is no log: its header names people, though not as an LMS does.
export async function mayBeRoster({ name, file }) {
  return /^.*\.[ct]sv\n.*\b(id|name|login)\b/i.test(`${name}\n${await file.slice(0, 2000).text().catch(() => '')}`);
}

// Shows the dialog of grading.mjs. Returns an error message, or an empty text.
export async function gradeClass(files, page) {
  const unready = FIRST_STAGE && (await waitForTool('grader'));
  if (unready) return unready;
  try {
    showGrading(files, { ...page, start: await loadTool('grader') });
    return '';
  } catch {
    return 'The grader could not be loaded. Check your network.';
  }
}
