// What real nodes earn with the default points: the more harm a mistake does, the more it costs.
// A chapter has a test for each goal (such as electing a leader), the test `paper`, which fails for
// a departure from the Raft paper, and the test `safety`. The zoo (test/bugs) has the points of
// ordinary mistakes, and `variants`, which are correct but unusual nodes.

import test from 'tape';
import { readByIndex } from '../../../../chapters/09-clients/clients.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { nameOfRun } from '../../../../lib/grader/judge/play.ts';
import { listGradedTests, listRubricTests } from '../../../../lib/grader/score/score.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { listSentMessages } from '../../../../lib/checks/effects.ts';
import { readDefaultPoints } from '../../../../apps/grader/course/points.ts';
import { graded } from '../../../../tools/zoo.ts';
import { inChapter9 } from '../../../bugs/in-chapter.ts';
import { variants } from '../../../bugs/variants/variants.ts';
import figure2 from '../../../plain/figure-2.ts';
import { chapterNamed } from '../../../support.ts';
import { planSampleRuns } from '../witness.ts';

const variantNamed = (name: string) => variants.find((each) => each.name === name).node;

function gradeSampleRuns(chapter: string, node: RaftNode) {
  return graded({ chapter, node }, 1, planSampleRuns(chapterNamed(chapter)).map(nameOfRun));
}

const voting = chapterNamed('03-voting').node;
const preVote = chapterNamed('07-prevote').node;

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
  const { failed } = gradeSampleRuns('08-persistence', figure2);

  // The goal deaf-leader needs CheckQuorum, and quiet-return needs PreVote.
  t.deepEqual(failed, ['deaf-leader', 'quiet-return']);
  t.end();
});

test("etcd's harmless habits cost nothing in chapters 6 and 8", (t) => {
  for (const habit of ['heartbeats-have-their-own-type', 'stale-pre-vote-for-its-own-candidate']) {
    for (const chapter of ['06-partitions', '08-persistence']) {
      const { failed } = gradeSampleRuns(chapter, variantNamed(habit));

      t.deepEqual(failed, [], `${habit} in ${chapter}`);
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

  const { failed, points, maxPoints } = gradeSampleRuns('07-prevote', silentWhenElected);

  t.deepEqual(failed, ['paper']);
  t.ok(points >= 0.9 * maxPoints);
  t.end();
});

test('a node that grants pre-votes without comparing terms passes, with one note', (t) => {
  const node = variantNamed('pre-vote-without-comparing-terms');

  const { failed, notes } = gradeSampleRuns('07-prevote', node);

  t.deepEqual([failed, notes.length], [[], 1], 'no failed tests, and one note');
  t.end();
});

test("an earlier chapter's solution, which lacks the new idea, gets at most half", (t) => {
  const cases = [
    { solutionOf: '04-replication', gradedAs: '05-conflict-backoff', witness: 'repairs-logs 0' },
    { solutionOf: '06-partitions', gradedAs: '07-prevote', witness: 'quiet-return 0' },
    { solutionOf: '11-membership', gradedAs: '13-database', witness: 'batched-writes 0' },
  ];

  for (const { solutionOf, gradedAs, witness } of cases) {
    const entry = { chapter: gradedAs, node: chapterNamed(solutionOf).node };

    const { points, maxPoints } = graded(entry, 1, [witness]);

    t.ok(points <= maxPoints / 2, `${gradedAs}: ${points} of ${maxPoints}`);
  }
  t.end();
});

test('two seeds give the same runs, apart from those that are drawn at random', (t) => {
  const chapter = chapterNamed('03-voting');
  const [first, second] = [1, 2].map((seed) => planRuns(chapter, seed));

  const differing = first.filter((plan, place) => nameOfRun(plan) !== nameOfRun(second[place]));

  t.deepEqual([...new Set(differing.map(({ kind }) => kind))], ['drawn']);
  t.end();
});

test('a node that does nothing gets no points', (t) => {
  const idle = { init: voting.init, step: (state) => ({ state, effects: [] }) };

  t.equal(graded({ chapter: '03-voting', node: idle }).points, 0);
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
