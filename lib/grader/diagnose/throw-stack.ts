// Finds where a node throws, or is stopped at a limit. Keeping track of lines would slow down every step, so the failing run is played again instead.

import { Run } from '../../cluster/run.ts';
import type { RaftNode } from '../../node/contract.ts';
import type { SourceLocation } from '../sandbox/errors.ts';
import { LimitError, ThrownError } from '../sandbox/errors.ts';
import { withStartOnDisk } from '../../chapter/start.ts';
import type { Failure, Verdict } from '../judge/verdict.ts';

/** A node that throws when it starts has no run. */
const mayBeThrown = ({ kind, acts }: Failure): boolean =>
  kind === 'throw' || kind === 'limit' || (kind === 'miss' && acts.length === 0);

export const hasThrown = ({ missed, departures }: Verdict): boolean =>
  [...missed.values(), ...departures].some(mayBeThrown);

/** The frames in the submission's own files, the innermost first. `traced` is its node, which throws ThrownError. */
export function findThrowStack(traced: RaftNode, failure: Failure): readonly SourceLocation[] {
  if (!mayBeThrown(failure)) return [];
  let places: readonly SourceLocation[] = [];
  const noting = <T>(call: () => T): T => {
    try {
      return call();
    } catch (error) {
      places = error instanceof ThrownError || error instanceof LimitError ? error.locations : [];
      throw error;
    }
  };
  const node: RaftNode = {
    init: (...given) => noting(() => traced.init(...given)),
    step: (state, event) => noting(() => traced.step(state, event)),
  };
  try {
    const run = new Run(withStartOnDisk(failure.start, node), { nodes: failure.nodes });
    for (const act of failure.acts) run.attempt(act);
  } catch {
    // The node cannot start, and `places` says where.
  }
  return places;
}
