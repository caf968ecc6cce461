// A quorum must be a bare majority at every size, and keep committing despite one faulty message or constant writes, however slow
// its design is.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';
import { singleFaults } from '../../../../lib/trials/liveness/bare-majority.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { stalls } from '../../../bugs/stalls.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { longTest } from '../../../tiers.ts';

function failuresOf({ chapter, node }) {
  const assignment = assignmentNamed(chapter);
  const plans = planRuns(assignment, 1).filter(({ kind, goal }) => kind === 'further' && goal);
  const { results } = assessNode(assignment, node, 1, { plans }).explained();
  return results.filter((result) => !isPassed(result));
}

for (const [name, says] of Object.entries({
  'prev-term-compared-with-last-term':
    /one AppendEntriesReply from B to A is lost; .* has not committed x=1/,
  'quorum-checked-at-each-heartbeat': /one AppendEntries from A to B is lost; A stops leading/,
  'commits-only-the-whole-log': /A gets a write every 15 ms; .* commitIndex does not get past/,
})) {
  longTest(`the verdict on ${name} names the lost message or the load`, (t) => {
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

longTest('a leader may send only one entry per heartbeat', (t) => {
  const slow = { entriesPerMessage: 1, sendsAtOnce: false, catchUp: 'nextHeartbeat' };
  const node = nodeWith({ ...designOf(0), ...slow });
  t.deepEqual(failuresOf({ chapter: 'capstone-commit-safely', node }), []);
  t.end();
});

test('each single fault leads to a different run', (t) => {
  const { node } = assignmentNamed('04-replication');
  const runs = Array.from({ length: singleFaults.runs }, (_, seed) =>
    JSON.stringify(playTrial(singleFaults, node, seed, [], {}).run.acts),
  );
  t.equal(new Set(runs).size, runs.length);
  t.end();
});

/** A chapter's node, in which one rule takes one node more or fewer for a majority, in clusters of one size. */
function miscounting(chapter, rule, size, offBy) {
  const peersOf = ({ peers }) =>
    peers.length + 1 !== size ? peers : offBy > 0 ? [...peers, 'Y', 'Z'] : peers.slice(2);
  const node = assignmentNamed(chapter).node.edited(rule, (ours) => ({
    ...ours,
    conditions: ours.conditions.map((condition) => ({
      ...condition,
      holds: (me, event) => condition.holds({ ...me, peers: peersOf(me) }, event),
    })),
    then(me, event, act) {
      const { peers } = me;
      // The other rules send to all peers.
      if (rule === 'advance-commit-index') me.peers = peersOf(me);
      ours.then(me, event, act);
      me.peers = peers;
    },
  }));
  return { chapter, node };
}

/** The tests that fail in the runs that try each size. */
function failedAtEverySize({ chapter, node }) {
  const assignment = assignmentNamed(chapter);
  const plans = planRuns(assignment, 1).filter(({ script }) =>
    /-quorums$|^reads-at-old-leader$/.test(script.name),
  );
  const failed = assessNode(assignment, node, 1, { plans })
    .unexplained()
    .filter((each) => !isPassed(each));
  return failed.map(({ id }) => id.split('/')[1]).join(' ');
}

for (const [chapter, rule, ifTooFew] of [
  ['03-voting', 'become-leader', 'paper safety'],
  ['04-replication', 'advance-commit-index', 'paper safety'],
  ['06-partitions', 'step-down', 'paper'],
  ['07-prevote', 'start-election', 'paper'],
  ['09-clients', 'answer-reads', 'paper safety'],
]) {
  longTest(
    `${rule} may take neither fewer nor more than a majority of six or of seven nodes`,
    (t) => {
      // Every majority has a node of any half, so that is enough for a commit.
      const ifHalf = rule === 'advance-commit-index' ? '' : ifTooFew;
      t.equal(failedAtEverySize(miscounting(chapter, rule, 6, -1)), ifHalf);
      t.equal(failedAtEverySize(miscounting(chapter, rule, 7, -1)), ifTooFew);
      for (const size of [6, 7])
        t.equal(failedAtEverySize(miscounting(chapter, rule, size, +1)), 'steady-leader');
      t.end();
    },
  );
}

longTest('a leader that ignores its last two peers misses a goal', (t) => {
  const node = assignmentNamed('09-clients').node.edited('note-round', (ours) => ({
    ...ours,
    then: (me, reply, act) => me.peers.indexOf(reply.from) < 4 && ours.then(me, reply, act),
  }));
  t.equal(failedAtEverySize({ chapter: '09-clients', node }), 'steady-leader');
  t.end();
});

longTest('a lease that three of seven nodes renew gives a stale read', (t) => {
  t.equal(failedAtEverySize(miscounting('09-clients', 'read-by-lease', 7, -1)), 'paper safety');
  t.end();
});

longTest(
  'a node that elects nobody in a cluster of one, six, or seven keeps the points for safety',
  (t) => {
    const node = figure2With([
      '2 * count >',
      '![0, 5, 6].includes(node.peers.length) && 2 * count >',
    ]);
    const results = assessNode(assignmentNamed('capstone-elect'), node, 1).unexplained();
    t.deepEqual(
      results.filter((each) => !isPassed(each)).map(({ id }) => id),
      ['capstone-elect/steady-leader'],
    );
    t.end();
  },
);
