// Helpers for the attacks on the exercise of chapter 5. They set up logs that differ, and let the
// leader, A, repair a follower's log: after each rejection, A lowers the follower's nextIndex and
// tries again, until the follower accepts.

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

/**
 * Returns the options for a cluster that starts with these logs, in the highest of their terms.
 * Each digit is the term of an entry. Terms 1, 2, and 3 write x, y, and z, and the value is the
 * entry's index, so '122' stands for x=1, y=2, y=3.
 */
export function withLogs(terms: Readonly<Record<NodeId, string>>) {
  const allDigits = Object.values(terms).join('');
  const currentTerm = Math.max(...Array.from(allDigits, Number));
  const start = Object.entries(terms).map(([id, digits]) => {
    const log = Array.from(digits, Number).map((term, position) => ({
      term,
      command: `${'xyz'[term - 1]}=${position + 1}`,
    }));
    return [id, { currentTerm, log }] as const;
  });
  return { nodes: Object.keys(terms), start: Object.fromEntries(start) };
}

export const nextIndexOf = (run: Run, follower: NodeId): number =>
  run.stateOf('A').nextIndex?.[follower] ?? 0;

interface Rejection {
  /** The number of the step in which A receives the rejection. */
  readonly step: number;
  /** What the follower says about the conflict, as in `conflictTerm 2 and conflictIndex 5`. */
  readonly hint: string;
  /** A's nextIndex for the follower after the rejection. */
  readonly nextIndex: number;
}

/** Enough to go back through the longest log one entry at a time, and forward again. */
const maxRoundTrips = 20;

/**
 * Lets A repair a follower's log, at any speed, and returns the rejections on the way. If the
 * repair fails, `failsJob` ends the attack by throwing. With `keepsCopies`, a copy of each
 * rejection stays in flight.
 */
export function repair(run: Run, follower: NodeId, { keepsCopies = false } = {}): Rejection[] {
  const rejections: Rejection[] = [];
  const { lastIndex } = logOf(run.stateOf('A'));
  const network = `A is elected with ${lastIndex} entries, and has to repair ${follower}'s log.`;

  for (let trips = 0; trips < maxRoundTrips; trips++) {
    const { isAccepted, reply } = playRoundTrip(run, follower, { keepsCopies });
    const isRepaired = run.stateOf('A').matchIndex?.[follower] === lastIndex;
    if (isRepaired) break;
    // The logs match so far, but A has more entries to send.
    if (isAccepted) continue;

    const hint = formatConflictHint(reply);
    const nextIndex = nextIndexOf(run, follower);
    rejections.push({ step: run.steps, hint, nextIndex });
    if (!Number.isInteger(nextIndex) || nextIndex < 1) {
      failsJob({
        network,
        node: `After a rejection with ${hint}, your code leaves A with nextIndex ${nextIndex}.`,
        risk: 'No entry has that index, so A cannot go on from there.',
      });
    }

    // Give up once three rejections have left A at the same index.
    const isStuck = rejections.filter((each) => each.nextIndex === nextIndex).length > 2;
    if (isStuck) break;
  }
  if (formatLogCommands(run, follower) === formatLogCommands(run, 'A')) return rejections;

  const stuck = findRejectionWithoutBackoff(rejections, lastIndex);
  return failsJob({
    network,
    node: stuck
      ? `After a rejection with ${stuck.hint}, your code leaves A with nextIndex ${stuck.nextIndex}, so A does not go back.`
      : `With your code, ${follower} ends up with ${formatLogCommands(run, follower)}.`,
    risk: `${follower} still lacks some of A's entries.`,
    step: stuck?.step ?? run.steps,
  });
}

/** Delivers A's newest AppendEntries, or a heartbeat if none is in flight, and then the reply. */
function playRoundTrip(run: Run, follower: NodeId, { keepsCopies }: { keepsCopies: boolean }) {
  if (countInFlight(run, 'AppendEntries', 'A', follower) === 0) run.timeout('A', 'heartbeat');
  const isAccepted = repliesYes(deliverNewest(run, 'AppendEntries', 'A', follower));

  // Messages are counted from 1, oldest first, so their count is the position of the newest.
  const newestPosition = countInFlight(run, 'AppendEntriesReply', follower, 'A');
  if (keepsCopies && !isAccepted) {
    run.duplicate('AppendEntriesReply', follower, 'A', newestPosition);
  }

  const { event: reply = {} } = deliverNewest(run, 'AppendEntriesReply', follower, 'A');
  return { isAccepted, reply };
}

const formatConflictHint = (reply: object): string =>
  ['conflictTerm', 'conflictIndex']
    .map((field) => `${field} ${Reflect.get(reply, field)}`)
    .join(' and ');

/** Finds the first rejection after which A's nextIndex is no lower than after the previous one. */
function findRejectionWithoutBackoff(
  rejections: readonly Rejection[],
  leaderLastIndex: number,
): Rejection | undefined {
  const initialNextIndex = leaderLastIndex + 1;
  return rejections.find(({ nextIndex }, position) => {
    const previousNextIndex = rejections[position - 1]?.nextIndex ?? initialNextIndex;
    return nextIndex >= previousNextIndex;
  });
}
