// The navigation keys of the terminal's stepper, as a pure function from a view to the next view.
// The reader moves between stops: the start of a run, its steps, and the quiz questions before some
// steps. A turning point is a stop that the author has marked as important. A notice is a message
// in the bottom line. `createStepperView` takes the positions of a run and of a stop, from 0.

import test from 'tape';
import type { NavigationBounds, StepperView } from '../../../lib/stepper/keys.ts';
import {
  currentStopPosition,
  pressNavigationKey,
  createStepperView,
} from '../../../lib/stepper/keys.ts';
import { buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { sceneNamed } from './scenes.ts';

// The run has 7 steps, with questions before steps 2 and 7. It gets turning points at 0 and 4.
const { chapter, trace: recorded } = sceneNamed('01-roles', 'first-to-time-out');
const turningPoints = [0, 4].map((step) => ({ step, title: 'Here', says: '' }));
const trace = { ...recorded, header: { ...recorded.header, turningPoints } };
const { stops } = buildLoadedRun(chapter, trace);

const bounds: NavigationBounds = { runCount: 3, stops, maxScroll: 2 };
const lastPosition = stops.length - 1;

const atStart = createStepperView();
const atStop3 = createStepperView(0, 3);

const press = (view: StepperView, ...keys: string[]): StepperView =>
  keys.reduce((current, key) => pressNavigationKey(current, key, bounds), view);

/** Names the stop in view by its kind, and by how many steps have happened: "question 1". */
function describeStop(view: StepperView, stopsOfRun = stops): string {
  const { kind, step } = stopsOfRun[currentStopPosition(view, stopsOfRun)] ?? {};
  return `${kind} ${step}`;
}

test('→ passes each step once, with a question before the step that answers it', (t) => {
  let view = atStart;
  const passed = [];

  for (const stop of stops) {
    t.equal(stops[currentStopPosition(view, stops)], stop);
    passed.push(stop.kind === 'question' ? '?' : stop.step);
    view = press(view, 'right');
  }

  t.same(passed, [0, 1, '?', 2, 3, 4, 5, 6, '?', 7]);

  // The last → had nowhere to go, so the view is still at the last stop.
  t.match(
    view.notice ?? '',
    /The run ends here\. Press m to make a move, or s to skip to what comes next/,
  );
  t.equal(press(view, 'left').stopPosition, lastPosition - 1);
  t.end();
});

test('← at the start of a run says that this is the start', (t) => {
  t.match(press(atStart, 'left').notice ?? '', /This is the start of the run/);
  t.end();
});

test('Home and End jump to the first and to the last stop', (t) => {
  t.equal(press(atStop3, 'home').stopPosition, 0);
  t.equal(press(atStop3, 'end').stopPosition, lastPosition);
  t.end();
});

test('g jumps to the step that is typed; Backspace corrects it, and Escape cancels', (t) => {
  const corrected = press(atStart, 'g', '1', '2', 'backspace', 'return');
  const canceled = press(atStop3, 'g', '1', 'escape');

  t.equal(stops[corrected.stopPosition]?.step, 1);
  t.same(canceled, atStop3);
  t.end();
});

test('g with a step beyond the end stays put, and says which steps there are', (t) => {
  const view = press(atStop3, 'g', '9', 'return');

  t.equal(view.stopPosition, 3);
  // "The steps are numbered from 0 to 7."
  t.match(view.notice ?? '', new RegExp(`from 0 to ${trace.steps.length}\\.`));
  t.end();
});

test('a run opens after its prologue, but ← still reaches the steps of the prologue', (t) => {
  // A prologue only sets up a run. Here it is steps 1 and 2, and a second start stop follows it.
  const steps = trace.steps.map((step) => (step.step <= 2 ? { ...step, prologue: true } : step));
  const run = buildLoadedRun(chapter, { header: { ...trace.header, turningPoints: [] }, steps });
  const runBounds = { runCount: 1, stops: run.stops, maxScroll: 0 };
  const stopAfter = (view: StepperView, key: string) =>
    describeStop(pressNavigationKey(view, key, runBounds), run.stops);
  const opening = createStepperView();
  const inPrologue = createStepperView(0, 1);

  t.equal(describeStop(opening, run.stops), 'start 2');
  t.equal(stopAfter(opening, 'left'), 'step 2');
  t.equal(stopAfter(opening, 'right'), 'step 3');
  t.equal(stopAfter(inPrologue, 'home'), 'start 2');
  t.end();
});

test('N and P jump to the next and to the previous turning point or question', (t) => {
  const expectedStopByKeys = {
    N: 'question 1',
    NN: 'step 4',
    NNN: 'question 6',
    NNNP: 'step 4',
    NP: 'start 0',
  };

  const reached = Object.keys(expectedStopByKeys).map((keys) =>
    describeStop(press(atStart, ...keys)),
  );

  t.same(reached, Object.values(expectedStopByKeys));
  t.match(press(atStart, 'P').notice ?? '', /no earlier turning point/);
  t.end();
});

test('s opens the next run at its start, and S the previous one', (t) => {
  const inFirstRun = createStepperView(0, 4);
  const inSecondRun = createStepperView(1, 4);
  const inLastRun = createStepperView(2);

  t.same(press(inFirstRun, 's'), createStepperView(1));
  t.same(press(inSecondRun, 'S'), createStepperView(0));
  t.match(press(inLastRun, 's').notice ?? '', /This is the last run/);
  t.end();
});

test('the panel of w stays open until the next w, but the help closes at the next step', (t) => {
  t.equal(press(atStart, 'w', 'right').panel, 'why');
  t.equal(press(atStart, 'w', 'w').panel, 'step');
  t.equal(press(atStart, '?', 'right').panel, 'step');
  t.end();
});

test('scrolling stops at both ends, and the next step starts at the top', (t) => {
  const atBottom = press(atStart, 'down', 'down', 'down');

  t.equal(atBottom.scroll, bounds.maxScroll);
  t.equal(press(atBottom, 'up', 'up', 'up').scroll, 0);
  t.equal(press(atBottom, 'right').scroll, 0);

  // If the terminal has grown by a line in the meantime, ↑ counts from the new bottom.
  const inTallerTerminal = pressNavigationKey(atBottom, 'up', { ...bounds, maxScroll: 1 });
  t.equal(inTallerTerminal.scroll, 0);
  t.end();
});
