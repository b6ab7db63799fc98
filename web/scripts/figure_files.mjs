// The figure's files, for the site (assemble.mjs) and for the npm package (npm/pack.mjs).

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundle, compact, minify } from './esbuild.mjs';
import { releases } from '../figure/releases.mjs';

const web = fileURLToPath(new URL('..', import.meta.url));
const read = (path) => readFileSync(join(web, path), 'utf8');

// Joins a module of web/ with all that it imports. Files named .js stay imports, because the build writes them.
// `build`: what page/build.mjs or figure/build.mjs exports. esbuild drops the code after `FIRST_STAGE &&` unless
// `isFirstStage` is set.
export function bundleOf(main, build = {}, isFirstStage = false) {
  const styles = main.startsWith('page/') ? undefined : compact(read('figure/figure.css'), 'css');
  return bundle(web, main, ['--external:*.js', `--define:BUILD=${JSON.stringify({ styles, ...build })}`,
    `--define:FIRST_STAGE=${isFirstStage}`]);
}

// The script that em++ has written for a program, without its exports. It defines createProgram.
export function scriptOf(folder, name) {
  const text = readFileSync(join(folder, `${name}.js`), 'utf8');
  return minify(text.replace(/\nif \(typeof exports === 'object'[^]*$/, '\n'), ['--minify-syntax']);
}

// Returns name -> JSON.
export function builtInScenarios(folder) {
  const names = readdirSync(folder).sort().filter((name) => name.endsWith('.json') && name !== 'schema.json');
  return new Map(names.map((name) => [name.replace('.json', ''), readFileSync(join(folder, name), 'utf8')]));
}

// "NAME.vVERSION" -> text: each scenario as each earlier release plays it, so that a figure needs only one request. The
// rule is that of classroom::built_in_scenario() (engine/world/classroom/catalog/former.h).
/** @param {Map<string, string>} scenarios today's */
export function formerScenarios(scenarios, folder) {
  const copies = builtInScenarios(folder);
  const names = new Set([...scenarios.keys(), ...copies.keys()].map((name) => name.split('.')[0]));
  const all = new Map();
  for (const name of names) {
    let text = scenarios.get(name);
    for (const { version, mark } of [...releases].reverse()) {
      const played = `"raftarium": ${Math.max(version, releases[1].version)}`;
      text = copies.get(name + mark) ?? text?.replace(/"raftarium": *\d+/, played);
      if (text) all.set(`${name}.v${version}`, text);
    }
  }
  return all;
}
