// The service worker of the sellers' page. It serves the last copy of the page when its server does not answer; it never sees a sale.

const CACHE = 'regente.sell';
const PAGE = '/sell';
const WAIT_MILLIS = 3000;

/** Stores the page and all files that it names: the first visit has loaded them before this worker ran. */
async function storeAll() {
  const html = await (await fetch(PAGE)).text();
  const files = new Set(html.match(/\/web\/[a-z-]+\.[a-z]+/g));
  await (await caches.open(CACHE)).addAll([PAGE, ...files]);
}

async function fetchAndStore(request, path) {
  const answer = await fetch(request);
  if (answer.ok && !answer.redirected) {
    const copy = answer.clone();
    // a full disk must not stop the page
    await caches.open(CACHE).then((cache) => cache.put(path, copy)).catch(() => {});
  }
  return answer;
}

async function freshOrStored(fresh, path) {
  const late = new Promise((done) => setTimeout(done, WAIT_MILLIS, null));
  const answer = await Promise.race([fresh.catch(() => null), late]);
  if (answer && answer.status < 500) return answer;
  return (await caches.match(path, { cacheName: CACHE, ignoreVary: true })) ?? fresh;
}

self.addEventListener('install', (event) => event.waitUntil(storeAll().then(() => self.skipWaiting())));
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
self.addEventListener('fetch', (event) => {
  const { origin, pathname } = new URL(event.request.url);
  if (event.request.method !== 'GET' || origin !== location.origin || (pathname !== PAGE && !pathname.startsWith('/web/'))) return;
  const fresh = fetchAndStore(event.request, pathname);
  event.waitUntil(fresh.catch(() => {}));
  event.respondWith(freshOrStored(fresh, pathname));
});
