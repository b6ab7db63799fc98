// Writes the assembled page to a folder that can be published, with settings for servers:
//     node release.mjs --page build/wasm/page --out DIR [--url URL] [--previous URL] [--solutions]
//
// It keeps the folders of earlier versions, so that their open pages can still load their files. --previous is for
// hosts that replace the whole site: it copies those files from the published page. --url is the address for the
// sitemap and the link previews, and by default that of --previous.

import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { filesIn } from './files_in.mjs';
import { describeVersion, keepFormerVersions, listName, siteAddress, versionName } from './former_versions.mjs';
import { addAddresses } from './previews.mjs';
import { serverSettings } from './server_settings.mjs';
import { releaseSolutions } from './solutions.mjs';

const mark = '# Written by `./raftarium web --release`, and replaced by the next one.';

const advice = (out) => `The page is in ${out}. Any static web server will do. For compression and the policy:

nginx       in a server block, and reload it after each release:
              location ^~ /raft/ { alias "${out}/"; include "${out}/nginx.conf"; }
              brotli_static on;  # with libnginx-mod-http-brotli-static: a fifth fewer bytes
Apache      after a2enmod headers rewrite, and reload it after each release:
              Alias /raft "${out}"
              <Directory "${out}">
                Include "${out}/apache.conf"
                Require all granted
              </Directory>
            On a shared host, rename htaccess.txt to .htaccess instead. If Apache then answers 500, delete it.
GitHub      .github/workflows/publish.yml publishes the page. Under Settings, Pages, choose "GitHub Actions".
GitLab      save assets/hosting/gitlab_pages.yml as .gitlab-ci.yml.
Cloudflare  it reads _headers, and compresses by itself:
              npx wrangler pages deploy "${out}"`;

/**
 * @param {string} page
 * @param {string} out
 * @param {boolean} hasSolutions
 * @param {URL} [previous]
 * @param {URL} [url]
 */
async function release(page, out, hasSolutions, previous, url = previous) {
  const names = readdirSync(page);
  const version = names.find((name) => versionName.test(name));
  if (!version) throw new Error(`${page}: expected the assembled page, with a folder of its version`);
  const files = serverSettings(names.filter((name) => name.endsWith('.html'))
    .map((name) => readFileSync(join(page, name), 'utf8')), version);
  const has = (name, sign) =>
    sign && existsSync(join(out, name)) && readFileSync(join(out, name), 'utf8').includes(sign);
  const signs = [['index.html', 'raftarium.wasm'], [listName, '"raftarium.wasm"'],
    ...Object.keys(files).map((name) => [name, mark])];
  if (names.includes('manual')) signs.push(['manual/index.html', 'Raftarium manual']);
  // Without our index.html beside them, the other files are not ours either.
  const others = existsSync(join(out, 'index.html')) ? [] : names.filter((name) => name !== version);
  signs.push(...others.map((name) => [name]));
  for (const [name, sign] of signs) {
    if (!existsSync(join(out, name)) || has(name, sign)) continue;
    throw new Error(`${join(out, name)} belongs to another site and would be replaced: choose a folder of its own`);
  }
  // The policy names the page's scripts by their hashes, so an outdated .htaccess could block them.
  if (has('.htaccess', mark)) files['.htaccess'] = files['htaccess.txt'];
  mkdirSync(out, { recursive: true });
  const current = describeVersion(page, version);
  const former = previous ? await keepFormerVersions(previous, current, out) : [];
  // The version first, because the pages name it.
  for (const name of new Set([version, ...names])) cpSync(join(page, name), join(out, name), { recursive: true });
  releaseSolutions(page, out, hasSolutions);
  if (url) addAddresses(out, filesIn(page), url);
  for (const [name, lines] of Object.entries(files)) writeFileSync(join(out, name), [mark, ...lines, ''].join('\n'));
  writeFileSync(join(out, listName), `${JSON.stringify({ versions: [current, ...former] }, null, 1)}\n`);
  writeFileSync(join(out, '.nojekyll'), ''); // GitHub then publishes a branch as it is
  if (former.length > 0) console.log(`Kept from ${previous}: ${former.map((one) => one.version).join(', ')}.`);
  console.log(advice(out));
  if (!url) console.log('\nFor a sitemap, and a picture in link previews, add --url with the address of the page.');
}

try {
  const { values } = parseArgs({
    options: {
      page: { type: 'string' }, out: { type: 'string' }, previous: { type: 'string' }, url: { type: 'string' },
      solutions: { type: 'boolean' },
    },
  });
  if (!values.page || !values.out) {
    throw new Error('usage: node release.mjs --page FOLDER --out FOLDER [--url URL] [--previous URL] [--solutions]');
  }
  const [previous, url] = ['previous', 'url']
    .map((option) => (values[option] === undefined ? undefined : siteAddress(values[option], option)));
  await release(values.page, resolve(values.out), Boolean(values.solutions), previous, url);
} catch (error) {
  console.error(`release.mjs: ${error.message}`);
  process.exitCode = 2;
}
