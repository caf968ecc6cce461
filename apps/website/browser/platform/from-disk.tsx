// Tells a reader who has opened a page as a file what to do, because a browser lets such a page load no data and no modules.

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

/** Says so on the page of an exercise. The workshop cannot, because its own script is a module. */
export function explainMissingWorkshop(): void {
  if (!isFromDisk() || !document.body.classList.contains('wide')) return;
  const note = document.createElement('p');
  document.querySelector('main pre')?.before(note);
  render(<NeedsServer what="The editor" />, note);
}
