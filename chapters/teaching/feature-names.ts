// What a command line may call the features and the milestones. A command's help lists them without loading any chapter.

export const featureNames = [
  'figure-2',
  'check-quorum',
  'prevote',
  'sessions',
  'snapshots',
  'membership',
] as const;

export type FeatureName = (typeof featureNames)[number];

/** In the order of capstone/teaching/milestones.ts. */
export const milestoneNames: readonly string[] = [
  'elect',
  'replicate',
  'repair',
  'commit-safely',
  'restart',
];
