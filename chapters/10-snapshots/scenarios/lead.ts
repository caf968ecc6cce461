// How many scenarios of chapter 10 start: A leads and has compacted its log, and C has missed everything.

import type { Run } from '../../../lib/cluster/run.ts';
import type { Entry } from '../../../lib/node/log.ts';
import { elect } from '../../08-persistence/scenarios/lead.ts';

/** Entries of one term. */
export const entries = (term: number, ...commands: string[]): Entry[] =>
  commands.map((command) => ({ term, command }));

/** A and B store these commands of term 1, and C stores none. */
export const storedByTwo = (...commands: string[]) => ({
  A: { currentTerm: 1, log: entries(1, ...commands) },
  B: { currentTerm: 1, log: entries(1, ...commands) },
  C: { currentTerm: 1, log: [] },
});

/** All three nodes store these commands of term 1. */
export const storedByAll = (...commands: string[]) => ({
  ...storedByTwo(...commands),
  C: { currentTerm: 1, log: entries(1, ...commands) },
});

/** Two keys: their snapshot fits in one chunk. */
export const twoKeys = storedByTwo('x=1', 'x=2', 'y=3');

/** Three keys: their snapshot needs two chunks. */
export const threeKeys = storedByTwo('x=1', 'y=2', 'z=3');

/**
 * A leads term 2 with the vote of another node. Both commit and apply four entries and compact
 * their logs. All messages to the third node are lost.
 */
export function compactWithout(run: Run, other = 'B'): void {
  run.prologue(() => {
    run.note(`A leads term 2 and compacts its log. Only ${other} hears from it.`, {
      A: { commitIndex: 4 },
    });
    elect(run, 'A', other);
    run.settle('A', other);
    run.timeout('A', 'heartbeat');
    run.settle('A', other);
    run.dropAll();
  });
}

/** A sends a heartbeat, and B replies. The message to C, which may be a snapshot, is still in flight. */
export function beatAmongTwo(run: Run): void {
  run.prologue(() => {
    run.note('A sends its next heartbeat.');
    run.timeout('A', 'heartbeat');
    run.settle('A', 'B');
  });
}
