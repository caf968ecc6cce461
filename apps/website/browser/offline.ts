// A service worker that keeps the notebook working without a network: it stores the whole website, once a reader asks for that.

/// <reference lib="webworker" />

declare const self: ServiceWorkerGlobalScope;

/** Every file. The website puts the list here. */
declare const FILES: readonly string[];

const cacheName = 'raft-notebook';

self.addEventListener('install', (event) => {
  // Otherwise, we would wait until the reader has closed all pages of an earlier worker.
  void self.skipWaiting();
  event.waitUntil(caches.open(cacheName).then((cache) => cache.addAll(FILES)));
});

// We keep serving open pages after the reader has removed the copy, and opening the cache then would create it again.
let opened: Promise<Cache | undefined> | undefined;
const openIfStored = async () =>
  (await caches.has(cacheName)) ? caches.open(cacheName) : undefined;

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET') return;
  const answer = async () => {
    const cache = await (opened ??= openIfStored());
    try {
      const response = await fetch(request);
      if (response.ok) await cache?.put(request, response.clone());
      return response;
    } catch {
      return (await caches.match(request, { cacheName, ignoreSearch: true })) ?? Response.error();
    }
  };
  event.respondWith(answer());
});
