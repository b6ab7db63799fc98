// Puts the site together: node assemble.mjs [--first] --program FOLDER --out FOLDER
//
// Files that belong to one version are in a folder named after its content, so browsers can cache them forever. Files
// with a fixed name (index.html, the service worker, the manifest, the icons) are beside it. Compressible files are
// also written as .gz and .br, for servers that send these.
//
// The worksheet's solutions go into a folder beside the site, from which only `release.mjs --solutions` takes them.
//
// --first makes the first stage, which needs only the laboratory's program (page/first_stage.mjs).

import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { versionMark } from '../answers/layout.mjs';
import { answerPages, sharedFiles, waitingPages } from '../answers/pages.mjs';
import { writeCompressed } from './compress.mjs';
import { compact, minify } from './esbuild.mjs';
import { builtInScenarios, bundleOf, formerScenarios, scriptOf } from './figure_files.mjs';
import { previewTags } from './previews.mjs';
import { solutionsOf } from './solutions.mjs';

const { values: options } = parseArgs({
  options: { program: { type: 'string' }, out: { type: 'string' }, first: { type: 'boolean' } },
});
for (const name of ['program', 'out']) {
  if (!options[name]) {
    console.error(`assemble.mjs: --${name} FOLDER is missing`);
    process.exit(2);
  }
}

const inSources = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const page = (name) => readFileSync(inSources(`web/page/${name}`), 'utf8');
const sha256 = (data, encoding) => createHash('sha256').update(data).digest(encoding);
const program = (name) => readFileSync(join(options.program, name));

// Name -> content: files in the version's folder, and files with a fixed name. The figure is a page of its own, which
// the laboratory neither loads nor keeps.
/** @type {Map<string, string | Buffer>} */
const versioned = sharedFiles();
const ofFigure = new Map();
const fixed = new Map();

// Scripts are named .js because many servers send .mjs with a type that browsers do not run.
const programBytes = {};
for (const name of options.first ? ['raftarium'] : ['raftarium', 'logs', 'grader']) {
  versioned.set(`${name}.js`, `${scriptOf(options.program, name)}export default createProgram;\n`);
  versioned.set(`${name}.wasm`, program(`${name}.wasm`));
  programBytes[name] = versioned.get(`${name}.wasm`).length;
}
versioned.set('page.js', minify(bundleOf('page/page.mjs', { programBytes }, options.first)));
versioned.set('worker.js', scriptOf(options.program, 'raftarium') + minify(bundleOf('page/worker.mjs')));
versioned.set('chapters.json', JSON.stringify(readdirSync(inSources('assets/answers')).sort()
  .filter((name) => /^\d.*\.md$/.test(name))
  .map((name) => `${name}\n${readFileSync(inSources(`assets/answers/${name}`), 'utf8')}`)));
versioned.set('style.css', compact(page('colours.css') + page('style.css'), 'css'));

if (options.first) {
  ofFigure.set('figure.js', minify(bundleOf('figure/first_stage.mjs')));
} else {
  ofFigure.set('figure.js', scriptOf(options.program, 'figure') + minify(bundleOf('figure/embed.mjs')));
  ofFigure.set('figure.wasm', program('figure.wasm'));
  const scenarios = builtInScenarios(inSources('assets/scenarios'));
  for (const [name, text] of [...scenarios, ...formerScenarios(scenarios, inSources('assets/former/scenarios'))]) {
    ofFigure.set(`scenarios/${name}.json`, text);
  }
}

const [answers, solutions] = options.first ? [waitingPages(), []] : answerPages(options.program);
// For offline use. The steps' pictures are too many.
const chapters = [...answers.keys()].filter((name) => /^answers\/(?!steps\/)/.test(name));

// The fixed files contain the version, and index.html the hashes of its scripts, so the version has to cover their
// text too.
const templates = ['index.html', 'early.js', 'trouble.js', 'fetch.js', 'sw.js', '../figure/figure.html'];
const content = createHash('sha256');
for (const [name, data] of [...versioned, ...ofFigure, ...answers]) content.update(name).update(data);
for (const name of templates) content.update(page(name));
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
const about = 'A laboratory for Raft, the consensus algorithm behind etcd and Consul. Crash a server, cut a link, ' +
  'step back in time, and see why the cluster holds.';
fixed.set('index.html', fill(page('index.html'), {
  ABOUT: about,
  PREVIEW: previewTags('Raftarium: a Raft laboratory', about),
  VERSION: version,
  RELEASE: /^project\(Raftarium VERSION (\S+)/m.exec(readFileSync(inSources('CMakeLists.txt'), 'utf8'))[1],
  EARLY: early,
  TROUBLE: trouble,
  FETCH: fetching,
  ANSWERS: options.first ? '' : '<link rel="index" href="answers/index.html">', // page/page.mjs looks for it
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
for (const name of readdirSync(inSources('web/page')).sort()) {
  if (/\.(svg|png|webmanifest)$/.test(name)) fixed.set(name, readFileSync(inSources(`web/page/${name}`)));
}
const inVersion = (names) => names.map((name) => `${version}/${name}`);
if (!options.first) {
  fixed.set('sw.js', minify(fill(page('sw.js'), {
    VERSION: version,
    FILES: JSON.stringify([...fixed.keys(), ...chapters, ...inVersion([...versioned.keys()])]),
  })));
}

const figureStyle = 'html, body, raft-lab { height: 100%; margin: 0 }';
const figurePage = fill(page('../figure/figure.html'), {
  VERSION: version,
  STYLE: figureStyle,
  CSP: `default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self'; connect-src 'self'; ` +
    `style-src 'sha256-${sha256(figureStyle, 'base64')}'; base-uri 'none'; form-action 'none'`,
});
fixed.set('figure.html', figurePage);

for (const [name, text] of answers) fixed.set(name, text.replaceAll(versionMark, version));

fixed.set('licences.txt', program('licences.txt'));

// Write to another folder and rename it, so that a running server never sees half of the site.
const aside = `${options.out}.new`;
rmSync(aside, { recursive: true, force: true });
mkdirSync(join(aside, version, 'scenarios'), { recursive: true });
mkdirSync(join(aside, 'answers/steps'), { recursive: true });
const write = (name, data) => writeCompressed(join(aside, name), Buffer.from(data));
for (const [name, data] of [...versioned, ...ofFigure]) write(`${version}/${name}`, data);
for (const [name, data] of fixed) write(name, data);
rmSync(options.out, { recursive: true, force: true });
renameSync(aside, options.out);

rmSync(solutionsOf(options.out), { recursive: true, force: true });
for (const [name, text] of solutions) {
  mkdirSync(join(solutionsOf(options.out), dirname(name)), { recursive: true });
  writeFileSync(join(solutionsOf(options.out), name), text.replaceAll(versionMark, version));
}
