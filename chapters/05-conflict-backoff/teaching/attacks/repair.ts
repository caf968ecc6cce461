// Sets up logs that differ, and plays the repair of one of them by the leader, A.

import {
  countInFlight,
  deliverNewest,
  formatLogCommands,
  repliesYes,
} from '../../../../lib/chapter/attack-moves.ts';
import { failsJob } from '../../../../lib/chapter/attack.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';
import { logOf } from '../../../../lib/node/log.ts';

/** A cluster with these logs. Each digit is the term of an entry, and terms 1, 2, and 3 write x, y, and z. */
export function withLogs(terms: Readonly<Record<NodeId, string>>) {
  const currentTerm = Math.max(...Array.from(Object.values(terms).join(''), Number));
  const start = Object.entries(terms).map(([id, digits]) => {
    const log = Array.from(digits, Number).map((term, place) => ({
      term,
      command: `${'xyz'[term - 1]}=${place + 1}`,
    }));
    return [id, { currentTerm, log }] as const;
  });
  return { nodes: Object.keys(terms), start: Object.fromEntries(start) };
}

export const nextIndexOf = (run: Run, follower: NodeId): number =>
  run.stateOf('A').nextIndex?.[follower] ?? 0;

interface Rejection {
  /** The step in which A gets it. */
  readonly step: number;
  /** `conflictTerm 2 and conflictIndex 5` */
  readonly hint: string;
  /** Where A goes on after it. */
  readonly nextIndex: number;
}

/** Enough to go back through the longest log one entry at a time, and forward again. */
const maxRoundTrips = 20;

/** The ordinary job of the backoff, at any speed. With `keepsCopies`, a copy of each rejection stays in flight. */
export function repair(run: Run, follower: NodeId, { keepsCopies = false } = {}): Rejection[] {
  const rejections: Rejection[] = [];
  const { lastIndex } = logOf(run.stateOf('A'));
  const network = `A is elected with ${lastIndex} entries, and has to repair ${follower}'s log.`;
  for (let trips = 0; trips < maxRoundTrips; trips++) {
    if (countInFlight(run, 'AppendEntries', 'A', follower) === 0) run.timeout('A', 'heartbeat');
    const accepts = repliesYes(deliverNewest(run, 'AppendEntries', 'A', follower));
    const newest = countInFlight(run, 'AppendEntriesReply', follower, 'A');
    if (keepsCopies && !accepts) run.duplicate('AppendEntriesReply', follower, 'A', newest);
    const { event = {} } = deliverNewest(run, 'AppendEntriesReply', follower, 'A');
    if (run.stateOf('A').matchIndex?.[follower] === lastIndex) break;
    if (accepts) continue;
    const hint = ['conflictTerm', 'conflictIndex']
      .map((name) => `${name} ${Reflect.get(event, name)}`)
      .join(' and ');
    const nextIndex = nextIndexOf(run, follower);
    rejections.push({ step: run.steps, hint, nextIndex });
    if (!Number.isInteger(nextIndex) || nextIndex < 1) {
      failsJob({
        network,
        node: `After a rejection with ${hint}, your code leaves A with nextIndex ${nextIndex}.`,
        risk: 'No entry has that index, so A cannot go on from there.',
      });
    }
    const isStuck = rejections.filter((each) => each.nextIndex === nextIndex).length > 2;
    if (isStuck) break;
  }
  if (formatLogCommands(run, follower) === formatLogCommands(run, 'A')) return rejections;
  const stuck = rejections.find(
    ({ nextIndex }, at) => nextIndex >= (rejections[at - 1]?.nextIndex ?? lastIndex + 1),
  );
  return failsJob({
    network,
    node: stuck
      ? `After a rejection with ${stuck.hint}, your code leaves A with nextIndex ${stuck.nextIndex}, so A does not go back.`
      : `With your code, ${follower} ends up with ${formatLogCommands(run, follower)}.`,
    risk: `${follower} still lacks some of A's entries.`,
    step: stuck?.step ?? run.steps,
  });
}
