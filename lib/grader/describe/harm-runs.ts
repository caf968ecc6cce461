// A check with the stake `unsafe` fails a node for a mistake before that mistake has done any harm.
// For each such check, a stored "harm run" shows the harm in another faulty node. Some harm runs
// use features from later chapters, so this file decides whether a student can follow the run.

import type { Check } from '../../checks/stakes.ts';
import { harmRunNameOf } from '../../checks/stakes.ts';
import type { Assignment } from '../../chapter/assignment.ts';

/**
 * The harm runs that use some feature, keyed by a rule of that feature. For example, if an
 * assignment has no rule `start-pre-vote`, its students are shown no run with pre-votes.
 */
const harmRunsByRequiredRule: Readonly<Record<string, readonly string[]>> = {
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

/** Whether the check has a harm run that the students of this assignment can follow. */
export function hasHarmRun({ node, base }: Assignment, { stake, property }: Check): boolean {
  if (stake !== 'unsafe') return false;

  // We have no run for a check that an instructor has written.
  if (base && !base.rubric.checks.some((check) => check.property === property)) return false;

  const runName = harmRunNameOf(property);
  const requiredRules = Object.entries(harmRunsByRequiredRule)
    .filter(([, runNames]) => runNames.includes(runName))
    .map(([requiredRule]) => requiredRule);

  // A run that is not in the table requires no rule, so every student can follow it.
  return requiredRules.every((required) => node.rules.some(({ name }) => name === required));
}

export function formatHarmRunCommand(
  assignment: Assignment,
  check: Check | undefined,
): string | undefined {
  if (!check || !hasHarmRun(assignment, check)) return undefined;
  return `npx raft-notebook run ${harmRunNameOf(check.property)}`;
}
