// Plays a lost attack once more in the page, because its figure needs running nodes, which a worker cannot hand over.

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
  /** What the student's rule prints in the run. */
  readonly printed: readonly string[];
}

/** Undefined unless the first lost attack has a story. */
export async function replayFirstLostAttack(
  chapter: Chapter,
  attacks: readonly AttackResult[],
  program: string,
): Promise<LostAttack | undefined> {
  const { name, problem } = chooseLossToShow(attacks) ?? {};
  const attack = chapter.attacks?.find((each) => each.name === name);
  if (!attack || !problem) return undefined;
  let printout = new Printout();
  const node = await Sandbox.load(program, (...given) => printout.print(...given));
  const rules = node.byRule();
  const loss = rules && playOnToHarm(judgeAttack(chapter, attack, node, rules)).loss;
  if (!loss) return undefined;
  // Judging also plays other runs, so each step is taken again for its own lines.
  const printed = loss.steps.flatMap(({ before, event }, place) => {
    printout = new Printout();
    node.clearAnswerCache();
    if (before && event) loss.node.step(before, event);
    return printout.lines.map((line) => `step ${place + 1}, ${line}`);
  });
  return { attack, loss, printed };
}
