// Plays a lost attack again in the page, because its figure needs running nodes, which the grading
// worker cannot hand over.

import type { Attack } from '../../../../lib/chapter/attack.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { AttackResult } from '../../../../lib/exercise/attack-progress.ts';
import { chooseLossToShow } from '../../../../lib/exercise/attack-progress.ts';
import { Printout } from '../../../../lib/grader/diagnose/printed-output.ts';
import type { AttackLoss } from '../../../../lib/grader/judge/attacks.ts';
import { judgeAttack, playOnToHarm } from '../../../../lib/grader/judge/attacks.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';

export interface LostAttack {
  readonly attack: Attack;
  readonly loss: AttackLoss;
  /** Set if the student's whole node has taken the place of the attacked rule. */
  readonly isRuleHidden?: true | undefined;
  /** What the student's rule prints in the run. */
  readonly printed: readonly string[];
}

/** Returns undefined if no attack is lost, or if the loss has no explanation (`problem`). */
export async function replayFirstLostAttack(
  chapter: Chapter,
  attacks: readonly AttackResult[],
  program: string,
): Promise<LostAttack | undefined> {
  const { name, problem } = chooseLossToShow(attacks) ?? {};
  const attack = chapter.attacks?.find((each) => each.name === name);
  if (!attack || !problem) return undefined;

  // The node prints to whichever `Printout` this variable holds at the time.
  let printout = new Printout();
  const node = await Sandbox.load(program, (...args) => printout.print(...args));

  // The run goes on after the mistake, to show the harm that it does.
  const { loss, isRuleHidden } = playOnToHarm(judgeAttack(chapter, attack, node, node.byRule()));
  if (!loss) return undefined;

  // Judging also plays other runs, so each step is repeated to capture just its output. A cached
  // answer would print nothing.
  const printed = loss.steps.flatMap(({ before, event }, position) => {
    printout = new Printout();
    node.clearAnswerCache();
    if (before && event) loss.node.step(before, event);
    return printout.lines.map((line) => `step ${position + 1}, ${line}`);
  });
  return { attack, loss, isRuleHidden, printed };
}
