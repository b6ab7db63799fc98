// Files that are dropped on the page or chosen, and pasted text: scenarios, lessons, hand-ins, links, and logs of
// real clusters, recognised by their content. Also downloads exported files.

import { areOfClass, gradeClass, mayBeRoster } from './classes.mjs';

const mostBytes = 4 << 20; // the program's own limit, in the longest encoding
const mostFiles = 10_000; // in a folder
const mostTasks = 60; // the program's own limit
const gradeIsAsked = /[?&]grade\b/.test(location.search); // the address changes when a scenario opens

/**
 * @param {object} parts
 * @param {import('./program.mjs').Program} parts.program
 * @param {import('./link.mjs').Link} parts.link
 * @param {import('./logs.mjs').Logs} parts.logs
 * @param {import('./aside.mjs').Aside} parts.aside
 * @param {import('./typing.mjs').Typing} parts.typing
 * @param {(refused: string) => void} parts.tell shows an error; does nothing for an empty text
 * @param {() => void} parts.wake
 * @param {(link: string) => Promise<void>} parts.prepare loads what this link needs
 */
export function connectFiles({ program, link, logs, aside, typing, tell, wake, prepare }) {
  const overlay = document.getElementById('drop');
  const chooser = /** @type {HTMLInputElement} */ (document.getElementById('files'));
  const carriesFile = (event) => event.dataTransfer?.types.includes('Files');
  let depth = 0; // elements under the file: each sends enter and leave

  addEventListener('dragenter', (event) => {
    if (!carriesFile(event)) return;
    event.preventDefault();
    depth += 1;
    overlay.hidden = false;
  });
  addEventListener('dragleave', (event) => {
    if (!carriesFile(event)) return;
    depth = Math.max(0, depth - 1);
    overlay.hidden = depth === 0;
  });
  addEventListener('dragover', (event) => {
    if (!carriesFile(event)) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = 'copy';
  });
  addEventListener('drop', async (event) => {
    if (!carriesFile(event)) return;
    event.preventDefault();
    depth = 0;
    overlay.hidden = true;
    take(await filesIn(event.dataTransfer));
  });
  chooser.addEventListener('change', () => {
    take([...chooser.files].map(named));
    chooser.value = ''; // so that the same file can be chosen again
  });
  addEventListener('paste', async (event) => {
    const whole = event.clipboardData?.getData('text/plain') ?? ''; // a spreadsheet's first cell may be empty
    const text = whole.trim();
    const shared = text.length <= mostBytes && program.linkInPasted(text);
    if (shared) {
      await prepare(shared);
      tell(await open('shared', shared, shared));
    } else if (link.view === 'logs' && !text.startsWith('{') && !program.writes()) {
      program.pasteTable(whole);
      wake();
    } else if (/^\{|\n/.test(text) || (/\d *;.*\d/.test(text) && !document.activeElement.matches('input, textarea'))) {
      take([{ name: text.startsWith('{') ? 'pasted.json' : 'pasted.txt', file: new Blob([text]) }]);
    } else {
      typing.paste(text);
    }
  });

  const grade = async (files) => tell(await gradeClass(files, { download, filesIn }));
  if (gradeIsAsked) grade([]);

  // A single file may be anything. Several files are those of a class, lessons and exercises, or logs.
  async function take(files) {
    const [first] = files;
    let refused = '';
    if (await areOfClass(files)) return grade(files);
    if (files.length > 1 && await areTasks(files)) {
      for (const one of files) await take([one]);
      return;
    }
    if (files.length === 1 && first.file.size <= mostBytes) {
      const bytes = new Uint8Array(await first.file.arrayBuffer());
      if (new TextDecoder().decode(bytes).includes('"turns":')) await prepare('?answer='); // they name rounds
      refused = await open(first.name, bytes);
      if (!refused || isOurs(bytes)) return tell(refused);
    }
    const unread = files.length > 0 ? await logs.open(files) : '';
    if (unread && files.length === 1 && await mayBeRoster(first)) return grade(files);
    return tell(unread && refused && /\.(json|md|ya?ml|toml|rtf)$/i.test(first.name) ? refused : unread);
  }

  // Returns an error message, or an empty text.
  async function open(name, given, address = '') {
    if (given.length === 0) return `${name}: the file is empty`;
    const opening = link.bring(program, name, given, address);
    const refused = program.isOpening ? '' : await opening;
    if (refused) return refused;
    aside.leave();
    wake();
    return opening;
  }
}

async function areTasks(files) {
  if (files.length > mostTasks || files.some(({ file }) => file.size > mostBytes)) return false;
  const texts = await Promise.all(files.map(({ file }) => file.text()));
  return texts.every((text) => /"exercise"\s*:|```raftarium/i.test(text));
}

// macOS may store a Korean syllable as its separate letters, which the program would draw one by one.
const named = (file) => ({ name: file.name.normalize(), file });

// True if the file looks like a scenario, a lesson or a link of ours. Its error is then shown, and it is not read as
// logs.
function isOurs(bytes) {
  const beginning = new TextDecoder().decode(bytes.subarray(0, 4096));
  const signs = /"(raftarium(_fuzz)?|exercise|experiment|hand_in|branches)"\s*:|```raftarium|#[shted]=/i;
  return bytes.length === 0 || signs.test(beginning);
}

// Includes the files in dropped folders, named by their paths.
async function filesIn(transfer) {
  const files = [...transfer.files];
  const folders = [...transfer.items].map((item) => item.webkitGetAsEntry?.()).filter((entry) => entry?.isDirectory);
  const found = files.filter((file) => !folders.some((folder) => folder.name === file.name)).map(named);
  while (folders.length > 0 && found.length < mostFiles) {
    const reader = folders.shift().createReader();
    const next = () => new Promise((resolve) => reader.readEntries(resolve, () => resolve([])));
    for (let some = await next(); some.length > 0; some = await next()) { // browsers return 100 at a time
      folders.push(...some.filter((entry) => entry.isDirectory));
      for (const entry of some.filter((one) => one.isFile)) {
        const file = await new Promise((resolve) => entry.file(resolve, () => resolve(undefined)));
        if (file) found.push({ name: entry.fullPath.slice(1).normalize(), file });
      }
    }
  }
  return found;
}

const types = {
  svg: 'image/svg+xml', md: 'text/markdown', json: 'application/json', csv: 'text/csv', zip: 'application/zip',
};

export function download(name, text) {
  const type = types[name.split('.').at(-1)] ?? 'application/octet-stream';
  const anchor = document.createElement('a');
  anchor.href = URL.createObjectURL(new Blob([text], { type }));
  anchor.download = name;
  anchor.click();
  // The browser needs the address until the download begins, and iOS asks the user first.
  setTimeout(() => URL.revokeObjectURL(anchor.href), 60_000);
}
