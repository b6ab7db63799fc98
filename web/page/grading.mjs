// The dialog "Grade a class".

import { element } from './dialog.mjs';
import { give } from './instance.mjs';

/** @typedef {{ name: string, file: Blob }} Given a file and its path */

const maxBytes = 2 ** 29; // of all files together
const maxPoints = 10_000;
const fieldStyle = 'display: block; box-sizing: border-box; width: 100%; min-height: 44px; margin-top: 4px; ' +
  'padding: 0 12px; border: 1px solid var(--line); border-radius: 6px; background: var(--ground); color: inherit; ' +
  'font: inherit; font-size: 16px';
const cellStyle = 'padding: 6px 12px 6px 0; border-top: 1px solid var(--line); text-align: left; vertical-align: top';
const wrapping = 'overflow-wrap: anywhere; min-width: 7em';

const isRoster = ({ name }) => /\.(csv|tsv|xlsx?|ods)$/i.test(name);

/**
 * Takes a decimal point or comma. A number field would drop the one that the browser's language lacks, and read "2,5"
 * as 25. Returns 0 for an empty text, and NaN for a mistake; "1,000" is one, because it may mean 1 or 1000.
 * @param {string} text
 */
function hundredthsIn(text) {
  if (text === '') return 0;
  const hundredths = /^\d*([.,]\d{0,2})?$/.test(text) ? Math.round(100 * Number(text.replace(',', '.'))) : NaN;
  return hundredths > 0 && hundredths <= 100 * maxPoints ? hundredths : NaN;
}

// Returns what grade() of web/programs/grader.cpp returns.
async function graded(start, files, { set, column, hundredths, lowers, zeroes }) {
  const program = await start();
  for (const one of files) {
    give(program, one.name);
    program._name_file();
    give(program, new Uint8Array(await one.file.arrayBuffer()));
    if (isRoster(one)) program._add_roster();
    else program._add_file();
  }
  give(program, set);
  program._add_set();
  give(program, column);
  return JSON.parse(program.UTF8ToString(program._grade(hundredths, lowers, zeroes)));
}

// Doubts come first, then missing submissions, then ids that were only written in another way.
function tableOf(rows) {
  const row = (tag, cells) => element('tr', {}, ...cells.map((cell, i) =>
    element(tag, { css: `${cellStyle}; ${i === 1 ? 'white-space: nowrap' : wrapping}` }, cell)));
  const routine = /(^|; )turns: \d+ won by hand, \d+ with Show me$/;
  const kinds = [/^$/, /^submitted as [^,;]*$/, /^No submission$/, /^/];
  const weight = ([, , remarks]) => kinds.findIndex((kind) => kind.test(remarks.replace(routine, '')));
  const sorted = [...rows].sort((a, b) => weight(b) - weight(a));
  return element('table', { id: 'grading-table', css: 'width: 100%; border-collapse: collapse' },
    row('th', ['Student', 'Solved', 'Remarks']), ...sorted.map((cells) => row('td', cells)));
}

// A line may end with a link, which is very long if it contains the teacher's own exercise.
function summaryOf(summary) {
  const parts = summary.trim().split(/ {2}(\?(?:lesson|scenario|exercise)=\S+)$/m);
  const link = (href) => [' ', element('a', { href, target: '_blank' }, 'Open')];
  return element('p', { id: 'grading-summary', css: 'margin: 4px 0; white-space: pre-wrap; overflow-wrap: anywhere' },
    ...parts.flatMap((part, i) => (i % 2 === 0 ? [part] : link(part))));
}

class Grading {
  /** @type {Given[]} */
  #files = [];
  #page;
  /** @type {Promise<any> | undefined} */
  #latest; // only this grading is shown and saved
  #latestWishes = ''; // as JSON
  #set = element('input', { id: 'grading-set', css: fieldStyle, placeholder: 'From the submissions' });
  #column = element('select', { id: 'grading-column', css: fieldStyle });
  #points = element('input', { id: 'grading-points', css: fieldStyle, inputMode: 'decimal', autocomplete: 'off',
    placeholder: 'From the roster' });
  #lower = element('input', { id: 'grading-lower', type: 'checkbox' });
  #zero = element('input', { id: 'grading-zero', type: 'checkbox' });
  #chooser = element('input', { id: 'grading-files', type: 'file', multiple: true, hidden: true });
  #given = element('p');
  #told = element('div', { id: 'grading-told', role: 'status', css: 'margin-top: 16px; overflow-wrap: anywhere' });
  #shown = element('div');
  #save = element('button', { id: 'grading-save', hidden: true }, 'Save the table');
  #details = element('button', { id: 'grading-details', className: 'second', hidden: true }, 'Save the remarks');

  constructor(page) {
    this.#page = page;
    const label = (text, field, width) => element('label', { css: `flex: 1 1 ${width}px` }, text, field);
    const choice = (box, text) =>
      element('label', { css: 'display: flex; align-items: center; gap: 6px; min-height: 44px' }, box, text);
    const add = element('button', { className: 'second', autofocus: true, onclick: () => this.#chooser.click() },
      'Add files …');
    const close = element('button', { id: 'grading-close', className: 'second' }, 'Close');
    // A centred dialog would move with each result, and take a button away from under a pointer that presses it.
    const dialog = element('dialog', { id: 'grading', ariaLabel: 'Grade a class',
      css: 'width: min(860px, 100vw - 32px); margin-top: 18px' }, element('h2', {}, 'Grade a class'), this.#given,
      element('div', { css: 'display: flex; flex-wrap: wrap; gap: 12px' }, label('Assignment link', this.#set, 320),
        label('Grade column', this.#column, 200), label('Maximum points', this.#points, 140)),
      element('div', { css: 'display: flex; flex-wrap: wrap; column-gap: 24px; margin: 4px 0 -12px' },
        choice(this.#lower, 'Allow lower grades'), choice(this.#zero, '0 for no submission')),
      element('div', { className: 'buttons' }, this.#save, this.#details, add, close),
      this.#chooser, this.#told, this.#shown);
    if (/[?&]set=/.test(location.search) || location.hash.startsWith('#t=')) this.#set.value = location.href;
    // Consent to lower the grades of one column is no consent for another.
    for (const field of [this.#set, this.#column]) field.addEventListener('input', () => (this.#lower.checked = false));
    for (const field of [this.#set, this.#column, this.#points, this.#lower, this.#zero])
      field.addEventListener('change', () => this.#current());
    // The answer to an error can be saved without leaving its field first.
    for (const field of [this.#set, this.#points]) field.addEventListener('input', () => (this.#save.hidden = false));
    this.#chooser.addEventListener('change', () => {
      this.add([...this.#chooser.files].map((file) => ({ name: file.name, file })));
      this.#chooser.value = '';
    });
    this.#save.onclick = () => this.#download('grades.csv', 'table');
    this.#details.onclick = () => this.#download('grades.details.csv', 'details');
    close.onclick = () => dialog.close();
    dialog.addEventListener('close', () => dialog.remove());
    // The laboratory behind the dialog gets none of these.
    for (const name of ['paste', 'copy', 'cut', 'keydown', 'keyup', 'dragenter', 'dragleave', 'drop'])
      dialog.addEventListener(name, (event) => event.stopPropagation());
    dialog.addEventListener('drop', async (event) => {
      event.preventDefault();
      this.add(await page.filesIn(event.dataTransfer));
    });
    document.body.append(dialog);
    dialog.showModal();
  }

  // A roster replaces the one before. Other files are added, because two archives may have one name.
  add(files) {
    const roster = files.filter(isRoster).at(-1);
    const identity = ({ name, file }) => `${name} ${file.size} ${file.lastModified}`;
    const again = new Set(files.map(identity));
    const stays = (one) => !again.has(identity(one)) && !(roster && isRoster(one));
    if (roster && this.#files.some(isRoster)) this.#points.value = ''; // it was typed for the other roster
    this.#files = [...this.#files.filter(stays), ...files.filter((one) => one === roster || !isRoster(one))];
    if (roster) this.#column.value = '';
    this.#lower.checked = false;
    const count = this.#files.filter((one) => !isRoster(one)).length;
    this.#given.textContent = `Roster: ${this.#files.find(isRoster)?.name ?? 'none yet'}. Submission files: ` +
      `${count}. Drop more files here. They stay on this device, and nothing is sent anywhere.`;
    this.#latestWishes = '';
    return this.#current();
  }

  // Returns the result for the files and fields as they are when it is ready. Grades again if they have changed.
  async #current() {
    const wishes = { set: this.#set.value.trim(), column: this.#column.value, points: this.#points.value.trim(),
      lowers: this.#lower.checked, zeroes: this.#zero.checked };
    if (JSON.stringify(wishes) !== this.#latestWishes) {
      this.#latestWishes = JSON.stringify(wishes);
      this.#show({ notes: ['Replaying the submissions …'] }); // the buttons stay: one of them may be pressed right now
      this.#latest = this.#grade(wishes);
    }
    const grading = this.#latest;
    const result = await grading;
    if (grading !== this.#latest) return this.#current();
    this.#save.hidden = !result.table;
    this.#details.hidden = !result.details;
    this.#show(result);
    return result;
  }

  async #download(name, part) {
    const text = (await this.#current())[part];
    if (text) this.#page.download(name, text);
  }

  async #grade(wishes) {
    const hundredths = hundredthsIn(wishes.points);
    if (Number.isNaN(hundredths)) {
      return { error: `Maximum points: expected a number from 0.01 to ${maxPoints} with at most two decimals, such ` +
        `as 2.5, got "${wishes.points}".` };
    }
    await new Promise((resolve) => setTimeout(resolve, 30)); // lets the browser show the text
    const instead = 'Grade them with ./raftarium grade.';
    if (this.#files.reduce((sum, { file }) => sum + file.size, 0) > maxBytes)
      return { error: `These files are too large for the page. ${instead}` };
    return graded(this.#page.start, this.#files, { ...wishes, hundredths })
      .catch((error) => ({ error: `The page could not grade these files (${error.message}). ${instead}` }));
  }

  #show(result) {
    const { error, notes = [], conflicts = [], unread = [], columns, rows, summary = '' } = result;
    if (columns || this.#column.length === 0) {
      const chosen = this.#column.value;
      this.#column.replaceChildren(new Option("The assignment's title", ''),
        ...(columns ?? []).map((title) => new Option(title, title, false, title === chosen)));
    }
    const lines = (texts, css) => texts.map((text) => element('p', { css: `margin: 4px 0; ${css}` }, text));
    this.#told.replaceChildren(...lines(error ? [error] : [], 'color: inherit; font-weight: 600'), ...lines(notes, ''));
    const part = (title, ...children) =>
      [element('h3', { css: 'margin: 16px 0 8px; font-size: 15px' }, title), ...children];
    this.#shown.replaceChildren(
      ...(conflicts.length > 0 ? part("Conflicts with the roster's grades", ...lines(conflicts, wrapping)) : []),
      ...(unread.length > 0 ? part('Not counted', ...lines(unread, 'overflow-wrap: anywhere')) : []),
      ...(summary ? part('For the next lecture', summaryOf(summary)) : []),
      ...(rows ? part('Students', tableOf(rows)) : []));
  }
}

/**
 * @param {Given[]} files
 * @param {object} page start() of the grader, and download() and filesIn() of files.mjs
 */
export function showGrading(files, page) {
  return new Grading(page).add(files);
}
