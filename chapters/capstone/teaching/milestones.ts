// In the capstone, a student writes Raft from a blank file, in five stages called milestones. Each
// milestone demands everything that the previous one does, and nothing beyond the last one, which
// is all of Figure 2.

import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { withFeatures } from '../../teaching/features.ts';
import { harmScenarios, milestonesWithoutDisk } from './without-disk.ts';

/** The milestones, in the order in which a student reaches them. */
export const milestones: readonly Assignment[] = [
  ...milestonesWithoutDisk,
  {
    // Without extra features, this is the assignment for Figure 2.
    ...withFeatures([]),
    // `includes` lists other assignments whose runs are played, too. Figure 2 lists the earlier
    // milestones there, but a student who gets here has already been through them.
    includes: [],
    harmScenarios,
    name: 'capstone-restart',
    title: 'Restart',
    adds: 'The disk: write currentTerm, votedFor, and the log before you rely on them, and start from them after a crash.',
  },
];
