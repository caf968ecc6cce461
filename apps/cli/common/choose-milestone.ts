// Parses a milestone on the command line. The capstone is the final project, in which a student
// writes a whole Raft, and its milestones are the stages in which it is graded.

import { existsSync } from 'node:fs';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { milestoneNames } from '../../../chapters/teaching/feature-names.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { list } from '../../../lib/trace/format-values.ts';

/** Accepts `commit-safely`, `Commit safely`, or `capstone-commit-safely`. */
export const findMilestoneByName = (input: string): Assignment | undefined =>
  milestones.find(({ name }) => normalizeName(name) === normalizeName(input));

const normalizeName = (name: string) =>
  name
    .toLowerCase()
    .replace(/[\s_]+/g, '-')
    .replace(/^capstone-/, '');

/** `expected` says what the argument could have been, such as `milestone or file`. */
export const unknownMilestoneError = (input: string, expected = 'milestone'): UsageError =>
  new UsageError(`There is no ${expected} '${input}'. The milestones are ${list(milestoneNames)}.`);

/** Parses the argument after `capstone`: a path, or a milestone's name or number (from 1). */
export function parsePathOrMilestone(input: string | undefined): {
  path?: string;
  milestone?: Assignment;
} {
  if (input === undefined) return {};

  const hasDotOrSlash = /[./\\]/.test(input);
  if (existsSync(input) || hasDotOrSlash) return { path: input };

  const isNumber = /^\d+$/.test(input);
  const milestone = isNumber ? milestones[Number(input) - 1] : findMilestoneByName(input);
  if (!milestone) throw unknownMilestoneError(input, 'milestone or file');
  return { milestone };
}
