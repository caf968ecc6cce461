// Records the run of a failure as a trace for the stepper.

import { sameContent } from '../node/canonical.ts';
import type { RaftNode } from '../node/contract.ts';
import type { Assignment } from '../scenario/assignment.ts';
import { chapterOf } from '../scenario/assignment.ts';
import { recordRun } from '../scenario/scenario.ts';
import { startingFrom } from '../scenario/start.ts';
import type { Trace } from '../trace/trace.ts';
import type { Failure } from './judge.ts';
import { paperTest, safetyTest } from './results.ts';
import { sayFacts } from './words.ts';
import { isAboutSafety } from '../checks/stakes.ts';

/** Undefined if there is no run, because the node cannot even start. */
export function traceOf(
  assignment: Assignment,
  node: RaftNode,
  failure: Failure,
): Trace | undefined {
  const { nodes, start, acts, harm, violation, check, plan, expectation, isCut } = failure;
  if (acts.length === 0) return undefined;
  const chapter = chapterOf(assignment);
  const { name, title } = check
    ? isAboutSafety(check)
      ? safetyTest
      : paperTest
    : (plan.goal ?? paperTest);
  const says =
    violation && check
      ? `${harm} ${violation.property} (${violation.paper}): ${violation.later.says}.`
      : `${harm} ${sayFacts(failure).join(' ')}`;
  const { trial, seed } = plan;
  return recordRun(
    { chapter: chapter.name, scenario: name, title, about: harm, outcome: { says, nodes: {} } },
    startingFrom(start, explainedOnlyIfSame(node, chapter.node)),
    {
      nodes,
      // Then the trace says that the nodes do not start fresh.
      ...(start && { start: {} }),
      // A deadline is about time.
      ...(!violation && { seed, ...(trial.timing && { timing: trial.timing }) }),
    },
    (run) => {
      for (const [place, act] of acts.entries()) {
        if (place === expectation?.after && place < acts.length - 1)
          run.note('From here on, the test waits.');
        if (place === acts.length - 1 && isCut) run.note('The rest of the wait only repeats this.');
        run.attempt(act);
      }
    },
  ).trace;
}

/** The stepper explains a step that names its rules by our conditions. That is true only if our node does the same. */
export const explainedOnlyIfSame = (node: RaftNode, ours: RaftNode): RaftNode => ({
  init: (...given) => node.init(...given),
  step(before, event) {
    const result = node.step(before, event);
    const { state, effects, fired } = result;
    if (!fired || (state.commitIndex ?? 0) > (before.commitIndex ?? 0) + 10_000)
      return { state, effects };
    try {
      return sameContent(result, ours.step(before, event)) ? result : { state, effects };
    } catch {
      return { state, effects };
    }
  },
});
