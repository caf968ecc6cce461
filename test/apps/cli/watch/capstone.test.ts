// Tests what `watch` shows (its "answer") for the capstone, a Raft from scratch that is graded in
// milestones. The grading results are made up. A type error is a "misspelling" (a wrong name), a
// "slip" (any other certain mistake), or a "doubt" (perhaps no mistake). One that "blocks" is shown
// in place of any other problem.

import { join } from 'node:path';
import test from 'tape';
import { checkCapstoneProgress } from '../../../../apps/cli/grade/capstone.ts';
import { createCapstoneWatchTarget } from '../../../../apps/cli/watch/capstone.ts';
import { layOutWatchScreen } from '../../../../apps/cli/watch/screen.ts';
import { milestoneHints } from '../../../../chapters/capstone/teaching/hints.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { buildPassingResult } from '../../../../lib/grader/report/results.ts';
import { listGradedTests } from '../../../../lib/grader/score/score.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { createFolderWith } from '../../grader/handed-in.ts';

/**
 * Workers that run nothing. Their type check returns `typeCheck`. Every graded test passes, but
 * `changes` is merged into the result of each test whose ID `isChanged` accepts.
 */
function createFakeWorkers({
  typeCheck = { mistakes: [] },
  changes = {},
  isChanged = (_id) => true,
}) {
  async function run({ kind, chapter }) {
    if (kind === 'types') return typeCheck;

    const milestone = milestones.find(({ name }) => name === chapter);
    const results = listGradedTests(milestone)
      .map((gradedTest) => buildPassingResult(milestone, gradedTest))
      .map((result) => (isChanged(result.id) ? { ...result, ...changes } : result));
    return { results };
  }
  return { run };
}

const createCapstoneFolder = () =>
  createFolderWith({ 'raft.ts': readPackageFile('test/plain/figure-2.ts') });

/** Has `watch` check a capstone once, and returns its answer. See `createFakeWorkers`. */
async function checkCapstone(fakeResults) {
  const file = join(createCapstoneFolder(), 'raft.ts');
  const target = await createCapstoneWatchTarget(
    { node: file },
    {},
    createFakeWorkers(fakeResults),
  );
  return target.check({});
}

test("after a failure, the first hint is that failure's fix, not the milestone's task", async (t) => {
  // In a problem, the field `answer` holds the fix.
  const problem = { says: 'Two leaders.', facts: [], code: [], answer: ['Vote once.'] };

  const { hints } = await checkCapstone({ changes: { status: 'failed', isMain: true, problem } });

  t.equal(hints[0].text, 'Vote once.');
});

async function drawScreenWithFailures(...failedIds: string[]) {
  const answer = await checkCapstone({
    changes: { status: 'failed' },
    isChanged: (id) => failedIds.includes(id),
  });
  return layOutWatchScreen(answer, { hint: 0 }, { columns: 80, rows: 24 }).lines.join('\n');
}

test('the screen for a later milestone says if a test still fails in an earlier one', async (t) => {
  // Only a failed safety test stops the grading, so both screens are about milestone 3, Repair.
  const minorTest = listGradedTests(milestones[0]).find(({ name }) => name !== 'safety');
  const failureInElect = `capstone-elect/${minorTest.name}`;

  const withEarlierFailure = await drawScreenWithFailures(failureInElect, 'capstone-repair/safety');
  const withoutEarlierFailure = await drawScreenWithFailures('capstone-repair/safety');

  // "Milestone 3, Repair: 35 of 70 points\nA test still fails in Elect (55 of 60 points)."
  t.match(withEarlierFailure, /Milestone 3.*\nA test still fails in Elect \(\d+ of 60/);
  t.doesNotMatch(withoutEarlierFailure, /still fails/);
});

test('if the type checker crashes, the capstone is not called solved, but still passes', async (t) => {
  const checked = await checkCapstone({ typeCheck: { mistakes: [] } });
  const crashed = await checkCapstone({ typeCheck: { failed: 'ours' } });

  // `kind` is what the screen says. `passes` decides the exit code.
  t.equal(checked.kind, 'solved');
  t.equal(crashed.kind, 'wrong');
});

test('a misspelling blocks, a slip blocks only if tests fail, and a doubt does not', async (t) => {
  const problem = { says: 'A type error.', facts: [], code: [] };
  // `status` is that of every graded test.
  const cases = [
    { kind: 'misspelling', status: 'passed', blocks: true },
    { kind: 'slip', status: 'passed', blocks: false },
    { kind: 'slip', status: 'failed', blocks: true },
    { kind: 'doubt', status: 'failed', blocks: false },
  ];

  for (const { kind, status, blocks } of cases) {
    const typeCheck = { mistakes: [{ kind, message: '', problem }] };

    const answer = await checkCapstone({ typeCheck, changes: { status } });

    t.equal(answer.problem === problem, blocks, `${kind}, ${status}`);
    if (status === 'passed' && !blocks) {
      t.deepEqual([answer.kind, answer.typeNotes.length], ['solved', 1], 'solved, with one note');
    }
  }
});

function describeProgressWithTypeError(kind: string) {
  const typeCheck = { mistakes: [{ kind, file: 'raft.ts', line: 7, message: '' }] };
  return checkCapstoneProgress(createCapstoneFolder(), createFakeWorkers({ typeCheck }));
}

test('like watch, `progress` calls a capstone solved despite a slip, but not a misspelling', async (t) => {
  const withMisspelling = await describeProgressWithTypeError('misspelling');
  const withSlip = await describeProgressWithTypeError('slip');

  t.match(withMisspelling, /milestones, but raft\.ts:7 has a type error/);
  t.match(withSlip, /✓ solved/);
});

test("the milestone's hints follow the failure's, and don't hold back the full verdict", async (t) => {
  const problem = { says: 'Two leaders.', facts: [], code: [], answer: ['Vote once.'] };
  const answer = await checkCapstone({
    changes: { status: 'failed', isMain: true, problem },
    isChanged: (id) => id === 'capstone-replicate/safety',
  });
  const drawList = (hint: number) =>
    layOutWatchScreen(
      { ...answer, fullVerdict: 'The full verdict.' },
      { hint, scroll: 0 },
      { columns: 80, rows: 200 },
    ).lines.join('\n');

  t.same(
    answer.hints.map(({ text }) => text),
    ['Vote once.', ...milestoneHints['capstone-replicate']],
  );
  t.doesNotMatch(drawList(0), /The full verdict/);
  t.match(drawList(1), /The full verdict/);
});
