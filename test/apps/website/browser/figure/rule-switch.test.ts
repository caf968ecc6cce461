// What the switches of the lessons promise: each shows the decision that differs, and then the outcome that it tells of.

import test from 'tape';
import { figureMarker } from '../../../../../apps/website/browser/figure/marker.ts';
import { afterNext, pointsIn } from '../../../../../apps/website/browser/figure/position.ts';
import { promptAt } from '../../../../../apps/website/browser/figure/prompt.ts';
import { flipped } from '../../../../../apps/website/browser/figure/rule-switch.ts';
import { play } from '../../../../../apps/website/browser/run/live-run.ts';
import { hasFieldsOf } from '../../../../../lib/chapter/invitation.ts';
import { differences } from '../../../../../lib/node/canonical.ts';
import { hasPart } from '../../../../../lib/rules/node.ts';
import { allFigures, mostPresses } from './figures.ts';
import { longTest } from '../../../../tiers.ts';

const switches = async () => (await allFigures()).filter(({ marker }) => marker.rule);

/** Where a reader gets to who flips the switch, and keeps pressing Next. */
function endOf(figure) {
  let position = flipped(figure, figure.original);
  for (let press = 0; press < mostPresses; press++) position = afterNext(figure, position);
  return position;
}

longTest(
  'a switched run ends on the facts of its outcome, which the run with the rule lacks',
  async (t) => {
    for (const figure of await switches()) {
      const { name, marker, original } = figure;
      const { without, outcome } = marker.rule;
      t.ok(
        without.every((part) => hasPart(original.live.chapter.node, part)),
        `${name} has the rule`,
      );
      const end = endOf(figure);
      const { moments, violations } = play(end.live);
      for (const [node, fields] of Object.entries(outcome.nodes))
        t.deepEqual(
          differences(fields, moments[end.step].world.states[node]),
          [],
          `${name}: ${node}`,
        );
      t.equal(
        [...violations.values()].findLast(({ later }) => later.step <= end.step)?.property,
        outcome.violates,
        `${name} violates what it says`,
      );
      t.equal(promptAt(figure, end, 'done').says, `Without the rule: ${outcome.says}`);
      const on = play(original.live);
      t.notOk(
        outcome.violates
          ? on.violations.has(outcome.violates)
          : hasFieldsOf(outcome, on.moments.at(-1)),
        `${name} needs the switch`,
      );
    }
    t.end();
  },
);

longTest(
  'a switch shows the decision that differs, and its captions do not repeat its outcomes',
  async (t) => {
    for (const figure of await switches()) {
      const { name, marker, original } = figure;
      const { live, step } = flipped(figure, original);
      const [on, off] = [original.live, live].map((run) => play(run).trace.steps[step - 1].act);
      t.deepEqual(off, on, `${name}: the same thing happens to the node`);
      const [decision, ...later] = pointsIn(figure, live);
      t.equal(decision.step, step);
      t.match(decision.says, /with(out)? the rule/i, name);
      const end = endOf(figure);
      const last = later.at(-1) ?? decision;
      t.equal(last.step, end.step, `${name} stops at its result`);
      t.notEqual(last.says, marker.rule.outcome.says, name);
      t.notEqual(pointsIn(figure, original.live).at(-1).says, live.scenario.outcome.says, name);
      const back = flipped(figure, end);
      t.ok(back.live === original.live && back.step === step, `${name} goes back to the decision`);
    }
    t.end();
  },
);

longTest('a figure does not tell an outcome whose facts its run lacks', async (t) => {
  const [figure] = await switches();
  const { marker } = figure;
  const leader = { role: 'leader' };
  const outcome = { says: 'All three nodes lead.', nodes: { A: leader, B: leader, C: leader } };
  const wrong = { ...figure, marker: { ...marker, rule: { ...marker.rule, outcome } } };
  t.equal(promptAt(figure, endOf(figure), 'done').kind, 'without rule');
  t.equal(promptAt(wrong, endOf(figure), 'done').kind, 'hint');
  t.end();
});

test('a marker with an unknown field is refused', (t) => {
  t.throws(() => figureMarker('late-vote | tyr: Click A.'), /but got late-vote \| tyr/);
  t.throws(() => figureMarker('late-vote | try: Press Next. | ending: A leads.'), /expected a run/);
  t.end();
});
