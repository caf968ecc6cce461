// Lists the cases that bursts.ts plays. A burst is a series of writes that clients send to a leader
// without waiting for answers. Steps with long logs are slow to grade, so there are only a few
// cases.

/**
 * The minimum and maximum number of writes in a burst. `many` overflows a batch of 32 entries, and
 * `most` still does after a snapshot has covered a burst of `many`.
 */
export const burstSizes = {
  none: [0, 0],
  one: [1, 1],
  few: [1, 4],
  many: [34, 38],
  most: [76, 80],
} as const;

export type BurstSize = keyof typeof burstSizes;

/** One run: the first leader is partitioned away, other leaders follow, and then it rejoins. */
export interface BurstCase {
  /** The burst that the first leader commits before any fault. */
  readonly committedFirst: BurstSize;
  /**
   * The burst that the first leader appends while all replies to it are lost. Followers store as
   * much as it sends without an acknowledgment.
   */
  readonly unacknowledged?: BurstSize;
  /** The burst that the first leader appends after it is partitioned away. It can never commit. */
  readonly appendedInMinority: BurstSize;
  /** The burst that the second leader commits in place of those entries. */
  readonly committedNext: BurstSize;
  /** One burst for each later leader, which appends it while isolated and is then deposed. */
  readonly appendedBeforeDeposed: readonly BurstSize[];
  /**
   * If set, the cluster has five nodes, and a second node is partitioned away: either together with
   * the first leader ('follows it'), or from the start ('misses all').
   */
  readonly secondAbsentNode?: 'follows it' | 'misses all';
  /** Whether the first leader also crashes until it rejoins. Ignored if nodes can't restart. */
  readonly firstLeaderCrashes?: true;
  /**
   * Whether messages are lost, delayed, and duplicated at random, and nodes crash in the middle of
   * a step.
   */
  readonly hasRandomFaults?: true;
  /** Whether leaders are asked for membership changes and leadership transfers. */
  readonly hasAdminRequests?: true;
  /**
   * Whether all messages of a burst of `many` are in flight at once. Otherwise, most are lost, and
   * followers have to catch up.
   */
  readonly isFlood?: true;
  /** Whether the last leader is deposed while it repairs the first leader's log. */
  readonly interruptsRepair?: true;
  /**
   * Whether nodes crash before the last disk write of each kind of step, while the first leader's
   * log is repaired.
   */
  readonly hasTornWrites?: true;
}

/** Shorter runs come first, because the grader explains the first failure. */
export const burstCases: readonly [BurstCase, ...BurstCase[]] = [
  {
    committedFirst: 'many',
    appendedInMinority: 'few',
    committedNext: 'few',
    appendedBeforeDeposed: ['none'],
  },
  {
    committedFirst: 'few',
    appendedInMinority: 'many',
    committedNext: 'few',
    appendedBeforeDeposed: ['many'],
    firstLeaderCrashes: true,
    hasAdminRequests: true,
  },
  {
    committedFirst: 'few',
    appendedInMinority: 'most',
    committedNext: 'many',
    appendedBeforeDeposed: ['few', 'none'],
    hasRandomFaults: true,
    interruptsRepair: true,
    hasTornWrites: true,
  },
  {
    committedFirst: 'many',
    appendedInMinority: 'many',
    committedNext: 'few',
    appendedBeforeDeposed: ['none'],
    firstLeaderCrashes: true,
    isFlood: true,
  },
  {
    committedFirst: 'many',
    appendedInMinority: 'few',
    committedNext: 'few',
    appendedBeforeDeposed: ['few'],
    secondAbsentNode: 'follows it',
    hasAdminRequests: true,
  },
  {
    committedFirst: 'few',
    appendedInMinority: 'few',
    committedNext: 'many',
    appendedBeforeDeposed: [],
    secondAbsentNode: 'misses all',
    hasRandomFaults: true,
  },
  // The followers' logs stay short here, so that the repair uses AppendEntries instead of a
  // snapshot.
  {
    committedFirst: 'none',
    unacknowledged: 'many',
    appendedInMinority: 'one',
    committedNext: 'one',
    appendedBeforeDeposed: ['none'],
  },
];
