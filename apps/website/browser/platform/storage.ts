// Wraps what the website keeps in a browser: values, and an offline copy of all its files, which
// the service worker in ../offline.ts stores. In a frame on another site, or if the reader blocks
// cookies, even reading the storage throws, so the functions for values report failure instead.

import { siteUrl } from './site-url.ts';

/** All tabs share `localStorage`. Each has its own `sessionStorage`, which survives a reload. */
type Area = 'localStorage' | 'sessionStorage';

export function readStorage(key: string, area: Area = 'localStorage'): string | undefined {
  try {
    return window[area].getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Returns an empty object if the stored JSON is missing or damaged. */
export function readStoredObject(key: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(readStorage(key) ?? '{}');
    return typeof value === 'object' ? { ...value } : {};
  } catch {
    return {};
  }
}

/** False if the browser refuses, or has no room left. */
export function writeStorage(key: string, text: string, area: Area = 'localStorage'): boolean {
  try {
    window[area].setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** False if the browser refuses. */
export function removeFromStorage(key: string): boolean {
  try {
    window.localStorage.removeItem(key);
    return true;
  } catch {
    return false;
  }
}

export function listStorageKeys(): string[] {
  try {
    return Object.keys(window.localStorage);
  } catch {
    return [];
  }
}

/**
 * Calls `notify` when another page may have changed the storage: a page in another tab, or a page
 * that was open before the reader went back to this one.
 */
export function onStorageChange(notify: () => void): void {
  window.addEventListener('storage', notify);
  // A page in the browser's back/forward cache gets no storage events.
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) notify();
  });
}

const cacheName = 'raft-notebook';

/** Whether the whole website is stored. Undefined if the browser doesn't allow that. */
export async function isWebsiteStored(): Promise<boolean | undefined> {
  try {
    return Boolean((await findOurWorker())?.active) && (await caches.has(cacheName));
  } catch {
    return undefined;
  }
}

/** Another website on the same host may have a worker for a folder above ours. */
async function findOurWorker(): Promise<ServiceWorkerRegistration | undefined> {
  const { href } = new URL(siteUrl('./'), location.href);
  const found = await navigator.serviceWorker.getRegistration(href);
  return found?.scope === href ? found : undefined;
}

/** False if a file could not be loaded, or the browser has no room. */
export async function storeWebsite(): Promise<boolean> {
  // Another tab may have stored it meanwhile.
  const isStored = (await isWebsiteStored()) || (await installWorker());
  // Clean up after a failure, or `isWebsiteStored` would take an earlier worker and the empty cache
  // for a complete copy.
  if (!isStored) await removeStoredWebsite().catch(() => undefined);
  return isStored;
}

/** The worker stores all files while it is being installed. */
async function installWorker(): Promise<boolean> {
  // A removed worker lives on while its pages are open. Given the same URL, the browser would
  // revive that worker and install nothing, so the URL includes the time.
  const registering = navigator.serviceWorker.register(siteUrl(`offline.js?${Date.now()}`));
  const { installing } = (await registering.catch(() => undefined)) ?? {};
  if (!installing) return false;
  return new Promise((resolve) =>
    installing.addEventListener('statechange', () => {
      const { state } = installing;
      // A worker whose installation has failed becomes 'redundant'.
      if (state === 'activated' || state === 'redundant') resolve(state === 'activated');
    }),
  );
}

export async function removeStoredWebsite(): Promise<void> {
  await (await findOurWorker())?.unregister();
  await caches.delete(cacheName);
}
