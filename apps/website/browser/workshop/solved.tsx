// Says below a solved exercise which attacks the node has survived, and links to what to try next.

import {
  offersAfter,
  survivedHeading,
} from '../../../../chapters/teaching/exercises/after-solving.ts';
import { siteUrl } from '../platform/site-url.ts';
import type { GradingState } from './grading-state.ts';

export function SolvedView({ tried: { assignment, attacks } }: { readonly tried: GradingState }) {
  const survived = attacks.filter(({ status }) => status === 'survived');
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
      {offersAfter(assignment, false).map(({ says, page }) => (
        <p key={page}>
          <a href={siteUrl(page)}>{says}</a>
        </p>
      ))}
    </div>
  );
}
