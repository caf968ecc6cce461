// Tells whether a verdict marks the right step of a faulty node: one that the correct node takes differently.

import type { Diagnosis } from '../../lib/grader/diagnose/diagnose.ts';
import { replaySteps } from '../../lib/grader/diagnose/evidence.ts';
import { findSuspectSteps } from '../../lib/grader/diagnose/recorded-steps.ts';
import { sameContent } from '../../lib/node/canonical.ts';
import type { RaftNode } from '../../lib/node/contract.ts';

type Call = (node: RaftNode) => unknown;

function outcomeOf(call: Call, node: RaftNode): unknown {
  try {
    return call(node);
  } catch {
    return 'throws';
  }
}

/** Both nodes get the same state and event, or the same disk. If two steps are marked, one is enough. Null if none is marked. */
export function marksRightStep(
  { shortest, cause }: Diagnosis,
  faulty: RaftNode,
  correct: RaftNode,
): boolean | null {
  const marks = findSuspectSteps(shortest, cause);
  if (marks.length === 0) return null;
  const { starts, steps } = replaySteps(faulty, shortest);
  const differsIn = (number: number, call: Call) =>
    marks.includes(number) && !sameContent(outcomeOf(call, faulty), outcomeOf(call, correct));
  return (
    starts.some(({ number, state: { id, peers }, saved }) =>
      differsIn(number, (node) => node.init(id, peers, saved)),
    ) ||
    steps.some(({ number, before, event }) =>
      differsIn(number, (node) => {
        const { state, effects } = node.step(before, event);
        return [state, effects];
      }),
    )
  );
}
