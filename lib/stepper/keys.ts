// Handles the keys that navigate in the terminal's stepper, as a pure function from a view and a
// key to the next view. The keys that make moves are in session.ts. The reader moves between stops:
// the start of a run, its steps, and the quiz questions before some steps. A turning point (★) is a
// stop with a text about why it matters.

import type { StepperStop } from './loaded-run.ts';
import { findStopOfStep, findOpeningStop } from './loaded-run.ts';

/** Where the reader is. */
export interface StepperView {
  /** The position of the run among the stepper's runs. */
  readonly runPosition: number;
  /** The position among the run's stops. Undefined means the stop at which the run opens. */
  readonly stopPosition: number | undefined;
  /** What fills the screen. `end` is the summary that follows the last step. */
  readonly panel: 'step' | 'why' | 'fields' | 'help' | 'end';
  /** How many lines of the panel have scrolled off the top. */
  readonly scroll: number;
  /** The digits entered so far, while the "Go to step" prompt is open. */
  readonly stepDigits?: string;
  /** A message for the bottom line, such as why the last key did nothing. */
  readonly notice?: string;
}

/** How far the keys can go from a view. */
export interface NavigationBounds {
  /** The number of runs, plus one if another part of the book follows the last run. */
  readonly runCount: number;
  /** Whether another part of the book comes before the first run. Its position is -1. */
  readonly hasPrevious?: boolean;
  /** The stops of the run in view. */
  readonly stops: readonly StepperStop[];
  /** Whether a summary follows the last step. A run that the reader plays has none. */
  readonly hasEnd?: boolean;
  /** How far the screen in view scrolls. */
  readonly maxScroll: number;
  /** How far PageDown scrolls. */
  readonly pageLines?: number;
}

export interface KeyHelp {
  /** The entry on the help page. */
  readonly help?: readonly [keys: string, does: string];
  /** The short entry in the bottom line of the screen. */
  readonly hint?: readonly [key: string, does: string];
}

interface Binding extends KeyHelp {
  readonly keys: readonly string[];
  readonly press: (view: StepperView, bounds: NavigationBounds) => StepperView;
}

/** Creates the view of a stop. Without one, it shows the stop at which the run opens. */
export const createStepperView = (runPosition = 0, stopPosition?: number): StepperView => ({
  runPosition,
  stopPosition,
  panel: 'step',
  scroll: 0,
});

export const currentStopPosition = (view: StepperView, stops: readonly StepperStop[]): number =>
  view.stopPosition ?? findOpeningStop(stops);

export const forwardKeys: readonly string[] = ['right', 'n', ' ', 'return'];

export const navigationBindings: readonly Binding[] = [
  {
    keys: forwardKeys,
    help: ['→ n Enter', 'step forward, pausing at each question; Space works, too'],
    hint: ['→', 'step'],
    press: (view, bounds) => goToStop(view, bounds, currentStopPosition(view, bounds.stops) + 1),
  },
  {
    keys: ['left', 'p'],
    help: ['← p', 'step back'],
    hint: ['←', 'back'],
    press: (view, bounds) => {
      // The summary has the position of the last stop, so going back from it only closes it.
      const distance = view.panel === 'end' ? 0 : 1;
      return goToStop(view, bounds, currentStopPosition(view, bounds.stops) - distance);
    },
  },
  {
    keys: ['N'],
    help: ['N P', 'go to the next (N) or previous (P) turning point or question'],
    hint: ['N', 'next ★'],
    press: (view, bounds) => goToPoint(view, bounds, 1),
  },
  { keys: ['P'], press: (view, bounds) => goToPoint(view, bounds, -1) },
  {
    keys: ['home'],
    help: ['Home End', 'go to the step first shown (Home), or to the last step (End)'],
    press: (view, bounds) => jumpToStop(view, bounds, findOpeningStop(bounds.stops)),
  },
  { keys: ['end'], press: (view, bounds) => jumpToStop(view, bounds, bounds.stops.length - 1) },
  {
    keys: ['w'],
    help: [
      'w',
      'why? Show the code of the rules that handled this step, with the result of each condition',
    ],
    hint: ['w', 'why?'],
    press: (view, { stops }) =>
      stops[currentStopPosition(view, stops)]?.kind === 'question'
        ? { ...view, notice: 'Press → to see the answer first, and then w to see why.' }
        : togglePanel(view, 'why'),
  },
  {
    keys: ['f'],
    help: ['f', 'show all node and message fields, and everything the step did'],
    hint: ['f', 'fields'],
    press: (view) => togglePanel(view, 'fields'),
  },
  {
    keys: ['g'],
    help: ['g', 'go to a step: press g, type the step number, and press Enter'],
    hint: ['g', 'go to'],
    press: (view) => ({ ...view, stepDigits: '' }),
  },
  {
    keys: ['s'],
    help: ['s S', 'next run, challenge, or chapter (s); previous one in this chapter (S)'],
    hint: ['s', 'next run'],
    press: (view, bounds) => goToRun(view, bounds, view.runPosition + 1),
  },
  { keys: ['S'], press: (view, bounds) => goToRun(view, bounds, view.runPosition - 1) },
  {
    keys: ['down', 'j'],
    help: ['↓ ↑ j k', "scroll down or up when the text doesn't fit on the screen"],
    press: (view, bounds) => scrollBy(view, bounds, 1),
  },
  { keys: ['up', 'k'], press: (view, bounds) => scrollBy(view, bounds, -1) },
  {
    keys: ['pagedown'],
    help: ['PgDn PgUp', 'scroll a page at a time'],
    press: (view, bounds) => scrollBy(view, bounds, bounds.pageLines ?? 1),
  },
  { keys: ['pageup'], press: (view, bounds) => scrollBy(view, bounds, -(bounds.pageLines ?? 1)) },
  {
    keys: ['?', 'h'],
    help: ['?', 'show or hide this help'],
    press: (view) => togglePanel(view, 'help'),
  },
  {
    keys: ['escape'],
    help: ['Esc', 'return to the step'],
    press: (view) => ({ ...view, panel: 'step', scroll: 0 }),
  },
];

const maxStepDigits = 6;

/** Returns the view after a key press. */
export function pressNavigationKey(
  view: StepperView,
  key: string,
  bounds: NavigationBounds,
): StepperView {
  // Every key clears the notice, and closes the prompt unless it edits the number.
  const { stepDigits: digits, runPosition, stopPosition, panel, scroll } = view;
  const cleared: StepperView = { runPosition, stopPosition, panel, scroll };

  if (digits !== undefined) {
    if (/^[0-9]$/.test(key)) {
      return { ...cleared, stepDigits: (digits + key).slice(0, maxStepDigits) };
    }
    if (key === 'backspace') return { ...cleared, stepDigits: digits.slice(0, -1) };
    if (key === 'return') return goToStep(cleared, bounds, digits);
    if (key === 'escape') return cleared;
  }

  const binding = navigationBindings.find(({ keys }) => keys.includes(key));
  return binding ? binding.press(cleared, bounds) : { ...cleared, notice: describeUnknownKey(key) };
}

function describeUnknownKey(key: string): string {
  const capsLockHint = /^[A-Z]$/.test(key) ? ' Is Caps Lock on?' : '';
  return `That key does nothing here.${capsLockHint} Press ? for help.`;
}

/** Works like `goToStop`, but tells the reader if nothing changes. */
function jumpToStop(view: StepperView, bounds: NavigationBounds, position: number): StepperView {
  const next = goToStop(view, bounds, position);
  const isUnchanged =
    position === currentStopPosition(view, bounds.stops) && next.panel === view.panel;
  return isUnchanged ? { ...next, notice: 'You are already at that step.' } : next;
}

/** Past the last stop come the summary, if there is one, and then the next run. */
function goToStop(view: StepperView, bounds: NavigationBounds, position: number): StepperView {
  const stopCount = bounds.stops.length;
  if (position < 0) return { ...view, notice: 'This is the start of the run.' };
  if (position < stopCount) return moveViewToStop(view, position);

  if (view.panel === 'end') return goToRun(view, bounds, view.runPosition + 1);
  if (bounds.hasEnd) return { ...view, stopPosition: stopCount - 1, panel: 'end', scroll: 0 };

  const advice =
    view.runPosition + 1 < bounds.runCount ? 's to skip to what comes next.' : 'q to quit.';
  return { ...view, notice: `The run ends here. Press m to make a move, or ${advice}` };
}

/** Moves to another stop of the same run. The panels that explain a step stay open. */
export function moveViewToStop(view: StepperView, position: number): StepperView {
  const keepsPanel = view.panel === 'why' || view.panel === 'fields';
  return { ...view, stopPosition: position, panel: keepsPanel ? view.panel : 'step', scroll: 0 };
}

/** Goes to the next or the previous turning point or question. */
function goToPoint(view: StepperView, bounds: NavigationBounds, direction: 1 | -1): StepperView {
  const stops = bounds.stops;

  // The summary counts as lying after the last stop.
  const current = view.panel === 'end' ? stops.length : currentStopPosition(view, stops);

  // Two stops in a row may share a turning point: the last step of a run's setup, and the stop that
  // starts the run proper. Only the later of the two counts.
  const isTarget = ({ kind, point }: StepperStop, position: number) =>
    kind === 'question' || (point !== undefined && point !== stops[position + 1]?.point);

  const target =
    direction === 1
      ? stops.findIndex((stop, position) => position > current && isTarget(stop, position))
      : stops.findLastIndex((stop, position) => position < current && isTarget(stop, position));
  if (target >= 0) return goToStop(view, bounds, target);

  // After the last turning point comes the summary, which is the position past the last stop.
  if (direction === 1 && bounds.hasEnd) return goToStop(view, bounds, stops.length);
  return { ...view, notice: `There is no ${direction === 1 ? 'later' : 'earlier'} turning point.` };
}

function goToStep(view: StepperView, bounds: NavigationBounds, digits: string): StepperView {
  const position = digits === '' ? -1 : findStopOfStep(bounds.stops, Number(digits));
  if (position >= 0) return goToStop(view, bounds, position);

  const lastStep = bounds.stops.at(-1)?.step ?? 0;
  return { ...view, notice: `The steps are numbered from 0 to ${lastStep}.` };
}

function goToRun(view: StepperView, bounds: NavigationBounds, position: number): StepperView {
  if (position < 0 && !bounds.hasPrevious) return { ...view, notice: 'This is the first run.' };
  if (position >= bounds.runCount) return { ...view, notice: 'This is the last run.' };
  return createStepperView(position);
}

function scrollBy(view: StepperView, { maxScroll }: NavigationBounds, lines: number): StepperView {
  // The terminal may have grown since the reader last scrolled.
  const top = Math.min(view.scroll, maxScroll);
  const scroll = Math.max(0, Math.min(top + lines, maxScroll));
  if (scroll !== top) return { ...view, scroll };
  return { ...view, notice: `This is the ${lines > 0 ? 'bottom' : 'top'} of the page.` };
}

const togglePanel = (view: StepperView, panel: StepperView['panel']): StepperView => ({
  ...view,
  panel: view.panel === panel ? 'step' : panel,
  scroll: 0,
});
