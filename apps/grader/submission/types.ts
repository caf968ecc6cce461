// The work of one student, once the grader has found it, and before it is graded.
//
// A Submission has a program for each "assignment" that is graded. An assignment is a chapter with
// its exercise, or a stand-alone task: a stage of the capstone, or a set of `--features`. Such a
// task normally takes a "full Raft", written from scratch, though `--features` also accepts an
// exercise. Only such a task has `standsIn`, which names a chapter whose imports it may use.

import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { ExternalProgram } from '../../../lib/grader/child-process/process-node.ts';
import type { SubmittedProgram } from '../../../lib/student-code/submitted.ts';
import type { LocatedFile } from '../intake/contents.ts';
import type { NeedsRepairError } from '../intake/items.ts';
import type { Sandboxing } from './sandbox-policy.ts';

export interface FoundProgram {
  readonly submitted: SubmittedProgram | ExternalProgram;
  /** What the student and the instructor should know about how it was found. */
  readonly notes: readonly string[];
  /** Set if the program runs inside bubblewrap. */
  readonly sandboxing?: Sandboxing | undefined;
}

/** The work of one student. */
export interface Submission {
  /** A name for messages. It is never a path outside the current folder. */
  readonly title: string;
  /** The assignments that are graded. */
  readonly chapters: readonly Assignment[];
  /** The program for each of these assignments, where there is one. */
  readonly exercises: ReadonlyMap<Assignment, FoundProgram>;
  /** The other versions of the work in the submission. */
  readonly rivals?: readonly Rival[];
  /** Set if the capstone is begun in several languages. `exercises` then has one of them. */
  readonly attempts?: readonly Attempt[];
  /** Why the points of `exercises` may not be all that the work deserves. */
  readonly doubt?: NeedsRepairError | undefined;
  /** Why there is no exercise at all. */
  readonly problem?: string;
  /**
   * Call it after grading. It ends the processes of a confined program, and removes its temporary
   * folder.
   */
  readonly close?: () => Promise<void>;
}

/** Another version of the work in a submission, which may earn more than the one that counts. */
export interface Rival {
  readonly found: LocatedFile;
  /** The file that counts in its place. */
  readonly counted: LocatedFile;
  /** The file whose points it has to beat, if `counted` has lost to another language. */
  readonly graded?: LocatedFile;
  /** What the two are compared on: one chapter, or all stages of the capstone. */
  readonly assignments: readonly Assignment[];
  /** Opens the submission that there would be for these assignments if the rival counted. */
  readonly open: () => Promise<Submission>;
}

/** A capstone's program in one of the languages in which it is begun. */
export interface Attempt {
  readonly found: LocatedFile;
  /** Opens the submission that there would be without the other languages. */
  readonly open: () => Promise<Submission>;
}
