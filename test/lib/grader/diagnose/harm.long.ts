// On a live screen, a failing run goes on to the harm that the same mistake does.

import test from 'tape';
import { fillingOf } from '../../../../apps/grader/exercises.ts';
import { assignmentNamed } from '../../../../chapters/assignments.ts';
import { assess } from '../../../../lib/grader/assess.ts';
import { failsAgain } from '../../../../lib/grader/shrink/shrink.ts';
import { smokeTestOptions } from '../../../../lib/grader/judge/smoke-test.ts';
import { toSmokeTestResult } from '../../../../lib/grader/report/smoke-test-result.ts';
import type { Edit } from '../../../bugs/edited.ts';
import { loadExercise, withEdits } from '../../../bugs/edited.ts';

async function lookAt(name: string, ...edits: Edit[]) {
  const chapter = assignmentNamed(name);
  const text = withEdits(fillingOf(chapter).text, edits);
  const node = await loadExercise(chapter, text);
  const source = { file: 'exercise.ts', text };
  const graded = assess(chapter, node, 1, { ...smokeTestOptions(chapter), source }).explained();
  return { chapter, node, graded, live: graded.withHarm() };
}

const twice: Edit = ['!me.votesGranted.includes(reply.from)', 'true'];
const everybody: Edit = ['me.votedFor === null || me.votedFor === request.from', 'true'];
const refusals: Edit = ['=> reply.voteGranted', '=> true'];
const onlyLength: Edit[] = [
  ['candidate.lastLogTerm > log.lastTerm ||', ''],
  ['candidate.lastLogTerm === log.lastTerm &&', ''],
];
const anyTail: Edit = [
  'me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined',
  'me.log.lastIndex > append.prevLogIndex',
];
const lateWrite: Edit[] = [
  ['act.persist({ votedFor: me.votedFor });', ''],
  ['voteGranted: true });', '$& act.persist({ votedFor: me.votedFor });'],
];

for (const [what, name, edits, guarantee] of [
  ['a vote that counts twice', '03-voting', [twice], 'Election Safety'],
  ['a second vote, beside another mistake', '03-voting', [everybody, refusals], 'Election Safety'],
  ['a vote for the longer log', '04-replication', onlyLength, 'Leader Completeness'],
  ['a needless truncation', '05-conflict-backoff', [anyTail], 'Leader Completeness'],
  ['a vote that is written too late', '08-persistence', lateWrite, 'Election Safety'],
] as const) {
  test(`${what} goes on to break ${guarantee}`, async (t) => {
    const { chapter, node, graded, live } = await lookAt(name, ...edits);
    const { shortest } = live.diagnosis;
    const [before, after] = [graded, live].map(({ results }) => toSmokeTestResult(results).failure);
    t.equal(graded.diagnosis.shortest.check.stake, 'unsafe', 'the graded run ends earlier');
    t.equal(shortest.violation.property, guarantee);
    t.ok(after.says.startsWith(shortest.harm), after.says);
    t.deepEqual([after.rules, after.decision], [before.rules, before.decision]);
    t.deepEqual([failsAgain(node, shortest), failsAgain(chapter.node, shortest)], [true, false]);
    const statuses = ({ results }) => results.map(({ status }) => status);
    t.deepEqual(statuses(live), statuses(graded));
  });
}

test('a run that needs a second mistake is not shown as the harm of the first', async (t) => {
  const { graded, live } = await lookAt(
    '04-replication',
    ...onlyLength,
    // Now no entry is committed, so the vote alone loses none.
    ['majorityIndex(me) > me.commitIndex', 'false'],
    [
      'me.log.termAt(append.prevLogIndex) !== append.prevLogTerm',
      'append.prevLogIndex > me.log.lastIndex',
    ],
  );
  t.equal(graded.diagnosis.cause.rule, 'grant-vote');
  t.equal(live.diagnosis, graded.diagnosis);
});

test('a decision that names a goal shows the run that misses it', async (t) => {
  const hears: Edit = ["me.role !== 'leader' && !me.hearsLeader", 'true'];
  const { graded, live } = await lookAt('07-prevote', hears);
  t.equal(graded.diagnosis.shortest.check.stake, 'departure');
  t.match(
    toSmokeTestResult(live.results).failure.says,
    /^A node that comes back deposes a healthy/,
  );
});

test('a mistake that does no harm is told as it was graded', async (t) => {
  const timer = /(?<=request\.from;\s+)act\.restartElectionTimer\(\);/;
  const text = fillingOf(assignmentNamed('03-voting')).text;
  const { graded, live } = await lookAt('03-voting', [text, text.replace(timer, '')]);
  t.equal(graded.diagnosis.shortest.check.stake, 'departure');
  t.deepEqual(live.results, graded.results);
});
