// Bundles and minifies with esbuild. It rewrites no syntax, so the sources decide which browsers can run the page.

import { spawnSync } from 'node:child_process';

const minifying = ['--minify-whitespace', '--minify-identifiers'];

/**
 * @param {string[]} flags
 * @param {{ input?: string, cwd?: string }} options
 */
function esbuild(flags, options) {
  const done = spawnSync('esbuild', [...flags, '--charset=utf8', '--log-level=error'],
    { ...options, encoding: 'utf8', maxBuffer: Infinity });
  if (done.error) throw new Error(`esbuild could not be started; is it installed? ${done.error.message}`);
  if (done.status !== 0) throw new Error(`esbuild: ${done.stderr}`);
  return done.stdout;
}

/**
 * Returns one module that contains `main` and everything it imports.
 * @param {string} folder
 * @param {string} main path within the folder
 * @param {string[]} flags
 */
export function bundle(folder, main, flags = []) {
  return esbuild([main, '--bundle', '--format=esm', ...flags], { cwd: folder });
}

/**
 * Removes comments and white space from a script, and shortens its local names.
 * @param {string} text
 * @param {string[]} flags
 */
export function minify(text, flags = []) {
  return esbuild([...minifying, ...flags], { input: text });
}

/**
 * Removes only comments and white space.
 * @param {string} text
 * @param {'js' | 'css'} language
 */
export function compact(text, language) {
  return esbuild(['--minify-whitespace', `--loader=${language}`], { input: text });
}
