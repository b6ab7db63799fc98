// Puts the site together: node assemble.mjs --page FOLDER --program FOLDER --out FOLDER --former FOLDER
//     --scenarios FOLDER --article FOLDER [--split WASM-SPLIT] [--uncompressed] [--partial]
//
// Files that belong to one version are in a folder named after its content, so browsers can cache them forever. Files
// with a fixed name (index.html, the service worker, the manifest, the icons) are beside it. Compressible files are
// also written as .gz and .br, for servers that send these; --uncompressed skips that and is quicker.
// --partial writes only what a first visit loads, for serve_first.mjs.

import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { writeCompressed } from './compress.mjs';
import { compact, minify } from './esbuild.mjs';
import { builtInScenarios, bundleOf, fontsOf, formerScenarios, scriptOf } from './figure_files.mjs';
import { licences } from './licences.mjs';
import { split } from './split.mjs';

const { values: options } = parseArgs({
  options: { page: { type: 'string' }, program: { type: 'string' }, out: { type: 'string' },
    former: { type: 'string' }, article: { type: 'string' },
    split: { type: 'string' }, scenarios: { type: 'string' },
    uncompressed: { type: 'boolean' }, partial: { type: 'boolean' } },
});
for (const name of ['page', 'program', 'out', 'former', 'scenarios', 'article']) {
  if (!options[name]) {
    console.error(`assemble.mjs: --${name} FOLDER is missing`);
    process.exit(2);
  }
}

const scenarios = builtInScenarios(options.scenarios);

// A failed split is no error: the page also works with one part, and programs of other em++ versions may not be
// splittable.
async function parts(name) {
  try {
    if (options.split) return await split(options.split, options.program, name, scenarios);
  } catch (error) {
    console.error(`${name}.wasm was not split, so its first picture takes longer: ${error.message}`);
  }
  return [readFileSync(join(options.program, `${name}.wasm`))];
}

// The same text as classroom::former_copies() returns.
function formerCopies(root) {
  const folders = ['exercises', 'lessons', 'scenarios'];
  return folders.flatMap((folder) => readdirSync(join(root, folder)).sort().map((name) => {
    const text = readFileSync(join(root, folder, name), 'utf8');
    return `${folder}/${name} ${JSON.stringify(name.endsWith('.json') ? JSON.parse(text) : text)}\n`;
  })).join('');
}

// The same text as lab::rule_files() returns.
function ruleFiles() {
  const read = (path) => readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
  const sources = read('engine/world/lab/telling/rule_sources.txt').trim().split('\n');
  const bugs = readdirSync(new URL('../assets/bugs', import.meta.url)).filter((name) => name.endsWith('.json')).sort();
  return [...sources, ...bugs.map((name) => `assets/bugs/${name}`)].map((path) => `\f${path}\n${read(path)}`).join('');
}

const page = (name) => readFileSync(join(options.page, name), 'utf8');
const sha256 = (data, encoding) => createHash('sha256').update(data).digest(encoding);
const program = (name) => readFileSync(join(options.program, name));

// Name -> content: files in the version's folder, and files with a fixed name. The figure is a page of its own, which
// the laboratory neither loads nor keeps.
const versioned = new Map();
const ofFigure = new Map();
const fixed = new Map();

// The files that the laboratory loads on demand: name -> function that returns the content.
const onDemand = {
  'logs.js': () => program('logs.js'),
  'logs.wasm': () => program('logs.wasm'),
  'hunt.js': () => `${program('hunt.js')}\n${page('worker.js')}\n${page('hunter.js')}`,
  'hunt.wasm': () => program('hunt.wasm'),
  'experiments.js': () => `${scriptOf(options.program, 'experiments')}\n${bundleOf('experiments/experiments.mjs')}`,
  'experiments.wasm': () => program('experiments.wasm'),
  'runs.js': () => `${program('runs.js')}\n${page('worker.js')}\n${page('../experiments/runner.js')}`,
  'runs.wasm': () => program('runs.wasm'),
  'editor.js': () => `${scriptOf(options.program, 'editor')}\n${bundleOf('editor/editor.mjs')}`,
  'editor.wasm': () => program('editor.wasm'),
  'grader.js': () => `${program('grader.js')}\n${page('grading.js')}`,
  'grader.wasm': () => program('grader.wasm'),
  'take.js': () => `${scriptOf(options.program, 'take')}\n${bundleOf('take/take.mjs')}`,
  'take.wasm': () => program('take.wasm'),
  'all.fonts': () => fontsOf(options.program).all, // the figure uses them too
};
// former.txt opens links and work from earlier releases. rules.txt has the sources and counterexamples of the rules.
const late = ['former.txt', 'rules.txt', ...Object.keys(onDemand)];
versioned.set('rules.txt', ruleFiles());
versioned.set('former.txt', formerCopies(options.former));

if (!options.partial) {
  for (const [name, make] of Object.entries(onDemand)) versioned.set(name, make());
  const [figureWasm, figureRest] = await parts('figure');
  const fonts = fontsOf(options.program);
  const script = bundleOf('figure/embed.mjs', { hasRest: !!figureRest, hasPlainFonts: !!fonts.plain });
  ofFigure.set('figure.js', minify(`${scriptOf(options.program, 'figure')}\n${script}`, ['--format=esm']));
  ofFigure.set('figure.wasm', figureWasm);
  if (figureRest) ofFigure.set('figure.rest.wasm', figureRest);
  if (fonts.plain) ofFigure.set('plain.fonts', fonts.plain);
  for (const [name, text] of [...scenarios, ...formerScenarios(scenarios, join(options.former, 'scenarios'))]) {
    ofFigure.set(`scenarios/${name}.json`, text);
  }
}

const [wasm, rest] = await parts('raftarium');
versioned.set('raftarium.wasm', wasm);
if (rest) {
  versioned.set('raftarium.rest.wasm', rest);
  versioned.set('warm.js', minify(page('warm.js')));
}
versioned.set('raftarium.js', minify(program('raftarium.js').toString()));
// Named .js because many servers send .mjs with a type that browsers do not run.
versioned.set('page.js', minify(bundleOf('page/page.mjs', {
  firstBytes: wasm.length,
  restBytes: rest?.length ?? 0,
  lateBytes: Object.fromEntries(['logs', 'experiments', 'runs', 'editor'].map((name) =>
    [name, versioned.get(`${name}.wasm`)?.length ?? 0])),
  isPartial: Boolean(options.partial),
})));
versioned.set('style.css', compact(page('colours.css') + page('style.css'), 'css'));

// The fixed files contain the version, and index.html the hashes of its scripts, so the version has to cover their
// text too.
const templates = ['index.html', 'early.js', 'trouble.js', 'fetch.js', 'sw.js', '../figure/figure.html'];
const content = createHash('sha256');
for (const [name, data] of [...versioned, ...ofFigure]) content.update(name).update(data);
for (const name of templates) content.update(page(name));
// The folder of a partial page also gets the missing programs, whose content is unknown yet. Browsers cache those
// forever too, so its name must never be used again.
if (options.partial) content.update(randomUUID());
const version = content.digest('hex').slice(0, 16);

function fill(template, values) {
  return template.replace(/@([A-Z]+)@/g, (whole, name) => {
    if (!(name in values)) throw new Error(`assemble.mjs: no value for ${whole}`);
    return values[name];
  });
}

// These scripts run in any browser, because they tell users of old ones what is missing.
const [early, trouble, fetching] = ['early.js', 'trouble.js', 'fetch.js']
  .map((name) => minify(page(name), ['--target=es5']).trim());
const inline = [early, trouble, fetching].map((text) => `'sha256-${sha256(text, 'base64')}'`);
const modules = ['raftarium.js', 'page.js'];
fixed.set('index.html', fill(page('index.html'), {
  VERSION: version,
  EARLY: early,
  TROUBLE: trouble,
  FETCH: fetching,
  WARM: rest ? `${version}/warm.js` : '',
  MODULES: modules.map((name) => `<link rel="modulepreload" href="${version}/${name}">`).join('\n'),
  CSP: [
    "default-src 'none'",
    `script-src 'self' 'wasm-unsafe-eval' ${inline.join(' ')}`,
    "style-src 'self'",
    "img-src 'self'",
    "connect-src 'self'",
    "manifest-src 'self'",
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; '),
}));
for (const name of readdirSync(options.page).sort()) {
  if (name.endsWith('.svg') || name.endsWith('.webmanifest')) fixed.set(name, page(name));
}
const inVersion = (names) => names.map((name) => `${version}/${name}`);
fixed.set('sw.js', minify(fill(page('sw.js'), {
  VERSION: version,
  FILES: JSON.stringify([...fixed.keys(), ...inVersion([...versioned.keys()].filter((name) => !late.includes(name)))]),
  LATE: JSON.stringify(inVersion(late)),
})));

const figureStyle = 'html, body, raft-lab { height: 100%; margin: 0 }';
const figurePage = fill(page('../figure/figure.html'), {
  VERSION: version,
  STYLE: figureStyle,
  CSP: `default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self'; connect-src 'self'; ` +
    `style-src 'sha256-${sha256(figureStyle, 'base64')}'; base-uri 'none'; form-action 'none'`,
});
if (!options.partial) fixed.set('figure.html', figurePage);

for (const name of readdirSync(options.article)) fixed.set(name, readFileSync(join(options.article, name)));

fixed.set('licences.txt', licences(options.program));

// Write to another folder and rename it, so that a running server never sees half of the site.
const aside = `${options.out}.new`;
rmSync(aside, { recursive: true, force: true });
mkdirSync(join(aside, version, 'scenarios'), { recursive: true });
const sizes = {};
function write(name, data) {
  const bytes = Buffer.from(data);
  if (options.uncompressed) {
    writeFileSync(join(aside, name), bytes);
    return;
  }
  sizes[name] = writeCompressed(join(aside, name), bytes);
}
for (const [name, data] of [...versioned, ...ofFigure]) write(`${version}/${name}`, data);
for (const [name, data] of fixed) write(name, data);
rmSync(options.out, { recursive: true, force: true });
renameSync(aside, options.out);
if (options.uncompressed) process.exit();

const total = { raw: 0, gzip: 0, brotli: 0 };
for (const size of Object.values(sizes)) {
  for (const kind of Object.keys(total)) total[kind] += size[kind];
}
const row = (name, ...columns) => {
  console.log(name.padEnd(20) + columns.map((column) => String(column).padStart(10)).join(''));
};
row('bytes', ...Object.keys(total));
for (const name of [...versioned.keys(), ...ofFigure.keys()]) {
  if (!name.includes('/')) row(name, ...Object.values(sizes[`${version}/${name}`]));
}
row('all files', ...Object.values(total));
