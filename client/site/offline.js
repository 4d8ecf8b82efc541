/**
 * Service worker that caches the whole site, so it needs no network after the first visit. A new version is cached
 * beside the old one. It takes over once no page of the old version is open, so no game loses its files.
 */
/* global FILES, VERSION -- the site command writes them at the top of this file */
const NAME = `three-armies-${VERSION}`;
const SCOPE = new URL('./', self.location.href).pathname;

self.addEventListener('install', (event) => {
  event.waitUntil(caches.open(NAME).then((cache) => cache.addAll(FILES.map((file) => SCOPE + file))));
});

self.addEventListener('activate', (event) => {
  const old = (name) => name.startsWith('three-armies-') && name !== NAME;
  const forget = caches.keys().then((names) => Promise.all(names.filter(old).map((name) => caches.delete(name))));
  event.waitUntil(forget.then(() => self.clients.claim()));
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(self.location.origin + SCOPE)) return;
  event.respondWith(answer(request));
});

/** The root URL serves index.html. All other URLs serve page.html. */
const pageAt = (url) => SCOPE + (new URL(url).pathname === SCOPE ? 'index.html' : 'page.html');

async function answer(request) {
  const cache = await caches.open(NAME);
  const isPage = request.mode === 'navigate' && new URL(request.url).pathname !== `${SCOPE}licenses.txt`;
  const kept = await cache.match(isPage ? pageAt(request.url) : request, { ignoreSearch: true });
  if (kept === undefined) return fetch(request);
  if (!isPage) return kept;
  const html = (await kept.text()).replaceAll('="./', `="${SCOPE}`);
  return new Response(html, { headers: { 'Content-Type': 'text/html; charset=utf-8' } });
}
