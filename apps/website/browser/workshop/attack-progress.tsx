// Says how many attacks the node survives, and what the last change has won or lost. It names none that is ahead.

import { countSurvived, chooseLossToShow } from '../../../../lib/exercise/attack-progress.ts';
import { list } from '../../../../lib/trace/format-values.ts';
import type { GradingState } from './grading-state.ts';

/** More names would push the hints out of view. */
const maxNames = 2;

const sayAttacks = (names: readonly string[], many: string) =>
  names.length > maxNames ? `${names.length} ${many}` : list(names);

export function AttackProgressView({ attacks, attackChanges: news, skippedTo }: GradingState) {
  if (attacks.length === 0) return null;
  const current = skippedTo ?? chooseLossToShow(attacks);
  return (
    <>
      <p class="attack-progress">
        <span aria-hidden="true">
          {attacks.map((each) => (
            <i
              key={each.name}
              class={each.status === 'survived' ? 'passes' : each === current ? 'fails' : ''}
            />
          ))}
        </span>
        {countSurvived(attacks)} of {attacks.length} {attacks.length === 1 ? 'attack' : 'attacks'}{' '}
        survived
      </p>
      {news.won.length > 0 && (
        <p class="won">
          <b>Your node now survives {sayAttacks(news.won, 'more attacks')}.</b>
        </p>
      )}
      {news.lost.length > 0 && (
        <p class="lost">
          <b>Your node no longer survives {sayAttacks(news.lost, 'of the attacks')}.</b>
        </p>
      )}
    </>
  );
}
