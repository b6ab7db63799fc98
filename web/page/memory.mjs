// Texts that the page stores on this device. Storage may be forbidden, for example in a frame of another site; then
// nothing outlasts the page.

const prefix = 'raftarium.';
// Names that begin with "visit " last only as long as the tab.
const isOfVisit = (name) => name.startsWith('visit ');
const storeOf = (name) => (isOfVisit(name) ? sessionStorage : localStorage);
/** @type {Map<string, string | undefined>} the texts of this visit that the browser has refused */
const unstored = new Map();

export function recall(name) {
  if (unstored.has(name)) return unstored.get(name);
  try {
    return storeOf(name).getItem(prefix + name) ?? undefined;
  } catch {
    return undefined;
  }
}

// Sessions are stored as "session 1", "session 2" and so on (viz/app/document/session_store.h). Returns a name that
// identifies the session in this place, because another one may take the place later. Empty if there is none.
export function sessionIn(place) {
  const [, title, , first] = recall(`session ${place}`)?.split('\n', 1)[0].split('\t') ?? [];
  return title ? `${place} ${first ?? title}` : '';
}

export function keepsSessions() {
  try {
    return Object.keys(localStorage).some((key) => key.startsWith(`${prefix}session `));
  } catch {
    return false;
  }
}

// Returns why stored texts may soon be lost, as a sentence's beginning, or an empty text.
export function threat() {
  const nearlyFull = 4_500_000; // characters; browsers allow about five million
  try {
    if (JSON.stringify(localStorage).length > nearlyFull) return "The browser's storage is nearly full";
  } catch {
    return ''; // remember() reports it
  }
  return navigator.vendor.startsWith('Apple') ? 'This browser deletes your work after seven days without a visit' : '';
}

// An undefined value deletes the text. Returns what prevented it, as a sentence's beginning, or an empty text.
export function remember(name, value) {
  try {
    if (value === undefined) {
      storeOf(name).removeItem(prefix + name);
    } else {
      storeOf(name).setItem(prefix + name, value);
    }
    unstored.delete(name);
    return '';
  } catch (error) {
    if (isOfVisit(name)) unstored.set(name, value);
    // The storage is shared by all pages of the host.
    const isFull = /quota/i.test(error.name);
    return isFull ? `The browser's storage for ${location.host || 'this page'} is full`
      : 'The browser does not let this page store anything';
  }
}
