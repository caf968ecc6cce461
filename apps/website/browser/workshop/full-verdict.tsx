// A collapsed section with everything that may give the fix away: the grader's full explanation,
// another failure, and a link to a run in which the same mistake does harm.

import { useState } from 'preact/hooks';
import { renderInlineCode } from '../panels/inline-code.tsx';
import { siteUrl } from '../platform/site-url.ts';
import type { GradingFailure } from './grading-failure.ts';

interface Props {
  readonly failed: GradingFailure;
  /** The title of the grader's worst failure, if `failed` is another one. */
  readonly worst: string | undefined;
  /** Whether the page shows a lost attack, and not the run of `failed`. */
  readonly showsAttack: boolean;
}

export function FullVerdict({ failed: { fullText, harmPage, run }, worst, showsAttack }: Props) {
  // The text is rendered only while open, or the browser's search would find it and reveal it.
  const [isOpen, setOpen] = useState(false);
  if (fullText === undefined) return null;
  return (
    <details class="details" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary class="quiet">The full verdict, with the answer</summary>
      {isOpen && (
        <>
          {showsAttack && run && (
            <p>
              The tests found a separate failing run, so these steps are not those in the picture.
            </p>
          )}
          <p class="full-text">{renderInlineCode(fullText)}</p>
          {worst !== undefined && <p>Another run fails, too: {renderInlineCode(worst)}</p>}
          {harmPage !== undefined && (
            <p>
              <a href={siteUrl(harmPage)}>
                Watch an example of the harm that this kind of mistake can do
              </a>
            </p>
          )}
        </>
      )}
    </details>
  );
}
