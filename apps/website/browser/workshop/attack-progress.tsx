// Shows how many attacks the student's node survives, and which ones the last edit has won or lost.
// Attacks that are still ahead are not named.

import type { RenderableProps } from 'preact';
import type { AttackResult } from '../../../../lib/exercise/attack-progress.ts';
import { countSurvived, chooseLossToShow } from '../../../../lib/exercise/attack-progress.ts';
import { list } from '../../../../lib/trace/format-values.ts';
import type { GradingState } from './grading-state.ts';

/** More names would push the hints out of view. */
const maxNames = 2;

const formatAttackNames = (names: readonly string[], nounAfterCount: string) =>
  names.length > maxNames ? `${names.length} ${nounAfterCount}` : list(names);

/** The `children` stand beside the count. */
export function AttackProgressView(props: RenderableProps<GradingState>) {
  const { attacks, attackChanges, skippedToAttack, children } = props;
  if (attacks.length === 0) return children;

  // `skippedToAttack` is a loss of the selected rule, which is shown ahead of other rules' losses.
  const shownAttack = skippedToAttack ?? chooseLossToShow(attacks);
  const dotClassOf = (attack: AttackResult) => {
    if (attack.status === 'survived') return 'passes';
    return attack === shownAttack ? 'fails' : '';
  };
  return (
    <>
      <p class="attack-progress">
        <span aria-hidden="true">
          {attacks.map((each) => (
            <i key={each.name} class={dotClassOf(each)} />
          ))}
        </span>
        {countSurvived(attacks)} of {attacks.length} {attacks.length === 1 ? 'attack' : 'attacks'}{' '}
        survived
      </p>
      {children}
      {attackChanges.won.length > 0 && (
        <p class="won">
          <b>Your node now survives {formatAttackNames(attackChanges.won, 'more attacks')}.</b>
        </p>
      )}
      {attackChanges.lost.length > 0 && (
        <p class="lost">
          <b>
            Your node no longer survives {formatAttackNames(attackChanges.lost, 'of the attacks')}.
          </b>
        </p>
      )}
    </>
  );
}
