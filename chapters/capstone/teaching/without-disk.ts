// The first four milestones (stages) of the capstone, in which a student writes Raft from a blank
// file. No node restarts in them, so none needs a disk. Each milestone is graded like one of the
// chapters 3 to 6. A node that is graded by Figure 2 goes through their runs, too.

import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { goalRun } from '../../../lib/chapter/graded-run.ts';
import { rubricOf } from '../../../lib/chapter/rubric.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { commitNeedsOwnTerm } from '../../../lib/checks/properties/leader.ts';
import { majorityElects } from '../../../lib/trials/liveness/elections.ts';
import {
  repairsLogs,
  replicates,
  successorCommits,
} from '../../../lib/trials/liveness/replication.ts';
import { chapter as voting } from '../../03-voting/teaching/chapter.ts';
import { chapter as replication } from '../../04-replication/teaching/chapter.ts';
import { chapter as backoff } from '../../05-conflict-backoff/teaching/chapter.ts';
import { chapter as partitions } from '../../06-partitions/teaching/chapter.ts';
import { commitRule } from '../../06-partitions/teaching/rubric.ts';
import { plainRules } from './plain-rules.ts';

/**
 * Makes an assignment that is graded like a chapter, but has no hints for the chapter's exercise.
 */
const assignmentLike = (chapter: Chapter): Assignment => ({
  ...chapter,
  hints: {},
  // A milestone is no real chapter, so its runs are shown as this chapter's.
  standsIn: chapter,
  // The grader replays this chapter's scripted runs.
  scenariosFrom: [chapter],
});

/** The grader's run against the commit rule has no rival entry that could replace the write. */
export const harmScenarios = new Map([[commitNeedsOwnTerm, 'figure-8']]);

/** The milestones in order. `adds` says what the student has to write for each. */
export const milestonesWithoutDisk: readonly Assignment[] = [
  {
    ...assignmentLike(voting),
    name: 'capstone-elect',
    title: 'Elect',
    quotedRules: plainRules.elect,
    adds: 'Terms, votes, and heartbeats: a majority elects one leader, and replaces it if it crashes (§5.1, §5.2).',
  },
  {
    ...assignmentLike(replication),
    name: 'capstone-replicate',
    title: 'Replicate',
    quotedRules: plainRules.replicate,
    // Keep only the checks of the rubric's features. The checks that the chapter adds to those are
    // about the task of its exercise.
    rubric: {
      ...replication.rubric,
      checks: replication.rubric.features.flatMap(({ checks = [] }) => checks),
    },
    adds: 'The log: append, check, commit, apply, and answer. On a conflict, delete or, for now, refuse. Only an up-to-date candidate gets a vote (§5.3, §5.4.1).',
  },
  {
    ...assignmentLike(backoff),
    name: 'capstone-repair',
    title: 'Repair',
    quotedRules: plainRules.repair,
    adds: 'A leader goes back to where the logs match, and a follower deletes entries that conflict (§5.3).',
  },
  {
    ...assignmentLike(partitions),
    name: 'capstone-commit-safely',
    title: 'Commit safely',
    quotedRules: plainRules.commitSafely,
    adds: 'A leader counts replicas only for an entry of its own term (§5.4.2, Figure 8).',
    // Figure 2 has no leader that steps down by itself.
    node: partitions.node.without('step-down'),
    rubric: rubricOf([...backoff.rubric.features, commitRule], {
      idea: [replicates],
      runs: [goalRun(majorityElects), goalRun(successorCommits), goalRun(repairsLogs)],
    }),
    scenariosFrom: [partitions],
    harmScenarios,
  },
];
