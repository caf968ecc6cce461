// The keys of the stepper, as a pure function.

import test from 'tape';
import type { Reach, View } from '../../../lib/stepper/keys.ts';
import { placeOf, press, viewOf } from '../../../lib/stepper/keys.ts';
import { sceneOf } from '../../../lib/stepper/scene.ts';
import { sceneNamed } from './scenes.ts';

const { chapter, trace: recorded } = sceneNamed('01-roles', 'first-to-time-out');
const pointsAt = (...steps: number[]) => steps.map((step) => ({ step, title: 'Here', says: '' }));
const trace = { ...recorded, header: { ...recorded.header, turningPoints: pointsAt(0, 4) } };
const { moments } = sceneOf(chapter, trace);
const reach: Reach = { scenes: 3, moments, maxScroll: 2 };
const last = moments.length - 1;

const pressAll = (view: View, ...keys: string[]): View =>
  keys.reduce((now, key) => press(now, key, reach), view);

test('forward passes each step once, with a question before the step that answers it', (t) => {
  let view = viewOf();
  const passed = [];
  for (const moment of moments) {
    t.equal(moments[placeOf(view, moments)], moment);
    passed.push(moment.kind === 'question' ? '?' : moment.step);
    view = press(view, 'right', reach);
  }
  t.same(passed, [0, 1, '?', 2, 3, 4, 5, 6, '?', 7]);
  t.match(view.notice ?? '', /end of the run\. m makes a move, and s skips to what comes next/);
  t.equal(pressAll(view, 'left').moment, last - 1);
  t.match(pressAll(viewOf(), 'left').notice ?? '', /start of the run/);
  t.end();
});

test('Home, End, and g with a number jump to a step', (t) => {
  t.equal(pressAll(viewOf(0, 3), 'home').moment, 0);
  t.equal(pressAll(viewOf(0, 3), 'end').moment, last);
  t.equal(moments[pressAll(viewOf(), 'g', '1', '2', 'backspace', 'return').moment ?? -1]?.step, 1);
  t.same(pressAll(viewOf(0, 3), 'g', '1', 'escape'), viewOf(0, 3));
  const wrong = pressAll(viewOf(0, 3), 'g', '9', 'return');
  t.equal(wrong.moment, 3);
  t.match(wrong.notice ?? '', new RegExp(`from 0 to ${trace.steps.length}\\.`));
  t.end();
});

test('a run opens where it gets interesting, and the steps before are still there', (t) => {
  const steps = trace.steps.map((step) =>
    step.step <= 2 ? { ...step, prologue: true as const } : step,
  );
  const { moments } = sceneOf(chapter, { header: { ...trace.header, turningPoints: [] }, steps });
  const from = (view: View, key = '') => {
    const after = press(view, key, { scenes: 1, moments, maxScroll: 0 });
    const { kind, step } = moments[placeOf(after, moments)] ?? {};
    return `${kind} ${step}`;
  };
  t.equal(from(viewOf()), 'start 2');
  t.equal(from(viewOf(), 'left'), 'step 2');
  t.equal(from(viewOf(), 'right'), 'step 3');
  t.equal(from(viewOf(0, 1), 'home'), 'start 2');
  t.end();
});

test('N and P jump to the next and to the previous turning point or question', (t) => {
  const stopAfter = (keys: string) => {
    const { kind, step } = moments[placeOf(pressAll(viewOf(), ...keys), moments)] ?? {};
    return `${kind} ${step}`;
  };
  t.same(['N', 'NN', 'NNN', 'NNNP', 'NP'].map(stopAfter), [
    'question 1',
    'step 4',
    'question 6',
    'step 4',
    'start 0',
  ]);
  t.match(pressAll(viewOf(), 'P').notice ?? '', /no earlier turning point/);
  t.end();
});

test('s and S open another run at its start', (t) => {
  t.same(pressAll(viewOf(0, 4), 's'), viewOf(1));
  t.same(pressAll(viewOf(1, 4), 'S'), viewOf(0));
  t.match(pressAll(viewOf(2), 's').notice ?? '', /last run/);
  t.end();
});

test('w stays open from step to step, and help closes', (t) => {
  t.equal(pressAll(viewOf(), 'w', 'right').panel, 'why');
  t.equal(pressAll(viewOf(), 'w', 'w').panel, 'step');
  t.equal(pressAll(viewOf(), '?', 'right').panel, 'step');
  t.end();
});

test('scrolling stops at both ends, and the next step starts at the top', (t) => {
  const down = pressAll(viewOf(), 'down', 'down', 'down');
  t.equal(down.scroll, 2);
  t.equal(pressAll(down, 'up', 'up', 'up').scroll, 0);
  t.equal(press(down, 'up', { ...reach, maxScroll: 1 }).scroll, 0, 'after the screen has grown');
  t.equal(pressAll(down, 'right').scroll, 0);
  t.end();
});
