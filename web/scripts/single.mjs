// Writes the whole laboratory to one file that opens with a double click, without a server or a network:
//     node single.mjs --page build/wasm/page --out raftarium.html
//
// The file contains the scripts, styles and licences, and the programs as base64.

import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { escaped } from '../answers/html.mjs';
import { bundle } from './esbuild.mjs';

const { values: options } = parseArgs({ options: { page: { type: 'string' }, out: { type: 'string' } } });
for (const name of ['page', 'out']) {
  if (!options[name]) {
    console.error(`single.mjs: --${name} is missing`);
    process.exit(2);
  }
}

const names = readdirSync(options.page);
const version = names.find((name) => /^[0-9a-f]{16}$/.test(name));
if (!version) {
  console.error(`single.mjs: ${options.page}: expected the assembled page, with a folder of its version`);
  process.exit(2);
}
const read = (name) => readFileSync(join(options.page, version, name), 'utf8');
const programs = readdirSync(join(options.page, version)).filter((name) => /(?<!^figure)\.wasm$/.test(name));

// Replaces fetch.js: gives load.mjs the same object, with the program from the file itself.
const fetching = `
window.raftariumFetch = function (address) {
  var name = address.split('/').pop();
  var text = atob(document.getElementById(name).textContent);
  var bytes = new Uint8Array(text.length);
  for (var i = 0; i < text.length; i += 1) bytes[i] = text.charCodeAt(i);
  var response = { ok: true, status: 200, statusText: '', headers: new Headers() };
  return { loaded: text.length, isProgram: true, ended: true, onprogress: null, response: response,
    module: WebAssembly.compile(bytes) };
};
window.raftariumFirst = window.raftariumFetch('raftarium.wasm');`;

const script = bundle(join(options.page, version), 'page.js', ['--minify-whitespace']);
const inScript = (text) => text.replaceAll('</script', '<\\/script');
const worker = `<script type="text/plain" id="worker.js">${inScript(read('worker.js'))}</script>`;
const chapters = `<script type="text/plain" id="chapters.json">${inScript(read('chapters.json'))}</script>`;

const embedded = (name) => `<script type="text/plain" id="${name}">${
  readFileSync(join(options.page, version, name)).toString('base64')}</script>`;
const icon = readFileSync(join(options.page, 'icon.svg')).toString('base64');
const csp = "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; style-src 'unsafe-inline'; " +
  "img-src data:; worker-src blob:; base-uri 'none'; form-action 'none'";

// The replacement is a function because replace() would interpret a $ in a script.
const replaced = (text, from, to) => {
  if (!from.test(text)) throw new Error(`single.mjs: index.html has no ${from}`);
  return text.replace(from, () => to);
};
let html = readFileSync(join(options.page, 'index.html'), 'utf8');
html = replaced(html, /(?<=<html)/, ' data-whole');
html = replaced(html, /(?<=Content-Security-Policy" content=")[^"]*/, csp);
html = replaced(html, /<script data-program=[^]*?<\/script>/,
  [...programs.map(embedded), worker, chapters, `<script>${fetching}\n</script>`].join('\n'));
html = replaced(html, /<link rel="stylesheet"[^>]*>/, `<style>\n${read('style.css')}</style>`);
html = replaced(html, /<link rel="icon"[^>]*>/, `<link rel="icon" href="data:image/svg+xml;base64,${icon}">`);
html = replaced(html, /<link rel="manifest"[^>]*>\n/, '');
html = html.replace(/<link rel="(modulepreload|help|index|apple-touch-icon)"[^>]*>\n/g, '');
html = replaced(html, / *<p class="chapters"><a href="answers\/.*\n/, '');
html = replaced(html, /<a href="licences.txt">.*<\/a>/, `<details><summary>Licences</summary><pre>${
  escaped(readFileSync(join(options.page, 'licences.txt'), 'utf8'))}</pre></details>`);
html = replaced(html, /<script type="module" src=[^>]*><\/script>/,
  `<script type="module">\n${inScript(script)}</script>`);

const aside = `${options.out}.new`;
writeFileSync(aside, html);
renameSync(aside, options.out);
console.log(`${options.out}: ${(html.length / 1e6).toFixed(1)} MB`);
