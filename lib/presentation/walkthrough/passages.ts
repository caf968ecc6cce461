// Decides how much a page says of each step: the setup is told without its rules, and so is what happens again.

import { isNo } from '../../meaning/messages.ts';
import { listTraceMoments } from '../moment/moment.ts';
import { listTurningPoints } from '../narrator/turning-points.ts';
import { listViolationFacts } from '../../checks/property.ts';
import type { Violation } from '../../checks/property.ts';
import type { Trace, TraceStep, TurningPoint } from '../../trace/trace.ts';
import { endsInCrash } from '../../trace/trace.ts';
import { describeActBriefly } from '../../trace/format-values.ts';

/** Consecutive steps that are told together. Only `setup` and `again` have more than one. */
export interface StepPassage {
  /** `point`: a question, a note, a turning point, or a check is about this very step. */
  readonly kind: 'setup' | 'again' | 'point' | 'plain';
  readonly steps: readonly TraceStep[];
  /** The earlier steps in which the same rules did the same, perhaps with other values. */
  readonly like: readonly number[];
}

/** What a node does in a step, without names and values. */
const workIn = ({ event, fired, changed = {}, effects = [] }: TraceStep): string =>
  JSON.stringify([
    event && [event.type, isNo(event)],
    fired,
    Object.keys(changed),
    effects.map((each) =>
      each.type === 'send' ? [each.message.type, isNo(each.message), each.lost] : each.type,
    ),
  ]);

/** Each request has a command of its own, but is the same kind of step. */
const actorsIn = (step: TraceStep): string | undefined =>
  step.act.type === 'request' ? step.node : describeActBriefly(step);

/** Gives the passages of the steps after `from`, and up to `to`. Ask for them in the order of the page. */
export function createPassageSplitter(
  trace: Trace,
  points: readonly TurningPoint[],
  violation: Violation | undefined = trace.header.violation,
) {
  const { header, steps } = trace;
  const evidence = [
    ...(violation ? listViolationFacts(violation) : []),
    ...(header.findings ?? []),
  ];
  // The first turning point says how things stand. In `points`, it may have been merged into a later one.
  const opening = Math.min(
    listTurningPoints(trace, listTraceMoments(trace))[0]?.step ?? 0,
    points[0]?.step ?? 0,
    steps.find((each) => each.question)?.step ?? Infinity,
  );
  const isPoint = ({ step, note, question, prologue }: TraceStep) =>
    question !== undefined ||
    evidence.some((each) => each.step === step) ||
    (!prologue && points.some((each) => each.step === step)) ||
    (!prologue && step >= opening && note !== undefined);
  const told: { readonly step: number; readonly work: string; readonly actors?: string }[] = [];
  const passageOf = (step: TraceStep): StepPassage => {
    const alone = { steps: [step], like: [] };
    if (!isPoint(step) && (step.prologue || step.step < opening)) {
      return { ...alone, kind: 'setup' };
    }
    // A fault is news every time.
    const canRecur = (step.event !== undefined || step.act.type === 'drop') && !endsInCrash(step);
    const [work, actors = ''] = [workIn(step), actorsIn(step)];
    const similar = canRecur && !isPoint(step) ? told.filter((each) => each.work === work) : [];
    const same = similar.find((each) => each.actors === actors);
    if (same) return { ...alone, kind: 'again', like: [same.step] };
    if (canRecur) told.push({ step: step.step, work, actors });
    const like = step.event && similar[0] ? [similar[0].step] : [];
    return { ...alone, kind: isPoint(step) ? 'point' : 'plain', like };
  };
  return (from: number, to: number): StepPassage[] => {
    const passages: StepPassage[] = [];
    for (const next of steps.slice(from, to).map(passageOf)) {
      const last = passages.at(-1);
      if (last?.kind === next.kind && (next.kind === 'setup' || next.kind === 'again')) {
        passages.splice(-1, 1, {
          kind: next.kind,
          steps: [...last.steps, ...next.steps],
          like: [...new Set([...last.like, ...next.like])].sort((one, other) => one - other),
        });
      } else passages.push(next);
    }
    return passages;
  };
}
