// Common web servers: nginx with its default types, Apache, and hosts that answer in their own way.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '../../web/serve.mjs';

const program = '/usr/sbin/nginx';

/**
 * Serves the folder with Debian's nginx and the types of that package.
 * @param {string} folder
 * @param {string} [lines] for the server block
 * @returns {Promise<{url: string, stop: () => Promise<void>}>}
 */
export async function nginx(folder, lines = '') {
  if (!existsSync(program)) throw new Error(`there is no ${program}: install nginx-light`);
  const own = await mkdtemp(join(tmpdir(), 'raftarium-nginx-'));
  const port = await freePort();
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${own};`);
  await writeFile(join(own, 'nginx.conf'), `
    ${process.getuid() === 0 ? 'user root;' : ''}
    daemon off;
    master_process off;
    pid ${own}/pid;
    events {}
    http {
      include /etc/nginx/mime.types;
      default_type application/octet-stream;
      access_log off;
      ${temporary.join(' ')}
      server { listen 127.0.0.1:${port}; root "${folder}"; ${lines} }
    }`);
  return started(program, ['-e', 'stderr', '-c', join(own, 'nginx.conf')], port, own);
}

/**
 * Starts Debian's Apache with the modules that hosts usually have. As root, it reads files as nobody.
 * @param {string} lines of its configuration
 */
export async function apache(lines) {
  const httpd = '/usr/sbin/apache2';
  if (!existsSync(httpd)) throw new Error(`there is no ${httpd}: install apache2-bin`);
  const own = await mkdtemp(join(tmpdir(), 'raftarium-apache-'));
  const port = await freePort();
  const modules = ['mpm_event', 'authz_core', 'alias', 'dir', 'mime', 'headers', 'rewrite', 'filter', 'deflate',
    'brotli'];
  await writeFile(join(own, 'mime.types'), 'text/html html\ntext/css css\ntext/javascript js\napplication/gzip gz\n');
  await writeFile(join(own, 'apache.conf'), `
    ${modules.map((name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so`).join('\n')}
    ${process.getuid() === 0 ? 'User nobody\nGroup nogroup' : ''}
    ServerName localhost
    Listen 127.0.0.1:${port}
    PidFile pid
    ErrorLog errors
    DocumentRoot "${own}"
    TypesConfig mime.types
    AddLanguage br .br
    ${lines}`);
  return started(httpd, ['-X', '-d', own, '-f', 'apache.conf'], port, own);
}

/**
 * Starts a server and waits until it answers.
 * @param {string} server
 * @param {string[]} words
 * @param {number} port
 * @param {string} own its folder, which `stop` removes
 */
async function started(server, words, port, own) {
  const child = spawn(server, words, { stdio: ['ignore', 'ignore', 'pipe'] });
  let said = '';
  child.stderr.on('data', (text) => (said += text));
  const ended = new Promise((resolve) => child.on('close', resolve));
  const url = `http://localhost:${port}/`;
  const stop = async () => {
    child.kill('SIGKILL'); // both run as one process, and Apache would wait for open connections
    await ended;
    await rm(own, { recursive: true });
  };
  for (let tries = 0; tries < 100; tries += 1) {
    if (child.exitCode !== null) break;
    if (await answers(`http://127.0.0.1:${port}/`)) return { url, stop };
    await new Promise((later) => setTimeout(later, 50));
  }
  await stop();
  throw new Error(`${server} did not start: ${said}`);
}

/**
 * Serves the folder like serve.mjs. `answer` returns true for requests that it has answered itself.
 * @param {string} folder
 * @param {(path: string, response: import('node:http').ServerResponse) => boolean | void} answer
 * @param {number} [port]
 */
export async function host(folder, answer, port = 0) {
  const server = await serve(folder, port);
  const [usual] = server.listeners('request');
  server.removeAllListeners('request');
  server.on('request', (request, response) => {
    if (!answer(new URL(request.url, server.url).pathname, response)) usual(request, response);
  });
  const stop = () => {
    server.closeAllConnections();
    return new Promise((closed) => server.close(closed));
  };
  return { url: server.url, port: portOf(server), stop };
}

// Redirects index.html, as Cloudflare Pages and `npx serve` do.
export function sendsIndexOn(path, response) {
  if (!path.endsWith('/index.html')) return false;
  response.writeHead(308, { Location: './' }).end();
  return true;
}

async function answers(url) {
  try {
    return Boolean(await fetch(url, { method: 'HEAD' }));
  } catch {
    return false;
  }
}

export async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const port = portOf(server);
  await new Promise((closed) => server.close(closed));
  return port;
}

/** @param {import('node:net').Server} server */
function portOf(server) {
  return /** @type {import('node:net').AddressInfo} */ (server.address()).port;
}
