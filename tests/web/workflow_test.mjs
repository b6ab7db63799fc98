// The recipes for GitHub and GitLab, as far as they can be checked without those hosts.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from './suite.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const read = (path) => readFileSync(join(root, path), 'utf8');
const all = ['publish', 'test', 'long', 'slow', 'readme'].map((name) => read(`.github/workflows/${name}.yml`));
const [workflow, tests, long, slow, readme] = all;
const gitlab = read('assets/hosting/gitlab_pages.yml');
const run = (program, words, input) => spawnSync(program, words, { cwd: root, encoding: 'utf8', input });
const works = (program) => run(program, ['--version']).status === 0;

const prefix = join(process.env.RAFTARIUM_CONDA_DIR || join(root, 'build/_deps/conda'), 'actionlint');
const findActionlint = () => ['actionlint', join(prefix, 'bin/actionlint')].find(works);
const skip = !findActionlint() && !works('micromamba') &&
  'there is no actionlint, and no micromamba to install it from conda-forge';

const test = suite('workflow', { skip });

function actionlint(text) {
  if (!findActionlint()) {
    const { status, stderr } = run('micromamba',
      ['create', '-y', '-q', '-p', prefix, '--override-channels', '-c', 'conda-forge', '--no-deps',
        'actionlint=1.7.12']);
    assert.equal(status, 0, `actionlint could not be installed: ${stderr}`);
  }
  return run(findActionlint(), ['-'], text);
}

const commandsIn = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1]);

test('passes actionlint', async () => {
  for (const { status, stdout, stderr } of all.map(actionlint)) {
    assert.equal(status, 0, stdout + stderr);
  }
  assert.match(actionlint(workflow.replace('needs: [test,', 'needs: [tset,')).stdout, /"tset"/);
});

// actionlint accepts it, but YamlDotNet 5, which GitHub's parser uses, refuses the whole file.
test('has no colon in an unquoted value within brackets or braces', async () => {
  const withColons = (text) => text.replace(/^( *)(- )?run:.*\n(\1 {2}.*\n)*/gm, '')
    .replace(/\$\{\{.*?}}|'[^'\n]*'|"[^"\n]*"|#.*/g, '').match(/[[{][^\]}]*:\S/g) ?? [];
  assert.deepEqual(all.flatMap(withColons), []);
  assert.equal(withColons(long.replaceAll("'", '')).length, 1);
});

test('calls only commands that the launcher has', async () => {
  assert.ok(tests.includes('run: ./raftarium test ${{ inputs.arguments }}\n'));
  const inlined = (slow + workflow)
    .replace(/uses: \S+\/test\.yml(?:\s+with: { arguments:(.*) })?/g, 'run: ./raftarium test$1');
  const commands = commandsIn(inlined, /\brun: ([^|].*)/gm);
  assert.deepEqual(commands.map((line) => line.replace('./raftarium ', '')), ['test --full unit', 'test asan fuzz',
    'test', 'package', 'package --windows', 'package --npm', 'web --single build/packages/raftarium.html',
    'web --release site --previous "$PAGE_URL"']);
  const ofGitlab = commandsIn(gitlab, /^ {4}- (?!if:)(.*)/gm);
  assert.deepEqual(ofGitlab, ['./raftarium web --release public --previous "$CI_PAGES_URL"']);
  for (const line of [...commands, ...ofGitlab]) {
    const [program, command, ...words] = line.split(' ');
    const { status, stdout } = run(program, ['help', command]);
    assert.equal(status, 0, line);
    for (const option of words.filter((word) => word.startsWith('--'))) {
      assert.match(stdout, new RegExp(`${option}\\b`), line);
    }
  }
});

test('has micromamba before each build, for the tools that the launcher installs', async () => {
  const jobs = [workflow, tests, readme, gitlab].flatMap((text) => text.split(/^ {2}[\w-]+:\n(?= {4}\w)/m));
  const building = jobs.filter((job) => job.replace(/#.*/g, '').includes('./raftarium '));
  assert.equal(building.length, 5);
  for (const job of building) assert.match(job, /micromamba[^]*\.\/raftarium /);
});

test('a tag attaches every package to its release, whether or not that exists', async () => {
  const script = workflow.match(/run: \|\n((?: {10}.*\n)+)/)[1];
  const folder = mkdtempSync(join(tmpdir(), 'release-'));
  try {
    mkdirSync(join(folder, 'packages'));
    for (const name of ['a.deb', 'b.html']) writeFileSync(join(folder, 'packages', name), '');
    const calls = (exists) => {
      const gh = `gh() { [ "$2" != view ] || return ${exists ? 0 : 1}; echo "$@"; }`;
      return spawnSync('bash', ['-ec', `${gh}; GITHUB_REF_NAME=v1\n${script}`], { cwd: folder }).stdout.toString();
    };
    assert.equal(calls(true), 'release upload v1 packages/a.deb packages/b.html --clobber\n');
    assert.equal(calls(false), 'release create v1 packages/a.deb packages/b.html --verify-tag --generate-notes\n');
  } finally {
    rmSync(folder, { recursive: true });
  }
  for (const ending of ['deb', 'zip', 'tgz', 'html']) assert.ok(workflow.includes(`build/packages/*.${ending}\n`));
});

test('a push does not wait for the slow suites of the push before it', async () => {
  const groups = [workflow, slow, readme].map((text) => /^concurrency:\s+(?:group: )?(\w+)-/m.exec(text)[1]);
  assert.equal(new Set(groups).size, 3, groups.join());
  assert.doesNotMatch(workflow, /arguments:/);
});

test("both of the README's commands run on Ubuntu and on macOS", async () => {
  const commands = commandsIn(read('README.md'), /^ {4}(\.\/raftarium \w+) +#/gm);
  assert.deepEqual(commandsIn(readme, /^ +(?:- run: )?(\.\/raftarium \w+)(?: &)?$/gm), commands);
  assert.equal(commands.length, 2);
  assert.match(readme, /os: \[ubuntu-24\.04, macos-latest]/);
  assert.match(readme, /container: \[''][^]*container: 'ubuntu:24\.04'/, 'on the runner, and in a bare container');
  assert.doesNotMatch(readme, /RAFTARIUM_STRICT/, 'it builds as users do');
});

test('the cache that jobs fall back on is one that a job saves', async () => {
  const [fallback] = commandsIn(tests, /^ +ccache\(([^$]*?)\)$/gm);
  assert.ok(slow.includes(`{ arguments: ${fallback} }`), fallback);
});

test('the scheduled run has every suite of --long', async () => {
  const group = (name) => read('tests/suites.cmake').match(`set\\(${name}_suites ([^)]*)`)[1];
  const [quick, full, ...others] = long.match(/suites:\s+\[(.*)\]/)[1].split(', ');
  assert.deepEqual([quick, full, others.join(' ')], [`--quick ${group('default')}`, '--full', group('long')]);
});

test("etcd's transcripts come from the pinned commit", async () => {
  const [command] = commandsIn(tests, /run: (sed .*) >>/g);
  assert.match(run('sh', ['-c', command]).stdout, /^ref=[0-9a-f]{40}\n$/);
});
