// Arranges a screen of the stepper: a header, one page that may scroll, and a line of keys.

import { latestRevision } from '../../compat/revisions.ts';
import { joinLineBlocks, formatStepTime } from '../trace/format-values.ts';
import { editNoticeLines, runEndLines, chapterProblemLines } from './guide.ts';
import type { StepperView } from './keys.ts';
import { navigationBindings, currentStopPosition } from './keys.ts';
import { allFieldsLines, formatStopHeadline, runHeading } from './stop-text.ts';
import type { StepperStop, LoadedRun } from './loaded-run.ts';
import { findOpeningStop } from './loaded-run.ts';
import { drawStepPage } from './step-page.ts';
import { whyLines } from './why.ts';
import type { TerminalSize } from '../terminal/full-screen.ts';
import {
  wrapBesideLabel,
  fitToWidth,
  padToWidth,
  applyStyle,
  displayWidthOf,
  wrapToColumns,
} from '../terminal/text.ts';

export interface StepperScreen {
  /** As many lines as the screen has rows, none wider than its columns. */
  readonly lines: readonly string[];
  /** How many lines of the panel are below the last one that fits. */
  readonly maxScroll: number;
}

type Named = readonly [name: string, means: string];

/** What playing adds to a screen. */
export interface ScreenAdditions {
  /** Takes the place of the run's name once the reader plays. */
  readonly played?: string | undefined;
  /** Lines before the step or the panel. */
  readonly above?: readonly string[];
  /** Takes the place of the view's panel; `room` is how many lines fit. */
  readonly panel?: ((room: number) => string[]) | undefined;
  readonly footer?: string | undefined;
  /** The keys for the last line, the most important first, and further keys for the help. */
  readonly hints?: readonly Named[];
  readonly help?: readonly Named[];
}

/** Nothing useful fits a smaller terminal. */
const smallest: TerminalSize = { columns: 40, rows: 12 };

/** A lower terminal, such as an editor's panel, needs the rows of the title and the ruler for the nodes. */
const leastRowsForTitle = 16;

/** Draws a view of a scene; `scenes` is how many there are. */
export function drawStepperScreen(
  scene: LoadedRun,
  view: StepperView,
  scenes: number,
  size: TerminalSize,
  additions: ScreenAdditions = {},
): StepperScreen {
  const { columns, rows } = size;
  if (columns < smallest.columns || rows < smallest.rows) {
    const needs = `The stepper needs ${smallest.columns} columns and ${smallest.rows} rows.`;
    const text = `${needs} This terminal has ${columns} and ${rows}. q quits.`;
    return { lines: wrapToColumns(text, columns).slice(0, rows), maxScroll: 0 };
  }
  const moment = scene.moments[currentStopPosition(view, scene.moments)];
  if (!moment) throw new Error(`the scene has no moment ${view.moment}`);
  const isLow = rows < leastRowsForTitle;
  const room = rows - (isLow ? 2 : 4);
  const panel = panelOf(scene, moment, view, scenes, columns, room, additions);
  const maxScroll = Math.max(0, panel.length - room);
  const top = Math.min(view.scroll, maxScroll);
  const visible = panel.slice(top, top + room);
  const empty = Array<string>(room - visible.length).fill('');
  const hidden = [
    ...(top > 0 ? [` … ${top} more (↑)`] : []),
    ...(maxScroll > top ? [` … ${maxScroll - top} more (↓)`] : []),
  ].join('');
  const name = additions.played ?? `${nameAt(scene, moment)}run ${view.scene + 1} of ${scenes}`;
  const lines = [
    ...(isLow ? [] : [titleAt(scene, moment)]),
    placeLine(
      scene,
      moment,
      isLow && hidden ? applyStyle('accent', hidden) : applyStyle('quiet', ` ${name}`),
      columns,
    ),
    ...visible,
    ...empty,
    ...(isLow ? [] : [ruler(columns, hidden)]),
    additions.footer ?? footer(view, columns, additions),
  ];
  return { lines: lines.map((each) => fitToWidth(each, columns)), maxScroll };
}

/** A name such as `leader-steps-down` tells how the run ends, so it waits until no question is left. */
const nameAt = ({ trace: { header, steps } }: LoadedRun, { step }: StepperStop): string =>
  steps.slice(step).some(({ question }) => question) ? '' : `${header.scenario} · `;

/** A title tells only the situation, but even that can hint at an answer. */
const titleAt = (scene: LoadedRun, { kind }: StepperStop): string =>
  applyStyle(
    'strong',
    runHeading(scene) + (kind === 'question' ? '' : ` · ${scene.trace.header.title}`),
  );

function placeLine(scene: LoadedRun, moment: StepperStop, right: string, width: number) {
  const { header, steps } = scene.trace;
  const time = steps[moment.step - 1]?.time ?? 0;
  const count = steps.length;
  const start = `Start${moment.step === 0 ? '' : ` after step ${moment.step}`}`;
  // A challenge has no further steps until the first move.
  const ahead = moment.step < count ? ` of ${count} ${count === 1 ? 'step' : 'steps'}` : '';
  const place = moment.kind === 'start' ? start + ahead : `Step ${moment.step} of ${count}`;
  const left = `${place} · ${formatStepTime(header, time)}`;
  const space = '─'.repeat(Math.max(1, width - displayWidthOf(left) - displayWidthOf(right) - 1));
  return `${left} ${applyStyle('quiet', space)}${right}`;
}

/** A line across the screen, with a text at its end. */
const ruler = (width: number, text = ''): string =>
  applyStyle('quiet', '─'.repeat(width - displayWidthOf(text))) + applyStyle('accent', text);

/** The lines of the panel, before scrolling. */
function panelOf(
  scene: LoadedRun,
  moment: StepperStop,
  view: StepperView,
  scenes: number,
  width: number,
  room: number,
  { played, above = [], panel, help = [] }: ScreenAdditions,
): string[] {
  if (panel) return joinLineBlocks(above, panel(room - (above.length > 0 ? above.length + 1 : 0)));
  if (view.panel === 'help') {
    // The address leads to the recorded run, which has none of the reader's moves.
    return joinLineBlocks(helpLines(width, help), played ? [] : browserLines(scene, moment, width));
  }
  // A question comes before its step, so there are no rules to explain yet.
  if (view.panel === 'why' && moment.kind !== 'question') return whyLines(scene, moment, width);
  if (view.panel === 'fields') {
    return joinLineBlocks(
      wrapToColumns(formatStopHeadline(scene, moment), width),
      allFieldsLines(scene, moment, width),
    );
  }
  if (view.panel === 'end') return runEndLines(scene, view.scene, scenes, width);
  const isFirst = !played && moment === scene.moments[findOpeningStop(scene.moments)];
  const edits = editNoticeLines(scene.chapter, width, view.scene);
  const opening = edits.length > 0 ? edits : chapterProblemLines(scene, view.scene, scenes, width);
  return drawStepPage(scene, moment, [...(isFirst ? opening : []), ...above], width, room);
}

/** What is typed, or why a key did nothing, or as many keys as fit. */
function footer({ typed, notice }: StepperView, width: number, { hints }: ScreenAdditions): string {
  if (typed !== undefined) {
    return `${applyStyle('accent', `Go to step: ${typed}_`)}  Enter goes there, Esc stays here`;
  }
  if (notice !== undefined) return applyStyle('accent', notice);
  const keys = hints ?? navigationBindings.flatMap(({ hint }) => (hint ? [hint] : []));
  const say = (count: number) =>
    [...keys.slice(0, count), ['?', 'help'], ['q', 'quit']]
      .map(([key = '', does]) => `${applyStyle('strong', key)} ${does}`)
      .join('  ');
  let count = keys.length;
  while (count > 0 && displayWidthOf(say(count)) > width) count--;
  return say(count);
}

const marks: readonly Named[] = [
  ['★', 'a turning point; its drawing marks what has changed since the one before'],
  ['└─▶', 'the node that acts, and where its message comes from'],
  ['◁╌ ✗╌', 'a message that is on its way to this node, and one that was just lost'],
  ['2:x=1', 'an entry of term 2, under its index; in a long log, only the term'],
  ['[ ]', 'the entries that the node knows are committed'],
  ['+2 -2', 'an entry that was added, and one that was deleted'],
  ['░ …', 'entries that a snapshot has replaced, and entries that are left out'],
  ['●A ○B', 'in a tally, A is counted and B is not'],
  ['* 1→2', 'something that has changed'],
  ['!', 'what breaks a guarantee'],
  ['✓', 'a rule that fired, a condition that held'],
  ['✗', 'the condition that kept a rule from firing'],
];

/** What the keys do and what the marks mean. */
function helpLines(width: number, more: readonly Named[]): string[] {
  const list = (items: readonly Named[]) =>
    items.flatMap(([name, text]) =>
      wrapBesideLabel(applyStyle('accent', padToWidth(name, 11)), text, width),
    );
  return [
    applyStyle('strong', 'Keys'),
    ...list(more),
    ...list(navigationBindings.flatMap(({ help }) => (help ? [help] : []))),
    ...list([['q Ctrl-C', 'quit']]),
    '',
    applyStyle('strong', 'Marks'),
    ...list(marks),
  ];
}

/** Where the notebook in the browser shows the same moment. */
function browserLines(
  { chapter, trace }: LoadedRun,
  { step }: StepperStop,
  width: number,
): string[] {
  const address = `http://localhost:8000/chapters/${chapter.name}/#run=${trace.header.scenario}&step=${step}&rules=${latestRevision}`;
  return [
    applyStyle('strong', 'In the browser'),
    ...wrapToColumns(
      'Run npx raft-notebook notebook in another terminal. This moment is then at:',
      width,
    ),
    applyStyle('accent', address),
  ];
}
