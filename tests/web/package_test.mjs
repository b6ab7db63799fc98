// The npm package, installed from its packed file outside the checkout: in node, in a plain page, with TypeScript and,
// with RAFTARIUM_LONG, with Vite.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { until } from './figures.mjs';
import { host } from './hosts.mjs';
import { cli, suite } from './suite.mjs';

const test = suite('package');

const root = fileURLToPath(new URL('../../', import.meta.url));
const run = (cwd, program, ...words) =>
  execFileSync(program, words, { cwd, encoding: 'utf8', maxBuffer: 1 << 26, stdio: ['ignore', 'pipe', 'inherit'] });
const native = (...words) => run(root, cli, ...words);
const digestOf = (file) => / digest (\w+)/.exec(native('run', file, '--quiet'))[1];

let project;
// Returns the folder of a project (fixtures/project) that has installed the package.
function installed(page) {
  if (project) return project;
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-project-'));
  process.on('exit', () => rmSync(folder, { recursive: true }));
  cpSync(join(root, 'tests/web/fixtures/project'), folder, { recursive: true });
  const packed = run(root, 'node', 'web/npm/pack.mjs', '--program', join(page, '../bin'), '--version', '0.1.0',
    '--out', folder).trim();
  run(folder, 'npm', 'install', '--offline', '--no-audit', '--no-fund', packed);
  return (project = folder);
}

async function plays({ context }, url) {
  const page = await (await context({ viewport: { width: 700, height: 600 } }, url)).context.newPage();
  await page.goto(url);
  await until(page, 'it is drawn', (figure) => figure.pictures > 0 && figure.state.time_us === 2_700_000);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.getByText(`ended at 2800000; the digest is ${digestOf('assets/scenarios/split_brain.json')}`).waitFor();
  await page.close();
}

async function playsFrom(tools, folder) {
  const site = await host(folder, () => false);
  await plays(tools, site.url).finally(site.stop);
}

test('worlds in node have the native digests and events', ({ folder }) => {
  const cwd = installed(folder);
  const all = readdirSync(join(root, 'assets/scenarios')).filter((file) => /(?<!schema)\.json$/.test(file));
  const files = process.env.RAFTARIUM_LONG ? all : ['split_brain.json', 'snapshot_catch_up.json', 'nemesis.json'];
  const found = JSON.parse(run(cwd, 'node', 'worlds.js', ...files.map((file) => file.replace('.json', ''))));
  assert.deepEqual(found.digests, files.map((file) => digestOf(`assets/scenarios/${file}`)));
  const session = join(cwd, 'session.json');
  writeFileSync(session, found.session);
  assert.equal(found.digest, digestOf(session));
  const events = native('export', session, '--format', 'events').trim().split('\n').map((line) => JSON.parse(line));
  assert.deepEqual(found.events, events);
  assert.match(readFileSync(join(cwd, 'node_modules/raftarium/licences.txt'), 'utf8'), /Copyright .* Omar Cornut/);
});

test('a world takes the settings of its link, and its own settings again', ({ folder }) => {
  const link = '?scenario=leader_crash&with=members=3;latency=5ms';
  const program = `import { World } from 'raftarium';
    const world = await World.create('${link}');
    world.set(world.settings());
    world.runUntil();
    const refusal = await World.create('${link};nonsense=1').catch((error) => error.message);
    console.log(JSON.stringify([world.state().members.length, world.digest(), refusal]));`;
  const said = run(installed(folder), 'node', '--input-type=module', '--eval', program);
  const [members, digest, refusal] = JSON.parse(said);
  assert.deepEqual([members, digest], [3, digestOf(link)]);
  assert.match(refusal, /^link: with: .*nonsense/);
});

test('a loop over seeds needs no dispose()', ({ folder }) => {
  run(installed(folder), 'node', '--expose-gc', 'seeds.js');
});

test('the example of its README runs', ({ folder }) => {
  const cwd = installed(folder);
  const [, example] = /```js\n([^]*?)```/.exec(readFileSync(join(cwd, 'node_modules/raftarium/README.md'), 'utf8'));
  assert.match(run(cwd, 'node', '--input-type=module', '--eval', example), /^true 0 [0-9a-f]{16}\n$/);
});

test('its types accept a program and refuse mistakes', ({ folder }) => {
  run(installed(folder), 'node', join(root, 'tests/web/node_modules/typescript/bin/tsc'), '--noEmit', '--strict',
    '--skipDefaultLibCheck', '--module', 'nodenext', '--target', 'es2022', '--lib', 'es2022,dom', 'typed.ts');
});

test('the element works in a plain page', (tools) => playsFrom(tools, installed(tools.folder)));

if (process.env.RAFTARIUM_LONG) {
  test('the element works with Vite, built and while developing', async (tools) => {
    const cwd = installed(tools.folder);
    run(cwd, 'npm', 'install', '--no-audit', '--no-fund', '--ignore-scripts', 'vite@8.4.6');
    // As in a project of its own: in the checkout, Vite would take the launcher for the package.
    const before = process.cwd();
    process.chdir(cwd);
    const { build, createServer } = await import(pathToFileURL(join(cwd, 'node_modules/vite/dist/node/index.js')).href);
    const settings = { root: join(cwd, 'bundled'), logLevel: 'error' };
    await build(settings);
    await playsFrom(tools, join(cwd, 'bundled/dist'));
    const server = await (await createServer({ ...settings, server: { host: '127.0.0.1' } })).listen();
    await plays(tools, server.resolvedUrls.local[0]).finally(() => (process.chdir(before), server.close()));
  });
}
