// Beside a figure's picture and caption, the rules panel explains one step. These tests check, for
// every run that the website shows, that the panel has the run's own rules, and that a reader can
// tell which steps the panel and the caption are about. A turning point is a step with a title.

import test from 'tape';
import { mythTraceFile } from '../../../../../apps/generate/walkthroughs/myth-pages.ts';
import {
  describeRuleDifferences,
  findExplainedStep,
  listRunRules,
} from '../../../../../apps/website/browser/panels/run-rules.ts';
import { createLiveRun, playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { parseMythRun } from '../../../../../apps/website/browser/run/myth.ts';
import { chapters } from '../../../../../chapters/chapters.ts';
import { variantMyths } from '../../../../../chapters/myths/myths.ts';
import { getScenarioByName } from '../../../../../lib/chapter/scenario.ts';
import { findCaptionSteps } from '../../../../../lib/presentation/narrator/caption-steps.ts';
import { findSubjectMessages } from '../../../../../lib/presentation/moment/subjects.ts';
import { partsOf } from '../../../../../lib/rules/node.ts';
import { buildLoadedRun } from '../../../../../lib/stepper/loaded-run.ts';
import { drawStepPage } from '../../../../../lib/stepper/step-page.ts';
import { stripStyles } from '../../../../../lib/terminal/text.ts';
import { countPrologueSteps } from '../../../../../lib/trace/trace.ts';
import { chapterNamed } from '../../../../support.ts';
import { longTest } from '../../../../tiers.ts';
import { readPackageFile } from '../../../../../lib/files/root.ts';

function liveRunNamed(chapterName: string, scenarioName: string) {
  const chapter = chapterNamed(chapterName);
  return createLiveRun(chapter, getScenarioByName(chapter, scenarioName));
}

const scenarioRuns = chapters.flatMap((chapter) =>
  chapter.scenarios.map((scenario) => createLiveRun(chapter, scenario)),
);

const listMythRuns = () =>
  variantMyths.map((myth) => {
    const { chapter, scenario } = parseMythRun(readPackageFile(mythTraceFile(myth)), myth);
    return createLiveRun(chapter, scenario);
  });

test('a run without CheckQuorum does not list that rule, and says that it lacks it', (t) => {
  const live = liveRunNamed('07-prevote', 'stalled');

  const names = listRunRules(live).map(({ name }) => name);

  t.deepEqual([names.includes('step-down'), names.includes('grant-vote')], [false, true]);
  t.equal(describeRuleDifferences(live), 'Unlike the chapter, this run lacks step-down.');
  t.end();
});

test('every run on a variant of the rules says that they differ', (t) => {
  const onVariants = scenarioRuns.filter(({ scenario }) => scenario.variant);

  const silent = onVariants.filter((live) => describeRuleDifferences(live) === '');

  t.ok(onVariants.length > 0);
  t.deepEqual(
    silent.map(({ scenario }) => scenario.name),
    [],
  );
  t.end();
});

test('a rule that is switched off stays listed, and a reverted one has its earlier form', (t) => {
  const [plain] = scenarioRuns.filter(({ chapter }) => chapter.name === '04-replication');
  const { rules } = plain.chapter.node;
  const changed = rules.find(({ earlier }) => earlier);

  const switchedOff = listRunRules({ ...plain, without: [{ rule: changed.name }] });
  const reverted = listRunRules({ ...plain, without: [{ rule: changed.name, asBefore: true }] });

  t.ok(switchedOff.includes(changed));
  t.deepEqual([reverted.includes(changed), reverted.includes(changed.earlier)], [false, true]);
  t.equal(describeRuleDifferences(plain), '');
  t.end();
});

longTest('in every run, the panel lists exactly the rules and conditions that ran', (t) => {
  const wrong = [...scenarioRuns, ...listMythRuns()].filter((live) => {
    const { node } = playLiveRun(live);
    const listed = partsOf({ ...node, rules: listRunRules(live) });
    return JSON.stringify(listed) !== JSON.stringify(partsOf(node));
  });

  t.deepEqual(
    wrong.map(({ scenario }) => scenario.name),
    [],
  );
  t.end();
});

longTest('at every turning point, the panel names its event, and a summary says so', (t) => {
  const faults = [];
  let summaryCount = 0;
  for (const live of [...scenarioRuns, ...listMythRuns()]) {
    const played = playLiveRun(live);
    const { trace, points, moments } = played;
    for (const [position, point] of points.entries()) {
      const { step } = point;
      const place = `${live.scenario.name}, step ${step}`;
      if (step === 0 || step === countPrologueSteps(trace)) continue;

      // A message is named with its type and both of its nodes.
      const { node, event } = trace.steps[step - 1];
      const words = [node, ...(event?.from ? [event.type, event.from] : [])].filter(Boolean);
      const { heading } = findExplainedStep(played, step);
      const isNamed = words.every((word) => RegExp(`\\b${word}\\b`).test(heading));
      if (!isNamed || !heading.startsWith(`Step ${step}: `)) faults.push(`${place}: ${heading}`);

      // The title, and the arrivals in the picture, may be from any step since the previous point.
      const { arrivals } = findSubjectMessages(point, moments, position === 0);
      const previousStep = points[position - 1]?.step ?? countPrologueSteps(trace);
      const shownSteps = [step - (point.stepsAgo ?? 0), ...arrivals.map((each) => each.step)];
      const earliest = Math.min(step, ...shownSteps.filter((each) => each > previousStep));
      const { first } = findCaptionSteps(trace, points, step) ?? { first: step };
      if (first > earliest) faults.push(`${place}: nothing says that it shows step ${earliest}`);
      if (earliest < step) summaryCount++;
    }
  }

  t.deepEqual(faults, []);
  t.ok(summaryCount > 0, `${summaryCount} turning points show an earlier step`);
  t.end();
});

longTest('the stepper says which steps a turning point sums up, in every scenario', (t) => {
  const faults = [];
  for (const live of scenarioRuns) {
    const { trace, points } = playLiveRun(live);
    const run = buildLoadedRun(live.chapter, trace);
    for (const stop of run.stops.filter(({ point }) => point)) {
      const steps = findCaptionSteps(trace, points, stop.step);
      if (!steps) continue;

      const page = stripStyles(drawStepPage(run, stop, [], 200, 20).join('\n'));
      const heading = `${stop.point.title} (steps ${steps.first} to ${stop.step})`;
      if (!page.includes(heading)) faults.push(`${live.scenario.name}, step ${stop.step}`);
    }
  }

  t.deepEqual(faults, []);
  t.end();
});
