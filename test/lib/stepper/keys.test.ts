// The keys of the stepper, as a pure function.

import test from 'tape';
import type { NavigationBounds, StepperView } from '../../../lib/stepper/keys.ts';
import {
  currentStopPosition,
  pressNavigationKey,
  createStepperView,
} from '../../../lib/stepper/keys.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { sceneNamed } from './scenes.ts';

const { chapter, trace: recorded } = sceneNamed('01-roles', 'first-to-time-out');
const pointsAt = (...steps: number[]) => steps.map((step) => ({ step, title: 'Here', says: '' }));
const trace = { ...recorded, header: { ...recorded.header, turningPoints: pointsAt(0, 4) } };
const { stops } = buildLoadedRun(chapter, trace);
const reach: NavigationBounds = { runCount: 3, stops, maxScroll: 2 };
const last = stops.length - 1;

const pressAll = (view: StepperView, ...keys: string[]): StepperView =>
  keys.reduce((now, key) => pressNavigationKey(now, key, reach), view);

test('forward passes each step once, with a question before the step that answers it', (t) => {
  let view = createStepperView();
  const passed = [];
  for (const stop of stops) {
    t.equal(stops[currentStopPosition(view, stops)], stop);
    passed.push(stop.kind === 'question' ? '?' : stop.step);
    view = pressNavigationKey(view, 'right', reach);
  }
  t.same(passed, [0, 1, '?', 2, 3, 4, 5, 6, '?', 7]);
  t.match(
    view.notice ?? '',
    /The run ends here\. Press m to make a move, or s to skip to what comes next/,
  );
  t.equal(pressAll(view, 'left').stopPosition, last - 1);
  t.match(pressAll(createStepperView(), 'left').notice ?? '', /start of the run/);
  t.end();
});

test('Home, End, and g with a number jump to a step', (t) => {
  t.equal(pressAll(createStepperView(0, 3), 'home').stopPosition, 0);
  t.equal(pressAll(createStepperView(0, 3), 'end').stopPosition, last);
  t.equal(
    stops[pressAll(createStepperView(), 'g', '1', '2', 'backspace', 'return').stopPosition ?? -1]
      ?.step,
    1,
  );
  t.same(pressAll(createStepperView(0, 3), 'g', '1', 'escape'), createStepperView(0, 3));
  const wrong = pressAll(createStepperView(0, 3), 'g', '9', 'return');
  t.equal(wrong.stopPosition, 3);
  t.match(wrong.notice ?? '', new RegExp(`from 0 to ${trace.steps.length}\\.`));
  t.end();
});

test('a run opens where it gets interesting, and the steps before are still there', (t) => {
  const steps = trace.steps.map((step) =>
    step.step <= 2 ? { ...step, prologue: true as const } : step,
  );
  const { stops } = buildLoadedRun(chapter, {
    header: { ...trace.header, turningPoints: [] },
    steps,
  });
  const from = (view: StepperView, key = '') => {
    const after = pressNavigationKey(view, key, { runCount: 1, stops, maxScroll: 0 });
    const { kind, step } = stops[currentStopPosition(after, stops)] ?? {};
    return `${kind} ${step}`;
  };
  t.equal(from(createStepperView()), 'start 2');
  t.equal(from(createStepperView(), 'left'), 'step 2');
  t.equal(from(createStepperView(), 'right'), 'step 3');
  t.equal(from(createStepperView(0, 1), 'home'), 'start 2');
  t.end();
});

test('N and P jump to the next and to the previous turning point or question', (t) => {
  const stopAfter = (keys: string) => {
    const { kind, step } =
      stops[currentStopPosition(pressAll(createStepperView(), ...keys), stops)] ?? {};
    return `${kind} ${step}`;
  };
  t.same(['N', 'NN', 'NNN', 'NNNP', 'NP'].map(stopAfter), [
    'question 1',
    'step 4',
    'question 6',
    'step 4',
    'start 0',
  ]);
  t.match(pressAll(createStepperView(), 'P').notice ?? '', /no earlier turning point/);
  t.end();
});

test('s and S open another run at its start', (t) => {
  t.same(pressAll(createStepperView(0, 4), 's'), createStepperView(1));
  t.same(pressAll(createStepperView(1, 4), 'S'), createStepperView(0));
  t.match(pressAll(createStepperView(2), 's').notice ?? '', /last run/);
  t.end();
});

test('w stays open from step to step, and help closes', (t) => {
  t.equal(pressAll(createStepperView(), 'w', 'right').panel, 'why');
  t.equal(pressAll(createStepperView(), 'w', 'w').panel, 'step');
  t.equal(pressAll(createStepperView(), '?', 'right').panel, 'step');
  t.end();
});

test('scrolling stops at both ends, and the next step starts at the top', (t) => {
  const down = pressAll(createStepperView(), 'down', 'down', 'down');
  t.equal(down.scroll, 2);
  t.equal(pressAll(down, 'up', 'up', 'up').scroll, 0);
  t.equal(
    pressNavigationKey(down, 'up', { ...reach, maxScroll: 1 }).scroll,
    0,
    'after the screen has grown',
  );
  t.equal(pressAll(down, 'right').scroll, 0);
  t.end();
});
