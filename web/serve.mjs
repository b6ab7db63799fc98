#!/usr/bin/env node
// Serves a folder to this machine: node serve.mjs [--port N] FOLDER
//
// Sends FILE.br or FILE.gz instead of FILE if the browser accepts it. Listens on the loopback address only.

import { createHash } from 'node:crypto';
import { readFile, realpath, stat } from 'node:fs/promises';
import { createServer } from 'node:http';
import { basename, extname, join, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';

const types = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.mjs': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.gif': 'image/gif',
  '.png': 'image/png',
  '.wasm': 'application/wasm',
  '.xml': 'application/xml',
  '.txt': 'text/plain; charset=utf-8',
};
const encodings = [['br', '.br'], ['gzip', '.gz']];
// A folder named after its content (assemble.mjs) never changes.
const forGood = /^\/[0-9a-f]{16}\//;

// Returns a listening server; `url` is its address. Port 0 means any free port.
export async function serve(folder, port) {
  return listen(port, await filesOf(folder));
}

// Returns a function that answers requests with the files of a folder.
export async function filesOf(folder) {
  const root = await realpath(folder);
  const files = new Map(); // path -> {stamp, bytes, tag}
  return (request, response) => {
    answer(root, files, request, response).catch((error) => {
      console.error(`${request.url}: ${error.message}`);
      finish(response, 500, 'The server could not read this file.\n');
    });
  };
}

/**
 * @param {number} port
 * @param {import('node:http').RequestListener} respond
 */
export async function listen(port, respond) {
  const server = createServer(respond);
  await new Promise((listening, failed) => {
    server.once('error', failed);
    server.listen(port, '127.0.0.1', listening);
  });
  return Object.assign(server, { url: `http://localhost:${server.address().port}/` });
}

async function answer(root, files, request, response) {
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.setHeader('Allow', 'GET, HEAD');
    finish(response, 405, 'Only GET and HEAD are allowed.\n');
    return;
  }
  const path = pathOf(request.url);
  const file = path && (await find(root, path));
  if (!file) {
    finish(response, path ? 404 : 400, path ? 'There is no such file.\n' : 'This path is invalid.\n');
    return;
  }
  // A folder's page has relative links, which need the slash.
  if (!path.endsWith('/') && basename(file) === 'index.html' && basename(path) !== 'index.html') {
    const query = /\?.*/.exec(request.url)?.[0] ?? '';
    response.writeHead(302, { Location: `./${encodeURIComponent(basename(path))}/${query}` }).end();
    return;
  }
  const [name, encoding] = await choose(file, request.headers['accept-encoding'] ?? '');
  const { bytes, tag } = await read(files, name);
  response.setHeader('Content-Type', types[extname(file)] ?? 'application/octet-stream');
  response.setHeader('X-Content-Type-Options', 'nosniff');
  response.setHeader('Cache-Control', forGood.test(path) ? 'public, max-age=31536000, immutable' : 'no-cache');
  response.setHeader('Vary', 'Accept-Encoding');
  response.setHeader('ETag', tag);
  if (encoding) response.setHeader('Content-Encoding', encoding);
  if (matches(request.headers['if-none-match'], tag)) {
    response.writeHead(304).end();
    return;
  }
  response.setHeader('Content-Length', bytes.length);
  response.writeHead(200);
  response.end(request.method === 'HEAD' ? undefined : bytes);
}

function finish(response, status, text) {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' }).end(text);
}

// Returns the decoded path of the address, or undefined if it is invalid.
function pathOf(url) {
  try {
    const path = decodeURIComponent(url.split(/[?#]/, 1)[0]);
    return path.startsWith('/') && !path.includes('\0') ? path : undefined;
  } catch {
    return undefined;
  }
}

// Resolves symbolic links. Returns undefined if the file does not exist or is outside the root.
async function find(root, path) {
  try {
    let file = await realpath(resolve(join(root, path)));
    if ((await stat(file)).isDirectory()) file = await realpath(join(file, 'index.html'));
    return file.startsWith(root + sep) && (await stat(file)).isFile() ? file : undefined;
  } catch {
    return undefined;
  }
}

async function choose(file, accepted) {
  for (const [encoding, ending] of encodings) {
    if (!new RegExp(`\\b${encoding}\\b(?!\\s*;\\s*q=0(?:\\.0*)?(?:,|$))`).test(accepted)) continue;
    try {
      await stat(file + ending);
      return [file + ending, encoding];
    } catch {
      // There is no file with this compression.
    }
  }
  return [file];
}

// Reads from memory as long as the file has not changed.
async function read(files, name) {
  const { mtimeMs, size } = await stat(name);
  const stamp = `${mtimeMs}-${size}`;
  let file = files.get(name);
  if (file?.stamp !== stamp) {
    const bytes = await readFile(name);
    file = { stamp, bytes, tag: `"${createHash('sha256').update(bytes).digest('base64url').slice(0, 22)}"` };
    files.set(name, file);
  }
  return file;
}

function matches(header, tag) {
  return header !== undefined && header.split(',').some((one) => one.trim().replace(/^W\//, '') === tag);
}

const usage = 'usage: node serve.mjs [--port N] FOLDER';

// Starts a server with `start(port)`, and prints its address. Returns undefined after printing why it cannot start.
export async function announce(portText, folder, start) {
  const port = /^\d+$/.test(portText) ? Number(portText) : NaN;
  if (!(port <= 65535)) return fail(`--port takes a number from 0 to 65535, not "${portText}"`);
  try {
    const server = await start(port);
    console.log(`Raftarium is at ${server.url} (Ctrl+C to stop)`);
    return server;
  } catch (error) {
    if (error.code === 'EADDRINUSE') return fail(`port ${port} is taken by another program; choose one with --port N`);
    if (error.code === 'EACCES') return fail(`port ${port} is not allowed; choose one from 1024 on with --port N`);
    if (error.code === 'ENOENT') return fail(`there is no folder ${folder}`);
    throw error;
  }
}

async function main(args) {
  let port = '8080';
  const at = args.findIndex((word) => word === '--port' || word.startsWith('--port='));
  if (at >= 0) {
    const joined = args[at].includes('=');
    port = (joined ? args[at].slice('--port='.length) : args[at + 1]) ?? '';
    args.splice(at, joined ? 1 : 2);
  }
  if (args.length !== 1) return fail(usage);
  await announce(port, args[0], (number) => serve(args[0], number));
}

function fail(message) {
  console.error(`serve.mjs: ${message}`);
  process.exitCode = 1;
}

// True if node was started with the module at this address.
export async function isMain(url) {
  return Boolean(process.argv[1]) && url === pathToFileURL(await realpath(process.argv[1])).href;
}

if (await isMain(import.meta.url)) await main(process.argv.slice(2));
