// The cases of the heavy runs (bursts.ts). Each step with a long log takes long to grade, so there are only a few.

/** How many writes a burst has. Many are more than a batch of 32, and most go on beyond a snapshot of that many. */
export const writes = {
  none: [0, 0],
  one: [1, 1],
  few: [1, 4],
  many: [34, 38],
  most: [76, 80],
} as const;

export type Amount = keyof typeof writes;

export interface Absence {
  /** What the first leader commits. */
  readonly agreed: Amount;
  /** What it appends while it hears no replies. The others get as much of that as it sends without one, and it never learns so. */
  readonly unheard?: Amount;
  /** What it appends once it is cut off. */
  readonly lost: Amount;
  /** What the next leader commits in its place. */
  readonly kept: Amount;
  /** For each leader that is deposed after that: what it appends last, and sends in vain. */
  readonly unsent: readonly Amount[];
  /** In a cluster of five, a second node is away: together with the first leader, or from the start. */
  readonly second?: 'follows it' | 'misses all';
  /** Whether the first leader is down while it is away, if nodes can restart. */
  readonly isDown?: true;
  /** Whether messages are lost, late, and arrive twice, and nodes crash in the middle of a step. */
  readonly isRough?: true;
  /** Whether leaders are told to change the members, and to hand over. */
  readonly hasOrders?: true;
  /** Whether all messages of a long burst are under way at once. Otherwise, most are lost, and followers have to catch up. */
  readonly isFlood?: true;
  /** Whether the leader is deposed once more, while it repairs the log of the first one. */
  readonly isInterrupted?: true;
  /** Whether nodes crash before their last write in each kind of step, while that log is repaired. */
  readonly isTorn?: true;
}

/** Those with fewer steps come first, because the first failure is the one that is explained. */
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
  // The others have short logs here, so that no snapshot takes the place of a repair.
  { agreed: 'none', unheard: 'many', lost: 'one', kept: 'one', unsent: ['none'] },
];
