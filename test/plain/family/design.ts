// The choices in which correct implementations of Figure 2 differ, and a way to draw them from a seed.

import { randomFrom } from '../../../lib/cluster/random.ts';

const either = [false, true] as const;

export const switches = {
  // Elections
  /** A request of an earlier term. */
  staleRequests: ['refused', 'dropped'],
  /** A voter writes its vote again if the same candidate asks again. */
  rewritesVote: either,
  /** A candidate repeats its request to those who have not answered. */
  asksAgain: either,
  /** A candidate gives up once a majority has refused. */
  concedes: either,
  /** A follower that has not voted gives its vote to the leader. */
  votesForLeader: either,
  /** The timer that a role has no use for. */
  idleTimer: ['stopped', 'restarted', 'ignored'],
  /** A leader that steps down empties nextIndex and matchIndex. */
  clearsProgress: either,
  /** A new leader's no-op, and whether the state machine gets it. */
  noOp: ['none', 'applied', 'skipped'],

  // Sending entries
  /** A leader sends a command at once, and not only with the next heartbeat. */
  sendsAtOnce: either,
  entriesPerMessage: [2, 3, 8, Infinity],
  /** Once the logs match, nextIndex moves on without waiting for the reply (thesis §10.2.2). */
  pipelines: either,
  /** A heartbeat has entries, or is empty and points at nextIndex or at matchIndex. */
  heartbeat: ['entries', 'atNextIndex', 'atMatchIndex'],
  /** When a follower that is behind gets more. */
  catchUp: ['everyReply', 'onProgress', 'nextHeartbeat'],

  // Replies
  /** How a reply names its request. */
  replyNames: ['lastIndex', 'echo', 'range', 'serial'],
  /** What a rejection tells the leader about where to go back to. */
  backoff: ['oneEntry', 'logLength', 'commitIndex', 'conflictTerm'],
  /** Acknowledgments carry that hint, too. */
  alwaysHints: either,
  /** Which rejections move nextIndex. With `blind`, each is taken to be about the latest request. */
  rejections: ['latest', 'beyondMatchIndex', 'all', 'blind'],
  /** A rejection leaves nextIndex above matchIndex, and not only above 0. */
  staysAboveMatchIndex: either,
  /** When a leader tries again after a rejection. */
  retry: ['always', 'ifLowered', 'nextHeartbeat'],
  /** An acknowledgment never lowers nextIndex. */
  keepsNextIndex: either,

  // Committing and applying
  /** The leader has a matchIndex for itself. */
  tracksItself: either,
  findsMajority: ['byScanning', 'bySorting'],
  commitsAt: ['reply', 'heartbeat'],
  /** The leader sends a new commitIndex at once. */
  announcesCommit: either,
  appliesPerStep: [1, Infinity],

  // The disk, and the rest
  /** One write for each change, one for each field and entry, or one per step: of what has changed, or of everything. */
  writes: ['eachChange', 'eachField', 'difference', 'everything'],
  /** A leader sends a new entry before it writes it (thesis §10.2.1). */
  sendsBeforeWriting: either,
  /** A counter in the state, so that no state ever comes back. */
  countsEvents: either,
} as const;

export type Design = { readonly [Name in keyof typeof switches]: (typeof switches)[Name][number] };

export function designOf(seed: number): Design {
  const random = randomFrom(seed);
  const choices = Object.entries(switches).map(([name, all]) => [name, random.pick<unknown>(all)]);
  return Object.fromEntries(choices) as Design;
}
