// The program and the built-in scenarios, as modules that are imported on first use. Bundlers, browsers and
// node all find a module without any setting, which is not so for a .wasm file.

import { once } from '../figure/requests.mjs';

function bytesOf(base64) {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}

/** @type {import('../figure/stage.mjs').Source} */
export const source = {
  script: async () => (await import('./program.js')).default,
  binary: once(async () => WebAssembly.compile(bytesOf((await import('./program.js')).binary))),
  async scenario(name, former) {
    const copy = former && (await import('./former.js')).default.get(`${name}.v${former}`);
    if (copy) return copy;
    const { default: all } = await import('./scenarios.js');
    if (all.has(name)) return all.get(name);
    throw new Error(`unknown scenario "${name.slice(0, 40)}"; known: ${[...all.keys()].join(', ')}`);
  },
};
