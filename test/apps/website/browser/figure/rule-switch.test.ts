// What the switches of the lessons promise: each shows the decision that differs, and then the outcome that it tells of.

import test from 'tape';
import { parseFigureMarker } from '../../../../../apps/website/browser/figure/marker.ts';
import {
  positionAfterNext,
  listFigureTurningPoints,
} from '../../../../../apps/website/browser/figure/position.ts';
import { choosePrompt } from '../../../../../apps/website/browser/figure/prompt.ts';
import { flipRuleSwitch } from '../../../../../apps/website/browser/figure/rule-switch.ts';
import { playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { hasOutcomeFields } from '../../../../../lib/chapter/invitation.ts';
import { differences } from '../../../../../lib/node/canonical.ts';
import { hasPart } from '../../../../../lib/rules/node.ts';
import { allFigures, maxPresses } from './figures.ts';
import { longTest } from '../../../../tiers.ts';

const switches = async () => (await allFigures()).filter(({ marker }) => marker.rule);

/** Where a reader gets to who flips the switch, and keeps pressing Next. */
function endOf(figure) {
  let position = flipRuleSwitch(figure, figure.original);
  for (let press = 0; press < maxPresses; press++) position = positionAfterNext(figure, position);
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
      const { moments, violations } = playLiveRun(end.live);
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
      t.equal(choosePrompt(figure, end, 'done').says, `Without the rule: ${outcome.says}`);
      const on = playLiveRun(original.live);
      t.notOk(
        outcome.violates
          ? on.violations.has(outcome.violates)
          : hasOutcomeFields(outcome, on.moments.at(-1)),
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
      const { live, step } = flipRuleSwitch(figure, original);
      const [on, off] = [original.live, live].map(
        (run) => playLiveRun(run).trace.steps[step - 1].act,
      );
      t.deepEqual(off, on, `${name}: the same thing happens to the node`);
      const [decision, ...later] = listFigureTurningPoints(figure, live);
      t.equal(decision.step, step);
      t.match(decision.says, /with(out)? the rule/i, name);
      const end = endOf(figure);
      const last = later.at(-1) ?? decision;
      t.equal(last.step, end.step, `${name} stops at its result`);
      t.notEqual(last.says, marker.rule.outcome.says, name);
      t.notEqual(
        listFigureTurningPoints(figure, original.live).at(-1).says,
        live.scenario.outcome.says,
        name,
      );
      const back = flipRuleSwitch(figure, end);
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
  t.equal(choosePrompt(figure, endOf(figure), 'done').kind, 'without rule');
  t.equal(choosePrompt(wrong, endOf(figure), 'done').kind, 'hint');
  t.end();
});

test('a marker with an unknown field is refused', (t) => {
  t.throws(() => parseFigureMarker('late-vote | tyr: Click A.'), /but got “late-vote \| tyr/);
  t.throws(
    () => parseFigureMarker('late-vote | try: Press Next. | ending: A leads.'),
    /expected the name of a run/,
  );
  t.end();
});
