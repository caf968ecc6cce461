// Lists the cases that bursts.ts plays. Steps with long logs are slow to grade, so there are only a few.

/** The least and the most writes in a burst. `many` overflows a batch of 32 entries, and `most` still does after a snapshot of `many`. */
export const writes = {
  none: [0, 0],
  one: [1, 1],
  few: [1, 4],
  many: [34, 38],
  most: [76, 80],
} as const;

export type Amount = keyof typeof writes;

/** One run: the first leader is partitioned away, other leaders follow, and then it rejoins. */
export interface Absence {
  /** The burst that the first leader commits before any fault. */
  readonly agreed: Amount;
  /** The burst that it appends while all replies to it are lost. Followers store as much as it sends without an acknowledgment. */
  readonly unheard?: Amount;
  /** The burst that it appends after it is partitioned away, which can never commit. */
  readonly lost: Amount;
  /** The burst that the second leader commits in place of those entries. */
  readonly kept: Amount;
  /** One burst for each later leader that is deposed. It appends that burst while it is isolated. */
  readonly unsent: readonly Amount[];
  /** In a cluster of five, a second node is partitioned away: together with the first leader, or from the start. */
  readonly second?: 'follows it' | 'misses all';
  /** Whether the first leader also crashes until it rejoins. Ignored if nodes can't restart. */
  readonly isDown?: true;
  /** Whether messages are lost, delayed, and duplicated at random, and nodes crash in the middle of a step. */
  readonly isRough?: true;
  /** Whether leaders are asked for membership changes and leadership transfers. */
  readonly hasOrders?: true;
  /** Whether all messages of a burst of `many` are in flight at once. Otherwise, most are lost, and followers have to catch up. */
  readonly isFlood?: true;
  /** Whether the last leader is deposed while it repairs the first leader's log. */
  readonly isInterrupted?: true;
  /** Whether nodes crash before the last disk write of each kind of step, while the first leader's log is repaired. */
  readonly isTorn?: true;
}

/** Shorter runs come first, because the grader explains the first failure. */
export const absences: readonly [Absence, ...Absence[]] = [
  { agreed: 'many', lost: 'few', kept: 'few', unsent: ['none'] },
  { agreed: 'few', lost: 'many', kept: 'few', unsent: ['many'], isDown: true, hasOrders: true },
  {
    agreed: 'few',
    lost: 'most',
    kept: 'many',
    unsent: ['few', 'none'],
    isRough: true,
    isInterrupted: true,
    isTorn: true,
  },
  { agreed: 'many', lost: 'many', kept: 'few', unsent: ['none'], isDown: true, isFlood: true },
  {
    agreed: 'many',
    lost: 'few',
    kept: 'few',
    unsent: ['few'],
    second: 'follows it',
    hasOrders: true,
  },
  { agreed: 'few', lost: 'few', kept: 'many', unsent: [], second: 'misses all', isRough: true },
  // The followers' logs stay short here, so that the repair uses AppendEntries instead of a snapshot.
  { agreed: 'none', unheard: 'many', lost: 'one', kept: 'one', unsent: ['none'] },
];
