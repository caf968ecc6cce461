// Says which milestone of the capstone a student is working on, without grading anything. `watch`,
// `grade`, and `progress` leave its name in a file whenever they have checked the whole capstone.
// The file only picks a default for `run`, `test`, and `hint`. It never decides points.

import { dirname } from 'node:path';
import { milestoneNames } from '../../../chapters/teaching/feature-names.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { makeFolder } from '../../../lib/files/make-folder.ts';
import { readSavedTextOrEmpty } from '../../../lib/files/read-text.ts';
import { isSystemError, requireByName } from '../../../lib/terminal/flags.ts';
import { writeAtomically } from '../../../lib/trace/files.ts';
import { resolveInProject } from './project.ts';
import { capstoneName } from './target.ts';

const resolveMilestoneFile = () => resolveInProject('graded/milestone.txt');

/** The file holds this in place of a name once every test of every milestone passes. */
const allPassed = 'all-passed';

export interface ChosenMilestone {
  readonly milestone: Assignment;
  /**
   * With `unchecked`, no check of the capstone is on record, so this is the first milestone. With
   * `all-passed`, none is left to work on, so this is the last.
   */
  readonly source: 'named' | 'last-check' | 'unchecked' | typeof allPassed;
}

/** Loads the milestone that a `Target` names, or else the one that the student is working on. */
export async function chooseMilestone(named: string | undefined): Promise<ChosenMilestone> {
  if (named !== undefined) return { milestone: await loadMilestone(named), source: 'named' };

  const saved = readSavedTextOrEmpty(resolveMilestoneFile()).trim();
  if (saved === allPassed) return { milestone: await loadMilestone('restart'), source: allPassed };
  if (milestoneNames.includes(saved)) {
    return { milestone: await loadMilestone(saved), source: 'last-check' };
  }
  return { milestone: await loadMilestone('elect'), source: 'unchecked' };
}

async function loadMilestone(name: string): Promise<Assignment> {
  const { milestones } = await import('../../../chapters/capstone/teaching/milestones.ts');
  return requireByName(`${capstoneName}-${name}`, milestones, 'milestone');
}

/** `name` is one of `milestoneNames`, or undefined if the student has passed them all. */
export function saveCurrentMilestone(name: string | undefined): void {
  const file = resolveMilestoneFile();
  try {
    makeFolder(dirname(file));
    writeAtomically(file, `${name ?? allPassed}\n`);
  } catch (error) {
    // A project that can't be written to still gets its verdict.
    if (!isSystemError(error)) throw error;
  }
}
