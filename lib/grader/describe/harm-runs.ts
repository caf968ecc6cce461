// Says whether a student can follow the stored run that shows how a mistake does harm. Some runs use features that come later.

import type { Check } from '../../checks/stakes.ts';
import { harmRunNameOf } from '../../checks/stakes.ts';
import type { Assignment } from '../../chapter/assignment.ts';

/** The stored runs that use a feature, keyed by one of its rules. A node without `start-pre-vote` is shown no run with pre-votes. */
const runsWith: Readonly<Record<string, readonly string[]>> = {
  'step-down': [
    'a-committed-entry-is-stored',
    'a-leader-commits-by-an-entry-of-its-own-term',
    'a-reply-counts-only-in-the-term-of-its-request',
    'matchindex-starts-over-in-each-term',
  ],
  'start-pre-vote': [
    'a-committed-entry-is-on-disk',
    'a-node-restarts-from-its-disk',
    'a-vote-stays-on-disk',
    'an-entry-stays-on-disk',
    'commitindex-is-not-ahead-of-the-disk',
    'nothing-is-promised-before-it-is-written',
    'the-log-on-disk-is-in-order',
  ],
  'note-round': [
    'a-client-hears-only-of-committed-commands',
    'each-entry-is-applied-once-in-order',
    'state-machines-agree',
    'the-state-machine-follows-the-log',
  ],
};

export const hasHarmRun = ({ node }: Assignment, { stake, property }: Check): boolean =>
  stake === 'unsafe' &&
  Object.entries(runsWith).every(
    ([rule, runs]) =>
      !runs.includes(harmRunNameOf(property)) || node.rules.some(({ name }) => name === rule),
  );

export const formatHarmRunCommand = (assignment: Assignment, check: Check | undefined) =>
  check && hasHarmRun(assignment, check)
    ? `npx raft-notebook run ${harmRunNameOf(check.property)}`
    : undefined;
