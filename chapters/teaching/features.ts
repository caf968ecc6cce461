// Builds the assignment for a node that follows no chapter: the Raft of the paper's Figure 2, plus
// a choice of optional features. An assignment is what a submission is graded against. It has a
// reference node, and a rubric, which is merged from `Feature`s: sets of checks that must hold at
// every step, and of goals that the cluster must reach.

import type { Assignment } from '../../lib/chapter/assignment.ts';
import { goalRun } from '../../lib/chapter/graded-run.ts';
import type { Feature } from '../../lib/chapter/rubric.ts';
import { rubricOf } from '../../lib/chapter/rubric.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { exactlyOnce } from '../../lib/trials/liveness/clients.ts';
import { majorityElects } from '../../lib/trials/liveness/elections.ts';
import { logCompaction } from '../../lib/trials/liveness/snapshots.ts';
import {
  repairsLogs,
  replicates,
  successorCommits,
} from '../../lib/trials/liveness/replication.ts';
import { removeAndAdd } from '../../lib/trials/liveness/membership.ts';
import { powerFailure } from '../../lib/trials/liveness/restarts.ts';
import { stormsWithClients, stormsWithRestarts } from '../../lib/trials/liveness/survive-storms.ts';
import { rubric as upToRepair } from '../05-conflict-backoff/teaching/rubric.ts';
import { chapter as chapter6 } from '../06-partitions/teaching/chapter.ts';
import { checkQuorum, commitRule } from '../06-partitions/teaching/rubric.ts';
import { preVote } from '../07-prevote/teaching/rubric.ts';
import { chapter as chapter8 } from '../08-persistence/teaching/chapter.ts';
import { persistence } from '../08-persistence/teaching/rubric.ts';
import { chapter as chapter9 } from '../09-clients/teaching/chapter.ts';
import { sessions } from '../09-clients/teaching/rubric.ts';
import { chapter as chapter10 } from '../10-snapshots/teaching/chapter.ts';
import { snapshots } from '../10-snapshots/teaching/rubric.ts';
import { chapter as chapter11 } from '../11-membership/teaching/chapter.ts';
import { membership } from '../11-membership/teaching/rubric.ts';
import { plainRules } from '../capstone/teaching/plain-rules.ts';
import { milestonesWithoutDisk } from '../capstone/teaching/without-disk.ts';
import type { FeatureName } from './feature-names.ts';
import { featureNames } from './feature-names.ts';
import { withoutPreVote } from './without-pre-vote.ts';

// Programs may import this function from here, because the package exports this file.
export { withoutPreVote };

interface FeatureDefinition {
  /** What this feature adds to the rubric. */
  readonly features: readonly Feature[];
  /** The first chapter whose rules have both this feature and all of Figure 2. */
  readonly chapter: Chapter;
}

const definitions = {
  'figure-2': {
    features: [
      ...upToRepair.features,
      commitRule,
      persistence,
      {
        runs: [
          goalRun(majorityElects),
          goalRun(successorCommits),
          goalRun(repairsLogs),
          goalRun(stormsWithRestarts),
        ],
      },
    ],
    chapter: chapter8,
  },
  'check-quorum': { features: [checkQuorum], chapter: chapter8 },
  prevote: { features: [preVote], chapter: chapter8 },
  sessions: {
    features: [sessions, { runs: [goalRun(exactlyOnce), goalRun(stormsWithClients)] }],
    chapter: chapter9,
  },
  snapshots: { features: [snapshots, { runs: [goalRun(logCompaction)] }], chapter: chapter10 },
  membership: { features: [{ runs: [goalRun(removeAndAdd)] }, membership], chapter: chapter11 },
} satisfies Record<FeatureName, FeatureDefinition>;

export const isFeatureName = (name: string): name is FeatureName =>
  Object.hasOwn(definitions, name);

/** Builds Figure 2 with these features. The assignment's name lists them: `figure-2+prevote`. */
export function withFeatures(wanted: readonly FeatureName[]): Assignment {
  const names = featureNames.filter((name) => name === 'figure-2' || wanted.includes(name));
  const isPlainFigure2 = names.length === 1;
  const features = names.flatMap((name): readonly Feature[] => definitions[name].features);

  // The names are in the order of the chapters, so the last name's chapter has every chosen
  // feature. It also has CheckQuorum and PreVote, which are removed unless they were chosen.
  // The fallback is only for the type checker, since `names` always has Figure 2.
  const { chapter } = definitions[names.at(-1) ?? 'figure-2'];
  let { node } = chapter;
  if (!names.includes('check-quorum')) node = node.without('step-down');
  if (!names.includes('prevote')) node = withoutPreVote(node);

  return {
    ...chapter,
    name: names.join('+'),
    title: 'Raft',
    node,
    // A node earns the points for safety only if it reaches the goals under `idea`.
    rubric: rubricOf(features, { idea: [replicates, powerFailure] }),
    hints: {},
    // Plain Figure 2 is the capstone's last milestone, `restart`, so explanations quote its rules.
    ...(isPlainFigure2 && { quotedRules: plainRules.restart }),
    ...(names.includes('membership') && {
      untested: 'Leadership transfers were not tested; only `--chapter 11` tests them.',
    }),
    // This chapter is used wherever a real one is needed, such as to show a run.
    standsIn: chapter,
    // A node that passes Figure 2 must also pass the capstone's milestones that lead up to it.
    includes: isPlainFigure2 ? milestonesWithoutDisk : [],
    scenariosFrom: listReplayableChapters(names),
  };
}

/**
 * Lists the chapters whose scripted runs the grader can replay. Such a run means something only to
 * a node that sends the chapter's messages, and each chapter builds on the features before it.
 */
function listReplayableChapters(names: readonly FeatureName[]): Chapter[] {
  if (!names.includes('prevote')) return [chapter6];
  if (!names.includes('sessions')) return [chapter8];
  if (!names.includes('snapshots')) return [chapter8, chapter9];
  return [chapter8, chapter9, chapter10];
}
