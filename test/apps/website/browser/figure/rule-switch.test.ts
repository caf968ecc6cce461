// A figure (an interactive run in a lesson) may have a switch that replays its run without a rule.
// The "decision" is the first step that then goes differently, and the switch's "outcome" describes
// how that run ends, in a sentence (`says`) and in facts. A figure's "marker" is the comment in the
// lesson that asks for it; `marker.rule` is its switch. A "turning point" is a step with a caption.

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

const listFiguresWithSwitch = async () => (await allFigures()).filter(({ marker }) => marker.rule);

/** Flips the switch, keeps pressing Next, and returns the run and the step that this leads to. */
function playToEndWithoutRule(figure) {
  let position = flipRuleSwitch(figure, figure.original);
  for (let press = 0; press < maxPresses; press++) position = positionAfterNext(figure, position);
  return position;
}

longTest("each switch's outcome comes true without the rule, and not with it", async (t) => {
  for (const figure of await listFiguresWithSwitch()) {
    const { name, marker, original } = figure;
    const { without, outcome } = marker.rule;
    const hasRule = without.every((part) => hasPart(original.live.chapter.node, part));
    t.ok(hasRule, `${name} has the rule`);

    const end = playToEndWithoutRule(figure);
    const runWithoutRule = playLiveRun(end.live);
    const runWithRule = playLiveRun(original.live);

    const finalStates = runWithoutRule.moments[end.step].world.states;
    for (const [node, expectedFields] of Object.entries(outcome.nodes)) {
      t.deepEqual(differences(expectedFields, finalStates[node]), [], `${name}: ${node}`);
    }

    // A violation is a conflict between an earlier and a `later` step.
    const lastViolation = [...runWithoutRule.violations.values()].findLast(
      ({ later }) => later.step <= end.step,
    );
    t.equal(lastViolation?.property, outcome.violates, `${name} violates what it says`);
    t.equal(choosePrompt(figure, end, 'done').says, `Without the rule: ${outcome.says}`);

    const happensWithRule = outcome.violates
      ? runWithRule.violations.has(outcome.violates)
      : hasOutcomeFields(outcome, runWithRule.moments.at(-1));
    t.notOk(happensWithRule, `${name} needs the switch`);
  }
});

longTest('each switch leads to the decision, and Next leads on to the result', async (t) => {
  for (const figure of await listFiguresWithSwitch()) {
    const { name, marker, original } = figure;

    const flipped = flipRuleSwitch(figure, original);
    const end = playToEndWithoutRule(figure);
    const flippedBack = flipRuleSwitch(figure, end);

    // At the decision, the node gets the same event in both runs. Steps are counted from 1.
    const actAtDecision = (live) => playLiveRun(live).trace.steps[flipped.step - 1].act;
    t.deepEqual(
      actAtDecision(flipped.live),
      actAtDecision(original.live),
      `${name}: the same thing happens to the node`,
    );

    const pointsWithoutRule = listFigureTurningPoints(figure, flipped.live);
    const [decision] = pointsWithoutRule;
    const result = pointsWithoutRule.at(-1);
    t.equal(decision.step, flipped.step, `${name} starts at the decision`);
    // "With the rule, B has these entries already, and keeps its log. Without it, B deletes y=1."
    // "Without the rule, A doesn’t send AppendEntries to B and C."
    t.match(decision.says, /with(out)? the rule/i, name);
    t.equal(result.step, end.step, `${name} stops at its result`);

    // The figure's prompt tells the outcome, so the last caption of either run must not repeat it.
    const resultWithRule = listFigureTurningPoints(figure, original.live).at(-1);
    t.notEqual(result.says, marker.rule.outcome.says, name);
    t.notEqual(resultWithRule.says, flipped.live.scenario.outcome.says, name);

    t.ok(
      flippedBack.live === original.live && flippedBack.step === flipped.step,
      `${name} goes back to the decision`,
    );
  }
});

longTest("a figure shows a hint instead of its switch's outcome if that is untrue", async (t) => {
  const [figure] = await listFiguresWithSwitch();
  const { marker } = figure;
  const leader = { role: 'leader' };
  const outcome = { says: 'All three nodes lead.', nodes: { A: leader, B: leader, C: leader } };
  const withFalseOutcome = { ...figure, marker: { ...marker, rule: { ...marker.rule, outcome } } };

  const end = playToEndWithoutRule(figure);

  t.equal(choosePrompt(figure, end, 'done').kind, 'without rule');
  t.equal(choosePrompt(withFalseOutcome, end, 'done').kind, 'hint');
});

test('a marker with any field other than "try" is refused', (t) => {
  const withTypo = 'late-vote | tyr: Click A.';
  const withExtraField = 'late-vote | try: Press Next. | ending: A leads.';

  t.throws(() => parseFigureMarker(withTypo), /but got “late-vote \| tyr/);
  t.throws(() => parseFigureMarker(withExtraField), /expected the name of a run/);
  t.end();
});
