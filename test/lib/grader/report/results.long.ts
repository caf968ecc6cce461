// Points follow harm: what a node gets for what it does, with the default points.

import test from 'tape';
import { readByIndex } from '../../../../chapters/09-clients/clients.ts';
import { gradedChapters as chapters } from '../../../../chapters/chapters.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { byRule } from '../../../../lib/rules/by-rule.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { listGradedTests } from '../../../../lib/grader/score/score.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { listSentMessages } from '../../../../lib/checks/effects.ts';
import { readDefaultPoints } from '../../../../apps/grader/course/points.ts';
import { graded } from '../../../../tools/zoo.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { inChapter9 } from '../../../bugs/in-chapter.ts';
import { variants } from '../../../bugs/variants/variants.ts';
import figure2 from '../../../plain/figure-2.ts';
import { chapterNamed } from '../../../support.ts';

const nodeOf = (name: string) => {
  const found = [...bugs, ...variants].find((each) => each.name === name);
  if (!found) throw new Error(`the zoo has no ${name}`);
  return found.node;
};

const shareOf = (chapter: string, node: RaftNode, seed = 1) => {
  const { points, maxPoints } = graded({ chapter, node }, seed);
  return points / maxPoints;
};

const [voting, preVote] = [chapterNamed('03-voting').node, chapterNamed('07-prevote').node];
const generous = voting.without('grant-vote', 'has not voted for another candidate this term');

test('in every chapter, safety is worth at least half, and a departure from the paper at most a tenth and less than a goal', (t) => {
  for (const chapter of chapters) {
    const points = readDefaultPoints().chapters.get(chapter.name) ?? new Map<string, number>();
    t.deepEqual(
      [...points.keys()],
      listGradedTests(chapter).map(({ name }) => name),
      chapter.name,
    );
    const total = [...points.values()].reduce((sum, each) => sum + each, 0);
    const [safety = 0, paper = 0] = [points.get('safety'), points.get('paper')];
    t.ok(safety >= total / 2 && paper <= total / 10 && paper === Math.min(...points.values()));
  }
  t.end();
});

test('Figure 2 from a blank file loses only PreVote and CheckQuorum in chapter 8', (t) => {
  t.deepEqual(graded({ chapter: '08-persistence', node: figure2 }).failed, [
    'deaf-leader',
    'quiet-return',
  ]);
  t.end();
});

test("etcd's harmless habits cost nothing in chapters 6 and 8", (t) => {
  for (const habit of ['heartbeats-have-their-own-type', 'stale-pre-vote-for-its-own-candidate']) {
    for (const chapter of ['06-partitions', '08-persistence'])
      t.equal(shareOf(chapter, nodeOf(habit)), 1, habit);
  }
  t.end();
});

test('a leader that first speaks at its next heartbeat keeps at least 90%', (t) => {
  const late: RaftNode = {
    init: preVote.init,
    step(before, event) {
      const { state, effects } = preVote.step(before, event);
      const isElected = before.role !== 'leader' && state.role === 'leader';
      return {
        state,
        effects: isElected
          ? effects.filter((each) => listSentMessages([each]).length === 0)
          : effects,
      };
    },
  };
  const { failed, points, maxPoints } = graded({ chapter: '07-prevote', node: late });
  t.deepEqual(failed, ['paper']);
  t.ok(points >= 0.9 * maxPoints);
  t.end();
});

test('a pre-vote without comparing terms gets everything, with a note', (t) => {
  const { failed, notes } = graded({
    chapter: '07-prevote',
    node: nodeOf('pre-vote-without-comparing-terms'),
  });
  t.deepEqual([failed, notes.length], [[], 1]);
  t.end();
});

test('an unsafe node gets at most half', (t) => {
  for (const [chapter, node] of [
    ['07-prevote', preVote.without('grant-vote', 'has not voted for another candidate this term')],
    ['07-prevote', preVote.without('truncate-conflict')],
    ['03-voting', nodeOf('vote-counted-twice')],
    ['04-replication', nodeOf('never-stores-an-entry')],
    ['04-replication', nodeOf('never-updates-the-machine')],
    ['figure-2', nodeOf('plain-log-in-two-writes')],
  ] as const) {
    const { verdict, points, maxPoints } = graded({ chapter, node });
    t.ok(
      verdict.unsafe && points <= maxPoints / 2,
      `${verdict.unsafe?.harm} ${points} of ${maxPoints}`,
    );
  }
  t.end();
});

test('the solution of an earlier chapter lacks the new idea, and gets at most half', (t) => {
  for (const [earlier, chapter] of [
    ['04-replication', '05-conflict-backoff'],
    ['06-partitions', '07-prevote'],
    ['11-membership', '13-database'],
  ] as const) {
    t.ok(shareOf(chapter, chapterNamed(earlier).node) <= 0.5, chapter);
  }
  t.end();
});

test('a node that votes for everyone gets the same points with every seed, and gets some for its other rules', (t) => {
  const shares = new Set([1, 2, 3, 4, 5].map((seed) => shareOf('03-voting', generous, seed)));
  t.equal(shares.size, 1);
  t.ok([...shares].every((share) => share > 0 && share <= 0.5));
  t.end();
});

test('a node that does nothing gets nothing', (t) => {
  t.equal(
    shareOf('03-voting', { init: voting.init, step: (state) => ({ state, effects: [] }) }),
    0,
  );
  t.end();
});

test('the full verdict names the rule whose guard an exercise leaves to the student, and that guard', (t) => {
  const assignment = assignmentNamed('04-replication');
  const node = assignment.node.without(
    'count-acknowledgment',
    'the reply is from the current term',
  );
  const { cause } = diagnoseWorstFailure(
    assignment,
    node,
    computeVerdict(assignment, node, 1),
    () => byRule(node),
  );
  t.deepEqual(
    [cause.rule, cause.condition, cause.says],
    ['count-acknowledgment', 'the reply is from the current term', 'It fires when it must not.'],
  );
  t.end();
});

test('the note for a leader that drops early reads does not blame only how it steps down', (t) => {
  const dropsEarlyReads = inChapter9(readByIndex, {
    when: { 'an entry of its own term is committed': () => true },
    then(me, request, act) {
      if (me.log.termAt(me.commitIndex) === me.currentTerm) readByIndex.then(me, request, act);
    },
  });
  const { notes } = graded(dropsEarlyReads, 1, ['recovery 1']);
  t.match(notes.join(), /never drops a read, either on arrival or/);
  t.end();
});
