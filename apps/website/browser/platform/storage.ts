// Everything that the notebook keeps in a browser goes through here. In a frame on another site, or if the reader blocks
// cookies, even looking at the storage throws.

import { siteUrl } from './site-url.ts';

export function readStorage(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** False if the browser refuses, or has no room left. */
export function writeStorage(key: string, text: string): boolean {
  try {
    localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** False if the browser refuses. */
export function removeFromStorage(key: string): boolean {
  try {
    localStorage.removeItem(key);
    return true;
  } catch {
    return false;
  }
}

/** Tells what another page has stored under a key: one in another tab, or one that was open before the reader went back. */
export function onStorageChange(key: string, tell: (text: string | undefined) => void): void {
  let left: string | undefined;
  window.addEventListener('storage', (event) => event.key === key && tell(readStorage(key)));
  window.addEventListener('pagehide', () => (left = readStorage(key)));
  window.addEventListener(
    'pageshow',
    ({ persisted }) => persisted && readStorage(key) !== left && tell(readStorage(key)),
  );
}

const cacheName = 'raft-notebook';

/** Whether the whole website is stored. Undefined if the browser doesn't allow that. */
export async function isWebsiteStored(): Promise<boolean | undefined> {
  try {
    return Boolean((await workerOf())?.active) && (await caches.has(cacheName));
  } catch {
    return undefined;
  }
}

/** Another website on the same host may have a worker for a folder above ours. */
async function workerOf(): Promise<ServiceWorkerRegistration | undefined> {
  const { href } = new URL(siteUrl('./'), location.href);
  const found = await navigator.serviceWorker.getRegistration(href);
  return found?.scope === href ? found : undefined;
}

/** False if a file could not be loaded, or the browser has no room. */
export async function storeWebsite(): Promise<boolean> {
  // Another tab may have stored it meanwhile.
  const isStored = (await isWebsiteStored()) || (await installWorker());
  // An earlier worker with an empty cache would pass for a copy.
  if (!isStored) await removeStoredWebsite().catch(() => undefined);
  return isStored;
}

/** The worker stores all files while it is being installed. */
async function installWorker(): Promise<boolean> {
  // A removed worker lives on while its pages are open. Given the same address, the browser would revive it, and install nothing.
  const registering = navigator.serviceWorker.register(siteUrl(`offline.js?${Date.now()}`));
  const { installing } = (await registering.catch(() => undefined)) ?? {};
  if (!installing) return false;
  return new Promise((resolve) =>
    installing.addEventListener('statechange', () => {
      const { state } = installing;
      if (state === 'activated' || state === 'redundant') resolve(state === 'activated');
    }),
  );
}

export async function removeStoredWebsite(): Promise<void> {
  await (await workerOf())?.unregister();
  await caches.delete(cacheName);
}
