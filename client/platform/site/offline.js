/**
 * Service worker that caches the whole site, so it needs no network after the first visit.
 *
 * A version is installed whole or not at all: its HTML is part of this script, and every other file must match its hash.
 * It then takes over at once. Open tabs still find the files of their own version, which stay until those tabs are gone.
 *
 * The site command writes these constants at the top of this file:
 * - VERSION: a hash of the whole site.
 * - FILES: the SHA-256 of each file to cache, by path.
 * - PAGES: the HTML of the home page and of all other pages.
 * - WRITTEN: the addresses that have an index.html.
 * - ROUTES: a regular expression for all of the app's addresses.
 */
/* global FILES, PAGES, ROUTES, VERSION, WRITTEN */
const SCOPE = new URL('./', self.location.href);
const PREFIX = `three-armies ${SCOPE.pathname} `;
const NAME = PREFIX + VERSION;

/** The path within the site, or null if the URL is outside it. */
function pathOf(url) {
  const { origin, pathname } = new URL(url);
  return origin === SCOPE.origin && pathname.startsWith(SCOPE.pathname) ? pathname.slice(SCOPE.pathname.length) : null;
}

self.addEventListener('install', (event) => event.waitUntil(install()));

async function install() {
  const files = await Promise.all(Object.keys(FILES).map(async (path) => [SCOPE + path, await download(path)]));
  const cache = await caches.open(NAME);
  try {
    await Promise.all(files.map(([url, response]) => cache.put(url, response)));
  } catch (error) {
    await caches.delete(NAME);
    throw error;
  }
  await self.skipWaiting();
}

/** Rejects if the host doesn't have this version of the file yet. The browser then tries the update again later. */
async function download(path) {
  const sources = [
    () => caches.match(SCOPE + path),
    () => fetch(SCOPE + path, { cache: 'no-cache' }),
    // A CDN ignores the request's cache mode, so a unique query string bypasses its cache.
    () => fetch(`${SCOPE}${path}?${Date.now()}`, { cache: 'no-store' }),
  ];
  for (const source of sources) {
    const response = await source();
    if (!response?.ok) continue;
    const body = await response.arrayBuffer();
    const hash = btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', body))));
    if (hash !== FILES[path]) continue;
    return new Response(body, { headers: { 'Content-Type': response.headers.get('Content-Type') ?? '' } });
  }
  throw new Error(`${path} is missing, or belongs to another version of the site.`);
}

self.addEventListener('activate', (event) => event.waitUntil(activate()));

async function activate() {
  await self.clients.claim();
  const tabs = await openTabs();
  if (tabs.length === 0) await deleteOldVersions();
}

async function openTabs() {
  const tabs = await self.clients.matchAll({ type: 'window' });
  return tabs.filter(({ url }) => isRoute(pathOf(url)));
}

async function deleteOldVersions() {
  for (const name of await caches.keys()) {
    // A newer worker may be filling its cache.
    if (self.registration.installing !== null || self.registration.waiting !== null) return;
    if (name.startsWith(PREFIX) && name !== NAME) await caches.delete(name);
  }
}

// Each page reports its version, and is told if it is out of date. See no-server.js.
self.addEventListener('message', (event) => {
  if (typeof event.data?.version !== 'string') return;
  if (event.data.version !== VERSION) event.source.postMessage('outdated');
  else event.waitUntil(openTabs().then((tabs) => tabs.length <= 1 && deleteOldVersions()));
});

// Requests that get no response here go to the host, which may serve other things beside the site.
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const path = pathOf(request.url);
  if (request.method !== 'GET' || path === null) return;
  if (Object.hasOwn(FILES, path) || path.startsWith('assets/')) event.respondWith(file(path, request));
  else if (request.mode === 'navigate' && isRoute(path)) event.respondWith(page(path, request));
});

/** An asset of an older version is in that version's cache. Its name includes a hash of its content. */
async function file(path, request) {
  const where = Object.hasOwn(FILES, path) ? { cacheName: NAME } : {};
  const cached = await caches.match(SCOPE + path, where).catch(() => undefined);
  if (cached !== undefined) return cached;
  const response = await fetch(request);
  // The fonts for other alphabets aren't cached on installation, so they are cached when a name first needs them.
  if (response.ok && path.endsWith('.woff2') && !response.headers.get('Content-Type')?.includes('html')) {
    const copy = response.clone();
    await caches
      .open(NAME)
      .then((cache) => cache.put(SCOPE + path, copy))
      .catch(() => undefined);
  }
  return response;
}

const addressOf = (path) => `/${path}`.replace(/(.)\/(index\.html)?$|index\.html$/, '$1');
const isRoute = (path) => path !== null && ROUTES.test(addressOf(path));

/** Paths such as course/2025 or replay/notes.pdf match a route, but may be unrelated folders or files on the same host. */
const MAY_BE_NEIGHBOUR = /\/$|\.\w+$|^(course|lessons|puzzles)\/[^/]+$/;

async function page(path, request) {
  const address = addressOf(path);
  if (!WRITTEN.includes(address) && MAY_BE_NEIGHBOUR.test(path)) {
    const hosted = await fetch(request).catch(() => null);
    if (hosted !== null && hosted.status !== 404) return hosted;
  }
  const html = (address === '/' ? PAGES.home : PAGES.other).replaceAll('="./', `="${SCOPE.pathname}`);
  return new Response(html, { headers: { 'Content-Type': 'text/html; charset=utf-8' } });
}
