// Lesson 13 teaches a leader to send an entry before it writes it to disk. The opposite order is
// only slower, so the grader gives it a note, and takes no points.

import test from 'tape';
import { readMergedSolution } from '../../../apps/generate/exercises/exercises.ts';
import { chapter } from '../../../chapters/13-database/teaching/chapter.ts';
import { leaderSendsBeforeWriting } from '../../../lib/checks/properties/advisory.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { graded } from '../../../tools/zoo.ts';
import { loadExercise, withEdits } from '../../bugs/edited.ts';

// In our append-command, the leader appends the entry in memory, sends it, and then writes it.
const write = 'act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });';
const append = 'me.log = me.log.append([entry]);';

/** Grades with seed 1, but only the attacks and one busy run. */
const gradeBriefly = (node) => graded({ chapter: chapter.name, node }, 1, ['batched-writes 0']);

test('a leader that writes an entry before it sends it gets a note, and loses nothing', async (t) => {
  // Move the write up, to right after the append.
  const text = withEdits(readMergedSolution(chapter), [
    [write, ''],
    [append, append + write],
  ]);
  const writesFirst = await loadExercise(chapter, text);

  const ours = gradeBriefly(chapter.node);
  const theirs = gradeBriefly(writesFirst);

  t.deepEqual(ours.notes, []);
  t.equal(theirs.notes.length, 1);
  t.match(theirs.notes.join(), /^A leader writes a new entry before it sends it. That is safe/);
  t.deepEqual(theirs.failed, []);
  t.equal(theirs.points, theirs.maxPoints);
});

test('a leader that sends an entry before and after its write gets no note', async (t) => {
  const sendAgain = 'for (const peer of me.peers) sendNext(me, peer, act);';
  const text = withEdits(readMergedSolution(chapter), [[write, write + sendAgain]]);
  const run = new Run(await loadExercise(chapter, text), {
    nodes: ['A', 'B', 'C'],
    properties: [leaderSendsBeforeWriting],
  });
  run.timeout('A');
  run.settle();

  const { effects } = run.request('A', 'x=1');

  const order = effects.map(({ type }) => type);
  t.equal(order.join(' '), 'send send persist send send', 'A sends to B and C, twice');
  t.equal(run.violation, undefined, 'the check behind the note is satisfied');
});
