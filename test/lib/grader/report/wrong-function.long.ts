// Chapter 3's `majority` has to be the size of a quorum, even where its own rule would work with less.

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
const declaring = (declaration: string) =>
  solvedExerciseOf(voting.name).replace(/export const majority =[^;]*;/, declaration);
const returning = (code: string) =>
  declaring(`export const majority = (me: NodeState) => ${code};`);

test('the first wrong size is told, with what the function returns there', async (t) => {
  for (const [text, says] of [
    [returning('Math.ceil(me.peers.length / 2) + 1'), undefined],
    [declaring('const majority = (me) => me.peers.length / 2 + 1;'), undefined],
    [returning('me.peers.length / 2 + 1'), /of 2 nodes, majority\(me\) returns 1\.5, .* is 2\.$/],
    [returning('Math.floor((me.peers.length + 1) / 2)'), /of 1 node, .* returns 0, .* is 1\.$/],
    [returning('[1, 2, 2, 3, 3, 4, 5][me.peers.length]'), /of 7 nodes, .* returns 5, .* is 4\.$/],
    [returning('`${Math.ceil(me.peers.length / 2) + 1}`'), /returns "1"/],
    [
      declaring('export const majority = (size: number) => Math.floor(size / 2) + 1;'),
      /returns NaN, .* pass this function the node's state, not a number\.$/,
    ],
    [returning('me.nodes.length'), /of 1 node, majority\(me\) fails with .*length/],
    [
      returning('{ while (me.peers.length === 0); return Math.ceil(me.peers.length / 2) + 1; }'),
      /of 1 node, majority\(me\) fails/,
    ],
  ]) {
    const source = { file: 'exercise.ts', text };
    const node = await Sandbox.load(await bundleSubmission(buildSubmittedFromText(voting, text)));
    const problem = findWrongFunction(voting, node, source);
    if (!says) t.equal(problem, undefined);
    else t.match(problem.says, says);
    if (says) t.match(problem.code[0].lines[0], /const majority/);
  }
});

test('watch and progress do not call it solved, and grade notes it at no cost', (t) => {
  const home = createFolderWith({ [exerciseFile(voting)]: returning('me.peers.length / 2 + 1') });
  const watched = runCliIn(home, ['watch', '3', '--once']);
  t.equal(watched.status, 0);
  t.match(watched.stdout, /30 of 30 points\s+✗ Not solved yet.*4 and 6 nodes.*const majority/s);
  t.match(runCliIn(home, ['progress']).stdout, /7 of 7\n +✗ Not solved yet.*1\.5/);
  const graded = runCliIn(home, ['grade', exerciseFile(voting), '--chapter', '3']).stdout;
  t.match(graded, /30 of 30 points.*Note: In a cluster of 2 nodes/s);
  t.end();
});
