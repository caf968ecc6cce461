// Turns the outcomes of attacks into plain data for a live screen, with the run of the first one that is lost.

import type { Assignment } from '../../chapter/assignment.ts';
import { chapterOf } from '../../chapter/assignment.ts';
import type { Attack } from '../../chapter/attack.ts';
import { recordRun } from '../../chapter/scenario.ts';
import type { AttackResult } from '../../exercise/attack-progress.ts';
import type { RaftNode } from '../../node/contract.ts';
import { traceText } from '../../trace/format.ts';
import { describeAttack } from '../describe/attack.ts';
import type { Source } from '../describe/source.ts';
import type { AttackLoss, AttackOutcome } from '../judge/attacks.ts';
import { renderProblem } from './render.ts';
import { explainedOnlyIfSame } from './trace.ts';

export function renderAttacks(
  assignment: Assignment,
  outcomes: readonly AttackOutcome[],
  node: RaftNode,
  source?: Source,
): AttackResult[] {
  const shown = outcomes.find(({ status }) => status === 'lost');
  return outcomes.map((outcome) => {
    const { attack, status, loss } = outcome;
    const result = { name: attack.name, rule: attack.rule, status };
    if (status !== 'lost' || !loss) return result;
    const problem = renderProblem(describeAttack(assignment, outcome, node, source));
    if (loss.kind === 'error') return { ...result, error: problem };
    return {
      ...result,
      problem,
      ...(loss.story.isOnlySlower && { isOnlySlower: true }),
      ...(outcome === shown && { run: recordLoss(assignment, attack, loss, problem.says) }),
    };
  });
}

/** The stepper tells the story only at the start and at the end, so the step at fault has room for its values. */
function recordLoss(assignment: Assignment, attack: Attack, loss: AttackLoss, title: string) {
  const { story, steps, blamed } = loss;
  const chapter = chapterOf(assignment);
  const step = blamed?.step ?? steps.length;
  const about = {
    chapter: chapter.name,
    scenario: 'attack',
    title,
    about: story.network,
    ...(attack.shows && { shows: attack.shows }),
    outcome: { says: `${story.node} ${story.risk}`, nodes: {} },
  };
  const { trace } = recordRun(
    about,
    explainedOnlyIfSame(loss.node, chapter.node),
    attack,
    (run) => {
      for (const [place, { act, prologue }] of steps.entries()) {
        if (prologue && place + 1 < step) run.prologue(() => run.attempt(act));
        else run.attempt(act);
      }
    },
  );
  return { trace: traceText(trace), step, stepOfStory: story.step ?? step };
}
