// Folds away what may give a repair away: the grader's full verdict, another failure, and a run of another node with the same mistake.

import { useState } from 'preact/hooks';
import { siteUrl } from '../platform/site-url.ts';
import type { GradingFailure } from './grading-worker.ts';

interface Props {
  readonly failed: GradingFailure;
  readonly worst: string | undefined;
}

export function FullVerdict({ failed: { inFull, harm }, worst }: Props) {
  // The browser's own search would find what is only hidden, and open the fold.
  const [isOpen, setOpen] = useState(false);
  if (inFull === undefined) return null;
  return (
    <details class="details" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary class="quiet">The full verdict, with the answer</summary>
      {isOpen && (
        <>
          <p>{inFull}</p>
          {worst !== undefined && <p>Another run fails, too: {worst}</p>}
          {harm !== undefined && (
            <p>
              <a href={siteUrl(harm)}>See the harm in another faulty node</a>
            </p>
          )}
        </>
      )}
    </details>
  );
}
