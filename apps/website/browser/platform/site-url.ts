// Finds the files of the website from whichever page is open.

/** The address of a file, by its path from the first page. The frame of every page knows the way there. */
export const siteUrl = (path: string): string =>
  (document.querySelector<HTMLElement>('#search')?.dataset.root ?? '') + path;
