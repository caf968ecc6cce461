// A service worker that keeps the website working without a network. It is installed when a reader
// asks for an offline copy, and then stores every file. It tries the network before that copy.

/// <reference lib="webworker" />

declare const self: ServiceWorkerGlobalScope;

/** The paths of all files of the website. The build puts the list here. */
declare const FILES: readonly string[];

const cacheName = 'raft-notebook';

self.addEventListener('install', (event) => {
  // Otherwise, we would wait until the reader has closed all pages of an earlier worker.
  void self.skipWaiting();
  event.waitUntil(caches.open(cacheName).then((cache) => cache.addAll(FILES)));
});

// `caches.open` creates a missing cache. The worker keeps serving open pages after the reader has
// removed the copy, so it opens the cache only once, and only if the cache exists.
let openedCache: Promise<Cache | undefined> | undefined;
const openIfStored = async () =>
  (await caches.has(cacheName)) ? caches.open(cacheName) : undefined;

self.addEventListener('fetch', (event) => {
  if (event.request.method === 'GET') event.respondWith(fetchOrReadCache(event.request));
});

async function fetchOrReadCache(request: Request): Promise<Response> {
  openedCache ??= openIfStored();
  const cache = await openedCache;
  try {
    const response = await fetch(request);
    if (response.ok) await cache?.put(request, response.clone());
    return response;
  } catch {
    return (await caches.match(request, { cacheName, ignoreSearch: true })) ?? Response.error();
  }
}
