// Stands in for a part of the page whose code could not be loaded.

import { loadFailureMessage } from './on-demand.ts';

export function LoadFailureNotice() {
  return (
    <p class="warning" role="alert">
      {loadFailureMessage}
    </p>
  );
}
