// What a printed run says about one step: a line if it is routine, and at a turning point why it matters, once.

import { isNo } from '../meaning/messages.ts';
import { isMessage } from '../node/contract.ts';
import { formatShortLabel } from '../presentation/narrator/messages.ts';
import { narrateStep } from '../presentation/narrator/narrator.ts';
import { findStepRefusal } from '../presentation/narrator/refusals.ts';
import { listFindingPoints, isFromApi } from '../presentation/narrator/turning-points.ts';
import { wrapBesideLabel, packIntoLines, displayWidthOf, wrapToColumns } from '../terminal/text.ts';
import { describeWhyNotFired } from '../trace/describe.ts';
import type { TraceStep, TurningPoint } from '../trace/trace.ts';
import { crashesMidStep } from '../trace/trace.ts';
import { formatStepTime } from '../trace/format-values.ts';
import {
  labelParagraph,
  describeStepAtStop,
  turningPointLines,
  listPrintedLines,
} from './stop-text.ts';
import { hasAuthoredStory } from './print-omissions.ts';
import type { StepperStop, LoadedRun } from './loaded-run.ts';

export function printedStepLines(scene: LoadedRun, moment: StepperStop, width: number): string[] {
  const { point, step } = moment;
  const { about, turningPoints: authored = [] } = scene.trace.header;
  const printed = labelParagraph('Printed', listPrintedLines(scene, moment).join('\n'), width);
  if (moment.kind !== 'step') {
    return [
      ...(point && !about.includes(point.says) ? turningPointLines(point, width) : []),
      ...printed,
    ];
  }
  const { question, note = '' } = moment.record;
  const next = pointFrom(authored, step);
  // An author's turning point takes the place of the narrator's outcome.
  const isAuthored = point !== undefined && next?.step === step;
  const why = point && (isAuthored ? next.says : sayFinding(scene, point));
  const unlessTold = (text: string) => ((why || next?.says)?.includes(text) ? '' : text);
  const answer = unlessTold(answerOf(moment.record, authored));
  // As in a walkthrough, the notes are left out if the turning points tell the same story.
  const isNoted =
    !question && (isFromApi(scene.trace) || (!isAuthored && !(next && hasAuthoredStory(scene))));
  // An answer says what has come of its step, so neither the narrator nor a title says it again.
  const says = sayStep(scene, moment.record, isAuthored || answer !== '', width);
  const headline = isAuthored && answer ? `Answer: ${answer}` : point && titleOf(scene, point);
  const indented = (text?: string) => (text ? wrapBesideLabel('  ', text, width) : []);
  const prevented = crashesMidStep(moment.record)
    ? describeStepAtStop(scene, moment)?.prevented
    : [];
  return [
    ...(question
      ? wrapBesideLabel('? ', `${unlessTold(note)} ${question.asks}`.trim(), width)
      : []),
    ...wrapWithHangingIndent(says, width),
    ...indented(isNoted ? unlessTold(note) : answer && !isAuthored ? `Answer: ${answer}` : ''),
    ...(headline && (why || !says.includes(headline))
      ? wrapBesideLabel('★ ', headline, width)
      : []),
    ...indented(why),
    ...(point || lacksReason(scene, step) ? ruleLines(scene, moment, width) : []),
    ...labelParagraph('Prevented', prevented?.join('; '), width),
    ...printed,
  ];
}

/** The lines after the first are indented. */
export function wrapWithHangingIndent(text: string, width: number): string[] {
  const [first = '', ...rest] = wrapToColumns(text, width);
  return [first, ...(rest.length > 0 ? wrapBesideLabel('  ', rest.join(' '), width) : [])];
}

/** The turning point whose words tell of a step. */
const pointFrom = (points: readonly TurningPoint[], step: number) =>
  points.find((each) => each.step >= step && each.says !== '');

/** An answer goes without its reasons if a turning point is about to give them. */
function answerOf({ step, question }: TraceStep, points: readonly TurningPoint[]): string {
  const isExplained = (pointFrom(points, step)?.step ?? Infinity) <= step + 1;
  const answer = question?.answer ?? '';
  return isExplained ? answer.replace(/(\. |, because ).*/s, '.') : answer;
}

/** An answer that is part of a turning point's words is printed only there, so the title has to say that it answers a question. */
function titleOf({ trace }: LoadedRun, { step, title }: TurningPoint): string {
  const { turningPoints = [] } = trace.header;
  const answers = trace.steps.some((asked) => {
    const point = asked.question && pointFrom(turningPoints, asked.step);
    return point?.step === step && point.says.includes(answerOf(asked, turningPoints));
  });
  return answers ? `Answer: ${title}` : title;
}

function sayStep(
  { trace, known }: LoadedRun,
  record: TraceStep,
  isBrief: boolean,
  width: number,
): string {
  const { step, time, event, changed = {} } = record;
  const now = known[step];
  if (!now) throw new Error(`the run has no step ${step}`);
  const { what, outcome, isRoutine } = narrateStep(now);
  const brief = `Step ${step}, ${formatStepTime(trace.header, time)}: ${what}`;
  if (isBrief) return brief;
  const isRejection = event && isMessage(event) && isNo(event);
  // An earlier step has told of a rejection. When it arrives, it is news only if the node acts on it.
  const isEcho = isRoutine && isRejection && Object.keys(changed).length === 0;
  if (outcome && !isEcho && (!isRoutine || isRejection)) return `${brief} ${outcome}`;
  const gist =
    event && isMessage(event) && formatShortLabel(event) !== event.type && formatShortLabel(event);
  const quoting = gist && `${brief.slice(0, -1)}: “${gist}”.`;
  if (isEcho && quoting) return quoting;
  const longer = [outcome && `${brief} ${outcome}`, quoting];
  return longer.find((line) => line && displayWidthOf(line) <= width) || brief;
}

/** The narrator's text for a turning point retells steps that are printed already. Only what has gone wrong is news. */
function sayFinding({ trace, known }: LoadedRun, { step, title }: TurningPoint): string {
  const { contradiction } = known[step] ?? {};
  const finding = listFindingPoints(trace, known).find((each) => each.step === step);
  return finding?.says ?? (contradiction?.title === title ? contradiction.says : '');
}

/** Whether a node refuses by a condition for which the narrator has no words, such as a student's. */
function lacksReason({ known }: LoadedRun, step: number): boolean {
  const { lastStep: happened, world } = known[step] ?? {};
  const state = world?.states[happened?.node ?? ''];
  return Boolean(happened && state && findStepRefusal(happened, state)?.why === '');
}

function ruleLines(scene: LoadedRun, moment: StepperStop, width: number): string[] {
  const names = (describeStepAtStop(scene, moment)?.rules ?? []).flatMap((rule) => {
    if (rule.outcome === 'refused') return `✗ ${rule.name}: ${describeWhyNotFired(rule)}`;
    return rule.outcome === 'fired' ? `✓ ${rule.name}` : [];
  });
  return packIntoLines(names, width - 2).map((line) => `  ${line}`);
}
