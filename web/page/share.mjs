// Copies the link to a moment. If the clipboard is refused, or the link is too long for chats, a dialog offers the
// link to copy by hand, and a file.

const maxInChats = 2000; // characters in a Discord message; others allow more
// For the dialog's title. The first match decides, because the link of a task may also name its assignment.
const subjects = [
  { sign: /#h=/, name: 'the submission' },
  { sign: /[?&]lesson=/, name: 'the lesson' },
  { sign: /[?&]exercise=/, name: 'the exercise' },
  { sign: /[?&]set=/, name: 'the assignment' },
];

export class Sharing {
  #link;
  #reportCopy;
  #saveFile;
  #keeping = false;
  #sheet = /** @type {HTMLDialogElement} */ (document.getElementById('share'));
  #why = document.getElementById('share-why');
  #field = /** @type {HTMLInputElement} */ (document.getElementById('share-link'));

  /**
   * @param {object} parts
   * @param {import('./link.mjs').Link} parts.link
   * @param {(succeeded: boolean) => void} parts.reportCopy tells the program whether the link was copied
   * @param {(whole: boolean) => void} parts.saveFile saves the branch, or the whole document, as a file
   */
  constructor({ link, reportCopy, saveFile }) {
    this.#link = link;
    this.#reportCopy = reportCopy;
    this.#saveFile = saveFile;
    const on = (id, does) => document.getElementById(id).addEventListener('click', does);
    on('share-copy', () => this.#copyAgain());
    on('share-file', () => {
      this.close();
      this.#saveFile(/[#&]d=/.test(this.#field.value));
    });
    on('share-close', () => this.close());
  }

  close() {
    this.#sheet.close();
  }

  /**
   * Safari allows writing to the clipboard only within the user's input event: see Screen.answer().
   * @param {string} query the program's link: "?scenario=..." or "#s=..."
   */
  async share(query) {
    const address = this.#link.remember(query);
    if (this.#keeping) return;
    const copied = await copy(address);
    this.#reportCopy(copied);
    const long = address.length > maxInChats;
    const isOfMoment = /^\?scenario=|#[sd]=|&d=/.test(query); // the session's file has no tasks or submissions
    // Students cannot reach a page on their teacher's computer.
    const isMade = /^\?exercise=([^&]+)&set=\1[&#]/.test(query) && query.includes('#t='); // by Make an exercise
    const isForClass = query.startsWith('?set=') || isMade || (this.#link.view === 'logs' && query.includes('#t='));
    const isLocal = isForClass && /^(localhost|127\.[\d.]+|\[::1]|)$/.test(location.hostname);
    if (copied && !long && !isLocal) return;
    const tells = [copied ? 'Link copied.' : 'The browser did not allow copying. Here is the link.'];
    if (isLocal) tells.push('It works only on this computer. For a class, put the page on a server.');
    if (long) {
      const length = address.length.toLocaleString('en');
      tells.push(`It has ${length} characters, but many chats allow only 2,000,`);
      tells.push('and Google Classroom 2,024. Paste the link into a document, and attach that.');
    }
    document.getElementById('share-file').hidden = !isOfMoment;
    const moment = query.startsWith('?replay=') ? 'this replay' : 'this moment';
    const subject = isOfMoment ? moment : subjects.find(({ sign }) => sign.test(query))?.name;
    document.getElementById('share-title').textContent = `Link to ${subject ?? 'this view'}`;
    this.#offer(address, tells.join(' '));
  }

  /**
   * Puts this moment into the address without a message, before a reload.
   * @param {import('./program.mjs').Program} program
   */
  keep(program) {
    this.#keeping = true;
    program.share();
    program.draw(0);
    this.#keeping = false;
  }

  /**
   * @param {string} address
   * @param {string} why
   */
  #offer(address, why) {
    this.#why.textContent = why;
    this.#field.value = address;
    if (!this.#sheet.open) this.#sheet.showModal();
    this.#field.focus();
    this.#field.select();
  }

  async #copyAgain() {
    const copied = await copy(this.#field.value);
    this.#reportCopy(copied);
    this.#why.textContent = copied
      ? 'Link copied.'
      : 'The link is selected. Copy it with the keyboard or the browser menu.';
    this.#field.focus();
    this.#field.select();
  }
}

/**
 * @param {string} text
 * @returns {Promise<boolean>} true if copied
 */
export async function copy(text) {
  try {
    if (navigator.clipboard) {
      await navigator.clipboard.writeText(text);
      return true;
    }
    return copyTheOldWay(text);
  } catch {
    return false;
  }
}

/**
 * Pages loaded over http from another machine have no navigator.clipboard.
 * @param {string} text
 */
function copyTheOldWay(text) {
  let taken = false;
  const give = (/** @type {ClipboardEvent} */ event) => {
    event.clipboardData.setData('text/plain', text);
    event.preventDefault();
    taken = true;
  };
  document.addEventListener('copy', give);
  try {
    return document.execCommand('copy') && taken;
  } finally {
    document.removeEventListener('copy', give);
  }
}
