// What the switches of the lessons promise: each shows the decision that differs, and then another ending.

import test from 'tape';
import { figureMarker } from '../../../../../apps/website/browser/figure/marker.ts';
import { afterNext, pointsIn } from '../../../../../apps/website/browser/figure/position.ts';
import { promptAt } from '../../../../../apps/website/browser/figure/prompt.ts';
import { flipped } from '../../../../../apps/website/browser/figure/rule-switch.ts';
import { play } from '../../../../../apps/website/browser/run/live-run.ts';
import { endingOf } from '../../../../../apps/website/browser/run/moves.ts';
import { hasPart } from '../../../../../lib/rules/node.ts';
import { allFigures, mostPresses } from './figures.ts';
import { longTest } from '../../../../tiers.ts';

const switches = async () => (await allFigures()).filter(({ marker }) => marker.rule);

/** Who leads, what the logs hold, what the clients were told, and what is broken. */
function seenAtEnd(run) {
  const { moments, violations } = play(run);
  const { world, exchanges } = moments[endingOf(run).step];
  const nodes = Object.values(world.states).map(({ role, currentTerm, log }) => [
    role,
    currentTerm,
    log,
  ]);
  const answers = exchanges.map(({ command, status, result }) => [command, status, result]);
  return [nodes, answers, [...violations.keys()]];
}

longTest('a run ends differently when the switch of its figure is off', async (t) => {
  for (const { marker, original } of await switches()) {
    const { run, rule } = marker;
    const { live } = original;
    const { without, moves } = rule;
    t.ok(
      without.every((part) => hasPart(live.chapter.node, part)),
      `${run} has the rule`,
    );
    t.notDeepEqual(seenAtEnd({ ...live, without, moves }), seenAtEnd(live), run);
  }
  t.end();
});

longTest(
  'a switch shows the decision that differs, and Next leads from there to its result',
  async (t) => {
    for (const figure of await switches()) {
      const { name, original } = figure;
      let position = flipped(figure, original);
      const { live, step } = position;
      const [on, off] = [original.live, live].map((run) => play(run).trace.steps[step - 1].act);
      t.deepEqual(off, on, `${name}: the same thing happens to the node`);
      t.match(
        pointsIn(figure, live).find((each) => each.step === step).says,
        /with(out)? the rule/i,
        name,
      );
      for (let press = 0; press < mostPresses; press++) position = afterNext(figure, position);
      t.equal(position.step, endingOf(live).step, `${name} stops at its result`);
      t.equal(promptAt(figure, position, 'done').kind, 'without rule');
      const back = flipped(figure, position);
      t.ok(back.live === original.live && back.step === step, `${name} goes back to the decision`);
    }
    t.end();
  },
);

test('a marker with an unknown field, or with half a switch, is refused', (t) => {
  t.throws(() => figureMarker('late-vote | tyr: Click A.'), /but got tyr/);
  t.throws(() => figureMarker('late-vote | without: count-vote'), /a switch needs/);
  t.end();
});
