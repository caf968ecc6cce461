// The runs of a dropped goal still test safety, unless the solution fails them. A handout, which has
// no solution, must play the same ones.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { buildHandout } from '../../../../apps/cli/init/handout-files.ts';
import { loadOwnChapter } from '../../../../apps/own-chapter/load.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { nameOfRun } from '../../../../lib/grader/judge/play.ts';
import { listExcusedRuns } from '../../../../lib/grader/judge/safety-runs.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { witnessFiles } from '../../../apps/grader/witness.ts';

/**
 * Loads the witness without the goal `steady-leader`, which has its only runs with seven nodes. An
 * added check of safety evaluates `inSevenNodes` in those runs.
 */
function loadWithCheck(inSevenNodes = 'undefined') {
  const check = `unsafe(everyStep({
    name: 'Seven', paper: 'a test', says: 'It holds among seven nodes.',
    breaks: ({ state }) => (state.peers.length === 6 ? ${inSevenNodes} : undefined),
  }), 'Harm.'),`;
  const files = witnessFiles((text) =>
    text.replace('without: [', "$& 'steady-leader',").replace('checks: [', `$& ${check}`),
  );
  return loadOwnChapter(join(createFolderWith(files), '21-witness'));
}

const listSafetyPlans = (chapter) => planRuns(chapter, 1).filter(({ kind }) => kind === 'safety');
const hasSevenNodes = ({ script, seed }) => script.nodes(seed).length === 7;

const writeHandout = (chapter) =>
  join(createFolderWith(buildHandout(chapter).files), 'chapters/21-witness');

test("a node that is unsafe only in a dropped goal's runs fails, also in the handout", (t) => {
  const chapter = loadWithCheck("('isFaulty' in state ? ['it is', 'faulty'] : undefined)");
  const faulty = {
    init: (...given) => ({ ...chapter.node.init(...given), isFaulty: true }),
    step: chapter.node.step,
  };

  for (const assignment of [chapter, loadOwnChapter(writeHandout(chapter))]) {
    const plans = planRuns(assignment, 1).filter(hasSevenNodes);

    const { unsafe } = computeVerdict(assignment, faulty, 1, { plans, stopsAtFailure: true });

    t.equal(unsafe?.check.property.name, 'Seven');
    t.equal(unsafe?.plan.kind, 'safety');
  }
  t.deepEqual(listExcusedRuns(chapter), []);
  t.end();
});

test('exactly the runs in which the solution breaks a check, or a check throws, are excused', (t) => {
  const allPlans = listSafetyPlans(loadWithCheck());
  const large = allPlans.filter(hasSevenNodes).map(nameOfRun);
  const others = allPlans.filter((plan) => !hasSevenNodes(plan)).map(nameOfRun);
  t.ok(large.length > 0 && others.length > 0);

  for (const [inSevenNodes, problem] of [
    ["['there are seven', 'that is too many']", /^The check 'Seven': .*that is too many/],
    ["JSON.parse('null').oops", /^The chapter's own code throws at 21-witness.chapter\.ts:\d+\.$/],
  ]) {
    const chapter = loadWithCheck(inSevenNodes);

    const excused = listExcusedRuns(chapter);

    t.deepEqual(
      excused.map(({ name }) => name),
      large,
    );
    t.match(excused[0].problem, problem);
    t.deepEqual(listSafetyPlans(chapter).map(nameOfRun), others);
    t.deepEqual(listSafetyPlans(loadOwnChapter(writeHandout(chapter))).map(nameOfRun), others);
  }
  t.end();
});

test('in a handout without the list of safety runs, as 0.15.0 wrote it, none of them counts', (t) => {
  const folder = writeHandout(loadWithCheck());

  rmSync(join(folder, 'safety-runs.txt'));

  t.deepEqual(listSafetyPlans(loadOwnChapter(folder)), []);
  t.end();
});
