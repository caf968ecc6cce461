// A browser lets a page that was opened as a file load no data and no modules. This file tells the
// reader of such a page what to do instead.

import { render } from 'preact';

export const isFromDisk = (): boolean => location.protocol === 'file:';

export function NeedsServer({ what }: { readonly what: string }) {
  return (
    <>
      {what} needs a web server, but this page was opened as a file. Run{' '}
      <code>npx raft-notebook notebook</code> in the project’s folder, and open the address that it
      prints.
    </>
  );
}

/**
 * Shows that advice on the page of an exercise, which has the class `wide`. The workshop (the
 * exercise editor) cannot do so, because its own script is a module.
 */
export function explainMissingWorkshop(): void {
  if (!isFromDisk() || !document.body.classList.contains('wide')) return;
  const note = document.createElement('p');
  document.querySelector('main pre')?.before(note);
  render(<NeedsServer what="The editor" />, note);
}
