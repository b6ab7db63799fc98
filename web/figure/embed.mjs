// A figure in a frame (figure.html, to which ?embed=1 leads): reads the address, carries out the article's messages,
// and reports events to it. assets/docs/authors/sharing.md describes both.
/* global createProgram */

import { elementClass, eventNames, ofColours, ofScene } from './element.mjs';
import { once } from './requests.mjs';

async function fetched(name, missing) {
  const response = await fetch(new URL(name, import.meta.url)).catch(() => {
    throw new Error('The figure could not be loaded. Check your network.');
  });
  const isPage = response.headers.get('Content-Type')?.startsWith('text/html'); // some hosts send one for any path
  if (response.ok && !isPage) return response;
  throw new Error(missing ?? `The figure could not be loaded. The server answered ${response.status} for ${name}.`);
}

customElements.define('raft-lab', elementClass({
  script: async () => createProgram,
  // Sets the type, because some servers send a wrong one.
  binary: once(async () => WebAssembly.compileStreaming(
    new Response((await fetched('figure.wasm')).body, { headers: { 'Content-Type': 'application/wasm' } }))),
  async scenario(name, former) {
    const file = `scenarios/${encodeURIComponent(name)}${former ? `.v${former}` : ''}.json`;
    return (await fetched(file, `unknown scenario "${name.slice(0, 40)}"`)).text();
  },
  laboratory: new URL('./', location.href).href,
}));

// A frame reads no other files, so that a link cannot make it fetch them.
const ofFrame = ofScene.filter((name) => name !== 'src');
const figure = /** @type {any} */ (document.createElement('raft-lab'));
if (!figure.load) { // its constructor has thrown
  figure.append('This browser is too old for this figure. It needs Chrome 105, Firefox 110, or Safari and iOS 16.4.');
}
function follow() {
  const query = new URLSearchParams(location.search);
  if (location.hash.startsWith('#s=')) query.set('scenario', location.hash);
  for (const name of [...ofFrame, ...ofColours]) {
    if (query.has(name)) figure.setAttribute(name, query.get(name));
  }
}

const post = (message) => parent !== window && parent.postMessage(message, '*');
/** @type {Map<string, (message: any) => Promise<void>>} */
const commands = new Map(Object.entries({
  load: (message) => figure.load({ ...message, src: undefined }),
  play: () => figure.play(),
  pause: () => figure.pause(),
  seek: ({ t }) => figure.seek(t),
  step: ({ back }) => figure.step(!back),
  do: ({ action }) => figure.do(action),
  colours: (message) => figure.colours(message),
}));
async function obey(data) {
  const { raftarium: name, id } = data;
  try {
    if (!commands.has(name)) throw new Error(`unknown command "${name}"; known: ${[...commands.keys()].join(', ')}`);
    await commands.get(name)(data);
    post({ raftarium: 'done', id, ...figure.state });
  } catch (error) {
    post({ raftarium: 'failed', id, message: error.message });
  }
}
let turn = Promise.resolve();
addEventListener('message', ({ source, data }) => {
  if (source === parent && parent !== window && typeof data?.raftarium === 'string') turn = turn.then(() => obey(data));
});
for (const name of eventNames) figure.addEventListener(name, ({ detail }) => post({ raftarium: name, ...detail }));
addEventListener('hashchange', follow);
follow();
document.body.append(figure);
post({ raftarium: 'listening' });
