// Finds the source lines at which a student's node throws. Keeping track of lines would slow down
// every step of the grading, so the failing run is played again with a node that does keep track.

import { Run } from '../../cluster/run.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { SourceLocation } from '../../student-code/errors.ts';
import { ThrownError } from '../../student-code/errors.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';

/**
 * Whether a failure may stem from an exception. A node that throws as it starts shows up as a
 * missed goal without any acts.
 */
const mayBeException = ({ kind, acts }: Failure): boolean =>
  kind === 'throw' || kind === 'limit' || (kind === 'miss' && acts.length === 0);

export const hasThrown = ({ missed, departures }: Verdict): boolean =>
  [...missed.values(), ...departures].some(mayBeException);

/**
 * Returns the stack frames in the submission's files, the innermost first. `tracedNode` must be the
 * submission's node, loaded so that its errors have `locations`.
 */
export function findThrowStack(tracedNode: RaftNode, failure: Failure): readonly SourceLocation[] {
  // A step that was stopped at a limit has no line to blame.
  if (!mayBeException(failure) || failure.kind === 'limit') return [];

  let locations: readonly SourceLocation[] = [];
  const recordStack = <T>(call: () => T): T => {
    try {
      return call();
    } catch (error) {
      locations = error instanceof ThrownError ? error.locations : [];
      throw error;
    }
  };
  const node: RaftNode = {
    init: (...args) => recordStack(() => tracedNode.init(...args)),
    step: (state, event) => recordStack(() => tracedNode.step(state, event)),
  };

  try {
    const run = new Run(withStartOnDisk(failure.start, node), { nodes: failure.nodes });
    for (const act of failure.acts) run.attempt(act);
  } catch {
    // The node cannot start, and `locations` says where.
  }
  return locations;
}
