// A service worker that keeps the notebook working without a network: it stores the whole website, once a reader asks for that.

/// <reference lib="webworker" />

declare const self: ServiceWorkerGlobalScope;

/** Every file. The website puts the list here. */
declare const FILES: readonly string[];

const stored = () => caches.open('raft-notebook');

self.addEventListener('install', (event) => {
  event.waitUntil(stored().then((cache) => cache.addAll(FILES)));
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  const answer = async () => {
    const cache = await stored();
    try {
      const response = await fetch(request);
      if (response.ok) await cache.put(request, response.clone());
      return response;
    } catch {
      return (await cache.match(request, { ignoreSearch: true })) ?? Response.error();
    }
  };
  event.respondWith(answer());
});
