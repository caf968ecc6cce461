// Chapter 3's exercise exports `majority(me)`, which later chapters use as the size of a quorum.
// A node can pass every run although that function is slightly wrong, so the grader also calls it
// directly, for clusters of 1 to 7 nodes.

import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import { findWrongFunction } from '../../../../lib/grader/report/wrong-function.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import { solvedExerciseOf } from '../../../apps/cli/exposed-later.ts';
import { runCliIn } from '../../../apps/cli/short-gradings.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { chapterNamed } from '../../../support.ts';

const voting = chapterNamed('03-voting');

/** The solved exercise, with this code in place of its correct declaration of `majority`. */
const exerciseDeclaring = (declaration: string) =>
  solvedExerciseOf(voting.name).replace(/export const majority =[^;]*;/, declaration);

const exerciseWithMajority = (body: string) =>
  exerciseDeclaring(`export const majority = (me: NodeState) => ${body};`);

/** Loads an exercise, and returns what is wrong with its `majority`, if anything. */
async function findProblem(text: string) {
  const node = await Sandbox.load(await bundleSubmission(buildSubmittedFromText(voting, text)));
  return findWrongFunction(voting, node, { file: 'exercise.ts', text });
}

test('a majority function is not reported if it is correct, or not exported', async (t) => {
  const correct = exerciseWithMajority('Math.ceil(me.peers.length / 2) + 1');
  const wrongButPrivate = exerciseDeclaring('const majority = (me) => me.peers.length / 2 + 1;');

  t.equal(await findProblem(correct), undefined);
  t.equal(await findProblem(wrongButPrivate), undefined);
});

test('a wrong majority function is reported with its first wrong result and its code', async (t) => {
  const cases = [
    {
      // "In a cluster of 2 nodes, majority(me) returns 1.5, but the size of a quorum is 2."
      exercise: exerciseWithMajority('me.peers.length / 2 + 1'),
      says: /of 2 nodes, majority\(me\) returns 1\.5, .* is 2\.$/,
    },
    {
      // "In a cluster of 1 node, majority(me) returns 0, but the size of a quorum is 1."
      exercise: exerciseWithMajority('Math.floor((me.peers.length + 1) / 2)'),
      says: /of 1 node, .* returns 0, .* is 1\.$/,
    },
    {
      // Only the largest size is wrong.
      // "In a cluster of 7 nodes, majority(me) returns 5, but the size of a quorum is 4."
      exercise: exerciseWithMajority('[1, 2, 2, 3, 3, 4, 5][me.peers.length]'),
      says: /of 7 nodes, .* returns 5, .* is 4\.$/,
    },
    {
      // It returns the right number, but as a string.
      exercise: exerciseWithMajority('`${Math.ceil(me.peers.length / 2) + 1}`'),
      says: /majority\(me\) returns "1"/,
    },
    {
      // "… returns NaN, but the size of a quorum is 1. Later chapters pass this function the …"
      exercise: exerciseDeclaring(
        'export const majority = (size: number) => Math.floor(size / 2) + 1;',
      ),
      says: /returns NaN, .* pass this function the node's state, not a number\.$/,
    },
    {
      // `… majority(me) fails with "cannot read property 'length' of undefined", …`
      exercise: exerciseWithMajority('me.nodes.length'),
      says: /of 1 node, majority\(me\) fails with .*length/,
    },
    {
      // It loops forever in a cluster of one node.
      exercise: exerciseWithMajority(
        '{ while (me.peers.length === 0); return Math.ceil(me.peers.length / 2) + 1; }',
      ),
      says: /of 1 node, majority\(me\) fails/,
    },
  ];

  for (const { exercise, says } of cases) {
    const problem = await findProblem(exercise);

    t.match(problem.says, says);
    t.match(problem.code[0].lines[0], /const majority/);
  }
});

test('a wrong majority function costs no points, but the exercise is not solved yet', (t) => {
  // This is 0.5 too little in clusters of 2, 4, and 6 nodes. Votes are whole, so elections work.
  const exercise = exerciseWithMajority('me.peers.length / 2 + 1');
  const project = createFolderWith({ [exerciseFile(voting)]: exercise });

  const watch = runCliIn(project, ['watch', '3', '--once']);
  const progress = runCliIn(project, ['progress']);
  const grade = runCliIn(project, ['grade', exerciseFile(voting), '--chapter', '3']);

  t.equal(watch.status, 1);
  // "30 of 30 points\n\n✗ Not solved yet. In a cluster of 2 nodes, … The result is also wrong for
  // clusters of 4 and 6 nodes. … export const majority = …"
  t.match(watch.stdout, /30 of 30 points\s+✗ Not solved yet.*4 and 6 nodes.*const majority/s);
  // "14 of 14\n   ✗ Not solved yet. In a cluster of 2 nodes, majority(me) returns 1.5, …"
  t.match(progress.stdout, /14 of 14\n +✗ Not solved yet.*1\.5/);
  // "03-voting: 30 of 30 points … Note: In a cluster of 2 nodes, majority(me) returns 1.5, …"
  t.match(grade.stdout, /30 of 30 points.*Note: In a cluster of 2 nodes/s);
  t.end();
});
