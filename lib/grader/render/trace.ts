// Records the run of a failure as a trace for the stepper.

import type { Cause } from '../diagnose/evidence.ts';
import { sameContent } from '../../node/canonical.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { chapterOf } from '../../chapter/assignment.ts';
import { recordRun } from '../../chapter/scenario.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import type { Trace } from '../../trace/trace.ts';
import { ValidatingNode } from '../contract/contract.ts';
import { renderFindings } from './render.ts';
import type { Failure } from '../judge/verdict.ts';
import { paperTest, safetyTest } from '../score/score.ts';
import { buildDiagnostic } from '../describe/describe.ts';
import { isAboutSafety } from '../../checks/stakes.ts';

/** Replays a failure into a trace. Undefined if there is no run, because the node cannot even start, no longer answers, or returns what JSON cannot hold. */
export function recordFailureTrace(...given: Parameters<typeof recordOrThrow>): Trace | undefined {
  try {
    return recordOrThrow(...given);
  } catch {
    return undefined;
  }
}

function recordOrThrow(
  assignment: Assignment,
  node: RaftNode,
  failure: Failure,
  cause?: Cause,
  /** Hears the number of each step once it is taken, and 0 once the nodes have started. */
  onStep?: (step: number) => void,
): Trace | undefined {
  const { nodes, start, acts, violation, check, plan } = failure;
  const miss = failure.kind === 'miss' ? failure : undefined;
  const diagnostic = buildDiagnostic(assignment, { shortest: failure, ...(cause && { cause }) });
  const { ending } = diagnostic;
  if (!ending || acts.length === 0) return undefined;
  const chapter = chapterOf(assignment);
  const { name, title } = check
    ? isAboutSafety(check)
      ? safetyTest
      : paperTest
    : (plan.goal ?? paperTest);
  const { script, seed } = plan;
  const keeper = new ValidatingNode(node, assignment);
  const { trace } = recordRun(
    {
      chapter: chapter.name,
      scenario: name,
      title: `Failed: ${title}`,
      about: ending.harm,
      outcome: { says: ending.summary, nodes: {} },
    },
    withStartOnDisk(start, dropFiredRulesIfDifferent(keeper, chapter.node)),
    {
      nodes,
      // An empty `start` makes the trace say that the nodes do not start fresh.
      ...(start && { start: {} }),
      // A missed deadline only makes sense with the clock of the original run.
      ...(!violation && { seed, ...(script.timing && { timing: script.timing }) }),
    },
    (run) => {
      onStep?.(0);
      run.listen(() => onStep?.(run.steps));
      for (const [place, act] of acts.entries()) {
        if (place === miss?.expectation?.after && place < acts.length - 1) {
          run.note('From here on, the test waits.');
        }
        if (place === acts.length - 1 && miss?.isCut) {
          run.note('The rest of the wait only repeats itself, and is left out.');
        }
        run.attempt(act);
      }
    },
  );
  if (keeper.broken !== undefined || keeper.limit?.isFinal) return undefined;
  const { steps } = trace;
  return {
    header: { ...trace.header, ...renderFindings(diagnostic, steps.length) },
    steps,
  };
}

/** The stepper explains a step that names its rules by our conditions. That is true only if our node does the same. */
export const dropFiredRulesIfDifferent = (node: RaftNode, ours: RaftNode): RaftNode => ({
  init: (...given) => node.init(...given),
  step(before, event) {
    const result = node.step(before, event);
    const { state, effects, fired } = result;
    if (!fired || (state.commitIndex ?? 0) > (before.commitIndex ?? 0) + 10_000) {
      return { state, effects };
    }
    try {
      return sameContent(result, ours.step(before, event)) ? result : { state, effects };
    } catch {
      return { state, effects };
    }
  },
});
