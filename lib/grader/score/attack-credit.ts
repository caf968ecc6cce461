// Decides what attacks earn and cost. An attack is a script that tries to make one of the student's
// rules fail, while all other rules are the reference solution's. A grade has three kinds of tests:
// goals, `paper`, and `safety`. Attacks give partial credit to a node that fails `safety`, and can
// make a safe node fail `paper`. docs/grading.md explains the same for teachers.

import { countSurvived } from '../../exercise/attack-progress.ts';
import type { AttackOutcome } from '../judge/attacks.ts';

/**
 * A node that fails `safety` earns only a share of the points for each goal and for `paper`. This
 * returns that share. The failure of `safety` counts like one more attack, which was lost. So
 * surviving 6 of 7 attacks earns 6/8, and surviving all 7 earns 7/8.
 */
export const computeAttackCredit = (attacks: readonly Pick<AttackOutcome, 'status'>[]): number =>
  countSurvived(attacks) / (attacks.length + 1);

/**
 * A safe node may divide the work among its rules differently from the reference solution. So the
 * `loss` of one isolated rule counts only if the student's complete node loses, too (`wholeLoss`).
 */
export function settleForSafeNode(outcome: AttackOutcome): AttackOutcome {
  const { attack, loss, wholeLoss } = outcome;
  if (!loss) return outcome;
  if (!wholeLoss) return { attack, status: 'survived' };

  // The whole node's loss is the one that counts. But if the isolated loss is of the same kind and
  // severity, we report it instead, because it records what the rule was given.
  const areLossesAlike =
    loss.kind === wholeLoss.kind && loss.story.isOnlySlower === wholeLoss.story.isOnlySlower;
  return areLossesAlike ? outcome : { ...outcome, loss: wholeLoss };
}

/**
 * Whether an outcome from `settleForSafeNode` makes a safe node fail `paper`. It doesn't if the
 * rule's mistake only makes the cluster slower.
 */
export const isHarmfulLoss = ({ loss }: AttackOutcome): boolean =>
  loss !== undefined && !loss.story.isOnlySlower;
