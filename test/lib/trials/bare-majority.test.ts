// A bare majority keeps committing despite one faulty message or constant writes, however slow its design is.

import test from 'tape';
import { assignmentNamed } from '../../../chapters/assignments.ts';
import { assess } from '../../../lib/grader/assess.ts';
import { planRuns } from '../../../lib/grader/judge/plans.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import { singleFaults } from '../../../lib/trials/bare-majority.ts';
import { tryOut } from '../../../lib/trials/trial.ts';
import { stalls } from '../../bugs/stalls.ts';
import { designOf } from '../../plain/family/design.ts';
import { nodeWith } from '../../plain/family/node.ts';

function failuresOf({ chapter, node }) {
  const assignment = assignmentNamed(chapter);
  const plans = planRuns(assignment, 1).filter(({ kind, goal }) => kind === 'further' && goal);
  const { results } = assess(assignment, node, 1, { plans }).explained();
  return results.filter((result) => !isPassed(result));
}

for (const [name, says] of Object.entries({
  'prev-term-compared-with-last-term':
    /one AppendEntriesReply from B to A is lost; .* has not committed x=1/,
  'quorum-checked-at-each-heartbeat': /one AppendEntries from A to B is lost; A stops leading/,
  'commits-only-the-whole-log': /A gets a write every 15 ms; .* commitIndex does not get past/,
})) {
  test(`the verdict on ${name} names the lost message or the load`, (t) => {
    const bug = stalls.find((each) => each.name === name);
    const failures = failuresOf(bug);
    t.deepEqual(
      failures.map(({ id }) => id),
      [`${bug.chapter}/steady-leader`],
    );
    t.match(`${failures[0].verdict} ${failures[0].details}`, says);
    const { problem } = failures[0];
    t.match(`${problem.says} ${problem.background}`, says, 'so does the live screen');
    t.end();
  });
}

test('a leader may send only one entry per heartbeat', (t) => {
  const slow = { entriesPerMessage: 1, sendsAtOnce: false, catchUp: 'nextHeartbeat' };
  const node = nodeWith({ ...designOf(0), ...slow });
  t.deepEqual(failuresOf({ chapter: 'capstone-commit-safely', node }), []);
  t.end();
});

test('each single fault leads to a different run', (t) => {
  const { node } = assignmentNamed('04-replication');
  const runs = Array.from({ length: singleFaults.runs }, (_, seed) =>
    JSON.stringify(tryOut(singleFaults, node, seed, [], {}).run.acts),
  );
  t.equal(new Set(runs).size, runs.length);
  t.end();
});
