// A verdict describes the step that failed. Each of these nodes was once told about another step, or another rule.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { assignmentNamed } from '../../../chapters/assignments.ts';
import { submissionAt } from '../../../grading/submissions.ts';
import { nodeOf } from '../../../grading/load.ts';
import { assess } from '../../../lib/grader/assess.ts';
import { plansOf } from '../../../lib/grader/plans.ts';
import { root } from '../../../lib/root.ts';

const folder = join(root, 'test/cases/grader');
const skip = spawnSync('python3', ['--version']).status !== 0;

async function verdictOn(file: string, chapter: string) {
  const assignment = assignmentNamed(chapter);
  const { submitted } = file.endsWith('.py')
    ? { submitted: { command: `python3 ${file}`, folder } }
    : (await submissionAt(join(folder, file), { chapters: [assignment] })).exercises.get(
        assignment,
      );
  const node = await nodeOf(submitted);
  try {
    const options = { plans: plansOf(assignment, 1), stopsAtFailure: true };
    const { explanation, results } = assess(assignment, node, 1, options).explained();
    return { ...explanation, ...results.find(({ isMain }) => isMain) };
  } finally {
    node.stop();
  }
}

test('a vote that only a heartbeat clears is not blamed on a newer term', { skip }, async (t) => {
  const { cause, details } = await verdictOn('heartbeat-clears-vote.py', 'capstone-elect');
  t.equal(cause?.rule, 'follow-leader');
  t.match(details, /afterward, votedFor is none/);
});

test('a wrong message is traced back to the step that has sent it', { skip }, async (t) => {
  const { cause, details } = await verdictOn('next-index-below-one.py', 'capstone-replicate');
  t.equal(cause?.event.type, 'AppendEntriesReply');
  t.match(details, /afterward, nextIndex is \{[^}]*\w 0\b/);
});

test('a node that grants a pre-vote is not told about a refusal', async (t) => {
  const { cause, shortest, details } = await verdictOn(
    '07-granted-pre-vote-resets-timer.ts',
    '07-prevote',
  );
  t.deepEqual(
    [cause?.rule, shortest.violation.property],
    ['grant-pre-vote', 'A pre-vote changes nothing'],
  );
  t.doesNotMatch(details, /refus/);
});

test('of two steps in which a rule differs from ours, the one that does the harm is shown', async (t) => {
  const { cause, shortest } = await verdictOn(
    '11-configuration-survives-truncation.ts',
    '11-membership',
  );
  t.deepEqual(
    [cause?.rule, cause?.says, cause?.step],
    ['use-configuration', 'It does not fire, and must.', shortest.violation.later.step],
  );
});
