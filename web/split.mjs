// Splits the program in two, so that the first picture does not wait for all of it.
//
// The first part has every function that a first picture calls; the second joins its function table later
// (page/load.mjs). To find these functions, the program runs here with a WebGL that does nothing, and opens every
// scenario in windows of several sizes.

import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { firstLesson } from './page/link.mjs';
import { Program } from './page/program.mjs';

const sizes = [[320, 568], [390, 844], [844, 390], [768, 1024], [960, 600], [1280, 800], [1440, 900], [1920, 1080],
  [2560, 1440]];
// The WebAssembly features that em++ may use (engine/cmake/RaftariumOptions.cmake).
const features = ['mutable-globals', 'sign-ext', 'nontrapping-float-to-int', 'bulk-memory'];

// A WebGL 2 context in which every call succeeds and draws nothing.
const drawsNothing = new Proxy({}, {
  get(own, name) {
    if (name in own || typeof name === 'symbol') return own[name];
    if (/^[A-Z]/.test(name)) return 1; // a constant
    if (name === 'getProgramParameter') return () => 1;
    if (name === 'getActiveUniform') return () => ({ name: 'scale', size: 1 });
    if (name === 'getSupportedExtensions') return () => [];
    return () => ({});
  },
});

// `tool`: Binaryen's wasm-split, with the other Binaryen tools in the same folder. `program`: the folder of
// raftarium.wasm and raftarium.js. Returns both parts.
export async function split(tool, program, scenarios) {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-split-'));
  try {
    const file = (name) => join(folder, name);
    const run = (name, ...args) =>
      execFileSync(join(dirname(tool), name), [...features.map((one) => `--enable-${one}`), ...args]);
    const whole = join(program, 'raftarium.wasm');
    run('wasm-split', '--instrument', whole, '-o', file('watched.wasm'));
    copyFileSync(join(program, 'raftarium.js'), file('raftarium.mjs')); // so that node loads it as a module
    const { default: createProgram } = await import(pathToFileURL(file('raftarium.mjs')).href);
    const names = readdirSync(scenarios).filter((name) => name.endsWith('.json') && name !== 'schema.json');
    const called = await functionsOfFirstPictures(createProgram, readFileSync(file('watched.wasm')),
      names.map((name) => name.replace('.json', '')));
    writeFileSync(file('called'), called);
    run('wasm-split', whole, `--profile=${file('called')}`, '--placeholder-namespace=later',
      '-o1', file('first'), '-o2', file('rest'));
    const rewritten = (part, change) => {
      run('wasm-dis', file(part), '-o', file('text'));
      writeFileSync(file('text'), change(readFileSync(file('text'), 'latin1')), 'latin1');
      run('wasm-as', file('text'), '-o', file(part));
      return readFileSync(file(part));
    };
    return [rewritten('first', (text) => withOnePlaceholder(alikeTogether(text))), rewritten('rest', alikeTogether)];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

// Orders the functions so that they compress better: those with floating point apart from the others, and those that
// begin alike next to each other. The most called ones get the numbers below 128, which take one byte.
function alikeTogether(text) {
  const functions = /^ \(func [^]*?\n \)\n/gm;
  const calls = new Map();
  for (const [, name] of text.matchAll(/\(call (\$[^\s)]+)/g)) calls.set(name, (calls.get(name) ?? 0) + 1);
  const all = (text.match(functions) ?? []).map((code) => {
    const hasFloats = (code.match(/f(32|64)\./g)?.length ?? 0) * 400 > code.length;
    const shape = code.replace(/^.*\n( +\(local .*\n)*/, '').replace(/\$[\w$]+|[\s()]+|offset=\d+|-?\d{3,}/g, '');
    return { code, key: Number(hasFloats) + shape, calls: calls.get(/\$\S+/.exec(code)[0]) ?? 0 };
  });
  const imported = text.match(/^ \(import "(?!later").*\(func /gm)?.length ?? 0;
  const often = all.sort((a, b) => b.calls - a.calls).splice(0, Math.max(0, 128 - imported));
  const ordered = [...often, ...all.sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))];
  return text.replace(functions, () => ordered.shift().code);
}

// wasm-split imports one placeholder for each function of the second part that is in the first part's table, which
// adds kilobytes of names. They only have to trap calls that come too early, so one function replaces them all.
function withOnePlaceholder(text) {
  const placeholders = new Set();
  const alone = text.replace(/^ *\(import "later" .*\(func (\$[^\s)]+).*\n/gm, (line, name) => {
    placeholders.add(name);
    return '';
  });
  if (placeholders.size === 0) throw new Error('wasm-split writes its placeholders in an unknown format');
  const inTable = (name) => (placeholders.has(name) ? '$later' : name);
  return alone
    .replace(/^ *\(elem .*$/gm, (table) => table.replace(/\$[^\s)]+/g, inTable))
    .replace(/\)\s*$/, ' (func $later (unreachable))\n)\n');
}

// Returns wasm-split's profile: a hash of the program, then four bytes per function, 0 if it was not called.
async function functionsOfFirstPictures(createProgram, binary, scenarios) {
  const canvas = { getContext: () => drawsNothing, addEventListener() {} };
  const document = { querySelector: () => canvas };
  Object.assign(globalThis, { window: globalThis, document, WebGLRenderingContext: class {} });
  let /** @type {any} */ exports;
  const module = await createProgram({
    page: new Proxy({}, { get: () => () => {} }),
    instantiateWasm(imports, receive) {
      WebAssembly.instantiate(binary, imports).then(({ instance, module }) => {
        exports = instance.exports;
        receive(instance, module);
      });
      return {};
    },
  });
  const program = new Program(module);
  if (!program.start(true, false, false)) throw new Error('split.mjs: the program does not start');
  const drawFirst = (open) => {
    for (const [width, height] of sizes) {
      const refusal = open();
      if (refusal) throw new Error(`split.mjs: ${refusal}`);
      program.resize(width, height, width * 2, height * 2);
      program.prefer(width > height, false);
      program.draw(1 / 60);
    }
  };
  drawFirst(() => program.openLesson(firstLesson));
  for (const name of scenarios) {
    drawFirst(() => {
      const refusal = program.open(name);
      program.play(true);
      return refusal;
    });
  }
  program.setNonstop();
  program.present();
  drawFirst(() => program.open(scenarios[0]));
  const bytes = exports.__write_profile(0, 0);
  const at = module._text_in(bytes);
  exports.__write_profile(at, bytes);
  return module.HEAPU8.slice(at, at + bytes);
}
