// What `watch` makes of the results of a capstone.

import { join } from 'node:path';
import test from 'tape';
import { checkCapstoneProgress } from '../../../../apps/cli/grade/capstone.ts';
import { createCapstoneWatchTarget } from '../../../../apps/cli/watch/capstone.ts';
import { layOutWatchScreen } from '../../../../apps/cli/watch/screen.ts';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { buildPassingResult } from '../../../../lib/grader/report/results.ts';
import { listGradedTests } from '../../../../lib/grader/score/score.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { createFolderWith } from '../../grader/handed-in.ts';

/** Workers whose type checker returns `types`, and in whose results those that `isChanged` picks have `changes`. */
function workersWith(types, changes = {}, isChanged = (_id: string) => true) {
  const run = async ({ kind, chapter }) => {
    if (kind === 'types') return types;
    const stage = milestones.find(({ name }) => name === chapter);
    return {
      results: listGradedTests(stage)
        .map((each) => buildPassingResult(stage, each))
        .map((each) => ({ ...each, ...(isChanged(each.id) && changes) })),
    };
  };
  return { run };
}

const begunCapstone = () =>
  createFolderWith({ 'raft.ts': readPackageFile('test/plain/figure-2.ts') });

const answerIf = async (...given) =>
  (
    await createCapstoneWatchTarget(join(begunCapstone(), 'raft.ts'), {}, workersWith(...given))
  ).check({});

test('the first hint is about the failure, and does not repeat the task', async (t) => {
  const problem = { says: 'Two leaders.', facts: [], code: [], answer: ['Vote once.'] };
  const { hints } = await answerIf({ mistakes: [] }, { status: 'failed', isMain: true, problem });
  t.equal(hints[0].text, 'Vote once.');
});

test('the screen of a later milestone says that an earlier one has lost points', async (t) => {
  const minor = listGradedTests(milestones[0]).find(({ name }) => name !== 'safety');
  const screenIf = async (...failed: string[]) => {
    const answer = await answerIf({ mistakes: [] }, { status: 'failed' }, (id) =>
      failed.includes(id),
    );
    return layOutWatchScreen(answer, { hint: 0 }, { columns: 80, rows: 24 }).lines.join('\n');
  };
  t.match(
    await screenIf(`capstone-elect/${minor.name}`, 'capstone-repair/safety'),
    /Milestone 3.*\nA test still fails in Elect \(\d+ of 60/,
  );
  t.doesNotMatch(await screenIf('capstone-repair/safety'), /still fails/);
});

test('a crash of the type checker takes back "solved", but not the exit code', async (t) => {
  const [checked, crashed] = [await answerIf({ mistakes: [] }), await answerIf({ failed: 'ours' })];
  t.deepEqual([checked.kind, checked.passes], ['solved', true]);
  t.deepEqual([crashed.kind, crashed.passes], ['wrong', true]);
});

test('a type error blocks the capstone as it does a chapter', async (t) => {
  const problem = { says: 'A type error.', facts: [], code: [] };
  for (const [kind, status, blocks] of [
    ['misspelling', 'passed', true],
    ['slip', 'passed', false],
    ['slip', 'failed', true],
    ['doubt', 'failed', false],
  ]) {
    const answer = await answerIf({ mistakes: [{ kind, message: '', problem }] }, { status });
    t.equal(answer.problem === problem, blocks, `${kind}, ${status}`);
    if (status === 'passed' && !blocks)
      t.deepEqual([answer.kind, answer.typeNotes.length], ['solved', 1]);
  }
});

test('progress calls a capstone solved when watch does', async (t) => {
  const lineIf = (kind) =>
    checkCapstoneProgress(
      begunCapstone(),
      workersWith({ mistakes: [{ kind, file: 'raft.ts', line: 7, message: '' }] }),
    );
  t.match(await lineIf('misspelling'), /milestones, but raft\.ts:7 has a type error/);
  t.match(await lineIf('slip'), /✓ solved/);
});
