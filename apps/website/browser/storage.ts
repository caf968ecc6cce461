// Everything that the notebook keeps in a browser goes through here. In a frame on another site, or if the reader blocks
// cookies, even looking at the storage throws.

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

/** Stores the whole website, if the browser allows it. `root` is the way from this page to the first one. */
export async function storeWebsite(root: string): Promise<void> {
  try {
    await navigator.serviceWorker.register(`${root}offline.js`);
  } catch {
    // Then the notebook needs a network.
  }
}
