// Tests the page in a browser: node run.mjs [--only TEXT] PAGE
//
// PAGE is the folder of the site (build/wasm/page), which is served on a free port. Screenshots go to build/pictures.
// The last line is "N passed, N failed", with ", N skipped" if a suite exports `skipped`, the reason why it cannot run.

import { setDefaultResultOrder } from 'node:dns';
import { mkdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { serve } from '../../web/serve.mjs';
import { launch, watchedContext } from './browser.mjs';
import { Lab } from './lab.mjs';
import * as beside from './beside_test.mjs';
import * as building from './building_test.mjs';
import * as cluster from './cluster_test.mjs';
import * as exercise from './exercise_test.mjs';
import * as experiment from './experiment_test.mjs';
import * as figure from './figure_test.mjs';
import * as firefox from './firefox_test.mjs';
import * as formerVersions from './former_versions_test.mjs';
import * as fonts from './fonts_test.mjs';
import * as grading from './grading_test.mjs';
import * as history from './history_test.mjs';
import * as hosts from './hosts_test.mjs';
import * as input from './input_test.mjs';
import * as logs from './logs_test.mjs';
import * as lesson from './lesson_test.mjs';
import * as manual from './manual_test.mjs';
import * as npm from './package_test.mjs';
import * as page from './page_test.mjs';
import * as offline from './offline_test.mjs';
import * as queue from './queue_test.mjs';
import * as release from './release_test.mjs';
import * as rules from './rules_test.mjs';
import * as search from './search_test.mjs';
import * as session from './session_test.mjs';
import * as server from './server_test.mjs';
import * as settings from './settings_test.mjs';
import * as share from './share_test.mjs';
import * as single from './single_test.mjs';
import * as table from './table_test.mjs';
import * as take from './take_test.mjs';
import * as touch from './touch_test.mjs';
import * as visit from './visit_test.mjs';
import * as workflow from './workflow_test.mjs';

const suites = [
  visit, queue, server, cluster, input, touch, lesson, exercise, grading, logs, share, session, history, page, hosts,
  settings, rules, search, experiment, table, beside, single, offline, building, figure, take, npm, release,
  formerVersions, manual, workflow, fonts, firefox,
];
const pictures = fileURLToPath(new URL('../../build/pictures/', import.meta.url));
const patienceMs = 120_000; // for one test

// The tests' servers listen on 127.0.0.1, and node 18 tries only the first address of "localhost".
setDefaultResultOrder('ipv4first');

const args = process.argv.slice(2);
const only = args[0] === '--only' ? args.splice(0, 2)[1] : '';
if (args.length !== 1) {
  console.error('usage: node run.mjs [--only TEXT] PAGE');
  process.exit(2);
}
const folder = resolve(args[0]);
await mkdir(pictures, { recursive: true });

const browser = await launch();
browser.on('disconnected', giveUp);
const site = await serve(folder, 0);
let passed = 0;
let failed = 0;
let skipped = 0;
for (const suite of suites) {
  for (const [title, test] of Object.entries(suite.tests)) {
    if (!`${suite.name}: ${title}`.includes(only)) continue;
    if (suite.skipped) {
      skipped += 1;
      console.log(`skipped ${suite.name}: ${title}: ${suite.skipped}`);
    } else {
      await run(suite.name, title, test);
    }
  }
}
browser.off('disconnected', giveUp);
await browser.close();
site.closeAllConnections();
site.close();
console.log(`${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`);
process.exitCode = failed > 0 || passed + skipped === 0 ? 1 : 0;

// Ends the run, because tests would wait forever for a browser that has exited.
function giveUp() {
  console.error('The browser ended in the middle of the tests.');
  process.exit(1);
}

async function run(suite, title, test) {
  const opened = [];
  const started = Date.now();
  const tools = {
    browser,
    folder,
    origin: site.url,
    // Opens a page of the site in its own context.
    open: (query, settings) => openLab(opened, query, settings),
    // Opens a page in an existing context, or in a frame.
    lab: async (watched, origin, query) => {
      const lab = new Lab(watched.page ?? (await watched.context.newPage()), origin);
      return query === undefined ? lab : lab.open(query);
    },
    // Saves a screenshot, for people to look at.
    picture: (lab, name) => lab.page.screenshot({ path: `${pictures}${name}.png` }),
    context: async (settings, origin = site.url) => {
      const watched = await watchedContext(browser, origin, settings);
      opened.push(watched);
      return watched;
    },
  };
  let problem;
  try {
    await within(patienceMs, test(tools));
    const complaints = opened.flatMap((one) => one.complaints);
    if (complaints.length > 0) throw new Error(complaints.join('\n'));
  } catch (error) {
    problem = error;
    for (const [number, { context }] of opened.entries()) {
      const name = `failed-${suite}-${title.replace(/\W+/g, '-')}-${number}.png`;
      await context.pages()[0]?.screenshot({ path: pictures + name, timeout: 5000 }).catch(() => {});
    }
  }
  await Promise.all(opened.map(({ context }) => context.close()));
  console.log(`${problem ? 'FAILED' : 'ok    '} ${suite}: ${title} (${((Date.now() - started) / 1000).toFixed(1)} s)`);
  if (problem) {
    failed += 1;
    console.log(String(problem.stack).replace(/^/gm, '  '));
  } else {
    passed += 1;
  }
}

async function openLab(opened, query, settings) {
  const watched = await watchedContext(browser, site.url, settings);
  opened.push(watched);
  const lab = new Lab(await watched.context.newPage(), site.url);
  lab.complaints = watched.complaints;
  return lab.open(query);
}

function within(ms, promise) {
  let timer;
  const late = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`not done within ${ms} ms`)), ms);
  });
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}
