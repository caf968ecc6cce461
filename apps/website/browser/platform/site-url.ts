// Finds the files of the website from whichever page is open.

/**
 * Turns a path from the website's root into a relative URL. Each page has the relative path to the
 * root in the `data-root` attribute of its search box.
 */
export const siteUrl = (path: string): string =>
  (document.querySelector<HTMLElement>('#search')?.dataset.root ?? '') + path;
