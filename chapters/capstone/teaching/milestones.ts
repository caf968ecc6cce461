// The five milestones on the way from a blank file to Figure 2. Each asks for all that the one before it does, and no more than the last.

import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { withFeatures } from '../../teaching/features.ts';
import { milestonesWithoutDisk } from './without-disk.ts';

/** In order. */
export const milestones: readonly Assignment[] = [
  ...milestonesWithoutDisk,
  {
    ...withFeatures([]),
    // Whoever gets here has been through their runs.
    includes: [],
    name: 'capstone-restart',
    title: 'Restart',
    adds: 'The disk: write currentTerm, votedFor, and the log before you rely on them, and start from them after a crash.',
  },
];
