// Decides what an exercise's attacks earn and cost. docs/grader.md says the same for teachers.

import { countSurvived } from '../../exercise/attack-progress.ts';
import type { AttackOutcome } from '../judge/attacks.ts';

/** What each goal and `paper` earn while `safety` fails. The extra 1 stands for all other runs. */
export const computeAttackCredit = (attacks: readonly Pick<AttackOutcome, 'status'>[]): number =>
  countSurvived(attacks) / (attacks.length + 1);

/** A safe node's rules may share their work in any way, so it loses only what it loses as a whole. */
export function settleForSafeNode(outcome: AttackOutcome): AttackOutcome {
  const { attack, loss, wholeLoss } = outcome;
  if (!loss) return outcome;
  if (!wholeLoss) return { attack, status: 'survived' };
  const isSame =
    loss.kind === wholeLoss.kind && loss.story.isOnlySlower === wholeLoss.story.isOnlySlower;
  // Only the isolated run knows what the rule was given.
  return isSame ? outcome : { ...outcome, loss: wholeLoss };
}

/** Whether a settled outcome makes a safe node fail `paper`. */
export const isHarmfulLoss = ({ loss }: AttackOutcome): boolean =>
  loss !== undefined && !loss.story.isOnlySlower;
