// Keeps the page for offline use.
//
// Each version of the page is a folder named after its content, with its own cache, which is filled completely or not
// at all. A page uses only one folder, so versions never mix. With a network the newest index.html is served, without
// one the cached version. A newer worker replaces this one once no page of its version is open.

const version = '@VERSION@';
const files = JSON.parse('@FILES@');
// All copies of the page on a host share its caches, so the name says which copy owns a cache.
const ofThisCopy = ` of ${self.registration.scope}`;
const cacheName = `Raftarium ${version}${ofThisCopy}`;
const isOfEarlierReleases = (name) => name.startsWith('raftarium-'); // shared by all copies
const patienceMs = 4000; // for a network that does not answer

self.addEventListener('install', (event) => event.waitUntil(keep()));
self.addEventListener('message', (event) => event.waitUntil(takeOver(event.data)));
self.addEventListener('activate', (event) => event.waitUntil(activate()));
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const path = pathInScope(request.url);
  if (request.method !== 'GET' || path === undefined) return;
  if (path.startsWith(`${version}/`)) {
    event.respondWith(kept(path).then((response) => response ?? fetch(request)));
    return;
  }
  // Some hosts redirect x.html to x, which then ends up in bookmarks.
  const file = [path.replace(/(^|\/)$/, '$1index.html'), `${path}.html`].find((name) => files.includes(name));
  if (file) event.respondWith(freshOrKept(request, file));
});

function pathInScope(url) {
  const scope = new URL(self.registration.scope);
  const { origin, pathname } = new URL(url);
  if (origin !== scope.origin || !pathname.startsWith(scope.pathname)) return undefined;
  return pathname.slice(scope.pathname.length);
}

async function keep() {
  try {
    const cache = await caches.open(cacheName);
    await Promise.all(files.map(async (file) => cache.put(file, await arrived(file))));
    const index = await (await cache.match('index.html')).text();
    if (!index.includes(version)) throw new Error('The site changed during the download; try the next visit.');
  } catch (error) {
    await caches.delete(cacheName);
    throw error;
  }
}

async function arrived(file) {
  // Files named after their content may come from the browser's own cache. Other files may be outdated there.
  const isVersioned = file.startsWith(`${version}/`);
  const response = await fetch(file, { cache: isVersioned ? 'default' : 'no-cache' });
  const type = response.headers.get('Content-Type') ?? '';
  if (!response.ok || (isVersioned && type.startsWith('text/html'))) {
    throw new Error(`${file}: the server answered ${response.status}, ${type}`);
  }
  // Many hosts redirect index.html to ./, and browsers reject a redirected response for a page, so make a new
  // response.
  return response.redirected ? new Response(response.body, { headers: response.headers }) : response;
}

// `script`: the address of a page's script. A tab stays with the older worker even if it has loaded this version, and
// would fall back to the older version offline. Other tabs may still need that version.
async function takeOver(script) {
  const pages = await self.clients.matchAll({ includeUncontrolled: true });
  const isAlone = pages.filter(({ url }) => pathInScope(url) !== undefined).length === 1;
  if (isAlone && String(script).includes(`/${version}/`)) self.skipWaiting();
}

// Also serves the page of the first visit, which may lose the network before it has started a worker or a tool.
async function activate() {
  await forgetOthers();
  await self.clients.claim();
}

async function forgetOthers() {
  for (const name of await caches.keys()) {
    if (name.endsWith(ofThisCopy) && name !== cacheName) await caches.delete(name);
    if (isOfEarlierReleases(name)) await leave(name);
  }
}

// Deletes this copy's files from a shared cache, and keeps those of other copies.
async function leave(name) {
  const cache = await caches.open(name);
  for (const request of await cache.keys()) {
    if (/^([0-9a-f]{16}\/)?[^/]*$/.test(pathInScope(request.url) ?? '/')) await cache.delete(request);
  }
  if ((await cache.keys()).length === 0) await caches.delete(name);
}

async function kept(path) {
  const cache = await caches.open(cacheName);
  return cache.match(path);
}

async function freshOrKept(request, path) {
  const abort = new AbortController();
  const timer = setTimeout(() => abort.abort(), patienceMs);
  try {
    // Skip the browser's cache, because an outdated index.html asks for files that no longer exist.
    const response = await fetch(request, { signal: abort.signal, cache: 'no-cache' });
    if (response.status < 500) return response;
    return (await kept(path)) ?? response;
  } catch (error) {
    const response = await kept(path);
    if (response) return response;
    throw error;
  } finally {
    clearTimeout(timer);
  }
}
