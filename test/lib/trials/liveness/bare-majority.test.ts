// Some of the grader's runs leave only a bare majority of the nodes up, so that no spare follower
// hides a mistake. They try each cluster size, one faulty message, and constant writes. They must
// catch nodes that miscount or stall, but not slow ones. A stall fails the test `steady-leader`.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';
import { singleFaults } from '../../../../lib/trials/liveness/bare-majority.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { figure2With } from '../../../bugs/plain.ts';
import { stalls } from '../../../bugs/stalls.ts';
import { designOf } from '../../../plain/family/design.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { longTest } from '../../../tiers.ts';
import { gradeByRuns } from '../some-runs.ts';

/** The failed tests, after the extra runs that demand progress, such as the bare-majority runs. */
function findStalls(assignmentName, node) {
  const demandsProgress = ({ isExtra, goal }) => isExtra && goal;
  const { results } = gradeByRuns(assignmentName, node, demandsProgress).explained();
  return results.filter((result) => !isPassed(result));
}

const explanationsByMistake = {
  // "… from B to A is lost; after 1150 ms, the leader A has not committed x=1."
  'prev-term-compared-with-last-term':
    /one AppendEntriesReply from B to A is lost; .* has not committed x=1/,
  'quorum-checked-at-each-heartbeat': /one AppendEntries from A to B is lost; A stops leading/,
  // "A gets a write every 15 ms; for 1000 ms, A's commitIndex does not get past 1, although …"
  'commits-only-the-whole-log': /A gets a write every 15 ms; .* commitIndex does not get past/,
};

for (const [mistake, explanation] of Object.entries(explanationsByMistake)) {
  longTest(`the verdict on ${mistake} names the lost message or the load`, (t) => {
    const { chapter, node } = stalls.find(({ name }) => name === mistake);

    const failures = findStalls(chapter, node);

    const failedIds = failures.map(({ id }) => id);
    t.deepEqual(failedIds, [`${chapter}/steady-leader`]);
    const [{ verdict, details, problem }] = failures;
    t.match(`${verdict} ${details}`, explanation, 'in the report');
    t.match(`${problem.says} ${problem.background}`, explanation, 'on the live screen');
    t.end();
  });
}

longTest('a correct leader that sends only one entry per heartbeat passes', (t) => {
  const slow = { entriesPerMessage: 1, sendsAtOnce: false, catchUp: 'nextHeartbeat' };
  const node = nodeWith({ ...designOf(0), ...slow });

  t.deepEqual(findStalls('capstone-commit-safely', node), []);
  t.end();
});

test('each seed of single-faults leads to a different run', (t) => {
  const { node } = assignmentNamed('04-replication');

  const runs = Array.from({ length: singleFaults.runs }, (_, seed) => {
    const { run } = playTrial(singleFaults, node, seed, [], {});
    return JSON.stringify(run.acts);
  });

  t.equal(new Set(runs).size, runs.length);
  t.end();
});

/**
 * A chapter's node with one faulty rule: in a cluster of `size` nodes, its majority is off by one
 * node (`offBy` is +1 or -1). For that, the rule is shown two peers more, or two fewer.
 */
function buildMiscountingNode(chapter, ruleName, { size, offBy }) {
  function apparentPeers({ peers }) {
    if (peers.length + 1 !== size) return peers;
    return offBy > 0 ? [...peers, 'Y', 'Z'] : peers.slice(2);
  }

  return assignmentNamed(chapter).node.edited(ruleName, (rule) => ({
    ...rule,
    conditions: rule.conditions.map((condition) => ({
      ...condition,
      holds: (me, event) => condition.holds({ ...me, peers: apparentPeers(me) }, event),
    })),
    then(me, event, act) {
      const { peers } = me;
      // Only this rule also counts in its action. The others need the true peers to send to them.
      if (ruleName === 'advance-commit-index') me.peers = apparentPeers(me);
      rule.then(me, event, act);
      me.peers = peers;
    },
  }));
}

/**
 * Grades by the runs that probe quorums: election-quorums, leader-quorums, and reads-at-old-leader.
 * Returns the names of the failed tests, such as 'paper safety'. The test `paper` fails for a
 * departure from the paper, and `safety` for one that is unsafe.
 */
function gradeQuorums(chapter, node) {
  const probesQuorums = ({ script }) => /-quorums$|^reads-at-old-leader$/.test(script.name);
  const results = gradeByRuns(chapter, node, probesQuorums).unexplained();
  // The attacks are not among these runs.
  const failures = results.filter((result) => !isPassed(result) && result.section !== 'attacks');
  return failures.map(({ id }) => id.split('/')[1]).join(' ');
}

// The last two fields are the tests that fail if the rule is content with three nodes.
const countingRules = [
  { chapter: '03-voting', rule: 'become-leader', ofSix: 'paper safety', ofSeven: 'paper safety' },
  // Any half of a cluster shares a node with every majority, so three of six may commit an entry.
  { chapter: '04-replication', rule: 'advance-commit-index', ofSix: '', ofSeven: 'paper safety' },
  { chapter: '06-partitions', rule: 'step-down', ofSix: 'paper', ofSeven: 'paper' },
  { chapter: '07-prevote', rule: 'start-election', ofSix: 'paper', ofSeven: 'paper' },
  { chapter: '09-clients', rule: 'answer-reads', ofSix: 'paper safety', ofSeven: 'paper safety' },
];

for (const { chapter, rule, ofSix, ofSeven } of countingRules) {
  longTest(`a miscount in ${rule}, with six or seven nodes, fails the right tests`, (t) => {
    const gradeMiscount = (miscount) =>
      gradeQuorums(chapter, buildMiscountingNode(chapter, rule, miscount));

    t.equal(gradeMiscount({ size: 6, offBy: -1 }), ofSix, 'three of six');
    t.equal(gradeMiscount({ size: 7, offBy: -1 }), ofSeven, 'three of seven');

    // A rule that waits for one node too many is safe, but stalls.
    t.equal(gradeMiscount({ size: 6, offBy: +1 }), 'steady-leader', 'five of six');
    t.equal(gradeMiscount({ size: 7, offBy: +1 }), 'steady-leader', 'five of seven');
    t.end();
  });
}

longTest('a leader that lets only its first four peers confirm a read stalls', (t) => {
  // The rule note-round records which heartbeat a follower has answered, for the sake of reads.
  const node = assignmentNamed('09-clients').node.edited('note-round', (rule) => ({
    ...rule,
    then(me, reply, act) {
      if (me.peers.indexOf(reply.from) < 4) rule.then(me, reply, act);
    },
  }));

  t.equal(gradeQuorums('09-clients', node), 'steady-leader');
  t.end();
});

longTest('a lease that three of seven nodes can renew is found unsafe', (t) => {
  const node = buildMiscountingNode('09-clients', 'read-by-lease', { size: 7, offBy: -1 });

  t.equal(gradeQuorums('09-clients', node), 'paper safety');
  t.end();
});

longTest(
  'a node that elects nobody in a cluster of one, six, or seven keeps the points for safety',
  (t) => {
    // This edits the node's `isMajority`, so that it is never true with 0, 5, or 6 peers.
    const node = figure2With([
      '2 * count >',
      '![0, 5, 6].includes(node.peers.length) && 2 * count >',
    ]);

    const results = assessNode(assignmentNamed('capstone-elect'), node, 1).unexplained();

    const failedIds = results.filter((result) => !isPassed(result)).map(({ id }) => id);
    t.deepEqual(failedIds, ['capstone-elect/steady-leader']);
    t.end();
  },
);
