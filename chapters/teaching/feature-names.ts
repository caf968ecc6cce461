// The names that the command line accepts for Raft's features, and for the milestones (the stages
// of the capstone project). They are in a file of their own, so that a command's help can list them
// without loading any chapter.

/**
 * Keep these in the order of the chapters: `withFeatures` takes its node from the last one chosen.
 */
export const featureNames = [
  'figure-2',
  'check-quorum',
  'prevote',
  'sessions',
  'snapshots',
  'membership',
] as const;

export type FeatureName = (typeof featureNames)[number];

/** These are in the same order as in capstone/teaching/milestones.ts. */
export const milestoneNames: readonly string[] = [
  'elect',
  'replicate',
  'repair',
  'commit-safely',
  'restart',
];
