// A milestone of the capstone as an argument of a command.

import { existsSync } from 'node:fs';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { milestoneNames } from '../../../chapters/teaching/feature-names.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { list } from '../../../lib/trace/format-values.ts';

const shortened = (name: string) =>
  name
    .toLowerCase()
    .replace(/[\s_]+/g, '-')
    .replace(/^capstone-/, '');

/** The milestone that is called `commit-safely`, `Commit safely`, or `capstone-commit-safely`. */
export const findMilestoneByName = (typed: string): Assignment | undefined =>
  milestones.find(({ name }) => shortened(name) === shortened(typed));

/** `kind` says what else the word could have been. */
export const unknownMilestoneError = (typed: string, kind = 'milestone'): UsageError =>
  new UsageError(`There is no ${kind} '${typed}'. The milestones are ${list(milestoneNames)}.`);

/** What follows `capstone` on a command line: a path, or a milestone by its name or number. */
export function parsePathOrMilestone(word: string | undefined): {
  path?: string;
  milestone?: Assignment;
} {
  if (word === undefined) return {};
  if (existsSync(word) || /[./\\]/.test(word)) return { path: word };
  const milestone = /^\d+$/.test(word) ? milestones[Number(word) - 1] : findMilestoneByName(word);
  if (!milestone) throw unknownMilestoneError(word, 'milestone or file');
  return { milestone };
}
