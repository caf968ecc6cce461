// Gives a tape suite the node that it tests: the submission that is graded, the one that SUBMISSION names, or our solution.

import { relative, resolve } from 'node:path';
import type tape from 'tape';
import type { Subject } from '../../lib/grader/test-run.ts';
import type { UnderTest } from '../../lib/grader/under-test.ts';
import {
  closingComments,
  gradedSubject,
  sayWhose,
  underTestOf,
} from '../../lib/grader/under-test.ts';
import { oneLine } from '../../lib/grader/report/clean.ts';
import { quoted } from '../../lib/terminal/typed.ts';
import type { Against } from './grade.ts';
import { assignmentOf } from './grade.ts';
import { isSuite, submissionsAmong } from './ignored-submission.ts';

/** Call it at the top of the file, before the first test. */
export function underTest(against: Against): UnderTest {
  const assignment = assignmentOf(against);
  const graded = gradedSubject(assignment);
  if (graded) return underTestOf(assignment, () => graded);
  const { path, seed } = settings();
  const whose = sayWhose(assignment, path, seed);
  let subject: Subject | undefined =
    path === undefined ? { node: assignment.node, seed } : undefined;
  let skipped = 0;
  const test = loadedTape();
  // The sandbox loads asynchronously, and tape runs one test after the other.
  test(`Testing ${whose}`, async () => {
    if (path === undefined) return;
    const { nodeAt } = await import('../grader/load.ts');
    const loaded = await nodeAt(path, assignment).catch((error: unknown) => {
      console.log(`Bail out! ${oneLine(error instanceof Error ? error.message : String(error))}`);
      return process.exit(2);
    });
    subject = { ...loaded, seed, explains: true, onSkip: () => skipped++ };
  });
  // tape prints its totals only when the process exits, and then ends its streams.
  test.onFinish(() =>
    test.createStream().on('end', () => process.stdout.write(closingComments(whose, skipped))),
  );
  return underTestOf(assignment, () => {
    if (subject) return subject;
    throw new Error(`${path} is not loaded`);
  });
}

/** Ends the process if the suite would test something else than its user thinks. */
function settings() {
  const { SUBMISSION: path, SEED: seed = '1' } = process.env;
  const args = process.argv.slice(1);
  const commandFor = (file: string) => {
    const suite = args.find(isSuite);
    const shown = suite === undefined ? 'SUITE' : quoted(relative('.', suite));
    return `npx raft-notebook test ${shown} ${quoted(file)}`;
  };
  const ignored = submissionsAmong(args).find((each) => !path || resolve(each) !== resolve(path));
  if (ignored !== undefined)
    refuse(
      `This suite would ignore ${ignored}. To test it, name it in SUBMISSION instead, or run:\n  ${commandFor(ignored)}`,
    );
  if (path?.trim() === '')
    refuse(
      `SUBMISSION is empty. Unset it to test our solution. To test a submission, set it to the file, or run:\n  ${commandFor('FILE')}`,
    );
  if (!Number.isSafeInteger(Number(seed))) refuse(`SEED must be a whole number, but is '${seed}'.`);
  return { path, seed: Number(seed) };
}

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

/** A project may have another version of tape than ours, and each copy has its own queue of tests. */
function loadedTape(): typeof tape {
  const path = Object.keys(require.cache).find((each) => /[\\/]tape[\\/]index\.js$/.test(each));
  return require(path ?? 'tape') as typeof tape;
}
