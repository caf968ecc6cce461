// Our own solution as a submission, so that a teacher can rehearse a grade with `grade --solution`.
//
// Its files can't simply be handed in: a chapter's solution may import other rules of that chapter,
// which a student's file may not do. This submission may, because we write its whole text.

import { posix } from 'node:path';
import { solutions } from '../../../chapters/teaching/exercises/solutions.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { chapterOf } from '../../../lib/chapter/assignment.ts';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import { readChapterFile } from '../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { buildSubmittedFromText } from '../intake/imports.ts';
import type { FoundProgram, Submission } from './types.ts';

const withoutPreVoteFile = 'chapters/teaching/without-pre-vote.ts';

/** Hands in, for each assignment, the node on which a course's tests are tried. */
export const buildReferenceSubmission = (assignments: readonly Assignment[]): Submission => ({
  title: assignments.some(({ isSecret }) => isSecret) ? 'the solution' : 'our solution',
  chapters: assignments,
  exercises: new Map(assignments.map((assignment) => [assignment, programFor(assignment)])),
});

function programFor(assignment: Assignment): FoundProgram {
  const chapter = chapterOf(assignment);
  const file = chapterRulesFile(chapter.name);
  if (chapter.folder) return handInOwnSolution(chapter, file);

  const text = [
    `import { ${exportNameOf(chapter)} as node } from 'raft-notebook/${file}';`,
    `import { withoutPreVote } from 'raft-notebook/${withoutPreVoteFile}';`,
    `export default ${nodeExpressionFor(assignment)};`,
  ].join('\n');

  // `place` is the module path of the exercise, and `root` is where our package's files are.
  const submitted = buildSubmittedFromText(chapter, text);
  const files = new Map([[submitted.place, { name: file, text }]]);
  return { submitted: { ...submitted, files, allowed: [file, withoutPreVoteFile] }, notes: [] };
}

/** An instructor's solution is one file, which must pass under the same rules as a student's. */
function handInOwnSolution(chapter: Chapter, file: string): FoundProgram {
  const text = readChapterFile(chapter, file);
  const submitted = buildSubmittedFromText(chapter, text);
  const files = new Map([[submitted.place, { name: posix.relative('chapters', file), text }]]);
  return { submitted: { ...submitted, files }, notes: [] };
}

function exportNameOf({ name, node }: Chapter): string {
  const exported = Object.entries(solutions[name] ?? {}).find(([, value]) => value === node);
  if (!exported) throw new Error(`the solution of ${name} does not export its node`);
  return exported[0];
}

/**
 * Returns the source code for the node to export. An assignment such as a capstone milestone may
 * leave out the chapter's CheckQuorum (the rule 'step-down') or PreVote ('start-pre-vote').
 */
function nodeExpressionFor(assignment: Assignment): string {
  const has = ({ node }: Chapter, rule: string) => node.rules.some(({ name }) => name === rule);
  const leavesOut = (rule: string) => has(chapterOf(assignment), rule) && !has(assignment, rule);

  const node = leavesOut('step-down') ? "node.without('step-down')" : 'node';
  return leavesOut('start-pre-vote') ? `withoutPreVote(${node})` : node;
}
