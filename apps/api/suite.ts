// Gives a tape suite the node that it tests: the submission that is graded, the one that SUBMISSION names, or our solution.

import type tape from 'tape';
import type { Subject, UnderTest } from '../../lib/grader/under-test.ts';
import { gradedSubject, underTestOf } from '../../lib/grader/under-test.ts';
import type { Against } from './grade.ts';
import { assignmentOf } from './grade.ts';

/** Call it at the top of the file, before the first test. */
export function underTest(against: Against): UnderTest {
  const assignment = assignmentOf(against);
  const { SUBMISSION: path, SEED: seedText = '1' } = process.env;
  const seed = Number(seedText);
  let subject: Subject | undefined =
    gradedSubject() ?? (path ? undefined : { node: assignment.node, seed });
  if (!subject && path) {
    // The sandbox loads asynchronously, and tape runs one test after the other.
    loadedTape()(`loads ${path}`, async () => {
      const { nodeAt } = await import('../grader/load.ts');
      subject = { node: await nodeAt(path, assignment), seed };
    });
  }
  return underTestOf(assignment, () => {
    if (subject) return subject;
    throw new Error(`${path} is not loaded`);
  });
}

/** A project may have another version of tape than ours, and each copy has its own queue of tests. */
function loadedTape(): typeof tape {
  const path = Object.keys(require.cache).find((each) => /[\\/]tape[\\/]index\.js$/.test(each));
  return require(path ?? 'tape') as typeof tape;
}
