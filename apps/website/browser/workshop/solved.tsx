// The summary below a solved exercise. It lists the attacks that the student's node has survived,
// and links to what to try next.

import {
  offersAfter,
  survivedHeading,
} from '../../../../chapters/teaching/exercises/after-solving.ts';
import { siteUrl } from '../platform/site-url.ts';
import type { GradingState } from './grading-state.ts';

export function SolvedView({
  grading: { assignment, attacks },
}: {
  readonly grading: GradingState;
}) {
  const survived = attacks.filter(({ status }) => status === 'survived');
  // The code is in the browser, and not in a project on the student's disk.
  const isInProject = false;
  return (
    <div class="solved">
      {survived.length > 0 && (
        <>
          <p>{survivedHeading}</p>
          <ul>
            {survived.map(({ name }) => (
              <li key={name}>{name}</li>
            ))}
          </ul>
        </>
      )}
      {offersAfter(assignment, isInProject).map(({ says, page }) => (
        <p key={page}>
          <a href={siteUrl(page)}>{says}</a>
        </p>
      ))}
    </div>
  );
}
