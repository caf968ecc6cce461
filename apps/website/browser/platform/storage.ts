// Everything that the notebook keeps in a browser goes through here. In a frame on another site, or if the reader blocks
// cookies, even looking at the storage throws.

import { inSite } from './in-site.ts';

export function stored(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** False if the browser refuses, or has no room left. */
export function store(key: string, text: string): boolean {
  try {
    localStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** False if the browser refuses. */
export function forget(key: string): boolean {
  try {
    localStorage.removeItem(key);
    return true;
  } catch {
    return false;
  }
}

/** Tells what another page has stored under a key: one in another tab, or one that was open before the reader went back. */
export function onStored(key: string, tell: (text: string | undefined) => void): void {
  let left: string | undefined;
  window.addEventListener('storage', (event) => event.key === key && tell(stored(key)));
  window.addEventListener('pagehide', () => (left = stored(key)));
  window.addEventListener(
    'pageshow',
    ({ persisted }) => persisted && stored(key) !== left && tell(stored(key)),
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
  const { href } = new URL(inSite('./'), location.href);
  const found = await navigator.serviceWorker.getRegistration(href);
  return found?.scope === href ? found : undefined;
}

/** False if a file could not be loaded, or the browser has no room. */
export async function storeWebsite(): Promise<boolean> {
  // Another tab may have stored it meanwhile.
  const isStored = (await isWebsiteStored()) || (await installWorker());
  // An earlier worker with an empty cache would pass for a copy.
  if (!isStored) await forgetWebsite().catch(() => undefined);
  return isStored;
}

/** The worker stores all files while it is being installed. */
async function installWorker(): Promise<boolean> {
  // A removed worker lives on while its pages are open. Given the same address, the browser would revive it, and install nothing.
  const registering = navigator.serviceWorker.register(inSite(`offline.js?${Date.now()}`));
  const { installing } = (await registering.catch(() => undefined)) ?? {};
  if (!installing) return false;
  return new Promise((resolve) =>
    installing.addEventListener('statechange', () => {
      const { state } = installing;
      if (state === 'activated' || state === 'redundant') resolve(state === 'activated');
    }),
  );
}

export async function forgetWebsite(): Promise<void> {
  await (await workerOf())?.unregister();
  await caches.delete(cacheName);
}
