#!/usr/bin/env node
// Serves the page while the rest of it is built: node serve_first.mjs PORT PARTIAL COMPLETE COMMAND...
//
// The folder PARTIAL has what a first visit loads (assemble.mjs --partial). COMMAND writes the whole page to the folder
// COMPLETE, which is served from then on. A tab that opened the partial page stays on it: when it needs a missing
// program, it polls VERSION/built (page/building.mjs), and then gets that program from the complete page.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { announce, filesOf, isMain, listen } from './serve.mjs';

/** @param {string} folder */
const versionIn = (folder) => readdirSync(folder).find((name) => /^[0-9a-f]{16}$/.test(name));

// Reloads by script, because a refresh by <meta> only scrolls if the address has a fragment.
const waitingFigure = '<!doctype html><html lang="en"><meta charset="utf-8"><title>Raftarium</title>' +
  '<link rel="icon" href="icon.svg"><p>The figure is still being built, and starts by itself in a minute or two.</p>' +
  '<script>setTimeout(() => location.reload(), 2000)</script></html>\n';
const failure = 'This part of the page could not be built. The terminal shows why.\n';

/**
 * Returns a listening server, like serve(). Call its `built` with the outcome of the build.
 * @param {string} partial
 * @param {string} complete
 * @param {number} port
 */
export async function serveFirst(partial, complete, port) {
  const version = versionIn(partial);
  const ofPartial = await filesOf(partial);
  /** @type {{ version: string, answer: typeof ofPartial } | undefined} */
  let whole;
  let hasFailed = false;

  const server = await listen(port, (request, response) => {
    const path = request.url.split('?', 1)[0];
    const name = path.startsWith(`/${version}/`) ? path.slice(version.length + 2) : undefined;
    const reply = (/** @type {number} */ status, text = '', type = 'text/plain') => {
      response.writeHead(status, { 'Content-Type': `${type}; charset=utf-8`, 'Cache-Control': 'no-store' }).end(text);
    };
    if (name !== undefined && existsSync(join(partial, version, name))) return ofPartial(request, response);
    if (whole) {
      if (name === 'built') return reply(204);
      if (name !== undefined) request.url = `/${whole.version}/${name}`;
      return whole.answer(request, response);
    }
    if (name === undefined && path !== '/figure.html') return ofPartial(request, response);
    if (hasFailed) return reply(500, failure);
    if (name === undefined) return reply(202, waitingFigure, 'text/html');
    return reply(name === 'built' ? 202 : 503, 'This part of the page is still being built.\n');
  });
  const built = async (/** @type {boolean} */ succeeded) => {
    if (succeeded) whole = { version: versionIn(complete), answer: await filesOf(complete) };
    else hasFailed = true;
  };
  return Object.assign(server, { built });
}

/**
 * Runs the build in its own process group, so that all its compilers end with this process. Returns true on success.
 * @param {string[]} command
 */
async function build([program, ...words]) {
  const child = spawn(program, words, { stdio: ['ignore', 'ignore', 'inherit'], detached: true });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.once(signal, () => {
      if (child.exitCode === null && child.signalCode === null) process.kill(-child.pid, 'SIGTERM');
      process.kill(process.pid, signal);
    });
  }
  const [status] = await once(child, 'exit');
  return status === 0;
}

if (await isMain(import.meta.url)) {
  const [port, partial, complete, ...command] = process.argv.slice(2);
  if (command.length === 0) {
    console.error('usage: node serve_first.mjs PORT PARTIAL COMPLETE COMMAND...');
    process.exit(2);
  }
  const server = await announce(port, partial, (number) => serveFirst(partial, complete, number));
  if (server) {
    const succeeded = await build(command);
    await server.built(succeeded);
    console.error(succeeded ? 'The page is complete.'
      : 'The laboratory works, but the log reader, the grader, searches, videos and figures could not be built.');
  }
}
