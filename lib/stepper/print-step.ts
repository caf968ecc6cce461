// What a printed run says about one step: a line if it is routine, and at a turning point why it matters, once.

import { isMessage } from '../node/contract.ts';
import { isNo } from '../story/moment/happened.ts';
import { gistOf } from '../story/narrator/messages.ts';
import { tell } from '../story/narrator/narrator.ts';
import { refusalIn } from '../story/narrator/refusals.ts';
import { findingsIn } from '../story/narrator/turning-points.ts';
import { beside, packed, widthOf, wrap } from '../terminal/text.ts';
import { sayReason } from '../trace/describe.ts';
import type { TraceStep, TurningPoint } from '../trace/trace.ts';
import { crashesWithin } from '../trace/trace.ts';
import { sayTime } from '../trace/words.ts';
import { block, describe, pointLines, printsAt } from './moment.ts';
import type { Moment, Scene } from './scene.ts';

export function printStep(scene: Scene, moment: Moment, width: number): string[] {
  const { point, step } = moment;
  const { about, turningPoints: authored = [] } = scene.trace.header;
  if (moment.kind !== 'step')
    return point && !about.includes(point.says) ? pointLines(point, width) : [];
  const { question, note = '' } = moment.record;
  const next = authored.find((each) => each.step >= step && each.says !== '');
  // An author's turning point takes the place of the narrator's outcome, the note, and the reasons for an answer.
  const isAuthored = point !== undefined && next?.step === step;
  const why = point && (isAuthored ? point.says : sayFinding(scene, point));
  const unlessTold = (text: string) => ((why || next?.says)?.includes(text) ? '' : text);
  const answer = unlessTold(
    (isAuthored ? question?.answer.split(/(?<=\.) /)[0] : question?.answer) ?? '',
  );
  const says = sayStep(scene, moment.record, isAuthored, width);
  const indented = (text?: string) => (text ? beside('  ', text, width) : []);
  const [first = '', ...rest] = wrap(says, width);
  const prevented = crashesWithin(moment.record) ? describe(scene, moment)?.prevented : [];
  return [
    ...(question ? beside('? ', `${unlessTold(note)} ${question.asks}`.trim(), width) : []),
    first,
    ...indented(rest.join(' ')),
    ...indented(question ? answer && `Answer: ${answer}` : isAuthored ? '' : unlessTold(note)),
    ...(point && (why || !says.includes(point.title)) ? beside('★ ', point.title, width) : []),
    ...indented(why),
    ...(point || lacksReason(scene, step) ? ruleLines(scene, moment, width) : []),
    ...block('Prevented', prevented?.join('; '), width),
    ...block('Printed', printsAt(scene, moment).join('\n'), width),
  ];
}

function sayStep(
  { trace, known }: Scene,
  record: TraceStep,
  isBrief: boolean,
  width: number,
): string {
  const { step, time, event } = record;
  const now = known[step];
  if (!now) throw new Error(`the run has no step ${step}`);
  const { what, outcome, isRoutine } = tell(now);
  const brief = `Step ${step}, ${sayTime(trace.header, time)}: ${what}`;
  if (isBrief) return brief;
  const isRejection = event && isMessage(event) && isNo(event);
  if (outcome && (!isRoutine || isRejection)) return `${brief} ${outcome}`;
  const gist = event && isMessage(event) && gistOf(event) !== event.type && gistOf(event);
  const longer = [outcome && `${brief} ${outcome}`, gist && `${brief.slice(0, -1)}: “${gist}”.`];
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
