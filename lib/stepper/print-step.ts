// Formats one step of a run that is printed as plain text. Several texts may describe the step:
// the narrator's generated sentence, an author's note, a quiz question with its answer, and a
// turning point (★), which says why the steps since the previous one matter. These texts overlap,
// so most of this file decides what to leave out, in order to say each thing only once.

import { isNo } from '../node-readers/messages.ts';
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

export function printedStepLines(run: LoadedRun, stop: StepperStop, width: number): string[] {
  const { point } = stop;
  const printed = labelParagraph('Printed', listPrintedLines(run, stop).join('\n'), width);

  if (stop.kind !== 'step') {
    // The run's description has been printed already.
    const hasNewText = point && !run.trace.header.about.includes(point.says);
    return [...(hasNewText ? turningPointLines(point, width) : []), ...printed];
  }

  // The rules are listed at a turning point, or if they alone can explain a refusal. A crash in
  // the middle of a step prevents the effects that had not happened yet.
  const showsRules = point !== undefined || lacksReason(run, stop.step);
  const prevented = crashesMidStep(stop.record) ? describeStepAtStop(run, stop)?.prevented : [];
  return [
    ...storyLines(run, stop.record, point, width),
    ...(showsRules ? ruleLines(run, stop, width) : []),
    ...labelParagraph('Prevented', prevented?.join('; '), width),
    ...printed,
  ];
}

/** Returns the question, the narration, the note or the answer, and the turning point. */
function storyLines(
  run: LoadedRun,
  record: TraceStep,
  point: TurningPoint | undefined,
  width: number,
): string[] {
  const { question } = record;
  const { note, answer, explanation, isAuthoredPoint, showsNote } = selectTexts(run, record, point);
  const indent = (text: string) => (text ? wrapBesideLabel('  ', text, width) : []);

  const lines: string[] = [];
  if (question) lines.push(...wrapBesideLabel('? ', `${note} ${question.asks}`.trim(), width));

  // An answer or an author's turning point says what came of the step, so the narrator need not.
  const narration = narrate(run, record, isAuthoredPoint || answer !== '', width);
  lines.push(...wrapWithHangingIndent(narration, width));

  if (showsNote) lines.push(...indent(note));
  else if (answer && !isAuthoredPoint) lines.push(...indent(`Answer: ${answer}`));
  if (!point) return lines;

  // At an author's turning point, the answer was not printed above. It replaces the title instead.
  const title = isAuthoredPoint && answer ? `Answer: ${answer}` : formatPointTitle(run, point);
  const addsNothing = !explanation && narration.includes(title);
  if (title && !addsNothing) lines.push(...wrapBesideLabel('★ ', title, width));
  return [...lines, ...indent(explanation)];
}

/** Collects the texts about a step. The note or the answer is empty if a turning point has it. */
function selectTexts(run: LoadedRun, record: TraceStep, point: TurningPoint | undefined) {
  const authoredPoints = run.trace.header.turningPoints ?? [];

  // `point` is the turning point at this very step, whether the author wrote it or it is generated.
  // `covering` is the author's next point with a text, at this step or later.
  const covering = findCoveringPoint(authoredPoints, record.step);
  const isAuthoredPoint = point !== undefined && covering?.step === record.step;

  let explanation = '';
  if (point) explanation = isAuthoredPoint ? covering.says : describeFinding(run, point);

  const pointText = explanation || covering?.says;
  const unlessRepeated = (text: string) => (pointText?.includes(text) ? '' : text);

  // A note gets no line of its own if it is printed with a question, or if the author's turning
  // points retell it. In a script that a user wrote with the API, we can't rely on that retelling.
  const isRetold = isAuthoredPoint || (covering !== undefined && hasAuthoredStory(run));
  const showsNote = !record.question && (isFromApi(run.trace) || !isRetold);

  const note = unlessRepeated(record.note ?? '');
  const answer = unlessRepeated(formatAnswer(record, authoredPoints));
  return { note, answer, explanation, isAuthoredPoint, showsNote };
}

/** Wraps a text, and indents all lines but the first. */
export function wrapWithHangingIndent(text: string, width: number): string[] {
  const [first = '', ...rest] = wrapToColumns(text, width);
  return [first, ...(rest.length > 0 ? wrapBesideLabel('  ', rest.join(' '), width) : [])];
}

/** Finds the turning point whose text covers a step, which is the next one that has a text. */
const findCoveringPoint = (points: readonly TurningPoint[], step: number) =>
  points.find((each) => each.step >= step && each.says !== '');

/** If a turning point is about to give the reasons, "No, because …" is shortened to "No." */
function formatAnswer({ step, question }: TraceStep, points: readonly TurningPoint[]): string {
  const isExplainedSoon = (findCoveringPoint(points, step)?.step ?? Infinity) <= step + 1;
  const answer = question?.answer ?? '';
  return isExplainedSoon ? answer.replace(/(\. |, because ).*/s, '.') : answer;
}

/** An answer that is part of a turning point's text is printed only there, so the title says so. */
function formatPointTitle({ trace }: LoadedRun, { step, title }: TurningPoint): string {
  const { turningPoints = [] } = trace.header;
  const containsAnswer = trace.steps.some((record) => {
    const point = record.question && findCoveringPoint(turningPoints, record.step);
    return point?.step === step && point.says.includes(formatAnswer(record, turningPoints));
  });
  return containsAnswer ? `Answer: ${title}` : title;
}

/** Says what happens in a step and, unless `isBrief`, what comes of it. */
function narrate(
  { trace, momentsByStep }: LoadedRun,
  record: TraceStep,
  isBrief: boolean,
  width: number,
): string {
  const { step, time, event, changed = {} } = record;
  const moment = momentsByStep[step];
  if (!moment) throw new Error(`the run has no step ${step}`);

  const { what, outcome, isRoutine } = narrateStep(moment);
  const brief = `Step ${step}, ${formatStepTime(trace.header, time)}: ${what}`;
  if (isBrief) return brief;

  // The two longer forms add what came of the step, or the message's label. Either may be missing.
  const withOutcome = outcome && `${brief} ${outcome}`;
  const withQuote = quoteMessage(brief, record);

  // A rejection was described when it was sent. Its arrival matters only if the node acts on it.
  const isRejection = event && isMessage(event) && isNo(event);
  const isIgnoredRejection = isRoutine && isRejection && Object.keys(changed).length === 0;
  if (isIgnoredRejection && withQuote) return withQuote;

  const isNoteworthy = !isIgnoredRejection && (!isRoutine || isRejection);
  if (isNoteworthy && withOutcome) return withOutcome;

  // Any other step gets as much detail as fits on one line.
  return [withOutcome, withQuote].find((line) => line && displayWidthOf(line) <= width) ?? brief;
}

/** Ends the sentence with the short label of the step's message, if it adds to the type. */
function quoteMessage(sentence: string, { event }: TraceStep): string | undefined {
  if (!event || !isMessage(event)) return undefined;

  const label = formatShortLabel(event);
  if (!label || label === event.type) return undefined;
  return `${sentence.slice(0, -1)}: “${label}”.`;
}

/**
 * The generated text of a turning point retells steps that are already printed. So this returns
 * only what has gone wrong at that point, or an empty string.
 */
function describeFinding(
  { trace, momentsByStep }: LoadedRun,
  { step, title }: TurningPoint,
): string {
  const finding = listFindingPoints(trace, momentsByStep).find((each) => each.step === step);
  if (finding) return finding.says;

  // Otherwise, the point may be about a visibly broken guarantee, whose title it then has.
  const contradiction = momentsByStep[step]?.contradiction;
  return contradiction?.title === title ? contradiction.says : '';
}

/** Whether a node refuses by a condition that the narrator can't explain, such as a student's. */
function lacksReason({ momentsByStep }: LoadedRun, step: number): boolean {
  const moment = momentsByStep[step];
  if (!moment?.lastStep) return false;

  const state = moment.world.states[moment.lastStep.node ?? ''];
  return state !== undefined && findStepRefusal(moment.lastStep, state)?.why === '';
}

function ruleLines(run: LoadedRun, stop: StepperStop, width: number): string[] {
  const labels: string[] = [];
  for (const rule of describeStepAtStop(run, stop)?.rules ?? []) {
    if (rule.outcome === 'refused') labels.push(`✗ ${rule.name}: ${describeWhyNotFired(rule)}`);
    if (rule.outcome === 'fired') labels.push(`✓ ${rule.name}`);
  }

  const indent = '  ';
  return packIntoLines(labels, width - indent.length).map((line) => indent + line);
}
