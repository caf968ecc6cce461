// Stages of a grading share their runs, and still get the verdicts that they would get alone.

import test from 'tape';
import { milestones } from '../../../../chapters/capstone/teaching/milestones.ts';
import { everyStep } from '../../../../lib/checks/property.ts';
import { unsafe } from '../../../../lib/checks/stakes.ts';
import { rubricOf } from '../../../../lib/chapter/rubric.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { Lookahead } from '../../../../lib/grader/judge/lookahead.ts';
import { Precheck } from '../../../../lib/grader/judge/precheck.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { forgettingTimer, loaded, nodeAfter } from '../../../chapters/capstone/partial.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const voting = chapterNamed('03-voting');

/** Seed 0 has no election. Seed 1 has one, and asks whether nodes restart. */
const script = {
  name: 'two-runs',
  runs: 2,
  nodes: () => ['A', 'B', 'C'],
  play(run, seed, abilities) {
    if (seed === 0) return;
    run.timeout('A');
    if (abilities.restarts) run.crash('A');
  },
};

const stage = (feature = {}) => ({
  ...voting,
  scenariosFrom: [],
  rubric: rubricOf([{ shortRuns: [script], checks: voting.rubric.checks }, feature], { idea: [] }),
});

const checking = (breaks) =>
  stage({ checks: [unsafe(everyStep({ name: 'Odd', paper: '', says: '', breaks }), 'Harm.')] });

const noCandidate = ({ state }) => (state.role === 'candidate' ? ['one', 'other'] : undefined);

function sharedWith(later, first = stage()) {
  const lookahead = new Lookahead([later], 1);
  const verdict = computeVerdict(first, voting.node, 1, { lookahead });
  return [
    lookahead.listPassedRuns(0)[0].places,
    verdict.unsafe ?? verdict.contract ?? verdict.exhausted,
  ];
}

test('a run is shared unless it depends on an ability that differs', (t) => {
  t.deepEqual(sharedWith(stage({ abilities: { repairs: true } })), [[0, 1], undefined]);
  t.deepEqual(sharedWith(stage({ abilities: { restarts: true } })), [[0], undefined]);
  t.end();
});

test('what only a later stage forbids costs nothing now, and leaves the run to that stage', (t) => {
  const cannotRead = (step) => noCandidate(step) && step.nothing.here;
  const needsLog = { ...stage(), node: chapterNamed('04-replication').node };
  t.deepEqual(sharedWith(checking(noCandidate)), [[0], undefined]);
  t.deepEqual(sharedWith(checking(cannotRead)), [[0], undefined]);
  t.deepEqual(sharedWith(needsLog), [[], undefined]);
  t.end();
});

test('a run whose checks have stopped early is not shared', (t) => {
  t.deepEqual(sharedWith(stage(), checking(noCandidate))[0], [0]);
  t.end();
});

test('the limits that shared runs have used count toward those of the later stage', (t) => {
  const maySkip = (...shares) =>
    new Precheck({
      passed: shares.map((shareUsed) => ({ places: [0], shareUsed })),
    }).advanceAndMaySkip(0);
  t.deepEqual([maySkip(0.3), maySkip(0.3, 0.3)], [true, false]);
  t.end();
});

longTest('"Commit safely" plays fewer runs after "Repair", and has the same results', (t) => {
  const [, , repair, commitSafely] = milestones;
  for (const text of [nodeAfter(3), forgettingTimer(nodeAfter(4))]) {
    const node = loaded(text);
    const lookahead = new Lookahead([commitSafely], 1);
    computeVerdict(repair, node, 1, { lookahead });
    const [alone, shared] = [[], lookahead.listPassedRuns(0)].map((passed) => {
      let runs = 0;
      const options = { precheck: new Precheck({ passed }), beforeRun: () => runs++ };
      const results = buildTestResults(
        commitSafely,
        computeVerdict(commitSafely, node, 1, options),
      );
      return { runs, results: results.map((each) => ({ ...each, milliseconds: 0 })) };
    });
    t.ok(alone.results.some(({ status }) => status === 'failed'));
    t.deepEqual(shared.results, alone.results);
    t.ok(shared.runs < alone.runs, `${shared.runs} of ${alone.runs} runs`);
  }
  t.end();
});
