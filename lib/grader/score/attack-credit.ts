// Decides what attacks earn and cost. An attack is a script that tries to make one of the student's
// rules fail, while all other rules are the reference solution's. A grade has three kinds of tests:
// goals, `paper`, and `safety`. Attacks give partial credit to a node that fails `safety`, and can
// make a safe node fail `paper`. docs/grader.md explains the same for teachers.

import { countSurvived } from '../../exercise/attack-progress.ts';
import type { AttackOutcome } from '../judge/attacks.ts';

/**
 * Returns the share of their points that each goal and `paper` earn while `safety` fails. The extra
 * 1 stands for all other runs, so surviving 6 of 7 attacks earns 6/8, and all 7 earn 7/8.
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

  // If both losses are alike, we keep the isolated loss, which records what the rule was given.
  const areLossesAlike =
    loss.kind === wholeLoss.kind && loss.story.isOnlySlower === wholeLoss.story.isOnlySlower;
  return areLossesAlike ? outcome : { ...outcome, loss: wholeLoss };
}

/** Whether an outcome from `settleForSafeNode` makes a safe node fail `paper`. */
export const isHarmfulLoss = ({ loss }: AttackOutcome): boolean =>
  loss !== undefined && !loss.story.isOnlySlower;
