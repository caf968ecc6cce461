// What the keys do: a pure function from where the reader is and a key to where the reader is next.

import type { StepperStop } from './loaded-run.ts';
import { findStopOfStep, findOpeningStop } from './loaded-run.ts';

/** Where the reader is. */
export interface StepperView {
  readonly scene: number;
  /** An index among the scene's moments; undefined where the run opens. */
  readonly moment: number | undefined;
  readonly panel: 'step' | 'why' | 'fields' | 'help' | 'end';
  /** How many lines of the panel are scrolled away. */
  readonly scroll: number;
  /** The digits of a step to go to, while they are typed. */
  readonly typed?: string;
  /** Why the last key did nothing. */
  readonly notice?: string;
}

/** What the keys can reach from a view. */
export interface NavigationBounds {
  /** Counts one more if another part of the book follows the last scene. */
  readonly runCount: number;
  /** Whether another part of the book comes before the first scene, as scene -1. */
  readonly hasPrevious?: boolean;
  /** Of the scene in view. */
  readonly moments: readonly StepperStop[];
  /** Whether a page after the last step says what the run showed. A run that the reader plays has none. */
  readonly hasEnd?: boolean;
  /** How far the screen in view scrolls. */
  readonly maxScroll: number;
  /** How far PageDown scrolls. */
  readonly pageLines?: number;
}

export interface KeyHelp {
  /** How the help names the keys, and what they do. */
  readonly help?: readonly [keys: string, does: string];
  /** How the last line of every screen names the key, and what it does. */
  readonly hint?: readonly [key: string, does: string];
}

interface Binding extends KeyHelp {
  readonly keys: readonly string[];
  readonly press: (view: StepperView, reach: NavigationBounds) => StepperView;
}

/** The first view of a scene, or that of one of its moments. */
export const createStepperView = (scene = 0, moment?: number): StepperView => ({
  scene,
  moment,
  panel: 'step',
  scroll: 0,
});

/** Where a view is among the moments of its scene. */
export const currentStopPosition = (
  { moment }: StepperView,
  moments: readonly StepperStop[],
): number => moment ?? findOpeningStop(moments);

export const forwardKeys: readonly string[] = ['right', 'n', ' ', 'return'];

export const navigationBindings: readonly Binding[] = [
  {
    keys: forwardKeys,
    help: ['→ n Enter', 'forward, as does space; a question comes before its answer'],
    hint: ['→', 'step'],
    press: (view, reach) => goTo(view, reach, currentStopPosition(view, reach.moments) + 1),
  },
  {
    keys: ['left', 'p'],
    help: ['← p', 'back'],
    hint: ['←', 'back'],
    press: (view, reach) =>
      goTo(view, reach, currentStopPosition(view, reach.moments) - (view.panel === 'end' ? 0 : 1)),
  },
  {
    keys: ['N'],
    help: ['N P', 'to the next turning point or question, and to the previous one'],
    hint: ['N', 'next ★'],
    press: (view, reach) => goToPoint(view, reach, 1),
  },
  { keys: ['P'], press: (view, reach) => goToPoint(view, reach, -1) },
  {
    keys: ['home'],
    help: ['Home End', 'to where the run opens, and to its last step'],
    press: (view, reach) => jumpTo(view, reach, findOpeningStop(reach.moments)),
  },
  { keys: ['end'], press: (view, reach) => jumpTo(view, reach, reach.moments.length - 1) },
  {
    keys: ['w'],
    help: [
      'w',
      'why? The code of the rules that handled this step, with the result of each condition',
    ],
    hint: ['w', 'why?'],
    press: (view, { moments }) =>
      moments[currentStopPosition(view, moments)]?.kind === 'question'
        ? { ...view, notice: '→ takes the step that answers the question, and then w explains it.' }
        : toggle(view, 'why'),
  },
  {
    keys: ['f'],
    help: ['f', 'every field of every node and message, and all that the step did'],
    hint: ['f', 'fields'],
    press: (view) => toggle(view, 'fields'),
  },
  {
    keys: ['g'],
    help: ['g', 'go to a step: g, its number, Enter'],
    hint: ['g', 'go to'],
    press: (view) => ({ ...view, typed: '' }),
  },
  {
    keys: ['s'],
    help: ['s S', 'to the next run, challenge, or chapter, and back within a chapter'],
    hint: ['s', 'next run'],
    press: (view, reach) => goToScene(view, reach, view.scene + 1),
  },
  { keys: ['S'], press: (view, reach) => goToScene(view, reach, view.scene - 1) },
  {
    keys: ['down', 'j'],
    help: ['↓ ↑ j k', 'scroll down and up when there is more than fits'],
    press: (view, reach) => scrollBy(view, reach, 1),
  },
  { keys: ['up', 'k'], press: (view, reach) => scrollBy(view, reach, -1) },
  {
    keys: ['pagedown'],
    help: ['PgDn PgUp', 'the same, a page at a time'],
    press: (view, reach) => scrollBy(view, reach, reach.pageLines ?? 1),
  },
  { keys: ['pageup'], press: (view, reach) => scrollBy(view, reach, -(reach.pageLines ?? 1)) },
  { keys: ['?', 'h'], help: ['?', 'this help, and back'], press: (view) => toggle(view, 'help') },
  {
    keys: ['escape'],
    help: ['Esc', 'back to the step'],
    press: (view) => ({ ...view, panel: 'step', scroll: 0 }),
  },
];

/** The view after a key. */
export function pressNavigationKey(
  view: StepperView,
  key: string,
  reach: NavigationBounds,
): StepperView {
  const { typed, scene, moment, panel, scroll } = view;
  const clear: StepperView = { scene, moment, panel, scroll };
  if (typed !== undefined) {
    if (/^[0-9]$/.test(key)) return { ...clear, typed: (typed + key).slice(0, 6) };
    if (key === 'backspace') return { ...clear, typed: typed.slice(0, -1) };
    if (key === 'return') return goToStep(clear, reach, typed);
    if (key === 'escape') return clear;
  }
  const binding = navigationBindings.find(({ keys }) => keys.includes(key));
  return binding ? binding.press(clear, reach) : { ...clear, notice: sayUnknown(key) };
}

const sayUnknown = (key: string): string =>
  `That key does nothing here.${/^[A-Z]$/.test(key) ? ' Is Caps Lock on?' : ''} Press ? for help.`;

function jumpTo(view: StepperView, reach: NavigationBounds, moment: number): StepperView {
  const next = goTo(view, reach, moment);
  const stays = moment === currentStopPosition(view, reach.moments) && next.panel === view.panel;
  return stays ? { ...next, notice: 'You are already at that step.' } : next;
}

function goTo(view: StepperView, reach: NavigationBounds, moment: number): StepperView {
  const { moments, runCount: scenes, hasEnd } = reach;
  if (moment < 0) return { ...view, notice: 'This is the start of the run.' };
  if (moment >= moments.length) {
    if (view.panel === 'end') return goToScene(view, reach, view.scene + 1);
    if (hasEnd) return { ...view, moment: moments.length - 1, panel: 'end', scroll: 0 };
    const next = view.scene + 1 < scenes ? 's skips to what comes next.' : 'q quits.';
    return { ...view, notice: `This is the end of the run. m makes a move, and ${next}` };
  }
  return moveViewToStop(view, moment);
}

/** The view of another moment of its scene. The panels that explain a step stay open. */
export function moveViewToStop(view: StepperView, moment: number): StepperView {
  const stays = view.panel === 'why' || view.panel === 'fields';
  return { ...view, moment, panel: stays ? view.panel : 'step', scroll: 0 };
}

function goToPoint(view: StepperView, reach: NavigationBounds, direction: 1 | -1): StepperView {
  const { moments } = reach;
  const here = view.panel === 'end' ? moments.length : currentStopPosition(view, moments);
  // A second start has the turning point of the step before it.
  const stops = moments.flatMap(({ kind, point }, index) =>
    kind === 'question' || (point && point !== moments[index + 1]?.point) ? [index] : [],
  );
  const next =
    direction === 1 ? stops.find((index) => index > here) : stops.findLast((index) => index < here);
  if (next !== undefined) return goTo(view, reach, next);
  if (direction === 1 && reach.hasEnd) return goTo(view, reach, moments.length);
  return { ...view, notice: `There is no ${direction === 1 ? 'later' : 'earlier'} turning point.` };
}

function goToStep(view: StepperView, reach: NavigationBounds, typed: string): StepperView {
  const moment = typed === '' ? -1 : findStopOfStep(reach.moments, Number(typed));
  const last = reach.moments.at(-1)?.step ?? 0;
  return moment < 0
    ? { ...view, notice: `The steps are numbered from 0 to ${last}.` }
    : goTo(view, reach, moment);
}

function goToScene(
  view: StepperView,
  { runCount: scenes, hasPrevious }: NavigationBounds,
  scene: number,
): StepperView {
  if (scene < 0 && !hasPrevious) return { ...view, notice: 'This is the first run.' };
  return scene < scenes ? createStepperView(scene) : { ...view, notice: 'This is the last run.' };
}

function scrollBy(view: StepperView, { maxScroll }: NavigationBounds, lines: number): StepperView {
  // The screen may have become larger since.
  const top = Math.min(view.scroll, maxScroll);
  const scroll = Math.max(0, Math.min(top + lines, maxScroll));
  if (scroll !== top) return { ...view, scroll };
  return { ...view, notice: `This is the ${lines > 0 ? 'bottom' : 'top'} of the page.` };
}

const toggle = (view: StepperView, panel: StepperView['panel']): StepperView => ({
  ...view,
  panel: view.panel === panel ? 'step' : panel,
  scroll: 0,
});
