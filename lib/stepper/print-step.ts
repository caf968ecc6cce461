// What a printed run says about one step: a line if it is routine, and at a turning point why it matters, once.

import { isNo } from '../meaning/messages.ts';
import { isMessage } from '../node/contract.ts';
import { gistOf } from '../story/narrator/messages.ts';
import { tell } from '../story/narrator/narrator.ts';
import { refusalIn } from '../story/narrator/refusals.ts';
import { findingsIn, isFromApi } from '../story/narrator/turning-points.ts';
import { beside, packed, widthOf, wrap } from '../terminal/text.ts';
import { sayReason } from '../trace/describe.ts';
import type { TraceStep, TurningPoint } from '../trace/trace.ts';
import { crashesWithin } from '../trace/trace.ts';
import { sayTime } from '../trace/words.ts';
import { block, describe, pointLines, printsAt } from './moment.ts';
import { isTold } from './print-omissions.ts';
import type { Moment, Scene } from './scene.ts';

export function printStep(scene: Scene, moment: Moment, width: number): string[] {
  const { point, step } = moment;
  const { about, turningPoints: authored = [] } = scene.trace.header;
  const printed = block('Printed', printsAt(scene, moment).join('\n'), width);
  if (moment.kind !== 'step')
    return [...(point && !about.includes(point.says) ? pointLines(point, width) : []), ...printed];
  const { question, note = '' } = moment.record;
  const next = pointFrom(authored, step);
  // An author's turning point takes the place of the narrator's outcome.
  const isAuthored = point !== undefined && next?.step === step;
  const why = point && (isAuthored ? next.says : sayFinding(scene, point));
  const unlessTold = (text: string) => ((why || next?.says)?.includes(text) ? '' : text);
  const answer = unlessTold(answerOf(moment.record, authored));
  // As in a walkthrough, the notes are left out if the turning points tell the same story.
  const isNoted =
    !question && (isFromApi(scene.trace) || (!isAuthored && !(next && isTold(scene))));
  // An answer says what has come of its step, so neither the narrator nor a title says it again.
  const says = sayStep(scene, moment.record, isAuthored || answer !== '', width);
  const headline = isAuthored && answer ? `Answer: ${answer}` : point && titleOf(scene, point);
  const indented = (text?: string) => (text ? beside('  ', text, width) : []);
  const prevented = crashesWithin(moment.record) ? describe(scene, moment)?.prevented : [];
  return [
    ...(question ? beside('? ', `${unlessTold(note)} ${question.asks}`.trim(), width) : []),
    ...hanging(says, width),
    ...indented(isNoted ? unlessTold(note) : answer && !isAuthored ? `Answer: ${answer}` : ''),
    ...(headline && (why || !says.includes(headline)) ? beside('★ ', headline, width) : []),
    ...indented(why),
    ...(point || lacksReason(scene, step) ? ruleLines(scene, moment, width) : []),
    ...block('Prevented', prevented?.join('; '), width),
    ...printed,
  ];
}

/** The lines after the first are indented. */
export function hanging(text: string, width: number): string[] {
  const [first = '', ...rest] = wrap(text, width);
  return [first, ...(rest.length > 0 ? beside('  ', rest.join(' '), width) : [])];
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
function titleOf({ trace }: Scene, { step, title }: TurningPoint): string {
  const { turningPoints = [] } = trace.header;
  const answers = trace.steps.some((asked) => {
    const point = asked.question && pointFrom(turningPoints, asked.step);
    return point?.step === step && point.says.includes(answerOf(asked, turningPoints));
  });
  return answers ? `Answer: ${title}` : title;
}

function sayStep(
  { trace, known }: Scene,
  record: TraceStep,
  isBrief: boolean,
  width: number,
): string {
  const { step, time, event, changed = {} } = record;
  const now = known[step];
  if (!now) throw new Error(`the run has no step ${step}`);
  const { what, outcome, isRoutine } = tell(now);
  const brief = `Step ${step}, ${sayTime(trace.header, time)}: ${what}`;
  if (isBrief) return brief;
  const isRejection = event && isMessage(event) && isNo(event);
  // An earlier step has told of a rejection. When it arrives, it is news only if the node acts on it.
  const isEcho = isRoutine && isRejection && Object.keys(changed).length === 0;
  if (outcome && !isEcho && (!isRoutine || isRejection)) return `${brief} ${outcome}`;
  const gist = event && isMessage(event) && gistOf(event) !== event.type && gistOf(event);
  const quoting = gist && `${brief.slice(0, -1)}: “${gist}”.`;
  if (isEcho && quoting) return quoting;
  const longer = [outcome && `${brief} ${outcome}`, quoting];
  return longer.find((line) => line && widthOf(line) <= width) || brief;
}

/** The narrator's text for a turning point retells steps that are printed already. Only what has gone wrong is news. */
function sayFinding({ trace, known }: Scene, { step, title }: TurningPoint): string {
  const { contradiction } = known[step] ?? {};
  const finding = findingsIn(trace, known).find((each) => each.step === step);
  return finding?.says ?? (contradiction?.title === title ? contradiction.says : '');
}

/** Whether a node refuses by a condition for which the narrator has no words, such as a student's. */
function lacksReason({ known }: Scene, step: number): boolean {
  const { happened, world } = known[step] ?? {};
  const state = world?.states[happened?.node ?? ''];
  return Boolean(happened && state && refusalIn(happened, state)?.why === '');
}

function ruleLines(scene: Scene, moment: Moment, width: number): string[] {
  const names = (describe(scene, moment)?.rules ?? []).flatMap((rule) => {
    if (rule.outcome === 'refused') return `✗ ${rule.name}: ${sayReason(rule)}`;
    return rule.outcome === 'fired' ? `✓ ${rule.name}` : [];
  });
  return packed(names, width - 2).map((line) => `  ${line}`);
}
