// Lets a test use the website's storage without a browser.

/** Provides a `localStorage` with these items until the test ends, and returns it. */
export function fakeLocalStorage(t, initialItems = {}) {
  const items = new Map(Object.entries(initialItems));
  const localStorage = {
    getItem: (key) => items.get(key),
    setItem: (key, text) => void items.set(key, text),
    removeItem: (key) => void items.delete(key),
  };
  Object.defineProperty(globalThis, 'window', { value: { localStorage }, configurable: true });
  t.teardown(() => delete globalThis.window);
  return localStorage;
}
