// Decides whether the test of an attack passes. The attack is played with the student's attacked
// rule alone, among the reference rules, and if that doesn't settle it, with the student's whole
// node.
//
// A rule that survives alone always passes. The whole node's word counts only if the node passes
// `safety`, because in an unsafe node, one mistake can hide another. The same goes for an attack
// that was not played. docs/scoring.md explains this for teachers.

import type { AttackOutcome } from '../judge/attacks.ts';

/** `passed`, or why the test fails. */
export type AttackDecision = 'passed' | 'lost' | 'waitsForTodo' | 'waitsForSafety';

/**
 * `outcome` is undefined if the attack was not played, as on a program that it doesn't bind. An
 * unfinished exercise never counts as one that `passesSafety`.
 */
export function decideAttack(
  outcome: Pick<AttackOutcome, 'status' | 'wholeLoss'> | undefined,
  passesSafety: boolean,
): AttackDecision {
  if (outcome?.status === 'survived') return 'passed';
  if (outcome?.status === 'unwritten') return 'waitsForTodo';

  // A safe node may divide the work among its rules differently from the reference solution.
  if (passesSafety) return outcome?.wholeLoss ? 'lost' : 'passed';

  return outcome?.status === 'lost' ? 'lost' : 'waitsForSafety';
}

/** Returns the outcome to show for a node that passes `safety`, as `decideAttack` decides it. */
export function settleForSafeNode(outcome: AttackOutcome): AttackOutcome {
  const { attack, status, loss, wholeLoss } = outcome;
  if (status === 'survived' || status === 'unwritten') return outcome;
  if (!loss || !wholeLoss) return { attack, status: 'survived' };

  // The whole node's loss is the one that counts. But if the isolated loss is of the same kind and
  // severity, we report it instead, because it records what the rule was given.
  const areLossesAlike =
    loss.kind === wholeLoss.kind && loss.story.isOnlySlower === wholeLoss.story.isOnlySlower;
  return areLossesAlike ? outcome : { ...outcome, loss: wholeLoss };
}
