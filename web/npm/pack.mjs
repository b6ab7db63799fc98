// Makes the npm package: node pack.mjs --program build/wasm/bin --version X.Y.Z --out build/packages
// Prints the path of the packed file.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { builtInScenarios, bundleOf, formerScenarios, scriptOf } from '../scripts/figure_files.mjs';

const { values: options } = parseArgs({
  options: { program: { type: 'string' }, version: { type: 'string' }, out: { type: 'string' } },
});
if (!options.program || !options.version || !options.out) {
  console.error('usage: node pack.mjs --program FOLDER --version VERSION --out FOLDER');
  process.exit(2);
}
const root = fileURLToPath(new URL('../../', import.meta.url));
const read = (path) => readFileSync(join(root, path), 'utf8');

// The type of actions comes from the schema of scenarios, so it has every action and field that the engine has.
function typeOfActions(definitions) {
  const ofTime = /^((at|after)(_ms|_us)?|step|when|skip)$/;
  const plain = { string: 'string', integer: 'number', number: 'number', boolean: 'boolean' };
  const typeOf = (schema) => {
    if (schema.$ref) return typeOf(schema.$ref.split('/').slice(2).reduce((all, key) => all[key], definitions));
    if (schema.const) return JSON.stringify(schema.const);
    if (schema.enum) return schema.enum.map((one) => JSON.stringify(one)).join(' | ');
    if (schema.type === 'array') return `(${typeOf(schema.items ?? {})})[]`;
    return plain[schema.type] ?? (schema.anyOf ?? schema.oneOf)?.map(typeOf).join(' | ') ?? 'unknown';
  };
  const actions = Object.entries(definitions).filter(([name]) => name.startsWith('do_')).map(([, action]) => {
    const needed = ['do', ...action.required ?? []];
    const fields = Object.entries(action.properties).filter(([name]) => !ofTime.test(name)).map(([name, field]) =>
      `${field.description ? `    /** ${field.description} */\n` : ''}` +
      `    ${name}${needed.includes(name) ? '' : '?'}: ${typeOf(field)};\n`);
    return `  | {\n${fields.join('')}  }`;
  });
  return `/** An action as in a scenario file, without a time. */\nexport type Action =\n${actions.join('\n')};\n`;
}

const binary = readFileSync(join(options.program, 'figure.wasm')).toString('base64');
const scenarios = builtInScenarios(join(root, 'assets/scenarios'));
const former = formerScenarios(scenarios, join(root, 'assets/former/scenarios'));
const manifest = {
  name: 'raftarium',
  version: options.version,
  description: 'A Raft cluster in a simulated world: as an element for articles, and without a screen for tests',
  keywords: ['raft', 'consensus', 'simulation', 'deterministic', 'web-component'],
  license: 'MIT',
  type: 'module',
  types: './index.d.ts',
  exports: {
    '.': { types: './index.d.ts', default: './index.js' },
    './element': { types: './element.d.ts', default: './element.js' },
    './schema.json': './schema.json',
    './package.json': './package.json',
  },
  sideEffects: ['./element.js'],
  engines: { node: '>=26' },
};
const files = {
  'package.json': `${JSON.stringify(manifest, null, 2)}\n`,
  'index.js': bundleOf('npm/world.mjs'),
  'element.js': bundleOf('npm/define.mjs'),
  'program.js': `${scriptOf(options.program, 'figure')}export default createProgram;\n` +
    `export const binary = '${binary}';\n`,
  'scenarios.js': `export default new Map(${JSON.stringify([...scenarios])});\n`,
  'former.js': `export default new Map(${JSON.stringify([...former])});\n`,
  'action.d.ts': typeOfActions(JSON.parse(read('assets/scenarios/schema.json')).$defs),
  'index.d.ts': read('web/npm/index.d.ts'),
  'element.d.ts': read('web/npm/element.d.ts'),
  'schema.json': read('assets/scenarios/schema.json'),
  'README.md': read('web/npm/README.md'),
  LICENSE: read('LICENSE'),
  'licences.txt': readFileSync(join(options.program, 'licences.txt')),
};

const folder = mkdtempSync(join(tmpdir(), 'raftarium-npm-'));
try {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const out = resolve(options.out);
  mkdirSync(out, { recursive: true });
  const words = ['pack', '--offline', '--loglevel=error', '--pack-destination', out];
  console.log(join(out, execFileSync('npm', words, { cwd: folder, encoding: 'utf8' }).trim()));
} finally {
  rmSync(folder, { recursive: true });
}
