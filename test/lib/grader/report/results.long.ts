// What real nodes earn with the default points: the more harm a mistake does, the more it costs.
// A chapter has a test for each goal (such as electing a leader), the test `paper`, which fails for
// a departure from the Raft paper, and the test `safety`. The zoo is our collection of faulty nodes
// (bugs) and of correct but unusual ones (variants).

import test from 'tape';
import { readByIndex } from '../../../../chapters/09-clients/clients.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { byRule } from '../../../../lib/rules/by-rule.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { listGradedTests, listRubricTests } from '../../../../lib/grader/score/score.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { listSentMessages } from '../../../../lib/checks/effects.ts';
import { readDefaultPoints } from '../../../../apps/grader/course/points.ts';
import { graded } from '../../../../tools/zoo.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { inChapter9 } from '../../../bugs/in-chapter.ts';
import { variants } from '../../../bugs/variants/variants.ts';
import figure2 from '../../../plain/figure-2.ts';
import { chapterNamed } from '../../../support.ts';

function zooNode(name: string) {
  const found = [...bugs, ...variants].find((each) => each.name === name);
  if (!found) throw new Error(`the zoo has no ${name}`);
  return found.node;
}

/** Grades a node, and returns the fraction of the chapter's points that it earns. */
function gradeAsFraction(chapter: string, node: RaftNode, seed = 1) {
  const { points, maxPoints } = graded({ chapter, node }, seed);
  return points / maxPoints;
}

// Our solutions. `without(rule, condition)` removes a rule, or only one of its conditions.
const voting = chapterNamed('03-voting').node;
const preVote = chapterNamed('07-prevote').node;

const oneVotePerTerm = 'has not voted for another candidate this term';

test('in every chapter, paper is worth the least of the tests of the whole node, and at most a tenth', (t) => {
  for (const chapter of gradedChapters) {
    const points = readDefaultPoints().chapters.get(chapter.name) ?? new Map<string, number>();

    const testNames = listGradedTests(chapter).map(({ name }) => name);
    t.deepEqual([...points.keys()], testNames, chapter.name);

    const total = [...points.values()].reduce((sum, each) => sum + each, 0);
    const least = Math.min(...listRubricTests(chapter).map(({ name }) => points.get(name) ?? 0));
    const paper = points.get('paper') ?? 0;
    t.ok(
      paper <= total / 10 && paper === least,
      `${chapter.name}: of ${total} points, paper has ${paper}`,
    );
  }
  t.end();
});

test("in chapter 8, a node with only the paper's Figure 2 lacks just CheckQuorum and PreVote", (t) => {
  const { failed } = graded({ chapter: '08-persistence', node: figure2 });

  // The goal deaf-leader needs CheckQuorum, and quiet-return needs PreVote.
  t.deepEqual(failed, ['deaf-leader', 'quiet-return']);
  t.end();
});

test("etcd's harmless habits cost nothing in chapters 6 and 8", (t) => {
  for (const habit of ['heartbeats-have-their-own-type', 'stale-pre-vote-for-its-own-candidate']) {
    for (const chapter of ['06-partitions', '08-persistence']) {
      t.equal(gradeAsFraction(chapter, zooNode(habit)), 1, `${habit} in ${chapter}`);
    }
  }
  t.end();
});

test('a new leader that is silent until its next heartbeat fails only paper, and keeps 90%', (t) => {
  const isNoMessage = (effect) => listSentMessages([effect]).length === 0;
  const silentWhenElected: RaftNode = {
    init: preVote.init,
    step(before, event) {
      const { state, effects } = preVote.step(before, event);
      const isElected = before.role !== 'leader' && state.role === 'leader';
      return { state, effects: isElected ? effects.filter(isNoMessage) : effects };
    },
  };

  const { failed, points, maxPoints } = graded({ chapter: '07-prevote', node: silentWhenElected });

  t.deepEqual(failed, ['paper']);
  t.ok(points >= 0.9 * maxPoints);
  t.end();
});

test('a node that grants pre-votes without comparing terms passes, with one note', (t) => {
  const node = zooNode('pre-vote-without-comparing-terms');

  const { failed, notes } = graded({ chapter: '07-prevote', node });

  t.deepEqual([failed, notes.length], [[], 1], 'no failed tests, and one note');
  t.end();
});

test('an unsafe node gets at most half of the points', (t) => {
  const unsafeNodes = [
    { chapter: '07-prevote', node: preVote.without('grant-vote', oneVotePerTerm) },
    { chapter: '07-prevote', node: preVote.without('truncate-conflict') },
    { chapter: '03-voting', node: zooNode('vote-counted-twice') },
    { chapter: '04-replication', node: zooNode('never-stores-an-entry') },
    { chapter: '04-replication', node: zooNode('never-updates-the-machine') },
    { chapter: 'figure-2', node: zooNode('plain-log-in-two-writes') },
  ];

  for (const { chapter, node } of unsafeNodes) {
    const { verdict, points, maxPoints } = graded({ chapter, node });

    t.ok(
      verdict.unsafe && points <= maxPoints / 2,
      `${verdict.unsafe?.harm} ${points} of ${maxPoints}`,
    );
  }
  t.end();
});

test("an earlier chapter's solution, which lacks the new idea, gets at most half", (t) => {
  const cases = [
    { solutionOf: '04-replication', gradedAs: '05-conflict-backoff' },
    { solutionOf: '06-partitions', gradedAs: '07-prevote' },
    { solutionOf: '11-membership', gradedAs: '13-database' },
  ];

  for (const { solutionOf, gradedAs } of cases) {
    const fraction = gradeAsFraction(gradedAs, chapterNamed(solutionOf).node);

    t.ok(fraction <= 0.5, gradedAs);
  }
  t.end();
});

test('a node that votes for everyone gets some points, at most half, whatever the seed', (t) => {
  const node = voting.without('grant-vote', oneVotePerTerm);

  const fractions = [1, 2, 3, 4, 5].map((seed) => gradeAsFraction('03-voting', node, seed));

  t.equal(new Set(fractions).size, 1, 'every seed gives the same points');
  t.ok(fractions.every((fraction) => fraction > 0 && fraction <= 0.5));
  t.end();
});

test('a node that does nothing gets no points', (t) => {
  const idle = { init: voting.init, step: (state) => ({ state, effects: [] }) };

  t.equal(gradeAsFraction('03-voting', idle), 0);
  t.end();
});

test('for a leader that counts stale replies, the diagnosis names the rule and its missing condition', (t) => {
  const assignment = assignmentNamed('04-replication');
  const rule = 'count-acknowledgment';
  const condition = 'the reply is from the current term';
  const node = assignment.node.without(rule, condition);
  const verdict = computeVerdict(assignment, node, 1);

  const { cause } = diagnoseWorstFailure(assignment, node, verdict, () => byRule(node));

  t.deepEqual(
    [cause.rule, cause.condition, cause.says],
    [rule, condition, 'It fires when it must not.'],
  );
  t.end();
});

test('the note for a leader that drops early reads says that a read can be dropped on arrival', (t) => {
  // Our rule takes a read only once the leader has committed an entry of its own term, and leaves
  // earlier reads to the log. This version takes those, too, and does nothing with them.
  const dropsEarlyReads = inChapter9(readByIndex, {
    when: { 'an entry of its own term is committed': () => true },
    then(me, request, act) {
      if (me.log.termAt(me.commitIndex) === me.currentTerm) readByIndex.then(me, request, act);
    },
  });
  const seed = 1;
  const onlyTheseRuns = ['recovery 1'];

  const { notes } = graded(dropsEarlyReads, seed, onlyTheseRuns);

  t.match(notes.join(), /never drops a read, either on arrival or when stepping down/);
  t.end();
});
